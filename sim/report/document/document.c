/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/each.h"
#include "core/strv.h"
#include "report/document/document_private.h"

#include "core/formatted.h"
#include "report/format/layout.h"

static void block_free(gpointer data)
{
    Block *block = data;
    g_free(block->text);
    g_free(block->label);
    g_free(block->name);
    g_free(block->html);
    g_free(block->caption);
    g_strfreev(block->lines);
    g_clear_pointer(&block->table, table_free);
    g_clear_pointer(&block->legend, g_ptr_array_unref);
    g_clear_pointer(&block->labels, g_ptr_array_unref);
    g_clear_pointer(&block->brief, g_ptr_array_unref);
    g_clear_pointer(&block->spans, g_array_unref);
    g_free(block);
}

Document *document_new(void)
{
    Owner *owner = owner_new();
    Document *document = owner_alloc(owner, Document, 1);
    document->owner = owner;
    document->sections = owner_pointers(owner);
    document->closing = owner_pointers_with(owner, block_free);
    document->commands = owner_pointers_with(owner, block_free);

    document_section(document, NULL, false);
    return document;
}

void document_free(Document *document)
{
    owner_free(document->owner);
}

/* ---- describing a document ---- */

void document_section(Document *document, const char *title, bool is_folded)
{
    DocumentSection *section = owner_alloc(document->owner, DocumentSection, 1);
    section->title = title ? owner_take(document->owner, layout_prose(title)) : NULL;
    section->is_folded = is_folded;
    section->blocks = owner_pointers_with(document->owner, block_free);
    section->notes = owner_take(document->owner, notices_new());
    for (FloatKind kind = 0; kind < FLOAT_KINDS; kind++)
        section->kept_labels[kind] = owner_pointers_with(document->owner, g_free);
    g_ptr_array_add(document->sections, section);
}

static DocumentSection *current_section(const Document *document)
{
    return document->sections->pdata[document->sections->len - 1];
}

static Block *append_block(GPtrArray *blocks, BlockKind kind, const char *text)
{
    Block *block = g_new0(Block, 1);
    block->kind = kind;
    block->text = layout_prose(text);
    g_ptr_array_add(blocks, block);
    return block;
}

static Block *add_block(Document *document, BlockKind kind, const char *text)
{
    return append_block(current_section(document)->blocks, kind, text);
}

void document_field(Document *document, const char *label, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    add_block(document, BLOCK_FIELD, text)->label = table_clean_unbroken(label);
}

void document_named_field(Document *document, const char *label, const char *name, const char *text)
{
    Block *field = add_block(document, BLOCK_FIELD, text);
    field->label = table_clean_unbroken(label);
    field->name = table_clean_unbroken(name);
}

void document_item(Document *document, const char *name, const char *text)
{
    Block *item = add_block(document, name ? BLOCK_FIELD : BLOCK_LINE, text);
    item->label = name ? table_clean_unbroken(name) : NULL;
    item->is_item = true;
}

void document_abridge_fields(Document *document, guint count, const Document *brief)
{
    const GPtrArray *blocks = current_section(document)->blocks;
    for (guint i = 0; i < count; i++) {
        Block *field = blocks->pdata[blocks->len - count + i];
        field->brief = i ? g_ptr_array_new() : g_ptr_array_ref(current_section(brief)->blocks);
    }
}

void document_keep_whole(Document *document)
{
    FOR_POINTERS (Block, block, current_section(document)->blocks)
        g_clear_pointer(&block->brief, g_ptr_array_unref);
}

void document_title(Document *document, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    add_block(document, BLOCK_TITLE, text);
}

void document_paragraph(Document *document, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    add_block(document, BLOCK_PARAGRAPH, text);
}

void document_line(Document *document, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    add_block(document, BLOCK_LINE, text);
}

void document_lead_in(Document *document, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    add_block(document, BLOCK_PARAGRAPH, text)->is_lead_in = true;
}

