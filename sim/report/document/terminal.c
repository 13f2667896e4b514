/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a document for the terminal. */
#include "core/each.h"
#include "report/document/document_private.h"
#include "report/format/layout.h"

enum {
    MIN_WIDTH = 40,       /* a narrower terminal breaks the lines itself */
    MAX_TEXT_WIDTH = 100, /* longer lines are hard to follow */
    MIN_LABEL_WIDTH = 9,  /* so that the fields of most screens begin in the same column */
    MIN_TEXT_WIDTH = 20,
    INDENT = 2,
    GAP = 3,
};

static void begin_block(GString *out)
{
    if (out->len && !g_str_has_suffix(out->str, "\n\n"))
        g_string_append_c(out, '\n');
}

/* Words that belong together, such as a key and its long value, are separated if nothing else makes them fit. */
static GPtrArray *wrap_to_fit(const char *text, guint width)
{
    g_autoptr(GPtrArray) lines = layout_wrap(text, width);
    if (layout_widest(lines) <= width)
        return g_steal_pointer(&lines);

    g_autofree char *breakable = table_clean(text);
    return layout_wrap(breakable, width);
}

/* Writes `lead`, and the text from column `indent` on.  The text begins below a lead that needs this room.  Its further
 * lines are indented by `hanging` more. */
static void write_entry(GString *out, const char *lead, guint indent, guint hanging, const char *text, guint width)
{
    guint room = MAX(width, indent + MIN_TEXT_WIDTH) - indent;
    if (layout_width(text) > room)
        room -= hanging;

    g_autoptr(GPtrArray) lines = wrap_to_fit(text, room);
    if (layout_width(lead) >= indent || !lines->len) {
        layout_end_line(g_string_append(out, lead));
        lead = "";
    }

    for (guint i = 0; i < lines->len; i++) {
        layout_pad(out, i ? "" : lead, i ? indent + hanging : indent, true);
        layout_end_line(g_string_append(out, lines->pdata[i]));
    }
}

/* ---- fields ---- */

/* Returns the width of the column of names.  A name wider than `limit` gets a line of its own. */
static guint name_width(Block *const *fields, guint count, guint limit)
{
    guint width = 0;
    for (guint i = 0; i < count; i++)
        if (fields[i]->name && layout_width(fields[i]->name) <= limit)
            width = MAX(width, layout_width(fields[i]->name));
    return width;
}

/* Writes the entries of one label.  Where several follow each other without a new name, a hanging indent shows where
 * each begins. */
static void write_labelled(GString *out, Block *const *fields, guint count, guint indent, guint width)
{
    guint names = name_width(fields, count, width / 4);
    for (guint i = 0; i < count; i++) {
        const Block *field = fields[i];
        bool continues = i > 0 && !g_strcmp0(field->name, fields[i - 1]->name);
        bool is_continued = i + 1 < count && !g_strcmp0(field->name, fields[i + 1]->name);

        g_autoptr(GString) lead = g_string_new(i ? "" : field->label);
        if (field->name && !continues && indent + layout_width(field->name) > width) {
            write_entry(out, lead->str, indent, 0, field->name, width);
            g_string_truncate(lead, 0);
        } else if (field->name && !continues) {
            layout_pad(lead, "", indent - layout_width(lead->str), true);
            g_string_append(lead, field->name);
        }

        guint start = field->name ? indent + names + GAP : indent;
        write_entry(out, lead->str, start, continues || is_continued ? INDENT : 0, field->text, width);
    }
}

/* Writes the fields from index `first` on, and returns their number. */
static guint write_fields(GString *out, const GPtrArray *blocks, guint first, guint width)
{
    guint count = blocks_count_fields(blocks, first);
    g_autoptr(GPtrArray) shown = g_ptr_array_new();
    for (guint i = first; i < first + count; i++) {
        Block *field = blocks->pdata[i];
        if (field->brief)
            g_ptr_array_extend(shown, field->brief, NULL, NULL);
        else
            g_ptr_array_add(shown, field);
    }

    Block *const *fields = (Block *const *)shown->pdata;
    guint labels = MIN_LABEL_WIDTH;
    for (guint i = 0; i < shown->len; i++)
        labels = MAX(labels, layout_width(fields[i]->label));

    for (guint i = 0; i < shown->len; i += blocks_count_same_label(shown, i))
        write_labelled(out, fields + i, blocks_count_same_label(shown, i), labels + INDENT, width);
    return count;
}

