/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the uses of chance: random draws, and ties that were broken at random.  A run during which the count stays the
 * same does not depend on its seed (world/observe/measure/determinism.h).
 *
 * Each thread has its own count.  Whoever starts a thread for a run ends it with chance_join(). */
#pragma once
#include <glib.h>

extern _Thread_local gsize chance_uses;

/* Waits for a thread that returns GSIZE_TO_POINTER(chance_uses), and adds its count to that of the caller. */
static inline void chance_join(GThread *thread)
{
    gsize uses = GPOINTER_TO_SIZE(g_thread_join(thread));
    chance_uses += uses;
}
