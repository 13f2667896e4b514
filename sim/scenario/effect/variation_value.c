/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads and scales the values of keys. */
#include <math.h>
#include <string.h>

#include "core/preset.h"
#include "core/strv.h"
#include "scenario/defaults/defaults.h"
#include "scenario/effect/variation.h"

/* ---- values that the scenario writes ---- */

static char *number_scaled(const char *text, double factor, bool whole)
{
    char *unit, digits[G_ASCII_DTOSTR_BUF_SIZE];
    double old = g_ascii_strtod(text, &unit), value = old * factor;
    if (whole || strcmp(unit, " B") == 0 || strcmp(unit, " ns") == 0)
        value = ceil(value);
    bool is_one_number = unit != text && !strpbrk(unit, "0123456789,.");
    if (!is_one_number || !isfinite(value) || value == old)
        return NULL;
    return g_strconcat(g_ascii_formatd(digits, sizeof digits, "%.15g", value), unit, NULL);
}

/* Scales the arguments that have a unit; for burst loss, the probability that a burst begins. */
static char *call_scaled(const Param *param, const char *name, const char *inner, double factor)
{
    g_auto(GStrv) arguments = parse_list(inner);
    bool changed = false;
    for (char **argument = arguments; *argument; argument++) {
        bool has_unit = **argument && !g_ascii_isdigit((*argument)[strlen(*argument) - 1]);
        bool scales = param->type == PARAM_LOSS ? argument == arguments : has_unit;
        char *scaled = scales ? number_scaled(*argument, factor, false) : NULL;
        if (!scaled)
            continue;

        string_reset(argument, scaled);
        changed = true;
    }

    g_autofree char *joined = g_strjoinv(", ", arguments);
    return changed ? g_strdup_printf("%s(%s)", name, joined) : NULL;
}

char *variation_scaled(const Param *param, const char *text, double factor, bool whole)
{
    g_autofree char *inner = NULL, *name = parse_call(text, &inner);
    if (name)
        return call_scaled(param, name, inner, factor);
    whole |= param->type == PARAM_COUNT || param->type == PARAM_WHOLE ||
             ((param->type == PARAM_MEMBERS || param->type == PARAM_AMOUNT) && !strpbrk(text, "%."));
    return number_scaled(text, factor, whole);
}

static char *preset_value(const Section *section, const char *key)
{
    const Variant *kind = section_vocabulary(section).variant;
    const Param *preset = kind ? params_find(kind->params, "preset") : NULL;
    if (!preset)
        return NULL;

    const char *name = written_value_or(section, "preset", preset->fallback);

    char *found = NULL;
    for (const Preset *row = presets_of(kind->params); row && row->name; row++) {
        g_auto(GStrv) values = g_strsplit(g_strcmp0(row->name, name) == 0 ? row->values : "", ", ", -1);
        for (char **value = values; *value; value++) {
            g_auto(GStrv) sides = g_strsplit(*value, " = ", 2);
            if (strcmp(sides[0], key) != 0)
                continue;
            string_reset(&found, g_strdup(sides[1]));
        }
    }

    const Param *same = found ? params_find(kind->params, found) : NULL;
    if (!same)
        return found;

    string_reset(&found, g_strdup(written_value(section, same->name)) ?: preset_value(section, same->name));
    return found ? found : g_strdup(same->fallback);
}

char *variation_current_value(const Scenario *scenario, const Section *section, const Param *param, const void *field)
{
    char *value = g_strdup(written_value(section, param->name)) ?: preset_value(section, param->name);
    if (!value)
        value = g_strdup(scenario_supplied(scenario, section->kind, section->name, param->name));
    if (value)
        return value;
    if (param->fallback && *param->fallback)
        return g_strdup(param->fallback);
    if (field && param->type == PARAM_DURATION && *(const SimTime *)field > 0)
        return format_duration(*(const SimTime *)field);
    return g_strdup("off");
}

/* ---- values that come from files ---- */

typedef struct {
    Network network; /* must be the first member */
    const Network *inner;
    double factor;
} ScaledNetwork;

/* The functions of a network get only the state that its build() made, so they find the factor here. */
static const ScaledNetwork *active_network;

#define MAX_LATENCY_NS 0x1p62 /* keeps the conversion to SimTime defined */

static SimTime scale_latency(SimTime latency, double factor)
{
    return (SimTime)fmin(factor * (double)latency, MAX_LATENCY_NS);
}

static SimTime stretched_latency(const void *network, uint32_t a, uint32_t b)
{
    return scale_latency(active_network->inner->latency(network, a, b), active_network->factor);
}

static SimTime stretched_least(const void *network)
{
    return scale_latency(active_network->inner->least(network), active_network->factor);
}

void variation_activate(const VariedScenario *varied)
{
    active_network = (const ScaledNetwork *)varied->stretched;
}

void variation_scale_latencies(VariedScenario *varied, double factor)
{
    NetworkSettings *settings = &varied->scenario->network;
    const Network *inner = scenario_network(varied->scenario);
    ScaledNetwork *stretched = g_new(ScaledNetwork, 1);
    *stretched = (ScaledNetwork){ *inner, inner, factor };
    stretched->network.latency = stretched_latency;
    if (inner->least)
        stretched->network.least = stretched_least;

    varied->stretched = &stretched->network;
    varied->scenario->latency.variant = &stretched->network.variant;
    for (uint32_t i = 0; i < settings->override_count; i++)
        settings->override_list[i].ns = scale_latency(settings->override_list[i].ns, factor);
}

void variation_scale_classes(NetworkSettings *network, double factor)
{
    for (uint32_t i = 0; i < network->class_count; i++) {
        network->class_list[i].upload *= factor;
        network->class_list[i].download *= factor;
    }
}
