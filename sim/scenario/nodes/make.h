/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps of scenario_make() that concern the node table and the selectors of nodes, in their order. */
#pragma once
#include "scenario/make.h"
#include "scenario/nodes/rows.h"
#include "scenario/sets/sets.h"

/* Gives the keys with column(NAME) values that their types accept.  Call it before any section is filled. */
void columns_defer(const Making *making);

/* Sets Scenario.rows.  The overlay must be filled. */
void making_node_rows(Making *making);

/* Reads the columns that the keys name. */
void making_columns(const Making *making);

/* Returns `text` with node numbers in place of each where(…); free it.  Reports an error and returns NULL if that
 * fails.  With `ranges`, a single node becomes a range; with `single`, several nodes are an error. */
char *where_replace(const Making *making, const Keys *keys, const char *key, const char *text, bool ranges,
                    bool single);

/* Returns the key `links` of link-cut with numbers in place of names and of where(…); free it.  Reports an error and
 * returns NULL if that fails. */
char *links_replace(const Making *making, const Keys *keys, const char *key);

/* If a word is the name of a set, group, site or place, returns the selector for it in a failure; else NULL.  Free it. */
char *selector_named(const Making *making, const char *word);

/* Notes the cells of a column of domains that are empty, or probably misspelled. */
void node_rows_note_domains(NodeRows *rows, guint column);

/* Looks up the column that the key `domains` of a failure names, if it names one. */
void making_domain_column(const Making *making, const Keys *keys);

/* Checks the domains of a failure, its place(…), and the ends of its links.  A part of fits_selectors(). */
void fits_failure_selectors(const Making *making, Part *failure);

/* Notes the selectors that match nothing, or may be misunderstood. */
void fits_selectors(const Making *making);

/* Reports leaves that the overlay needs as parents, if both are known before a run. */
void fits_leaves(const Making *making);

/* ---- for these steps, and for the checks of the keys ---- */

/* True if the scenario writes column(…) for this key. */
bool making_has_column(const Making *making, const char *section, const char *key);

/* Returns the column of the node table that a key names.  Reports an error and returns SHEET_NONE if there is none. */
guint making_find_column(const Making *making, const Keys *keys, const char *key, const char *title);

/* Returns the nodes that a key means, after resolving members(GROUP) and nodes(NAME) once.  If they are the members of a
 * [nodes] section, sets *set to it, unless `set` is NULL. */
const Nodes *nodes_meant(const Scenario *scenario, const Nodes *nodes, const NodeSet **set);

/* Splits at the separators outside double quotes and parentheses, and trims the items.  Free the list. */
char **split_unquoted(const char *text, char separator);

/* Returns the text between the parentheses if `text` is a call of `function`, in any case; else NULL.  Free it. */
char *call_arguments(const char *text, const char *function);

/* Reads "Mbit/s" or "unit = Mbit/s".  Returns NULL if the unit is unknown. */
const char *unit_argument(const char *text, Unit unit);
