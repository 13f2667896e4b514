/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The notes of an analysis, which can quote the user's files. */
#pragma once
#include "core/error.h"
#include "core/formatted.h"

/* Adds a text that is safe for a terminal to an array of char *. */
static inline G_GNUC_PRINTF(2, 3) void note_list_add(GPtrArray *notes, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    g_ptr_array_add(notes, error_text(text));
}
