/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a table as LaTeX.  A tabular breaks no lines, so its texts are wrapped as on a terminal. */
#include <math.h>
#include <string.h>

#include "report/format/grid_private.h"
#include "report/format/layout.h"

/* ---- widths, in pt, at the smallest size of \banyantable ---- */

#define LINE_WIDTH 345.0 /* of the class article */
#define COLUMN_GAP 4.0
#define EM 8.0

enum { MAX_CHARACTERS = 108 };

/* In Computer Modern of 7 pt, rounded up.  Most other fonts are narrower. */
static double character_width(gunichar character)
{
    static const struct {
        const char *characters;
        double width;
    } classes[] = {
        { "il.,:;!'[]", 2.3 },       { "fj -I" NO_BREAK, 2.9 }, { "rst()", 3.2 }, { "cez", 3.6 },
        { "0123456789ago*/–", 4.0 }, { "bdhknpquvxy_", 4.5 },   { "MW", 8.1 },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(classes); i++)
        if (g_utf8_strchr(classes[i].characters, -1, character))
            return classes[i].width;
    return 6.6;
}

/* The width of a text that is wrapped to so many characters. */
static double wrapped_width(const char *text, guint characters)
{
    g_autofree char *plain = layout_without_marks(text);
    g_autoptr(GPtrArray) lines = layout_wrap_cell(plain, characters);

    double widest = 0;
    for (guint i = 0; i < lines->len; i++) {
        double width = 0;
        for (const char *c = lines->pdata[i]; *c; c = g_utf8_next_char(c))
            width += character_width(g_utf8_get_char(c));
        widest = fmax(widest, width);
    }
    return widest;
}

/* What the widest cells of a column need. */
typedef struct {
    double marks; /* after the numbers */
    double cells; /* with the marks, but without the annexes */
    double annex;
} CellWidths;

static CellWidths measure_cells(const Table *table, const GridColumn *column)
{
    CellWidths widths = { 0 };
    for (guint row = 1; row <= table_rows(table); row++) {
        const TableCell *cell = table_cell(table, row, column->index);
        g_autofree char *text = column->is_left ? grid_cell_text(table, column, row) : g_strdup(cell->text);
        guint padding = column->is_left ? 0 : grid_missing_decimals(column, text);
        widths.cells = fmax(widths.cells, wrapped_width(text, column->width) + padding * character_width('0'));

        if (!column->is_left)
            widths.marks = fmax(widths.marks, wrapped_width(cell->mark, MAX_CHARACTERS));

        g_autofree char *annex = grid_annex_text(table, column, row);
        widths.annex = fmax(widths.annex, wrapped_width(annex, MAX_CHARACTERS));
    }

    /* A single star needs no room if it can stand in the gap. */
    if (!column->annex || table->annexes == ANNEXES_BELOW)
        widths.marks = fmax(widths.marks - character_width('*'), 0);
    widths.cells += widths.marks;
    return widths;
}

static double column_width(const Table *table, const GridColumn *column)
{
    CellWidths widths = measure_cells(table, column);
    double widest = fmax(widths.cells, widths.annex);
    if (widths.annex > 0 && table->annexes != ANNEXES_BELOW)
        widest = widths.cells + character_width(' ') + widths.annex;
    return fmax(widest, wrapped_width(column->heading, column->width));
}

static double part_width(const TableGrid *part)
{
    double width = 0;
    for (guint first = 0; first < part->count; first = grid_group_end(part, first)) {
        guint end = grid_group_end(part, first);
        double columns = 0;
        for (guint c = first; c < end; c++)
            columns += column_width(part->table, &part->columns[c]) + COLUMN_GAP;

        const char *group = part->columns[first].group;
        width += group ? fmax(columns, wrapped_width(group, grid_span_width(part, first, end)) + COLUMN_GAP) : columns;
    }
    return width;
}

static bool all_fit(const GArray *parts)
{
    for (guint i = 0; i < parts->len; i++)
        if (part_width(&g_array_index(parts, TableGrid, i)) > LINE_WIDTH)
            return false;
    return true;
}

