/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a document as HTML.  The page that contains it has the styles. */
#include "report/document/document_private.h"

static void write_notes(MarkupWriter *writer, const GPtrArray *notes)
{
    markup_notes(writer, "<p class=\"note\">", notes, "</p>\n");
}

static void write_fields(MarkupWriter *writer, const GPtrArray *blocks, guint first, guint end)
{
    g_string_append(writer->out, "<dl>\n");
    for (guint i = first; i < end; i += blocks_count_same_label(blocks, i)) {
        markup_put(writer, "<dt>", ((const Block *)blocks->pdata[i])->label, "</dt>\n");
        markup_entries(writer, blocks, i, "<dd>", "<dd>", "</dd>\n");
    }
    g_string_append(writer->out, "</dl>\n");
}

static void write_code(MarkupWriter *writer, const Block *block)
{
    g_autofree char *code = g_strjoinv("\n", block->lines);
    g_autofree char *safe = g_markup_escape_text(code, -1);
    g_string_append_printf(writer->out, "<pre>%s\n</pre>\n", safe);
}

static void write_caption(MarkupWriter *writer, const char *kind, guint number, const Block *block)
{
    g_autofree char *text = block_whole_text(block);
    g_string_append_printf(writer->out, "<b>%s %u:</b> ", kind, number);
    markup_put(writer, "", text, "</figcaption>\n");
}

static void write_table(MarkupWriter *writer, const Block *block)
{
    if (*block->text) {
        guint number = ++writer->written[FLOAT_TABLE];
        g_string_append_printf(writer->out, "<figure class=\"table\" id=\"table-%u\">\n<figcaption>", number);
        write_caption(writer, "Table", number, block);
    } else {
        g_string_append(writer->out, "<figure class=\"table\">\n");
    }

    if (block->legend)
        write_fields(writer, block->legend, 0, block->legend->len);

    g_string_append(writer->out, "<div class=\"scroll\"><table>");
    table_write_html(block->table, writer->out);
    g_string_append(writer->out, "</table></div>\n");

    write_notes(writer, table_notes(block->table));
    g_string_append(writer->out, "</figure>\n");
}

static guint write_figure(MarkupWriter *writer, const GPtrArray *blocks, guint index)
{
    const Block *block = blocks->pdata[index];
    guint number = ++writer->written[FLOAT_FIGURE];
    g_string_append_printf(writer->out, "<figure id=\"figure-%u\" class=\"%s\" data-name=\"%s\">\n%s", number,
                           block->is_wide ? "full-width" : "half-width", block->name, block->html);
    g_string_append_printf(writer->out, "<figcaption id=\"" DOCUMENT_CAPTION_ID "\">", number);
    write_caption(writer, "Figure", number, block);
    g_string_append(writer->out, "</figure>\n");
    return 1;
}

static void write_blocks(MarkupWriter *writer, const DocumentSection *section)
{
    markup_blocks(writer, section->blocks, &(BlockWriters){ write_fields, write_code, write_table, write_figure });
    write_notes(writer, section->notes);
}

/* Returns "section-set-up" for "Set-up".  Free it. */
static char *anchor_of(const DocumentSection *section)
{
    g_autofree char *words = g_strcanon(g_ascii_strdown(section->title, -1), G_CSET_a_2_z G_CSET_DIGITS, '-');
    return g_strconcat("section-", words, NULL);
}

static void write_contents(MarkupWriter *writer, const GPtrArray *sections)
{
    g_string_append(writer->out, "<nav aria-label=\"Sections\">\n");
    for (guint i = 1; i < sections->len; i++) {
        const DocumentSection *section = sections->pdata[i];
        if (document_section_is_empty(section, TABLE_HTML))
            continue;

        g_autofree char *anchor = anchor_of(section);
        g_string_append_printf(writer->out, "<a href=\"#%s\">", anchor);
        markup_put(writer, "", section->title, "</a>\n");
    }
    g_string_append(writer->out, "</nav>\n");
}

static void write_section(MarkupWriter *writer, const DocumentSection *section)
{
    g_autofree char *anchor = anchor_of(section);
    g_string_append_printf(writer->out, "<section id=\"%s\">\n", anchor);
    if (section->is_folded)
        markup_put(writer, "<details><summary><h2>", section->title, "</h2></summary>\n");
    else
        markup_put(writer, "<h2>", section->title, "</h2>\n");

    write_blocks(writer, section);
    g_string_append(writer->out, section->is_folded ? "</details></section>\n" : "</section>\n");
}

char *document_html_body(const Document *document)
{
    MarkupWriter writer = { .out = g_string_new(""), .style = TABLE_HTML };
    write_blocks(&writer, document->sections->pdata[0]);
    if (document->sections->len > 1)
        write_contents(&writer, document->sections);

    for (guint i = 1; i < document->sections->len; i++)
        if (!document_section_is_empty(document->sections->pdata[i], TABLE_HTML))
            write_section(&writer, document->sections->pdata[i]);
    return g_string_free(writer.out, FALSE);
}
