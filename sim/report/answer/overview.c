/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/caution.h"
#include "report/caveat.h"
#include "report/layout.h"
#include "report/plugins.h"
#include "report/table.h"

enum { LONGEST_REMARKS = 7 };           /* after so many lines, further caveats are left to --all */
enum { MOST_LINES = 24, LEAST_TABLE = 6, SMALLEST_TABLE = 4, MOST_REMARKS = CAUTIONS_SHOWN, WIDEST_TEXT = 100 };

typedef struct {
    TableOrder order;
    const GArray *verdicts;
    const char *results;
    const char *head;           /* the title and the sentences */
    const GPtrArray *remarks;
} Overview;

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
static void write_commands(const Samples *samples, const char *results, GString *out)
{
    g_autofree char *path = layout_shell_path(results), *plugins = plugin_options_here(samples->db);
    g_autofree char *clean = g_strconcat(path, plugins, NULL);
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
static char *foot_text(const Overview *overview, const AnswerTable *table, const char *remarks)
{
    const Samples *samples = overview->order.samples;
    GString *out = g_string_new(remarks);
    guint width = overview->order.width;
    g_autofree char *tables = g_strconcat(table->text, table->more, NULL);
    layout_paragraph(out, dash_note(samples, tables), width);
    layout_paragraph(out, table->omitted, width);
    if (samples->replications > 1) {
        g_autofree char *mean = g_strdup_printf(
            "Mean of %u runs with its 95" NO_BREAK "%% confidence interval, unless that is narrow.",
            samples->replications);
        layout_paragraph(out, mean, width);
    }
    g_autofree char *expectations = remark_expectations(overview->verdicts);
    layout_paragraph(out, expectations, width);
    write_commands(samples, overview->results, out);
    return g_string_free(out, FALSE);
}

/* Formats the caveats of the first `shown` metrics, and the most important remarks. */
static char *remarks_text(const Overview *overview, guint shown)
{
    const GPtrArray *remarks = overview->remarks;
    guint width = overview->order.width;
    GString *out = g_string_new("");
    for (guint i = 0; i < MIN(remarks->len, MOST_REMARKS); i++) layout_paragraph(out, remarks->pdata[i], width);
    g_autoptr(GArray) printed = g_array_new(FALSE, FALSE, sizeof(guint));
    g_array_append_vals(printed, overview->order.chosen->data, shown);
    g_auto(GStrv) caveats = caveat_list(overview->order.samples, printed);
    for (guint i = 0; caveats[i] && (i == 0 || layout_lines(out->str) < LONGEST_REMARKS); i++)
        layout_paragraph(out, caveats[i], width);
    return g_string_free(out, FALSE);
}

/* Removes suggested commands while the text has more than `most` lines, because warnings matter more. */
static void shorten(GString *out, guint most)
{
    static const char *const starts[] = { "\nPage:    banyan ", "\nDetails: banyan ", "\nFigures: banyan " };
    for (size_t i = 0; i < G_N_ELEMENTS(starts) && layout_lines(out->str) > most; i++) {
        const char *line = g_strrstr(out->str, starts[i]);
        if (line) g_string_erase(out, line - out->str, (gssize)strcspn(line + 1, "\n") + 1);
    }
}

/* The whole text.  The further tables for the metrics of `answer` may make it longer than the screen. */
typedef struct {
    GString *text;
    bool fits;                  /* on the screen */
    bool has_commands;          /* it fits with all suggested commands */
} Screen;

static Screen screen_with(const Overview *overview, const AnswerTable *table, const char *remarks)
{
    g_autofree char *foot = foot_text(overview, table, remarks);
    guint most = MOST_LINES + layout_lines(table->more);
    Screen whole = { .text = g_string_new(overview->head) };
    g_string_append_printf(whole.text, "%s%s\n%s", table->text, table->more, foot);
    whole.has_commands = layout_lines(whole.text->str) <= most;
    shorten(whole.text, most);
    whole.fits = layout_lines(whole.text->str) <= most;
    return whole;
}

/* Returns the text with a table that lacks no row, or NULL if there is no room.  To make room, gives up suggested
 * commands, and then metrics, whose headings need lines. */
static char *with_all_rows(const Overview *overview)
{
    g_autoptr(GArray) fewer = g_array_copy((GArray *)overview->order.chosen);
    g_autoptr(GArray) asked = choice_answer(overview->order.samples);
    TableOrder order = overview->order;
    order.chosen = fewer;
    while (fewer->len >= asked->len && answer_contains(fewer, order.focus.subject)) {
        g_auto(AnswerTable) table = answer_table(&order, MOST_LINES);
        if (layout_lines(table.text) >= MOST_LINES) return NULL;
        g_autofree char *remarks = remarks_text(overview, table.shown);
        Screen whole = screen_with(overview, &table, remarks);
        char *text = g_string_free(whole.text, !whole.fits);
        if (text) return text;
        g_array_set_size(fewer, table.shown - 1);
    }
    return NULL;
}

/* Shortens the table until it fits on the screen with all lines below it; a short table wins over the commands. */
static char *fitted_text(const Overview *overview)
{
    g_auto(AnswerTable) longest = answer_table(&overview->order, MOST_LINES);
    g_autofree char *remarks = remarks_text(overview, longest.shown);
    guint used = layout_lines(overview->head) + layout_lines(remarks) + 1;
    for (guint lines = MAX(MOST_LINES, used + LEAST_TABLE) - used; ; lines--) {
        g_auto(AnswerTable) table = answer_table(&overview->order, lines);
        Screen whole = screen_with(overview, &table, remarks);
        g_autofree char *text = g_string_free(whole.text, FALSE);
        if ((lines > LEAST_TABLE && !whole.has_commands) || (lines > SMALLEST_TABLE && !whole.fits)) continue;
        char *complete = table.lacks_rows || !whole.fits ? with_all_rows(overview) : NULL;
        return complete ? complete : g_steal_pointer(&text);
    }
}

/* Without `answer`, removes the metrics before the subject if they leave it no room in the table. */
static void make_room_for_subject(const TableOrder *order, GArray *chosen)
{
    g_autoptr(GArray) asked = choice_answer(order->samples);
    g_auto(AnswerTable) table = answer_table(order, MOST_LINES);
    guint place = 0;
    while (g_array_index(chosen, guint, place) != order->focus.subject) place++;
    if (!asked->len && table.shown <= place) g_array_remove_range(chosen, 0, place);
}

char *overview_text(const Samples *samples, const GArray *verdicts, const OverviewScreen *screen)
{
    g_autoptr(GArray) chosen = choice_key_metrics(samples), quoted = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GString) head = g_string_new("");
    write_title(samples, screen->width, head);
    if (!chosen->len) {
        g_string_append(head, "No run has a result.\n");
        return layout_print(head->str, screen->colored);
    }
    choice_add_copies(samples, chosen);
    AnswerFocus focus = answer_focus(samples, chosen);
    g_autofree char *answer = answer_quoting(samples, chosen, &focus, quoted);
    layout_paragraph(head, answer, MIN(screen->width, WIDEST_TEXT));
    g_string_append_c(head, '\n');
    g_autoptr(GPtrArray) remarks = remark_list(samples, focus.subject);
    Overview overview = { { samples, chosen, focus, quoted, screen->width }, verdicts, screen->results, head->str,
                          remarks };
    make_room_for_subject(&overview.order, chosen);
    g_autofree char *text = fitted_text(&overview);
    return layout_print(text, screen->colored);
}
