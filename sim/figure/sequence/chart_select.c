/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects the rows that a chart shows: those around the first failure and its end, the first reactions to it, and the
 * messages with which the interrupted traffic resumes.  A box stands for the rows between them. */
#include "core/compare.h"
#include "core/each.h"
#include "figure/sequence/chart.h"

enum {
    MOST_ROWS = 40, /* if the user chose the time span */
    BEFORE = 3,     /* rows before the first failure */
    AFTER = 7,      /* rows after the start of the first failure, and after its end */
    REACTIONS = 3,  /* further rows with notes during the failure */
    RESUMED = 3,    /* rows of the traffic that has resumed */
    LEAST_BOX = 3,  /* a box would save no room for fewer rows */
};

/* Finds the start and the end of the first failure.  *begin is -1 if nothing fails; *end is -1 if the failure is
 * permanent. */
static void find_failure(const Chart *chart, SimTime *begin, SimTime *end)
{
    const ChartMark *outage = chart_first_outage(chart);
    *begin = outage ? outage->begin : -1;
    *end = outage ? outage->end : -1;
    FOR_ITEMS (const ChartMark, mark, chart->marks) {
        if (mark->kind != CHART_LINE)
            continue;
        if (*begin < 0 || mark->begin < *begin) {
            *begin = mark->begin;
            *end = -1;
        } else if (*end < 0) {
            *end = mark->begin;
        }
    }
    if (*begin >= 0)
        return;
    for (guint i = 0; i < chart->rows->len && *begin < 0; i++)
        if (chart_row(chart, i)->bad)
            *begin = chart_row(chart, i)->begin;
    /* A node that joins later is shown like a recovery. */
    for (guint i = 0; i < chart->rows->len && *begin >= 0; i++) {
        const ChartRow *row = chart_row(chart, i);
        bool late = chart_column_at(chart, row->from)->late || chart_column_at(chart, row->to)->late;
        if (!late || row->from == row->to || (row->tail && !row->setup))
            continue;
        if (row->begin > *begin)
            *end = row->begin;
        break;
    }
}

static guint row_at(const Chart *chart, SimTime time)
{
    guint i = 0;
    while (i < chart->rows->len && chart_row(chart, i)->end < time)
        i++;
    return i;
}

/* Free the text. */
static char *count_words(guint packets)
{
    return packets ? g_strdup_printf("%u more message%s", packets, packets > 1 ? "s" : "") : g_strdup("events");
}

/* ---- the traffic that the failure interrupts ---- */

static guint pair_of(const Chart *chart, const ChartRow *row)
{
    return MIN(row->from, row->to) * chart->columns->len + MAX(row->from, row->to);
}

/* Returns a flag for each pair_of(): the pair has lost a message in the failure, or one of its lifelines was down.
 * Free the array. */
static bool *interrupted_pairs(const Chart *chart, SimTime begin, SimTime end)
{
    bool *pairs = g_new0(bool, (gsize)chart->columns->len * chart->columns->len);
    const ChartMark *outage = chart_first_outage(chart);
    guint failed = outage && outage->begin == begin ? outage->column : G_MAXUINT;

    FOR_ITEMS (const ChartRow, row, chart->rows) {
        bool is_lost = row->fate == CHART_LOST && row->end >= begin && row->begin < end;
        if (!row->tail && row->from != row->to && (is_lost || row->from == failed || row->to == failed))
            pairs[pair_of(chart, row)] = true;
    }
    return pairs;
}

/* True for an arrow of another pair, and for a box that spans only such pairs. */
static bool is_other_traffic(const Chart *chart, const bool *pairs, const ChartRow *row)
{
    if (row->from == row->to || pairs[pair_of(chart, row)])
        return false;

    for (guint left = row->from; row->tail && left < row->to; left++)
        for (guint right = left + 1; right <= row->to; right++)
            if (pairs[pair_of(chart, &(ChartRow){ .from = left, .to = right })])
                return false;
    return true;
}

/* Returns the first message of these pairs that is sent after the failure and arrives; G_MAXUINT if there is none. */
static guint find_resumption(const Chart *chart, const bool *pairs, SimTime end)
{
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        bool delivers = row->fate == CHART_ARRIVED && !row->tail && !row->setup && !row->empty;
        if (delivers && row->begin >= end && pairs[pair_of(chart, row)])
            return i;
    }
    return G_MAXUINT;
}

