/* SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "core/error.h"
#include "core/table/title_unit.h"
#include "graph/format/link_values.h"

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
