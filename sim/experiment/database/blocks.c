/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/blocks.h"

#include <string.h>

#include "core/error.h"
#include "experiment/database/schema.h"

/* ---- tables and views ---- */

/* Appends an SQL expression for the value of a column: the block's cell cN, where N is the layout's atCOLUMN.  Two
 * levels of CASE need a quarter of the comparisons of one. */
static void add_choice(GString *sql, guint column)
{
    enum { WIDTH = 8 };
    g_string_append_printf(sql, "CASE at%u / %d", column, WIDTH);
    for (guint cell = 0; cell < BLOCK_CELLS; cell++) {
        if (cell % WIDTH == 0)
            g_string_append_printf(sql, "\n    WHEN %u THEN CASE at%u", cell / WIDTH, column);
        g_string_append_printf(sql, " WHEN %u THEN c%u%s", cell, cell, cell % WIDTH == WIDTH - 1 ? " END" : "");
    }
    g_string_append(sql, " END");
}

/* Appends an expression for the column BIN_LOW or BIN_HIGH, whether the block is scaled or not. */
static void add_bin_limit(GString *sql, guint column)
{
    g_string_append_printf(sql, "CASE WHEN at%d IS NULL THEN c%d * (%s", BIN_HIGH, BIN_WIDTH_CELL,
                           column == BIN_HIGH ? "1 + " : "");
    add_choice(sql, BIN_LOW);

    g_string_append(sql, ") ELSE ");
    add_choice(sql, column);
    g_string_append(sql, " END");
}

/* Returns the SQL that creates the view NAME_row if `rows` is true, else the view NAME. */
static char *view_text(const ResultTable *table, bool rows)
{
    g_auto(GStrv) names = schema_columns(table->name);
    g_autofree char *list = g_strjoinv(", ", names);
    if (!rows)
        return g_strdup_printf("CREATE VIEW %s AS SELECT %s FROM %s_row", table->name, list, table->name);

    GString *sql = g_string_new("");
    g_string_printf(sql, "CREATE VIEW %s_row AS SELECT block.run AS run", table->name);
    for (guint c = 0; table->columns[c].name; c++) {
        if (c == 0 && pack_is_named(table)) {
            g_string_append_printf(sql, ", layout.name AS %s", names[1]);
            continue;
        }

        g_string_append(sql, ",\n  CAST(");
        if (pack_has_bins(table) && (c == BIN_LOW || c == BIN_HIGH))
            add_bin_limit(sql, c);
        else
            add_choice(sql, c);
        g_string_append_printf(sql, " AS %s) AS %s", schema_type(table->columns[c].type), names[c + 1]);
    }

    g_string_append_printf(sql,
                           ",\n  block.id * %d + layout.place AS place\n  FROM %s_block AS block "
                           "CROSS JOIN layout ON layout.id = block.layout WHERE NOT deleted >> layout.place & 1",
                           BLOCK_CELLS, table->name);
    return g_string_free(sql, FALSE);
}

/* INSERT adds a block with one row.  DELETE sets the bit of the row in the column `deleted` of its block. */
static void add_triggers(GString *sql, const ResultTable *table)
{
    const char *name = table->name;
    g_auto(GStrv) names = schema_columns(name);
    g_autoptr(GString) cells = g_string_new(""), values = g_string_new(""), equal = g_string_new("run IS OLD.run");
    for (guint c = 0; names[c + 1]; c++) {
        g_string_append_printf(cells, ", c%u", c);
        g_string_append_printf(values, ", NEW.%s", names[c + 1]);
        g_string_append_printf(equal, " AND %s IS OLD.%s", names[c + 1], names[c + 1]);
    }

    g_autofree char *insert =
        g_strdup_printf("INSERT INTO layout SELECT ifnull(max(id), 0) + 1, 0, %s, 0, 1, 2, 3, 4, 5, 6, 7 FROM layout;\n"
                        "  INSERT INTO %s_block(run, layout, deleted%s) SELECT NEW.run, max(id), 0%s FROM layout;",
                        pack_is_named(table) ? "NEW.name" : "NULL", name, cells->str, values->str);

    g_autofree char *place = g_strdup_printf("(SELECT min(place) FROM %s_row WHERE %s)", name, equal->str);
    g_autofree char *delete = g_strdup_printf("UPDATE %s_block SET deleted = deleted | (1 << %s %% %d)\n"
                                              "  WHERE id = %s / %d;",
                                              name, place, BLOCK_CELLS, place, BLOCK_CELLS);

    const char *const triggers[][3] = { { "insert", insert, "" },
                                        { "delete", delete, "" },
                                        { "update", delete, insert } };
    for (size_t i = 0; i < G_N_ELEMENTS(triggers); i++)
        g_string_append_printf(sql, "CREATE TRIGGER %s_%s INSTEAD OF %s ON %s BEGIN\n  %s %s END;", name,
                               triggers[i][0], triggers[i][0], name, triggers[i][1], triggers[i][2]);
}

