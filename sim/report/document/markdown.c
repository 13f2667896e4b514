/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a document as Markdown, for GitHub and for pandoc. */
#include <string.h>

#include "report/document/document_private.h"

static void write_fields(MarkupWriter *writer, const GPtrArray *blocks, guint first, guint end)
{
    for (guint i = first; i < end; i += blocks_count_same_label(blocks, i)) {
        const char *opening = blocks_count_same_label(blocks, i) > 1 ? "\n    - " : " ";
        markup_put(writer, "- **", ((const Block *)blocks->pdata[i])->label, ":**");
        markup_entries(writer, blocks, i, opening, opening, "");
        g_string_append_c(writer->out, '\n');
    }
    g_string_append_c(writer->out, '\n');
}

/* The fence is longer than any that the code has. */
static void write_code(MarkupWriter *writer, const Block *block)
{
    g_autofree char *code = g_strjoinv("\n", block->lines);
    size_t longest = 2;
    for (const char *ticks = strchr(code, '`'); ticks; ticks = strchr(ticks + strspn(ticks, "`"), '`'))
        longest = MAX(longest, strspn(ticks, "`"));

    g_autofree char *fence = g_strnfill(longest + 1, '`');
    g_string_append_printf(writer->out, "%s\n%s\n%s\n\n", fence, code, fence);
}

static void write_title(MarkupWriter *writer, const Block *table)
{
    if (*table->text)
        markup_put(writer, "**", table->text, "**\n\n");
    if (table->caption)
        markup_put(writer, "", table->caption, "\n\n");
}

/* GitHub has no syntax for captions, so a caption is a paragraph.  pandoc gives it the style of Word that the element
 * names, and GitHub ignores that. */
static void write_caption(MarkupWriter *writer, const char *word, guint number, const char *style, const Block *block)
{
    g_autofree char *text = block_whole_text(block);
    g_string_append_printf(writer->out, "<div custom-style=\"%s\">\n\n**%s %u:** ", style, word, number);
    markup_put(writer, "", text, "\n\n</div>\n\n");
}

static void write_table(MarkupWriter *writer, const Block *block)
{
    if (writer->frame.form == FORM_REPORT && *block->text)
        write_caption(writer, "Table", ++writer->written[FLOAT_TABLE], "Table Caption", block);
    else
        write_title(writer, block);

    if (block->legend)
        write_fields(writer, block->legend, 0, block->legend->len);

    table_write_markdown(block->table, writer->out);
    g_string_append_c(writer->out, '\n');
    g_autoptr(GPtrArray) notes = markup_paper_notes(block->table);
    markup_notes(writer, "", notes, "\n\n");
}

/* Without the space, pandoc would print the text of the image as a second caption. */
static guint write_figure(MarkupWriter *writer, const GPtrArray *blocks, guint index)
{
    const Block *block = blocks->pdata[index];
    guint number = ++writer->written[FLOAT_FIGURE];
    g_string_append_printf(writer->out, "![Figure %u](plots/%s.svg)&nbsp;\n\n", number, block->name);
    write_caption(writer, "Figure", number, "Image Caption", block);
    return 1;
}

static void write_section(MarkupWriter *writer, const DocumentSection *section)
{
    if (section->title)
        markup_put(writer, "## ", section->title, "\n\n");

    markup_blocks(writer, section->blocks, &(BlockWriters){ write_fields, write_code, write_table, write_figure });
    markup_notes(writer, "", section->notes, "\n\n");
}

char *document_markdown(const Document *document, DocumentFrame frame)
{
    MarkupWriter writer = { .out = g_string_new(""), .style = TABLE_MARKDOWN, .frame = frame };
    if (frame.form != FORM_FLOATS)
        markup_put(&writer, frame.form == FORM_REPORT ? "# " : "## ", frame.title, "\n\n");

    for (guint i = 0; i < document->sections->len; i++)
        if (!document_section_is_empty(document->sections->pdata[i], TABLE_MARKDOWN))
            write_section(&writer, document->sections->pdata[i]);

    if (g_str_has_suffix(writer.out->str, "\n\n"))
        g_string_truncate(writer.out, writer.out->len - 1);
    return g_string_free(writer.out, FALSE);
}
