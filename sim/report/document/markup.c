/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Running text in Markdown, LaTeX and HTML. */
#include "report/document/document_private.h"

void markup_append(GString *out, TableStyle style, const char *before, const char *text, const char *after)
{
    g_autofree char *safe = table_markup(text, style);
    g_string_append_printf(out, "%s%s%s", before, safe, after);
}

void markup_append_notes(GString *out, TableStyle style, const char *before, const GPtrArray *notes, const char *after)
{
    for (guint i = 0; i < notes->len; i++) {
        g_autofree char *line = notice_line(notes->pdata[i]);
        markup_append(out, style, before, line, after);
    }
}

static void append_emphasized(GString *out, TableStyle style, const char *text)
{
    static const char *const begin[] = { [TABLE_HTML] = "<em>", [TABLE_MARKDOWN] = "*", [TABLE_LATEX] = "\\emph{" };
    static const char *const end[] = { [TABLE_HTML] = "</em>", [TABLE_MARKDOWN] = "*", [TABLE_LATEX] = "}" };
    g_assert(style < G_N_ELEMENTS(begin));
    markup_append(out, style, begin[style], text, end[style]);
}

static bool continues_entry(const GPtrArray *blocks, guint index)
{
    if (index == 0 || index >= blocks->len)
        return false;

    const Block *field = blocks->pdata[index], *above = blocks->pdata[index - 1];
    return field->kind == BLOCK_FIELD && field->name && !g_strcmp0(field->name, above->name) &&
           !g_strcmp0(field->label, above->label);
}

void markup_append_field(GString *out, TableStyle style, const char *before, const GPtrArray *blocks, guint index,
                         const char *after)
{
    const Block *field = blocks->pdata[index];
    bool continues = continues_entry(blocks, index);
    g_string_append(out, continues ? "; " : before);
    if (field->name && !continues) {
        append_emphasized(out, style, field->name);
        g_string_append(out, ": ");
    }

    markup_append(out, style, "", field->text, continues_entry(blocks, index + 1) ? "" : after);
}

static void append_number(GString *out, TableStyle style, const Span *span, guint written)
{
    const char *kind = span->kind == FLOAT_TABLE ? "table" : "figure";
    if (style == TABLE_LATEX)
        g_string_append_printf(out, "\\banyanref{%s}{%d}", kind, (int)span->number - (int)written);
    else if (style == TABLE_HTML)
        g_string_append_printf(out, "<a href=\"#%s-%u\">%u</a>", kind, span->number, span->number);
    else
        g_string_append_printf(out, "%u", span->number);
}

void markup_append_passage(GString *out, TableStyle style, const Passage *passage, const guint *written)
{
    if (!passage->spans->len)
        return;

    g_string_append(out, style == TABLE_HTML ? "<p>" : "");
    for (guint i = 0; i < passage->spans->len; i++) {
        const Span *span = &g_array_index(passage->spans, Span, i);
        if (span->is_break && i + 1 == passage->spans->len)
            break;

        if (span->is_break)
            g_string_append(out, style == TABLE_HTML ? "</p>\n<p>" : "\n\n");
        else if (!span->text)
            append_number(out, style, span, written[span->kind]);
        else if (span->is_emphasized)
            append_emphasized(out, style, span->text);
        else
            markup_append(out, style, "", span->text, "");
    }
    g_string_append(out, style == TABLE_HTML ? "</p>\n" : "\n\n");
}
