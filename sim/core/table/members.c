/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/members.h"

JsonMembers members_of_object(JsonObject *object)
{
    g_autoptr(GList) keys = object ? json_object_get_members(object) : NULL;
    JsonMembers members = { g_new0(JsonMember, g_list_length(keys) + 1), 0 };
    for (const GList *key = keys; key; key = key->next)
        members.at[members.count++] = (JsonMember){ key->data, json_member(object, key->data) };
    return members;
}

JsonMembers members_of(JsonNode *node)
{
    JsonArray *list = json_list(node);
    if (!list)
        return members_of_object(json_map(node));

    guint count = json_array_get_length(list);
    JsonMembers members = { g_new0(JsonMember, count + 1), count };
    for (guint i = 0; i < count; i++)
        members.at[i].value = json_array_get_element(list, i);
    return members;
}
