/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The thread sanitizer does not see the locks of GLib, which call the kernel directly.  `make tsan` links with --wrap,
 * so that the program calls these functions, which report each lock to the sanitizer. */
#pragma once
#include <glib.h>

#ifdef WRAPPED_LOCKS
#include <sanitizer/tsan_interface.h>

void __real_g_mutex_lock(GMutex *mutex);
void __real_g_mutex_unlock(GMutex *mutex);
void __wrap_g_mutex_lock(GMutex *mutex);
void __wrap_g_mutex_unlock(GMutex *mutex);

void __wrap_g_mutex_lock(GMutex *mutex)
{
    __real_g_mutex_lock(mutex);
    __tsan_acquire(mutex);
}

void __wrap_g_mutex_unlock(GMutex *mutex)
{
    __tsan_release(mutex);
    __real_g_mutex_unlock(mutex);
}
#endif
