/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/link_values.h"

#include <math.h>
#include <string.h>

#include "core/each.h"
#include "core/error.h"
#include "core/file.h"
#include "core/spelling.h"
#include "core/table/title_unit.h"
#include "graph/format/draft.h"

static const char *unit_of_title(const char *title, Unit kind)
{
    if (kind == UNIT_SHARE && (strchr(title, '%') || title_match(title, "percent|percentage|pct")))
        return "%";
    return title_unit(title, kind);
}

/* ---- reading ---- */

typedef struct {
    Draft *draft;
    const LinkQuantity *quantity;
    const DraftColumn *column;
    const char *argument; /* the title as a scenario has it */
    const char *unit;     /* of bare numbers; may be NULL */
    bool has_percentages; /* some loss had a unit */
    double largest_bare;  /* of the losses without one */
} Reader;

/* Free the text. */
static char *cell_text(const DraftColumn *column, guint link)
{
    if (column->texts) {
        const char *text = link < column->texts->len ? column->texts->pdata[link] : NULL;
        return g_strstrip(g_strdup(text ? text : ""));
    }

    double value = g_array_index(column->values, double, link);
    return isnan(value) ? g_strdup("") : format_number(value);
}

static bool read_bare_loss(Reader *reader, const char *cell, double *value, GError **error)
{
    if (!parse_quantity(cell, UNIT_NONE, value, error))
        return false;
    if (*value > 1)
        return error_set(error, SIM_ERROR_RANGE,
                         "'%s' is out of range; use 0 to 1, or for percentages, write link(%s, %%)", cell,
                         reader->argument);

    reader->largest_bare = fmax(reader->largest_bare, *value);
    return true;
}

static bool read_quantity(Reader *reader, const char *cell, double *value, GError **error)
{
    Unit kind = reader->quantity->kind;
    const char *examples = kind == UNIT_SHARE ? "2 %, or 0 for no loss" : "10 Mbit/s, or unlimited";
    Numeral numeral;
    if (cell_is_missing(cell))
        return error_set(error, SIM_ERROR_SYNTAX, "value missing; write for example %s", examples);
    if (!numeral_read(cell, &numeral))
        return error_set(error, SIM_ERROR_SYNTAX, "'%s' is not a number; write for example %s", cell, examples);
    if (numeral.doubtful && numeral.mark == ',')
        return error_set(error, SIM_ERROR_SYNTAX, "the comma in '%s' is ambiguous; remove it, or write a point", cell);

    const char *unit = *numeral.rest ? unit_spelled(numeral.rest, kind) : reader->unit;
    if (!unit && *numeral.rest)
        return error_set(error, SIM_ERROR_SYNTAX, "unknown unit in '%s'; write for example %s", cell, examples);
    if (!unit && kind == UNIT_SHARE)
        return read_bare_loss(reader, numeral.plain, value, error);
    if (!unit)
        return error_set(error, SIM_ERROR_SYNTAX,
                         "unit missing in '%s'; write link(%s, Mbit/s), or another unit, such as MB/s", cell,
                         reader->argument);

    reader->has_percentages |= kind == UNIT_SHARE;
    g_autofree char *text = g_strjoin(" ", numeral.plain, unit, NULL);
    return parse_quantity(text, kind, value, error);
}

static bool read_cell(Reader *reader, guint link, double *value, GError **error)
{
    g_autofree char *cell = cell_text(reader->column, link);
    bool is_bandwidth = reader->quantity->kind == UNIT_BANDWIDTH;
    *value = INFINITY;
    if (is_bandwidth && cell_is_unlimited(cell))
        return true;
    if (!read_quantity(reader, cell, value, error))
        return false;

    if (is_bandwidth && *value < 1)
        return error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use 1 bit/s or more, or unlimited", cell);
    if (reader->has_percentages && reader->largest_bare > 0)
        return error_set(
            error, SIM_ERROR_SYNTAX,
            "only some values have a %% sign; add it to all, or if all are percentages, write link(%s, %%)",
            reader->argument);
    return true;
}

static bool refuse_link(const Reader *reader, guint link, const GError *reason)
{
    const Draft *draft = reader->draft;
    unsigned line = link < draft->link_lines->len ? g_array_index(draft->link_lines, unsigned, link) : 0;
    g_autofree char *from = draft_id_text(draft, draft->links.a[link]);
    g_autofree char *to = draft_id_text(draft, draft->links.b[link]);

    g_autoptr(GString) message = g_string_new(draft->text->file);
    if (line)
        g_string_append_printf(message, ":%u", line);
    g_string_append_printf(message, ": '%s' of the link from %s to %s: %s", reader->column->name, from, to,
                           reason->message);

    g_autofree char *shown = error_text(message->str);
    return error_set(draft->error, reason->code, "%s", shown);
}

/* Tools such as Mininet write 0.5 for 0.5 %. */
static void note_bare_losses(const Reader *reader)
{
    file_notef(reader->draft->text->file,
               "the column '%s' is read as probabilities, so %g is a loss of %g %%; for "
               "percentages, write link(%s, %%)",
               reader->column->name, reader->largest_bare, 100 * reader->largest_bare, reader->argument);
}

