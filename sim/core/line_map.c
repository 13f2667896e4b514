/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/line_map.h"

#include <stdlib.h>

#include "core/compare.h"
#include "core/owner.h"

typedef struct {
    const char *section; /* the generated one */
    GArray *origins;     /* of LineOrigin; NULL if there are none */
} MappedLine;

struct LineMap {
    Owner *owner;
    GStringChunk *strings;
    GArray *paths;          /* of const char *, ended by NULL */
    GPtrArray *of_variants; /* the path of each variant */
    GHashTable *files;      /* set of the paths of all origins */
    GArray *lines;          /* of MappedLine, by the number of the line */
    guint preferred;
};

LineMap *line_map_new(void)
{
    LineMap *map = g_rc_box_new(LineMap);
    Owner *owner = owner_new();
    *map = (LineMap){ .owner = owner,
                      .strings = owner_take_with(owner, g_string_chunk_new(1024), (GDestroyNotify)g_string_chunk_free),
                      .paths = owner_take(owner, g_array_new(TRUE, FALSE, sizeof(const char *))),
                      .of_variants = owner_pointers(owner),
                      .files = owner_take(owner, g_hash_table_new(NULL, NULL)),
                      .lines = owner_take(owner, g_array_new(FALSE, TRUE, sizeof(MappedLine))),
                      .preferred = ANY_VARIANT };
    return map;
}

LineMap *line_map_ref(LineMap *map)
{
    return g_rc_box_acquire(map);
}

static void line_map_clear(gpointer map)
{
    owner_free(((LineMap *)map)->owner);
}

void line_map_unref(LineMap *map)
{
    g_rc_box_release_full(map, line_map_clear);
}

static const char *intern(const LineMap *map, const char *text)
{
    return text ? g_string_chunk_insert_const(map->strings, text) : NULL;
}

void line_map_add_variant(LineMap *map, const char *path)
{
    const char *copy = intern(map, path);
    guint count = map->of_variants->len;
    if (!count || map->of_variants->pdata[count - 1] != copy)
        g_array_append_val(map->paths, copy);
    g_ptr_array_add(map->of_variants, (gpointer)copy);
}

void line_map_add(LineMap *map, int line, const char *section, LineOrigin origin)
{
    if (map->lines->len <= (guint)line)
        g_array_set_size(map->lines, (guint)line + 1);

    MappedLine *mapped = &g_array_index(map->lines, MappedLine, line);
    mapped->section = intern(map, section);
    if (!mapped->origins)
        mapped->origins = owner_array(map->owner, LineOrigin);

    origin.section = intern(map, origin.section);
    origin.key = intern(map, origin.key);
    origin.path = origin.path ? intern(map, origin.path) : map->of_variants->pdata[origin.variant];
    g_hash_table_add(map->files, (gpointer)origin.path);
    g_array_append_val(mapped->origins, origin);
}

void line_map_prefer(LineMap *map, guint variant)
{
    map->preferred = variant;
}

static LineOrigin preferred_origin(const LineMap *map, const GArray *origins)
{
    const LineOrigin *found = bsearch(&map->preferred, origins->data, origins->len, sizeof *found, compare_u32);
    return found ? *found : g_array_index(origins, LineOrigin, 0);
}

LineOrigin line_map_find(const LineMap *map, int line, const char *section, const char *key)
{
    const MappedLine *mapped = (guint)line < map->lines->len ? &g_array_index(map->lines, MappedLine, line) : NULL;
    if (!mapped || !mapped->origins) {
        guint variant = map->preferred < map->of_variants->len ? map->preferred : 0;
        return (LineOrigin){ variant, 1, section, key, map->of_variants->pdata[variant] };
    }

    LineOrigin origin = preferred_origin(map, mapped->origins);
    bool is_renamed = g_strcmp0(section, mapped->section) == 0 && g_strcmp0(section, origin.section) != 0;
    if (!is_renamed)
        origin.section = section;
    if (!is_renamed || !key || !origin.key)
        origin.key = key;
    return origin;
}

GList *line_map_files(const LineMap *map)
{
    return g_hash_table_get_keys(map->files);
}

const char *const *line_map_paths(const LineMap *map)
{
    return (const char *const *)(void *)map->paths->data;
}
