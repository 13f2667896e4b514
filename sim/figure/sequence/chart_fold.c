/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shortens a chart: repeated rows become one box, and only the rows around the first failure remain. */
#include <string.h>

#include "core/duration.h"
#include "figure/sequence/chart.h"

enum {
    LONGEST_CYCLE = 6,          /* maximum length of a repeated sequence, in rows */
    MOST_ROWS = 40,             /* maximum number of rows if the user chose the time span */
    MANY_NOTES = 12,            /* equal notes at one lifeline are shown only once if there are more */
    BEFORE = 3,                 /* number of rows to keep before the first failure */
    AFTER = 7,                  /* number of rows to keep after the start of the first failure, and after its end */
};

/* Returns the words of a note without the number in front of them. */
static const char *note_words(const char *note)
{
    const char *words = note + strspn(note, G_CSET_DIGITS);
    return *words == ' ' ? words + 1 : note;
}

typedef struct { guint rows; bool shown; } NoteTally;

void chart_thin_notes(Chart *chart)
{
    g_autoptr(GHashTable) tallies = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    for (int pass = 0; pass < 2; pass++)
        for (guint i = 0; i < chart->rows->len; i++) {
            ChartRow *row = chart_row(chart, i);
            if (row->from != row->to || !row->notes || row->notes->len != 1) continue;
            g_autofree char *key = g_strdup_printf("%u %s", row->to, note_words(row->notes->pdata[0]));
            NoteTally *tally = g_hash_table_lookup(tallies, key);
            if (!tally) g_hash_table_insert(tallies, g_steal_pointer(&key), tally = g_new0(NoteTally, 1));
            if (!pass) tally->rows++;
            if (!pass || tally->rows <= MANY_NOTES) continue;
            if (tally->shown) g_array_remove_index(chart->rows, i--);
            else g_ptr_array_add(row->notes, g_strdup("and many more later"));
            tally->shown = true;
        }
}

static bool same_notes(const GPtrArray *a, const GPtrArray *b)
{
    if ((a ? a->len : 0) != (b ? b->len : 0)) return false;
    for (guint i = 0; a && i < a->len; i++)
        if (strcmp(a->pdata[i], b->pdata[i]) != 0) return false;
    return true;
}

static bool same(const ChartRow *a, const ChartRow *b)
{
    return a->from == b->from && a->to == b->to && a->fate == b->fate && (a->packets > 1) == (b->packets > 1) &&
           !a->tail && !b->tail && strcmp(a->plain, b->plain) == 0 && same_notes(a->notes, b->notes);
}

/* True if a failure begins or ends between the two rows. */
static bool interrupted(const Chart *chart, const ChartRow *first, const ChartRow *last)
{
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        bool begins = mark->begin > first->begin && mark->begin <= last->end;
        bool ends = mark->end > first->begin && mark->end <= last->end;
        if (mark->kind >= CHART_OUTAGE && (begins || ends)) return true;
    }
    return false;
}

/* Counts how often a sequence of rows occurs in succession.  The sequence begins at row `start` and has `period`
 * rows. */
static guint repeats(const Chart *chart, guint start, guint period)
{
    guint times = 1;
    for (guint next = start + period; next + period <= chart->rows->len; next += period, times++) {
        for (guint i = 0; i < period; i++)
            if (!same(chart_row(chart, start + i), chart_row(chart, next + i))) return times;
        if (interrupted(chart, chart_row(chart, start), chart_row(chart, next + period - 1))) return times;
    }
    return times;
}

/* Replaces the rows from `first` to `last` by one box that spans their lifelines. */
static void replace(Chart *chart, guint first, guint last, char *head, char *tail)
{
    ChartRow box = { .begin = chart_row(chart, first)->begin, .from = G_MAXUINT, .text = head, .plain = g_strdup(head),
                     .tail = tail, .bad = true };
    for (guint i = first; i <= last; i++) {
        const ChartRow *row = chart_row(chart, i);
        box.end = MAX(box.end, row->end);
        box.from = MIN(box.from, MIN(row->from, row->to));
        box.to = MAX(box.to, MAX(row->from, row->to));
        box.packets += row->packets;
        box.bad = box.bad && (row->tail ? row->bad : row->fate == CHART_LOST);
    }
    if (last + 1 < chart->rows->len) box.end = MAX(MIN(box.end, chart_row(chart, last + 1)->begin), box.begin);
    g_array_remove_range(chart->rows, first, last - first + 1);
    g_array_insert_val(chart->rows, first, box);
}

