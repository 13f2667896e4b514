/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Appends lines to the joined text, and records where they come from. */
#include "core/param_text.h"
#include "scenario/join/join_private.h"

void join_write_line(Join *join, const char *line)
{
    g_string_append_printf(join->text, "%s\n", line);
    join->line++;
    for (const char *at = line; *at; at++)
        join->line += *at == '\n';
}

void join_write_title(Join *join, const char *title, const char *comment)
{
    g_autofree char *lines = g_strdup_printf("%s%s[%s]", join->line ? "\n" : "", comment, title);
    join_write_line(join, lines);

    join->section = owner_take(join->owner, g_strdup(title));
}

void join_write_key(Join *join, const char *key, const char *value)
{
    g_autofree char *line = g_strconcat(key, " = ", value, NULL);
    join_write_line(join, line);
}

void join_mark(Join *join, guint variant, const Section *section, const Entry *entry)
{
    LineOrigin origin = { variant, entry ? entry->line : section->line, section->title, entry ? entry->key : NULL,
                          NULL };
    const LineMap *included = faults_line_map(join->variants[variant].file->errors);
    if (included) {
        LineOrigin written = line_map_find(included, origin.line, NULL, NULL);
        origin.line = written.line;
        origin.path = written.path;
    }

    line_map_add(join->map, join->line, join->section, origin);
}

void join_mark_all(Join *join, const Section *section, const char *key)
{
    for (guint v = 0; v < join->variant_count; v++) {
        const Ini *owner =
            section->type->affects_runs ? join->variants[v].setting : join->variants[v].file->layers->file;
        const Section *own = ini_section(owner, section->type, section->name);
        if (own)
            join_mark(join, v, own, key ? section_entry(own, key) : NULL);
    }
}

char *join_quoted(const char *key, const char *value)
{
    g_autofree char *line = g_strconcat(key, " = ", value, NULL);
    g_autofree char *read = ini_line_value(line);
    if (g_str_equal(read, value))
        return g_strdup(value);

    g_autofree char *inner = g_strdelimit(g_strdup(value), "\"", '\'');
    return g_strconcat("\"", inner, "\"", NULL);
}

char *join_comment_above(const JoinFile *file, int line)
{
    GString *comment = g_string_new("");
    for (int above = ini_comment_start(file->lines, line); above < line; above++) {
        g_autofree char *text = g_strstrip(g_strdup(file->lines[above - 1]));
        g_string_append_printf(comment, "%s\n", text);
    }
    return g_string_free(comment, FALSE);
}

char *join_typed_value(const Join *join, const JoinFile *file, const Section *section, const Entry *entry)
{
    return join_moved_entry(join_move_of(join, file), section, entry) ?: ini_line_value(file->lines[entry->line - 1]);
}

char *join_usual_value(const Join *join, const JoinFile *file, const Section *section, const Entry *entry)
{
    return join_moved_entry(join_move_of(join, file), section, entry) ?: g_strdup(entry->value);
}

static char *canonical_value(const Join *join, const JoinFile *file, const Section *section, const Entry *entry)
{
    g_autofree char *value = join_usual_value(join, file, section, entry);
    return param_canonical(NULL, value);
}

bool join_sections_equal(const Join *join, const JoinFile *file, const Section *section, const JoinFile *other_file,
                         const Section *other)
{
    if (section->entries->len != other->entries->len)
        return false;

    for (guint i = 0; i < section->entries->len; i++) {
        const Entry *same_key = section_entry(other, entry_at(section, i)->key);
        if (!same_key)
            return false;

        g_autofree char *value = canonical_value(join, file, section, entry_at(section, i));
        g_autofree char *other_value = canonical_value(join, other_file, other, same_key);
        if (!g_str_equal(value, other_value))
            return false;
    }
    return true;
}
