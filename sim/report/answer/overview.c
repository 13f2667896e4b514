/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/caution.h"
#include "report/caveat.h"
#include "report/layout.h"
#include "report/table.h"

enum { LONGEST_REMARKS = 7 };           /* after so many lines, further caveats are left to --all */
enum { MOST_LINES = 24, LEAST_TABLE = 6, SMALLEST_TABLE = 4, MOST_REMARKS = CAUTIONS_SHOWN, WIDEST_TEXT = 100 };

/* Writes the title, with the number of runs at the right end of its first line. */
static void write_title(const Samples *samples, guint width, GString *out)
{
    guint count = samples->replications * samples->variants->len * samples->points->len;
    g_autofree char *number = measure_count(count), *title = table_clean(samples->title);
    g_autofree char *runs = g_strconcat(number, count == 1 ? " run" : " runs", NULL);
    guint room = width - (guint)strlen(runs);
    g_autoptr(GPtrArray) lines = layout_wrap(title, room - 3);
    for (guint i = 0; i < lines->len; i++) {
        g_autofree char *line = layout_bold(lines->pdata[i]);
        g_string_append(out, line);
        if (i == 0) g_string_append_printf(out, "%*s%s", (int)(room - layout_width(line)), "", runs);
        g_string_append_c(out, '\n');
    }
    g_string_append_c(out, '\n');
}

/* Suggests commands that draw figures, write a report page, compare the variants, or explain misses. */
static void write_commands(const Samples *samples, const OverviewScreen *screen, GString *out)
{
    g_autofree char *clean = layout_shell_path(screen->results);
    g_string_append_printf(out, "Figures: banyan plot %s\n", clean);
    g_string_append_printf(out, "Page:    banyan report %s\n", clean);
    if (samples->variants->len > 1) g_string_append_printf(out, "Details: banyan compare %s\n", clean);
    int reached = samples_find(samples->metrics, "delivery_ratio");
    double least = NAN, most;
    if (reached >= 0) samples_extremes(samples, (guint)reached, &least, &most);
    if (least < 1) g_string_append_printf(out, "Misses:  banyan why %s\n", clean);
}

/* Explains the dashes in the table, which stand for missing values.  Returns "" if there are none. */
static const char *dash_note(const Samples *samples, const char *table)
{
    if (exchange_applies(samples) || !strstr(table, " –")) return "";
    int recovered = samples_find(samples->metrics, "recovered_share");
    double least = NAN, most;
    if (recovered >= 0) samples_extremes(samples, (guint)recovered, &least, &most);
    if (least == 0 && strstr(table, "recover"))
        return "\"–\" means no recovery: no run reached 99" NO_BREAK "% of the nodes again.";
    return "\"–\" means that no run has a value.";
}

/* Formats the lines below the table: remarks, notes about the table, and suggested commands. */
static char *foot_text(const Samples *samples, const GArray *verdicts, const OverviewScreen *screen,
                       const char *table, const char *omitted, const char *remarks)
{
    GString *out = g_string_new(remarks);
    guint width = screen->width;
    layout_paragraph(out, dash_note(samples, table), width);
    layout_paragraph(out, omitted, width);
    if (samples->replications > 1) {
        g_autofree char *mean = g_strdup_printf(
            "Mean of %u runs, ± 95" NO_BREAK "%% confidence interval (left out below 5" NO_BREAK "%%).",
            samples->replications);
        layout_paragraph(out, mean, width);
    }
    g_autofree char *expectations = remark_expectations(verdicts);
    layout_paragraph(out, expectations, width);
    write_commands(samples, screen, out);
    return g_string_free(out, FALSE);
}

/* Formats the caveats of the first `shown` metrics, and the most important remarks. */
static char *remarks_text(const Samples *samples, const GArray *chosen, guint shown, guint width)
{
    GString *out = g_string_new("");
    g_autoptr(GPtrArray) remarks = remark_list(samples, answer_subject(samples, chosen));
    for (guint i = 0; i < MIN(remarks->len, MOST_REMARKS); i++) layout_paragraph(out, remarks->pdata[i], width);
    g_autoptr(GArray) printed = g_array_new(FALSE, FALSE, sizeof(guint));
    g_auto(GStrv) caveats = caveat_list(samples, g_array_append_vals(printed, chosen->data, shown));
    for (guint i = 0; caveats[i] && (i == 0 || layout_lines(out->str) < LONGEST_REMARKS); i++)
        layout_paragraph(out, caveats[i], width);
    return g_string_free(out, FALSE);
}

