/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `examples`: copies the shipped scenarios and their data. */
#include <errno.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/home.h"
#include "core/compare.h"
#include "core/file_write.h"

#define DEFAULT_DIRECTORY "banyan-examples"

typedef struct {
    const char *from, *to;  /* directories */
    unsigned copied, equal; /* files */
} Copy;

static const GOptionEntry options[] = { { 0 } };

/* Adds the files in the directory `name` below `root` to `files`, without those that the use of an example leaves. */
static void list(const char *root, const char *name, GPtrArray *files)
{
    g_autofree char *path = g_build_filename(root, name, NULL);
    g_autoptr(GDir) directory = g_dir_open(path, 0, NULL);
    for (const char *entry; directory && (entry = g_dir_read_name(directory));) {
        if (*entry == '.' || strcmp(entry, "results") == 0 || strcmp(entry, "__pycache__") == 0)
            continue;
        g_autofree char *child = g_build_filename(name, entry, NULL), *whole = g_build_filename(path, entry, NULL);
        if (g_file_test(whole, G_FILE_TEST_IS_REGULAR))
            g_ptr_array_add(files, g_steal_pointer(&child));
        else if (!g_file_test(whole, G_FILE_TEST_IS_SYMLINK))
            list(root, child, files);
    }
}

static bool has_content(const char *path, const char *bytes, gsize size)
{
    g_autofree char *found = NULL;
    gsize length = 0;
    return g_file_test(path, G_FILE_TEST_IS_REGULAR) && g_file_get_contents(path, &found, &length, NULL) &&
           length == size && memcmp(found, bytes, size) == 0;
}

static bool copy_file(Copy *copy, const char *name, GError **error)
{
    g_autofree char *from = g_build_filename(copy->from, name, NULL), *to = g_build_filename(copy->to, name, NULL);
    g_autofree char *directory = g_path_get_dirname(to), *bytes = NULL;
    g_autoptr(GError) why = NULL;
    gsize size = 0;
    if (!g_file_get_contents(from, &bytes, &size, &why))
        return error_set(error, SIM_ERROR_FILE, "%s", why->message);

    if (g_file_test(to, G_FILE_TEST_EXISTS | G_FILE_TEST_IS_SYMLINK)) {
        if (has_content(to, bytes, size))
            copy->equal++;
        else
            g_printerr("note: %s differs from the example and was kept; remove it to get the example\n", to);
        return true;
    }

    if (g_mkdir_with_parents(directory, 0777) != 0)
        return error_set(error, file_error_code(errno), "cannot create %s: %s; name another directory", directory,
                         g_strerror(errno));
    if (!file_write(to, bytes, (gssize)size, &why))
        return error_set(error, (SimError)why->code, "%s; name another directory", why->message);
    copy->copied++;
    return true;
}

static bool run(char **arguments, GError **error)
{
    const char *to = *arguments ? *arguments : DEFAULT_DIRECTORY;
    if (!*to)
        return error_set(error, SIM_ERROR_SYNTAX, "examples: the name of the directory is empty; leave it out");

    g_autofree char *from = home_examples(error);
    if (!from)
        return false;

    g_autoptr(GPtrArray) files = g_ptr_array_new_with_free_func(g_free);
    list(from, "scenarios", files);
    list(from, "topologies", files);
    g_ptr_array_sort(files, compare_strings);

    Copy copy = { .from = from, .to = to };
    for (guint i = 0; i < files->len; i++)
        if (!copy_file(&copy, files->pdata[i], error))
            return false;

    bool is_plain = to[strspn(to, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "/._-")] == '\0';
    g_autofree char *word = is_plain ? g_strdup(to) : g_shell_quote(to);
    g_print("Copied %u file%s to %s", copy.copied, copy.copied == 1 ? "" : "s", word);
    if (copy.equal)
        g_print("; %u %s there already", copy.equal, copy.equal == 1 ? "was" : "were");
    g_print(".\n");

    g_autofree char *manual = g_build_filename(from, "README.md", NULL);
    if (g_file_test(manual, G_FILE_TEST_EXISTS))
        g_print("The manual starts at %s\n", manual);
    g_print("scenarios/README.md lists the question that each example answers.  To begin:\n\n"
            "  cd %s%s\n  banyan run scenarios/tree-vs-mesh.ini\n  banyan plot results/tree-vs-mesh\n",
            *to == '-' ? "./" : "", word);
    return true;
}

const Command command_examples = {
    .name = "examples",
    .task = TASK_SIMULATE,
    .synonyms = "new init create template demo",
    .example = "my-study",
    .usage = "[DIR]",
    .summary = "copy the example scenarios and their data to a directory",
    .details =
        "DIR (default: " DEFAULT_DIRECTORY ") receives a copy of scenarios/ and topologies/, so that the commands in "
        "the manual work there.  Existing files are never overwritten.",
    .options = options,
    .least = 0,
    .most = 1,
    .run = run,
};
