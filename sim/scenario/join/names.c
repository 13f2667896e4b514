/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names the variants after their files, and the joined scenario after the variants. */
#include <string.h>

#include "core/path.h"
#include "core/strv.h"
#include "scenario/join/join_private.h"

enum { MAX_STEM_BYTES = 120, STEM_HASH_DIGITS = 8 };

/* Replaces what the title of a section, or a value that names it, cannot contain. */
static char *section_name(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *name = g_string_new("");
    bool has_gap = false;
    for (const char *at = valid; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        bool is_plain_ascii = g_ascii_isgraph(*at) && !strchr("[]=:,#()/\\;\"'`", *at);
        if (!is_plain_ascii && !g_unichar_isalnum(c) && !g_unichar_ismark(c)) {
            has_gap = name->len > 0;
            continue;
        }

        if (has_gap)
            g_string_append_c(name, '-');
        g_string_append_unichar(name, c);
        has_gap = false;
    }

    if (!name->len)
        g_string_assign(name, "scenario");
    return g_string_free(name, FALSE);
}

/* Returns ever longer names for a/b/tree.ini as `level` grows: tree, b, b-tree, a-b-tree.  NULL: there is no longer one. */
static char *name_at_level(const char *path, guint level)
{
    g_autofree char *absolute = path_absolute(path, NULL);
    g_auto(GStrv) parts = g_strsplit(absolute, "/", -1); /* the first is empty */
    guint last = g_strv_length(parts) - 1;
    char *dot = strrchr(parts[last], '.');
    if (dot && dot > parts[last])
        *dot = '\0';

    if (level > last)
        return NULL;
    if (level < 2)
        return section_name(parts[last - level]);

    g_autofree char *tail = g_strjoinv("-", parts + last - (level - 1));
    return section_name(tail);
}

/* Returns the set of the names that occur more than once.  It has its own copies. */
static GHashTable *repeated_names(char *const *names)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    GHashTable *repeated = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (char *const *name = names; *name; name++)
        if (!g_hash_table_add(seen, *name))
            g_hash_table_add(repeated, g_strdup(*name));
    return repeated;
}

char **join_names(char *const *paths)
{
    guint count = g_strv_length((char **)paths);
    char **names = g_new0(char *, count + 1);
    for (guint i = 0; i < count; i++)
        names[i] = name_at_level(paths[i], 0);

    bool has_changed = true;
    for (guint level = 1; has_changed; level++) {
        g_autoptr(GHashTable) repeated = repeated_names(names);
        has_changed = false;
        for (guint i = 0; i < count; i++) {
            char *longer = g_hash_table_contains(repeated, names[i]) ? name_at_level(paths[i], level) : NULL;
            if (!longer)
                continue;

            string_reset(&names[i], longer);
            has_changed = true;
        }
    }
    return names;
}

char *join_path(char *const *paths)
{
    if (!paths[1])
        return g_strdup(paths[0]);

    g_auto(GStrv) names = join_names(paths);
    g_autofree char *stem = g_strjoinv("+", names);
    if (strlen(stem) > MAX_STEM_BYTES) {
        g_autofree char *all = stem;
        g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, all, -1);
        stem = g_strdup_printf("%u-files-%.*s", g_strv_length(names), STEM_HASH_DIGITS, hash);
    }

    g_autofree char *directory = g_path_get_dirname(paths[0]);
    g_autofree char *file = g_strconcat(stem, ".ini", NULL);
    return g_str_equal(directory, ".") ? g_steal_pointer(&file) : g_build_filename(directory, file, NULL);
}

const char *join_variant_name(const Join *join, const JoinFile *file, const char *name)
{
    for (guint v = 0; file->layers->variants[v]; v++)
        if (g_str_equal(file->layers->variants[v], name))
            return join->variants[file->first_variant + v].name;
    return NULL;
}

char **join_distinct_labels(const Join *join)
{
    char **labels = g_new0(char *, join->variant_count + 1);
    for (guint v = 0; v < join->variant_count; v++)
        labels[v] = g_strdup(written_value_or(join->variants[v].own, "label", join->variants[v].name));

    /* The name of the file usually suffices.  That of the variant is unique. */
    for (int round = 0; round < 2; round++) {
        g_autoptr(GHashTable) repeated = repeated_names(labels);
        for (guint v = 0; v < join->variant_count; v++) {
            const JoinVariant *variant = &join->variants[v];
            const char *label = written_value(variant->own, "label");
            if (!label || !g_hash_table_contains(repeated, labels[v]))
                continue;

            string_reset(&labels[v], g_strdup_printf("%s (%s)", label, round ? variant->name : variant->file->name));
        }
    }
    return labels;
}