void blocks_schema(GString *sql)
{
    G_STATIC_ASSERT(BLOCK_COLUMNS == 8 && BLOCK_CELLS == 64);
    g_string_append(sql, "CREATE TABLE layout(id INTEGER, place INTEGER, name TEXT, at0, at1, at2, at3, at4, at5, at6, "
                         "at7, PRIMARY KEY(id, place)) WITHOUT ROWID;"
                         "CREATE INDEX layout_name ON layout(id, name) WHERE name NOT NULL;");
    /* Without statistics SQLite ignores this index, and unpacks all rows of a run to find those with one name. */
    g_string_append(sql, "ANALYZE layout; INSERT INTO sqlite_stat1 VALUES('layout', 'layout', '1000 20 1'), "
                         "('layout', 'layout_name', '500 46 3');");

    for (const ResultTable *table = result_tables; table->name; table++) {
        if (!pack_is_packed(table))
            continue;
        g_string_append_printf(sql,
                               "CREATE TABLE %s_block(id INTEGER PRIMARY KEY, run INTEGER NOT NULL, "
                               "layout INTEGER NOT NULL, deleted INTEGER NOT NULL",
                               table->name);
        for (guint cell = 0; cell < BLOCK_CELLS; cell++)
            g_string_append_printf(sql, ", c%u", cell);

        g_autofree char *rows = view_text(table, true), *view = view_text(table, false);
        g_string_append_printf(sql, "); CREATE INDEX %s_block_run ON %s_block(run); %s; %s;", table->name, table->name,
                               rows, view);
        add_triggers(sql, table);
    }
}

char *blocks_names_query(sqlite3 *db, const char *table)
{
    const ResultTable *packed = schema_packed_table(table);
    bool is_plain = sqlite3_table_column_metadata(db, "main", table, NULL, NULL, NULL, NULL, NULL, NULL) == SQLITE_OK;
    if (!packed || is_plain)
        return g_strdup_printf("SELECT DISTINCT name FROM %s ORDER BY name", table);

    /* The + keeps SQLite from sorting before it removes the duplicates. */
    g_autofree char *places = g_strdup_printf("(SELECT DISTINCT layout AS id, deleted FROM %s_block) "
                                              "CROSS JOIN layout USING (id) WHERE NOT deleted >> place & 1",
                                              table);
    if (pack_is_named(packed))
        return g_strdup_printf("SELECT DISTINCT name FROM %s ORDER BY +name", places);

    /* The name is in a cell, which the rows of a block usually share. */
    GString *sql = g_string_new("SELECT DISTINCT CAST(");
    add_choice(sql, 0);
    g_string_append_printf(sql,
                           " AS TEXT) AS name FROM %s_block CROSS JOIN (SELECT DISTINCT id AS layout, deleted, at0 "
                           "FROM %s) USING (layout, deleted) ORDER BY +name",
                           table, places);
    return g_string_free(sql, FALSE);
}

/* ---- inserting ---- */

enum { LAYOUTS_MOST = 20000 }; /* more layouts than this are not remembered; each has about 1 kB */

typedef struct {
    const guint8 *bytes;
    uint32_t size, hash, table;
    int64_t id;
} BlockLayout;

typedef struct {
    sqlite3_stmt *insert; /* NULL: the table is not packed */
    int bound;            /* number of cells that may still have a value of the last block */
} BlockTable;

struct Blocks {
    sqlite3 *db;
    GArray *tables; /* a BlockTable for each of result_tables */
    sqlite3_stmt *add_place;
    GHashTable *layouts; /* set of BlockLayout, each followed by its bytes */
    int64_t last_layout;
};

static guint layout_hash(gconstpointer layout)
{
    return ((const BlockLayout *)layout)->hash;
}

static gboolean layouts_equal(gconstpointer first, gconstpointer second)
{
    const BlockLayout *a = first, *b = second;
    return a->table == b->table && a->size == b->size && memcmp(a->bytes, b->bytes, a->size) == 0;
}

Blocks *blocks_new(sqlite3 *db)
{
    g_autoptr(Blocks) blocks = g_new0(Blocks, 1);
    blocks->db = db;
    blocks->tables = g_array_new(FALSE, TRUE, sizeof(BlockTable));
    blocks->layouts = g_hash_table_new_full(layout_hash, layouts_equal, g_free, NULL);

    if (!database_number(db, "", "SELECT max(id) FROM layout", &blocks->last_layout, NULL))
        return NULL;
    blocks->add_place = sql_prepare(db, "INSERT INTO layout(id, place, name, at0, at1, at2, at3, at4, at5, at6, at7) "
                                        "VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");
    if (!blocks->add_place)
        return NULL;
    blocks->last_layout = MIN(blocks->last_layout, INT64_MAX / 2);

    for (const ResultTable *table = result_tables; table->name; table++) {
        BlockTable own = { 0 };
        g_autoptr(GString) sql = g_string_new("");
        g_string_printf(sql, "INSERT INTO %s_block(run, layout, deleted", table->name); /* a user can add columns */
        for (guint cell = 0; cell < BLOCK_CELLS; cell++)
            g_string_append_printf(sql, ", c%u", cell);
        g_string_append(sql, ") VALUES(?, ?, 0");
        for (guint cell = 0; cell < BLOCK_CELLS; cell++)
            g_string_append(sql, ", ?");
        g_string_append_c(sql, ')');

        own.insert = pack_is_packed(table) ? sql_prepare(db, sql->str) : NULL;
        if (pack_is_packed(table) && !own.insert)
            return NULL;
        g_array_append_val(blocks->tables, own);
    }
    return g_steal_pointer(&blocks);
}

