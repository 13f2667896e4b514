/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/model_metrics.h"

#include <string.h>

#include "core/metric_text.h"
#include "scenario/effect/effects.h"
#include "scenario/metrics.h"

/* Returns the keywords of the sections that can have a metric without brackets.  Free the list. */
static char **kinds_with(const char *metric)
{
    const char *declared = metric_text(metric_of_model(metric), METRIC_OF_SECTIONS);
    if (declared)
        return parse_list(declared);

    g_autoptr(GStrvBuilder) kinds = g_strv_builder_new();
    for (const Variant *const *kind = metric_model(metric)->sections; *kind; kind++)
        g_strv_builder_add(kinds, (*kind)->name);
    return g_strv_builder_end(kinds);
}

/* Counts the sections of these kinds; if `name` is not NULL, only those with this name. */
static guint count_sections(const Scenario *scenario, char **kinds, const char *name)
{
    guint count = 0;
    for (guint i = 0; i < scenario->models->len; i++) {
        const Part *section = scenario->models->pdata[i];
        if (g_strv_contains((const char *const *)kinds, section->variant->name))
            count += !name || g_str_equal(section->name, name);
    }
    return count;
}

/* A message counter belongs to a kind of socket, or to an object that is named after a section, as in DLQ@HUB. */
static bool may_have_account(const Scenario *scenario, const char *object)
{
    for (guint i = 0; i < scenario->models->len; i++)
        if (strstr(object, ((const Part *)scenario->models->pdata[i])->name))
            return true;
    return g_str_equal(object, "stream") || g_str_equal(object, "datagram");
}

static const char *needs_section(char **kinds, const char *name)
{
    g_autofree char *text = g_strdup_printf("it needs a section %s[%s %s]", kinds[1] ? "such as " : "", *kinds, name);
    return g_intern_string(text);
}

const char *model_metric_lack(const Scenario *scenario, const char *name)
{
    const char *open = strchr(name, '[');
    g_autofree char *metric = g_strndup(name, strcspn(name, "["));
    g_autofree char *object = open && g_str_has_suffix(open, "]") ? g_strndup(open + 1, strlen(open) - 2) : NULL;
    if (open && !object)
        return "its bracket is not closed";
    if (!metric_model(metric))
        return NULL;

    /* A model that carries the protocol counts its messages without a section. */
    bool is_counter = !metric_of_model(metric);
    if (is_counter && condition_holds(&(Subject){ .scenario = scenario }, "protocol.over != datagram|connection"))
        return NULL;

    g_auto(GStrv) kinds = kinds_with(metric);
    if (!count_sections(scenario, kinds, NULL))
        return needs_section(kinds, "NAME");
    if (!object)
        return NULL;
    if (is_counter)
        return may_have_account(scenario, object) ? NULL : "no section has the name in its brackets";
    return count_sections(scenario, kinds, object) ? NULL : needs_section(kinds, object);
}

bool model_metric_is_ambiguous(const Scenario *scenario, const char *name)
{
    if (metric_is_added(name) || !metric_text(metric_of_model(name), METRIC_WITHOUT_TOTAL))
        return false;

    g_auto(GStrv) kinds = kinds_with(name);
    return count_sections(scenario, kinds, NULL) > 1;
}
