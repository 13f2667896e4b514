/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each key of each kind changes the result of a run, or gets a warning; and a key with a warning changes nothing.
 *
 * For each key, the test draws scenarios until it finds one in which the key has an effect.  Then it gives each other
 * key of the section that is a choice each of its values: the effect must remain, or there must be a warning.  This
 * second part needs `-m slow` or CHOICES=1.
 *
 * attempts.txt says where long searches have succeeded, and without `-m slow` they begin there.  An outdated line only
 * costs time.  The test appends such lines to the file KEY_ATTEMPTS, with which `make test-times` renews them.
 *
 * `-p /keys/protocol/flood` tests one kind, `-p /keys/protocol/flood/hop-limit` one key. */
#include <stdio.h>

#include "combinations/subjects.h"
#include "fail.h"

/* A key, and another key whose choices are not tried with it: with some of them, the drawn scenarios have too little
 * traffic to show an effect.  Runs on sockets are not repeatable. */
static const char *const untried[][2] = {
    { "", "run-on" },
    { "/channel/", "start" },
    { "/zmq/conflate", "type" },
    { "/zmq/immediate", "type" },
    { "/zmq/reconnect-ivl-max", "type" },
    { "/zmq/heartbeat-ttl", "type" },
    { "/zmq/strict-rfc", "type" },
    { "/zmq/timeout", "type" },
    { "/producer/priority", "resend-unconfirmed" },
};

/* Keys that other tests cover, because they need files, other sections or several runs, or always get a warning. */
static const char elsewhere[] =
    "scenario/answer protocol/tree/relay overlay/file/directed overlay/file/no-link "
    "scenario/title scenario/replications scenario/first-replication scenario/precision scenario/precision-metric "
    "scenario/replications-max scenario/run-on scenario/transport scenario/agents scenario/strict-rfc "
    "scenario/drain broker/port mq-queue/usage zmq/linger socket-server/type socket-client/type "
    "socket-client/time-wait socket-server/linger workload/publish/standby workload/publish/takeover-after "
    "network/routing network/heal network/convergence record/sequence failure/partition/speed failure/churn/format "
    "failure/churn/origin failure/churn/window failure/churn/speed failure/churn/mapping failure/churn/unit";

/* Keys for which the drawn scenarios show no effect within a second.  Most need topics, attackers or full queues; a
 * hint takes a key off these lists. */
static const char unshown[] = "overlay/narada/ways "
                              "consumer/heartbeats group/all-topics group/topics-per-node workload/publish/to-topics";
static const char unshown_of_gossipsub[] =
    "d-score fanout-ttl "
    "bundle ihave-counts-control iwant-wait skip-senders "
    "control-first forward-expiry gossip-threshold graylist-threshold idontwant-asked idontwant-heartbeats "
    "idontwant-take-back ihave-messages iwant-followup opportunistic-heartbeats opportunistic-threshold p2-cap "
    "p3-activation p3-cap p3-decay p3-weight p3b-weight p4-decay p4-weight p6-threshold p6-weight p7-decay "
    "p7-threshold p7-weight publish-threshold publish-to-d score-many-topics score-retain score-zero send-queue";

typedef enum { REFUSAL, SILENCE, WARNING, EFFECT } Outcome;

/* Returns the rows of a run, without remarks and what failures only repeat from their keys.  Free the text. */
static char *rows_of(const Plan *plan)
{
    Recording recording = world_recording(plan->scenarios[0], 0, false);
    recording.series &= strstr(g_test_get_path(), "/record/") != NULL; /* saves time */
    uint64_t seed = random_replication_seed(plan->seed, 0);
    g_autoptr(RunResult) result = world_run(plan->scenarios[0], seed, &recording, NULL);
    if (!result)
        return g_strdup("refused");
    g_array_set_size(result->remarks, 0);
    g_array_set_size(result->events, 0);
    for (guint i = result->metrics->len; i-- > 0;)
        if (g_str_has_prefix(g_array_index(result->metrics, MetricRow, i).name, "failure_"))
            g_array_remove_index(result->metrics, i);
    return result_rows(result);
}

/* Returns whether the draft gives these rows when the key is not written at all. */
static bool has_rows_without(const Draft *draft, const char *key, const char *rows)
{
    g_autofree char *prefix = g_strconcat(key, "=", NULL);
    g_auto(Draft) without = { .sets = g_ptr_array_new() };
    for (guint i = 0; i < draft->sets->len; i++)
        if (!g_str_has_prefix(draft->sets->pdata[i], prefix))
            g_ptr_array_add(without.sets, draft->sets->pdata[i]);

    g_autoptr(Plan) plan = draft_plan(&without);
    g_autofree char *own = plan ? rows_of(plan) : NULL;
    return g_strcmp0(own, rows) == 0;
}

