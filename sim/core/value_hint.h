/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Hints for a value that has the wrong dimension for its key, such as rate = 10/s or count = 20 %. */
#pragma once
#include "core/param.h"

/* `text` is invalid for `param`, a key of `params`.  Returns an error message with the line that was probably meant, or
 * NULL; free it.  That line has the same key, or one that declares it as a synonym (core/synonym.h). */
char *value_hint(const Param *params, const Param *param, const char *text);
