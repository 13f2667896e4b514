/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/effect/store_size.h"

#include <math.h>

#include "scenario/effect/effects.h"
#include "scenario/effect/timers.h"
#include "scenario/look.h"
#include "scenario/sets/sets.h"

/* Returns the first value of KEY_FORGETS whose condition holds, or -1. */
static SimTime real_memory(const Subject *protocol, const Param *param)
{
    const KeyFact *row;
    for (unsigned i = 0; (row = key_fact(param, i)); i++) {
        if (row->fact != KEY_FORGETS)
            continue;

        g_auto(GStrv) parts = g_strsplit(row->value, " if ", 2);
        SimTime time;
        if (parts[0] && parse_duration(parts[0], &time, NULL) && (!parts[1] || condition_holds(protocol, parts[1])))
            return time;
    }
    return -1;
}

SimTime store_memory(const Scenario *scenario)
{
    Subject protocol = subject_unnamed(scenario, "protocol");
    const Param *param = kind_key_with(protocol.part->variant, KEY_FORGETS);
    if (!param)
        return -1;

    SimTime written = timer_duration(&protocol, param->name);
    return written > 0 ? written : real_memory(&protocol, param);
}

/* A node that fetches a publication at the last moment announces it for as long again. */
SimTime store_safe_time(const Scenario *scenario)
{
    SimTime memory = store_memory(scenario);
    return memory < 0 ? SIM_NEVER : memory / 2;
}

/* Returns 0 if the default is no number. */
static double default_of(const Param *store, Unit unit)
{
    double value;
    return store->fallback && parse_quantity(store->fallback, unit, &value, NULL) ? value : 0;
}

/* The store keeps its usual reserve, and grows by what the failure needs.  If that is little, the misses have another
 * cause, such as repeated loss, and it grows by its present size. */
static double with_reserve(double present, double usual, double needed)
{
    return fmax(present, usual) + fmax(needed, present);
}

static double advised_periods(const Subject *protocol, const Param *store, SimTime outage)
{
    double period = (double)timer_duration(protocol, key_fact_value(store, KEY_COUNTS_PERIODS));
    if (period <= 0)
        return 0;

    double usual = default_of(store, UNIT_NONE);
    double periods = usual + fmax(ceil((double)outage / period), usual);
    double safe = ceil((double)store_safe_time(protocol->scenario) / period) - 1;
    return fmin(fmin(periods, safe), store->max);
}

static double advised_count(const Subject *protocol, Setting store, StoreDemand demand)
{
    if (key_is(store.param, KEY_COUNTS_PERIODS))
        return advised_periods(protocol, store.param, demand.outage);

    /* Memory bounds a store, so a capacity that can be unlimited is none. */
    const char *largest = key_fact_value(store.param, KEY_CAPACITY);
    double most;
    if (!largest || !parse_number(largest, &most, NULL))
        return 0;

    double count = with_reserve(*(const uint32_t *)store.field, default_of(store.param, UNIT_NONE), demand.packets);
    return fmin(count, fmin(demand.all_packets, most));
}

static char *advised_duration(Setting store, StoreDemand demand)
{
    double present = (double)*(const SimTime *)store.field;
    double time = with_reserve(present, default_of(store.param, UNIT_TIME), (double)demand.span);
    double most;
    if (parse_quantity(key_fact_value(store.param, KEY_CAPACITY), UNIT_TIME, &most, NULL))
        time = fmin(time, most);
    return present >= 0 && time > present ? g_strdup_printf("%.0f s", ceil(time / SIM_S)) : NULL;
}

double store_size_of(const Part *protocol, const Param *store)
{
    const void *field = (const char *)protocol->config + store->offset;
    if (store->type == PARAM_COUNT)
        return *(const uint32_t *)field;
    return *(const SimTime *)field < 0 ? INFINITY : (double)*(const SimTime *)field;
}

double store_size_read(const char *advised)
{
    double size;
    Unit unit;
    return look_value(advised, &size, &unit) ? size : 0;
}

char *store_size_advise(const Scenario *scenario, const Param *store, StoreDemand demand)
{
    bool is_duration = store->type == PARAM_DURATION && key_is(store, KEY_CAPACITY);
    if (!is_duration && store->type != PARAM_COUNT)
        return NULL;

    Subject protocol = subject_unnamed(scenario, "protocol");
    const Part *other;
    for (guint i = 1; (other = scenario_protocol_part(scenario, i)); i++)
        if (store_size_of(other, store) < store_size_of(protocol.part, store))
            protocol.part = other;

    Setting setting = subject_setting(&protocol, store->name);
    if (is_duration)
        return advised_duration(setting, demand);

    double count = advised_count(&protocol, setting, demand);
    return count > *(const uint32_t *)setting.field ? g_strdup_printf("%.0f", count) : NULL;
}
