/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the names of nodes.  Unlike core/names.h, this header is not for plug-ins. */
#pragma once
#include "core/names.h"

/* Returns the name of each node, and sets *count to their number.  The array belongs to the caller of names_new(). */
char *const *names_list(const Names *names, uint32_t *count);
