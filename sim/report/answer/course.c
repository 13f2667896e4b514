/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes a column over the whole sweep, with one line for each series:
 *
 *     Delivered, by nodes crashed from 0 % to 50 %:
 *       tree  falls from 100.0 % to 10.8 %; at least 99 % at 0 %
 *       mesh  falls from 100.0 % to 99.6 %; at least 99 % throughout
 *       Proven to lead: mesh from 10 % on. */
#include <math.h>

#include "core/each.h"
#include "report/answer/quote_private.h"
#include "report/format/layout.h"
#include "report/stored/headline.h"

typedef struct {
    const Overview *overview;
    const OverviewColumn *column;
    SeriesText out;
    Doubts *doubts;
} Course;

static RowId row_at(const Course *course, guint index)
{
    return series_row(course->out.series, index);
}

static double number_at(const Course *course, guint index)
{
    return overview_number(course->overview, course->column, row_at(course, index));
}

static char *value_at(const Course *course, guint index)
{
    return answer_value(course->overview, course->column, row_at(course, index));
}

/* ---- the ends ---- */

/* A value that is not at an end of the axis gets its place. */
static void append_end(Course *course, const char *words, guint index, guint usual)
{
    g_autofree char *value = value_at(course, index);
    g_string_append_printf(course->out.text, "%s %s", words, value);
    if (index != usual)
        series_append_stretch(&course->out, index, index + 1);
}

static bool is_level(const Course *course, guint first, guint last)
{
    g_autofree char *value = value_at(course, first);
    for (guint i = first + 1; i <= last; i++) {
        g_autofree char *other = value_at(course, i);
        if (!g_str_equal(value, other))
            return false;
    }
    return true;
}

static bool change_may_be_chance(const Course *course, guint first, guint last)
{
    RowPair ends = { row_at(course, last), row_at(course, first) };
    Finding finding = overview_finding(course->overview, course->column, ends);
    return finding.decision.obstacle == OBSTACLE_NONE && !finding_excludes_zero(&finding);
}

/* Doubts a claim on the series, at the places i with chosen[i]; `chosen` may be NULL. */
static void doubt(const Course *course, const char *claim, const bool *chosen)
{
    g_autoptr(GString) what = g_string_new(claim);
    if (course->out.study->series->len > 1)
        g_string_append_printf(what, " %s %s", chosen ? "for" : "of", course->out.series->name);
    if (chosen)
        series_append_places(&(SeriesText){ course->out.study, course->out.series, what, true }, chosen);

    g_autofree char *subject = answer_subject_name(course->overview, course->column);
    doubts_add(course->doubts, what->str, subject);
}

/* `first` and `last` are the outermost rows that have a number.  With `are_tied`, the stricter test of the best setting
 * cannot tell them apart.  With `turns`, the best value is between them, which "rises" or "falls" would hide.  Returns
 * true if the change may be chance. */
static bool append_ends(Course *course, guint first, guint last, bool are_tied, bool turns)
{
    guint count = course->out.series->rows->len;
    if (is_level(course, first, last)) {
        bool is_whole = last - first + 1 == count;
        append_end(course, is_whole ? "stays at" : "is", first, first);
        if (!is_whole)
            series_append_stretch(&course->out, first, last + 1);
        return false;
    }

    double change = number_at(course, last) - number_at(course, first);
    bool is_doubtful = change != 0 && !turns && (are_tied || change_may_be_chance(course, first, last));

    /* If the smaller end is a lower bound, or leaves out misses, it can really be the larger one. */
    guint marks =
        overview_cell(course->overview->samples, course->column, row_at(course, change > 0 ? first : last)).marks;
    bool has_direction = change != 0 && !turns && !is_doubtful && !(marks & (MARKS_LOWER_BOUND | MARKS_STARRED));

    const char *verb = change > 0 ? "rises from" : "falls from";
    append_end(course, has_direction ? verb : "goes from", first, 0);
    append_end(course, " to", last, count - 1);
    return is_doubtful;
}

static bool is_ratio_of_window(const OverviewColumn *column)
{
    return column->kind == OVERVIEW_SHARE && column_is_of(column, HEADLINE_WORST);
}

/* Chance lowers the worst window, and can give it a trend that the whole stream lacks. */
static void append_stream(const Course *course, guint first, guint last)
{
    const OverviewColumn *stream = overview_find_column(course->overview, "delivery_ratio");
    if (!stream || !is_ratio_of_window(course->column))
        return;

    g_autofree char *from = answer_value(course->overview, stream, row_at(course, first));
    g_autofree char *to = answer_value(course->overview, stream, row_at(course, last));
    g_string_append_printf(course->out.text, " (" HEADLINE_STREAM ": %s", from);
    if (!g_str_equal(from, to))
        g_string_append_printf(course->out.text, " to %s", to);
    g_string_append_c(course->out.text, ')');
}

