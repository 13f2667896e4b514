/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns the nested values of rows in JSON into members of these rows.
 *
 * As in a node table, location.latitude gets the title `latitude`, unless a value that is no deeper has the same key.
 * Then its title is its path.  The user can choose it by either. */
#include <string.h>

#include "core/table/members.h"
#include "core/table/split.h"

enum { MAX_PATHS = 300, MAX_PATH_BYTES = 200 }; /* they keep the table proportional to the file */

/* The least deep value with some key. */
typedef struct {
    const char *path; /* NULL if there are several */
    guint depth;
} KeyOwner;

typedef struct {
    const TableSource *choices;
    GHashTable *paths;  /* of the values that get a column; owns them */
    GHashTable *owners; /* maps a key to its KeyOwner */
    guint nested;       /* how many of the paths are nested ones */
    JsonObject *row;    /* the copy that is being filled; NULL while the keys are collected */
} Unfolding;

static bool is_chosen(const Unfolding *unfolding, const char *title)
{
    GPtrArray *titles = unfolding->choices->values;
    return titles && g_ptr_array_find_with_equal_func(titles, title, g_str_equal, NULL);
}

static void claim_key(Unfolding *unfolding, const char *key, const char *path, guint depth)
{
    bool is_full = depth && unfolding->nested >= MAX_PATHS && !is_chosen(unfolding, path);
    if (is_full || g_hash_table_contains(unfolding->paths, path))
        return;

    char *kept = g_strdup(path);
    g_hash_table_add(unfolding->paths, kept);
    unfolding->nested += depth > 0;

    KeyOwner *owner = g_hash_table_lookup(unfolding->owners, key);
    if (!owner || depth < owner->depth)
        g_hash_table_insert(unfolding->owners, (char *)key, g_memdup2(&(KeyOwner){ kept, depth }, sizeof *owner));
    else if (depth == owner->depth)
        owner->path = NULL;
}

static void add_value(Unfolding *unfolding, const char *key, const char *path, guint depth, JsonNode *value)
{
    if (!unfolding->row) {
        claim_key(unfolding, key, path, depth);
        return;
    }

    const KeyOwner *owner = g_hash_table_lookup(unfolding->owners, key);
    if (!owner || !g_hash_table_contains(unfolding->paths, path))
        return;

    bool has_key = g_strcmp0(owner->path, path) == 0 && !is_chosen(unfolding, path);
    json_object_set_member(unfolding->row, has_key ? key : path, json_node_copy(value));
}

/* An object with statistics is one value, its mean.  Its members get a column only if the user chooses them. */
static void add_members(Unfolding *unfolding, JsonNode *object, const char *outer, guint depth)
{
    bool has_statistics = depth && json_mean(object);
    FOR_MEMBERS (member, members_of_object(json_map(object))) {
        JsonNode *value = member->value;
        g_autofree char *path = g_strconcat(outer, depth ? "." : "", member->key, NULL);

        bool is_wanted = !has_statistics || is_chosen(unfolding, path) || is_chosen(unfolding, member->key);
        if (is_wanted && (!json_map(value) || json_mean(value)))
            add_value(unfolding, member->key, path, depth, value);
        if (json_map(value) && strlen(path) < MAX_PATH_BYTES)
            add_members(unfolding, value, path, depth + 1);
    }
}

GList *json_unfold_rows(const GList *rows, const TableSource *choices)
{
    g_autoptr(GHashTable) paths = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GHashTable) owners = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
    Unfolding unfolding = { .choices = choices, .paths = paths, .owners = owners };
    for (const GList *row = rows; row; row = row->next)
        add_members(&unfolding, row->data, "", 0);

    GList *copies = NULL;
    for (const GList *row = rows; row; row = row->next) {
        g_autoptr(JsonObject) copy = json_object_new();
        unfolding.row = copy;
        add_members(&unfolding, row->data, "", 0);
        copies = g_list_prepend(copies, json_node_init_object(json_node_alloc(), copy));
    }
    return g_list_reverse(copies);
}
