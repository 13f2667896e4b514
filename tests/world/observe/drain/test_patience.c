/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The patience is eight times the slowest timer that a protocol declares, and at least 8 s. */
#include "core/facts.h"
#include "run_text.h"
#include "world/observe/drain/patience.h"

typedef struct {
    double rate;
    SimTime period;
    Distribution wait;
} Config;

static const Param params[] = {
    { "rate", PARAM_RATE, FIELD(rate), "", 0, 0, "probes per second", NULL },
    { "period", PARAM_DURATION, FIELD(period), "100 ms", 0, 0, "time between two rounds", NULL },
    { "wait", PARAM_DURATION_LAW, FIELD(wait), "", 0, 0, "time before a request", NULL },
    PARAM_END,
};

KEY_FACTS(params, { "rate period", KEY_PERIOD, NULL }, { "wait", KEY_WAIT, NULL })

static void publish(Node *self, const Message *publication)
{
}

static void receive(Node *self, NodeId from, const Message *message)
{
}

static const Protocol timed = {
    .variant = { .name = "timed",
                 .summary = "has each type of timer",
                 .params = params,
                 .config_size = sizeof(Config) },
    .publish = publish,
    .receive = receive,
};

static SimTime patience_with(const char *keys)
{
    g_autofree char *text = g_strconcat("[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 3\n"
                                        "[workload w]\nkind = publish\n[protocol]\nkind = timed\n",
                                        keys, NULL);
    g_autoptr(Plan) plan = plan_text(text);
    return timers_patience(plan->scenarios[0]);
}

static void each_type_of_timer_is_read(void)
{
    g_assert_cmpint(patience_with(""), ==, 8 * SIM_S);
    g_assert_cmpint(patience_with("period = 2 s"), ==, 16 * SIM_S);
    g_assert_cmpint(patience_with("period = 2 s\nwait = uniform(1 s, 5 s)"), ==, 24 * SIM_S);
    g_assert_cmpint(patience_with("period = 2 s\nrate = 3.3 /s"), ==, 16 * SIM_S);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_assert_true(registry_add("protocol", &timed.variant, NULL));
    g_test_add_func("/patience/types", each_type_of_timer_is_read);
    return g_test_run();
}
