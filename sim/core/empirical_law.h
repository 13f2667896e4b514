/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The distribution empirical(FILE): the values in one column of a table. */
#pragma once
#include "core/distribution.h"

/* `text` is the whole call, with the choices of the user. */
bool empirical_law_read(const char *text, Unit unit, const char *directory, Distribution *out, GError **error);

/* Like distribution_parse(), but empirical(FILE) leaves out failed probes (core/table/probes.h). */
bool latency_law_parse(const char *text, const char *directory, Distribution *out, GError **error);

/* Fails, and replaces *error, if the file is the output of ping. */
bool latency_log_check(const char *source, GError **error);

/* Returns the columns that could have the latencies, with their ranges; NULL if there is no doubt.  Free the text. */
char *latency_log_candidates(const char *path);
