/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the burdens that the cost per delivery hides.  A star and a cascade send equally much, but not from one node. */
#include <math.h>

#include "report/answer/quote_private.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"

#define NOTABLE_REDUNDANCY 0.05 /* duplicates per useful copy */

/* A count of messages compares rows only if each message carries a whole publication. */
typedef enum { ALWAYS, IF_WHOLE, IF_SPLIT, ALSO_UNMATCHED /* even if the other row has not measured it */ } Use;

typedef struct {
    const char *metric;
    Use use;
    Wording words;
    const char *shown_by; /* the metric that can show the difference already; NULL: the cost */
    bool is_part_of_cost; /* then any higher cost shows it, and it counts only from NOTABLE_REDUNDANCY on */
} Burden;

static const Burden burdens[] = {
    { "out_degree_max",
      IF_WHOLE,
      { "Busiest node", "", { "sends", "send" }, "", "", " copies per publication" },
      NULL,
      false },
    { "load_bytes_max", IF_SPLIT, { "Busiest node", "", { "sends", "send" }, "", "", " per run" }, NULL, false },
    { "site_bytes", ALWAYS, { "Sites", "", { "sends", "send" }, "", "", " between sites" }, NULL, false },
    { "duplicates", IF_WHOLE, { "Duplicates", "", { "has", "have" }, "", "", " duplicates per run" }, NULL, true },
    { "repeated_deliveries",
      ALSO_UNMATCHED,
      { "Repeats", "", { "has", "have" }, "", "", " repeated deliveries per run" },
      "delivery_ratio",
      false },
    { "rpc_executions",
      ALWAYS,
      { "Server work", "", { "needs", "need" }, "", "", " executions per run" },
      "work_completed",
      false },
};

static double value_in(const Samples *samples, RowId row, const char *metric)
{
    return samples_reported(samples, row, metric).value;
}

static bool hides_difference(const Samples *samples, const Burden *burden, RowId heavy, RowId light)
{
    double rival = value_in(samples, light, burden->metric);
    if (burden->use == ALSO_UNMATCHED && isnan(rival))
        rival = 0;
    if (!(value_in(samples, heavy, burden->metric) >= NOTABLE_RATIO * rival))
        return false;

    const char *shown_by = burden->shown_by ? burden->shown_by : headline_cost(samples);
    double shown = value_in(samples, heavy, shown_by) / value_in(samples, light, shown_by);
    if (burden->is_part_of_cost)
        return shown <= 1 && value_in(samples, heavy, "redundancy") >= NOTABLE_REDUNDANCY;
    return shown < NOTABLE_RATIO && value_in(samples, heavy, burden->metric) > 0;
}

static bool is_hidden(const Samples *samples, const Burden *burden, const GArray *rows)
{
    for (guint heavy = 0; heavy < rows->len; heavy++)
        for (guint light = 0; light < rows->len; light++)
            if (hides_difference(samples, burden, group_row(rows, heavy), group_row(rows, light)))
                return true;
    return false;
}

static bool is_several(const Section *section, const char *key)
{
    return !g_str_equal(written_value_or(section, key, "1"), "1");
}

static bool has_split_publications(const Samples *samples, const GArray *rows)
{
    FOR_ITEMS (const RowId, row, rows)
        FOR_SECTIONS_OF (stream, settings_of(samples, *row), "workload")
            if (is_several(stream, "packets") || is_several(stream, "packet-groups"))
                return true;
    return false;
}

GPtrArray *burdens_select(const Overview *overview, const GArray *rows)
{
    const Samples *samples = overview->samples;
    Use unfit = has_split_publications(samples, rows) ? IF_WHOLE : IF_SPLIT;
    GPtrArray *columns = g_ptr_array_new();
    for (const Burden *burden = burdens; burden < burdens + G_N_ELEMENTS(burdens); burden++) {
        if (burden->use == unfit || !headline_has(samples, burden->metric) ||
            overview_find_column(overview, burden->metric) || !is_hidden(samples, burden, rows))
            continue;

        OverviewColumn column = { OVERVIEW_METRIC, burden->metric, .scale = cell_scale(samples, burden->metric),
                                  .is_burden = true };
        g_ptr_array_add(columns, overview_column_new(overview, column));
    }
    return columns;
}

Wording burden_wording(const OverviewColumn *column)
{
    for (const Burden *burden = burdens; burden < burdens + G_N_ELEMENTS(burdens); burden++)
        if (g_str_equal(burden->metric, column->metric))
            return burden->words;
    g_assert_not_reached();
}
