/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Looks up the values of keys in a scenario, and evaluates the conditions (core/condition.h) of keys and traits on
 * them.  declarations.c has checked the syntax of the conditions. */
#include <math.h>
#include <string.h>

#include "core/arrivals.h"
#include "core/condition.h"
#include "core/duration.h"
#include "core/strv.h"
#include "protocol/extensible.h"
#include "registry.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/sets.h"

static Setting setting_in(const Param *params, const void *config, const char *key)
{
    const Param *param = config ? params_find(params, key) : NULL;
    return (Setting){ param, param ? (const char *)config + param->offset : NULL };
}

Setting subject_setting(const Subject *subject, const char *key)
{
    const Part *part = subject->part, *mesh = &subject->scenario->mesh;
    Setting found = setting_in(subject->params, subject->config, key);
    if (part && !found.param)
        found = setting_in(part->variant->params, part->config, key);
    if (!found.param && part == &subject->scenario->overlay && mesh->variant)
        found = setting_in(mesh->variant->params, mesh->config, key);
    return found;
}

Subject subject_unnamed(const Scenario *scenario, const char *section)
{
    const struct {
        const char *name;
        const Part *part;
        const Param *params;
        const void *config;
    } all[] = {
        { "scenario", NULL, settings_params, &scenario->settings },
        { "record", NULL, record_params, &scenario->record },
        { "network", NULL, network_params, &scenario->network },
        { "overlay", &scenario->overlay, overlay_params, &scenario->overlay_settings },
        { "protocol", &scenario->protocol, protocol_params, &scenario->protocol_settings },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(all); i++)
        if (strcmp(all[i].name, section) == 0)
            return (Subject){ scenario, NULL, all[i].part, all[i].params, all[i].config };
    return (Subject){ .scenario = scenario };
}

static bool is_random(Setting setting)
{
    return setting.param->type >= PARAM_DURATION_LAW && ((const Distribution *)setting.field)->kind > LAW_CONSTANT;
}

static bool is_rate(Setting setting)
{
    return setting.param->type >= PARAM_DURATION_LAW && arrivals_rate(setting.field) > 0;
}

static bool is_share(Setting setting)
{
    ParamType type = setting.param->type;
    return type == PARAM_SHARE || (type == PARAM_AMOUNT && ((const Amount *)setting.field)->is_share);
}

/* Returns the value of a key that is a number, in its smallest unit.  NaN if it has no value or is not a number. */
static double number_of(Setting setting)
{
    const void *field = setting.field;
    switch (setting.param->type) {
    case PARAM_COUNT:
        return *(const uint32_t *)field == PARAM_NO_COUNT ? NAN : *(const uint32_t *)field * 1.0;
    case PARAM_WHOLE:
    case PARAM_SIZE:
        return *(const uint64_t *)field == UINT64_MAX ? NAN : (double)*(const uint64_t *)field;
    case PARAM_NUMBER:
    case PARAM_SHARE:
    case PARAM_RATE:
        return *(const double *)field;
    case PARAM_DURATION:
        return *(const SimTime *)field == -1 ? NAN : (double)*(const SimTime *)field;
    case PARAM_DURATION_LAW:
    case PARAM_SIZE_LAW:
    case PARAM_BANDWIDTH_LAW:
        return ((const Distribution *)field)->kind == LAW_CONSTANT ? ((const Distribution *)field)->a : NAN;
    case PARAM_AMOUNT:
        return ((const Amount *)field)->value;
    case PARAM_MEMBERS:
        return ((const Nodes *)field)->kind == NODES_COUNT ? ((const Nodes *)field)->count * 1.0 : NAN;
    default:
        return NAN;
    }
}

/* Returns the word that a key has in place of a whole number, or NULL.  It is interned. */
static const char *count_word(Setting setting)
{
    const char *choices = setting.param->type == PARAM_COUNT ? setting.param->choices : NULL;
    if (!choices || *choices != '|')
        return NULL;

    g_auto(GStrv) words = g_strsplit(choices + 1, "|", -1);
    uint32_t index = PARAM_NO_COUNT - *(const uint32_t *)setting.field;
    return index < g_strv_length(words) ? g_intern_string(words[index]) : NULL;
}

static bool is_set(Setting setting)
{
    switch (setting.param->type) {
    case PARAM_BOOL:
        return *(const bool *)setting.field;
    case PARAM_CHOICE:
        return *(const int *)setting.field != 0;
    case PARAM_TEXT:
    case PARAM_FILE:
        return *(char *const *)setting.field != NULL;
    case PARAM_NODES:
    case PARAM_MEMBERS:
        return ((const Nodes *)setting.field)->kind != NODES_ABSENT;
    case PARAM_LOSS:
        return loss_any(setting.field);
    default:
        return is_random(setting) || count_word(setting) || fabs(number_of(setting)) > 0;
    }
}

