/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Hints for a value that belongs elsewhere, such as rate = 10/s, count = 20 % or a list outside [sweep]. */
#pragma once
#include "core/param.h"

/* `text` is invalid for `param`, a key of `params`.  Returns an error message with the line that was probably meant, or
 * NULL; free it.  That line has the same key, or one that has it as a synonym (core/synonym.h). */
char *value_hint(const Keys *keys, const Param *params, const Param *param, const char *text);

/* Returns the error message for a call such as "uniform(1, 2) ms" whose brackets are wrong; else NULL.  Free it. */
char *call_hint(const char *text);
