/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the writers of Markdown, LaTeX and HTML share: the order of the blocks, and running text. */
#include "report/document/document_private.h"

void markup_put(MarkupWriter *writer, const char *before, const char *text, const char *after)
{
    g_autofree char *safe = table_markup(text, writer->style);
    g_string_append_printf(writer->out, "%s%s%s", before, safe, after);
}

void markup_notes(MarkupWriter *writer, const char *before, const GPtrArray *notes, const char *after)
{
    for (guint i = 0; i < notes->len; i++) {
        g_autofree char *line = notice_line(notes->pdata[i]);
        markup_put(writer, before, line, after);
    }
}

GPtrArray *markup_paper_notes(const Table *table)
{
    GPtrArray *notes = notices_new();
    g_autofree char *legend = table_interval_legend(table);
    if (legend)
        (void)notices_add_footnote(notes, "", legend);
    notices_merge(notes, table_notes(table));
    return notes;
}

static void append_emphasized(MarkupWriter *writer, const char *text)
{
    static const char *const begin[] = { [TABLE_HTML] = "<em>", [TABLE_MARKDOWN] = "*", [TABLE_LATEX] = "\\emph{" };
    static const char *const end[] = { [TABLE_HTML] = "</em>", [TABLE_MARKDOWN] = "*", [TABLE_LATEX] = "}" };
    g_assert(writer->style < G_N_ELEMENTS(begin));
    markup_put(writer, begin[writer->style], text, end[writer->style]);
}

static bool continues_entry(const GPtrArray *blocks, guint index)
{
    if (index == 0 || index >= blocks->len)
        return false;

    const Block *field = blocks->pdata[index], *above = blocks->pdata[index - 1];
    return field->kind == BLOCK_FIELD && field->name && !g_strcmp0(field->name, above->name) &&
           !g_strcmp0(field->label, above->label);
}

void markup_entries(MarkupWriter *writer, const GPtrArray *blocks, guint first, const char *before, const char *between,
                    const char *after)
{
    guint end = first + blocks_count_same_label(blocks, first);
    for (guint i = first; i < end; i++) {
        const Block *field = blocks->pdata[i];
        const char *opening = i == first ? before : between;
        bool continues = continues_entry(blocks, i);
        g_string_append(writer->out, continues ? "; " : opening);
        if (field->name && !continues) {
            append_emphasized(writer, field->name);
            g_string_append(writer->out, ": ");
        }

        markup_put(writer, "", field->text, continues_entry(blocks, i + 1) ? "" : after);
    }
}

static void append_number(MarkupWriter *writer, const Span *span)
{
    const char *kind = span->kind == FLOAT_TABLE ? "table" : "figure";
    if (writer->style == TABLE_LATEX)
        g_string_append_printf(writer->out, "\\banyanref{%s}{%d}", kind,
                               (int)span->number - (int)writer->written[span->kind]);
    else if (writer->style == TABLE_HTML)
        g_string_append_printf(writer->out, "<a href=\"#%s-%u\">%u</a>", kind, span->number, span->number);
    else
        g_string_append_printf(writer->out, "%u", span->number);
}

static void append_passage(MarkupWriter *writer, const Passage *passage)
{
    if (!passage->spans->len)
        return;

    g_string_append(writer->out, writer->style == TABLE_HTML ? "<p>" : "");
    for (guint i = 0; i < passage->spans->len; i++) {
        const Span *span = &g_array_index(passage->spans, Span, i);
        if (span->is_break && i + 1 == passage->spans->len)
            break;

        if (span->is_break)
            g_string_append(writer->out, writer->style == TABLE_HTML ? "</p>\n<p>" : "\n\n");
        else if (!span->text)
            append_number(writer, span);
        else if (span->is_emphasized)
            append_emphasized(writer, span->text);
        else
            markup_put(writer, "", span->text, "");
    }
    g_string_append(writer->out, writer->style == TABLE_HTML ? "</p>\n" : "\n\n");
}

static bool is_float(const GPtrArray *blocks, guint index)
{
    const Block *block = index < blocks->len ? blocks->pdata[index] : NULL;
    return block && (block->kind == BLOCK_FIGURE || block->kind == BLOCK_TABLE);
}

void markup_blocks(MarkupWriter *writer, const GPtrArray *blocks, const BlockWriters *write)
{
    static const char *const title[][2] = { [TABLE_HTML] = { "<h3>", "</h3>\n" },
                                            [TABLE_MARKDOWN] = { "### ", "\n\n" },
                                            [TABLE_LATEX] = { "\\subsubsection*{", "}\n\n" } };
    bool is_html = writer->style == TABLE_HTML;
    for (guint first = 0, end; first < blocks->len; first = end) {
        const Block *block = blocks->pdata[first];
        end = first + 1;
        switch (block->kind) {
        case BLOCK_FIELD:
            end = first + blocks_count_fields(blocks, first);
            write->fields(writer, blocks, first, end);
            break;
        case BLOCK_TITLE:
            markup_put(writer, title[writer->style][0], block->text, title[writer->style][1]);
            break;
        case BLOCK_PARAGRAPH:
        case BLOCK_LINE:
            markup_put(writer, is_html ? "<p>" : "", block->text, is_html ? "</p>\n" : "\n\n");
            break;
        case BLOCK_PASSAGE:
            append_passage(writer, block);
            if (writer->style == TABLE_LATEX && block->spans->len && is_float(blocks, end))
                g_string_append(writer->out, "\\nopagebreak\n");
            break;
        case BLOCK_CODE:
            write->code(writer, block);
            break;
        case BLOCK_TABLE:
            write->table(writer, block);
            break;
        case BLOCK_FIGURE:
            end = first + write->figures(writer, blocks, first);
            break;
        case BLOCK_HTML:
            g_string_append(writer->out, is_html ? block->html : "");
            break;
        }
    }
}
