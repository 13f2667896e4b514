/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The guarantees against a second computation.  A protocol writes a log of every publish() and deliver(), and this test
 * applies the definitions to the log word for word. */
#include "protocol/repeat.h"
#include "registry/descriptors.h"
#include "run_text.h"

enum { NODES_MOST = 200, PUBLICATIONS_MOST = 100, GUARANTEES = 6, PARTS = 3 };

static const char *const names[GUARANTEES] = { "fifo_violations",
                                               "causal_violations",
                                               "total_order_violations",
                                               "agreement_violations",
                                               "uniform_agreement_violations",
                                               "repeated_deliveries" };
static const char *const parts[PARTS] = { "", "[nodes.low]", "[nodes.others]" };

/* ---- the protocol ---- */

typedef enum { START, PUBLISH, DELIVER, END } What;
typedef struct {
    What what;
    NodeId node;
    uint32_t publication;
    SimTime time;
    bool fresh, forgotten;
} Line;

static struct {
    GArray *lines; /* NULL: the run has threads, and writes no log */
    Publication facts[PUBLICATIONS_MOST];
    bool made[PUBLICATIONS_MOST], member[PUBLICATIONS_MOST][NODES_MOST];
    uint32_t nodes, low; /* the nodes below `low` are a set */
    SimTime warmup;
    bool once;
} book;

typedef struct {
    SimTime wait, again;
    bool own, once, forgets;
    double relay;
} Config;

typedef struct {
    uint8_t copies[PUBLICATIONS_MOST], holds[PUBLICATIONS_MOST];
} State;

static const Param params[] = {
    { "wait", PARAM_DURATION, FIELD(wait), "0 s", 0, 0, "deliver so long after the publication, or later", NULL },
    { "again", PARAM_DURATION, FIELD(again), "0 s", 0, 0, "the source sends again after this time", NULL },
    { "own", PARAM_BOOL, FIELD(own), "no", 0, 0, "the source delivers too", NULL },
    { "once", PARAM_BOOL, FIELD(once), "no", 0, 0, "give the hint `once`", NULL },
    { "forgets", PARAM_BOOL, FIELD(forgets), "no", 0, 0, "the third copy is new again", NULL },
    { "relay", PARAM_SHARE, FIELD(relay), "100 %", 0, 0, "share of the nodes that forward", NULL },
    PARAM_END
};

static void note(Node *self, Line line)
{
    line.node = node_id(self);
    line.time = node_now(self);
    if (book.lines)
        g_array_append_val(book.lines, line);
}

static void start(Node *self)
{
    note(self, (Line){ .what = START });
}
static void at_end(Node *self)
{
    note(self, (Line){ .what = END });
}

static void deliver(Node *self, const Message *message)
{
    note(self, (Line){ .what = DELIVER, .publication = message->publication, .fresh = node_deliver(self, message) });
}

static void later(Node *self, uint32_t publication, SimTime delay, bool sends)
{
    ((State *)node_state(self))->holds[publication]++;
    node_hold(self, publication);
    node_after(self, delay, 2 * publication + sends);
}

static void timer(Node *self, uint32_t tag)
{
    Message message = node_message(self, tag / 2, 0, 0);
    if (tag % 2)
        node_send_neighbors(self, NODE_NONE, &message);
    else
        deliver(self, &message);
    ((State *)node_state(self))->holds[tag / 2]--;
    node_release(self, tag / 2);
}

static void stop(Node *self)
{
    const State *state = node_state(self);
    for (uint32_t p = 0; p < PUBLICATIONS_MOST; p++)
        for (int i = 0; i < state->holds[p]; i++)
            node_release(self, p);
}

static void deliver_in_turn(Node *self, const Message *message)
{
    SimTime due = node_publication(self, message->publication)->published + ((const Config *)node_config(self))->wait;
    if (due <= node_now(self))
        deliver(self, message);
    else
        later(self, message->publication, due - node_now(self), false);
}

