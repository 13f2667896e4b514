/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Suspects among the parameters of a scenario: durations, connection settings, and whatever else the user has set. */
#include <math.h>

#include "core/condition.h"
#include "core/declared.h"
#include "scenario/effect/effects.h"
#include "world/why/late.h"

/* A timer that is so much shorter removes most of its delay, and the run stays within its budget. */
enum { TIMER_FACTOR = 4 };

/* ---- durations ---- */

/* Returns a multiple of a duration as a scenario writes it; NULL if the key has no such value.  Free the text. */
static char *duration_scaled(const Param *param, const void *field, double factor)
{
    Distribution law = { .kind = LAW_ABSENT };
    if (param->type == PARAM_DURATION)
        law = (Distribution){ .kind = LAW_CONSTANT, .a = (double)*(const SimTime *)field };
    else if (param->type == PARAM_DURATION_LAW)
        law = *(const Distribution *)field;

    double mean = law.kind == LAW_ABSENT ? 0 : factor * distribution_mean(&law);
    if (!(mean >= 1 && mean < (double)SIM_NEVER / TIMER_FACTOR))
        return NULL;

    g_autofree char *text = format_duration((SimTime)mean);
    return law.kind == LAW_EXPONENTIAL ? g_strdup_printf("exponential(%s)", text) : g_steal_pointer(&text);
}

/* Scales the round trips of a wait, but not below the one that an answer needs.  Returns false if it has none. */
static bool trips_add(const Subject *subject, const char *section, const Param *wait, double factor, GArray *suspects)
{
    const char *key = key_is(wait, KEY_PLUS_TRIPS) ? key_fact_value(wait, KEY_PLUS_TRIPS) : NULL;
    double trips = key ? *(const double *)subject_setting(subject, key).field : 0;
    if (trips == 0)
        return false;

    g_autofree char *value = format_number(fmax(factor * trips, 1));
    if (factor > 1 || trips > 1)
        (void)late_key_add(suspects, LATE_SETTING, (Edit){ section, NULL, key, value, false });
    return true;
}

/* Adds a suspect for each duration in a section; its trial multiplies the duration by `factor`.  Unless `fact` is 0,
 * only keys with this fact are used. */
static void durations_add(const Scenario *scenario, const char *section, KeyFactKind fact, double factor,
                          GArray *suspects)
{
    Subject subject = subject_unnamed(scenario, section);
    const Param *const tables[] = { subject.part->variant->params, subject.params };

    for (size_t t = 0; t < G_N_ELEMENTS(tables); t++)
        for (const Param *param = tables[t]; param && param->type; param++) {
            if ((fact && !key_is(param, fact)) || key_is(param, KEY_CAPACITY) || !setting_applies(&subject, param))
                continue;
            if (trips_add(&subject, section, param, factor, suspects))
                continue;

            g_autofree char *value = duration_scaled(param, subject_setting(&subject, param->name).field, factor);
            if (value)
                (void)late_key_add(suspects, LATE_SETTING, (Edit){ section, NULL, param->name, value, false });
        }
}

void late_waits_add(const Scenario *scenario, bool longer, GArray *suspects)
{
    double factor = longer ? TIMER_FACTOR : 1.0 / TIMER_FACTOR;
    guint before = suspects->len;
    durations_add(scenario, "protocol", KEY_WAIT, factor, suspects);
    if (suspects->len == before)
        durations_add(scenario, "protocol", 0, factor, suspects);
}

GArray *why_shorter_waits(const Scenario *scenario)
{
    g_autoptr(GArray) suspects = late_suspects_new();
    late_waits_add(scenario, false, suspects);

    GArray *edits = g_array_new(FALSE, FALSE, sizeof(Edit));
    for (guint i = 0; i < suspects->len; i++)
        g_array_append_val(edits, g_array_index(suspects, LateSuspect, i).cause.edit);
    return edits;
}

/* A timer can also be too short: it then repeats requests, or declares nodes dead. */
void late_durations_add(const Scenario *scenario, GArray *suspects)
{
    static const char *const sections[] = { "protocol", "overlay" };
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        durations_add(scenario, sections[i], 0, 1.0 / TIMER_FACTOR, suspects);
        durations_add(scenario, sections[i], 0, TIMER_FACTOR, suspects);
    }
}

/* ---- connection settings ---- */

/* These are the assumptions in [protocol] that apply only to some transports. */
void late_transport_add(const Scenario *scenario, GArray *suspects)
{
    Subject subject = subject_unnamed(scenario, "protocol");

    for (const Param *param = subject.params; param->type; param++) {
        bool is_setting = param->type == PARAM_CHOICE && key_is(param, KEY_ASSUMPTION) && key_condition(param, 0);
        if (!is_setting || !setting_applies(&subject, param))
            continue;

        int present = *(const int *)subject_setting(&subject, param->name).field;
        g_auto(GStrv) choices = g_strsplit(param->choices, "|", -1);
        for (int i = 0; choices[i]; i++)
            if (i != present)
                (void)late_key_add(suspects, LATE_SETTING, (Edit){ "protocol", NULL, param->name, choices[i], false });
    }
}

/* ---- what the user has set ---- */

static bool has_default(const Subject *subject, const char *key)
{
    const Param *param = params_find(subject->params, key);
    if (!param && subject->part)
        param = params_find(subject->part->variant->params, key);
    return param && param->fallback && !key_is(param, KEY_NEVER_VARIED);
}

/* Returns an unedited copy of the scenario, whose sections show which keys the user has set. */
static Edited *written_new(const Ablation *ablation)
{
    return plan_edit(ablation->run.plan, ablation->run.variant, ablation->run.point, NULL, 0);
}

void late_written_add(const Ablation *ablation, const char *kind, GArray *suspects)
{
    g_autoptr(Edited) written = written_new(ablation);
    Subject subject = subject_unnamed(ablation->scenario, kind);

    FOR_SECTIONS (section, written->setting->sections)
        FOR_ENTRIES (entry, section)
            if (g_str_equal(section->kind, kind) && has_default(&subject, entry->key))
                (void)late_key_add(suspects, LATE_SETTING, (Edit){ kind, NULL, entry->key, NULL, false });
}

void late_sets_add(const Ablation *ablation, GArray *suspects)
{
    g_autoptr(Edited) written = written_new(ablation);
    FOR_SECTIONS (set, written->setting->sections)
        FOR_ENTRIES (entry, set)
            if (section_borrows(set->type) && !params_find(set->type->params, entry->key))
                (void)late_key_add(suspects, LATE_KEY, (Edit){ set->kind, set->name, entry->key, NULL, false });
}
