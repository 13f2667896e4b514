/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/permissions.h"

#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <stdbool.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#define ACL_ATTRIBUTE "system.posix_acl_access"

typedef struct posix_acl_xattr_entry AclEntry;

Permissions *permissions_read(const char *path)
{
    struct stat about;
    if (lstat(path, &about) != 0 || !S_ISREG(about.st_mode))
        return NULL;

    ssize_t size = lgetxattr(path, ACL_ATTRIBUTE, NULL, 0);
    Permissions *permissions = g_malloc0(sizeof *permissions + (size_t)MAX(size, 0));
    if (size > 0)
        size = lgetxattr(path, ACL_ATTRIBUTE, permissions->acl, (size_t)size);

    permissions->owner = about.st_uid;
    permissions->group = about.st_gid;
    permissions->mode = about.st_mode & ACCESSPERMS;
    permissions->acl_size = (size_t)MAX(size, 0);
    return permissions;
}

Permissions *permissions_copy(const Permissions *permissions)
{
    return g_memdup2(permissions, sizeof *permissions + permissions->acl_size);
}

/* Returns the entry of the list for the file's own group; NULL without a list. */
static AclEntry *group_entry(Permissions *permissions)
{
    size_t first = sizeof(struct posix_acl_xattr_header);
    for (size_t at = first; at + sizeof(AclEntry) <= permissions->acl_size; at += sizeof(AclEntry)) {
        AclEntry *entry = (AclEntry *)(permissions->acl + at);
        if (GUINT16_FROM_LE(entry->e_tag) == ACL_GROUP_OBJ)
            return entry;
    }
    return NULL;
}

/* Some file systems have neither owners nor modes nor lists, so failures are ignored. */
void permissions_apply(const Permissions *permissions, int file)
{
    enum { GROUP_SHIFT = 3 };
    g_autofree Permissions *wanted = permissions_copy(permissions);
    AclEntry *entry = group_entry(wanted);

    /* With a list, the group bits of the mode are only an upper limit. */
    mode_t of_group = (wanted->mode & S_IRWXG) >> GROUP_SHIFT;
    if (entry)
        of_group &= GUINT16_FROM_LE(entry->e_perm);

    bool has_group = fchown(file, wanted->owner, wanted->group) == 0 || fchown(file, (uid_t)-1, wanted->group) == 0;
    if (!has_group)
        of_group = wanted->mode & S_IRWXO;
    if (!has_group && entry)
        entry->e_perm = GUINT16_TO_LE(of_group);

    (void)fremovexattr(file, ACL_ATTRIBUTE); /* a new file inherits a list from its directory */
    (void)fchmod(file, (wanted->mode & ~(mode_t)S_IRWXG) | of_group << GROUP_SHIFT);
    if (entry)
        (void)fsetxattr(file, ACL_ATTRIBUTE, wanted->acl, wanted->acl_size, 0);
}
