/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Drops what plug-ins print while Banyan repeats a run, so that it appears once.
 *
 *     g_auto(Quiet) quiet = quiet_begin(is_repeated);      until the end of the block
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

typedef struct {
    int saved[2];
} Quiet; /* copies of standard output and standard error; -1: unchanged */

/* Does nothing if `wanted` is false, or if no plug-in is loaded. */
Quiet quiet_begin(bool wanted);
void quiet_end(Quiet *quiet);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Quiet, quiet_end)
