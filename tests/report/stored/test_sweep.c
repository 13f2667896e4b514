/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The axes and words of a sweep, the rows that ignore a key, and the command that repeats results. */
#include "report/stored/sweep.h"

#include "report/described.h"
#include "report/stored/comment.h"
#include "report/stored/repeat.h"
#include "report/stored/supplied.h"
#include "report/stored/sweep_scope.h"

#define POINT(key, value) "; row a {\"" key "\": " #value "}; messages: 1;"
#define TWO(key, a, b) POINT(key, a) POINT(key, b)
#define THREE(key, a, b, c) TWO(key, a, b) POINT(key, c)
#define PAIR(key, a, other, b) "; row a {\"" key "\": " #a ", \"" other "\": " #b "}; messages: 1;"

#define NODES "overlay.nodes"
#define TIME "network.latency"
#define LOSS "network.loss"
#define MEMBERS "nodes.new.members"
#define CRASH "; [failure f]; kind = crash;"

/* Lists the points in their order, each as TEXT@POSITION, and then the scale. */
static void describe_axis(Samples *samples, GString *out)
{
    for (guint i = 0; i < samples->points->len; i++) {
        const SweepValue *value = sweep_value(samples, samples->order[i], 0);
        g_string_append_printf(out, "%s@%.17g ", value->text, value->at);
    }

    const SweepKey *key = sweep_key(samples, 0);
    g_string_append_printf(out, "[%s]%s", key->numeric ? key->unit : "names", key->logarithmic ? " log" : "");
}