static void note_unit_of_title(const Reader *reader)
{
    const LinkQuantity *quantity = reader->quantity;
    g_autofree char *note = quantity->unit ? title_unit_conflict(quantity->column, quantity->kind,
                                                                 unit_size_of(quantity->unit, quantity->kind))
                                           : title_bits_note(quantity->column, quantity->kind);
    if (note)
        file_notef(reader->draft->text->file, "%s", note);
}

bool draft_keep_quantity(Draft *draft, const LinkQuantity *quantity)
{
    g_autofree char *argument = title_as_argument(quantity->column);
    Reader reader = { .draft = draft, .quantity = quantity, .argument = argument };
    reader.unit = quantity->unit ? quantity->unit : unit_of_title(quantity->column, quantity->kind);
    reader.column = draft_column_named(draft->columns, quantity->column);
    if (!reader.column)
        return draft_fault(draft, "the file has changed while it was read; run the command again");

    guint count = (guint)draft->links.count;
    g_autofree double *values = g_new0(double, count + 1);
    for (guint link = 0; link < count; link++) {
        g_autoptr(GError) reason = NULL;
        bool is_loop = draft->links.a[link] == draft->links.b[link];
        if (!is_loop && !read_cell(&reader, link, &values[link], &reason))
            return refuse_link(&reader, link, reason);
    }
    if (reader.largest_bare > 0)
        note_bare_losses(&reader);
    note_unit_of_title(&reader);
    if (draft->is_matrix)
        file_note(draft->text->file,
                  "in a matrix, 0, negative numbers and empty cells mean no link; for links without a loss or limit, "
                  "use a table of links",
                  "");

    g_ptr_array_set_size(draft->columns, 0);
    g_array_append_vals(draft_column(draft, "quantity")->values, values, count);
    return true;
}

/* ---- advice ---- */

static int rank_title(const char *title, Unit kind)
{
    int as_loss = title_match(title, "loss|packetloss|lossrate|pktloss|plr|droprate|drop|errorrate|verlust");
    if (kind == UNIT_SHARE)
        return as_loss;

    int rank = title_match(title, "bandwidth|bw|linkspeedraw|capacity|bitrate|datarate|throughput|speed|bandbreite");
    return as_loss ? 0 : rank + (title_unit(title, kind) != NULL);
}

/* Returns the largest number without a unit, 0 if all have a unit of this kind, and NaN if there is no such value. */
static double largest_bare(const Topology *topology, const LinkColumn *column, Unit kind)
{
    double largest = NAN;
    for (uint32_t i = 0; i < topology->graph->first[topology->nodes]; i++) {
        Numeral numeral;
        if (column->values)
            largest = fmax(largest, column->values[i]);
        else if (!column->texts[i] || !numeral_read(column->texts[i], &numeral))
            continue;
        else if (!*numeral.rest)
            largest = fmax(largest, g_ascii_strtod(numeral.plain, NULL));
        else if (unit_spelled(numeral.rest, kind))
            largest = fmax(largest, 0);
    }
    return largest;
}

static const char *guess_unit(Unit kind, double largest)
{
    if (kind == UNIT_SHARE)
        return largest > 1 ? "%" : NULL;
    if (largest <= 0)
        return NULL;
    return largest < 1e6 ? "Mbit/s" : "bit/s";
}

const char *format_defined_unit(TopologyFormat format, const char *column, Unit kind)
{
    if (format == FORMAT_REPETITA && kind == UNIT_BANDWIDTH && g_str_equal(column, "bw"))
        return "kbit/s";
    if (format == FORMAT_REPETITA && kind == UNIT_TIME && g_str_equal(column, "delay"))
        return "us";
    return NULL;
}

char *format_unit_conflict(TopologyFormat format, const char *column, Unit kind, const char *unit)
{
    const char *defined = format_defined_unit(format, column, kind);
    if (!unit || !defined || unit_size_of(unit, kind) == unit_size_of(defined, kind))
        return NULL;

    return g_strdup_printf("in this format, '%s' is in %s, but the unit of the scenario is used", column, defined);
}

bool link_quantity_guess(const Topology *topology, TopologyFormat format, Unit kind, LinkQuantity *guess)
{
    /* The capacity of a payment channel is an amount of money. */
    if (format == FORMAT_LIGHTNING)
        return false;

    int best_rank = 0;
    FOR_POINTERS (const LinkColumn, column, topology->columns) {
        int rank = rank_title(column->name, kind);
        double largest = rank > best_rank ? largest_bare(topology, column, kind) : NAN;
        if (isnan(largest))
            continue;

        const char *unit = format_defined_unit(format, column->name, kind);
        if (!unit && !unit_of_title(column->name, kind))
            unit = guess_unit(kind, largest);
        *guess = (LinkQuantity){ column->name, kind, unit };
        best_rank = rank;
    }
    return best_rank > 0;
}

char *link_quantity_line(const LinkQuantity *quantity)
{
    g_autofree char *title = title_as_argument(quantity->column);
    g_autofree char *arguments = g_strjoin(", ", title, quantity->unit, NULL);
    return g_strdup_printf("%s = link(%s)", quantity->kind == UNIT_SHARE ? "loss" : "link-bandwidth", arguments);
}
