/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Paths through linked directories.  The system is the reference: it must find the same file for both spellings. */
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "core/path.h"
#include "core/temporary.h"

static const char *const places[] = { ".", "a", "a/b", "a/b/c", "deep", "deep/c", "a/b/up", "twice", "twice/c" };

static void make_tree(void)
{
    g_assert_cmpint(g_mkdir_with_parents("a/b/c", 0700), ==, 0);
    g_assert_cmpint(symlink("a/b", "deep"), ==, 0);
    g_assert_cmpint(symlink("deep", "twice"), ==, 0);
    g_assert_cmpint(symlink("../..", "a/b/up"), ==, 0);
}

static void parents_follow_the_system(void)
{
    static const char *const steps[] = { "..", "../..", "./../.", "..//" };
    for (size_t p = 0; p < G_N_ELEMENTS(places); p++) {
        for (size_t s = 0; s < G_N_ELEMENTS(steps); s++) {
            g_autofree char *written = g_strconcat(places[p], "/", steps[s], NULL);
            g_autofree char *absolute = path_absolute(steps[s], places[p]);
            g_assert_true(path_is_same_file(absolute, written));
            g_assert_null(strstr(absolute, "/.."));
        }
    }
}

static void other_links_keep_their_spelling(void)
{
    g_autofree char *absolute = path_absolute("./deep/c/../missing", NULL);
    g_assert_true(g_str_has_suffix(absolute, "/deep/missing"));

    g_autofree char *root = path_absolute("/..", NULL);
    g_assert_cmpstr(root, ==, "/");
}

static void relative_paths_arrive(void)
{
    for (size_t from = 0; from < G_N_ELEMENTS(places); from++) {
        for (size_t to = 0; to < G_N_ELEMENTS(places); to++) {
            g_autofree char *target = path_absolute("file", places[to]);
            g_assert_true(g_file_set_contents_full(target, "", 0, G_FILE_SET_CONTENTS_NONE, 0600, NULL));

            g_autofree char *relative = path_relative(target, places[from]);
            g_autofree char *written = g_build_filename(places[from], relative, NULL);
            g_assert_true(path_is_same_file(written, target));
        }
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    char *directory = temporary_directory_new(NULL);
    g_assert_cmpint(g_chdir(directory), ==, 0);
    make_tree();

#define CASE(name) g_test_add_func("/path/" #name, name)
    CASE(parents_follow_the_system);
    CASE(other_links_keep_their_spelling);
    CASE(relative_paths_arrive);

    int status = g_test_run();
    temporary_directory_free(directory);
    return status;
}
