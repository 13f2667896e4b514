/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The SQL text of columns. */
#pragma once

/* Returns the part of a CREATE TABLE statement that defines the column at `position`, counted from 0, without comments;
 * NULL if there is none.  SQLite keeps expressions and constraints only in this text.  Free it. */
char *column_definition(const char *create_table, int position);

/* Returns a name in double quotes.  Free it. */
char *sql_identifier(const char *name);
