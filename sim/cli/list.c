/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `list`: prints the names that a scenario file can use, such as those of overlays and protocols. */
#include <string.h>

#include "cli/plugin.h"
#include "cli/words.h"
#include "core/suggest.h"
#include "report/format/layout.h"
#include "scenario/metrics.h"

static void list_metrics(void)
{
    g_autoptr(GPtrArray) declared = metrics_declared(true);
    int width = 0;
    for (guint i = 0; i < declared->len; i++)
        width = MAX(width, (int)strlen(((const MetricName *)declared->pdata[i])->name));
    FOR_POINTERS (const MetricName, metric, declared)
        words_row(width, metric->name, metric->help);
}

static void list_category(const Category *category)
{
    g_print("%s: %s\n", category->name, category->summary);
    if (strcmp(category->section, "metric") == 0) {
        list_metrics();
        return;
    }
    int width = 0;
    for (guint i = 0; category->variants[i]; i++) width = MAX(width, (int)strlen(category->variants[i]->name));
    for (guint i = 0; category->variants[i]; i++)
        words_row(width, category->variants[i]->name, category->variants[i]->summary);
}

static void list_commands(void)
{
    g_print("commands: banyan COMMAND\n");
    for (guint i = 0; commands[i]; i++) words_row(10, commands[i]->name, commands[i]->summary);
}

static void list_values(void)
{
    g_print("distributions: values of durations, sizes and rates\n");
    for (const ValueForm *form = distribution_forms; form->name; form++) words_row(24, form->form, form->help);
    g_print("\nnodes: values of keys that select nodes\n");
    for (const ValueForm *form = node_set_forms; form->name; form++) words_row(24, form->form, form->help);
}

static void list_sections(void)
{
    enum { BRACKETS = 7 };              /* length of "[ NAME]" */
    int width = 0;
    for (const SectionKind *kind = section_kinds(); kind->name; kind++)
        width = MAX(width, (int)strlen(kind->name) + (kind->named ? BRACKETS : 2));
    g_print("sections: [NAME] in a scenario file\n");
    for (const SectionKind *kind = section_kinds(); kind->name; kind++) {
        g_autofree char *title = g_strdup_printf(kind->named ? "[%s NAME]" : "[%s]", kind->name);
        words_row(width, title, kind->summary);
    }
}

/* The lists that are not a category of the registry. */
static const struct { const char *name, *summary; void (*print)(void); } others[] = {
    { "sections", "the parts of a scenario file", list_sections },
    { "distributions", "random durations, sizes and rates, and sets of nodes", list_values },
    { "commands", "all that banyan can do", list_commands },
};

/* Prints the names of a category's kinds as a paragraph that fits any terminal. */
static void list_names(const Category *category)
{
    enum { WIDTH = 80, INDENT = 2 };
    g_autoptr(GString) names = g_string_new("");
    for (guint i = 0; category->variants[i]; i++)
        g_string_append_printf(names, "%s%s", i ? ", " : "", category->variants[i]->name);

    g_autoptr(GPtrArray) lines = layout_wrap(names->str, MIN(words_columns, WIDTH) - INDENT);
    for (guint i = 0; i < lines->len; i++)
        g_print("%*s%s\n", INDENT, "", (char *)lines->pdata[i]);
}

/* Metrics are too many for one screen. */
static void list_overview(void)
{
    for (const Category *category = categories; category->name; category++) {
        words_print(2, "%s: %s", category->name, category->summary);
        if (strcmp(category->section, "metric") == 0)
            continue;

        list_names(category);
        g_print("\n");
    }
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        words_print(2, "%s: %s", others[i].name, others[i].summary);

    g_print("\nbanyan list protocols   describes each name; likewise for the other lists above\n"
            "banyan explain gossip   describes one name, with its keys\n");
}

static bool run(char **arguments, GError **error)
{
    if (!plugins_load(error)) return false;
    if (!arguments[0]) {
        list_overview();
        return true;
    }

    const char *name = g_strcmp0(arguments[0], "nodes") == 0 ? "distributions" : arguments[0];
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (const Category *category = categories; category->name; category++) {
        g_ptr_array_add(names, (gpointer)category->name);
        if (strcmp(category->name, name) != 0 && strcmp(category->section, name) != 0) continue;
        list_category(category);
        return true;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++) {
        g_ptr_array_add(names, (gpointer)others[i].name);
        if (strcmp(others[i].name, name) != 0) continue;
        others[i].print();
        return true;
    }
    g_autofree char *hint = suggest_from(name, names);
    return error_set(error, SIM_ERROR_UNKNOWN, "list: unknown list '%s'%s", name, hint);
}

const Command command_list = {
    .name = "list",
    .task = TASK_LOOK_UP,
    .leads = true,
    .example = "protocols",
    .usage = "[networks|overlays|protocols|workloads|failures|metrics|sections|distributions|commands]",
    .summary = "list all overlays, protocols, failures, metrics and sections",
    .details = "Prints each name of a list with a short description.  Without an argument it prints an overview of the lists.",
    .options = plugin_options, .least = 0, .most = 1, .run = run,
};
