/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/decision.h"

#include "report/format/layout.h"

char *decision_time_text(SimTime time)
{
    g_autofree char *exact = format_duration(time);
    return layout_replace(exact, " ", NO_BREAK);
}

char *decision_text(Decision decision, const char *base, const char *other)
{
    const char *const words[] = {
        [WINNER_NONE] = "not comparable", [WINNER_UNCLEAR] = "unclear",
        [WINNER_NEITHER] = "neither",     [WINNER_BASE] = base,
        [WINNER_OTHER] = other,           [WINNER_DEPENDS] = "depends on the limit",
    };
    if (decision.early == WINNER_NONE)
        return g_strconcat(decision.is_probable ? PROBABLY " " : "", words[decision.winner],
                           decision.is_provisional ? " " WINNER_SO_FAR : "", NULL);

    g_autofree char *time = decision_time_text(decision.up_to);
    return g_strdup_printf("%s up to %s, then" NO_BREAK "%s", words[decision.early], time, words[decision.late]);
}

const char *obstacle_reason(Obstacle obstacle)
{
    static const char *const reasons[] = {
        [OBSTACLE_UNFINISHED] = "a value is a lower bound, or never ends",
        [OBSTACLE_NO_PAIR] = "no pair of runs has both values",
        [OBSTACLE_STAR] = "one of the two values leaves out some observations",
        [OBSTACLE_LESS_WORK] = "the variant with the higher rate completes less",
        [OBSTACLE_MISSES] =
            "the smaller percentile leaves out more observations, and might lose its lead if these counted",
        [OBSTACLE_FEWER_CASES] = "the smaller maximum covers fewer deliveries, and its 99th percentile does not lead",
        [OBSTACLE_LENIENT] = "the smaller interruption may come only from a more generous limit of lateness",
        [OBSTACLE_SHORTER_STREAM] =
            "the smaller interruption is still growing, and its stream ends sooner after the failure",
        [OBSTACLE_OMITS_TRAFFIC] = "the smaller cost leaves out headers and retransmissions",
    };
    return reasons[obstacle];
}