static void publish(Node *self, const Message *message)
{
    const Config *config = node_config(self);
    uint32_t p = message->publication;
    g_assert_cmpuint(p, <, PUBLICATIONS_MOST);
    book.facts[p] = *node_publication(self, p);
    book.made[p] = true;
    for (NodeId v = 0; v < node_count(self); v++)
        book.member[p][v] = node_in_group(self, v, book.facts[p].group);
    note(self, (Line){ .what = PUBLISH, .publication = p });
    ((State *)node_state(self))->copies[p] = 1;
    if (config->own)
        deliver_in_turn(self, message);
    node_send_neighbors(self, NODE_NONE, message);
    if (config->again)
        later(self, p, config->again, true);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    const Config *config = node_config(self);
    uint8_t *copies = &((State *)node_state(self))->copies[message->publication];
    *copies += *copies < UINT8_MAX;
    if (*copies == 1) {
        deliver_in_turn(self, message);
        if (random_unit(node_random(self)) < config->relay)
            node_send_neighbors(self, from, message);
    } else if (*copies == 3 && config->forgets && node_has(self, message->publication)) {
        node_deliver_again(self, message);
        note(self, (Line){ .what = DELIVER, .publication = message->publication, .forgotten = true });
    } else if (*copies == 2 && !config->wait) {
        deliver(self, message);
    }
}

#define FUNCTIONS \
    .state_size = sizeof(State), .start = start, .publish = publish, .receive = receive, .timer = timer, .stop = stop, \
    .at_end = at_end

static const Protocol with_hint = { FUNCTIONS, .once = true };
static const Protocol *work(const void *config)
{
    return ((const Config *)config)->once ? &with_hint : NULL;
}

static const Protocol logged = {
    .variant = { .name = "logged", .summary = "a flood with a log", .params = params, .config_size = sizeof(Config) },
    FUNCTIONS,
    .work = work,
    .repeats = true,
};

/* ---- the definitions ---- */

typedef struct {
    SimTime started[NODES_MOST];
    bool up_at_end[NODES_MOST];
    int last[NODES_MOST]; /* last delivery of this life; -1: none */
    bool in_life[NODES_MOST][PUBLICATIONS_MOST], ever[NODES_MOST][PUBLICATIONS_MOST];
    bool before[2][PUBLICATIONS_MOST][PUBLICATIONS_MOST]; /* [0][p][q]: FIFO needs q before p; [1]: causal order */
    bool published[PUBLICATIONS_MOST], delivered[PUBLICATIONS_MOST];
    bool arc[PUBLICATIONS_MOST][PUBLICATIONS_MOST];
    double counts[GUARANTEES];
    SimTime first[GUARANTEES];
} Oracle;

static bool in_part(NodeId v, int part)
{
    return !part || (v < book.low) == (part == 1);
}
static bool counts(uint32_t p)
{
    return book.made[p] && book.facts[p].published >= book.warmup;
}

static bool misses(const Oracle *o, NodeId v, uint32_t p)
{
    return counts(p) && book.member[p][v] && book.facts[p].source != v && book.facts[p].published >= o->started[v] &&
           !o->in_life[v][p];
}

static void violate(Oracle *o, int guarantee, SimTime time)
{
    o->first[guarantee] = o->counts[guarantee]++ ? MIN(o->first[guarantee], time) : time;
}

static void read_delivery(Oracle *o, const Line *line, int part)
{
    NodeId v = line->node;
    uint32_t p = line->publication;
    bool is_source = book.facts[p].source == v;
    if (!counts(p) || !book.member[p][v])
        return;
    if (in_part(v, part) && (line->forgotten || (line->fresh && o->ever[v][p])))
        violate(o, 5, line->time);
    if (is_source ? book.once || o->in_life[v][p] : !line->fresh)
        return;
    for (int g = 0; g < 2 && in_part(v, part); g++) {
        bool broken = false;
        for (uint32_t q = 0; q < PUBLICATIONS_MOST; q++)
            broken |= o->before[g][p][q] && misses(o, v, q);
        if (broken)
            violate(o, g, line->time);
    }
    if (o->last[v] >= 0 && in_part(v, part))
        o->arc[o->last[v]][p] = true;
    o->last[v] = (int)p;
    o->in_life[v][p] = o->ever[v][p] = o->delivered[p] = true;
}

