/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For functions that take a format and values, as printf() does. */
#pragma once
#include <glib.h>

/* Returns the text that the arguments of the calling function give.  `format` is its last named parameter.  Free it. */
#define formatted_arguments(format) \
    ({ \
        va_list values_; \
        va_start(values_, format); \
        char *text_ = g_strdup_vprintf(format, values_); \
        va_end(values_); \
        text_; \
    })
