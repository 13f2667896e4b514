/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the link attribute of a graph file that probably has the latencies, and their unit. */

#include <string.h>

#include "core/each.h"
#include "core/table/sheet.h"
#include "core/table/title_unit.h"
#include "graph/format/link_values.h"
#include "graph/format/load.h"
#include "graph/places.h"

enum { RANK_WEIGHT = 2, RANK_PLACES, RANK_LENGTH, RANK_DISTANCE }; /* all below TITLE_LATENCY */

enum { MAX_PLAUSIBLE_MS = 1000 }; /* if most latencies without a unit are larger, they are in microseconds */

/* The higher the result, the more likely the column gives the latencies. */
static int rank_name(const char *name)
{
    int latency = title_rank_latency(name);
    if (latency >= TITLE_LATENCY)
        return latency;
    if (title_says(name, "distance"))
        return RANK_DISTANCE;
    if (title_says(name, "length|dist"))
        return RANK_LENGTH;
    if (latency && (title_unit(name, UNIT_TIME) || title_match(name, "median|p50")))
        return RANK_DISTANCE + latency / 2;
    return title_says(name, "weight") ? RANK_WEIGHT : 0;
}

/* Fills *advice for a column, guessing its unit if necessary.  Returns true if all its values are then valid latencies.
 * `ns` is scratch space, with one element per directed link. */
static bool try_column(const Topology *topology, const LinkColumn *column, int rank, double *ns, LinkAdvice *advice)
{
    uint32_t links = topology->graph->first[topology->nodes], large = 0;
    *advice = (LinkAdvice){ .column = column,
                            .unit = latency_unit_in_name(column->name),
                            .round_trip = title_is_round_trip(column->name) };

    bool has_unit = topology_latencies(topology, column->name, advice->unit, ns, NULL);
    advice->delays = rank >= TITLE_LATENCY || (has_unit && g_strcmp0(advice->unit, "km") != 0);
    if (has_unit)
        return true;
    if (advice->unit)
        return false;

    for (uint32_t i = 0; column->values && i < links; i++)
        large += column->values[i] > MAX_PLAUSIBLE_MS;
    advice->guessed = true;
    if (rank == RANK_LENGTH || rank == RANK_DISTANCE)
        advice->unit = "km";
    else if (rank >= TITLE_LATENCY && large > links / 2)
        advice->unit = "us";
    else
        advice->unit = "ms";
    return topology_latencies(topology, column->name, advice->unit, ns, NULL);
}

/* Like try_column(), for latencies from the great-circle distances between the nodes. */
static bool try_places(const Topology *topology, double *ns, LinkAdvice *advice)
{
    g_autoptr(Topology) placed = topology_copy(topology);
    *advice = (LinkAdvice){ .fills = !topology_latencies(topology, "great-circle", NULL, ns, NULL) };
    if (advice->fills)
        places_fill(placed);
    return topology_latencies(placed, "great-circle", NULL, ns, NULL);
}

bool topology_advise(const Topology *topology, LinkAdvice *advice)
{
    if (!topology->graph || !graph_links(topology->graph))
        return false;

    g_autofree double *ns = g_new(double, topology->graph->first[topology->nodes]);
    int best = topology->geographic && try_places(topology, ns, advice) ? RANK_PLACES : 0;
    FOR_POINTERS (const LinkColumn, column, topology->columns) {
        LinkAdvice other;
        int rank = rank_name(column->name);
        if (rank > best && try_column(topology, column, rank, ns, &other)) {
            best = rank;
            *advice = other;
        } else if (best && rank == best && try_column(topology, column, rank, ns, &other)) {
            advice->has_rival = true;
        }
    }
    return best > 0;
}

char *link_advice_text(const LinkAdvice *advice)
{
    if (!advice->column)
        return g_strdup(advice->fills ? "link(great-circle, missing = neighbors)" : "link(great-circle)");
    g_autofree char *name = title_as_argument(advice->column->name);
    return g_strdup_printf("link(%s%s%s%s)", name, advice->unit ? ", " : "", advice->unit ? advice->unit : "",
                           advice->round_trip ? ", direction = rtt" : "");
}

const char *latency_unit_in_name(const char *name)
{
    g_autofree char *usual = title_in_usual_case(name);
    const char *spelled = title_unit(usual, UNIT_TIME);
    g_autofree char *words = title_words(name);
    if (g_str_has_suffix(words, "|km|"))
        return "km";
    return spelled && strlen(spelled) < 3 && g_str_has_suffix(spelled, "s") ? spelled : NULL;
}

char *latency_unit_conflict(const Topology *topology, TopologyFormat format, const char *attribute, const char *unit)
{
    const LinkColumn *column = unit ? topology_find_column(topology, attribute, NULL) : NULL;
    if (!column)
        return NULL;

    const char *titled = latency_unit_in_name(column->name);
    if (!titled)
        return format_unit_conflict(format, column->name, UNIT_TIME, unit);
    if (g_str_equal(titled, unit))
        return NULL;

    g_autofree char *note = g_strdup_printf(TITLE_UNIT_CONFLICT, column->name, titled);
    return error_text(note);
}

void link_advice_follow_format(LinkAdvice *advice, TopologyFormat format)
{
    const char *defined = advice->column ? format_defined_unit(format, advice->column->name, UNIT_TIME) : NULL;
    if (!defined)
        return;

    advice->unit = defined;
    advice->guessed = false;
}
