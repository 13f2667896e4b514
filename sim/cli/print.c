/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/print.h"

#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "cli/warnings.h"
#include "core/error.h"
#include "core/error_pass.h"
#include "core/strv.h"
#include "core/suggest.h"
#include "experiment/workers/ranks.h"
#include "report/answer/answer.h"
#include "report/export.h"
#include "report/format/layout.h"
#include "report/stored/look_up.h"
#include "report/stored/unmeasured.h"
#include "report/summary/listing.h"
#include "report/stored/settings.h"
#include "report/summary/blocks.h"
#include "report/goal/sentences.h"
#include "report/goal/violation.h"
#include "scenario/ini.h"
#include "scenario/metrics.h"

char **overrides_new(const char *first, char *const *sets, const char *seed, const char *replications)
{
    GPtrArray *list = g_ptr_array_new();
    if (first) g_ptr_array_add(list, g_strdup(first));
    for (char *const *set = sets; set && *set; set++) g_ptr_array_add(list, g_strdup(*set));
    if (seed) g_ptr_array_add(list, g_strconcat("scenario.seed=", seed, NULL));
    if (replications) g_ptr_array_add(list, g_strconcat("scenario.replications=", replications, NULL));

    /* The results store one value in each line. */
    for (guint i = 0; i < list->len; i++) g_strdelimit(list->pdata[i], "\n", ' ');
    g_ptr_array_add(list, NULL);
    return (char **)g_ptr_array_free(list, FALSE);
}

bool option_count(const char *option, const char *text, unsigned least, unsigned most, unsigned *count, GError **error)
{
    uint64_t number = 0;
    if (!text) return true;
    if (!parse_count(text, &number, NULL) || number < least || number > most)
        return error_set(error, SIM_ERROR_RANGE, "%s: '%s' is out of range; use %u to %u", option, text, least, most);
    *count = (unsigned)number;
    return true;
}

bool is_results(const char *path)
{
    char head[16] = "";
    if (g_file_test(path, G_FILE_TEST_IS_DIR)) return true;
    FILE *file = g_file_test(path, G_FILE_TEST_IS_REGULAR) ? fopen(path, "rb") : NULL;
    size_t got = file ? fread(head, 1, sizeof head, file) : 0;
    if (file) fclose(file);
    return got == sizeof head && memcmp(head, "SQLite format 3", sizeof head) == 0;
}

/* True if the scenario has the [failure] section that a metric such as failure_NAME_links is about. */
static bool has_failure_of(const Samples *samples, const char *metric)
{
    const GPtrArray *sections = settings_shared(samples, NULL)->sections;
    for (guint i = 0; i < sections->len; i++) {
        g_autofree char *prefix = g_strconcat(((const Section *)sections->pdata[i])->title, "_", NULL);
        if (g_str_has_prefix(metric, g_strdelimit(prefix, " -", '_'))) return true;
    }
    return false;
}

/* True if the name is that of a metric, and the results have the group or other part that it is about. */
static bool could_have(const Samples *samples, const char *name)
{
    const char *part = strchr(name, '[');
    bool known = !part;
    for (guint m = 0; !known && m < samples->metrics->len; m++)
        known = g_str_has_suffix(samples_metric(samples, m), part);
    return known && metric_find(name) && (!g_str_has_prefix(name, "failure_") || has_failure_of(samples, name));
}

/* Returns the names that --metric has given, one by one.  Free them with g_strfreev(). */
static char **asked_names(const Samples *samples, const PrintOrder *order)
{
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    for (char *const *value = order->metrics; value && *value; value++) {
        if (!strchr(*value, ',') || samples_find(samples->metrics, *value) >= 0) {
            g_strv_builder_add(names, *value);
            continue;
        }

        g_auto(GStrv) items = parse_list(*value);
        strv_builder_add_all(names, items);
    }

    return g_strv_builder_end(names);
}

