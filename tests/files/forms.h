/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a table in a random form that a person, a spreadsheet, pandas, R or a web page would give it. */
#pragma once
#include <glib.h>
#include <stdbool.h>
#include <string.h>

enum { ROWS_MOST = 16, COLUMNS_MOST = 8 };

/* A cell is a text, a number ("#1200.5"), a number with a unit ("#5 ms"), or missing ("").  Row 0 has the titles. */
typedef struct {
    int rows, columns;
    char cells[ROWS_MOST][COLUMNS_MOST][40];
    bool matrix; /* the titles are labels; the columns keep their order, but the rows need not */
} Data;

typedef struct {
    GRand *random;
    char separator; /* | is Markdown */
    bool quotes, commas, thousands, padded, trailing, index, margin;
    const char *line_end, *missing;
    int title_case;
} Form;

static bool chance(GRand *random, int one_in)
{
    return g_rand_int_range(random, 0, one_in) == 0;
}
#define PICK(random, list) (list)[g_rand_int_range(random, 0, G_N_ELEMENTS(list))]

static void spell_number(const Form *form, const char *number, GString *out)
{
    size_t whole = strspn(number, "-0123456789");
    for (size_t i = 0; i < whole; i++) {
        if (form->thousands && i && (whole - i) % 3 == 0 && number[i - 1] != '-')
            g_string_append_c(out, form->commas ? '.' : ',');
        g_string_append_c(out, number[i]);
    }
    for (const char *p = number + whole; *p; p++)
        if (*p == ' ' && chance(form->random, 3))
            g_string_append(out, chance(form->random, 2) ? "\xc2\xa0" : "");
        else
            g_string_append_c(out, *p == '.' && form->commas ? ',' : *p);
}

static void put_cell(const Form *form, const char *cell, bool title, bool last, GString *out)
{
    g_autoptr(GString) text = g_string_new(NULL);
    if (*cell == '#')
        spell_number(form, cell + 1, text);
    else
        g_string_append(text, *cell || title ? cell : form->missing);
    if (title && form->title_case == 1)
        g_string_ascii_up(text);
    if (title && form->title_case == 2)
        *text->str = g_ascii_toupper(*text->str);
    if (g_ascii_isalpha(*cell) && chance(form->random, 12))
        g_string_append(text, "\xc2\xa0");
    bool quoted = form->separator != '|' && (form->quotes || strchr(text->str, form->separator));
    g_string_append_printf(out, quoted ? "\"%s\"" : "%s", text->str);
    if (!last || form->trailing || form->separator == '|')
        g_string_append_c(out, form->separator);
    if (!last && form->padded)
        g_string_append_c(out, ' ');
}

/* Appends a line that has only `text`, with the separators of the table as a spreadsheet writes them. */
static void put_remark(const Form *form, const char *text, int columns, GString *out)
{
    g_string_append(out, text);
    for (int c = 1; form->separator != '|' && c < columns; c++)
        g_string_append_c(out, form->separator);
    g_string_append(out, form->line_end);
}

static void shuffle(GRand *random, int *list, int count)
{
    for (int i = count - 1; i > 0; i--) {
        int k = g_rand_int_range(random, 0, i + 1), kept = list[i];
        list[i] = list[k];
        list[k] = kept;
    }
}

static void put_table(const Form *form, const Data *data, GString *out)
{
    int columns[COLUMNS_MOST], rows[ROWS_MOST], width = data->columns + form->index + form->margin + form->trailing;
    for (int i = 0; i < COLUMNS_MOST; i++)
        columns[i] = i;
    for (int i = 0; i < ROWS_MOST; i++)
        rows[i] = i;
    if (data->matrix)
        shuffle(form->random, rows + 1, data->rows - 1);
    else
        shuffle(form->random, columns, data->columns);
    if (chance(form->random, 4))
        put_remark(form, "Measurements of our network", width, out);
    if (chance(form->random, 4))
        put_remark(form, "", width, out);
    for (int r = 0; r < data->rows; r++) {
        g_autofree char *number = r ? g_strdup_printf("%d", r - 1) : g_strdup("");
        if (form->separator == '|' || form->margin)
            g_string_append_c(out, form->separator);
        if (form->index)
            put_cell(form, number, true, false, out);
        for (int c = 0; c < data->columns; c++)
            put_cell(form, data->cells[rows[r]][columns[c]], !r && !data->matrix, c + 1 == data->columns, out);
        g_string_append(out, form->line_end);
        if (!r && form->separator == '|')
            g_string_append_printf(out, "|---|--:|%s", form->line_end);
        else if (chance(form->random, 10))
            put_remark(form, "", width, out);
    }
    if (chance(form->random, 6))
        put_remark(form, "Source: our own measurements", width, out);
}

static void put_json(GRand *random, const Data *data, GString *out)
{
    bool lines = !data->matrix && chance(random, 2);
    g_string_append(out, lines ? "" : data->matrix ? "{" : "[");
    for (int r = 1; r < data->rows; r++) {
        if (data->matrix)
            g_string_append_printf(out, "\"%s\": ", data->cells[r][0]);
        for (int c = data->matrix; c < data->columns; c++) {
            const char *cell = data->cells[r][c];
            g_string_append_printf(out, "%s\"%s\": ", c > data->matrix ? ", " : "{", data->cells[0][c]);
            if (!*cell)
                g_string_append(out, chance(random, 2) ? "null" : "NaN");
            else
                g_string_append_printf(out, *cell == '#' && !strchr(cell, ' ') ? "%s" : "\"%s\"",
                                       cell + (*cell == '#'));
        }
        g_string_append(out, lines || r + 1 == data->rows ? "}\n" : "},\n");
    }
    g_string_append(out, lines ? "" : data->matrix ? "}" : "]");
}

/* Returns the bytes of the table in a random form, and sets *shown to its text.  Free both. */
static GBytes *random_form(GRand *random, const Data *data, char **shown)
{
    static const char separators[] = { ',', ',', ';', '\t', '|' };
    static const char *const line_ends[] = { "\n", "\n", "\r\n", "\r" }, *const missing[] = { "", "N/A", "–", "-",
                                                                                              "NaN" };
    Form form = { .random = random };
    form.separator = PICK(random, separators);
    form.line_end = PICK(random, line_ends);
    form.missing = PICK(random, missing);
    form.title_case = g_rand_int_range(random, 0, 3);
    bool *const options[] = { &form.quotes, &form.commas, &form.thousands, &form.padded, &form.trailing, &form.index };
    for (size_t i = 0; i < G_N_ELEMENTS(options); i++)
        *options[i] = chance(random, 3);
    form.margin = chance(random, 8);
    GString *text = g_string_new(chance(random, 3) ? "\xef\xbb\xbf" : "");
    if (chance(random, 8))
        put_json(random, data, text);
    else
        put_table(&form, data, text);
    GBytes *bytes = g_bytes_new(text->str, text->len);
    *shown = g_string_free(text, FALSE);
    return bytes;
}