/* Describes the time between repetitions: "every 200 ms", or "every 200 ms to 1.6 s" if it grows.  If it is irregular,
 * gives the total time: "in 2.4 s". */
static char *pace_of(const Chart *chart, guint first, guint period, guint times)
{
    SimTime least = INT64_MAX, most = 0;
    bool grows = true;
    for (guint i = 1; i < times; i++) {
        SimTime gap = chart_row(chart, first + i * period)->begin - chart_row(chart, first + (i - 1) * period)->begin;
        grows = grows && gap >= most;
        least = MIN(least, gap);
        most = MAX(most, gap);
    }
    g_autofree char *shortest = duration_plain((double)least / SIM_S), *longest = duration_plain((double)most / SIM_S);
    if (strcmp(shortest, longest) == 0 || most - least < most / 100) return g_strdup_printf("every %s", shortest);
    if (grows) return g_strdup_printf("every %s to %s", shortest, longest);
    SimTime end = chart_row(chart, first + (times - 1) * period)->begin;
    g_autofree char *all = duration_plain((double)(end - chart_row(chart, first)->begin) / SIM_S);
    return g_strdup_printf("in %s", all);
}

/* Returns the text of the box for repeated rows, such as "repeated 9 times, all lost" or "data, 9 more". */
static char *repeated_words(const ChartRow *row, guint period, bool lost, guint times)
{
    if (row->from == row->to) return g_strdup_printf("%u more", times);
    if (period > 1)
        return g_strdup_printf("%s repeated %u times%s", period > 2 ? "all" : "both", times, lost ? ", all lost" : "");
    bool again = lost && strcmp(row->text, row->plain) == 0;
    return again ? g_strdup_printf("repeated %u times, all lost", times)
                 : g_strdup_printf("%s, %u more%s", row->plain, times, lost ? ", all lost" : "");
}

/* Looks for a short sequence of rows that begins at `start` and occurs at least three times in succession.  Replaces
 * its repetitions by a box.  Returns the number of rows that the caller must skip. */
static guint fold_repeats(Chart *chart, guint start)
{
    guint best = 0, period = 0;
    for (guint p = 1; p <= LONGEST_CYCLE && start + p <= chart->rows->len; p++) {
        guint times = repeats(chart, start, p);
        if (times >= 3 && times * p > best * period) best = times, period = p;
    }
    if (!best) return 1;
    bool lost = true;
    for (guint i = 0; i < period; i++) lost = lost && chart_row(chart, start + i)->fate == CHART_LOST;
    char *head = repeated_words(chart_row(chart, start), period, lost, best - 1);
    char *tail = pace_of(chart, start, period, best);
    replace(chart, start + period, start + best * period - 1, head, tail);
    chart_row(chart, start + period)->cycle = period;
    return period + 1;
}

static bool is_lost(const ChartRow *row, const ChartRow *first)
{
    bool same_way = MIN(row->from, row->to) == MIN(first->from, first->to) &&
                    MAX(row->from, row->to) == MAX(first->from, first->to);
    return same_way && row->bad && !row->notes && (row->tail || row->fate == CHART_LOST);
}

/* If row `start` begins a series of lost messages, keeps the first one and replaces the others by a box. */
static void fold_lost(Chart *chart, guint start)
{
    guint end = start, packets = 0;
    while (end < chart->rows->len && is_lost(chart_row(chart, end), chart_row(chart, start)) &&
           !interrupted(chart, chart_row(chart, start), chart_row(chart, end)))
        packets += chart_row(chart, end++)->packets;
    if (end < start + 4 || chart_row(chart, start)->tail) return;
    packets -= chart_row(chart, start)->packets;
    replace(chart, start + 1, end - 1, g_strdup_printf("%u more messages", packets), g_strdup("all lost"));
}

void chart_fold(Chart *chart)
{
    for (guint i = 0; i < chart->rows->len;) {
        guint end = i, packets = 0;
        while (end < chart->rows->len && chart_row(chart, end)->setup &&
               !interrupted(chart, chart_row(chart, i), chart_row(chart, end)))
            packets += chart_row(chart, end++)->packets;
        if (end > i + 2) {
            replace(chart, i, end - 1, g_strdup("set-up of the connection"), g_strdup_printf("%u messages", packets));
            chart_row(chart, i)->setup = true;
            i++;
        } else i += fold_repeats(chart, i);
    }
    for (guint i = 0; i < chart->rows->len; i++) fold_lost(chart, i);
}

