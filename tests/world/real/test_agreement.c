/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Every protocol behaves on sockets as in the simulator: equal numbers of messages, and equal shares of nodes reached,
 * up to chance.  Many runs take place at once.  Latencies are long, so the delays of a busy machine do not matter. */
#include "experiment/workers/pool.h"
#include "experiment/statistics.h"
#include "run_text.h"
#include "suitable.h"

enum { AT_ONCE = 16, SETTINGS = 4, PROTOCOLS_MOST = 64 };
enum { MESSAGES, REACHED, COMPARED, DELAY = COMPARED, VALUES };

/* A run in which messages are later than this on average does not count: the machine was overloaded.  Such runs are
 * repeated, fewer at once. */
#define DELAY_MOST_MS 15
enum { REPEATS_MOST = 3 };

static const char *const losses[SETTINGS] = { "0 %", "5 %", "0 %", "5 %" };
static const char *const crashes[SETTINGS] = { "0 %", "0 %", "30 %", "30 %" };

/* Protocols whose default intervals are long compared with these runs. */
static const struct { const char *name, *keys; } quicker[] = {
    { "rumour", "\ninterval = 200 ms" }, { "gossip", "\ninterval = 200 ms" }, { "mesh-pull", "\ntimeout = 600 ms" },
};

typedef struct {
    const Protocol *const *protocols;
    uint64_t count, settings, replications;
    uint64_t next;
    bool repeats;               /* do only the runs that were overloaded */
    double *values;             /* [job * VALUES + MESSAGES, REACHED or DELAY] */
} Comparison;

/* A group is a protocol with one setting.  Groups take turns, so runs of different protocols take place at once. */
static uint64_t groups_of(const Comparison *c) { return c->count * c->settings; }
static uint64_t jobs_of(const Comparison *c) { return groups_of(c) * c->replications * 2; }
static uint64_t job_of(const Comparison *c, uint64_t group, uint64_t replication, bool sockets)
{
    return (replication * groups_of(c) + group) * 2 + sockets;
}

static const char *keys_of(const Protocol *protocol)
{
    for (size_t i = 0; i < G_N_ELEMENTS(quicker); i++)
        if (strcmp(quicker[i].name, protocol->variant.name) == 0) return quicker[i].keys;
    return "";
}

static char *text_of(const Protocol *protocol, uint64_t setting, bool sockets)
{
    const char *overlay = overlay_suitable(protocol, "random-regular\ndegree = 8");
    return g_strdup_printf(
        "[scenario]\ndrain = 4 s\nrun-on = %s\n"
        "[network]\nlatency = uniform(20 ms, 200 ms)\njitter = exponential(5 ms)\nloss = %s\n"
        "[overlay]\nkind = %s\nnodes = 200\n[protocol]\nkind = %s%s\n"
        "[workload w]\nkind = publish\npublications = 4\nstart = 2 s\ninterval = 200 ms\n"
        "[failure f]\nkind = crash\nat = 2300 ms\nfraction = %s\nspare = source\n",
        sockets ? "sockets" : "simulator", losses[setting], overlay, protocol->variant.name, keys_of(protocol),
        crashes[setting]);
}

static RunResult *work(void *data, uint64_t job, GError **error)
{
    const Comparison *c = data;
    uint64_t group = job / 2 % groups_of(c);
    g_autofree char *text = text_of(c->protocols[group % c->count], group / c->count, job % 2);
    (void)error;
    return run_text(text, (uint32_t)(job / 2 / groups_of(c)));
}

static bool overloaded(const Comparison *c, uint64_t job)
{
    return c->replications > 1 && job % 2 && c->values[job * VALUES + DELAY] > DELAY_MOST_MS;
}

static bool next(void *data, uint64_t *job)
{
    Comparison *c = data;
    while (c->repeats && c->next < jobs_of(c) && !overloaded(c, c->next)) c->next++;
    *job = c->next++;
    return *job < jobs_of(c);
}

