/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/keys.h"

#include <string.h>

#include "core/each.h"
#include "core/error.h"
#include "core/fault.h"
#include "core/formatted.h"
#include "core/line_map.h"
#include "core/owner.h"
#include "core/param_text.h"
#include "core/warning.h"

struct Faults {
    Owner *owner;
    char *file;
    GArray *list;                   /* array of Fault, sorted by line */
    GStringChunk *strings;          /* owns the strings in `list` */
    GHashTable *texts;              /* set of all texts in `list`, to find repeated ones */
    GHashTable *hints;
    unsigned reports;
    bool of_command;                /* `file` is a command, so lines and sections mean nothing to the user */
    bool of_stored;
    const struct Layers *layers;    /* not owned; may be NULL */
    LineMap *map;                   /* NULL unless the scenario is generated */
    Faults *warnings;               /* NULL until faults_warnings() is called */
    Faults *notes;                  /* NULL until faults_notes() is called */
};

static char *copy(GStringChunk *strings, const char *text)
{
    return text ? g_string_chunk_insert(strings, text) : NULL;
}

Faults *faults_new(const char *file)
{
    Faults *faults = g_new0(Faults, 1);
    Owner *owner = faults->owner = owner_new();
    faults->file = owner_take(owner, g_strdup(file));
    faults->list = owner_array(owner, Fault);
    faults->strings = owner_take_with(owner, g_string_chunk_new(256), (GDestroyNotify)g_string_chunk_free);
    faults->texts = owner_take(owner, g_hash_table_new(g_str_hash, g_str_equal));
    faults->hints = owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free));
    return faults;
}

Faults *faults_of_stored(const char *file)
{
    Faults *faults = faults_new(file);
    faults->of_stored = true;
    return faults;
}

bool faults_are_of_stored(const Faults *faults)
{
    return faults->of_stored;
}

Faults *faults_of_command(const char *command)
{
    Faults *faults = faults_new(command);
    faults->of_command = true;
    return faults;
}

void faults_free(Faults *faults)
{
    if (!faults) return;
    faults_free(faults->warnings);
    faults_free(faults->notes);
    g_clear_pointer(&faults->map, line_map_unref);
    owner_free(faults->owner);
    g_free(faults);
}

void faults_set_line_map(Faults *faults, LineMap *map)
{
    faults->map = map ? line_map_ref(map) : NULL;
}

LineMap *faults_line_map(const Faults *faults)
{
    return faults->map;
}

int faults_written_line(const Faults *faults, int line)
{
    return faults->map && line ? line_map_find(faults->map, line, NULL, NULL).line : line;
}

char *faults_place(const Faults *faults, int line)
{
    if (!faults->map) return g_strdup_printf("%s:%d", faults->file, line);

    LineOrigin origin = line_map_find(faults->map, line, NULL, NULL);
    return g_strdup_printf("%s:%d", origin.path, origin.line);
}

Faults *faults_new_mapped(const char *file, LineMap *map)
{
    Faults *faults = faults_new(file);
    faults_set_line_map(faults, map);
    return faults;
}

Faults *faults_warnings(Faults *faults)
{
    if (!faults->warnings) faults->warnings = faults_new_mapped(faults->file, faults->map);
    return faults->warnings;
}

Faults *faults_notes(Faults *faults)
{
    if (!faults->notes)
        faults->notes = faults_new_mapped(faults->file, faults->map);
    return faults->notes;
}

void faults_set_layers(Faults *faults, const struct Layers *layers)
{
    faults->layers = layers;
}

const struct Layers *faults_layers(const Faults *faults)
{
    return faults->layers;
}

GHashTable *faults_hints(const Faults *faults)
{
    return faults->hints;
}

unsigned faults_count(const Faults *faults)
{
    return faults->list->len;
}

const Fault *faults_at(const Faults *faults, unsigned i)
{
    return &g_array_index(faults->list, Fault, i);
}

unsigned faults_reports(const Faults *faults)
{
    return faults->reports;
}

/* `more` has further lines, which error_text() has cleaned. */
static void add_with(Faults *faults, int line, const char *section, const char *key, const char *what, const char *more)
{
    g_autoptr(GString) text = g_string_new(NULL);
    faults->reports++;

    bool is_mapped = faults->map && line;
    LineOrigin named = is_mapped ? line_map_find(faults->map, line, section, key)
                                 : (LineOrigin){ 0, line, section, key, faults->file };
    if (faults->of_command) g_string_printf(text, "%s: ", faults->file);
    else if (line) g_string_printf(text, "%s:%d: ", named.path, named.line);
    else g_string_assign(text, "--set: ");
    gsize place = text->len;
    if (named.section && !faults->of_command) g_string_append_printf(text, "[%s] ", named.section);
    if (named.key) g_string_append_printf(text, "%s: ", named.key);
    g_autofree char *head = g_strdup_printf("%s%.*s", text->str + place, (int)strcspn(what, ";"), what);
    g_string_append(text, what);
    g_autofree char *first = error_text(text->str);
    g_autofree char *shown = g_strconcat(first, more, NULL);
    if (g_hash_table_contains(faults->texts, shown)) return;
    g_autofree char *problem = error_text(head);
    Fault fault = { line, copy(faults->strings, section), copy(faults->strings, key), copy(faults->strings, problem),
                    copy(faults->strings, shown) };
    g_hash_table_add(faults->texts, (char *)fault.text);
    guint at = faults->list->len;
    while (at && g_array_index(faults->list, Fault, at - 1).line > line) at--;
    g_array_insert_val(faults->list, at, fault);
}

