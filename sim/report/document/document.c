/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/document/document.h"

#include <string.h>

#include "report/format/layout.h"

enum {
    MIN_WIDTH = 40,       /* a narrower terminal breaks the lines itself */
    MAX_TEXT_WIDTH = 100, /* longer lines are hard to follow */
    MIN_LABEL_WIDTH = 9,  /* so that the fields of most screens begin in the same column */
    MIN_TEXT_WIDTH = 20,
    INDENT = 2,
    GAP = 3,
};

typedef enum { PART_FIELD, PART_PARAGRAPH, PART_LINE, PART_VERBATIM, PART_TABLE } PartKind;

typedef struct {
    PartKind kind;
    char *label; /* of a field; the mark of a note; a command */
    char *name;  /* of a named field, else NULL */
    char *text;
    Table *table;
} Part;

/* Four arrays of Part *. */
struct Document {
    GPtrArray *body;
    GPtrArray *notes;
    GPtrArray *closing;
    GPtrArray *commands;
};

/* ---- describing a screen ---- */

static void part_free(gpointer data)
{
    Part *part = data;
    g_free(part->label);
    g_free(part->name);
    g_free(part->text);
    g_clear_pointer(&part->table, table_free);
    g_free(part);
}

Document *document_new(void)
{
    Document *document = g_new(Document, 1);
    document->body = g_ptr_array_new_with_free_func(part_free);
    document->notes = g_ptr_array_new_with_free_func(part_free);
    document->closing = g_ptr_array_new_with_free_func(part_free);
    document->commands = g_ptr_array_new_with_free_func(part_free);
    return document;
}

void document_free(Document *document)
{
    g_ptr_array_unref(document->body);
    g_ptr_array_unref(document->notes);
    g_ptr_array_unref(document->closing);
    g_ptr_array_unref(document->commands);
    g_free(document);
}

static Part *add_part(GPtrArray *parts, PartKind kind, const char *label, const char *text)
{
    g_autoptr(GString) joined = g_string_new(text);
    g_string_replace(joined, " %", NO_BREAK "%", 0);

    Part *part = g_new0(Part, 1);
    part->kind = kind;
    part->label = table_clean_unbroken(label);
    part->text = table_clean_unbroken(joined->str);
    g_ptr_array_add(parts, part);
    return part;
}

/* Declares the variable `text`, with the formatted arguments of the calling function. */
#define FORMAT_TEXT(format) \
    va_list arguments; \
    va_start(arguments, format); \
    g_autofree char *text = g_strdup_vprintf(format, arguments); \
    va_end(arguments)

void document_field(Document *document, const char *label, const char *format, ...)
{
    FORMAT_TEXT(format);
    add_part(document->body, PART_FIELD, label, text);
}

void document_named_field(Document *document, const char *label, const char *name, const char *text)
{
    add_part(document->body, PART_FIELD, label, text)->name = table_clean_unbroken(name);
}

void document_title(Document *document, const char *format, ...)
{
    FORMAT_TEXT(format);
    g_autofree char *bold = layout_bold(text);
    add_part(document->body, PART_PARAGRAPH, "", bold);
}

void document_paragraph(Document *document, const char *format, ...)
{
    FORMAT_TEXT(format);
    add_part(document->body, PART_PARAGRAPH, "", text);
}

void document_line(Document *document, const char *format, ...)
{
    FORMAT_TEXT(format);
    add_part(document->body, PART_LINE, "", text);
}

void document_code(Document *document, const char *lines)
{
    g_autofree char *trimmed = g_strchomp(g_strdup(lines));
    g_auto(GStrv) each = g_strsplit(trimmed, "\n", -1);

    add_part(document->body, PART_PARAGRAPH, "", "");
    for (char **line = each; *line; line++)
        add_part(document->body, PART_VERBATIM, "", *line);
}

void document_table(Document *document, const char *title, Table *table)
{
    if (title)
        document_title(document, "%s", title);
    add_part(document->body, PART_TABLE, "", "")->table = table;
}

void document_note(Document *document, const char *mark, const char *format, ...)
{
    FORMAT_TEXT(format);
    const Part *note = add_part(document->notes, PART_LINE, mark, text);

    guint last = document->notes->len - 1;
    for (guint i = 0; i < last; i++) {
        const Part *earlier = document->notes->pdata[i];
        if (g_str_equal(earlier->label, note->label) && g_str_equal(earlier->text, note->text)) {
            g_ptr_array_remove_index(document->notes, last);
            return;
        }
    }
}