static PoolVerdict done(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error)
{
    Comparison *c = data;
    (void)error;
    g_assert_no_error(failure);
    c->values[job * VALUES + MESSAGES] = metric_value(result, "messages");
    c->values[job * VALUES + REACHED] = metric_value(result, "delivery_ratio");
    c->values[job * VALUES + DELAY] = metric_value(result, "hop_delay_ms");
    return POOL_CONTINUE;
}

static void compare(Comparison *c)
{
    g_autoptr(GError) error = NULL;
    c->values = g_new0(double, jobs_of(c) * VALUES);
    for (unsigned round = 0; round <= REPEATS_MOST; round++, c->next = 0, c->repeats = true) {
        Pool pool = { .workers = AT_ONCE >> round, .data = c, .work = work, .next = next, .done = done };
        g_assert_true(pool_run(&pool, &error));
        g_assert_no_error(error);
    }
}

/* The paired difference between sockets and simulator for one group. */
static Paired difference(const Comparison *c, uint64_t group, int value)
{
    g_autofree double *measured = g_new(double, c->replications), *simulated = g_new(double, c->replications);
    size_t count = 0;
    for (uint64_t r = 0; r < c->replications; r++) {
        const double *sockets = &c->values[job_of(c, group, r, true) * VALUES];
        if (overloaded(c, job_of(c, group, r, true))) continue;
        measured[count] = sockets[value];
        simulated[count++] = c->values[job_of(c, group, r, false) * VALUES + value];
    }
    return statistics_paired(measured, simulated, count, 0.95);
}

static void every_protocol_runs_on_sockets(void)
{
    Comparison c = { .protocols = protocols, .settings = 1, .replications = 1 };
    while (protocols[c.count]) c.count++;
    compare(&c);
    for (uint64_t p = 0; p < c.count; p++) {
        double reached = difference(&c, p, REACHED).difference.value;
        g_test_message("%s reaches %+.3f of the nodes", protocols[p]->variant.name, reached);
        g_assert_cmpfloat(fabs(reached), <, 0.25);
    }
    g_free(c.values);
}

static void counts_agree(void)
{
    static const Protocol *some[4];
    static const char *const names[] = { "flood", "gossipsub", "plumtree" };
    for (int i = 0; i < 3; i++) some[i] = (const Protocol *)category_find(category_of("protocol"), names[i], NULL);
    bool all = g_test_slow();
    Comparison c = { .protocols = all ? protocols : some, .settings = SETTINGS, .replications = all ? 8 : 4 };
    while (c.protocols[c.count]) c.count++;
    compare(&c);
    size_t groups = groups_of(&c);
    double p[PROTOCOLS_MOST * SETTINGS * COMPARED];
    for (size_t i = 0; i < groups * COMPARED; i++) p[i] = difference(&c, i / COMPARED, i % COMPARED).p;
    statistics_holm(p, groups * COMPARED);
    for (size_t i = 0; i < groups * COMPARED; i++) {
        size_t group = i / COMPARED, setting = group / c.count;
        Estimate d = difference(&c, group, i % COMPARED).difference;
        g_test_message("%-16s loss %-4s crashes %-4s %s: %+.4g, %.4g to %.4g, %zu runs, p = %.3f",
                       c.protocols[group % c.count]->variant.name, losses[setting], crashes[setting],
                       i % COMPARED ? "reached " : "messages", d.value, d.low, d.high, d.count, p[i]);
        if (d.count * 4 < c.replications * 3) {
            g_test_message("the machine was overloaded: too few runs count");
            g_test_fail();
        }
        if (d.value != 0 && p[i] < 0.05) g_test_fail();
    }
    g_free(c.values);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/agreement/every_protocol_runs_on_sockets", every_protocol_runs_on_sockets);
    g_test_add_func("/agreement/counts", counts_agree);
    return g_test_run();
}
