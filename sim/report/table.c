/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/table.h"

#include <string.h>

#include "report/layout.h"

struct Table {
    char *columns;
    GPtrArray *cells;           /* texts of the cells (char *), row by row */
};

Table *table_new(const char *columns)
{
    Table *table = g_new(Table, 1);
    *table = (Table){ g_strdup(columns), g_ptr_array_new_with_free_func(g_free) };
    return table;
}

void table_free(Table *table)
{
    g_free(table->columns);
    g_ptr_array_unref(table->cells);
    g_free(table);
}

char *table_clean(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *out = g_string_new("");
    for (const char *p = valid; *p; p = g_utf8_next_char(p)) {
        gunichar c = g_utf8_get_char(p);
        if (c == 0xa0) g_string_append_c(out, ' ');
        else if (g_unichar_isprint(c)) g_string_append_unichar(out, c);
        else g_string_append_c(out, '?');
    }
    return g_string_free(out, FALSE);
}

void table_add(Table *table, const char *text)
{
    g_ptr_array_add(table->cells, table_clean(text));
}

void table_take(Table *table, char *text)
{
    table_add(table, text);
    g_free(text);
}

void table_row(Table *table, ...)
{
    va_list texts;
    va_start(texts, table);
    for (const char *text; (text = va_arg(texts, const char *)); ) table_add(table, text);
    va_end(texts);
}

/* What to write for characters that have a special meaning in LaTeX, or that its default fonts lack. */
static const struct { const char *plain, *latex; } specials[] = {
    { "\\", "\\textbackslash{}" }, { "{", "\\{" }, { "}", "\\}" }, { "$", "\\$" }, { "&", "\\&" }, { "#", "\\#" },
    { "%", "\\%" }, { "_", "\\_" }, { "^", "\\textasciicircum{}" }, { "~", "\\textasciitilde{}" },
    { "<", "\\textless{}" }, { ">", "\\textgreater{}" }, { "|", "\\textbar{}" }, { "`", "\\textasciigrave{}" },
    { "\"", "{\\ttfamily\\symbol{34}}" }, { "±", "\\ensuremath{\\pm}" }, { "−", "\\ensuremath{-}" },
    { "×", "\\ensuremath{\\times}" }, { "→", "\\ensuremath{\\rightarrow}" }, { "≥", "\\ensuremath{\\geq}" },
    { "≤", "\\ensuremath{\\leq}" }, { "≠", "\\ensuremath{\\neq}" }, { "µ", "\\ensuremath{\\mu}" }, { "…", "\\ldots{}" },
    { "–", "--" },
};

static void append_latex(GString *out, const char *text)
{
    while (*text) {
        size_t i = 0;
        while (i < G_N_ELEMENTS(specials) && !g_str_has_prefix(text, specials[i].plain)) i++;
        const char *next = g_utf8_next_char(text);
        if (i < G_N_ELEMENTS(specials)) g_string_append(out, specials[i].latex);
        else g_string_append_len(out, text, next - text);
        text = next;
    }
}

/* Escapes all characters that Markdown could read as markup, HTML or a formula.  Also escapes a first character that
 * would begin a list, and web addresses, because some programs turn them into links. */
static void append_markdown(GString *out, const char *text)
{
    for (const char *c = text; *c; c++) {
        bool address = g_str_has_prefix(c, "://") || (c - text >= 3 && g_ascii_strncasecmp(c - 3, "www.", 4) == 0);
        bool special = strchr("\\`*_{}[]>#|~!@$", *c) || (c == text && strchr("+-=", *c));
        if (*c == '<') g_string_append(out, "&lt;");
        else if (*c == '&') g_string_append(out, "&amp;");
        else if (special || address) g_string_append_printf(out, "\\%c", *c);
        else g_string_append_c(out, *c);
    }
}

char *table_escape(const char *text, TableStyle style)
{
    g_autofree char *clean = table_clean(text);
    if (style == TABLE_HTML) return g_markup_escape_text(clean, -1);
    if (style == TABLE_PLAIN) return g_steal_pointer(&clean);
    GString *out = g_string_new("");
    if (style == TABLE_LATEX) append_latex(out, clean);
    else append_markdown(out, clean);
    return g_string_free(out, FALSE);
}

/* What each style writes before, between and after the cells of a row. */
static const struct { const char *before, *between, *after; } frames[] = {
    [TABLE_HTML] = { "<tr>", "", "</tr>\n" }, [TABLE_MARKDOWN] = { "| ", " | ", " |\n" },
    [TABLE_LATEX] = { "", " & ", " \\\\\n" }, [TABLE_PLAIN] = { "", "  ", "\n" },
};

/* Writes cell `i`.  In plain text, it gets the width of its column. */
static void write_cell(const Table *table, TableStyle style, guint i, guint width, GString *out)
{
    guint columns = (guint)strlen(table->columns);
    bool right = table->columns[i % columns] == 'r';
    const char *tag = i < columns ? "th" : "td";
    g_autofree char *text = table_escape(table->cells->pdata[i], style);
    if (style == TABLE_PLAIN) layout_pad(out, text, width, !right);
    else if (style == TABLE_HTML)
        g_string_append_printf(out, "<%s%s>%s</%s>", tag, right ? " class=\"r\"" : "", text, tag);
    else g_string_append(out, text);
}

/* Writes the line between the headings and the other rows, if the style has such a line. */
static void write_rule(const Table *table, TableStyle style, GString *out)
{
    if (style == TABLE_LATEX) g_string_append(out, "\\hline\n");
    if (style != TABLE_MARKDOWN) return;
    for (const char *c = table->columns; *c; c++) g_string_append(out, *c == 'r' ? "| ---: " : "| --- ");
    g_string_append(out, "|\n");
}

void table_end(Table *table, TableStyle style, GString *out)
{
    guint columns = (guint)strlen(table->columns);
    g_assert(table->cells->len % columns == 0);
    g_autofree guint *widths = g_new0(guint, columns);
    for (guint i = 0; i < table->cells->len; i++)
        widths[i % columns] = MAX(widths[i % columns], layout_width(table->cells->pdata[i]));
    if (style == TABLE_HTML) g_string_append(out, "<div class=\"scroll\"><table>\n");
    if (style == TABLE_LATEX) g_string_append_printf(out, "\\begin{tabular}{%s}\n\\hline\n", table->columns);
    for (guint i = 0; i < table->cells->len; i++) {
        g_string_append(out, i % columns ? frames[style].between : frames[style].before);
        write_cell(table, style, i, widths[i % columns], out);
        if (i % columns != columns - 1) continue;
        if (style == TABLE_PLAIN) layout_trim(out);
        g_string_append(out, frames[style].after);
        if (i == columns - 1) write_rule(table, style, out);
    }
    if (style == TABLE_HTML) g_string_append(out, "</table></div>\n");
    if (style == TABLE_LATEX) g_string_append(out, "\\hline\n\\end{tabular}\n");
    table_free(table);
}