void document_code(Document *document, const char *lines)
{
    g_autofree char *trimmed = g_strchomp(g_strdup(lines));
    Block *code = add_block(document, BLOCK_CODE, "");
    code->lines = g_strsplit(trimmed, "\n", -1);

    for (char **line = code->lines; *line; line++)
        string_reset(line, table_clean(g_strchomp(g_strdelimit(*line, "\t", ' '))));
}

void document_table(Document *document, const char *title, Table *table)
{
    Block *block = add_block(document, BLOCK_TABLE, title ? title : "");
    notices_tell_apart(table_notes(table));
    block->table = table;
    block->labels = g_ptr_array_new_with_free_func(g_free);
}

static Block *last_table(const Document *document)
{
    const GPtrArray *blocks = current_section(document)->blocks;
    g_assert(blocks->len > 0);

    Block *block = blocks->pdata[blocks->len - 1];
    g_assert(block->kind == BLOCK_TABLE);
    return block;
}

void document_table_caption(Document *document, const char *sentences)
{
    Block *table = last_table(document);
    g_assert(!table->caption);
    table->caption = layout_prose(sentences);
}

void document_table_legend(Document *document, const char *name, const char *text)
{
    Block *table = last_table(document);
    if (!table->legend)
        table->legend = g_ptr_array_new_with_free_func(block_free);
    append_block(table->legend, BLOCK_FIELD, text)->label = table_clean_unbroken(name);
}

void document_table_label(Document *document, const char *name)
{
    g_ptr_array_add(last_table(document)->labels, g_strdup(name));
}

void document_figure(Document *document, DocumentFigure figure)
{
    Block *block = add_block(document, BLOCK_FIGURE, figure.caption);
    block->name = g_strdup(figure.name);
    block->html = g_strdup(figure.html ? figure.html : "");
    block->is_wide = figure.is_wide;
}

void document_keep_label(Document *document, FloatKind kind, const char *name)
{
    g_ptr_array_add(current_section(document)->kept_labels[kind], g_strdup(name));
}

void document_html(Document *document, const char *html)
{
    add_block(document, BLOCK_HTML, "")->html = g_strdup(html);
}

void document_note(Document *document, const char *mark, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    (void)notices_add_footnote(current_section(document)->notes, mark, text);
}

void document_add_notes(Document *document, const GPtrArray *notices)
{
    notices_merge(current_section(document)->notes, notices);
}

void document_fold_into_table(Document *document)
{
    DocumentSection *section = current_section(document);
    Block *table = last_table(document);
    table_add_notes(table->table, section->notes);
    g_ptr_array_set_size(section->notes, 0);

    GString *caption = g_string_new(table->caption);
    for (guint i = 0; i < section->blocks->len;) {
        const Block *block = section->blocks->pdata[i];
        if (block->kind == BLOCK_PARAGRAPH)
            g_string_append_printf(caption, "%s%s", caption->len ? " " : "", block->text);
        if (block == table)
            i++;
        else
            g_ptr_array_remove_index(section->blocks, i);
    }

    string_reset(&table->caption, g_string_free(caption, !caption->len));
}

/* Removes the unmarked notes whose text is in the set, and adds the texts of the others to it. */
static void drop_seen_notes(GPtrArray *notes, GHashTable *seen)
{
    for (guint i = 0; i < notes->len;) {
        const ResultNotice *note = notes->pdata[i];
        if (!*note->mark && g_hash_table_contains(seen, note->text)) {
            g_ptr_array_remove_index(notes, i);
            continue;
        }

        g_hash_table_add(seen, note->text);
        i++;
    }
}

void document_drop_repeated_notes(Document *document)
{
    FOR_POINTERS (const DocumentSection, section, document->sections) {
        g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
        FOR_POINTERS (const Block, block, section->blocks)
            if (block->kind == BLOCK_TABLE)
                drop_seen_notes(table_notes(block->table), seen);
    }
}

