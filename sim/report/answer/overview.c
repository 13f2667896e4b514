/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <string.h>

#include "report/layout.h"
#include "report/table.h"

enum { MOST_LINES = 24, LEAST_TABLE = 6, MOST_REMARKS = 2, WIDEST_TEXT = 100 };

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

/* Suggests commands that draw figures, write a report page, or compare the variants. */
static void write_commands(const Samples *samples, const OverviewScreen *screen, GString *out)
{
    bool plain = !strpbrk(screen->results, " '\"$`\\;&|<>()*?[]#~!");
    g_autofree char *results = plain ? g_strdup(screen->results) : g_shell_quote(screen->results);
    g_autofree char *clean = table_clean(results);
    g_string_append_printf(out, "Figures: banyan plot %s\n", clean);
    g_string_append_printf(out, "Page:    banyan report %s\n", clean);
    if (samples->variants->len > 1) g_string_append_printf(out, "Details: banyan compare %s\n", clean);
}

/* Formats the lines below the table: remarks, notes about the table, and suggested commands. */
static char *foot_text(const Samples *samples, const GArray *verdicts, const OverviewScreen *screen,
                       const char *omitted, guint subject)
{
    GString *out = g_string_new("");
    guint width = screen->width;
    g_autoptr(GPtrArray) remarks = remark_list(samples, subject);
    for (guint i = 0; i < MIN(remarks->len, MOST_REMARKS); i++) layout_paragraph(out, remarks->pdata[i], width);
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
    g_autofree char *omitted = g_strdup("");
    /* The table gets the remaining lines of the screen.  If the table omits rows, the text below it has a note about
     * them, which needs lines too.  So make the table a second time. */
    for (int i = 0; i < 2; i++) {
        g_autofree char *foot = foot_text(samples, verdicts, screen, omitted, subject);
        int room = MOST_LINES - (int)layout_lines(out->str) - (int)layout_lines(foot) - 1;
        g_free(omitted);
        TableRoom space = { screen->width, (guint)MAX(LEAST_TABLE, room) };
        g_autofree char *table = answer_table(samples, chosen, space, &omitted);
        if (i == 0 && *omitted) continue;
        g_autofree char *last = foot_text(samples, verdicts, screen, omitted, subject);
        g_string_append_printf(out, "%s\n%s", table, last);
        break;
    }
    return layout_print(out->str, screen->colored);
}
