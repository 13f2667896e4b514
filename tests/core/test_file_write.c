/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <glib/gstdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/file_write.h"

static mode_t mode_in_own_group;

/* Replaces the function of the C library, to see the new file before it gets the group of the old one. */
__attribute__((visibility("default"))) int fchown(int fd, uid_t owner, gid_t group)
{
    struct stat about;
    g_assert_cmpint(fstat(fd, &about), ==, 0);
    mode_in_own_group = about.st_mode & ACCESSPERMS;
    return 0;
}

static void a_replaced_file_is_private_until_it_has_its_group(void)
{
    g_autofree char *path = NULL;
    g_assert_true(g_close(g_file_open_tmp("write-XXXXXX", &path, NULL), NULL));
    g_assert_true(g_file_set_contents(path, "old", -1, NULL));
    g_assert_cmpint(g_chmod(path, 0640), ==, 0);

    /* Newer versions of GLib copy the old mode by themselves. */
    GStatBuf about;
    g_assert_true(g_file_set_contents_full(path, "old", -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, NULL));
    g_assert_cmpint(g_stat(path, &about), ==, 0);
    mode_t least = about.st_mode & ACCESSPERMS;
    g_assert_cmpint(g_chmod(path, 0640), ==, 0);

    g_assert_true(file_write(path, "new", -1, NULL));
    g_assert_cmpuint(mode_in_own_group, ==, least);
    g_assert_cmpint(g_stat(path, &about), ==, 0);
    g_assert_cmpuint(about.st_mode & ACCESSPERMS, ==, 0640);
    g_assert_cmpint(g_unlink(path), ==, 0);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/file_write/private_until_it_has_its_group", a_replaced_file_is_private_until_it_has_its_group);
    return g_test_run();
}