void blocks_free(Blocks *blocks)
{
    if (!blocks)
        return;
    for (guint i = 0; i < blocks->tables->len; i++)
        sqlite3_finalize(g_array_index(blocks->tables, BlockTable, i).insert);
    sqlite3_finalize(blocks->add_place);
    g_array_unref(blocks->tables);
    g_hash_table_unref(blocks->layouts);
    g_free(blocks);
}

void blocks_bind(sqlite3_stmt *statement, int position, const Cell *cell)
{
    switch (cell->type) {
    case SQLITE_INTEGER:
        sqlite3_bind_int64(statement, position, cell->whole);
        break;
    case SQLITE_FLOAT:
        sqlite3_bind_double(statement, position, cell->real);
        break;
    case SQLITE_TEXT:
        sqlite3_bind_text(statement, position, cell->text, -1, SQLITE_STATIC);
        break;
    default:
        sqlite3_bind_null(statement, position);
    }
}

typedef enum { PUT, DAMAGED, REFUSED } PutResult;

/* Assigns layout->id, inserts one row into the table `layout` per row of the block (its place), and caches a copy. */
static PutResult add_layout(Blocks *blocks, BlockLayout *layout)
{
    sqlite3_stmt *insert = blocks->add_place;
    int columns = (int)pack_columns(&result_tables[layout->table]);
    const guint8 *at = layout->bytes, *end = at + layout->size;
    layout->id = ++blocks->last_layout;

    for (int place = 0; at < end; place++) {
        Cell name;
        if (!pack_read_cell(&at, end, &name) || end - at < columns)
            return DAMAGED;

        sqlite3_clear_bindings(insert);
        sqlite3_bind_int64(insert, 1, layout->id);
        sqlite3_bind_int(insert, 2, place);
        blocks_bind(insert, 3, &name);
        for (int c = 0; c < columns; c++, at++)
            if (*at != NO_CELL)
                sqlite3_bind_int(insert, 4 + c, *at);
        if (!sql_execute(insert))
            return REFUSED;
    }

    if (g_hash_table_size(blocks->layouts) == LAYOUTS_MOST)
        g_hash_table_remove_all(blocks->layouts);
    BlockLayout *kept = g_malloc(sizeof *kept + layout->size);
    *kept = *layout;
    kept->bytes = memcpy(kept + 1, layout->bytes, layout->size);
    g_hash_table_add(blocks->layouts, kept);
    return PUT;
}

/* Inserts the block at *at, and moves *at behind it. */
static PutResult put_block(Blocks *blocks, int64_t run, const guint8 **at, const guint8 *end)
{
    BlockHeader header;
    if ((size_t)(end - *at) < sizeof header)
        return DAMAGED;
    memcpy(&header, *at, sizeof header);

    BlockLayout layout = { *at + sizeof header, header.layout_size, header.layout_hash, header.table, 0 };
    if ((uint64_t)(end - layout.bytes) < (uint64_t)header.layout_size + header.cells_size ||
        header.table >= blocks->tables->len)
        return DAMAGED;
    BlockTable *table = &g_array_index(blocks->tables, BlockTable, header.table);
    if (!table->insert)
        return DAMAGED;

    const BlockLayout *known = g_hash_table_lookup(blocks->layouts, &layout);
    PutResult added = known ? PUT : add_layout(blocks, &layout);
    if (added != PUT)
        return added;

    sqlite3_bind_int64(table->insert, 1, run);
    sqlite3_bind_int64(table->insert, 2, known ? known->id : layout.id);
    *at = layout.bytes + layout.size;
    int count = 0;
    for (const guint8 *last = *at + header.cells_size; *at < last; count++) {
        Cell cell;
        if (count == BLOCK_CELLS || !pack_read_cell(at, last, &cell)) {
            table->bound = BLOCK_CELLS;
            return DAMAGED;
        }
        blocks_bind(table->insert, 3 + count, &cell);
    }

    for (int unused = count; unused < table->bound; unused++)
        sqlite3_bind_null(table->insert, 3 + unused);
    table->bound = count;
    return sql_execute(table->insert) ? PUT : REFUSED;
}

bool blocks_put(Blocks *blocks, int64_t run, const GByteArray *bytes, const char *path, GError **error)
{
    if (!bytes->len)
        return true;
    PutResult result = PUT;
    for (const guint8 *at = bytes->data, *end = at + bytes->len; at < end && result == PUT;)
        result = put_block(blocks, run, &at, end);

    if (result == DAMAGED)
        return error_set(error, SIM_ERROR_MACHINE, "a worker process sent a damaged result");
    return result == PUT || database_fail(blocks->db, path, error);
}
