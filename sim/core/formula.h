/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For files that users open in a spreadsheet. */
#pragma once
#include <glib.h>
#include <stdbool.h>
#include <string.h>

/* True if a spreadsheet would calculate the text as a formula.  A number such as "-1" is not a formula. */
static inline bool text_is_formula(const char *text)
{
    char *end;
    if (!*text || !strchr("=+-@\t\r", *text))
        return false;
    g_ascii_strtod(text, &end);
    return end == text || *end;
}