/* Says where the column has no number, with the reason of each stretch. */
static void append_gaps(Course *course)
{
    guint count = course->out.series->rows->len;
    for (guint first = 0, end = 1; first < count; first = end++) {
        if (isfinite(number_at(course, first)))
            continue;
        while (end < count && is_level(course, end - 1, end))
            end++;

        g_autofree char *reason = value_at(course, first);
        g_string_append_printf(course->out.text, "%s%s", course->out.text->len ? "; " : "", reason);
        if (end - first < count)
            series_append_stretch(&course->out, first, end);
    }
}

/* ---- the best setting ---- */

int course_best(const Overview *overview, const OverviewColumn *column, const Series *series)
{
    g_autoptr(GArray) ranking = ranking_new(overview, column, series->rows);
    const Placing *best = ranking_at(ranking, 0);
    if (best->standing != STANDING_RANKED)
        return -1;

    /* Among equal printed values, the first along the axis stands for all. */
    double number = overview_number(overview, column, best->row);
    int found = -1;
    bool is_level = true;
    for (guint i = series->rows->len; i-- > 0;) {
        bool is_equal = ranking_has_rank(ranking, series_row(series, i)) &&
                        overview_number(overview, column, series_row(series, i)) == number;
        is_level &= is_equal;
        if (is_equal)
            found = (int)i;
    }
    return is_level ? -1 : found;
}

/* The rows with the best value, and those that are not proven worse. */
typedef struct {
    int first; /* -1 if the line names no best value */
    bool *is_equal, *is_tied;
    bool has_tie;
    bool is_inside;        /* both ends are worse */
    bool passes_over_some; /* a value without a rank looks better */
} Best;

/* `first` and `last` are as in append_ends().  Fills the two arrays, which have a cleared flag for each row. */
static Best best_of(const Course *course, guint first, guint last, bool *is_equal, bool *is_tied)
{
    const Series *series = course->out.series;
    Best best = { course_best(course->overview, course->column, series), .is_equal = is_equal, .is_tied = is_tied };
    if (best.first < 0)
        return best;

    g_autoptr(GArray) ranking = ranking_new(course->overview, course->column, series->rows);
    RowId winner = row_at(course, (guint)best.first);
    for (guint i = first; i <= last; i++) {
        double lag = ranking_direction(course->column) * (number_at(course, i) - number_at(course, (guint)best.first));
        bool has_rank = ranking_has_rank(ranking, row_at(course, i));
        best.passes_over_some |= !has_rank && lag <= 0;
        best.is_equal[i] = has_rank && lag == 0;
        best.is_tied[i] =
            has_rank && lag != 0 && !ranking_beats(course->overview, course->column, winner, row_at(course, i));
        best.has_tie |= best.is_tied[i];
    }
    best.is_inside = !best.is_equal[first] && !best.is_equal[last];

    /* Among conditions, only a clear optimum between the ends is news. */
    bool is_clear = best.is_inside && !best.passes_over_some && !best.is_tied[first] && !best.is_tied[last];
    if (!course->out.study->axis_is_design && !is_clear)
        best.first = -1;
    return best;
}

static void append_best(Course *course, const Best *best)
{
    g_autofree char *value = value_at(course, (guint)best->first);
    g_string_append_printf(course->out.text, "%s%s", course->out.text->len ? "; " : "",
                           best->passes_over_some ? "of the comparable values, best" : "best");
    series_append_places(&course->out, best->is_equal);
    if (best->is_inside)
        g_string_append_printf(course->out.text, " (%s)", value);
    if (best->has_tie)
        doubt(course, "the difference from the best", best->is_tied);
}

/* Says where a value that looks better comes from failed calls or messages. */
static void append_failing(Course *course)
{
    const Series *series = course->out.series;
    g_autoptr(GArray) ranking = ranking_new(course->overview, course->column, series->rows);
    g_autofree bool *fails = g_new0(bool, series->rows->len);
    for (guint i = 0; i < series->rows->len; i++)
        FOR_ITEMS (const Placing, placing, ranking)
            if (placing->row.point == row_at(course, i).point)
                fails[i] = g_strcmp0(placing->reason, COMPLETES_LESS) == 0;
    series_append_remark(&course->out, 0, series->rows->len, fails, COMPLETES_LESS);
}

static void append_first_enough(Course *course)
{
    for (guint i = 0; i < course->out.series->rows->len; i++) {
        if (!overview_is_nearly_all(number_at(course, i)))
            continue;

        if (i > 0) {
            g_string_append(course->out.text, "; first reaches 99" NO_BREAK "%");
            series_append_stretch(&course->out, i, i + 1);
        }
        return;
    }
}

/* Says under which conditions a series delivers nearly all. */
static void append_border(Course *course)
{
    guint count = course->out.series->rows->len;
    g_autofree bool *is_enough = g_new(bool, count);
    bool has_any = false;
    bool has_bound = false;
    for (guint i = 0; i < count; i++) {
        is_enough[i] = overview_is_nearly_all(number_at(course, i));
        has_any |= is_enough[i];
        has_bound |=
            overview_cell(course->overview->samples, course->column, row_at(course, i)).marks & MARKS_LOWER_BOUND;
    }
    if (!has_any && has_bound)
        return;

    g_string_append(course->out.text, has_any ? "; at least 99" NO_BREAK "%" : "; never 99" NO_BREAK "%");
    if (has_any)
        series_append_places(&course->out, is_enough);
}