static void read_line(Oracle *o, const Line *line, int part)
{
    NodeId v = line->node;
    uint32_t p = line->publication;
    if (line->what == DELIVER)
        read_delivery(o, line, part);
    if (line->what == END)
        o->up_at_end[v] = true;
    if (line->what == START) {
        o->started[v] = line->time;
        o->last[v] = -1;
        memset(o->in_life[v], 0, sizeof o->in_life[v]);
    }
    if (line->what != PUBLISH)
        return;
    for (uint32_t q = 0; q < PUBLICATIONS_MOST; q++) {
        o->before[0][p][q] = o->published[q] && book.facts[q].source == v;
        o->before[1][p][q] = o->ever[v][q];
    }
    o->published[p] = o->ever[v][p] = true;
}

static Oracle *oracle_new(int part)
{
    Oracle *o = g_new0(Oracle, 1);
    for (guint i = 0; i < book.lines->len; i++)
        read_line(o, &g_array_index(book.lines, Line, i), part);
    for (int via = 0; via < PUBLICATIONS_MOST; via++)
        for (int a = 0; a < PUBLICATIONS_MOST; a++)
            for (int b = 0; o->arc[a][via] && b < PUBLICATIONS_MOST; b++)
                o->arc[a][b] |= o->arc[via][b];
    for (uint32_t p = 0; p < PUBLICATIONS_MOST; p++) {
        bool missed = false, by_one_that_stayed = false;
        for (NodeId v = 0; v < book.nodes; v++) {
            if (!o->up_at_end[v] || o->started[v] > book.facts[p].published)
                continue;
            missed |= in_part(v, part) && misses(o, v, p);
            by_one_that_stayed |= o->in_life[v][p];
        }
        o->counts[2] += o->arc[p][p];
        o->counts[3] += missed && by_one_that_stayed;
        o->counts[4] += missed && o->delivered[p];
    }
    return o;
}

/* ---- random scenarios ---- */

#define ONE_OF(...) one_of(rand, (const char *const[]){ __VA_ARGS__, NULL })

static const char *one_of(GRand *rand, const char *const *texts)
{
    return texts[g_rand_int_range(rand, 0, (gint32)g_strv_length((char **)texts))];
}