void document_closing(Document *document, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    append_block(document->closing, BLOCK_LINE, text);
}

void document_command(Document *document, const char *purpose, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    append_block(document->commands, BLOCK_LINE, purpose)->label = table_clean_unbroken(text);
}

/* ---- passages ---- */

guint document_section_count(const DocumentSection *section, FloatKind kind)
{
    guint count = 0;
    FOR_POINTERS (const Block, block, section->blocks)
        count += kind == FLOAT_FIGURE ? block->kind == BLOCK_FIGURE : block->kind == BLOCK_TABLE && *block->text;
    return count;
}

guint document_count(const Document *document, FloatKind kind)
{
    guint count = 0;
    for (guint s = 0; s < document->sections->len; s++)
        count += document_section_count(document->sections->pdata[s], kind);
    return count;
}

static void span_clear(gpointer span)
{
    g_free(((Span *)span)->text);
}

Passage *document_passage(Document *document)
{
    Passage *passage = add_block(document, BLOCK_PASSAGE, "");
    passage->spans = g_array_new(FALSE, FALSE, sizeof(Span));
    g_array_set_clear_func(passage->spans, span_clear);
    return passage;
}

static void add_span(Passage *passage, Span span)
{
    g_array_append_val(passage->spans, span);
}

void passage_text(Passage *passage, const char *format, ...)
{
    add_span(passage, (Span){ .text = formatted_arguments(format) });
}

void passage_emphasis(Passage *passage, const char *text)
{
    add_span(passage, (Span){ .text = g_strdup(text), .is_emphasized = true });
}

static bool paragraph_is_empty(const Passage *passage)
{
    return !passage->spans->len || g_array_index(passage->spans, Span, passage->spans->len - 1).is_break;
}

void passage_next_sentence(Passage *passage)
{
    if (!paragraph_is_empty(passage))
        passage_text(passage, " ");
}

void passage_next_paragraph(Passage *passage)
{
    if (!paragraph_is_empty(passage))
        add_span(passage, (Span){ .is_break = true });
}

void passage_cite(Passage *passage, FloatKind kind, guint first, guint last)
{
    g_assert(first > 0 && first <= last);
    passage_text(passage, "%s%s" NO_BREAK, kind == FLOAT_TABLE ? "Table" : "Figure", first < last ? "s" : "");
    add_span(passage, (Span){ .kind = kind, .number = first });
    if (first == last)
        return;

    passage_text(passage, " %s" NO_BREAK, last == first + 1 ? "and" : "to");
    add_span(passage, (Span){ .kind = kind, .number = last });
}

/* ---- what the writers share ---- */

static bool is_shown(const Block *block, TableStyle style)
{
    if (block->kind == BLOCK_PASSAGE)
        return style != TABLE_PLAIN && block->spans->len > 0;
    return block->kind != BLOCK_HTML || style == TABLE_HTML;
}

bool document_section_is_empty(const DocumentSection *section, TableStyle style)
{
    for (guint i = 0; i < section->blocks->len; i++)
        if (is_shown(section->blocks->pdata[i], style))
            return false;
    return section->notes->len == 0;
}

static guint count_fields(const GPtrArray *blocks, guint first, const char *label)
{
    guint end = first;
    for (; end < blocks->len; end++) {
        const Block *block = blocks->pdata[end];
        if (block->kind != BLOCK_FIELD || (label && !g_str_equal(block->label, label)))
            break;
        if (block->is_item != ((const Block *)blocks->pdata[first])->is_item)
            break;
    }
    return end - first;
}

guint blocks_count_fields(const GPtrArray *blocks, guint first)
{
    return count_fields(blocks, first, NULL);
}

guint blocks_count_same_label(const GPtrArray *blocks, guint first)
{
    return count_fields(blocks, first, ((const Block *)blocks->pdata[first])->label);
}

char *block_whole_text(const Block *block)
{
    return g_strjoin(*block->text ? ". " : "", block->text, block->caption, NULL);
}