/* From the row `first` on, each other pair has only one box in place of its messages.  The notes remain.  The
 * box gives no number, because the recording can end before these messages do. */
static void leave_out_other_traffic(Chart *chart, const bool *pairs, guint first)
{
    g_autoptr(GArray) later = g_array_new(FALSE, FALSE, sizeof(ChartRow));
    g_autofree guint *packets = g_new0(guint, (gsize)chart->columns->len * chart->columns->len);
    for (guint i = first; i < chart->rows->len; i++)
        packets[pair_of(chart, chart_row(chart, i))] += chart_row(chart, i)->packets;

    for (guint i = first; i < chart->rows->len; i++) {
        ChartRow row = *chart_row(chart, i);
        if (!is_other_traffic(chart, pairs, &row)) {
            g_array_append_val(later, row);
            continue;
        }

        guint *count = &packets[pair_of(chart, &row)];
        if (*count) {
            ChartRow box = { .begin = row.begin,
                             .end = row.begin,
                             .from = MIN(row.from, row.to),
                             .to = MAX(row.from, row.to),
                             .text = "further messages",
                             .plain = "further messages",
                             .tail = "from here on not shown",
                             .packets = *count,
                             .is_final = true };
            g_array_append_val(later, box);
            *count = 0;
        }
        if (row.notes) {
            ChartRow note = { .begin = row.end,
                              .end = row.end,
                              .from = row.to,
                              .to = row.to,
                              .text = "",
                              .plain = "",
                              .notes = row.notes,
                              .bad = row.bad };
            g_array_append_val(later, note);
        }
    }

    g_array_sort(later, compare_u64); /* by `begin`, the first member; the sort is stable */
    g_array_set_size(chart->rows, first);
    g_array_append_vals(chart->rows, later->data, later->len);
}

/* Other traffic can push the end of the interruption out of the chart.  It is then left out soon after the failure has
 * begun.  Returns the row with which the interrupted traffic resumes; G_MAXUINT if it does not. */
static guint focus_on_interruption(Chart *chart, SimTime begin, SimTime end)
{
    g_autofree bool *pairs = interrupted_pairs(chart, begin, end);
    guint resumed = find_resumption(chart, pairs, end);
    if (resumed == G_MAXUINT || resumed < row_at(chart, end) + AFTER)
        return resumed;

    leave_out_other_traffic(chart, pairs, row_at(chart, begin) + AFTER - 1);
    chart_fold(chart);
    return find_resumption(chart, pairs, end);
}

/* ---- the rows to keep ---- */

/* Keeps the rows from `first` to before `end`, as far as they exist. */
static void keep_range(const Chart *chart, bool *kept, gint64 first, gint64 end)
{
    for (gint64 i = MAX(first, 0); i < MIN(end, chart->rows->len); i++)
        kept[i] = true;
}

/* Keeps the first row with each note, such as "channel broken". */
static void keep_reactions(const Chart *chart, bool *kept, guint first, guint end)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = first, added = 0; i < end && added < REACTIONS; i++) {
        const ChartRow *row = chart_row(chart, i);
        if (!row->notes || !row->bad || !g_hash_table_add(seen, (gpointer)chart_note_words(row->notes->pdata[0])))
            continue;

        added += !kept[i];
        kept[i] = true;
    }
}

