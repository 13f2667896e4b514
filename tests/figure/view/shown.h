/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks what a figure shows for invented results (report/invented.h), without drawing it.
 *
 * The claims of a case have semicolons between them:
 *
 *     mean: 100*2 50 ?       all numbers in a column of the data, or all labels with this key; ? is any number
 *     xlog:                  there is no such label
 *     extremes: 0.7          the worst share of each curve, for the text of a report
 *     says 2 s               the figure, its caption or a note has these words; `omits` is the opposite
 *     draws 2 s              the figure itself has them, in one line
 *     warns 2 s              the caveats of its caption have them
 *     has 2 panels           so many rows of the layout have this kind
 *     fails with --update    there is no figure, and the message has these words; it is the only claim */
#pragma once
#include "figure/plot_parts.h"
#include "report/invented.h"

typedef struct {
    const char *name;
    const char *results; /* they begin with the keys of [plot] */
    const char *claims;
} FigureCase;

static inline void shown_append(GArray *numbers, const char *text)
{
    g_array_append_vals(numbers, &(double){ g_ascii_strtod(text, NULL) }, 1);
}

static inline GArray *shown_numbers(const PlotSheet *sheet, const char *name)
{
    GArray *numbers = g_array_new(FALSE, FALSE, sizeof(double));
    for (guint i = 0; g_str_equal(name, "extremes") && i < sheet->extremes->len; i++)
        g_array_append_val(numbers, g_array_index(sheet->extremes, PlotExtreme, i).share);

    g_auto(GStrv) rows = g_strsplit(sheet->data->str, "\n", -1);
    g_auto(GStrv) header = g_strsplit(rows[0], "\t", -1);
    guint column = 0;
    while (header[column] && !g_str_equal(header[column], name))
        column++;

    g_auto(GStrv) labels = g_strsplit(sheet->labels->str, "\n", -1);
    for (char **line = header[column] ? rows + 1 : labels; *line; line++) {
        g_auto(GStrv) cells = g_strsplit(*line, "\t", -1);
        if (header[column] && g_strv_length(cells) > column)
            shown_append(numbers, cells[column]);
        else if (g_strcmp0(cells[0], name) == 0)
            shown_append(numbers, cells[3]);
    }
    return numbers;
}

static inline bool shown_has_numbers(const PlotSheet *sheet, const char *name, const char *list)
{
    g_autoptr(GArray) found = shown_numbers(sheet, name);
    g_autoptr(GArray) wanted = invent_values(list);
    g_autoptr(GString) message = g_string_new(name);
    bool agree = found->len == wanted->len;
    for (guint i = 0; i < found->len; i++) {
        double number = g_array_index(found, double, i);
        double right = agree ? g_array_index(wanted, Sample, i).value : NAN;
        agree &= isnan(right) || fabs(number - right) <= 1e-4 * fabs(right) + 1e-9;
        g_string_append_printf(message, " %g", number);
    }

    if (!agree)
        g_test_message("found %s", message->str);
    return agree;
}

static inline bool shown_contains(const char *text, const char *words)
{
    g_autoptr(GString) plain = g_string_new(text);
    g_string_replace(plain, "\u00a0", " ", 0);
    return strstr(plain->str, words) != NULL;
}

static inline bool shown_says(const PlotSheet *sheet, const char *words)
{
    g_autoptr(GString) all = g_string_new("");
    g_string_printf(all, "%s %s %s %s %s %s", sheet->key->str, sheet->statistics->str, sheet->caveats->str,
                    sheet->warnings->str, sheet->omitted->str, sheet->layout->str);
    for (guint i = 0; i < sheet->advice->len; i++)
        g_string_append(all, sheet->advice->pdata[i]);
    return shown_contains(all->str, words);
}

static inline guint shown_count(const PlotSheet *sheet, const char *kind)
{
    g_autofree char *start = g_strconcat("\n", kind, "\t", NULL);
    g_auto(GStrv) pieces = g_strsplit(sheet->layout->str, start, -1);
    return g_strv_length(pieces) - 1;
}

static inline bool shown_holds(const PlotSheet *sheet, const char *claim)
{
    g_auto(GStrv) part = NULL;
    if (invent_match("(says|omits) (.*)", claim, &part))
        return shown_says(sheet, part[2]) == g_str_equal(part[1], "says");
    if (invent_match("draws (.*)", claim, &part))
        return shown_contains(sheet->layout->str, part[1]);
    if (invent_match("warns (.*)", claim, &part))
        return shown_contains(sheet->caveats->str, part[1]);
    if (invent_match("has (\\d+) (\\w+?)s?$", claim, &part))
        return shown_count(sheet, part[2]) == g_ascii_strtoull(part[1], NULL, 10);

    return invent_match("(.*):(.*)", claim, &part) && shown_has_numbers(sheet, part[1], part[2]);
}

static inline void shown_check(gconstpointer data)
{
    const FigureCase *figure = data;
    g_autofree char *results = g_strconcat("[plot p];", figure->results, NULL);
    g_autoptr(Samples) samples = invent(results);
    g_autoptr(GPtrArray) requests = g_ptr_array_new_with_free_func(g_free);
    plot_choice_asked(requests, samples);

    const PlotAsk *ask = requests->pdata[0];
    g_autoptr(PlotSheet) sheet = ask->fault ? NULL : plot_parts(samples, ask);
    if (!sheet || samples->error) {
        const char *message = samples->error ? samples->error->message : ask->fault;
        g_test_message("not drawn: %s", message);

        g_auto(GStrv) part = NULL;
        if (!message || !invent_match("fails with (.*)", figure->claims, &part) || !strstr(message, part[1]))
            g_test_fail();
        return;
    }

    g_auto(GStrv) claims = g_strsplit(figure->claims, "; ", -1);
    for (char **claim = claims; *claim; claim++) {
        if (!shown_holds(sheet, *claim)) {
            g_test_message("not true: %s", *claim);
            g_test_fail();
        }
    }
}

static inline void shown_add(const char *group, const FigureCase *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        g_autofree char *path = g_strdup_printf("/%s/%s", group, cases[i].name);
        g_test_add_data_func(path, &cases[i], shown_check);
    }
}

#define ADD_FIGURES(cases) shown_add(#cases, cases, G_N_ELEMENTS(cases))
