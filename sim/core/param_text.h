/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How param.c takes a value apart, for code that rewrites values. */
#pragma once
#include "core/param.h"

/* True for a text such as "off", which leaves the key without a value. */
bool params_is_absent(const Param *param, const char *text);

/* Splits an argument of the form "name = value".  Returns the name (free it) and sets *value.  Returns NULL for other
 * arguments. */
char *params_argument_name(const char *arg, const char **value);

/* Returns a text that is the same for the spellings of a value, such as "uniform(10ms,0.1 s)" and "uniform(10 ms, 100 ms)".
 * It is not valid in a scenario.  No file is read.  `param` is NULL for an unknown key.  Free the text. */
char *param_canonical(const Param *param, const char *text);
bool param_values_equal(const Param *param, const char *a, const char *b);

/* The same only for spellings that no run can tell apart: blanks, and multiples of a unit.  What can be a name stays. */
char *param_exact(const Param *param, const char *text);

/* True if keys_directory() has been called for these keys.  keys.c defines this function. */
bool keys_directory_was_asked(const Keys *keys);
