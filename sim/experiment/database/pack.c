/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/pack.h"

#include <math.h>
#include <string.h>

#include "core/memory.h"

/* How a column gets its cells.  The choice must give the same layouts in most runs. */
typedef enum {
    SHARED,   /* one cell if all rows of the block have the same value; else like OWN */
    OWN,      /* one cell per row */
    SPARSE,   /* like OWN, but NULL needs no cell */
    REPEATED, /* a row uses the cell of the row before it if their values are equal */
    NAMED,    /* no cell: the layout has the value */
    LIMIT,    /* a limit of a bin: like OWN, except in a scaled block */
    CONSTANT, /* SHARED in a block that has only one value */
} Packing;

static const struct {
    const char *table;
    Packing columns[BLOCK_COLUMNS];
} packings[] = {
    { "metric", { NAMED, OWN, SPARSE, SPARSE } },
    { "series", { NAMED, REPEATED, OWN } },
    { "histogram", { SHARED, LIMIT, LIMIT, OWN } },
    { "event", { SHARED, SHARED, SHARED, OWN, SHARED } },
};

static const Packing *packing_of(const ResultTable *table)
{
    for (size_t i = 0; i < G_N_ELEMENTS(packings); i++)
        if (strcmp(packings[i].table, table->name) == 0)
            return packings[i].columns;
    return NULL;
}

bool pack_is_packed(const ResultTable *table)
{
    return packing_of(table) != NULL;
}

bool pack_is_named(const ResultTable *table)
{
    return packing_of(table)[0] == NAMED;
}

bool pack_has_bins(const ResultTable *table)
{
    return packing_of(table)[BIN_LOW] == LIMIT;
}

guint pack_columns(const ResultTable *table)
{
    guint count = 0;
    while (table->columns[count].name)
        count++;
    return count;
}

static Cell whole(int64_t value)
{
    return (Cell){ .type = SQLITE_INTEGER, .whole = value };
}

Cell pack_real(double value)
{
    if (isnan(value))
        return (Cell){ .type = SQLITE_NULL };
    if (fabs(value) < 0x1p53 && value == (double)(int64_t)value)
        return whole((int64_t)value);
    return (Cell){ .type = SQLITE_FLOAT, .real = value };
}

static ALWAYS_INLINE Cell cell_of(const Column *column, const void *row)
{
    const void *value = (const char *)row + column->offset;
    const Cell none = { .type = SQLITE_NULL };
    switch (column->type) {
    case COLUMN_TEXT:
        return *(const ResultTEXT *)value ? (Cell){ .type = SQLITE_TEXT, .text = *(const ResultTEXT *)value } : none;
    case COLUMN_REAL:
        return pack_real(*(const ResultREAL *)value);
    case COLUMN_WHOLE:
        return whole((int64_t) * (const ResultWHOLE *)value);
    case COLUMN_COUNT:
        return whole(*(const ResultCOUNT *)value);
    case COLUMN_NODE:
        return *(const ResultNODE *)value == NODE_NONE ? none : whole(*(const ResultNODE *)value);
    case COLUMN_TIME:
        return *(const ResultTIME *)value < 0 ? none : pack_real((double)*(const ResultTIME *)value / 1e9);
    }
    return none;
}

Cell pack_cell(const Column *column, const void *row)
{
    return cell_of(column, row);
}

static inline bool are_equal(const Cell *a, const Cell *b)
{
    if (a->type != b->type)
        return false;
    if (a->type == SQLITE_TEXT)
        return a->text == b->text || strcmp(a->text, b->text) == 0;
    return a->type == SQLITE_NULL || a->whole == b->whole;
}

static size_t cell_size(const Cell *cell)
{
    if (cell->type == SQLITE_NULL)
        return 1;
    return 1 + (cell->type == SQLITE_TEXT ? strlen(cell->text) + 1 : sizeof(int64_t));
}

static inline guint8 *put_cell(guint8 *at, const Cell *cell)
{
    *at++ = (guint8)cell->type;
    if (cell->type == SQLITE_NULL)
        return at;
    if (cell->type == SQLITE_TEXT)
        return (guint8 *)g_stpcpy((char *)at, cell->text) + 1;
    memcpy(at, &cell->whole, sizeof cell->whole);
    return at + sizeof cell->whole;
}

bool pack_read_cell(const guint8 **at, const guint8 *end, Cell *cell)
{
    if (*at == end)
        return false;

    cell->type = *(*at)++;
    if (cell->type == SQLITE_NULL)
        return true;
    if (cell->type == SQLITE_TEXT) {
        const guint8 *nul = memchr(*at, 0, (size_t)(end - *at));
        cell->text = (const char *)*at;
        if (nul)
            *at = nul + 1;
        return nul != NULL;
    }

    if ((size_t)(end - *at) < sizeof cell->whole)
        return false;
    memcpy(&cell->whole, *at, sizeof cell->whole);
    *at += sizeof cell->whole;
    return cell->type == SQLITE_INTEGER || cell->type == SQLITE_FLOAT;
}