/* Returns the value as it is written in a condition; NULL if it has no such form.  Free it. */
static char *word_of(Setting setting)
{
    if (setting.param->type == PARAM_BOOL)
        return g_strdup(*(const bool *)setting.field ? "yes" : "no");
    if (setting.param->type == PARAM_TEXT)
        return g_strdup(*(char *const *)setting.field);
    if (count_word(setting))
        return g_strdup(count_word(setting));
    if (setting.param->type != PARAM_CHOICE)
        return isnan(number_of(setting)) ? NULL : format_number(number_of(setting));

    g_auto(GStrv) choices = g_strsplit(setting.param->choices, "|", -1);
    const char *choice = choices[*(const int *)setting.field];
    return g_strndup(choice, strcspn(choice, "("));
}

static char *time_of(double nanoseconds)
{
    return duration_setting(time_rounded(fmin(nanoseconds, 0x1p62)));
}

/* A mean that was written keeps its digits, and a computed one gets three. */
static double rounded_mean(const Distribution *law)
{
    double mean = distribution_mean(law);
    if (mean == law->a || !(mean > 0) || isinf(mean))
        return mean;

    double unit = pow(10, floor(log10(mean)) - 2);
    return round(mean / unit) * unit;
}

/* Uses the largest unit of which the size is a multiple. */
static char *size_of(double bytes)
{
    static const struct {
        double factor;
        const char *name;
    } units[] = { { 1e9, "GB" }, { 1e6, "MB" }, { 0x1p20, "MiB" }, { 1e3, "kB" }, { 0x1p10, "KiB" } };

    for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
        if (bytes > 0 && fmod(bytes, units[i].factor) == 0)
            return g_strdup_printf("%.0f %s", bytes / units[i].factor, units[i].name);
    return g_strdup_printf("%.0f B", bytes);
}

static char *rate_of(double per_second)
{
    char number[G_ASCII_DTOSTR_BUF_SIZE];
    return g_strconcat(g_ascii_formatd(number, sizeof number, per_second < 1000 ? "%.4g" : "%.0f", per_second),
                       " per second", NULL);
}

char *setting_text(Setting setting)
{
    if (!setting.param)
        return NULL;

    ParamType type = setting.param->type;
    if (type == PARAM_FILE)
        return is_set(setting) ? g_path_get_basename(*(char *const *)setting.field) : NULL;
    if (is_rate(setting))
        return rate_of(arrivals_rate(setting.field));
    if ((type == PARAM_DURATION_LAW || type == PARAM_SIZE_LAW) && is_random(setting)) {
        g_autofree char *mean = type == PARAM_SIZE_LAW ? size_of(round(distribution_mean(setting.field)))
                                                       : time_of(rounded_mean(setting.field));
        return g_strconcat(mean, " on average", NULL);
    }

    double number = number_of(setting);
    if (!isnan(number) && (type == PARAM_SIZE || type == PARAM_SIZE_LAW))
        return size_of(number);
    if (!isnan(number) && (type == PARAM_DURATION || type == PARAM_DURATION_LAW))
        return time_of(number);
    if (!isnan(number) && is_share(setting)) {
        char percent[G_ASCII_DTOSTR_BUF_SIZE];
        return g_strconcat(g_ascii_formatd(percent, sizeof percent, "%.15g", 100 * number), " %", NULL);
    }
    return word_of(setting);
}

static bool setting_meets(const Subject *subject, Setting setting, const char *key, const char *test)
{
    if (strcmp(test, "is set") == 0)
        return setting.param && is_set(setting);
    if (strcmp(test, "is not set") == 0)
        return !setting.param || !is_set(setting);
    if (strcmp(test, "is random") == 0)
        return setting.param && is_random(setting);
    if (strcmp(test, "is a rate") == 0)
        return setting.param && is_rate(setting);

    bool equal = g_str_has_prefix(test, "= "), is_kind = subject->part && strcmp(key, "kind") == 0;
    g_autofree char *word = NULL;
    if (is_kind)
        word = g_strdup(extension_base(subject->part->variant)->name);
    else if (setting.param)
        word = word_of(setting);

    g_auto(GStrv) words = g_strsplit(strchr(test, ' ') + 1, "|", -1);
    return equal == (word && g_strv_contains((const char *const *)words, word));
}

/* Applies `test`, such as "= a|b" or "is set", to a key of one section.  If sets of nodes have their own values of a
 * key of [network], one value must pass. */
static bool key_meets(const Subject *subject, const char *key, const char *test)
{
    Setting setting = subject_setting(subject, key);
    if (subject->params != network_params || !setting.param || !key_is(setting.param, KEY_MAY_DIFFER))
        return setting_meets(subject, setting, key, test);

    for (guint i = 0; (setting.field = scenario_link_value(subject->scenario, setting.param->offset, i)); i++)
        if (setting_meets(subject, setting, key, test))
            return true;
    return false;
}