/* The same for items.  Their names form a column, unless one is too wide for that. */
static guint write_items(GString *out, const GPtrArray *blocks, guint first, guint width)
{
    guint count = blocks_count_fields(blocks, first);
    guint names = 0;
    for (guint i = first; i < first + count; i++)
        names = MAX(names, layout_width(((const Block *)blocks->pdata[i])->label));

    for (guint i = first; i < first + count; i++) {
        const Block *item = blocks->pdata[i];
        g_autofree char *lead = g_strconcat("  ", item->label, NULL);
        g_autofree char *whole = g_strconcat(item->label, ": ", item->text, NULL);
        if (names <= width / 3)
            write_entry(out, lead, INDENT + names + INDENT, 0, item->text, width);
        else
            write_entry(out, "", INDENT, INDENT, whole, width);
    }
    return count;
}

/* ---- notes ---- */

static void write_note(GString *out, const ResultNotice *note, guint width)
{
    g_autofree char *whole = notice_with_advice(note);
    g_autofree char *text = layout_prose(whole);
    if (*note->mark) {
        write_entry(out, note->mark, layout_width(note->mark) + 1, 0, text, width);
        return;
    }

    g_autoptr(GPtrArray) lines = wrap_to_fit(text, width);
    for (guint i = 0; i < lines->len; i++)
        layout_end_line(g_string_append(out, lines->pdata[i]));
}

static bool explains_mark(const GPtrArray *notes, const char *mark)
{
    for (guint i = 0; *mark && i < notes->len; i++)
        if (g_str_equal(((const ResultNotice *)notes->pdata[i])->mark, mark))
            return true;
    return false;
}

/* True if a table above block `index` has this note, and none in between gives its mark another meaning. */
static bool stands_above(const DocumentSection *section, guint index, const ResultNotice *note)
{
    for (guint i = index; i > 0; i--) {
        const Table *table = ((const Block *)section->blocks->pdata[i - 1])->table;
        if (table && notices_find(table_notes(table), note->mark, note->text))
            return true;
        if (table && explains_mark(table_notes(table), note->mark))
            return false;
    }
    return false;
}

/* If a mark has a new meaning here, its other meanings are repeated. */
static bool is_needed(const DocumentSection *section, guint index, const GPtrArray *notes, const ResultNotice *note)
{
    FOR_POINTERS (const ResultNotice, other, notes) {
        bool is_related = other == note || (*note->mark && g_str_equal(other->mark, note->mark));
        if (is_related && !stands_above(section, index, other))
            return true;
    }
    return false;
}

static void write_notes(GString *out, const DocumentSection *section, guint index, const GPtrArray *notes, guint width)
{
    guint written = 0;
    FOR_POINTERS (const ResultNotice, note, notes) {
        if (!is_needed(section, index, notes, note))
            continue;
        if (written++ == 0)
            begin_block(out);
        write_note(out, note, width);
    }
}

/* ---- sections ---- */

static void write_title(GString *out, const char *title, guint width)
{
    g_autofree char *bold = layout_bold(title);
    layout_paragraph(out, bold, width);
}

static void write_table(GString *out, const DocumentSection *section, guint index, guint width)
{
    const Block *block = section->blocks->pdata[index];
    guint text_width = MIN(width, MAX_TEXT_WIDTH);
    if (*block->text)
        write_title(out, block->text, text_width);
    if (block->caption)
        layout_paragraph(out, block->caption, text_width);
    if (block->legend)
        (void)write_items(out, block->legend, 0, text_width);

    begin_block(out);
    table_write_screen(block->table, width, out);
    write_notes(out, section, index, table_notes(block->table), text_width);
}

