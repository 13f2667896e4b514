/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/update/text_inputs.h"

#include <string.h>
#include <sys/stat.h>

#include "core/path.h"
#include "experiment/outputs.h"
#include "experiment/settings.h"
#include "scenario/inputs.h"

typedef struct {
    char *path;
    char *line; /* "SHA-256 NAME" */
    bool exists;
    struct stat before;
} NamedFile;

struct TextInputs {
    GTree *files; /* maps a name to its NamedFile */
};

static void named_file_free(gpointer data)
{
    NamedFile *file = data;
    g_free(file->path);
    g_free(file->line);
    g_free(file);
}

static int by_name(gconstpointer one, gconstpointer other, gpointer unused)
{
    return strcmp(one, other);
}

/* Returns the directories from which a plug-in may resolve a relative path.  The first is that of the scenario. */
static char **base_directories(const Plan *plan)
{
    GPtrArray *bases = g_ptr_array_new();
    g_ptr_array_add(bases, g_path_get_dirname(plan->path));
    g_ptr_array_add(bases, g_get_current_dir());
    for (const char *const *plugin = inputs_plugins; plugin && *plugin; plugin++) {
        g_autofree char *path = path_absolute(*plugin, NULL);
        g_ptr_array_add(bases, g_path_get_dirname(path));
    }

    g_ptr_array_add(bases, NULL);
    return (char **)g_ptr_array_free(bases, FALSE);
}

static void add_file(TextInputs *inputs, const char *path, const char *name)
{
    if (g_tree_lookup(inputs->files, name))
        return;

    NamedFile file = { .path = g_strdup(path) };
    g_autofree char *checksum = stat(path, &file.before) == 0 ? inputs_checksum(path) : NULL;
    file.exists = checksum != NULL;
    file.line = g_strconcat(checksum ? checksum : INPUT_ABSENT, " ", name, NULL);
    g_tree_insert(inputs->files, g_strdup(name), g_memdup2(&file, sizeof file));
    if (file.exists)
        outputs_protect(path);
}

static void add_text(TextInputs *inputs, const char *text, char *const *bases)
{
    for (char *const *base = bases; *base; base++) {
        g_autofree char *path = path_absolute(text, *base);
        add_file(inputs, path, inputs_name(path, bases[0]));
    }
}

TextInputs *text_inputs_new(const Plan *plan)
{
    TextInputs *inputs = g_new(TextInputs, 1);
    inputs->files = g_tree_new_full(by_name, NULL, g_free, named_file_free);

    g_auto(GStrv) bases = base_directories(plan);
    g_autoptr(GPtrArray) texts = parts_plugin_texts(plan->parts);
    for (guint i = 0; i < texts->len; i++)
        add_text(inputs, texts->pdata[i], bases);
    for (guint i = 0; i < inputs_of_runs()->len; i++)
        add_text(inputs, inputs_of_runs()->pdata[i], bases);
    return inputs;
}

void text_inputs_free(TextInputs *inputs)
{
    if (!inputs)
        return;
    g_tree_unref(inputs->files);
    g_free(inputs);
}

/* Runs write logs, but no code.  So the user has edited such a file, and the next command must notice that. */
static bool is_module(const NamedFile *file)
{
    return g_str_has_suffix(file->path, ".py") &&
           g_ptr_array_find_with_equal_func(inputs_of_runs(), file->path, g_str_equal, NULL);
}

/* The content does not tell: each run may write the same log again. */
static bool is_unchanged(const NamedFile *file)
{
    if (!file->exists)
        return !g_file_test(file->path, G_FILE_TEST_IS_REGULAR);

    struct stat now;
    return stat(file->path, &now) == 0 && now.st_ino == file->before.st_ino && now.st_size == file->before.st_size &&
           now.st_mtim.tv_sec == file->before.st_mtim.tv_sec && now.st_mtim.tv_nsec == file->before.st_mtim.tv_nsec;
}

char *text_inputs_unchanged(const TextInputs *inputs)
{
    GString *lines = g_string_new("");
    for (GTreeNode *node = g_tree_node_first(inputs->files); node; node = g_tree_node_next(node)) {
        const NamedFile *file = g_tree_node_value(node);
        if (is_unchanged(file) || is_module(file))
            g_string_append_printf(lines, "%s%s", lines->len ? "\n" : "", file->line);
    }
    return g_string_free(lines, !lines->len);
}

char *text_inputs_replaced(const char *stored, const Plan *plan)
{
    if (!stored)
        return g_strdup("");

    g_autoptr(TextInputs) inputs = text_inputs_new(plan);
    g_autofree char *present = text_inputs_unchanged(inputs);
    return settings_replaced_files(stored, present);
}
