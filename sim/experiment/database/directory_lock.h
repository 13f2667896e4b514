/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps two experiments out of one results directory, also if they run on different machines.
 *
 * On NFS and Lustre, flock() of a directory holds only on one machine, so a regular file in it is locked.  The
 * file exists while the lock is held.  One that a killed process has left does no harm. */
#pragma once
#include <stdbool.h>

typedef struct {
    int directory; /* file descriptor; -1 if the directory cannot be opened */
    int file;      /* that of the locked file; -1 if the directory is read-only or the file system has no locks */
} DirectoryLock;

/* Returns false at once if another process holds the lock.  Call directory_unlock() in either case. */
bool directory_lock(DirectoryLock *lock, const char *directory);
void directory_unlock(DirectoryLock *lock);