/* ---- lines ---- */

/* A best value between the ends comes first.  Returns false if no row has a number. */
static bool append_values(Course *course, bool names_best_end)
{
    guint first = 0;
    guint end = course->out.series->rows->len;
    g_autofree bool *is_equal = g_new0(bool, end);
    g_autofree bool *is_tied = g_new0(bool, end);
    while (first < end && !isfinite(number_at(course, first)))
        first++;
    while (first < end && !isfinite(number_at(course, end - 1)))
        end--;

    Best best = best_of(course, first, end - 1, is_equal, is_tied);
    bool has_best = best.first >= 0, turns = has_best && best.is_inside;
    if (turns) {
        append_best(course, &best);
        g_string_append(course->out.text, "; ");
    }

    /* The doubt about the best value covers an end that is tied with it. */
    bool has_tied_end = has_best && (is_tied[first] || is_tied[end - 1]);
    if (first < end && append_ends(course, first, end - 1, has_tied_end, turns) && !(has_tied_end && names_best_end))
        doubt(course, "the change", NULL);
    if (first < end)
        append_stream(course, first, end - 1);
    if (has_best && !turns && names_best_end)
        append_best(course, &best);
    if (has_best && best.passes_over_some)
        append_failing(course);

    append_gaps(course);
    return first < end;
}

static char *course_text(Course course, bool has_border)
{
    const Overview *overview = course.overview;
    const OverviewColumn *column = course.column;
    bool has_numbers = append_values(&course, true);
    if (overview->study->axis_is_design && column_is_success(column) && !overview->goals)
        append_first_enough(&course);
    if (has_border && has_numbers)
        append_border(&course);

    /* The lines on a goal have said it. */
    if (!overview->goals)
        series_append_overload(&course.out, 0, course.out.series->rows->len);
    return g_string_free(course.out.text, FALSE);
}

char *course_in_brief(const Overview *overview, const OverviewColumn *column, const RowId *quoted, Doubts *doubts)
{
    const Series *series = overview->study->series->pdata[0];
    Course course = { overview, column, { overview->study, series, g_string_new(""), true }, doubts };
    (void)append_values(&course, false);

    for (guint i = 1; quoted && i + 1 < series->rows->len; i++)
        if (row_at(&course, i).point == quoted->point &&
            isfinite(number_at(&course, i - 1) + number_at(&course, i) + number_at(&course, i + 1)))
            append_end(&course, ";", i, 0);
    return g_string_free(course.out.text, FALSE);
}

static bool series_changes(const Course *course)
{
    const double notable_factor = 1.1, notable_share = 0.01;
    guint least = 0, most = 0;
    for (guint i = 1; i < course->out.series->rows->len; i++) {
        least = number_at(course, i) < number_at(course, least) || isnan(number_at(course, least)) ? i : least;
        most = number_at(course, i) > number_at(course, most) || isnan(number_at(course, most)) ? i : most;
    }

    double low = number_at(course, least), high = number_at(course, most);
    bool is_notable = measure_is_share(course->column->metric) && course->column->kind != OVERVIEW_TIME
                          ? high - low >= notable_share
                          : high > notable_factor * low;
    return is_notable && (high > NOTABLE_RATIO * low || !change_may_be_chance(course, least, most));
}

bool course_changes(const Overview *overview, const OverviewColumn *column)
{
    const Study *study = overview->study;
    for (guint s = 0; s < study->series->len; s++)
        if (series_changes(&(Course){ overview, column, { study, study->series->pdata[s], NULL, true }, NULL }))
            return true;
    return false;
}

void course_add(Document *document, const Overview *overview, const OverviewColumn *column, Doubts *doubts)
{
    const Study *study = overview->study;
    g_autofree char *subject = answer_subject_name(overview, column);
    g_autofree char *range = study->axis ? study_axis_range(study) : NULL;
    g_autofree char *topic = g_strconcat(subject, range ? ", by " : NULL, range, NULL);
    g_autofree char *title = g_strconcat(topic, is_ratio_of_window(column) ? ", in the " : NULL,
                                         headline_window_words(overview->samples), NULL);
    g_autofree char *lead = lead_sentence(overview, column);

    if (study->axis && lead && study->series->len > MAX_SERIES) {
        document_lead_in(document, "%s:", title);
        document_item(document, NULL, lead);
        return;
    }

    bool has_border = !study->axis_is_design && column_is_success(column) && !overview->goals &&
                      overview_crosses_level(overview, column);
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
    FOR_POINTERS (const Series, series, study->series) {
        g_ptr_array_add(
            texts, study->axis
                       ? course_text((Course){ overview, column, { study, series, g_string_new(""), false }, doubts },
                                     has_border)
                       : answer_value(overview, column, series_row(series, 0)));
    }

    study_add_lines(document, study, title, texts);
    if (lead)
        document_item(document, NULL, lead);
}