const GPtrArray *scenario_parts_of(const Scenario *scenario, const SectionKind *type)
{
    if (type->model)
        return scenario->models;
    return strcmp(type->name, "failure") == 0 ? scenario->failures : scenario->workloads;
}

/* Evaluates a term SECTION.KEY: true if any section of that type, or any configuration of the protocol, passes. */
static bool any_section_meets(const Scenario *scenario, const char *section, const char *key, const char *test)
{
    Subject subject = subject_unnamed(scenario, section);
    if (subject.params && subject.part != &scenario->protocol)
        return key_meets(&subject, key, test);

    if (subject.part) {
        for (guint i = 0; (subject.part = scenario_protocol_part(scenario, i)); i++)
            if (key_meets(&subject, key, test))
                return true;
        return false;
    }

    const SectionKind *kind = section_kind(section);
    FOR_PARTS (part, scenario_parts_of(scenario, kind)) {
        subject.part = part;
        if ((!kind->model || strcmp(part->variant->name, section) == 0) && key_meets(&subject, key, test))
            return true;
    }
    return false;
}

static bool term_holds(const Subject *subject, const char *term)
{
    bool holds;
    if (fact_test(subject, term, &holds))
        return holds;

    g_auto(GStrv) words = g_strsplit(term, " ", 2), path = g_strsplit(words[0], ".", 2);
    if (path[1])
        return any_section_meets(subject->scenario, path[0], path[1], words[1]);
    return key_meets(subject, words[0], words[1]);
}

bool condition_holds(const Subject *subject, const char *when)
{
    g_auto(GStrv) alternatives = g_strsplit(when, " or ", -1);
    bool any = false;
    for (char **alternative = alternatives; *alternative; alternative++) {
        g_auto(GStrv) terms = g_strsplit(*alternative, " and ", -1);
        bool all = true;
        for (char **term = terms; *term; term++)
            all &= term_holds(subject, *term); /* reads every term */
        any |= all;
    }
    return any;
}

bool setting_applies(const Subject *subject, const Param *param)
{
    if (subject_setting(subject, param->name).param != param)
        return false;

    for (unsigned i = 0; key_condition(param, i); i++)
        if (!condition_holds(subject, key_condition(param, i)))
            return false;
    return true;
}

const Param *kind_key_with(const Variant *kind, KeyFactKind fact)
{
    for (const Param *param = kind ? kind->params : NULL; param && param->type; param++)
        if (key_is(param, fact))
            return param;
    return NULL;
}

bool part_has_trait(const Scenario *scenario, const Part *part, Trait trait)
{
    Subject subject = { .scenario = scenario, .part = part };
    if (part->variant == scenario->protocol.variant) /* also the configuration of a node set */
        subject = subject_unnamed(scenario, "protocol");
    if (part == &scenario->overlay || part == &scenario->mesh)
        subject = subject_unnamed(scenario, "overlay");
    subject.part = part;

    const KindTrait *row;
    for (unsigned i = 0; (row = kind_trait(part->variant, i)); i++)
        if (row->trait == trait && (!row->when || condition_holds(&subject, row->when)))
            return true;
    return false;
}

bool protocol_has_trait(const Scenario *scenario, Trait trait)
{
    const Part *protocol;
    for (guint i = 0; (protocol = scenario_protocol_part(scenario, i)); i++)
        if (protocol->config && part_has_trait(scenario, protocol, trait))
            return true;
    return false;
}

bool protocol_has_trait_everywhere(const Scenario *scenario, Trait trait)
{
    const Part *protocol;
    for (guint i = 0; (protocol = scenario_protocol_part(scenario, i)); i++)
        if (!part_has_trait(scenario, protocol, trait))
            return false;
    return true;
}

bool failures_have_trait(const Scenario *scenario, Trait trait)
{
    FOR_PARTS (failure, scenario->failures)
        if (failure->config && part_has_trait(scenario, failure, trait))
            return true;
    return false;
}

char *protocols_with_trait(Trait trait)
{
    g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);
    guint unconditional = 0;

    for (guint p = 0; protocols[p]; p++) {
        const Variant *kind = &protocols[p]->variant;
        const KindTrait *row;
        for (unsigned i = 0; (row = kind_trait(kind, i)); i++) {
            if (row->trait == trait && row->when)
                g_ptr_array_add(items, g_strdup_printf("%s with %s", kind->name, row->when));
            else if (row->trait == trait)
                g_ptr_array_insert(items, (gint)unconditional++, g_strdup(kind->name));
        }
    }

    return strings_join(items, ", ", ", or ");
}