static void an_axis_has_the_unit_and_scale_of_its_values(void)
{
    static const Described rows[] = {
        { TWO(NODES, 2000, 10), "10@10 2,000@2000 []" },
        { TWO("protocol.factor", 0.5, 2000), "0.5@0.5 2000@2000 []" },
        { TWO(TIME, "1 s", "500 ms"), "500 ms@0.5 1 s@1 [s]" },
        { TWO(TIME, "1 ms", "999 ms"), "*@1 *@999 [ms]" },
        { TWO(TIME, "60 s", "120 s"), "*@1 *@2 [min]" },
        { TWO(TIME, "90 s", "120 s"), "*@90 *@120 [s]" },
        { POINT(TIME, "0 s"), "0 s@0 [ns]" },
        { TWO(TIME, "exponential(5 s)", "3 s"), "3 s@3 exp*@5 [s]" },
        { TWO(TIME, "3 s", "exponential(3 s)"), "3 s@1 exp*@2 [names]" },
        { TWO(TIME, "3 s", "euclidean(5 s)"), "*[names]" },
        { TWO(TIME, "1 s", "1000 ms"), "1 s@1 1000 ms@2 [names]" },
        { THREE(NODES, "z", "y", 2000), "2,000@3 z@1 y@2 [names]" },
        { TWO(LOSS, 0.07, 0.123456789) "[sweep]; " LOSS " = 7 %, 12.3456789 %", "7 %@7 12.345679 %@* [%]" },
        { TWO(LOSS, 0.25, 0.5) "[sweep]; " LOSS " = 0.25, 0.5", "25 %@0.25 50 %@0.5 []" },
        { POINT(NODES, 5) POINT(LOSS, 1), "5@1 ?@2 [names]" },
        { POINT(LOSS, 1e-9), "!0 %*" },
        { TWO(MEMBERS, 1, 5), "1@1 5@5 []" },
        { TWO(MEMBERS, 0.5, 1) "[sweep]; " MEMBERS " = 0.5, 1", "50 %@1 1@2 [names]" },
        { TWO(MEMBERS, 0.5, 1) "[sweep]; " MEMBERS " = 50 %, 100 %", "50 %@50 100 %@100 [%]" },
        { TWO(LOSS, 0, 1) "[sweep]; " LOSS " = 0, 1", "0 %@0 100 %@1 []" },

        /* A logarithmic axis spans a factor of 16, or of 40 after 0.  Its last step is four times the first. */
        { THREE(NODES, 32, 2, 8), "*[] log" },
        { THREE(NODES, 2, 4, 31), "*[]" },
        { THREE(NODES, 2, 9, 32), "*[]" },
        { THREE(NODES, -1, 2, 99), "*[]" },
        { THREE(NODES, 0, 2, 80), "*[] log" },
        { THREE(NODES, 0, 2, 79), "*[]" },
        { THREE(NODES, 0, 2, 80) POINT(NODES, 72), "*[] log" },
        { THREE(NODES, 0, 2, 80) POINT(NODES, 73), "*[]" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_axis);
}

/* The first point in a sentence and in a figure, and the title of the first axis. */
static void describe_words(Samples *samples, GString *out)
{
    g_autofree char *phrase = sweep_phrase(samples, 0);
    g_autofree char *label = sweep_label(samples, 0, G_MAXUINT, G_MAXUINT);
    g_string_printf(out, "%s|%s|%s", phrase, label, sweep_key(samples, 0)->title);
}

#define FRACTION "failure.f.fraction"
#define OTHER_KIND(kind) \
    POINT(FRACTION, 0.5) \
    CRASH "fraction = 0.5; row b {\"" FRACTION "\": 0.5}; messages: 1; [variant a]; " \
          "[variant b]; failure.f.fraction = 0.5; failure.f.kind = " kind
#define ZIPPED_RATES "[sweep]; producer.p.arrivals = 1/s, 2/s; rpc-client.c.arrivals = 1/s, 2/s; zip = yes"
#define RATES(a, b) PAIR("producer.p.arrivals", a, "rpc-client.c.arrivals", b)

static void a_point_has_words_that_are_true_of_it(void)
{
    static const Described rows[] = {
        { POINT(FRACTION, 0.2) CRASH, "20 % of the nodes crashed|nodes crashed: 0.2|share of nodes crashed" },
        { POINT(FRACTION, 0.2) CRASH "[sweep]; " FRACTION " = 20 %", "*: 20 %|nodes crashed" },
        { POINT(FRACTION, 0) CRASH "fraction = 0; [failure g]; kind = pause; [network]", "no nodes crashed|*" },
        { POINT(FRACTION, 0) CRASH "[failure g]; kind = crash", FRACTION " = 0 %|*|* in f" },
        { PAIR(FRACTION, 0, "failure.g.fraction", 0.5) CRASH "[failure g]; kind = crash",
          "no nodes crashed in f and 50 % of the nodes crashed in g|* in f: 0, * in g: 0.5|*" },
        { OTHER_KIND("attack"), "* crashed|*|*" },
        { OTHER_KIND("partition"), "* affected|*|*" },
        { POINT(LOSS, 0) "[failure f]; kind = loss; loss = 1 %", LOSS " = 0 %|*" },
        { TWO(LOSS, 0.5, "link(x)"), "*|*|messages lost *" },
        { POINT("protocol.odds", 0) "[sweep]; protocol.odds = 0 %", "odds = 0 %|*" },
        { POINT(MEMBERS, 0), "nodes in new = 0|*|members of set new" },
        { POINT("nodes.new.protocol.fanout", 3), "fanout in new = 3|*" },
        { POINT("failure.f.at", "1 s") CRASH, "failure time = 1 s|*" },
        { POINT("failure.f.until", "1 s"), "end time = 1 s|*|* of the failure" },
        { POINT("workload.w.at", "1 s"), "start time = 1 s|*" },
        { POINT("protocol.kind", "flood"), "kind = flood|protocol: flood|protocol" },
        { POINT("scenario.drain", "1 s"), "*|drain of a run" },
        { POINT(TIME, "exponential(2 s)"), "latency = 2 s on average|*" },
        { PAIR("overlay.timeout", "1 s", "protocol.timeout", "2 s"),
          "overlay.timeout = 1 s and protocol.timeout = 2 s|*" },
        { POINT("process.worker.count", 2), "worker processes = 2|*|worker processes" },
        { TWO("producer.p.arrivals", "1 s", "2 s"), "mean time *" },
        { TWO("producer.p.arrivals", "1 s", "2/s"), "arrivals = 1 s|*" },

        /* Two rates that are always equal are one key. */
        { ZIPPED_RATES RATES("1/s", "1/s") RATES("2/s", "2/s"), "offered load per process = 1/s|*" },
        { ZIPPED_RATES RATES("1/s", "1/s") RATES("2/s", "3/s"), "* in p = 1/s and * in c = 1/s|*" },
        { ZIPPED_RATES RATES("1/s", "1/s"), "* and *" },
        { ZIPPED_RATES RATES("1 s", "1 s") RATES("2 s", "2 s"), "* and *" },
        { PAIR(NODES, 3, "overlay.arity", 3) PAIR(NODES, 4, "overlay.arity", 4), "nodes = 3 and arity = 3|*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_words);
}

/* For the last variant: the original of each point, and whether the first key concerns it. */
static void describe_scope(Samples *samples, GString *out)
{
    guint variant = samples->variants->len - 1;
    for (guint p = 0; p < samples->points->len; p++)
        g_string_append_printf(out, "%u ", sweep_original(samples, (RowId){ variant, p }));
    g_string_append(out, sweep_concerns_variant(samples, variant, 0) ? "concerned" : "ignored");
}

#define VARIES AT(x, 9) "messages: 1" AT(x, 5) "messages: 2"
#define EQUAL AT(a, 9) "messages: 1; wall_s: 1" AT(a, 5) "messages: 1; wall_s: 2;"
#define EQUAL_WITH(key) "row x {\"" key "\": 2}; messages: 1" TWO(key, 2, 3)

static void a_row_with_equal_runs_can_ignore_a_key(void)
{
    static const Described rows[] = {
        { VARIES EQUAL, "1 1 ignored" },
        { VARIES EQUAL "[overlay]; kind = chain", "1 1 ignored" },
        { VARIES EQUAL "[overlay]; kind = chain; nodes = 5", "0 1 concerned" },
        { VARIES EQUAL "bytes: 1", "0 1 concerned" },
        { VARIES, "0 1 concerned" },
        { VARIES AT(x, 7) "messages: 1" AT(a, 9) "messages: 1" AT(a, 5) "messages: 2" AT(a, 7) "messages: 1",
          "0 1 2 concerned" },
        { "row x {\"a.b\": 1, \"c.d\": 1}; bytes: 1" PAIR("a.b", 1, "c.d", 1) PAIR("a.b", 2, "c.d", 1)
              PAIR("a.b", 1, "c.d", 2) "bytes: 1" PAIR("a.b", 2, "c.d", 2) "bytes: 1",
          "0 0 2 2 ignored" },
        { EQUAL, "0 1 concerned" },
        { EQUAL_WITH("protocol.max-degree") "[protocol]; kind = tree; max-degree = 2", "0 0 ignored" },
        { EQUAL_WITH("protocol.size") "[protocol]; kind = of-a-plug-in; size = 2", "0 0 ignored" },
        { EQUAL_WITH("failure.f.count") CRASH "count = 2", "0 1 concerned" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_scope);
}

/* ---- the scenario behind the results ---- */

static void describe_repetition(Samples *samples, GString *out)
{
    g_autofree char *command = repeat_command(samples);
    g_autofree char *caveat = repeat_caveat(samples);
    g_string_printf(out, "%s|%s", command, caveat ? caveat : "");
}

#define STORED "messages: 1*3" META("path", "/study/s.ini") META("seed", "7")
#define SETS \
    META("overrides", "scenario.seed=2\nscenario.replications=2\nscenario.first-replication=0\noverlay.nodes=5")
#define PRECISE STORED "[scenario]; precision = 1 %;"
#define FEWER "row b; messages: 1*2"

static void a_command_repeats_the_stored_runs(void)
{
    static const Described rows[] = {
        { STORED, "banyan run s.ini --seed 7 --replications 3|" },
        { STORED SETS, "* s.ini --set overlay.nodes=5 --set scenario.first-replication=0 --seed 7 --replications 3|" },
        { STORED "DELETE FROM run WHERE id < 100", "*first-replication=1 --seed 7 --replications 2|" },
        { STORED FEWER, "*|* fewer *" },
        { STORED FEWER META("planned", "2 0 3"), "*|* missing *: 2." },
        { STORED META("planned", "1 0 5"), "* 3|" },
        { STORED META("version", "0.1.0"), "*|* 0.1.0 *" },
        { STORED "[scenario]; run-on = sockets", "*|* sockets *" },
        { STORED META("inputs", "0 a.so\n0 b.csv\n0 /other/c.py"),
          "* s.ini --plugin a.so --plugin /other/c.py --seed *" },
        { PRECISE FEWER, "* s.ini --seed 7|" },
        { PRECISE SETS, "* s.ini --set scenario.replications=2 --set *" },
        { PRECISE META("planned", "1 0 2") META("precise_runs", "3") "UPDATE run SET status = 'failed' WHERE id = 1",
          "* s.ini --seed 7|" },
        { PRECISE META("planned", "1 0 2") META("precise_runs", "2"),
          "*replications-max=3 --seed 7 --replications 3|" },
        { PRECISE META("planned", "1 0 4") META("precise_runs", "3"), "*replications-max=3 *" },
        { PRECISE META("planned", "1 0 2"), "*replications-max=3 *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_repetition);
}

static void describe_supplied(Samples *samples, GString *out)
{
    describe_texts(out, supplied_lines_of_results(samples));
}

#define VARIANTS "[scenario]; messages: 1; row b; messages: 1; row c; messages: 1" META("fallbacks", "{}")
#define GETS(variant, drain) "\"" #variant "\":{\"{}\":{\"scenario\":{\"drain\":" #drain ",\"settle\":\"9 s\"}}}"

static void supplied_values_name_their_variants(void)
{
    static const Described rows[] = {
        { VARIANTS META("defaults", "{" GETS(a, "1 s") "," GETS(b, "2 s") "," GETS(c, "1 s") "}"),
          "scenario.settle = 9 s|scenario.drain = 1 s  (variants a, c)|scenario.drain = 2 s  (variant b)|" },
        { VARIANTS META("defaults", "{" GETS(b, "2 s") "}") "drain = 5 s", "scenario.settle = 9 s  (variant b)|" },
        { VARIANTS META("defaults", "{" GETS(b, 2) ",\"c\":1}"), "scenario.settle = 9 s  (variant b)|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_supplied);
}

static void comments_have_a_question_and_captions(void)
{
    static const struct {
        const char *scenario, *question, *caption;
    } rows[] = {
        { "# a\n#\tb\n[plot p]", "a b", "a b" },
        { "\n#    a\n\n# b\n  [ plot  p ]", "a", "b" },
        { "# a\n#   b\n[expect p]\n# see [plot p]\n[plot p]", "a", "see [plot p]" },
        { "# a\n# Expect: b\n[plot pp]", "a", "" },
        { "# a\n# Expect (paper): b", "a", "" },
        { "[plot p]\n# a", "", "" },
    };
    EACH_ROW (row, rows) {
        g_autofree char *question = comment_question(row->scenario);
        g_autofree char *caption = comment_above(row->scenario, "plot p");
        g_assert_cmpstr(question, ==, row->question);
        g_assert_cmpstr(caption, ==, row->caption);
    }
}

static void a_merged_key_keeps_both_names(void)
{
    g_autoptr(Samples) samples = invent(ZIPPED_RATES RATES("1/s", "1/s") RATES("2/s", "2/s"));
    g_assert_cmpint(sweep_find(samples, "producer.p.arrivals"), ==, 0);
    g_assert_cmpint(sweep_find(samples, "rpc-client.c.arrivals"), ==, 0);
}

#define PARTIAL_ZIP "[sweep]; " LOSS " = 0, 1; " NODES " = 4, 5; overlay.arity = 2, 3; zip = " LOSS ", " NODES
#define TRIPLE(loss, nodes, arity) \
    "; row a {\"" LOSS "\": " #loss ", \"" NODES "\": " #nodes ", \"overlay.arity\": " #arity "}; messages: 1"

/* The results are incomplete, so each key determines both others. */
static void a_key_follows_only_the_keys_of_its_zip(void)
{
    g_autoptr(Samples) samples = invent(PARTIAL_ZIP TRIPLE(0, 4, 2) TRIPLE(1, 5, 3));
    g_assert_true(sweep_follows(samples, 0, (bool[]){ false, true, false }));
    g_assert_false(sweep_follows(samples, 0, (bool[]){ false, false, true }));
    g_assert_false(sweep_follows(samples, 2, (bool[]){ true, true, false }));
}

static void a_label_leaves_out_the_chosen_keys(void)
{
    g_autoptr(Samples) samples = invent(PAIR(NODES, 3, "overlay.arity", 2) PAIR(NODES, 4, "overlay.arity", 5));
    g_autofree char *without_first = sweep_label(samples, 1, 0, G_MAXUINT);
    g_autofree char *without_second = sweep_label(samples, 1, G_MAXUINT, 1);
    g_assert_cmpstr(without_first, ==, "children: 5");
    g_assert_cmpstr(without_second, ==, "nodes: 4");
}

#define CASE(name) g_test_add_func("/sweep/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(an_axis_has_the_unit_and_scale_of_its_values);
    CASE(a_point_has_words_that_are_true_of_it);
    CASE(a_label_leaves_out_the_chosen_keys);
    CASE(a_row_with_equal_runs_can_ignore_a_key);
    CASE(a_command_repeats_the_stored_runs);
    CASE(supplied_values_name_their_variants);
    CASE(comments_have_a_question_and_captions);
    CASE(a_merged_key_keeps_both_names);
    CASE(a_key_follows_only_the_keys_of_its_zip);
    return g_test_run();
}
