/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists of names, as Slurm writes them: login,tux[0-3,12],rack[1-2]n[01-16]. */
#pragma once
#include <glib.h>

/* Returns the number of names, without making them; 0 if the list is not valid.  Sets *bytes to a bound of their
 * total length. */
double host_list_count(const char *list, double *bytes);

/* Returns the names of a valid list; the last brackets of a name change fastest.  Free the array. */
GPtrArray *host_list_expand(const char *list);