void faults_add_lines(Faults *faults, int line, const char *section, const char *key, const GPtrArray *lines)
{
    g_autoptr(GString) more = g_string_new("");
    for (guint i = 1; i < lines->len; i++) {
        g_autofree char *shown = error_text(lines->pdata[i]);
        g_string_append_printf(more, "\n  %s", shown);
    }
    add_with(faults, line, section, key, lines->pdata[0], more->str);
}

void faults_add(Faults *faults, int line, const char *section, const char *key, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    add_with(faults, line, section, key, what, "");
}

char *faults_text(const Faults *faults)
{
    GString *text = g_string_new(NULL);
    FOR_ITEMS (const Fault, fault, faults->list)
        g_string_append_printf(text, "%s%s", text->len ? "\n" : "", fault->text);
    return g_string_free(text, FALSE);
}

typedef struct { char *key, *value; int line; } Given;

struct Keys {
    Faults *faults;
    char *section, *directory;
    int line;
    bool directory_was_asked;
    GArray *given;                  /* array of Given, in the order of the file */
    GStringChunk *strings;          /* owns all strings of this struct */
};

Keys *keys_new(Faults *faults, const char *section, int line, const char *directory)
{
    Keys *keys = g_new(Keys, 1);
    GStringChunk *strings = g_string_chunk_new(256);
    *keys = (Keys){ .faults = faults, .section = copy(strings, section), .directory = copy(strings, directory),
                    .line = line, .given = g_array_new(FALSE, FALSE, sizeof(Given)), .strings = strings };
    return keys;
}

void keys_free(Keys *keys)
{
    if (!keys) return;
    g_array_unref(keys->given);
    g_string_chunk_free(keys->strings);
    g_free(keys);
}

void keys_add(Keys *keys, const char *key, const char *value, int line)
{
    Given given = { copy(keys->strings, key), copy(keys->strings, value), line };
    g_array_append_val(keys->given, given);
}

Keys *keys_anchored_at(const Keys *keys, const char *key)
{
    Keys *anchored = keys_new(keys->faults, keys->section, keys_line(keys, key), keys->directory);
    g_array_append_vals(anchored->given, keys->given->data, keys->given->len);
    return anchored;
}

const Faults *keys_faults(const Keys *keys)
{
    return keys->faults;
}

const char *keys_directory(const Keys *keys)
{
    ((Keys *)keys)->directory_was_asked = true;
    return keys->directory;
}

bool keys_directory_was_asked(const Keys *keys)
{
    return keys->directory_was_asked;
}

const char *keys_section(const Keys *keys)
{
    return keys->section;
}

static Given *find(const Keys *keys, const char *key)
{
    FOR_ITEMS (Given, given, keys->given)
        if (g_strcmp0(given->key, key) == 0) return given;
    return NULL;
}

void keys_replace(Keys *keys, const char *key, const char *value)
{
    find(keys, key)->value = copy(keys->strings, value);
}

void keys_remove(Keys *keys, const char *key)
{
    g_array_remove_index(keys->given, (guint)(find(keys, key) - &g_array_index(keys->given, Given, 0)));
}

const char *keys_value(const Keys *keys, const char *key)
{
    const Given *given = find(keys, key);
    return given ? given->value : NULL;
}

int keys_line(const Keys *keys, const char *key)
{
    const Given *given = find(keys, key);
    return given ? given->line : keys->line;
}

/* Returns a number that orders keys: first keys that are not set, then keys of the file by line, then keys from the
 * command line. */
static guint rank(const Keys *keys, const char *key)
{
    return keys && keys_given(keys, key) ? (guint)keys_line(keys, key) - 1 : 0;
}

void keys_conflict(const Keys *a, const char *key_a, const Keys *b, const char *key_b, const char *format, ...)
{
    bool first = !b || (a && rank(a, key_a) > rank(b, key_b));
    const Keys *keys = first ? a : b;
    const char *key = first ? key_a : key_b;
    g_autofree char *what = formatted_arguments(format);
    if (keys) add_with(keys->faults, keys_line(keys, key), keys->section, key, what, "");
}

const char *keys_name(const Keys *keys, unsigned i)
{
    return i < keys->given->len ? g_array_index(keys->given, Given, i).key : NULL;
}

void keys_fault(const Keys *keys, const char *key, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    add_with(keys->faults, keys_line(keys, key), keys->section, key, what, "");
}

void keys_warn(const Keys *keys, const char *key, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    add_with(faults_warnings(keys->faults), keys_line(keys, key), keys->section, key, what, "");
}

void keys_note(const Keys *keys, const char *key, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    add_with(faults_notes(keys->faults), keys_line(keys, key), keys->section, key, what, "");
}
