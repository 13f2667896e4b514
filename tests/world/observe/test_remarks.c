/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The remarks of a run, on both sides of their conditions. */
#include "run_text.h"

/* Publications are made from 0 s to 9 s, the last one arrives at 9.03 s, and the run ends at 19 s. */
static const char chain[] = "[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 4\n"
                            "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 10\n";

typedef struct {
    const char *changes; /* lines with semicolons between them; the last value of a key counts */
    const char *pattern; /* a part of some "|TOPIC: TEXT|", with the wildcard *; after a leading !, of none */
} RemarkCase;

static char *chain_with(const char *changes)
{
    g_autofree char *text = g_strdelimit(g_strconcat(chain, changes, NULL), ";", '\n');
    g_autoptr(GKeyFile) merged = g_key_file_new();
    g_assert_true(g_key_file_load_from_data(merged, text, strlen(text), G_KEY_FILE_NONE, NULL));

    GString *scenario = g_string_new("");
    g_auto(GStrv) sections = g_key_file_get_groups(merged, NULL);
    for (char **section = sections; *section; section++) {
        g_string_append_printf(scenario, "[%s]\n", *section);
        g_auto(GStrv) keys = g_key_file_get_keys(merged, *section, NULL, NULL);
        for (char **key = keys; *key; key++) {
            g_autofree char *value = g_key_file_get_value(merged, *section, *key, NULL);
            if (!g_strv_contains((const char *const *)key + 1, *key))
                g_string_append_printf(scenario, "%s = %s\n", *key, value);
        }
    }
    return g_string_free(scenario, FALSE);
}

static void check_remarks(const RemarkCase *row)
{
    g_test_message("%s", row->changes);
    g_autofree char *text = chain_with(row->changes);
    g_autoptr(Plan) plan = plan_text(text);
    if (!plan)
        return;

    g_autoptr(RunResult) result = run_plan(plan, 0, false);
    bool is_negated = *row->pattern == '!';
    g_autofree char *pattern = g_strconcat("*", row->pattern + is_negated, "*", NULL);
    bool is_found = false;
    for (guint i = 0; i < result->remarks->len; i++) {
        const RemarkRow *remark = &g_array_index(result->remarks, RemarkRow, i);
        g_autofree char *line = g_strdup_printf("|%s: %s|", remark->topic, remark->text);
        g_test_message("%s", line);
        is_found |= g_pattern_match_simple(pattern, line);
    }

    if (is_found == is_negated) {
        g_test_message("wanted '%s'", row->pattern);
        g_test_fail();
    }
}

#define FAILURE(kind) ";[failure f]; kind = " kind ";"
#define CRASH FAILURE("crash")
#define CUT FAILURE("link-cut")
#define SCENARIO ";[scenario];"
#define WORK ";[workload w];"
#define OVERLAY(kind, nodes) ";[overlay]; kind = " kind "; nodes = " #nodes ";"
#define PROTOCOL(kind) ";[protocol]; kind = " kind ";"
#define SPARES CRASH "fraction = 50 %; spare = source" WORK "source = "
#define RING_TREE OVERLAY("ring", 5) PROTOCOL("tree")