void document_closing(Document *document, const char *format, ...)
{
    FORMAT_TEXT(format);
    add_part(document->closing, PART_LINE, "", text);
}

void document_command(Document *document, const char *purpose, const char *format, ...)
{
    FORMAT_TEXT(format);
    add_part(document->commands, PART_LINE, text, purpose);
}

/* ---- laying it out ---- */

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

/* Returns the width of the column of names.  A name wider than `limit` gets a line of its own. */
static guint name_width(Part *const *fields, guint count, guint limit)
{
    guint width = 0;
    for (guint i = 0; i < count; i++)
        if (fields[i]->name && layout_width(fields[i]->name) <= limit)
            width = MAX(width, layout_width(fields[i]->name));
    return width;
}

/* Writes the entries of one label.  Where several follow each other without a new name, a hanging indent shows where
 * each begins. */
static void write_labelled(GString *out, Part *const *fields, guint count, guint indent, guint width)
{
    guint names = name_width(fields, count, width / 4);
    for (guint i = 0; i < count; i++) {
        const Part *field = fields[i];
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

/* Writes the fields with which `parts` begins, and returns their number. */
static guint write_fields(GString *out, Part *const *parts, guint available, guint width)
{
    guint count = 0;
    guint labels = MIN_LABEL_WIDTH;
    for (; count < available && parts[count]->kind == PART_FIELD; count++)
        labels = MAX(labels, layout_width(parts[count]->label));

    guint first = 0;
    for (guint end = 1; end <= count; end++) {
        if (end < count && g_str_equal(parts[end]->label, parts[first]->label))
            continue;
        write_labelled(out, parts + first, end - first, labels + INDENT, width);
        first = end;
    }
    return count;
}

static void write_body(GString *out, const GPtrArray *body, guint width, guint text_width)
{
    Part *const *parts = (Part *const *)body->pdata;
    for (guint i = 0; i < body->len; i++) {
        const Part *part = parts[i];
        if (part->kind != PART_LINE && part->kind != PART_VERBATIM)
            begin_block(out);

        if (part->kind == PART_FIELD)
            i += write_fields(out, parts + i, body->len - i, text_width) - 1;
        else if (part->kind == PART_TABLE)
            table_write_screen(part->table, width, out);
        else if (part->kind == PART_VERBATIM)
            layout_end_line(g_string_append(out, part->text));
        else
            layout_paragraph(out, part->text, text_width);
    }
}

static void write_notes(GString *out, const GPtrArray *notes, bool marked, guint width)
{
    for (guint i = 0; i < notes->len; i++) {
        const Part *note = notes->pdata[i];
        if (marked != (*note->label != '\0'))
            continue;

        g_autofree char *lead = g_strconcat("  ", marked ? note->label : "-", NULL);
        write_entry(out, lead, layout_width(lead) + 1, 0, note->text, width);
    }
}

/* The purposes stand beside the commands if all of them fit there, and else below. */
static void write_commands(GString *out, const GPtrArray *commands, guint width)
{
    guint command_width = 0;
    guint purpose_width = 0;
    for (guint i = 0; i < commands->len; i++) {
        const Part *command = commands->pdata[i];
        command_width = MAX(command_width, layout_width(command->label));
        purpose_width = MAX(purpose_width, layout_width(command->text));
    }

    guint beside = INDENT + command_width + GAP;
    guint indent = beside + purpose_width <= width ? beside : 3 * INDENT;
    for (guint i = 0; i < commands->len; i++) {
        const Part *command = commands->pdata[i];
        g_autofree char *lead = g_strconcat("  ", command->label, NULL);
        write_entry(out, lead, indent, 0, command->text, width);
    }
}

static void write_closing(GString *out, const Document *document, guint width)
{
    for (guint i = 0; i < document->closing->len; i++) {
        const Part *line = document->closing->pdata[i];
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
    guint text_width = MIN(width, MAX_TEXT_WIDTH);
    g_autoptr(GString) out = g_string_new("");
    write_body(out, document->body, width, text_width);

    if (document->notes->len) {
        begin_block(out);
        g_string_append(out, "Notes\n");
        write_notes(out, document->notes, false, text_width);
        write_notes(out, document->notes, true, text_width);
    }

    if (document->closing->len || document->commands->len) {
        begin_block(out);
        write_closing(out, document, text_width);
        write_commands(out, document->commands, width);
    }
    return layout_print(out->str, colored);
}