/* `resumed` is the result of focus_on_interruption(). */
static void keep_failure(const Chart *chart, bool *kept, SimTime begin, SimTime end, guint resumed)
{
    /* A box such as "repeated 9 times" refers to the rows above it, so keep these rows, too. */
    guint failure = row_at(chart, begin), first = failure > BEFORE ? failure - BEFORE : 0;
    for (guint i = first; i <= MIN(failure, chart->rows->len - 1); i++)
        first = MIN(first, i - MIN(chart_row(chart, i)->cycle, i));
    keep_range(chart, kept, first, failure + AFTER);
    if (end < 0)
        return;

    guint recovery = row_at(chart, end);
    keep_reactions(chart, kept, failure, recovery);
    if (resumed == G_MAXUINT || resumed < recovery + AFTER) {
        keep_range(chart, kept, (gint64)recovery - 1, recovery + AFTER);
    } else {
        keep_range(chart, kept, (gint64)recovery - 1, recovery + BEFORE);
        keep_range(chart, kept, resumed - BEFORE, resumed + RESUMED);
    }

    for (guint i = 0; i < MIN(resumed, chart->rows->len); i++)
        kept[i] |= chart_row(chart, i)->is_final;

    /* Later boxes of that kind are left out with the rows that they refer to. */
    for (guint i = failure + AFTER; i < chart->rows->len; i++)
        for (guint back = 1; back <= MIN(chart_row(chart, i)->cycle, i); back++)
            kept[i] &= kept[i - back];
}

/* ---- removing the others ---- */

static void replace_by_box(Chart *chart, guint first, guint last)
{
    guint packets = 0;
    for (guint i = first; i <= last; i++)
        packets += chart_row(chart, i)->packets;

    chart_replace(chart, first, last, count_words(packets), g_strdup("not shown"));
}

/* Removes the rows before the first kept one and after the last.  Those between them become boxes, which end where a
 * failure begins or ends. */
static void remove_others(Chart *chart, const bool *kept)
{
    guint first = 0, end = chart->rows->len;
    while (!kept[first])
        first++;
    while (!kept[end - 1])
        end--;

    chart->shortened |= first > 0 || end < chart->rows->len;
    g_array_set_size(chart->rows, end);

    for (guint last = end; last-- > first;) {
        if (kept[last])
            continue;

        guint start = last;
        SimTime time = chart_row(chart, last)->begin;
        while (!kept[start - 1] && chart_next_change(chart, chart_row(chart, start - 1)->begin) > time)
            start--;
        if (last + 1 - start >= LEAST_BOX || chart_row(chart, start)->cycle || chart_row(chart, last)->cycle)
            replace_by_box(chart, start, last);
        last = start;
    }
    g_array_remove_range(chart->rows, 0, first);
}

/* Removes the marks that lie outside the time of the remaining rows.  The first failure always keeps its mark, and a
 * bar that begins after `from` keeps its start, unless that is -1. */
static void trim(Chart *chart, SimTime from, SimTime failure, SimTime recovery)
{
    SimTime first = chart_row(chart, 0)->begin, last = MAX(failure, recovery);
    for (guint i = 0; i < chart->rows->len; i++)
        last = MAX(last, chart_row(chart, i)->end);
    for (guint i = chart->marks->len; i-- > 0;) {
        ChartMark *mark = chart_mark(chart, i);
        if (mark->begin > last || (mark->end >= 0 && mark->end < first))
            g_array_remove_index(chart->marks, i);
        else if (mark->kind >= CHART_OUTAGE || from < 0 || mark->begin < from)
            mark->begin = MAX(mark->begin, first);
    }
}

void chart_select(Chart *chart, const ChartPart *part)
{
    g_assert(chart->rows->len > 0);
    SimTime begin, end;
    find_failure(chart, &begin, &end);
    bool has_span = part->from >= 0 || part->until >= 0;
    guint resumed = !has_span && end >= 0 ? focus_on_interruption(chart, begin, end) : G_MAXUINT;

    /* If nothing fails, a chart with the socket calls shows all of them. */
    bool fails = false;
    for (guint i = 0; i < chart->marks->len; i++)
        fails |= chart_mark(chart, i)->kind >= CHART_OUTAGE;

    gint64 rows = chart->rows->len;
    g_autofree bool *kept = g_new0(bool, rows);
    if (has_span || (!fails && chart->calls && rows <= MOST_ROWS)) {
        keep_range(chart, kept, 0, MOST_ROWS);
    } else if (begin >= 0) {
        keep_failure(chart, kept, begin, end, resumed);
    } else {
        keep_range(chart, kept, 0, 2 * (gint64)AFTER);
        if (chart->calls)
            keep_range(chart, kept, rows - AFTER, rows); /* the last rows have close() */
    }

    remove_others(chart, kept);
    trim(chart, part->from, begin, end);
}
