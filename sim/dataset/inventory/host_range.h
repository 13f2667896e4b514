/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names that stand for several hosts.  Ansible writes them so: web[01:20], db-[a:f], rack[1:4]-node[0:30:10]. */
#pragma once
#include "core/text.h"

enum { MAX_RANGES_IN_NAME = 32 }; /* the expansion is recursive */

/* Fails if the ranges of a file, up to `pattern`, stand for too many hosts, or too many bytes of names and values. */
bool host_ranges_fit(const Text *text, const char *pattern, double hosts, double bytes, GError **error);

bool host_is_range(const char *pattern);
bool host_begins_with_range(const char *pattern);

/* Returns the number of names, without making them.  If a range is wrong, sets *problem to a static text. */
double host_range_count(const char *pattern, const char **problem);

/* Returns the names of a valid pattern; its last range changes fastest.  Free them with g_strfreev(). */
char **host_range_expand(const char *pattern);

/* host_list.c: lists of names, as Slurm writes them: login,tux[0-3,12],rack[1-2]n[01-16]. */

/* Returns the number of names, without making them; 0 if the list is not valid.  Sets *bytes to a bound of their
 * total length. */
double host_list_count(const char *list, double *bytes);

/* Returns the names of a valid list; the last brackets of a name change fastest.  Free the array. */
GPtrArray *host_list_expand(const char *list);
