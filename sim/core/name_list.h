/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists and finds the names of nodes, and their numbers in a file.  Unlike core/names.h, this is not for plug-ins. */
#pragma once
#include "core/names.h"
#include "core/units.h"

/* Returns the name of each node, and sets *count to their number.  The array belongs to the caller of names_new(). */
char *const *names_list(const Names *names, uint32_t *count);

/* Returns the node with this name, which can also be a number; NODE_NONE if no node or several have it. */
NodeId names_find(const Names *names, const char *name);

/* Like names_replace(), for a caller that does not print the error of an unknown name.  That error then suggests no
 * other name, which would take a comparison with all of them. */
char *names_try_replace(const Names *names, const char *text, GError **error);

/* From now on, node i has the number numbers[i] in the texts of names_replace().  The array is ascending, and must live
 * longer than `names`.  A number that no node has is an error with the code SIM_ERROR_RANGE. */
void names_use_numbers(Names *names, const uint64_t *numbers);

/* Returns the array of names_use_numbers(), or NULL.  `names` may be NULL. */
const uint64_t *names_numbers(const Names *names);

/* Returns the number that users write and read for a node.  `names` may be NULL. */
uint64_t names_number(const Names *names, NodeId node);
