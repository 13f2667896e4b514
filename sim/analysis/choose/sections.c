/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds sections, and writes them as a scenario. */
#include <string.h>

#include "core/spelling.h"
#include "analysis/choose/question.h"

void sections_set(Ini *sections, const char *kind, const char *name, const char *key, const char *value)
{
    Section wanted = ini_describe(sections, kind, name, 0);
    Section *section = ini_section(sections, wanted.type, name);
    if (!section)
        section = ini_add(sections, &wanted);
    Entry entry = { .key = g_string_chunk_insert_const(sections->strings, key),
                    .value = g_string_chunk_insert_const(sections->strings, value) };
    Entry *old = section_entry(section, key);
    if (old)
        *old = entry;
    else
        g_array_append_val(section->entries, entry);
}

const Entry *sections_find(const Ini *sections, const char *kind, const char *name, const char *key)
{
    const Section *section = ini_section(sections, section_kind(kind), name);
    return section ? section_entry(section, key) : NULL;
}

/* Returns the absolute path if the text names an input file of the plan; else NULL.  Free it. */
static char *input_named(const Plan *plan, const char *text)
{
    g_autofree char *directory = g_path_get_dirname(plan->path), *path = path_typed(text, directory);
    g_auto(GStrv) lines = g_strsplit(plan->inputs, "\n", -1);
    for (char **line = lines; *line; line++) {
        g_autofree char *input = g_canonicalize_filename(strchr(*line, ' ') + 1, directory);
        if (strcmp(input, path) == 0)
            return strchr(path, '#') ? g_strdup_printf("\"%s\"", path) : g_strdup(path);
    }
    return NULL;
}

/* Returns a value with absolute paths, also in the arguments of a value such as matrix(FILE).  Free it. */
static char *rooted(const Plan *plan, const char *value)
{
    char *path = input_named(plan, value);
    if (path)
        return path;
    g_autofree char *inner = NULL, *call = parse_call(value, &inner);
    if (!call)
        return g_strdup(value);
    g_auto(GStrv) arguments = parse_list(inner);
    for (char **argument = arguments; *argument; argument++) {
        g_autofree char *old = *argument;
        const char *equals = old + strcspn(old, "=(");
        const char *text = *equals == '=' ? equals + 1 + strspn(equals + 1, " ") : old;
        g_autofree char *new = rooted(plan, text);
        *argument = g_strdup_printf("%.*s%s", (int)(text - old), old, new);
    }
    g_autofree char *list = g_strjoinv(", ", arguments);
    return g_strdup_printf("%s(%s)", call, list);
}

static void write_line(GString *out, const char *key, const char *value, const Plan *read_by)
{
    g_autofree char *changed = read_by && *read_by->inputs ? rooted(read_by, value) : NULL;
    g_string_append_printf(out, "%s = %s\n", key, changed ? changed : value);
}

void sections_write(GString *out, const Ini *sections, const Plan *read_by)
{
    for (guint i = 0; i < sections->sections->len; i++) {
        const Section *section = sections->sections->pdata[i];
        g_string_append_printf(out, "\n[%s]\n", section->title);
        for (guint k = 0; k < section->entries->len; k++) {
            const Entry *entry = &g_array_index(section->entries, Entry, k);
            write_line(out, entry->key, entry->value, read_by);
        }
    }
}

char *sections_path(const Section *section, const Entry *entry)
{
    return g_strdelimit(g_strconcat(section->title, ".", entry->key, NULL), " ", '.');
}

void sections_write_keys(GString *out, const Ini *sections, const Plan *read_by)
{
    for (guint i = 0; i < sections->sections->len; i++) {
        const Section *section = sections->sections->pdata[i];
        for (guint k = 0; k < section->entries->len; k++) {
            const Entry *entry = &g_array_index(section->entries, Entry, k);
            g_autofree char *path = sections_path(section, entry);
            write_line(out, path, entry->value, read_by);
        }
    }
}
