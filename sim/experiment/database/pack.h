/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Packs the rows of the large tables into blocks, so that SQLite stores few wide rows instead of many small ones.
 *
 * A block has up to BLOCK_CELLS values, its cells.  Its layout says for each of its rows which cell has the value of
 * each column, and gives the name of a metric or series.  Most runs have the same layouts, which are stored once.
 * Workers pack their results; blocks.h stores the bytes and defines the views that unpack them. */
#pragma once
#include <sqlite3.h>
#include <stdbool.h>

#include "world/result.h"

enum { BLOCK_CELLS = 64, BLOCK_COLUMNS = 8, NO_CELL = 255 };

/* A value as SQLite stores it. */
typedef struct {
    int type; /* SQLITE_NULL, SQLITE_INTEGER, SQLITE_FLOAT or SQLITE_TEXT */
    union {
        int64_t whole;
        double real;
        const char *text;
    };
} Cell;

/* The bytes of a block begin with this header.  The layout follows: for each row its name as a cell, and then one byte
 * per column, the number of its cell or NO_CELL.  Then come the cells: one byte for the type, and 8 bytes for a number,
 * or a text with its NUL. */
typedef struct {
    uint32_t layout_size, cells_size; /* bytes */
    uint32_t layout_hash;
    uint32_t table; /* index in result_tables */
} BlockHeader;

/* True if the table is stored in blocks. */
bool pack_is_packed(const ResultTable *table);

/* True if the first column of a packed table is a name that its layouts have. */
bool pack_is_named(const ResultTable *table);

/* True if the rows of a packed table are bins, with the columns below.  Consecutive bins of equal width form a scaled
 * block: it stores the width once, `low` divided by the width, and no cell for `high`. */
bool pack_has_bins(const ResultTable *table);
enum { BIN_NAME, BIN_LOW, BIN_HIGH, BIN_COUNT };
enum { BIN_WIDTH_CELL = 0 };

guint pack_columns(const ResultTable *table);

/* Converts one value of a row in a RunResult. */
Cell pack_cell(const Column *column, const void *row);

/* Converts a number.  A whole number becomes an integer, which needs fewer bytes; NaN becomes NULL. */
Cell pack_real(double value);

/* Appends the blocks for `count` rows of one run.  `cells` has pack_columns() values per row. */
void pack_rows(GByteArray *out, const ResultTable *table, const Cell *cells, guint count);

/* Returns the blocks for all packed tables of a result, with the metrics `wall_s` and `events_per_s`. */
GByteArray *pack_tables(const RunResult *result);

/* Sets result->packed, and removes the rows that it has.  Only the metric `kept` also stays in result->metrics. */
void pack_result(RunResult *result, const char *kept);

/* Reads the cell at *at, and moves *at behind it.  Returns false if the bytes up to `end` are not a cell. */
bool pack_read_cell(const guint8 **at, const guint8 *end, Cell *cell);