/* A block while it is filled. */
typedef struct {
    guint columns, rows, used;
    Packing packing[BLOCK_COLUMNS];
    guint8 places[BLOCK_CELLS][BLOCK_COLUMNS]; /* for each row and column, the number of its cell */
    const Cell *cells[BLOCK_CELLS + BLOCK_COLUMNS];
    Cell computed[BLOCK_CELLS]; /* cells that no row has */
} Block;

/* Finds the SHARED columns that have one value in as many rows as a block can always hold. */
static void choose_packing(Block *block, const Packing *packing, const Cell *first, guint count)
{
    guint sure = MIN(count, BLOCK_CELLS / block->columns);
    for (guint c = 0; c < block->columns; c++) {
        block->packing[c] = packing[c];
        if (packing[c] != SHARED)
            continue;

        guint row = 1;
        while (row < sure && are_equal(&first[c], &first[row * block->columns + c]))
            row++;
        block->packing[c] = row == sure ? CONSTANT : OWN;
    }
}

/* Returns false, and does not add the row, if it does not fit into the block. */
static bool add_row(Block *block, const Cell *row)
{
    const guint columns = block->columns;
    const guint rows = block->rows;
    guint used = block->used;
    for (guint c = 0; c < columns; c++) {
        Packing packing = block->packing[c];
        guint8 *place = &block->places[rows][c];

        if (packing == NAMED || (packing == SPARSE && row[c].type == SQLITE_NULL)) {
            *place = NO_CELL;
        } else if (rows && (packing == CONSTANT || packing == REPEATED) && are_equal(&row[c], &row[c] - columns)) {
            *place = block->places[rows - 1][c];
        } else if (rows && packing == CONSTANT) {
            return false;
        } else {
            *place = (guint8)used;
            block->cells[used++] = &row[c];
        }
    }

    if (used > BLOCK_CELLS)
        return false;

    block->used = used;
    block->rows++;
    return true;
}

/* Fills a block with as many of the `count` rows as fit.  If possible, the block ends where a REPEATED value changes:
 * then one more row in a sample of the series does not change the layouts of all later blocks. */
static void fill(Block *block, const Cell *first, guint count)
{
    guint repeated = 0; /* a table has at most one such column */
    while (repeated < block->columns && block->packing[repeated] != REPEATED)
        repeated++;

    guint whole_rows = 0, whole_used = 0;
    while (block->rows < count) {
        const Cell *row = first + block->rows * block->columns;
        if (repeated < block->columns && block->rows && !are_equal(&row[repeated], &row[repeated] - block->columns)) {
            whole_rows = block->rows;
            whole_used = block->used;
        }
        if (block->rows == BLOCK_CELLS || !add_row(block, row))
            break;
    }

    if (block->rows < count && whole_rows) {
        block->rows = whole_rows;
        block->used = whole_used;
    }
}

/* Returns the width of a bin whose limits are multiples of this width; else 0. */
static int64_t aligned_width(const Cell *bin)
{
    if (bin[BIN_LOW].type != SQLITE_INTEGER || bin[BIN_HIGH].type != SQLITE_INTEGER)
        return 0;

    int64_t low = bin[BIN_LOW].whole;
    int64_t high = bin[BIN_HIGH].whole;
    return low >= 0 && high > low && low % (high - low) == 0 ? high - low : 0;
}

static guint8 add_cell(Block *block, const Cell *cell)
{
    block->cells[block->used] = cell;
    return (guint8)block->used++;
}

static guint8 add_number(Block *block, int64_t number)
{
    block->computed[block->used] = whole(number);
    return add_cell(block, &block->computed[block->used]);
}

/* Fills a scaled block (pack.h) with the leading bins of equal name and width.  Returns false if there are too few. */
static bool fill_scaled(Block *block, const Cell *first, guint count)
{
    enum { BINS_LEAST = 8 }; /* a block costs about 90 bytes, and scaling saves about 10 per bin */
    enum { BINS_MOST = (BLOCK_CELLS - 2) / 2 };

    int64_t width = aligned_width(first);
    guint bins = 0;
    for (const Cell *bin = first; width && bins < MIN(count, BINS_MOST); bin += block->columns) {
        if (aligned_width(bin) != width || !are_equal(&bin[BIN_NAME], &first[BIN_NAME]))
            break;
        bins++;
    }
    if (bins < BINS_LEAST)
        return false;

    g_assert(block->used == BIN_WIDTH_CELL);
    add_number(block, width);
    guint8 name = add_cell(block, &first[BIN_NAME]);

    for (const Cell *bin = first; block->rows < bins; bin += block->columns) {
        guint8 *places = block->places[block->rows++];
        places[BIN_NAME] = name;
        places[BIN_LOW] = add_number(block, bin[BIN_LOW].whole / width);
        places[BIN_HIGH] = NO_CELL;
        places[BIN_COUNT] = add_cell(block, &bin[BIN_COUNT]);
    }
    return true;
}

