/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps the results of a directory from being replaced while a command draws figures or writes a report from them.
 *
 * It is a readers-writer lock on the directory itself, so it needs no file, and ends with its process.  It holds on one
 * machine.  Where the file system has no such locks, both functions succeed at once. */
#pragma once
#include <glib.h>
#include <stdbool.h>

typedef int DrawingLock; /* a file descriptor */
#define DRAWING_LOCK_NONE (-1)

/* Call it before the results (a directory, or its results.db) are read.  Waits while they are being replaced. */
bool drawing_lock_share(DrawingLock *lock, const char *results, GError **error);

/* Call it before the figures are moved or removed.  Waits some seconds for the commands that draw, and then fails. */
bool drawing_lock_exclude(DrawingLock *lock, const char *directory, GError **error);

void drawing_unlock(DrawingLock *lock);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(DrawingLock, drawing_unlock)