/* ---- the part to show ---- */

/* Finds the start and the end of the first failure.  *begin is -1 if nothing fails; *end is -1 if the failure is
 * permanent. */
static void find_failure(const Chart *chart, SimTime *begin, SimTime *end)
{
    const ChartMark *outage = chart_first_outage(chart);
    *begin = outage ? outage->begin : -1;
    *end = outage ? outage->end : -1;
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        if (mark->kind != CHART_LINE) continue;
        if (*begin < 0 || mark->begin < *begin) *begin = mark->begin, *end = -1;
        else if (*end < 0) *end = mark->begin;
    }
    if (*begin >= 0) return;
    for (guint i = 0; i < chart->rows->len && *begin < 0; i++)
        if (chart_row(chart, i)->bad) *begin = chart_row(chart, i)->begin;
    /* A node that joins later is shown like a recovery. */
    for (guint i = 0; i < chart->rows->len && *begin >= 0; i++) {
        const ChartRow *row = chart_row(chart, i);
        bool late = chart_column_at(chart, row->from)->late || chart_column_at(chart, row->to)->late;
        if (!late || row->from == row->to || (row->tail && !row->setup)) continue;
        if (row->begin > *begin) *end = row->begin;
        break;
    }
}

static guint row_at(const Chart *chart, SimTime time)
{
    guint i = 0;
    while (i < chart->rows->len && chart_row(chart, i)->end < time) i++;
    return i;
}

/* Removes the rows from `first` to `last`.  If there are rows before and after them, a box says how many messages are
 * not shown. */
static void skip(Chart *chart, guint first, guint last)
{
    if (first > last || last >= chart->rows->len) return;
    guint packets = 0;
    for (guint i = first; i <= last; i++) packets += chart_row(chart, i)->packets;
    bool inside = first > 0 && last + 1 < chart->rows->len;
    if (inside && last - first < 2) return;
    chart->shortened = chart->shortened || !inside;
    if (inside) replace(chart, first, last, g_strdup_printf("%u more messages", packets), g_strdup("not shown"));
    else g_array_remove_range(chart->rows, first, last - first + 1);
}

/* Removes the marks that lie outside the time of the remaining rows.  The first failure always keeps its mark. */
static void trim(Chart *chart, SimTime failure, SimTime recovery)
{
    SimTime first = chart_row(chart, 0)->begin, last = MAX(failure, recovery);
    for (guint i = 0; i < chart->rows->len; i++) last = MAX(last, chart_row(chart, i)->end);
    for (guint i = chart->marks->len; i-- > 0;) {
        ChartMark *mark = chart_mark(chart, i);
        if (mark->begin > last || (mark->end >= 0 && mark->end < first)) g_array_remove_index(chart->marks, i);
        else mark->begin = MAX(mark->begin, first);
    }
}

void chart_select(Chart *chart, bool whole)
{
    SimTime begin, end;
    find_failure(chart, &begin, &end);
    /* If nothing fails, a chart with the socket calls shows all of them. */
    bool fails = false;
    for (guint i = 0; i < chart->marks->len; i++) fails = fails || chart_mark(chart, i)->kind >= CHART_OUTAGE;
    whole = whole || (!fails && chart->calls && chart->rows->len <= MOST_ROWS);
    if (!whole && begin < 0 && chart->calls) {
        skip(chart, 2 * AFTER, chart->rows->len - 1 - AFTER);          /* the last rows have close() */
    } else if (whole || begin < 0) {
        skip(chart, whole ? MOST_ROWS : 2 * AFTER, chart->rows->len - 1);
    } else {
        guint failure = row_at(chart, begin), recovery = end < 0 ? failure : row_at(chart, end);
        guint rows = chart->rows->len;
        if (rows > recovery + AFTER) skip(chart, recovery + AFTER, rows - 1);
        if (recovery > failure + AFTER + 1) skip(chart, failure + AFTER, recovery - 2);
        guint first = failure > BEFORE ? failure - BEFORE : 0;
        /* A box such as "repeated 9 times" refers to the rows above it, so keep these rows, too. */
        for (guint i = first; i <= MIN(failure, chart->rows->len - 1); i++)
            first = MIN(first, i - chart_row(chart, i)->cycle);
        if (first) skip(chart, 0, first - 1);
    }
    trim(chart, begin, end);
}
