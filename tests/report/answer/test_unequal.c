/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two designs differ in one more key, for every key of the registry.  The line Unequal names it if it changes the
 * conditions or what is counted.  Another spelling, or a default that is written out, gives no line. */
#include "core/declared.h"
#include "experiment/database/old_defaults.h"
#include "registry.h"
#include "report/answer/quote_private.h"
#include "report/invented.h"
#include "scenario/sections.h"

/* These lists are the expectation, so they do not follow the declarations. */
static const char *const condition_sections[] = { "scenario", "network", "link",   "nodes", "group",
                                                  "workload", "failure", "metric", NULL };
static const struct {
    const char *section, *keys;
} condition_keys[] = {
    { "overlay", "join weights node-table" },
    { "process", "start restart" },
    { "producer", "arrivals count burst burst-every size start poison" },
    { "consumer", "service-time reject-rate count start" },
    { "rpc", "service-time" },
    { "rpc-client", "calls arrivals loop start request-size reply-size" },
    { "socket-server", "accept-after accept-delay read-delay answer-size start" },
    { "socket-client", "connections arrivals send think-time start" },
    { "zmq", "reply-size" },
};

static bool changes_conditions(const char *section, const char *key)
{
    static const char *const remedies[] = { "packets", "needed", "packet-groups", "standby", "takeover-after", NULL };
    if (g_str_equal(section, "workload") && g_strv_contains(remedies, key))
        return false;

    for (guint i = 0; i < G_N_ELEMENTS(condition_keys); i++) {
        g_auto(GStrv) keys = g_strsplit(condition_keys[i].keys, " ", -1);
        if (g_str_equal(condition_keys[i].section, section))
            return g_strv_contains((const char *const *)keys, key);
    }
    return g_strv_contains(condition_sections, section);
}

typedef struct {
    const char *value, *respelt, *other;
} Values;

static const Values values_of_types[] = {
    [PARAM_COUNT] = { "17", "017", "18" },
    [PARAM_WHOLE] = { "17", "017", "18" },
    [PARAM_NUMBER] = { "0.37", "0.370", "0.38" },
    [PARAM_SHARE] = { "7 %", "0.07", "8 %" },
    [PARAM_RATE] = { "7 /s", "420 /min", "8 /s" },
    [PARAM_BOOL] = { "yes", "true", "no" },
    [PARAM_DURATION] = { "7 s", "7000ms", "8 s" },
    [PARAM_SIZE] = { "7 kB", "7000 B", "8 kB" },
    [PARAM_TEXT] = { "uniform(7 ms, 9 ms)", "uniform(7ms,0.009 s)", "uniform(8 ms, 9 ms)" },
    [PARAM_FILE] = { "a.csv", "./a.csv", "b.csv" },
    [PARAM_NODES] = { "1..3", "1, 2,3", "2..4" },
    [PARAM_MEMBERS] = { "7 %", "0.07", "8 %" },
    [PARAM_AMOUNT] = { "7 %", "7.0 %", "8 %" },
    [PARAM_LOSS] = { "7 %", "0.07", "8 %" },
    [PARAM_DURATION_LAW] = { "7 s", "constant(7000 ms)", "exponential(7 s)" },
    [PARAM_SIZE_LAW] = { "uniform(7 kB, 9 kB)", "uniform(7000B,9kB)", "8 kB" },
    [PARAM_BANDWIDTH_LAW] = { "7 Mbit/s", "7000 kbit/s", "8 Mbit/s" },
};

static const char *choice_at(const Param *param, guint index)
{
    g_auto(GStrv) choices = g_strsplit(param->choices, "|", -1);
    return g_intern_string(g_strdelimit(choices[index], "(", '\0'));
}

static Values values_of(const Param *param)
{
    if (param->type != PARAM_CHOICE)
        return values_of_types[param->type];
    return (Values){ choice_at(param, 0), choice_at(param, 0), choice_at(param, 1) };
}

/* `common` has lines of the scenario.  Returns the text of the line Unequal, or NULL.  Free it. */
static char *unequal_line(const char *common, const char *of_a, const char *of_b)
{
    const char *with_present_defaults = "INSERT INTO meta VALUES ('" META_FALLBACKS "', '{}')";
    g_autofree char *text = g_strdup_printf("%s; [variant a]; %s; [variant b]; %s; messages: 1; row b; messages: 1; %s",
                                            common, of_a, of_b, with_present_defaults);
    g_autoptr(Samples) samples = invent(text);
    g_autoptr(GArray) shown = g_array_new(FALSE, TRUE, sizeof(guint));
    g_autoptr(Overview) overview = overview_new(&(Comparison){ .samples = samples, .metrics = shown });

    const AnswerCondition *condition = answer_conditions;
    while (!g_str_equal(condition->label, "Unequal"))
        condition++;
    return condition->describe(overview);
}

/* `expected` is a part of the line, or NULL if there must be none. */
static void check_line(const char *common, const char *of_a, const char *of_b, const char *expected)
{
    g_autofree char *of_other_design = g_strconcat("queue.own.maxdepth = 3; ", of_b, NULL);
    g_autofree char *line = unequal_line(common, of_a, of_other_design);
    if (expected ? line && strstr(line, expected) : !line)
        return;

    g_test_message("%s: '%s' against '%s' gives: %s", common, of_a, of_b, line ? line : "no line");
    g_test_fail();
}

static void check_values(const char *common, const char *path, const char *a, const char *b, const char *expected)
{
    g_autofree char *of_a = g_strconcat(path, " = ", a, NULL);
    g_autofree char *of_b = b ? g_strconcat(path, " = ", b, NULL) : g_strdup("");
    check_line(common, of_a, of_b, expected);
    if (!b)
        check_line(common, of_b, of_a, expected);
}

