/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds what users have added to their results: each table, view, index, trigger and column that the schema lacks,
 * or defines otherwise. */
#pragma once
#include "experiment/database/database.h"

typedef enum { ADDED_OBJECT, ADDED_COLUMN, ADDED_GENERATED_COLUMN } AdditionKind;

/* Its texts are interned. */
typedef struct {
    AdditionKind kind;
    const char *name;
    const char *table;       /* that it belongs to, in lower case */
    const char *description; /* for the user, such as "column run.cost" */
} Addition;

/* Returns the additions (Addition *).  Free the array.  The file must have passed upgrade_check().
 * sql_check() reports a failure. */
GPtrArray *additions_find(sqlite3 *db);

bool additions_exist(sqlite3 *db);