/* The indent of a list sets off the text below it, so that needs no blank line. */
static bool joins_previous(const DocumentSection *section, guint index)
{
    const Block *block = section->blocks->pdata[index];
    if (block->kind == BLOCK_LINE || block->kind == BLOCK_HTML)
        return true;

    const Block *previous = index ? section->blocks->pdata[index - 1] : NULL;
    return previous && (previous->is_lead_in || (previous->is_item && block->kind == BLOCK_PARAGRAPH));
}

static void write_blocks(GString *out, const DocumentSection *section, guint width)
{
    guint text_width = MIN(width, MAX_TEXT_WIDTH);
    for (guint i = 0; i < section->blocks->len; i++) {
        const Block *block = section->blocks->pdata[i];
        if (!joins_previous(section, i))
            begin_block(out);

        switch (block->kind) {
        case BLOCK_FIELD:
            i += (block->is_item ? write_items : write_fields)(out, section->blocks, i, text_width) - 1;
            break;
        case BLOCK_TITLE:
            write_title(out, block->text, text_width);
            break;
        case BLOCK_PARAGRAPH:
        case BLOCK_LINE:
        case BLOCK_FIGURE:
            if (block->is_item)
                write_entry(out, "", INDENT, INDENT, block->text, text_width);
            else
                layout_paragraph(out, block->text, text_width);
            break;
        case BLOCK_CODE:
            for (char **line = block->lines; *line; line++)
                layout_end_line(g_string_append(out, *line));
            break;
        case BLOCK_TABLE:
            write_table(out, section, i, width);
            break;
        case BLOCK_PASSAGE:
        case BLOCK_HTML:
            break;
        }
    }
}

static void write_section(GString *out, const DocumentSection *section, guint width)
{
    guint text_width = MIN(width, MAX_TEXT_WIDTH);
    begin_block(out);
    if (section->title)
        write_title(out, section->title, text_width);
    write_blocks(out, section, width);
    write_notes(out, section, section->blocks->len, section->notes, text_width);
}

/* ---- the end ---- */

/* The purposes stand beside their commands, aligned as far as they fit.  If one has no room there, all stand below. */
static void write_commands(GString *out, const GPtrArray *commands, guint width)
{
    guint command_width = 0;
    bool all_fit = true;
    FOR_POINTERS (const Block, command, commands) {
        command_width = MAX(command_width, layout_width(command->label));
        all_fit &= INDENT + layout_width(command->label) + GAP + layout_width(command->text) <= width;
    }

    guint beside = INDENT + command_width + GAP;
    FOR_POINTERS (const Block, command, commands) {
        guint indent = all_fit ? MIN(beside, width - layout_width(command->text)) : 3 * INDENT;
        g_autofree char *lead = g_strconcat("  ", command->label, NULL);
        write_entry(out, lead, indent, 0, command->text, width);
    }
}

static void write_closing(GString *out, const Document *document, guint width)
{
    for (guint i = 0; i < document->closing->len; i++) {
        const Block *line = document->closing->pdata[i];
        bool introduces = document->commands->len && i + 1 == document->closing->len;
        g_autofree char *text = g_strconcat(line->text, introduces ? " Next:" : "", NULL);
        layout_paragraph(out, text, width);
    }

    if (!document->closing->len)
        g_string_append(out, "Next:\n");
}

char *document_terminal(const Document *document, guint width, bool colored)
{
    width = MAX(width, MIN_WIDTH);
    g_autoptr(GString) out = g_string_new("");
    for (guint i = 0; i < document->sections->len; i++)
        if (!document_section_is_empty(document->sections->pdata[i], TABLE_PLAIN))
            write_section(out, document->sections->pdata[i], width);

    if (document->closing->len || document->commands->len) {
        begin_block(out);
        write_closing(out, document, MIN(width, MAX_TEXT_WIDTH));
        write_commands(out, document->commands, width);
    }
    return layout_print(out->str, colored);
}