static uint32_t hash_of(const guint8 *bytes, size_t size)
{
    uint64_t hash = size;
    for (size_t i = 0; i < size; i += sizeof hash) {
        uint64_t word = 0;
        if (size - i >= sizeof word)
            memcpy(&word, bytes + i, sizeof word);
        else
            memcpy(&word, bytes + i, size - i);
        hash = (hash ^ word ^ hash >> 32) * 0x9e3779b97f4a7c15u;
    }
    return (uint32_t)(hash >> 32);
}

static void put_block(GByteArray *out, const ResultTable *table, const Block *block, const Cell *first)
{
    const Cell none = { .type = SQLITE_NULL };
    bool named = block->packing[0] == NAMED;
    BlockHeader header = { .layout_size = block->rows * block->columns, .table = (uint32_t)(table - result_tables) };
    for (guint r = 0; r < block->rows; r++)
        header.layout_size += cell_size(named ? &first[r * block->columns] : &none);
    for (guint i = 0; i < block->used; i++)
        header.cells_size += cell_size(block->cells[i]);

    guint start = out->len;
    g_byte_array_set_size(out, start + (guint)sizeof header + header.layout_size + header.cells_size);
    guint8 *layout = out->data + start + sizeof header, *at = layout;
    for (guint r = 0; r < block->rows; r++) {
        at = put_cell(at, named ? &first[r * block->columns] : &none);
        for (guint c = 0; c < block->columns; c++)
            *at++ = block->places[r][c];
    }
    for (guint i = 0; i < block->used; i++)
        at = put_cell(at, block->cells[i]);

    header.layout_hash = hash_of(layout, header.layout_size);
    memcpy(out->data + start, &header, sizeof header);
}

void pack_rows(GByteArray *out, const ResultTable *table, const Cell *cells, guint count)
{
    const Packing *packing = packing_of(table);
    Block block = { .columns = pack_columns(table) };
    g_assert(packing && block.columns > 0 && block.columns <= BLOCK_COLUMNS);

    bool has_bins = pack_has_bins(table);
    for (guint done = 0; done < count; done += block.rows) {
        const Cell *first = cells + (size_t)done * block.columns;
        block.rows = block.used = 0;
        choose_packing(&block, packing, first, count - done);
        if (!has_bins || !fill_scaled(&block, first, count - done))
            fill(&block, first, count - done);
        put_block(out, table, &block, first);
    }
}

static Cell *add_cells(Cell *at, const ResultTable *table, const void *rows, guint count)
{
    for (guint r = 0; r < count; r++)
        for (const Column *column = table->columns; column->name; column++)
            *at++ = cell_of(column, (const char *)rows + r * table->row_size);
    return at;
}

enum { TIME_METRICS = 2 };

static void time_metrics(const RunResult *result, MetricRow times[TIME_METRICS])
{
    double speed = result->wall_s > 0 ? (double)result->event_count / result->wall_s : NAN;
    times[0] = (MetricRow){ "wall_s", result->wall_s, NAN, NAN };
    times[1] = (MetricRow){ "events_per_s", speed, NAN, NAN };
}

GByteArray *pack_tables(const RunResult *result)
{
    MetricRow times[TIME_METRICS];
    time_metrics(result, times);

    GByteArray *out = g_byte_array_sized_new(1 << 15);
    for (const ResultTable *table = result_tables; table->name; table++) {
        if (!pack_is_packed(table))
            continue;

        const GArray *rows = result_array(result, table);
        guint more = rows == result->metrics ? G_N_ELEMENTS(times) : 0;
        g_autofree Cell *cells = g_new0(Cell, ((size_t)rows->len + more + 1) * pack_columns(table));

        add_cells(add_cells(cells, table, rows->data, rows->len), table, times, more);
        pack_rows(out, table, cells, rows->len + more);
    }
    return out;
}

void pack_result(RunResult *result, const char *kept)
{
    result->packed = pack_tables(result);

    MetricRow times[TIME_METRICS];
    time_metrics(result, times);
    g_array_append_vals(result->metrics, times, TIME_METRICS);
    MetricRow row = { result_text(result, kept), result_metric(result, kept), NAN, NAN };

    for (const ResultTable *table = result_tables; table->name; table++)
        if (pack_is_packed(table))
            g_array_set_size(result_array(result, table), 0);
    g_array_append_val(result->metrics, row);
}
