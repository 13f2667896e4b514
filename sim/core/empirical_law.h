/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The distribution empirical(FILE): the values in one column of a table. */
#pragma once
#include "core/distribution.h"

/* `text` is the whole call, with the choices of the user. */
bool empirical_law_read(const char *text, Unit unit, const char *directory, Distribution *out, GError **error);

/* Like distribution_parse(), but empirical(FILE) leaves out failed probes (core/table/probes.h). */
bool latency_law_parse(const char *text, const char *directory, Distribution *out, GError **error);