/* Returns the widest layout (an array of TableGrid) that fits on paper. */
static GArray *fitting_parts(const Table *table)
{
    enum { MIN_CHARACTERS = 48, STEP = 3 };
    for (guint characters = MAX_CHARACTERS; characters > MIN_CHARACTERS; characters -= STEP) {
        g_autoptr(GArray) parts = grid_parts(table, characters);
        if (all_fit(parts))
            return g_steal_pointer(&parts);
    }
    return grid_parts(table, MIN_CHARACTERS);
}

/* Returns the widest layout that is one part of at most `room`; NULL if there is none. */
static GArray *whole_within(const Table *table, double room)
{
    for (guint characters = 2 * MAX_CHARACTERS;;) {
        g_autoptr(GArray) parts = grid_parts(table, characters);
        const TableGrid *part = &g_array_index(parts, TableGrid, 0);
        if (parts->len > 1 || part->spacing.word_width || (part->wraps_labels && table->annexes != ANNEXES_BELOW))
            return NULL;
        if (part_width(part) <= room)
            return g_steal_pointer(&parts);
        characters = grid_span_width(part, 0, part->count) - 1;
    }
}

/* The same for a table with annexes, which it moves below their values if necessary, unless one page is then too short. */
static GArray *whole_with_annexes(Table *table, double room)
{
    GArray *parts = whole_within(table, room);
    if (parts || (room < LINE_WIDTH && 2 * table_rows(table) > TABLE_PAGE_LINES))
        return parts;

    table->annexes = ANNEXES_BELOW;
    parts = whole_within(table, room);
    if (!parts)
        table->annexes = ANNEXES_BESIDE;
    return parts;
}

/* ---- writing ---- */

enum { SUBHEADING_WIDTH = 70 }; /* characters */

static void write_text(GString *out, const char *text)
{
    g_autofree char *safe = table_markup(text, TABLE_LATEX);
    g_string_append(out, safe);
}

/* `anchor` is 't' or 'b'.  Returns the number of lines. */
static guint write_wrapped(GString *out, const char *text, guint width, char align, char anchor)
{
    g_autoptr(GPtrArray) lines = layout_wrap_cell(text, width);
    if (lines->len > 1)
        g_string_append_printf(out, "\\begin{tabular}[%c]{@{}%c@{}}", anchor, align);

    for (guint i = 0; i < lines->len; i++) {
        g_string_append(out, i ? "\\\\" : "");
        write_text(out, lines->pdata[i]);
    }

    if (lines->len > 1)
        g_string_append(out, "\\end{tabular}");
    return lines->len;
}

/* Makes the text from `start` on the argument of a command. */
static void enclose(GString *out, gsize start, const char *opening)
{
    g_string_insert(out, (gssize)start, opening);
    g_string_append_c(out, '}');
}

static char alignment(const GridColumn *column)
{
    return grid_aligns_left(column) ? 'l' : 'r';
}

/* Returns false if there are none. */
static bool write_group_headings(GString *out, const TableGrid *part)
{
    g_autoptr(GString) row = g_string_new("");
    g_autoptr(GString) rules = g_string_new("");
    for (guint c = 0; c < part->count; c = grid_group_end(part, c)) {
        g_string_append(row, c ? " & " : "");
        if (!part->columns[c].group)
            continue;

        guint end = grid_group_end(part, c);
        g_string_append_printf(row, "\\multicolumn{%u}{c}{", end - c);
        (void)write_wrapped(row, part->columns[c].group, grid_span_width(part, c, end), 'c', 'b');
        g_string_append_c(row, '}');
        g_string_append_printf(rules, "\\banyanspan{%u-%u}", c + 1, end);
    }

    if (rules->len)
        g_string_append_printf(out, "%s \\\\[.2ex]\n%s\\noalign{\\kern.5ex}\n", row->str, rules->str);
    return rules->len > 0;
}

