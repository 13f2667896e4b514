/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The templates of the sentences.  They use the label of a metric and the words of the user as they are:
 *
 *     mesh reaches 100 % of the nodes, and tree 45 %.          the two metrics that have a verb
 *     mesh sends 7.0 messages per node reached, and tree 1.2.
 *     45 % of the nodes are reached.
 *     Publications sent during the failure reach 100 % of the nodes with mesh, and 45 % with tree.
 *     Latency p99: 230 ms for mesh; 391 ms for tree.           any other metric
 *     Latency p99 with degree = 4: 230 ms for mesh; 391 ms for tree (of the 45 % reached).
 *     Latency p99: from 230 ms for mesh to 2.1 s for ring.     too many different values
 *     All nodes are reached, and the latency p99 is 230 ms for mesh, and 391 ms for tree.      a time after an opening */
#include <string.h>

#include "core/compare.h"
#include "report/answer/answer_private.h"
#include "report/layout.h"

enum { MOST_GROUPS = 4, MOST_NAMES = 4 };

/* Values that are equal after rounding. */
typedef struct {
    char *text;
    guint first, count;
} Group;

static const FactValue *value_at(const Fact *fact, guint i)
{
    return &g_array_index(fact->values, FactValue, i);
}

/* `direction` points to 1 (ascending), -1 (descending) or 0 (as they are).  Missing values come last. */
static int by_mean(const void *a, const void *b, void *direction)
{
    const Estimate *x = &((const FactValue *)a)->mean, *y = &((const FactValue *)b)->mean;
    if (!x->count || !y->count)
        return !x->count - !y->count;
    return *(int *)direction * compare_doubles(&x->value, &y->value);
}

static void group_clear(void *group)
{
    g_free(((Group *)group)->text);
}

static GArray *groups_of(const Fact *fact)
{
    GArray *groups = g_array_new(FALSE, FALSE, sizeof(Group));
    g_array_set_clear_func(groups, group_clear);
    g_autofree Estimate *means = g_new(Estimate, fact->values->len + 1);
    guint count = 0;
    for (; count < fact->values->len && value_at(fact, count)->mean.count; count++)
        means[count] = value_at(fact, count)->mean;
    g_autofree char **texts = measure_texts(fact->metric, means, count);
    for (guint i = 0; i < count; i++) {
        g_autofree char *text = texts[i];
        Group *last = i ? &g_array_index(groups, Group, groups->len - 1) : NULL;
        bool alike = last && !value_at(fact, last->first)->best && !value_at(fact, i)->best &&
                     g_strcmp0(value_at(fact, last->first)->cases, value_at(fact, i)->cases) == 0;
        if (alike && strcmp(last->text, text) == 0)
            last->count++;
        else
            g_array_append_vals(groups, &(Group){ g_steal_pointer(&text), i, 1 }, 1);
    }
    return groups;
}

/* "flood, plumtree and hybrid", or "a, b, c and 9 more". */
static char *names_of(const Fact *fact, const Group *group)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    guint shown = group->count > MOST_NAMES ? MOST_NAMES - 1 : group->count;
    for (guint i = 0; i < shown; i++)
        g_ptr_array_add(names, g_strdup(value_at(fact, group->first + i)->name));
    if (shown < group->count)
        g_ptr_array_add(names, g_strdup_printf("%u more", group->count - shown));
    return layout_list(names);
}

/* "mesh reaches 100 % of the nodes, and tree 45 %" */
static void with_verb(const Fact *fact, const GArray *groups, const char *const verb[2], const char *object,
                      GString *out)
{
    bool lists = groups->len < fact->values->len;
    for (guint i = 0; i < groups->len; i++) {
        const Group *group = &g_array_index(groups, Group, i);
        g_autofree char *names = names_of(fact, group);
        if (i)
            g_string_append(out, lists ? "; " : i + 1 < groups->len ? ", " : ", and ");
        if (i)
            g_string_append_printf(out, "%s %s", names, group->text);
        else
            g_string_append_printf(out, "%s %s %s %s", names, verb[group->count > 1], group->text, object);
    }
}

/* They may arrive after the failure, so it would be wrong to say that nodes are reached during it. */
static void with_publications(const Fact *fact, const GArray *groups, GString *out)
{
    bool range = groups->len > MOST_GROUPS, lists = groups->len < fact->values->len;
    g_string_append_printf(out, "Publications sent during the failure reach %s", range ? "from " : "");
    for (guint i = 0; i < groups->len; i += range ? groups->len - 1 : 1) {
        const Group *group = &g_array_index(groups, Group, i);
        const char *link = range ? " to " : lists ? "; " : i + 1 < groups->len ? ", " : ", and ";
        g_string_append_printf(out, "%s%s", i ? link : "", group->text);
        if (!i)
            g_string_append_printf(out, " of the %s%s", fact->receivers, fact->deadline);
        g_autofree char *names = value_at(fact, 0)->name ? names_of(fact, group) : NULL;
        if (names)
            g_string_append_printf(out, " with %s", names);
    }
}

static bool is_reach(const Fact *fact)
{
    g_autofree char *base = measure_base(fact->metric);
    return strcmp(base, "delivery_ratio") == 0;
}

bool fact_has_deadline(const Fact *fact)
{
    bool cases = false;
    for (guint i = 0; i < fact->values->len; i++)
        cases |= value_at(fact, i)->cases != NULL;
    return *fact->deadline && (cases || is_reach(fact));
}

