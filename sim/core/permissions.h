/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Who may use a file: its owner, group, mode and POSIX access control list. */
#pragma once
#include <glib.h>
#include <sys/types.h>

typedef struct {
    uid_t owner;
    gid_t group;
    mode_t mode;
    size_t acl_size; /* bytes; 0: the file has no list */
    char acl[];
} Permissions;

/* Returns the permissions of a regular file; NULL for anything else, also for a symbolic link.  Both results are freed
 * with g_free(). */
Permissions *permissions_read(const char *path);
Permissions *permissions_copy(const Permissions *permissions);

/* Gives them to an open file, as far as the system allows.  If the file must keep another group, that group gets only
 * what everybody had. */
void permissions_apply(const Permissions *permissions, int file);
