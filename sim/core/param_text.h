/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How param.c takes a value apart, for code that rewrites values. */
#pragma once
#include "core/param.h"

/* True for a text such as "off", which leaves the key without a value. */
bool params_is_absent(const Param *param, const char *text);

/* Splits an argument of the form "name = value".  Returns the name (free it) and sets *value.  Returns NULL for other
 * arguments. */
char *params_argument_name(const char *arg, const char **value);

/* True if keys_directory() has been called for these keys.  keys.c defines this function. */
bool keys_directory_was_asked(const Keys *keys);
