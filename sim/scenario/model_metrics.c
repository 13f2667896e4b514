/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/model_metrics.h"

#include <string.h>

#include "core/condition.h"
#include "core/metric_text.h"
#include "model/section_metrics.h"
#include "scenario/effect/effects.h"
#include "scenario/metrics.h"
#include "scenario/model_check.h"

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

static ModelSection section_of(const Part *part)
{
    return (ModelSection){ part->variant->name, part->name, part->config };
}

/* If the model carries the protocol, returns a pattern for the names of these accounts (ipc/carrier/); else NULL.
 * `over = stream` needs no sockets, and so has no counters. */
static const char *carrier_accounts(const Scenario *scenario, const Model *model)
{
    static const struct {
        const char *model, *when, *accounts;
    } carriers[] = {
        { "zeromq", "protocol.over = zeromq", "carrier-push" },
        { "mq", "protocol.over = queue", "*@carrier-*" },
        { "rpc", "protocol.over = rpc", "carrier*" },
    };

    Subject subject = { .scenario = scenario };
    for (size_t i = 0; i < G_N_ELEMENTS(carriers); i++)
        if (g_str_equal(carriers[i].model, model->variant.name) && condition_holds(&subject, carriers[i].when))
            return carriers[i].accounts;
    return NULL;
}

static bool may_have_account(const Scenario *scenario, char **kinds, const char *object)
{
    ModelCheck check = { .scenario = scenario };
    for (guint i = 0; i < scenario->models->len; i++) {
        ModelSection section = section_of(scenario->models->pdata[i]);
        if (is_section(scenario->models->pdata[i], kinds, NULL) && section_may_have_account(&section, &check, object))
            return true;
    }
    return false;
}

/* Returns the condition for a metric that this section fails to meet, in words; NULL if there is none.  Free it. */
static char *unmet_condition(const Scenario *scenario, const Part *part, const char *metric, bool over_time)
{
    const char *condition = metric_text(metric_of_model(metric), METRIC_ONLY_IF);
    if (condition && !condition_holds(&(Subject){ .scenario = scenario, .part = part }, condition))
        return key_condition_text(condition);

    ModelSection section = section_of(part);
    return over_time ? NULL : g_strdup(section_unmet_need(&section, &(ModelCheck){ .scenario = scenario }, metric));
}

/* At least one section must have one of the `kinds`, and the `name` unless that is NULL. */
static const char *lack_of_condition(const Scenario *scenario, const char *metric, char **kinds, const char *name,
                                     bool over_time)
{
    g_autofree char *text = NULL;
    for (guint i = 0; i < scenario->models->len; i++) {
        const Part *part = scenario->models->pdata[i];
        if (!is_section(part, kinds, name))
            continue;

        g_autofree char *words = unmet_condition(scenario, part, metric, over_time);
        if (!words)
            return NULL;
        if (!text)
            text = g_strdup_printf("a section [%s %s] has one only if %s", part->variant->name, name ? name : "NAME",
                                   words);
    }
    g_assert(text);
    return g_intern_string(text);
}

static const char *needs_section(char **kinds, const char *name)
{
    g_autofree char *text = g_strdup_printf("it needs a section %s[%s %s]", kinds[1] ? "such as " : "", *kinds, name);
    return g_intern_string(text);
}

/* For a message counter.  A model that carries the protocol counts its messages without a section. */
static const char *lack_of_account(const Scenario *scenario, const Model *model, char **kinds, const char *object)
{
    const char *of_carrier = carrier_accounts(scenario, model);
    if (of_carrier && (!object || g_pattern_match_simple(of_carrier, object)))
        return NULL;
    if (!of_carrier && !count_sections(scenario, kinds, NULL))
        return needs_section(kinds, "NAME");
    if (object && !may_have_account(scenario, kinds, object))
        return "nothing is counted under the name in its brackets; correct it, or remove the brackets";
    return NULL;
}

const char *model_metric_lack(const Scenario *scenario, const char *name, bool over_time)
{
    const char *open = strchr(name, '[');
    g_autofree char *metric = g_strndup(name, strcspn(name, "["));
    g_autofree char *object = open && g_str_has_suffix(open, "]") ? g_strndup(open + 1, strlen(open) - 2) : NULL;
    if (open && !object)
        return "its bracket is not closed";

    const Model *model = metric_model(metric);
    if (!model)
        return "check the end of the name, which is no reason for a drop";

    g_auto(GStrv) kinds = kinds_with(metric);
    if (!metric_of_model(metric))
        return lack_of_account(scenario, model, kinds, object);
    if (!count_sections(scenario, kinds, NULL))
        return needs_section(kinds, "NAME");
    if (!count_sections(scenario, kinds, object))
        return needs_section(kinds, object);
    return lack_of_condition(scenario, metric, kinds, object, over_time);
}

bool model_metric_is_ambiguous(const Scenario *scenario, const char *name)
{
    if (metric_is_added(name) || !metric_text(metric_of_model(name), METRIC_WITHOUT_TOTAL))
        return false;

    guint count = 0;
    g_auto(GStrv) kinds = kinds_with(name);
    for (guint i = 0; i < scenario->models->len; i++) {
        const Part *part = scenario->models->pdata[i];
        if (!is_section(part, kinds, NULL))
            continue;

        g_autofree char *unmet = unmet_condition(scenario, part, name, false);
        count += !unmet;
    }
    return count > 1;
}