static void a_failure_does_less_than_asked(void)
{
    static const RemarkCase rows[] = {
        { CRASH "nodes = 3; recover-after = 20 s", "!heals later" }, /* an unwritten drain awaits the restart */
        { CRASH "nodes = 3; recover-after = 19 s" SCENARIO "drain = 10 s", "!heals later" },
        { CRASH "nodes = 3; recover-after = 20 s" SCENARIO "drain = 10 s", "heals later* 20 s*(19 s)* drain." },
        { CRASH "nodes = 3; recover-after = 20 s" SCENARIO "duration = 12 s", "heals later*(12 s)* duration." },
        { FAILURE("partition") "fraction = 1 %; until = 20 s", "!heals later" },
        { FAILURE("churn") "session = 1 s; downtime = 30 s", "!heals later" },

        { SPARES "0", "!failure f" },
        { SPARES "0..1" OVERLAY("chain", 20), "only 18 of 20 *random-up" },
        { SPARES "0..1" OVERLAY("chain", 21), "!failure f" },
        { CRASH "nodes = 0..2; spare = source" WORK "source = 0..1", "only 1 of 3 *publishes.|" },
        { CRASH "count = 2; spare = source" WORK "source = 0..1", "!failure f" },
        { CRASH "fraction = 50 %" WORK "source = 0..1" OVERLAY("chain", 20), "!failure f" },
        { SPARES "random-up", "note: spare" },
        { SPARES "0", "!note: spare" },
        { CRASH "count = 1" WORK "source = random-up", "!note: spare" },

        { CRASH "fraction = 1 %", "|failure f: * rounds to 0" },
        { CRASH "nodes = 1..3; fraction = 1 %", "|failure f: * rounds to 0" },
        { CRASH "probability = 1e-9", "|chance: failure f: *nothing.|" },
        { CRASH "nodes = nodes(n); [nodes n]; members = 0 %", "|failure f: * selects no node" },
        { CRASH "count = 1; at = uniform(18 s, 1000 h)", "|failure f: * after *(19 s)" },
        { CRASH "count = 1; at = 20 s", "|failure f: * at 20 s, after *(19 s)" },
        { CRASH "fraction = 1 %; at = 19 s", "rounds to 0" },
        { FAILURE("flap") "up = 10000 h; down = 1 ms", "|chance: failure f" },
        { CRASH "nodes = 3; at = 9.031 s", "failure f: * 9.031 s" },
        { CRASH "nodes = 1; at = 9.03 s", "!failure f" },
        { CRASH "nodes = 1; at = 15 s; [failure g]; kind = crash; nodes = 2", "!failure f" },
        { CRASH "nodes = 1; at = 15 s; [failure g]; kind = crash; nodes = 0; at = 8.5 s", "!failure f" },
        { CRASH "nodes = 1; at = 15 s; [overlay]; detector = heartbeat", "!failure f" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

static void a_link_is_unused_or_not_given(void)
{
    static const RemarkCase rows[] = {
        { CUT "links = 0-2", "chance: failure f: * not neighbors" },
        { CUT "links = 0-2; [failure g]; kind = link-cut; links = 2-3", "note: idle link f" },
        { FAILURE("link-loss") "target = 0-2; value = 50 %", "note: idle link f" },
        { RING_TREE CUT "links = 2-3" SCENARIO "ties = by-number", "unused cut f* cut.|" },
        { RING_TREE CUT "links = 2-3" SCENARIO "ties = random", "unused cut f*by-number" },
        { CUT "links = 2-3; at = 0.5 s; until = 0.6 s" SCENARIO "ties = random", "unused cut f* cut.|" },
        { CUT "fraction = 50 %; at = 0.5 s; until = 0.6 s", "!unused cut" },
        { RING_TREE CUT "links = 1-2" SCENARIO "ties = by-number", "!unused cut" },
        { RING_TREE "over = connection" CUT "links = 2-3", "!unused cut" },

        { "[link 0-3]; latency = 1 ms", "chance: link 0-3" },
        { "[link 0-3]; latency = 1 ms" SCENARIO "warmup = 1 s", "!link 0-3" },
        { "[link 0-3]; latency = 1 ms" PROTOCOL("unicast"), "!link 0-3" },
        { RING_TREE "[link 2-3]; latency = 10 ms", "!link 2-3" },
        { RING_TREE, "!new-links" },
        { PROTOCOL("unicast"), "!new-links" },
        { OVERLAY("ring", 6) PROTOCOL("unicast") WORK "source = 2", "new-links* overlay * 2 and 0.  To " },
        { OVERLAY("ring", 6) PROTOCOL("unicast") WORK "source = 3; [workload v]; kind = publish; source = 1",
          "new-links* 1 and 3." },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

#define REPAIR PROTOCOL("tree") "repair = root; heartbeat = 1 s; timeout = 3 s;"
#define UNDETECTED REPAIR CRASH "nodes = 1; at = 6.5 s" SCENARIO "drain = 0.1 s; [protocol]; timeout = "
#define QUEUES REPAIR "suspect-busy = yes; [network]; upload = 8 kbit/s" WORK "size = 9 kB"

static void a_repair_has_no_time_or_no_reason(void)
{
    static const RemarkCase rows[] = {
        { REPAIR CRASH "nodes = 1; at = 8.5 s", "late repair* detected" },
        { REPAIR CRASH "nodes = 1; at = 2.5 s", "!late repair" },
        { REPAIR CRASH "nodes = 3; at = 8.5 s", "!late repair" },
        { REPAIR CRASH "nodes = 1; at = 9 s", "late repair" },
        { REPAIR CRASH "nodes = 1; at = 9.001 s", "!late repair" },
        { REPAIR CRASH "nodes = 1" WORK "publications = 1", "!late repair" },
        { CRASH "nodes = 1; at = 8.5 s", "!late repair" },
        /* The last heartbeat is at most 1 s before the crash, which is 2.53 s before the last delivery. */
        { UNDETECTED "3.531 s", "late repair* timeout of 3" },
        { UNDETECTED "3.53 s", "!late repair" },

        { REPAIR CRASH "nodes = 1", "|start: *'f'" },
        { REPAIR CRASH "nodes = 3", "|note: start: *'f'" },
        { CRASH "nodes = 3", "!start: " },
        { REPAIR CRASH "nodes = 1" SCENARIO "warmup = 0.5 s", "!start: " },
        { REPAIR CUT "links = 1-2", "!start: " },
        { REPAIR CRASH "nodes = 3; recover-after = 1 s" WORK "start = 1 s", "!start: " },

        { REPAIR, "!suspicions" },
        { QUEUES, "suspicions: nothing failed*suspect-busy" },
        { QUEUES CRASH "nodes = 3; at = 18 s", "suspicions: nodes *suspect-busy" },
        { REPAIR "[network]; loss = 80 %", "!suspicions" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

#define PLUMTREE OVERLAY("complete", 4) PROTOCOL("plumtree") "first-flood = off; "
#define IDLE "[protocol]; over = connection" WORK "publications = 2; interval = 5 s; size = "

static void publications_are_not_typical(void)
{
    static const RemarkCase rows[] = {
        /* A flood among four nodes has 9 copies, and a tree has 3. */
        { PLUMTREE WORK "publications = 2", "first floods* 50 % *(1 of 2)* 75 %" },
        { PLUMTREE WORK "publications = 4", "!first floods" },
        { PLUMTREE WORK "publications = 2" SCENARIO "warmup = 0.5 s", "!first floods" },
        { PLUMTREE "trees = per-source" WORK "publications = 4; source = 0..1", "first floods*(2 of 4)* 75 %" },
        { PLUMTREE WORK "publications = 3" CRASH "nodes = 0; at = 1.5 s", "first floods*(1 of 2)" },
        { PLUMTREE OVERLAY("ring", 5) WORK "publications = 1", "first floods" },
        { PLUMTREE OVERLAY("ring", 6) WORK "publications = 1", "!first floods" },
        { OVERLAY("complete", 4) WORK "publications = 1", "!first floods" },

        { CRASH "nodes = 0", "!sources: " },
        { CRASH "nodes = 0" WORK "source = 0..1", "!sources: " },
        { CRASH "nodes = 0; [overlay]; join = 0 s", "!joined" },
        { "[overlay]; join = 2.5 s" WORK "source = 1", "sources: 3 * joined" },
        { "[overlay]; join = 2.5 s" WORK "source = 1" SCENARIO "warmup = 1.5 s", "sources: 1 * joined" },

        { IDLE "200 kB", "note: over-idle" },
        { IDLE "200 kB; [protocol]; over-idle = keep", "!note: over-idle" },
        { IDLE "1 kB", "!note: over-idle" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

#define GROUP(members) OVERLAY("ring", 10) WORK "group = g; [group g]; members = " members ";"
#define OWN_OVERLAY GROUP("0..3") "overlay = members;"
#define MEMBERS_RELAY PROTOCOL("gossipsub") WORK "start = 5 s"

static void a_group_does_not_suit_its_overlay(void)
{
    static const RemarkCase rows[] = {
        { GROUP("1, 2, 5") MEMBERS_RELAY, "members apart*overlay = members" },
        { GROUP("1..8") MEMBERS_RELAY CRASH "nodes = 2", "!members apart" },
        { GROUP("1, 2, 5") CRASH "nodes = 1, 9", "!members apart" },
        { GROUP("1..3") "join = 15 s", "no subscriber g" },
        { GROUP("1..3") "join = 5 s", "!no subscriber" },
        { GROUP("1..3") "join = 15 s" CRASH "nodes = 0", "!no subscriber" },
        { GROUP("1..3") "join = 15 s; [workload v]; kind = publish", "no subscriber g" },
        { OWN_OVERLAY "[workload v]; kind = publish", "group overlay*group = g" },
        { GROUP("0..3") "[workload v]; kind = publish", "!group overlay" },
        { OWN_OVERLAY, "!group overlay" },

        { OWN_OVERLAY SPARES "members(g)", "outside f*spare = none" },
        { OWN_OVERLAY CRASH "nodes = 7", "outside f*members(g)" },
        { OWN_OVERLAY CRASH "nodes = 2", "!outside f" },
        { OWN_OVERLAY CRASH "count = 7", "outside f* 10 nodes*fraction" },
        { OWN_OVERLAY CRASH "count = 1; nodes = 1..3", "!outside f" },
        { OWN_OVERLAY CRASH "fraction = 70 %", "!outside f" },
        { OWN_OVERLAY FAILURE("attack") "fraction = 20 %", "outside f* 10 nodes*count" },
        { OWN_OVERLAY FAILURE("attack") "count = 2", "!outside f" },
        { GROUP("0..3") CRASH "count = 7", "!outside f" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

#define SPLIT \
    FAILURE("partition") \
    "by = number; at = 20 s; until = 320 s" WORK "size = 100 B; start = 30 s" SCENARIO "duration = 380 s;"
#define HYPARVIEW SPLIT OVERLAY("hyparview", 12)
#define MEMBERLIST SPLIT OVERLAY("complete", 4) PROTOCOL("memberlist")
#define SWIM SPLIT OVERLAY("complete", 4) "detector = swim"
#define SOONER SCENARIO "duration = 379 s"
#define BRIEF "; [failure f]; until = 20.001 s"
#define ALSO_CRASH(node) "; [failure g]; kind = crash; at = 300 s; nodes = " #node
#define DEAD_CONTACTS \
    OVERLAY("kademlia", 30) PROTOCOL("bucket-broadcast") CRASH "nodes = 15..29; at = 20 s" SCENARIO "duration = 100 s"

static void a_split_lasts_for_a_minute(void)
{
    static const RemarkCase rows[] = {
        { HYPARVIEW, "not healed* split 60 s *rejoin = 30 s.|" },
        { HYPARVIEW SOONER, "!not healed" },
        { HYPARVIEW BRIEF, "!not healed" },
        { HYPARVIEW "[failure f]; until = off", "!not healed" },
        { HYPARVIEW "[failure g]; kind = link-cut; links = 0-1", "!not healed" },
        { HYPARVIEW "[failure g]; kind = loss; loss = 1e-9", "!not healed" },
        { HYPARVIEW "rejoin = 1000 h", "not healed* with rejoin = " },
        { HYPARVIEW ALSO_CRASH(0), "not healed*rejoin = 30 s* node 0,* set contact" },
        { HYPARVIEW "rejoin = 30 s; contact = 1" ALSO_CRASH(1), "not healed* contact * node 1," },
        { HYPARVIEW "contact = 1", "!note: contact" },

        { MEMBERLIST, "not healed* split 60 s *rejoin-interval" },
        { MEMBERLIST SOONER, "!not healed" },
        { MEMBERLIST BRIEF ALSO_CRASH(0), "!not healed" },
        { SWIM, "detector split* 60 s" },
        { SWIM SOONER, "!detector split" },
        { SWIM BRIEF ALSO_CRASH(0), "!detector split" },

        /* Only the second half of the time after the failure counts. */
        { DEAD_CONTACTS WORK "start = 51 s", "not healed* dead nodes 80 s *refresh" },
        { DEAD_CONTACTS WORK "start = 50 s", "!not healed" },
        { DEAD_CONTACTS WORK "start = 51 s" PROTOCOL("flood"), "!not healed" },
        { SPLIT OVERLAY("pastry", 60) PROTOCOL("lookup") WORK "start = 900 s; [failure f]; until = 620 s" SCENARIO
                                                              "duration = 920 s",
          "not healed* one key" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

#define OUTAGE(at, until) FAILURE("partition") "nodes = 3; at = " #at " s; until = " #until " s;"
#define RECOVERS OUTAGE(1, 3) WORK "publications = 400; interval = 10 ms" PROTOCOL("tree") "recover = yes; retry = 1 s;"
#define SLOW_STREAM OVERLAY("complete", 4) WORK "publications = 40"
#define PULLS SLOW_STREAM OUTAGE(9.5, 29.5) PROTOCOL("gossip") "mode = pull; keep = 8;"
#define ANNOUNCES SLOW_STREAM PROTOCOL("gossipsub") "d = 0; d-low = 0;"

static void a_store_is_too_small_for_an_outage(void)
{
    static const RemarkCase rows[] = {
        /* 64 publications reach back 0.64 s.  The outage and one retry add 301. */
        { RECOVERS "buffer = 64", "store buffer*buffer = 365 *bandwidth.|" },
        { RECOVERS "buffer = 365", "!store" },
        { RECOVERS "buffer = 64" SCENARIO "deadline = 1 s", "!store" },
        { RECOVERS "buffer = 64" SCENARIO "deadline = 9 s", "store buffer" },
        { RECOVERS "buffer = 63" SCENARIO "deadline = 9 s", "!store" },
        { RECOVERS "buffer = 64; [nodes n]; members = 2..2; protocol.buffer = 63",
          "store buffer* in [protocol], and protocol.buffer = 365 in [nodes n];" },
        { RECOVERS "buffer = 64; [network]; upload = 700 kbit/s", "!store" },
        { PULLS, "store keep* last 8." },
        { PULLS OUTAGE(0, 7.5) "[protocol]; keep = 40", "!store" },
        { ANNOUNCES OUTAGE(9.5, 29.5), "store mcache-gossip* 3 s.*mcache-len = 25 and mcache-gossip = 23" },
        { ANNOUNCES OUTAGE(9.5, 12.5), "!store" },
        { ANNOUNCES OUTAGE(9.5, 29.5) SCENARIO "deadline = 30 s", "!store" },
        { ANNOUNCES OUTAGE(9.5, 29.5) "kind = loss; loss = 100 %", "!store" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

/* The first publication precedes the subscriptions, so only that one misses nodes. */
#define SCRIBE SCENARIO "settle = 0 s" OVERLAY("pastry", 20) PROTOCOL("scribe")

static void early_misses_are_a_transient(void)
{
    static const RemarkCase rows[] = {
        { SCRIBE WORK "publications = 2", "note: forming* 0 s *settle" },
        { SCRIBE WORK "publications = 1", "!forming" },
        { SCRIBE CRASH "nodes = 5; at = 1 s", "!forming" },
        { SCRIBE CRASH "nodes = 5; at = 1.5 s", "note: forming" },
        { SCRIBE "[network]; loss = 1 %" WORK "publications = 50", "!forming" },
        { SCRIBE WORK
          "publications = 40; interval = 1 ms; [workload v]; kind = publish; start = 1 s; publications = 40",
          "note: forming" },
        { WORK "publications = 0", "!warmup" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        check_remarks(&rows[i]);
}

#define CASE(name) g_test_add_func("/remarks/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_failure_does_less_than_asked);
    CASE(a_link_is_unused_or_not_given);
    CASE(a_repair_has_no_time_or_no_reason);
    CASE(publications_are_not_typical);
    CASE(a_group_does_not_suit_its_overlay);
    CASE(a_split_lasts_for_a_minute);
    CASE(a_store_is_too_small_for_an_outage);
    CASE(early_misses_are_a_transient);
    return g_test_run();
}
