/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/model_metrics.h"

#include <string.h>

#include "core/condition.h"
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

/* True for a section of one of these kinds; if `name` is not NULL, it must also have this name. */
static bool is_section(const Part *section, char **kinds, const char *name)
{
    return g_strv_contains((const char *const *)kinds, section->variant->name) &&
           (!name || g_str_equal(section->name, name));
}

static guint count_sections(const Scenario *scenario, char **kinds, const char *name)
{
    guint count = 0;
    for (guint i = 0; i < scenario->models->len; i++)
        count += is_section(scenario->models->pdata[i], kinds, name);
    return count;
}

/* Queue managers carry `over = queue`.  `over = stream` needs no sockets, and so has no counters. */
static bool carries_protocol(const Scenario *scenario, const Model *model)
{
    static const struct {
        const char *model, *when;
    } carriers[] = {
        { "zeromq", "protocol.over = zeromq" },
        { "mq", "protocol.over = queue" },
        { "rpc", "protocol.over = rpc" },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(carriers); i++)
        if (g_str_equal(carriers[i].model, model->variant.name))
            return condition_holds(&(Subject){ .scenario = scenario }, carriers[i].when);
    return false;
}

/* A message counter belongs to a kind of socket, to a section, or to an object in one, as in DLQ@HUB and hub.orders.
 * Messages for an address without a broker are counted under that address, such as n3:5672. */
static bool may_have_account(const Scenario *scenario, const Model *model, char **kinds, const char *object)
{
    if (model->counts_bytes)
        return g_str_equal(object, "stream") || g_str_equal(object, "datagram");

    g_autofree char *broker = g_strndup(object, strcspn(object, "."));
    const char *manager = strrchr(object, '@');
    return count_sections(scenario, kinds, object) || count_sections(scenario, kinds, broker) ||
           (manager && count_sections(scenario, kinds, manager + 1)) || strchr(broker, ':');
}

/* METRIC_ONLY_IF of a model's metric is a condition for the section that has the value.  `name` may be NULL. */
static const char *lack_of_condition(const Scenario *scenario, const char *metric, char **kinds, const char *name)
{
    const char *condition = metric_text(metric_of_model(metric), METRIC_ONLY_IF);
    for (guint i = 0; i < scenario->models->len; i++) {
        Subject section = { .scenario = scenario, .part = scenario->models->pdata[i] };
        if (is_section(section.part, kinds, name) && (!condition || condition_holds(&section, condition)))
            return NULL;
    }

    g_autofree char *words = key_condition_text(condition);
    g_autofree char *text =
        g_strdup_printf("a section [%s %s] has one only if %s", *kinds, name ? name : "NAME", words);
    return g_intern_string(text);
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

    const Model *model = metric_model(metric);
    if (!model)
        return NULL;

    /* A model that carries the protocol counts its messages without a section. */
    bool is_counter = !metric_of_model(metric);
    if (is_counter && carries_protocol(scenario, model))
        return NULL;

    g_auto(GStrv) kinds = kinds_with(metric);
    if (!count_sections(scenario, kinds, NULL))
        return needs_section(kinds, "NAME");
    if (is_counter && object && !may_have_account(scenario, model, kinds, object))
        return "no section of its model has the name in its brackets";
    if (!is_counter && !count_sections(scenario, kinds, object))
        return needs_section(kinds, object);
    return is_counter ? NULL : lack_of_condition(scenario, metric, kinds, object);
}

bool model_metric_is_ambiguous(const Scenario *scenario, const char *name)
{
    if (metric_is_added(name) || !metric_text(metric_of_model(name), METRIC_WITHOUT_TOTAL))
        return false;

    g_auto(GStrv) kinds = kinds_with(name);
    return count_sections(scenario, kinds, NULL) > 1;
}