/* Removes suggested commands while the text is too long, because warnings matter more. */
static void shorten(GString *out)
{
    static const char *const starts[] = { "\nPage:    banyan ", "\nDetails: banyan ", "\nFigures: banyan " };
    for (size_t i = 0; i < G_N_ELEMENTS(starts) && layout_lines(out->str) > MOST_LINES; i++) {
        const char *line = g_strrstr(out->str, starts[i]);
        if (line) g_string_erase(out, line - out->str, (gssize)strcspn(line + 1, "\n") + 1);
    }
}

/* Returns the whole text with a table that has a row or column for each variant, or NULL if there is no room.  To make
 * room, gives up suggested commands, and then metrics, whose headings need lines. */
static char *with_all_variants(const Samples *samples, const GArray *verdicts, const OverviewScreen *screen,
                               const GArray *chosen, const char *head)
{
    g_autoptr(GArray) fewer = g_array_copy((GArray *)chosen);
    guint subject = answer_subject(samples, chosen), shown;
    for (; samples->variants->len < MOST_LINES && answer_contains(fewer, subject); g_array_set_size(fewer, shown - 1)) {
        g_autofree char *omitted = NULL;
        g_autofree char *table = answer_table(samples, fewer, (TableRoom){ screen->width, MOST_LINES }, &omitted, &shown);
        g_autofree char *remarks = remarks_text(samples, chosen, shown, screen->width);
        g_autofree char *foot = foot_text(samples, verdicts, screen, table, omitted, remarks);
        g_autoptr(GString) all = g_string_new(head);
        g_string_append_printf(all, "%s\n%s", table, foot);
        shorten(all);
        if (layout_lines(all->str) <= MOST_LINES) return layout_print(all->str, screen->colored);
    }
    return NULL;
}

char *overview_text(const Samples *samples, const GArray *verdicts, const OverviewScreen *screen)
{
    g_autoptr(GArray) chosen = choice_key_metrics(samples);
    g_autoptr(GString) out = g_string_new("");
    write_title(samples, screen->width, out);
    if (!chosen->len) {
        g_string_append(out, "No run has a result.\n");
        return layout_print(out->str, screen->colored);
    }
    g_autofree char *answer = answer_text(samples, chosen);
    layout_paragraph(out, answer, MIN(screen->width, WIDEST_TEXT));
    g_string_append_c(out, '\n');
    guint shown;
    g_autoptr(GArray) asked = choice_answer(samples);
    g_autofree char *note = NULL;
    g_free(answer_table(samples, chosen, (TableRoom){ screen->width, MOST_LINES }, &note, &shown));
    shown = MAX(shown, MIN(asked->len, chosen->len));
    g_autofree char *remarks = remarks_text(samples, chosen, shown, screen->width);
    g_autofree char *shortest_foot = foot_text(samples, verdicts, screen, "", "", remarks);
    int left = MOST_LINES - (int)layout_lines(out->str) - 1;
    /* Notes about the table need lines, too.  Shorten the table until it fits on the screen together with them. */
    for (int lines = MAX(LEAST_TABLE, left - (int)layout_lines(shortest_foot)); ; lines--) {
        TableRoom room = { screen->width, (guint)lines };
        g_autofree char *omitted = NULL, *table = answer_table(samples, chosen, room, &omitted, &shown);
        g_autofree char *foot = foot_text(samples, verdicts, screen, table, omitted, remarks);
        if (lines > LEAST_TABLE && (int)(layout_lines(table) + layout_lines(foot)) > left) continue;
        g_autoptr(GString) all = g_string_new(out->str);
        g_string_append_printf(all, "%s\n%s", table, foot);
        shorten(all);
        if (lines > SMALLEST_TABLE && layout_lines(all->str) > MOST_LINES) continue;
        bool lacks = strstr(omitted, " more variant") || (*omitted && choice_size_key(samples) >= 0);
        char *complete = lacks ? with_all_variants(samples, verdicts, screen, chosen, out->str) : NULL;
        return complete ? complete : layout_print(all->str, screen->colored);
    }
}
