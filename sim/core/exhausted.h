/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The end of a process whose allocation has failed. */
#pragma once
#include <glib.h>
#include <stdlib.h>

/* A handler for this log domain decides how the process ends; without one, it aborts. */
#define EXHAUSTED_LOG_DOMAIN "memory"

static inline _Noreturn void memory_exhausted(size_t bytes)
{
    g_log(EXHAUSTED_LOG_DOMAIN, G_LOG_LEVEL_ERROR, "not enough memory for %zu bytes", bytes);
    abort();
}
