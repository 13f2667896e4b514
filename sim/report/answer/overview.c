/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/caution.h"
#include "report/layout.h"
#include "report/table.h"

enum { MOST_LINES = 24, LEAST_TABLE = 6, MOST_REMARKS = CAUTIONS_SHOWN, WIDEST_TEXT = 100 };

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
                       const char *table, const char *omitted, guint subject)
{
    GString *out = g_string_new("");
    guint width = screen->width;
    g_autoptr(GPtrArray) remarks = remark_list(samples, subject);
    for (guint i = 0; i < MIN(remarks->len, MOST_REMARKS); i++) layout_paragraph(out, remarks->pdata[i], width);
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
    guint subject = answer_subject(samples, chosen);
    g_autofree char *shortest_foot = foot_text(samples, verdicts, screen, "", "", subject);
    int left = MOST_LINES - (int)layout_lines(out->str) - 1;
    /* Notes about the table need lines, too.  Shorten the table until it fits on the screen together with them. */
    for (int lines = left - (int)layout_lines(shortest_foot); ; lines--) {
        TableRoom room = { screen->width, (guint)MAX(LEAST_TABLE, lines) };
        g_autofree char *omitted = NULL, *table = answer_table(samples, chosen, room, &omitted);
        g_autofree char *foot = foot_text(samples, verdicts, screen, table, omitted, subject);
        if (lines > LEAST_TABLE && (int)(layout_lines(table) + layout_lines(foot)) > left) continue;
        g_string_append_printf(out, "%s\n%s", table, foot);
        return layout_print(out->str, screen->colored);
    }
}
