/* SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "dataset/peer_lists.h"
#include "graph/format/json_reader.h"

/* True for a list with lists or nulls, and for an object with lists.  `value` may be NULL. */
static bool is_nested(JsonNode *value)
{
    FOR_MEMBERS (item, members_of(value))
        if (json_list(item->value) || (json_list(value) && json_node_is_null(item->value)))
            return true;
    return false;
}

static void remove_nulls(JsonNode *list)
{
    JsonArray *kept = json_array_new();
    FOR_MEMBERS (item, members_of(list))
        if (!json_node_is_null(item->value))
            json_array_add_element(kept, json_node_ref(item->value));
    json_node_take_array(list, kept);
}

/* An object gets the names as its keys, because a JsonNode cannot change its type safely. */
static void replace_items(JsonNode *value, const GPtrArray *names, guint first, guint length)
{
    if (json_list(value))
        json_node_take_array(value, json_array_new());
    else
        json_node_take_object(value, json_object_new());

    for (guint i = first; i < first + length; i++) {
        if (json_list(value))
            json_array_add_string_element(json_list(value), names->pdata[i]);
        else
            json_object_set_object_member(json_map(value), names->pdata[i], json_object_new());
    }
}

bool json_lists_settle(Draft *draft, const GPtrArray *owners, const GPtrArray *values, const char *title)
{
    g_autoptr(GPtrArray) cells = g_ptr_array_new_with_free_func(g_free);
    for (guint row = 0; row < values->len; row++)
        g_ptr_array_add(cells, json_value_text(values->pdata[row]));

    g_auto(PeerLists) peers = peer_lists_read(owners, cells, title, true);
    if (peers.note)
        draft_note(draft, "%s", peers.note);

    bool loses_values = false;
    for (guint row = 0, first = 0; peers.lists && row < values->len; row++) {
        JsonNode *value = values->pdata[row];
        guint length = g_array_index(peers.lists->lengths, guint, row);
        if (json_list(value) && is_nested(value))
            remove_nulls(value);
        if (json_map(value) ? peers.lists->notation.takes_values : is_nested(value)) {
            loses_values |= strchr((char *)cells->pdata[row] + 1, '{') != NULL;
            replace_items(value, peers.lists->names, first, length);
        }
        first += length;
    }

    if (loses_values)
        draft_note(draft, "the values of peers in inner lists are not used; to use them, write one flat list per node");
    return peers.lists != NULL;
}

bool json_lists_flatten_peers(Draft *draft, const GPtrArray *ids, const GPtrArray *nodes)
{
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    bool has_nested = false;
    for (guint i = 0; i < nodes->len; i++) {
        const char *key = json_peers_key(nodes->pdata[i]);
        g_ptr_array_add(values, key ? json_member(json_map(nodes->pdata[i]), key) : NULL);
        has_nested |= is_nested(values->pdata[i]);
    }
    return has_nested && json_lists_settle(draft, ids, values, "peers");
}
