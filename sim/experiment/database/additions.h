/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds what users have added to their results: each table, view, index, trigger and column that the schema lacks,
 * or defines otherwise. */
#pragma once
#include "experiment/database/database.h"

typedef enum { ADDED_OBJECT, ADDED_COLUMN, ADDED_GENERATED_COLUMN } AdditionKind;

typedef struct {
    AdditionKind kind;
    bool is_redefinition; /* the schema has another object of this type and name */
    char *name;
    char *table;       /* that it belongs to, in lower case */
    char *type;        /* of an object: "table", "view", "index" or "trigger"; of a column: its declared type */
    char *definition;  /* the SQL of an object or column; NULL if Banyan could not store runs with it */
    char *description; /* for the user, such as "column run.cost" */
} Addition;

/* Returns the additions (Addition *).  Free the array.  The file must have passed upgrade_check().
 * sql_check() reports a failure. */
GPtrArray *additions_find(sqlite3 *db);

bool additions_exist(sqlite3 *db);

/* True if the addition is a column of this table of Banyan. */
bool addition_is_column_of(const Addition *addition, const char *table);

/* The following create additions again after a conversion.  They append the descriptions of those that the new tables
 * cannot have to `lost`, which must free its texts. */

/* Adds the columns of `table` to that empty table.  Appends to `names` each one whose values must be copied, in quotes
 * and with a comma. */
bool additions_restore_columns(sqlite3 *db, const char *path, const GPtrArray *additions, const char *table,
                               GString *names, GPtrArray *lost, GError **error);

/* Creates the indexes and triggers that were dropped with their tables. */
bool additions_restore_objects(sqlite3 *db, const char *path, const GPtrArray *additions, GPtrArray *lost,
                               GError **error);
