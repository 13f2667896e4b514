/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/join/include.h"

#include <stdlib.h>
#include <string.h>

#include "core/error.h"
#include "core/file.h"
#include "core/owner.h"
#include "core/path.h"
#include "core/spelling.h"
#include "scenario/inputs.h"
#include "scenario/join/join_private.h"
#include "scenario/nodes/make.h"

#define KEY "include"

enum { MOST_FILES = 1000 };

typedef struct {
    char *path;      /* for messages */
    char *directory; /* absolute */
    char **lines;
    Ini *ini;
    Faults *errors;
    bool is_open; /* the files that it includes are being read */
} SourceFile;

typedef struct {
    const SourceFile *file;
    int number;
} SourceLine;

typedef struct {
    Owner *owner;     /* of the files and the other members */
    GPtrArray *files; /* of SourceFile; the scenario is the first */
    GHashTable *by_real_path;
    GArray *lines; /* of SourceLine.  In `merged`, the line of a section or entry is an index in this array */
    Ini *merged;
    GPtrArray *text;     /* the lines (char *) that are written */
    LineMap *map;        /* their origins */
    GHashTable *by_line; /* the SourceFile of each written line, by its number */
} Inclusion;

/* ---- reading ---- */

static SourceFile *file_parse(Inclusion *inclusion, const char *path, const char *bytes, gsize length)
{
    g_autofree char *absolute = path_absolute(path, NULL);
    Owner *owner = inclusion->owner;
    SourceFile *file = owner_alloc(owner, SourceFile, 1);
    file->path = owner_take(owner, g_strdup(path));
    file->directory = owner_take(owner, g_path_get_dirname(absolute));
    file->errors = owner_take_with(owner, faults_new(path), (GDestroyNotify)faults_free);
    g_ptr_array_add(inclusion->files, file);
    char *real = realpath(path, NULL);
    if (real)
        g_hash_table_insert(inclusion->by_real_path, real, file);

    g_autofree char *text = ini_text(bytes, length, file->errors);
    file->lines = owner_take(owner, ini_lines(text ? text : ""));
    file->ini = owner_take_with(owner, text ? ini_parse(text, strlen(text), file->errors) : ini_new(),
                                (GDestroyNotify)ini_free);
    return file;
}

static const Entry *include_of(const SourceFile *file)
{
    return ini_entry(file->ini, "scenario", NULL, KEY);
}

static int line_add(Inclusion *inclusion, const SourceFile *file, int number)
{
    g_array_append_vals(inclusion->lines, &(SourceLine){ file, number }, 1);
    return (int)inclusion->lines->len - 1;
}

static void merge_section(Inclusion *inclusion, const SourceFile *file, const Section *from)
{
    Section *to = ini_section(inclusion->merged, from->type, from->name);
    if (!to || !from->type) {
        to = ini_add(inclusion->merged, from);
        to->line = line_add(inclusion, file, from->line);
    }

    FOR_ENTRIES (entry, from)
        if (entry != include_of(file))
            section_put(to, (Entry){ entry->key, entry->value, line_add(inclusion, file, entry->line), LAYER_VARIANT });
}

/* A file changes the earlier ones as a variant changes a file. */
static void merge_file(Inclusion *inclusion, const SourceFile *file)
{
    for (guint i = 0; i < file->ini->sections->len; i++)
        merge_section(inclusion, file, file->ini->sections->pdata[i]);

    FOR_POINTERS (Section, section, inclusion->merged->sections)
        if (section->type)
            layers_prune(inclusion->merged, section, LAYER_VARIANT);

    FOR_SECTIONS (section, inclusion->merged->sections)
        FOR_ITEMS (Entry, entry, section->entries)
            entry->layer = LAYER_FILE;
}

static void take_file(Inclusion *inclusion, SourceFile *file);

/* A file counts only where it is first included, so it cannot undo the changes of the files between. */
static void take_included(Inclusion *inclusion, const SourceFile *by, const char *name)
{
    g_autofree char *absolute = path_typed(name, by->directory);
    g_autofree char *current = g_get_current_dir();
    const char *path = g_path_is_absolute(by->path) ? absolute : inputs_name(absolute, current);
    int line = include_of(by)->line;

    g_autofree char *real = realpath(path, NULL);
    const SourceFile *known = real ? g_hash_table_lookup(inclusion->by_real_path, real) : NULL;
    if (known && known->is_open)
        faults_add(by->errors, line, "scenario", KEY, "%s would include itself; remove '%s' here", known->path, name);
    if (known)
        return;

    g_autofree char *bytes = NULL;
    gsize length;
    g_autoptr(GError) error = NULL;
    if (inclusion->files->len > MOST_FILES)
        faults_add(by->errors, line, "scenario", KEY, "more than %d included files; use fewer", MOST_FILES);
    else if (!file_read(path, &bytes, &length, &error))
        faults_add(by->errors, line, "scenario", KEY, "%s; write the path from the directory of this file",
                   error->message);
    else
        take_file(inclusion, file_parse(inclusion, path, bytes, length));
}

