/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Passes the errors of other functions on to the caller.  Unlike core/error.h, this is not for plug-ins. */
#pragma once
#include "core/error.h"
#include "core/formatted.h"

/* If there is a *cause, moves it to *error, in place of an earlier error, and returns true. */
static inline bool error_pass_on(GError **cause, GError **error)
{
    if (!*cause)
        return false;

    g_clear_error(error);
    g_propagate_error(error, g_steal_pointer(cause));
    return true;
}

/* Like g_prefix_error(), and returns false: `return error_prefix(error, "--node: ");`. */
static inline G_GNUC_PRINTF(2, 3) bool error_prefix(GError **error, const char *format, ...)
{
    g_autofree char *prefix = formatted_arguments(format);
    g_prefix_error(error, "%s", prefix);
    return false;
}
