/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds sections, and writes them as a scenario. */
#include <string.h>

#include "core/file_write.h"
#include "core/path.h"
#include "core/spelling.h"
#include "analysis/choose/question.h"
#include "scenario/advice.h"

#define COPIES "inputs" /* directory for input files whose path cannot be written in a scenario */
#define SYNTAX_CHARACTERS ",()=;#\"\n\r"

void sections_set(Ini *sections, const char *kind, const char *name, const char *key, const char *value)
{
    Section wanted = ini_describe(sections, kind, name, 0);
    Section *section = ini_section(sections, wanted.type, name);
    if (!section)
        section = ini_add(sections, &wanted);

    Entry entry = { .key = g_string_chunk_insert_const(sections->strings, key),
                    .value = g_string_chunk_insert_const(sections->strings, value) };
    section_put(section, entry);
}

/* Returns the absolute path if the text names an input file of the plan; else NULL.  Free it. */
static char *input_named(const Plan *plan, const char *text)
{
    g_autofree char *directory = g_path_get_dirname(plan->path), *path = path_typed(text, directory);
    g_auto(GStrv) lines = g_strsplit(plan->inputs, "\n", -1);
    for (char **line = lines; *line; line++) {
        g_autofree char *input = g_canonicalize_filename(strchr(*line, ' ') + 1, directory);
        if (strcmp(input, path) == 0)
            return g_steal_pointer(&path);
    }
    return NULL;
}

/* Returns the relative path of the copy, which depends on the content so that no other file is replaced.  Free it. */
static char *copy_input(Relocation *relocation, const char *path)
{
    g_autofree char *bytes = NULL, *name = g_path_get_basename(path);
    gsize length;
    if (relocation->error || !g_file_get_contents(path, &bytes, &length, &relocation->error))
        return g_steal_pointer(&name);

    g_autofree char *hash = g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *)bytes, length);
    char *relative = g_strdup_printf(COPIES "/%.12s/%s", hash, name);
    g_autofree char *copy = g_build_filename(relocation->directory, relative, NULL), *parent = g_path_get_dirname(copy);
    (void)g_mkdir_with_parents(parent, 0777);
    (void)file_write(copy, bytes, (gssize)length, &relocation->error);
    return relative;
}

static char *relocated_path(Relocation *relocation, const char *path)
{
    g_autofree char *relative = path_relative(path, relocation->directory), *parent = g_path_get_dirname(relative);
    bool writable = !strpbrk(parent, SYNTAX_CHARACTERS) && g_utf8_validate(parent, -1, NULL);
    g_autofree char *text = writable ? g_strdup(relative) : copy_input(relocation, path);
    return strchr(text, '#') ? g_strdup_printf("\"%s\"", text) : g_strdup(text);
}

/* Returns a value with new paths, also in the arguments of a value such as matrix(FILE).  Free it. */
static char *relocated(Relocation *relocation, const char *value)
{
    g_autofree char *path = input_named(relocation->plan, value);
    if (path)
        return relocated_path(relocation, path);

    g_autofree char *inner = NULL, *call = parse_call(value, &inner);
    if (!call)
        return g_strdup(value);

    g_auto(GStrv) arguments = parse_list(inner);
    for (char **argument = arguments; *argument; argument++) {
        g_autofree char *old = *argument;
        const char *equals = old + strcspn(old, "=(");
        const char *text = *equals == '=' ? equals + 1 + strspn(equals + 1, " ") : old;
        g_autofree char *new = relocated(relocation, text);
        *argument = g_strdup_printf("%.*s%s", (int)(text - old), old, new);
    }

    g_autofree char *list = g_strjoinv(", ", arguments);
    return g_strdup_printf("%s(%s)", call, list);
}

static void write_line(GString *out, const char *key, const char *value, Relocation *relocation)
{
    g_autofree char *changed = relocation && *relocation->plan->inputs ? relocated(relocation, value) : NULL;
    g_string_append_printf(out, "%s = %s\n", key, changed ? changed : value);
}

void sections_write(GString *out, const Ini *sections, Relocation *relocation)
{
    FOR_SECTIONS (section, sections->sections) {
        g_string_append_printf(out, "\n[%s]\n", section->title);
        FOR_ENTRIES (entry, section)
            write_line(out, entry->key, entry->value, relocation);
    }
}

GArray *sections_lines(const Ini *sections)
{
    GArray *lines = g_array_new(FALSE, FALSE, sizeof(Edit));
    for (guint i = 0; sections && i < sections->sections->len; i++) {
        const Section *section = sections->sections->pdata[i];
        FOR_ENTRIES (entry, section) {
            Edit line = { section->kind, section->name, entry->key, entry->value, false };
            g_array_append_val(lines, line);
        }
    }
    return lines;
}

void sections_write_keys(GString *out, const Ini *sections, Relocation *relocation)
{
    g_autoptr(GArray) lines = sections_lines(sections);
    FOR_ITEMS (const Edit, line, lines) {
        g_autofree char *path = advice_path(line);
        write_line(out, path, line->value, relocation);
    }
}
