/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Converts the result of a run to bytes, which a worker process sends to its parent.  Numbers are copied from memory,
 * because both processes run the same program on the same kind of machine. */
#pragma once
#include "world/result.h"

/* Converts `result` to bytes and appends them.  If `failure` is not NULL, appends the failure instead. */
void wire_write(GByteArray *bytes, const RunResult *result, const GError *failure);

/* Reads what wire_write() wrote, and returns the result.  If a failure was sent instead, returns
 * NULL and sets *error to this failure.  If the bytes are incomplete or damaged, *error is
 * SIM_ERROR_MACHINE. */
RunResult *wire_read(const guint8 *bytes, gsize length, GError **error);
