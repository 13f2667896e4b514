/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/doubts.h"

#include "core/intern.h"
#include "report/format/layout.h"
#include "report/goal/goals.h"
#include "report/judge/more_runs.h"

enum { MAX_ORDERS = 3 }; /* a longer list is not read */

typedef struct {
    const char *what; /* interned */
    GPtrArray *lines; /* interned */
    bool is_order;
} Doubted;

struct Doubts {
    const Study *study; /* it owns the doubts */
    GArray *list;       /* Doubted */
    bool lacks_runs;
    bool has_bound; /* a verdict rests on a lower bound */
    bool lacks_windows;
};

static Doubted *doubted_of(Doubts *doubts, const char *what)
{
    FOR_ITEMS (Doubted, doubted, doubts->list)
        if (g_str_equal(doubted->what, what))
            return doubted;
    g_array_append_val(doubts->list,
                       ((Doubted){ g_intern_string(what), .lines = owner_pointers(doubts->study->owner) }));
    return &g_array_index(doubts->list, Doubted, doubts->list->len - 1);
}

void doubts_add(Doubts *doubts, const char *what, const char *line)
{
    GPtrArray *lines = doubted_of(doubts, what)->lines;
    if (line)
        intern_add_once(lines, line);
    doubts->lacks_runs = true;
}

void doubts_add_order(Doubts *doubts, const char *what, const char *line)
{
    doubts_add(doubts, what, line);
    doubted_of(doubts, what)->is_order = true;
}

static void note_cause(Doubts *doubts, const GoalRow *open)
{
    if (open->lacks_windows)
        doubts->lacks_windows = true;
    else if (open->rests_on_bound)
        doubts->has_bound = true;
    else
        doubts->lacks_runs = true;
}

static void add_verdicts(Doubts *doubts, const Study *study, const Goals *goals, const Series *series)
{
    g_autofree bool *is_open = g_new0(bool, series->rows->len);
    bool has_any = false;
    for (guint i = 0; i < series->rows->len; i++) {
        GoalRow row = goals_of_row(goals, series_row(series, i));
        is_open[i] = !row.is_proven;
        has_any |= is_open[i];
        if (is_open[i])
            note_cause(doubts, &row);
    }
    if (has_any && goals_form_table(study->samples))
        (void)doubted_of(doubts, "some verdicts on the goals"); /* the table says which */
    if (!has_any || goals_form_table(study->samples))
        return;

    g_autoptr(GString) what = g_string_new("the verdict");
    if (study->series->len > 1)
        g_string_append_printf(what, " on %s", series->name);
    series_append_places(&(SeriesText){ study, series, what, true }, is_open);
    (void)doubted_of(doubts, what->str);
}

Doubts *doubts_new(const Study *study, const Goals *goals)
{
    Doubts *doubts = owner_alloc(study->owner, Doubts, 1);
    *doubts = (Doubts){ .study = study, .list = owner_array(study->owner, Doubted) };
    for (guint s = 0; goals && s < study->series->len; s++)
        add_verdicts(doubts, study, goals, study->series->pdata[s]);
    return doubts;
}

/* The same variants can be in doubt in several lines, and each is an order. */
static guint count_orders(const Doubts *doubts)
{
    guint count = 0;
    FOR_ITEMS (const Doubted, doubted, doubts->list)
        if (doubted->is_order)
            count += doubted->lines->len;
    return count;
}

static void state(const Doubts *doubts, Document *document, const char *remedy, bool lists_all)
{
    guint orders = count_orders(doubts);
    bool lists_orders = orders <= MAX_ORDERS || lists_all;
    g_autoptr(GString) text = g_string_new("");
    if (!lists_orders)
        g_string_printf(text, "which variant is ahead, in %u comparisons above", orders);

    FOR_ITEMS (Doubted, doubted, doubts->list) {
        g_autofree char *list = layout_list(doubted->lines);
        if (!doubted->is_order || lists_orders)
            g_string_append_printf(text, "%s%s%s%s", text->len ? "; " : "", doubted->what, *list ? " in " : "", list);
    }

    if (text->len)
        document_line(document, "Not proven: %s.%s%s%s", text->str, remedy,
                      doubts->has_bound ? " A value with > needs a longer run." : "",
                      doubts->lacks_windows ? " The runs are from an earlier release; repeat them with run --update."
                                            : "");
}

/* A note on rare outages has already asked for the runs. */
void doubts_conclude(Doubts *doubts, Document *document, bool lists_all)
{
    g_autofree char *request = outage_runs_needed(doubts->study->samples) > 0
                                   ? g_strdup("more runs can settle this")
                                   : more_runs_request(doubts->study->samples, 0);
    g_autoptr(GString) remedy = g_string_new("");
    if (doubts->lacks_runs)
        g_string_printf(remedy, " %c%s.", g_ascii_toupper(*request), request + 1);

    g_string_replace(remedy, "--replications ", "--replications" NO_BREAK, 1);
    state(doubts, document, remedy->str, lists_all);
}

void doubts_state_of_goals(Document *document, const Goals *goals)
{
    g_autoptr(Study) study =
        goals_are_shown(goals) && !goals_form_table(goals->samples) ? study_new(goals->samples) : NULL;
    if (study)
        state(doubts_new(study, goals), document, "", false);
}