/* Gives the key up to three values.  Fails if one of them has an effect although there is a warning. */
static Outcome change_key(Draft *draft, const char *key, const Param *param)
{
    g_autoptr(Plan) plan = draft_plan(draft);
    g_autoptr(GHashTable) tried = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autofree char *rows = NULL;
    Outcome outcome = REFUSAL;
    for (int i = 0; plan && i < 3 && outcome < WARNING; i++) {
        guint before = draft->sets->len;
        g_autofree char *value = draw_value(draft, param);
        if (!g_hash_table_add(tried, g_strdup(value)))
            continue;
        draft_set(draft, "%s=%s", key, value);
        g_autoptr(Plan) changed = draft_plan(draft);
        if (changed) {
            culprit_set(draft);
            if (!rows)
                rows = rows_of(plan);
            g_autofree char *other = rows_of(changed);
            bool differs = strcmp(rows, other) != 0;

            /* A warning can concern only the new value, which may have replaced one that has an effect. */
            if (differs && warns_about(changed, key) &&
                (warns_about(plan, key) || !has_rows_without(draft, key, other)))
                g_error("%s has an effect, but a warning denies it", key);
            outcome = differs ? EFFECT : warns_about(changed, key) ? WARNING : SILENCE;
        }
        draft_undo(draft, before);
    }
    return outcome;
}

/* Changes the key to up to three values.  `forced` is a text "key=value" that is added to the section, or NULL. */
static Outcome try_key(Draft *draft, const Subject *subject, const char *forced)
{
    g_autofree char *key = g_strconcat(subject->section, ".", subject->key->name, NULL);
    guint before = draft->sets->len;
    if (forced)
        draft_set(draft, "%s.%s", subject->section, forced);
    Outcome outcome = change_key(draft, key, subject->key);
    draft_undo(draft, before);
    return outcome;
}

/* Returns the settings that give another key of the section each of its choices. */
static GPtrArray *sibling_choices(const Subject *subject)
{
    GPtrArray *sets = g_ptr_array_new_with_free_func(g_free);
    for (const Param *p = subject->params; p->type; p++) {
        if (p == subject->key || (p->type != PARAM_CHOICE && p->type != PARAM_BOOL))
            continue;
        bool tried = true;
        for (size_t i = 0; i < G_N_ELEMENTS(untried); i++)
            tried &= !strstr(g_test_get_path(), untried[i][0]) || strcmp(p->name, untried[i][1]) != 0;
        if (!tried)
            continue;
        g_auto(GStrv) choices = g_strsplit(p->type == PARAM_BOOL ? "yes|no" : p->choices, "|", -1);
        for (char **c = choices; *c; c++)
            g_ptr_array_add(sets, g_strdup_printf("%s=%.*s", p->name, (int)strcspn(*c, "("), *c));
    }
    return sets;
}

static uint32_t attempt_recall(void)
{
    g_autofree char *text = NULL;
    g_assert_true(g_file_get_contents("tests/combinations/attempts.txt", &text, NULL, NULL));

    g_autofree char *start = g_strconcat(g_test_get_path(), " ", NULL);
    const char *line = strstr(text, start);
    return line ? (uint32_t)g_ascii_strtoull(line + strlen(start), NULL, 10) : 0;
}

static void attempt_record(uint32_t attempt)
{
    const char *path = g_getenv("KEY_ATTEMPTS");
    if (!path || attempt == 0)
        return;

    FILE *file = fopen(path, "a");
    g_assert_nonnull(file);
    g_assert_cmpint(fprintf(file, "%s %u\n", g_test_get_path(), attempt), >, 0);
    g_assert_cmpint(fclose(file), ==, 0);
}

static void key_has_effect(gconstpointer data)
{
    enum { ATTEMPTS = 1500 };
    Subject drawn = *(const Subject *)data, *subject = &drawn;
    bool of_model = !subject->section;
    g_autoptr(GPtrArray) open = g_test_slow() || g_getenv("CHOICES") ? sibling_choices(subject) : g_ptr_array_new();
    bool found = false;
    uint32_t first = g_test_slow() ? 0 : attempt_recall();
    for (uint32_t step = 0; step < ATTEMPTS && (!found || open->len); step++) {
        uint32_t attempt = (first + step) % ATTEMPTS;
        uint32_t nodes = attempt % 3 == 2 ? 40 : 14;
        g_auto(Draft) draft = draft_new(g_test_get_path(), attempt, nodes, attempt % 2 ? 0.6 : 0.3);
        g_autofree char *section = of_model ? draw_model_context(&draft, subject) : NULL;
        if (of_model)
            subject->section = section;
        if (of_model ? !section : !draw_context(&draft, subject, attempt))
            continue;
        if (try_key(&draft, subject, NULL) != EFFECT)
            continue;
        if (!found)
            attempt_record(attempt);
        found = true;
        for (guint i = open->len; i-- > 0;)
            if (try_key(&draft, subject, open->pdata[i]) != SILENCE)
                g_ptr_array_remove_index(open, i);
    }
    if (!found)
        test_fail_printf("no effect in %d scenarios; if it needs a rare situation, add a hint", ATTEMPTS);
    for (guint i = 0; found && i < open->len; i++)
        test_fail_printf("no effect and no warning with %s; add it to KEY_CONDITIONS", (char *)open->pdata[i]);
}

static void add_key(const char *name, const Subject *subject)
{
    const Param *p = subject->key;
    if (p->type == PARAM_TEXT || p->type == PARAM_FILE || is_listed(elsewhere, name))
        return;
    bool gossipsub = subject->kind && strcmp(subject->kind->name, "gossipsub") == 0;
    if (gossipsub ? is_listed(unshown_of_gossipsub, p->name) : is_listed(unshown, name))
        return;
    g_autofree char *path = g_strconcat("/keys/", name, NULL);
    g_test_add_data_func_full(path, g_memdup2(subject, sizeof *subject), key_has_effect, g_free);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    subjects_visit(add_key);
    return g_test_run();
}