/* "Latency p99 (set slow) with degree = 4".  `condition` is "" if the sentence has begun with it. */
static void add_label(const Fact *fact, const char *condition, GString *out)
{
    g_autofree char *base = measure_base(fact->metric), *label = measure_noun(base);
    g_autofree char *object = fact->of == FACT_SECTIONS ? NULL : measure_object(fact->metric);
    const FactValue *only = value_at(fact, 0)->name ? NULL : value_at(fact, 0);
    if (!out->len && !g_ascii_isupper(label[1]))
        *label = g_ascii_toupper(*label);
    g_string_append(out, label);
    if (is_reach(fact))
        g_string_append(out, fact->deadline);
    if (object)
        g_string_append_printf(out, " (%s)", object);
    if (only && only->mean.count && only->cases)
        g_string_append_printf(out, " %s", only->cases);
    if (*condition)
        g_string_append_printf(out, " with %s", condition);
}

/* "230 ms for mesh; 391 ms for tree".  In `prose`, commas and "and" join the values if there are no lists of names. */
static void add_list(const Fact *fact, const GArray *groups, bool prose, GString *out)
{
    bool range = groups->len > MOST_GROUPS, commas = prose && groups->len == fact->values->len;
    g_string_append(out, !groups->len ? "no run has a value" : range ? "from " : "");
    for (guint i = 0; i < groups->len; i += range ? groups->len - 1 : 1) {
        const Group *group = &g_array_index(groups, Group, i);
        const FactValue *first = value_at(fact, group->first);
        const char *link = range ? " to " : !commas ? "; " : i + 1 < groups->len ? ", " : ", and ";
        g_string_append_printf(out, "%s%s", i ? link : "", group->text);
        if (!first->name)
            continue;
        g_autofree char *names = names_of(fact, group);
        if (fact->of == FACT_SETTINGS && group->count > 1)
            g_string_append(out, " in both cases");
        else
            g_string_append_printf(out, " %s %s", fact->of == FACT_SETTINGS ? "with" : "for", names);
        if (first->best)
            g_string_append(out, " (the best mean)");
        if (first->cases)
            g_string_append_printf(out, " (%s)", first->cases);
    }
}

static void add_missing(const Fact *fact, const GArray *groups, GString *out)
{
    const Group *last = groups->len ? &g_array_index(groups, Group, groups->len - 1) : NULL;
    guint known = last ? last->first + last->count : fact->values->len;
    g_autofree char *missing = names_of(fact, &(Group){ NULL, known, fact->values->len - known });
    if (*missing)
        g_string_append_printf(out, "; no value %s %s", fact->of == FACT_SETTINGS ? "with" : "for", missing);
}

char *fact_text(const Fact *fact)
{
    static const char *const costs[] = { "all_messages_per_delivery", "copies_per_delivery", NULL };
    const MetricName *declared = measure_find(fact->metric);
    bool reach = strcmp(fact->metric, "delivery_ratio") == 0, cost = g_strv_contains(costs, fact->metric);
    int direction = fact->of == FACT_SETTINGS ? 0 : !cost && declared && declared->better == BETTER_LOWER ? 1 : -1;
    g_array_sort_with_data(fact->values, by_mean, &direction);
    g_autoptr(GArray) groups = groups_of(fact);
    bool few = groups->len && groups->len <= MOST_GROUPS, named = value_at(fact, 0)->name != NULL;
    bool verb = few && ((reach && !named) || ((reach || cost) && named && fact->of == FACT_VARIANTS));
    bool opens = *fact->condition && (verb || fact->reversed || fact->again);
    bool prose = fact->opening && groups->len && measure_is_time(fact->metric);
    GString *out = g_string_new(fact->opening);
    if (fact->opening)
        g_string_append(out, prose && !fact->again ? ", and the " : "; ");
    if (fact->phase)
        g_string_append_printf(out, "%s, ", fact->phase);
    if (opens)
        g_string_append_printf(out, "%s %s, %s", out->len ? "with" : "With", fact->condition,
                               fact->reversed ? "the order is reversed" : "");
    if (opens && fact->reversed)
        g_string_append(out, verb ? ": " : " in ");
    if (fact->during && groups->len) {
        with_publications(fact, groups, out);
    } else if (verb && named) {
        g_autofree char *object =
            reach ? g_strconcat("of the ", fact->receivers, fact->deadline, NULL) : measure_label(fact->metric);
        with_verb(fact, groups, reach ? (const char *[]){ "reaches", "reach" } : (const char *[]){ "sends", "send" },
                  object, out);
    } else if (verb) {
        g_string_append_printf(out, "%s of the %s are reached%s", g_array_index(groups, Group, 0).text, fact->receivers,
                               fact->deadline);
        *out->str = g_ascii_toupper(*out->str);
    } else if (fact->again) {
        g_string_append(out, few ? "it is " : groups->len ? "it ranges " : "");
        add_list(fact, groups, true, out);
    } else {
        add_label(fact, opens ? "" : fact->condition, out);
        g_string_append(out, !prose ? ": " : few ? " is " : " ranges ");
        add_list(fact, groups, prose || fact->goes_on, out);
    }
    add_missing(fact, groups, out);
    return g_string_free(out, FALSE);
}