static bool asks_for_all(const Samples *samples, const PrintOrder *order)
{
    g_auto(GStrv) names = asked_names(samples, order);
    return order->all || g_strv_contains((const char *const *)names, "all");
}

static void note_missing_metric(const Samples *samples, const char *name)
{
    g_autofree char *message = unmeasured_message(samples, name);
    g_printerr("note: --metric: %s\n", message);
}

GArray *print_metrics(Samples *samples, const PrintOrder *order, GError **error)
{
    bool all = asks_for_all(samples, order);
    if (!all && !order->metrics) return choice_key_metrics(samples);
    g_autoptr(GArray) chosen = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint m = 0; all && m < samples->metrics->len; m++)
        if (!metric_is_of_machine(samples_metric(samples, m))) g_array_append_val(chosen, m);

    g_auto(GStrv) names = asked_names(samples, order);
    for (char **name = names; !all && *name; name++)
        samples_add_zeros(samples, *name); /* before the empty ones, which must come last */

    for (char **name = names; !all && *name; name++) {
        if (look_up_metric(samples, *name, chosen)) continue;
        if (could_have(samples, *name)) {
            guint empty = samples_add_empty(samples, *name);
            g_array_append_val(chosen, empty);
            if (!samples_has_value(samples, *name))
                note_missing_metric(samples, *name);
            continue;
        }
        g_autofree char *hint = metric_hint(*name, samples->metrics);
        return error_set(error, SIM_ERROR_UNKNOWN, "--metric: the results have no metric '%s'%s", *name, hint), NULL;
    }
    return g_steal_pointer(&chosen);
}

guint print_width(void)
{
    enum { NARROWEST = 60, WIDEST = 160 };
    struct winsize size = { 0 };
    if (!isatty(STDOUT_FILENO) || ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || !size.ws_col) return SCREEN_WIDTH;
    return CLAMP(size.ws_col, NARROWEST, WIDEST);
}

bool print_colored(void)
{
    const char *no_color = g_getenv("NO_COLOR"), *terminal = g_getenv("TERM");
    if (ranks_launched()) return false;
    return isatty(STDOUT_FILENO) && !(no_color && *no_color) && terminal && strcmp(terminal, "dumb") != 0;
}

void print_screen(const Document *document)
{
    g_autofree char *text = document_terminal(document, print_width(), print_colored());
    fputs(text, stdout);
}

void print_notes(const GPtrArray *notes, const char *subject)
{
    (void)fflush(stdout);
    for (guint i = 0; i < notes->len; i++)
        g_printerr("note: %s%s%s\n", subject ? subject : "", subject ? ": " : "", (char *)notes->pdata[i]);
}

static bool is_format(const PrintOrder *order, const char *format)
{
    return strcmp(order->format ? order->format : "table", format) == 0;
}

bool print_check(const PrintOrder *order, GError **error)
{
    static const char *const formats[] = { "table", "json", "csv", "markdown", "md", "latex", "tex", "none", NULL };
    if (!order->format || find_named(formats, sizeof *formats, "format", order->format, error)) return true;
    return error_prefix(error, "--format: ");
}

TableStyle print_style(const PrintOrder *order)
{
    if (is_format(order, "latex") || is_format(order, "tex"))
        return TABLE_LATEX;
    return is_format(order, "markdown") || is_format(order, "md") ? TABLE_MARKDOWN : TABLE_PLAIN;
}

/* The text can wait in a pager for any time, which must not hold up other commands. */
static void print_text(const char *text, const PrintOrder *order)
{
    if (order->lock)
        drawing_unlock(order->lock);
    fputs(text, stdout);
}

void print_document(Document *document, const PrintOrder *order, const Samples *samples, DocumentForm form)
{
    if (asks_for_all(samples, order))
        document_keep_whole(document);

    TableStyle style = print_style(order);
    if (style == TABLE_PLAIN) {
        g_autofree char *screen = document_terminal(document, print_width(), print_colored());
        print_text(screen, order);
        return;
    }

    DocumentFrame frame = { form, samples->title, samples->stem };
    g_autofree char *text = style == TABLE_LATEX ? document_latex(document, frame) : document_markdown(document, frame);
    print_text(text, order);
}