static void write_headings(GString *out, const TableGrid *part)
{
    g_string_append(out, "\\begin{tabular}{");
    for (guint c = 0; c < part->count; c++)
        g_string_append_c(out, alignment(&part->columns[c]));
    g_string_append(out, "}\n\\banyanrule{.08em}\n");

    bool has_groups = write_group_headings(out, part);
    for (guint c = 0; c < part->count; c++) {
        const GridColumn *column = &part->columns[c];
        g_string_append(out, c ? " & " : "");

        gsize start = out->len;
        guint lines = write_wrapped(out, column->heading, column->width, alignment(column), 'b');
        if (has_groups && !column->group && lines > 1)
            enclose(out, start, "\\banyanrise{");
    }
    g_string_append(out, " \\\\\n");
}

/* Begins a box of this estimated width, whose text may extend beyond it. */
static void begin_box(GString *out, double width, char align)
{
    char number[G_ASCII_DTOSTR_BUF_SIZE];
    g_string_append_printf(out, "\\makebox[%sem][%c]{", g_ascii_formatd(number, sizeof number, "%.2f", width / EM),
                           align);
}

/* All rows have the same room for marks, and missing decimals take theirs, so that the decimal points align. */
static void write_number(GString *out, const Table *table, const GridColumn *column, CellWidths widths, guint row)
{
    const TableCell *cell = table_cell(table, row, column->index);
    write_text(out, cell->text);
    if (*cell->mark) {
        bool is_raised = g_str_equal(cell->mark, "*"); /* by the font; a superscript would be below 7 pt */
        g_string_append(out, is_raised ? "\\rlap{" : "\\rlap{\\raise\\jot\\hbox{");
        write_text(out, cell->mark);
        g_string_append(out, is_raised ? "}" : "}}");
    }

    guint missing = grid_missing_decimals(column, cell->text);
    for (guint i = 0; i < missing; i++)
        g_string_append(out, i == 0 && !strchr(cell->text, '.') ? "\\ " : "\\enspace");
    if (widths.marks > 0) {
        begin_box(out, widths.marks, 'l');
        g_string_append_c(out, '}');
    }
}

/* Writes a number with its annex, and returns the number of lines. */
static guint write_value(GString *out, const Table *table, const GridColumn *column, CellWidths widths, guint row)
{
    g_autofree char *annex = grid_annex_text(table, column, row);
    if (*annex && table->annexes == ANNEXES_BELOW) {
        g_string_append(out, "\\begin{tabular}[t]{@{}r@{}}");
        write_number(out, table, column, widths, row);
        g_string_append(out, "\\\\[-.5ex]\\scriptsize ");
        write_text(out, annex);
        g_string_append(out, "\\end{tabular}");
        return 2;
    }

    if (column->annex == ANNEX_WORDS)
        begin_box(out, widths.cells, 'r');
    write_number(out, table, column, widths, row);
    if (column->annex == ANNEX_WORDS) {
        g_string_append(out, "}\\ ");
        write_text(out, annex);
    } else if (column->annex_width && table->annexes == ANNEXES_BESIDE) {
        begin_box(g_string_append(out, "\\ "), widths.annex, 'l');
        write_text(out, annex);
        g_string_append_c(out, '}');
    }
    return 1;
}

/* Returns the number of rows from this one on that share its label in the column. */
static guint rows_with_label(const TableGrid *part, guint row, guint column)
{
    guint end = row + 1;
    while (end <= table_rows(part->table) && grid_repeated_labels(part, end) > column)
        end++;
    return end - row;
}

/* `above` lines of the page are used.  Returns the number of lines. */
static guint write_row(GString *out, const TableGrid *part, const CellWidths *widths, guint row, guint above)
{
    guint repeated = above ? grid_repeated_labels(part, row) : 0;
    guint height = 1;
    for (guint c = 0; c < part->count; c++) {
        const GridColumn *column = &part->columns[c];
        g_string_append(out, c ? " & " : "");
        if (c < repeated)
            continue;
        if (!column->is_left) {
            guint lines = write_value(out, part->table, column, widths[c], row);
            height = MAX(height, lines);
            continue;
        }

        g_autofree char *text = grid_cell_text(part->table, column, row);
        gsize start = out->len;
        guint lines = write_wrapped(out, text, column->width, 'l', 't');

        /* A label of several lines can extend beside the next rows, if they omit it. */
        if (lines > 1 && lines <= rows_with_label(part, row, c) && above + 2 * lines <= TABLE_PAGE_LINES)
            enclose(out, start, "\\smash{");
        else
            height = MAX(height, lines);
    }

    g_string_append(out, " \\\\\n");
    return height;
}