static void take_file(Inclusion *inclusion, SourceFile *file)
{
    /* As it is typed, because the quotes of a name protect its commas. */
    g_autofree char *list = include_of(file) ? ini_line_value(file->lines[include_of(file)->line - 1]) : NULL;
    g_auto(GStrv) names = list && *list ? split_unquoted(list, ',') : NULL;

    file->is_open = true;
    for (char **name = names; name && *name; name++)
        if (**name)
            take_included(inclusion, file, *name);
    file->is_open = false;

    merge_file(inclusion, file);
}

static bool has_no_errors(const Inclusion *inclusion, GError **error)
{
    g_autoptr(GString) all = g_string_new("");
    for (guint i = 0; i < inclusion->files->len; i++) {
        g_autofree char *text = faults_text(((const SourceFile *)inclusion->files->pdata[i])->errors);
        g_string_append_printf(all, "%s%s", all->len && *text ? "\n" : "", text);
    }
    return !all->len || error_set(error, SIM_ERROR_SCENARIO, "%s", all->str);
}

/* ---- writing ---- */

static int first_title_line(const SourceFile *file)
{
    return ((const Section *)file->ini->sections->pdata[0])->line;
}

static void write_lines(Inclusion *inclusion, const SourceFile *file, int first, int last)
{
    for (int number = first; number <= last; number++) {
        g_ptr_array_add(inclusion->text, g_strdup(file->lines[number - 1]));
        g_hash_table_insert(inclusion->by_line, GUINT_TO_POINTER(inclusion->text->len), (gpointer)file);
        line_map_add(inclusion->map, (int)inclusion->text->len, NULL,
                     (LineOrigin){ .line = number, .path = file->path });
    }
}

/* Writes a line with the comment above it.  The opening comment of a file is not that of its first section. */
static void write_commented(Inclusion *inclusion, int index)
{
    SourceLine line = g_array_index(inclusion->lines, SourceLine, index);
    int first =
        line.number == first_title_line(line.file) ? line.number : ini_comment_start(line.file->lines, line.number);
    write_lines(inclusion, line.file, first, line.number);
}

/* An entry that the text does not have, such as a default, stays as it is. */
static const char *directory_of_line(const void *data, int line)
{
    const Inclusion *inclusion = data;
    const SourceFile *file = g_hash_table_lookup(inclusion->by_line, GINT_TO_POINTER(line));
    return (file ? file : (const SourceFile *)inclusion->files->pdata[0])->directory;
}

/* Returns the text, with relative paths that start at the scenario.  Free it. */
static char *write_text(Inclusion *inclusion, const SourceFile *scenario)
{
    line_map_add_variant(inclusion->map, scenario->path);
    write_lines(inclusion, scenario, 1, first_title_line(scenario) - 1);
    FOR_SECTIONS (section, inclusion->merged->sections) {
        write_commented(inclusion, section->line);
        for (guint k = 0; k < section->entries->len; k++)
            write_commented(inclusion, entry_at(section, k)->line);
        g_ptr_array_add(inclusion->text, g_strdup(""));
    }
    g_ptr_array_add(inclusion->text, NULL);

    /* Only the whole text shows which keys take paths, because another file can choose their kind. */
    g_autofree char *text = g_strjoinv("\n", (char **)inclusion->text->pdata);
    g_auto(GStrv) moved = join_moved_lines(text, directory_of_line, inclusion, scenario->directory);
    return g_strjoinv("\n", moved);
}

bool include_read(const char *path, const char *variable, char **bytes, gsize *length, LineMap **map, GError **error)
{
    *map = NULL;
    const char *from = g_getenv(variable);
    if (!file_read(from && *from ? from : path, bytes, length, error))
        return false;

    g_autoptr(Owner) owner = owner_new();
    Inclusion inclusion = { owner,
                            owner_pointers(owner),
                            owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)),
                            owner_array(owner, SourceLine),
                            owner_take_with(owner, ini_new(), (GDestroyNotify)ini_free),
                            owner_pointers_with(owner, g_free),
                            owner_take_with(owner, line_map_new(), (GDestroyNotify)line_map_unref),
                            owner_take(owner, g_hash_table_new(NULL, NULL)) };
    SourceFile *scenario = file_parse(&inclusion, path, *bytes, *length);
    if (!include_of(scenario))
        return true;

    /* The text begins with the scenario's own section, because an error without a line names the first. */
    const Section *own = ini_section(scenario->ini, section_kind("scenario"), NULL);
    ini_add(inclusion.merged, own)->line = line_add(&inclusion, scenario, own->line);
    take_file(&inclusion, scenario);

    g_clear_pointer(bytes, g_free);
    if (!has_no_errors(&inclusion, error))
        return false;

    *bytes = write_text(&inclusion, scenario);
    *length = strlen(*bytes);
    *map = line_map_ref(inclusion.map);
    return true;
}