static guint conditions_checked;

static void check_key(const SectionKind *type, const Variant *kind, const char *key, const Param *param)
{
    const char *name = !type->named ? NULL : g_str_equal(type->name, "link") ? "0-1" : "x";
    g_autofree char *title = g_strjoin(" ", type->name, name, NULL);
    g_autofree char *prefix = g_strjoin(".", type->name, name, NULL);
    g_autofree char *path = g_strjoin(".", prefix, key, NULL);
    g_autofree char *common = g_strconcat(section_borrows(type) ? "[network]; " : "", "[", title, "]",
                                          kind ? "; kind = " : NULL, kind ? kind->name : NULL, NULL);

    bool is_condition = changes_conditions(type->name, key);
    g_autofree char *subject = g_strdup_printf("in the %s (%s).", type->name, key);
    const char *expected = is_condition ? subject : g_str_equal(path, "protocol.over") ? "in the transport." : NULL;
    conditions_checked += is_condition;

    Values values = values_of(param);
    bool sets_size = g_str_equal(path, "overlay.nodes");
    check_values(common, path, values.value, values.other, sets_size ? "in the number of nodes." : expected);
    check_values(common, path, values.value, values.respelt, NULL);
    check_values(common, path, g_strcmp0(values.value, param->fallback) ? values.value : values.other, NULL, expected);
    if (param->fallback && *param->fallback)
        check_values(common, path, param->fallback, NULL, NULL);
}

static void check_table(const SectionKind *type, const Variant *kind, const Param *params)
{
    for (const Param *param = params; param && param->type; param++)
        if (settings_change_runs(type->name, param->name) &&
            !(params == settings_params && settings_are_common(param->name)))
            check_key(type, kind, param->name, param);
}

static void every_key(void)
{
    for (const SectionKind *type = section_kinds(); type->name; type++) {
        if (!type->affects_runs)
            continue;

        /* The keys of most designs only cost time. */
        const Category *category = type->kind ? category_of(type->name) : NULL;
        bool has_all_kinds = g_test_slow() || g_strv_contains(condition_sections, type->name);
        for (guint i = 0; category && category->variants[i] && (has_all_kinds || i < 2); i++)
            check_table(type, category->variants[i], category->variants[i]->params);
        check_table(type, NULL, type->params);
    }

    for (const Param *param = network_params; param->type; param++) {
        g_autofree char *key = g_strconcat("network.", param->name, NULL);
        if (key_is(param, KEY_MAY_DIFFER))
            check_key(section_kind("nodes"), NULL, key, param);
    }
    g_assert_cmpuint(conditions_checked, >, 150);
}

static void node_sets_inherit(void)
{
    const char *common = "[network]; upload = 100 kbit/s; [nodes s]; members = 0..0";
    check_values(common, "nodes.s.network.upload", "unlimited", NULL, "the nodes (network.upload)");
    check_values(common, "nodes.s.network.upload", "0.1 Mbit/s", NULL, NULL);

    g_autofree char *overlap = g_strconcat("[nodes r]; members = 0..1; network.upload = 1 Mbit/s; ", common, NULL);
    check_values(overlap, "nodes.s.network.upload", "100 kbit/s", NULL, "the nodes (network.upload)");
}

#define CRASH(name, count) "failure." name ".kind = crash; failure." name ".count = " count

static void only_some_names_matter(void)
{
    check_line("", CRASH("f", "1"), CRASH("g", "1"), NULL);
    check_line("", CRASH("f", "1") "; " CRASH("g", "2"), CRASH("h", "2") "; " CRASH("i", "1"), NULL);
    check_line("", CRASH("f", "1"), CRASH("g", "2"), "in the failure (count).");
    check_line("", CRASH("f", "1"), CRASH("g", "1") "; " CRASH("h", "1"), "in the failure.");
    check_line("", "failure.f.kind = crash", "failure.f.kind = pause", "in the failure (kind).");
    check_line("", "link.0-1.latency = 1 ms", "link.0-2.latency = 1 ms", "in the link (latency).");
    check_line("", "link.0-1.bandwidth = unlimited", "", NULL);
    check_line("", "rpc-client.a.calls = 5", "rpc-client.b.calls = 6", "in the rpc-client (calls).");
    check_line("", "rpc-client.a.calls = 5", "producer.a.count = 5", NULL);
}

static void one_design_needs_no_line(void)
{
    static const char *const questions[] = {
        "network.loss = 5 %", "overlay.nodes = 7", "protocol.over = connection", CRASH("f", "1"), NULL,
    };
    for (const char *const *question = questions; *question; question++) {
        g_autofree char *alone = unequal_line("[overlay]; nodes = 5; [protocol]; kind = flood", "", *question);
        g_assert_null(alone);
    }
}

static void design_can_stand_in_other_sections(void)
{
    const char *common = "[workload w]; kind = publish; [protocol]; kind = gossip; [nodes s]; members = 0..0";
    g_autofree char *of_code = unequal_line(common, "workload.w.packets = 4", "network.loss = 5 %");
    g_autofree char *of_set = unequal_line(common, "nodes.s.protocol.fanout = 9", "network.loss = 5 %");
    g_assert_cmpstr(of_code, ==, "the variants differ in the network (loss).");
    g_assert_cmpstr(of_set, ==, of_code);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/unequal/every-key", every_key);
    g_test_add_func("/unequal/node-sets-inherit", node_sets_inherit);
    g_test_add_func("/unequal/only-some-names-matter", only_some_names_matter);
    g_test_add_func("/unequal/one-design-needs-no-line", one_design_needs_no_line);
    g_test_add_func("/unequal/design-can-stand-in-other-sections", design_can_stand_in_other_sections);
    return g_test_run();
}