bool print_is_data(const PrintOrder *order) { return print_style(order) == TABLE_PLAIN && !is_format(order, "table"); }

void print_findings(const Samples *samples, const GArray *findings, const GArray *pooled, const Baseline *baseline,
                    const PrintOrder *order)
{
    if (is_format(order, "none")) return;

    bool is_csv = is_format(order, "csv");
    g_autofree char *text = is_csv ? export_findings_csv(samples, findings, pooled)
                                   : export_findings_json(samples, findings, pooled, baseline);
    print_text(text, order);
}

static bool print_data(Samples *samples, const Goals *goals, const PrintOrder *order, GError **error)
{
    bool every = !order->metrics || order->all;
    g_autoptr(GArray) chosen = every ? NULL : print_metrics(samples, order, error);
    if (!every && !chosen) return false;
    if (is_format(order, "none")) return true;

    g_autofree char *text =
        is_format(order, "json") ? export_json(samples, chosen, goals) : export_csv(samples, chosen);
    print_text(text, order);
    return true;
}

static bool print_listing(Samples *samples, const Goals *goals, const PrintOrder *order, GError **error)
{
    g_autoptr(GArray) chosen = print_metrics(samples, order, error);
    if (!chosen) return false;

    g_autoptr(Document) document = listing_document(samples, chosen, goals, asks_for_all(samples, order));
    print_document(document, order, samples, FORM_TEXT);
    return true;
}

static bool prints_summary(const PrintOrder *order)
{
    return !print_is_data(order) && !order->all && !order->metrics;
}

/* Prints the results.  This can add metrics to `samples`.  `goals` are the checked expectations, or NULL.  If a
 * metric is unknown, returns false and sets *error (SIM_ERROR_UNKNOWN). */
static bool print_results(Samples *samples, const Goals *goals, const PrintOrder *order, GError **error)
{
    if (prints_summary(order)) {
        /* Users' papers refer to the labels of the detailed tables. */
        bool has_details = order->details || print_style(order) != TABLE_PLAIN;
        g_autoptr(Summary) summary = has_details ? summary_new(samples) : summary_for_screen(samples, print_width());
        g_autoptr(Document) document = summary_document(summary, goals, order->results, order->files);
        print_document(document, order, samples, FORM_TEXT);
        warnings_print(summary->notices);
        return true;
    }

    if (!(print_is_data(order) ? print_data : print_listing)(samples, goals, order, error)) return false;
    warnings_of_results(samples);
    return true;
}

/* Tells the first violations of guarantees.  In a format for programs, they go to standard error. */
static void print_violations(Samples *samples, const Plan *plan, const Goals *goals, bool for_people)
{
    g_autoptr(GPtrArray) texts = violation_texts(samples, plan, goals);
    (void)fflush(stdout);
    for (guint i = 0; i < texts->len; i++) {
        g_autoptr(GString) lines = g_string_new("\n");
        layout_paragraph(lines, texts->pdata[i], print_width());
        g_autofree char *text = layout_print(lines->str, false);
        if (for_people) (void)fputs(text, stdout);
        else g_printerr("note: %s\n", (char *)texts->pdata[i]);
    }
}

bool print_judged(const Plan *plan, Samples *samples, const Goals *goals, const PrintOrder *order, GError **error)
{
    if (!print_results(samples, goals, order, error)) return false;
    print_violations(samples, plan, goals, is_format(order, "table"));
    if (!goals) return true;

    g_autoptr(GPtrArray) notes = goals_notes(goals);
    print_notes(notes, NULL);
    GError *broken = goals_error(goals, prints_summary(order));
    return !error_pass_on(&broken, error);
}