static bool begins_group(const TableGrid *part, guint row)
{
    bool follows_group = grid_repeated_labels(part, row - 1) > 0;
    return !grid_repeated_labels(part, row) && (follows_group || rows_with_label(part, row, 0) > 1);
}

static void write_subheading(GString *out, const TableGrid *part, const char *text, bool is_first)
{
    g_string_append(out, is_first ? "" : "\\noalign{\\kern.6ex}\n");
    g_string_append_printf(out, "\\multicolumn{%u}{l}{\\itshape ", part->count);
    (void)write_wrapped(out, text, SUBHEADING_WIDTH, 'l', 't');
    g_string_append(out, "} \\\\\n");
}

/* Takes the rows from *row on that fit on a page, and advances *row.  If `whole` is not NULL, the part lacks the first
 * column of that table, whose texts then stand above their rows. */
static Tabular next_tabular(const TableGrid *part, const CellWidths *widths, const Table *whole, guint *row)
{
    GString *out = g_string_new("");
    write_headings(out, part);

    guint lines = 0;
    for (; *row <= table_rows(part->table) && lines < TABLE_PAGE_LINES; ++*row) {
        if (!lines || *row == part->table->first_total)
            g_string_append(out, "\\banyanrule{.05em}\n");
        else if (begins_group(part, *row))
            g_string_append(out, "\\noalign{\\kern.6ex}\n");

        const char *label = whole ? table_cell(whole, *row, 0)->unbroken : NULL;
        if (label && (!lines || g_strcmp0(label, table_cell(whole, *row - 1, 0)->unbroken) != 0))
            write_subheading(out, part, label, lines++ == 0);
        lines += write_row(out, part, widths, *row, lines);
    }

    g_string_append(out, "\\banyanrule{.08em}\n\\end{tabular}");
    return (Tabular){ .latex = g_string_free(out, FALSE), .lines = lines };
}

static void tabular_clear(gpointer tabular)
{
    g_free(((Tabular *)tabular)->latex);
}

static void add_tabulars(GArray *tabulars, const TableGrid *part, const Table *whole)
{
    g_autofree CellWidths *widths = g_new(CellWidths, part->count);
    for (guint c = 0; c < part->count; c++)
        widths[c] = measure_cells(part->table, &part->columns[c]);

    double width = part_width(part);
    for (guint row = 1; row <= table_rows(part->table);) {
        Tabular tabular = next_tabular(part, widths, whole, &row);
        tabular.width = width;
        g_array_append_val(tabulars, tabular);
    }
}

/* Turns a first column of prose into subheadings.  Returns false if the rest would still have to be divided. */
static bool add_with_subheadings(GArray *tabulars, const Table *table)
{
    if (!table_column_at(table, 0)->is_prose)
        return false;

    g_auto(Table) rest = table_view(table, 1);
    rest.labels = 0;
    g_autoptr(GArray) parts = fitting_parts(&rest);
    if (parts->len == 1)
        add_tabulars(tabulars, &g_array_index(parts, TableGrid, 0), table);
    return parts->len == 1;
}

GArray *table_tabulars(const Table *table, bool seeks_column)
{
    GArray *tabulars = g_array_new(FALSE, FALSE, sizeof(Tabular));
    g_array_set_clear_func(tabulars, tabular_clear);

    g_auto(Table) view = table_paper_view(table);
    g_autofree char *legend = table_interval_legend(table);
    g_autoptr(GArray) parts = legend && seeks_column ? whole_with_annexes(&view, TABLE_COLUMN_WIDTH) : NULL;
    if (!parts && (legend || table->annexes != ANNEXES_APART))
        parts = whole_with_annexes(&view, LINE_WIDTH);
    if (!parts)
        parts = fitting_parts(&view);
    if (parts->len > 1 && add_with_subheadings(tabulars, &view))
        return tabulars;

    for (guint i = 0; i < parts->len; i++)
        add_tabulars(tabulars, &g_array_index(parts, TableGrid, i), table_heading_columns(table) ? table : NULL);
    return tabulars;
}