static char *scenario_drawn(GRand *rand, uint32_t nodes)
{
    memset(&book, 0, sizeof book);
    book.nodes = nodes;
    book.low = (uint32_t)g_rand_int_range(rand, 2, (gint32)nodes - 1);
    book.warmup = g_rand_int_range(rand, 0, 4) ? 0 : 300 * SIM_MS;
    book.once = !g_rand_int_range(rand, 0, 4);
    GString *text = g_string_new("");
    g_string_append_printf(text, "[scenario]\nsettle = 0 s\nduration = 4 s\nwarmup = %d ms\n%s",
                           (int)(book.warmup / SIM_MS), ONE_OF("", "deadline = 30 ms\n"));
    g_string_append_printf(text, "[network]\nlatency = uniform(5 ms, 80 ms)\n%s",
                           ONE_OF("", "jitter = uniform(0 ms, 90 ms)\n"));
    g_string_append_printf(text, "loss = %s\n", ONE_OF("0 %", "0 %", "5 %", "30 %"));
    g_string_append_printf(text, "[overlay]\nnodes = %u\nkind = %s\n", nodes,
                           ONE_OF("ring", "random-tree", "random-regular\ndegree = 4", "random-regular\ndegree = 4"));
    g_string_append_printf(text, "[protocol]\nkind = logged\nonce = %s\n", book.once ? "yes" : "no");
    g_string_append_printf(text, "own = %s\n", ONE_OF("yes", "no"));
    g_string_append_printf(text, "wait = %s\n", ONE_OF("0 s", "0 s", "60 ms", "1 s"));
    g_string_append_printf(text, "again = %s\n", ONE_OF("0 s", "700 ms"));
    g_string_append_printf(text, "relay = %s\n", ONE_OF("100 %", "100 %", "70 %"));
    g_string_append_printf(text, "forgets = %s\n", book.once ? "no" : ONE_OF("no", "no", "no", "yes"));
    g_string_append_printf(text, "[record]\nguarantees = yes\n[nodes low]\nmembers = 0..%u\n", book.low - 1);
    for (int w = g_rand_int_range(rand, 0, 3); w < 3; w++) {
        g_string_append_printf(text, "[workload w%d]\nkind = publish\npublications = %d\n", w,
                               g_rand_int_range(rand, 2, 33));
        g_string_append_printf(text, "source = %s\n", ONE_OF("random", "0", "1"));
        g_string_append_printf(text, "interval = %s\n", ONE_OF("0 s", "7 ms", "40 ms", "90 ms"));
        if (g_rand_boolean(rand))
            g_string_append_printf(text, "group = g%d\n[group g%d]\nmembers = 50 %%\n", w, w);
    }
    g_string_append(text,
                    ONE_OF("", "[failure f]\nkind = crash\nfraction = 60 %\nat = 80 ms\n",
                           "[failure f]\nkind = crash\nfraction = 30 %\nat = 280 ms\nrecover-after = 280 ms\n",
                           "[failure f]\nkind = churn\nsession = exponential(1 s)\ndowntime = exponential(200 ms)\n"));
    return g_string_free(text, FALSE);
}

static const ViolationRow *violation_of(const RunResult *result, const char *metric)
{
    for (guint i = 0; i < result->violations->len; i++)
        if (strcmp(g_array_index(result->violations, ViolationRow, i).metric, metric) == 0)
            return &g_array_index(result->violations, ViolationRow, i);
    return NULL;
}

/* Returns one bit for each guarantee that the run breaks. */
static unsigned compare(const RunResult *result, const char *text)
{
    unsigned broken = 0;
    for (int part = 0; part < PARTS; part++) {
        g_autofree Oracle *o = oracle_new(part);
        for (int g = 0; g < GUARANTEES; g++) {
            g_autofree char *name = g_strconcat(names[g], parts[part], NULL);
            if (metric_value(result, name) != o->counts[g])
                g_error("%s is %g, but the log gives %g\n%s", name, metric_value(result, name), o->counts[g], text);
            if (part)
                continue;
            const ViolationRow *told = violation_of(result, name);
            g_assert_cmpint(told != NULL, ==, o->counts[g] > 0);
            if (told && (g < 2 || g == 5))
                g_assert_cmpfloat(told->time_s, ==, (double)o->first[g] / SIM_S);
            broken |= (unsigned)(told != NULL) << g;
        }
    }
    return broken;
}

static void test_random_scenarios(void)
{
    g_autoptr(GRand) rand = g_rand_new_with_seed(1);
    int runs = g_test_slow() ? 5000 : 300, broken[GUARANTEES] = { 0 }, only_causal = 0, only_uniform = 0;
    for (int i = 0; i < runs; i++) {
        g_autofree char *text = scenario_drawn(rand, (uint32_t)g_rand_int_range(rand, 6, 20));
        g_autoptr(GArray) lines = book.lines = g_array_new(FALSE, FALSE, sizeof(Line));
        g_autoptr(RunResult) result = run_text(text, (uint32_t)i);
        unsigned bits = compare(result, text);
        for (int g = 0; g < GUARANTEES; g++)
            broken[g] += (int)(bits >> g & 1);
        only_causal += (bits & 3) == 2;
        only_uniform += metric_value(result, names[4]) > metric_value(result, names[3]);
    }
    for (int g = 0; g < GUARANTEES; g++) {
        g_test_message("%s in %d of %d runs", names[g], broken[g], runs);
        g_assert_cmpint(broken[g], >, runs / 10);
        g_assert_cmpint(broken[g], <, runs - runs / 10);
    }
    g_assert_cmpint(only_causal, >, 0);
    g_assert_cmpint(only_uniform, >, 0);
}

