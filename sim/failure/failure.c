/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "failure/failure.h"

bool failure_check_one(const Keys *keys, const char *alternatives, const char *missing)
{
    g_auto(GStrv) names = g_strsplit(alternatives, " ", -1);
    const char *first = NULL, *key;
    for (unsigned i = 0; (key = keys_name(keys, i)); i++) {
        if (!g_strv_contains((const char *const *)names, key)) continue;
        if (first) keys_fault(keys, key, "conflicts with '%s'; remove one of them", first);
        else first = key;
    }
    if (first || !missing) return first;
    bool two = g_strv_length(names) == 2;
    g_autofree char *all = g_strjoinv(two ? "' or '" : ", ", names);
    keys_fault(keys, NULL, two ? "%s; set '%s'" : "%s; set one of: %s", missing, all);
    return false;
}

void failure_check_span(const Keys *keys, SimTime at, SimTime until)
{
    if (until < 0 || until > at) return;
    const char *start = keys_value(keys, "at");
    keys_fault(keys, "until", "%s is not after 'at' (%s); use a later time", keys_value(keys, "until"),
               start ? start : "0 s");
}

bool failure_host_read(const char *text, NodeId *node)
{
    uint64_t number;
    if (!parse_count(text + (*text == 'n'), &number, NULL) || number >= NODE_NONE) return false;
    *node = (NodeId)number;
    return true;
}

bool failure_link_read(const char *text, NodeId *a, NodeId *b)
{
    g_auto(GStrv) ends = g_strsplit(text, "-", 2);
    return g_strv_length(ends) == 2 && failure_host_read(g_strstrip(ends[0]), a) &&
           failure_host_read(g_strstrip(ends[1]), b) && *a != *b;
}

SimTime failure_draw(const Distribution *law, Random *random, Durations *drawn)
{
    SimTime length = distribution_time(law, random);
    drawn->count++, drawn->sum += (double)length;
    return length;
}

void failure_note_mean(FailureScope *scope, const char *what, const Durations *drawn, const Distribution *law)
{
    if (drawn->count > 0) failure_note(scope, what, drawn->sum / drawn->count / 1e6, distribution_mean(law) / 1e6);
}

NodeId *failure_select(FailureScope *scope, const FailureSelection *selection, uint32_t *count)
{
    NodeId *nodes = failure_candidates(scope, &selection->nodes, selection->spare == 1, count);
    if (isnan(selection->fraction) && selection->count == PARAM_NO_COUNT) return nodes;
    bool counted = selection->count != PARAM_NO_COUNT;
    uint32_t selected = counted ? MIN(selection->count, *count) : (uint32_t)floor(selection->fraction * *count + 0.5);
    random_shuffle(failure_random(scope), nodes, *count);
    *count = selected;
    return nodes;
}

void failure_disturb_selected(FailureScope *scope, const FailureCommon *common, const Disturbance *what,
                              const char *metric)
{
    Disturbance selected = *what;
    g_autofree NodeId *nodes = failure_select(scope, &common->selection, &selected.count);
    selected.nodes = nodes;
    failure_disturb(scope, &selected, common->at, failure_until(common->until));
    failure_note(scope, metric, selected.count, NAN);
}

void failure_common_check(void *common, const Keys *keys)
{
    failure_check_one(keys, "nodes fraction count", "no nodes selected");
    failure_check_span(keys, ((const FailureCommon *)common)->at, ((const FailureCommon *)common)->until);
}