static void test_threads(void)
{
    g_autoptr(GRand) rand = g_rand_new_with_seed(2);
    for (uint32_t i = 0; i < (g_test_slow() ? 200 : 12); i++) {
        g_autofree char *text = scenario_drawn(rand, NODES_MOST);
        g_autoptr(RunResult) one = run_threads(text, i, 1);
        g_autofree char *expected = result_rows(one);
        for (uint32_t threads = 2; threads <= 3; threads++) {
            g_autoptr(RunResult) several = run_threads(text, i, threads);
            g_autofree char *rows = result_rows(several);
            g_assert_null(several->one_thread);
            if (strcmp(rows, expected) != 0)
                g_error("%u threads give other rows\n%s", threads, text);
        }
    }
}

/* ---- cases by hand ---- */

/* Three groups of two nodes, and a publication for each.  Each node has two of them, so no two nodes disagree, but the
 * three orders form a cycle. */
static void test_cycle_of_three(void)
{
    static const char text[] =
        "[network]\nlatency = 10 ms\n"
        "[overlay]\nkind = complete\nnodes = 6\n[protocol]\nkind = unicast\n[record]\nguarantees = yes\n"
        "[group ab]\nmembers = 3, 4\n[group bc]\nmembers = 4, 5\n[group ca]\nmembers = 5, 3\n"
        "[link 0-4]\nlatency = 20 ms\n[link 1-5]\nlatency = 30 ms\n[link 2-3]\nlatency = 40 ms\n"
        "[workload a]\nkind = publish\npublications = 1\nsource = 0\ngroup = ab\n"
        "[workload b]\nkind = publish\npublications = 1\nsource = 1\ngroup = bc\n"
        "[workload c]\nkind = publish\npublications = 1\nsource = 2\ngroup = ca\n";
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "total_order_violations"), ==, 3);
    g_assert_cmpfloat(metric_value(result, "causal_violations"), ==, 0);
    g_assert_cmpstr(violation_of(result, "total_order_violations")->text, ==,
                    "Node 3 delivers publication 0 of a at 10 ms, and then publication 0 of c at 40 ms.  "
                    "Node 5 delivers publication 0 of c at 10 ms, and then publication 0 of b at 30 ms.  "
                    "Node 4 delivers publication 0 of b at 10 ms, and then publication 0 of a at 20 ms.");
}

/* A coded publication is delivered once, when its last needed packet arrives.  Node 2 is cut off for the first. */
static void test_coded(void)
{
    static const char text[] =
        "[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 3\n[protocol]\nkind = flood\n"
        "[record]\nguarantees = yes\n[failure cut]\nkind = partition\nnodes = 2\nat = 0 s\nuntil = 500 ms\n"
        "[workload a]\nkind = publish\npublications = 3\ninterval = 1 s\nsource = 0\npackets = 4\nneeded = 3\n";
    static const double expected[GUARANTEES] = { 2, 2, 0, 1, 1, 0 };
    g_autoptr(RunResult) result = run_text(text, 0);
    for (int g = 0; g < GUARANTEES; g++)
        g_assert_cmpfloat(metric_value(result, names[g]), ==, expected[g]);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    const Variant *as_plugin = descriptor_adopt("protocol", &logged.variant, NULL);
    g_assert_true(registry_add("protocol", as_plugin, NULL));
    g_test_add_func("/guarantees/random-scenarios", test_random_scenarios);
    g_test_add_func("/guarantees/threads", test_threads);
    g_test_add_func("/guarantees/cycle-of-three", test_cycle_of_three);
    g_test_add_func("/guarantees/coded", test_coded);
    return g_test_run();
}
