/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/inventory/outline.h"

#include <string.h>

/* True for a member such as `vars`, which has values for the entries around it. */
static bool member_is_shared(const JsonMember *member)
{
    bool has_shared_key = g_strcmp0(member->key, "vars") == 0 || g_strcmp0(member->key, "defaults") == 0;
    return has_shared_key && (json_map(member->value) || json_node_is_null(member->value));
}

/* ---- the outline ---- */

static bool is_address(JsonNode *value)
{
    if (json_node_get_value_type(value) != G_TYPE_STRING)
        return false;

    const char *text = json_node_get_string(value);
    g_autofree char *host = g_strndup(text, strcspn(text, strchr(text, '.') ? ":/" : "/"));
    return g_hostname_is_ip_address(host);
}

static void classify(JsonPlace *place, const JsonMembers *members)
{
    guint objects = 0;
    guint nulls = 0;
    guint scalars = 0;
    guint addresses = 0;
    for (guint i = 0; i < members->count; i++) {
        JsonNode *value = members->at[i].value;
        if (json_list(value))
            return;
        if (member_is_shared(&members->at[i]))
            continue;

        objects += json_map(value) != NULL;
        nulls += json_node_is_null(value) && members->at[i].key;
        addresses += addresses == scalars && members->at[i].key && is_scalar(value) && is_address(value);
        scalars += is_scalar(value);
    }

    place->count = objects + nulls + scalars;
    if (!scalars)
        place->form = place->count ? FORM_OBJECTS : FORM_OTHER;
    else if (json_list(place->node))
        place->form = FORM_NAMES;
    else if (!objects)
        place->form = addresses == scalars ? FORM_ADDRESSES : FORM_SCALARS;
    else
        place->form = FORM_MIXED;

    if (place->form == FORM_MIXED)
        place->count -= scalars;
}

static bool is_place(const JsonMember *member)
{
    return (json_map(member->value) || json_list(member->value)) && !member_is_shared(member);
}

static gsize count_places(JsonNode *node)
{
    gsize count = 1;
    FOR_MEMBERS (member, members_of(node))
        if (is_place(member))
            count += count_places(member->value);
    return count;
}

static void describe(JsonPlace *place)
{
    g_auto(JsonMembers) members = members_of(place->node);
    classify(place, &members);

    place->end = place + 1;
    for (guint i = 0; i < members.count; i++) {
        if (!is_place(&members.at[i]))
            continue;

        JsonPlace *child = place->end;
        *child = (JsonPlace){ members.at[i].value, members.at[i].key, place, .depth = place->depth + 1 };
        describe(child);
        place->end = child->end;
    }
}

JsonPlace *outline_new(JsonNode *root)
{
    JsonPlace *top = g_new0(JsonPlace, count_places(root));
    top->node = root;
    describe(top);
    return top;
}

const char *place_key(const JsonPlace *place)
{
    while (place && !place->key)
        place = place->parent;
    return place ? place->key : TOP_KEY;
}

bool place_has_path(const JsonPlace *place, const char *path)
{
    if (!place->key)
        return !place->parent && strcmp(path, TOP_KEY) == 0;

    for (size_t left = strlen(path); place; place = place->parent) {
        if (!place->key)
            continue;

        size_t length = strlen(place->key);
        if (length > left || g_ascii_strncasecmp(path + left - length, place->key, length) != 0)
            return false;
        if (length == left)
            return true;

        left -= length + 1;
        if (path[left] != '.')
            return false;
    }
    return false;
}

/* ---- entries ---- */

/* Returns the member of an object such as {"a": {…}}; else one without a key. */
static JsonMember sole_member(JsonNode *node)
{
    if (!json_map(node) || json_object_get_size(json_map(node)) != 1)
        return (JsonMember){ 0 };

    g_auto(JsonMembers) members = members_of(node);
    JsonNode *value = members.at[0].value;
    return json_map(value) || json_node_is_null(value) ? members.at[0] : (JsonMember){ 0 };
}

/* True for a list such as [{"a": {…}}, {"b": {…}}], which people write in YAML. */
static bool has_labelled_elements(const JsonMembers *elements)
{
    for (guint i = 0; i < elements->count; i++)
        if (json_map(elements->at[i].value) && !sole_member(elements->at[i].value).key)
            return false;
    return elements->count > 1 &&
           g_strcmp0(sole_member(elements->at[0].value).key, sole_member(elements->at[1].value).key) != 0;
}

/* Returns the entries of a collection.  Their keys are their labels; a name in a list has no value. */
static JsonMembers place_entries(HostInventory *inventory, const JsonPlace *place)
{
    JsonMembers members = members_of(place->node);
    bool is_list = json_list(place->node) != NULL;
    bool is_labelled = is_list && has_labelled_elements(&members);

    guint kept = 0;
    for (guint i = 0; i < members.count; i++) {
        JsonMember entry = members.at[i];
        bool is_empty = json_map(entry.value) ? !json_object_get_size(json_map(entry.value)) : !is_scalar(entry.value);
        if (member_is_shared(&entry) || (is_list && is_empty) || (place->form == FORM_MIXED && is_scalar(entry.value)))
            continue;

        if (is_list && is_scalar(entry.value))
            entry = (JsonMember){ inventory_text(inventory, entry.value), NULL };
        else if (is_labelled)
            entry = sole_member(entry.value);
        members.at[kept++] = entry;
    }

    members.count = kept;
    return members;
}

/* Returns the label or name of an entry, also from a member such as InstanceId; or NULL. */
static const char *name_of(HostInventory *inventory, const JsonMember *entry)
{
    if (entry->key)
        return entry->key;

    const char *name = inventory_own_name(inventory, json_map(entry->value));
    g_auto(JsonMembers) members = members_of(name ? NULL : entry->value);
    for (guint i = 0; !name && i < members.count; i++) {
        g_autofree char *key = g_ascii_strdown(members.at[i].key, -1);
        if (g_str_has_suffix(key, "name") || g_str_has_suffix(key, "host") || g_str_has_suffix(key, "id"))
            name = inventory_text(inventory, members.at[i].value);
    }
    return name;
}

bool place_add_names(HostInventory *inventory, const JsonPlace *place, GHashTable *names, GHashTable *outer)
{
    bool are_new = true;
    FOR_MEMBERS (entry, place_entries(inventory, place)) {
        const char *name = name_of(inventory, entry);
        are_new &= name && g_hash_table_add(names, (char *)name) && !(outer && g_hash_table_contains(outer, name));
    }
    return are_new;
}

/* ---- scopes ---- */

/* An enclosing object is a group if it has a name, and does not merely collect other groups. */
static void name_group(HostInventory *inventory, const JsonPlace *place, bool holds_rows)
{
    const JsonPlace *parent = place->parent;
    bool collects = place->key && place->form == FORM_OBJECTS && !json_child(place->node, "children");
    if (!parent || (!holds_rows && (collects || parent->form != FORM_OBJECTS)))
        return;

    Scope *scope = place->scope;
    scope->name = place->key ? place->key : inventory_own_name(inventory, json_map(place->node));
    if (scope->name)
        scope->title = parent->key && strcmp(parent->key, "children") != 0 ? parent->key : GROUP_TITLE;
}

static Scope *scope_of(HostInventory *inventory, JsonPlace *place)
{
    if (place->scope)
        return place->scope;

    Scope *scope = place->scope = inventory_scope(inventory);
    scope->depth = place->depth;
    FOR_MEMBERS (member, members_of_object(json_map(place->node)))
        if (member_is_shared(member) && json_map(member->value))
            g_ptr_array_add(scope->defaults, json_map(member->value));
    if (!place->parent)
        return scope;

    bool is_new = !place->parent->scope;
    Scope *outer = scope_of(inventory, place->parent);
    g_ptr_array_add(scope->parents, outer);
    outer->object = json_map(place->parent->node);
    if (is_new && outer->object)
        name_group(inventory, place->parent, false);
    return scope;
}

void place_list(HostInventory *inventory, JsonPlace *place, bool is_group)
{
    Scope *scope = scope_of(inventory, place);
    Scope *holder = place->key ? place->parent->scope : NULL;
    if (place->form == FORM_MIXED)
        scope->object = json_map(place->node);
    if (is_group) {
        scope->title = GROUP_TITLE;
        scope->name = place_key(place);
    } else if (holder) {
        name_group(inventory, place->parent, true);
    }

    /* Prometheus puts the values of its targets beside them. */
    JsonObject *labels = holder ? json_map(json_member(holder->object, "labels")) : NULL;
    if (labels && json_list(place->node) && !holder->defaults->len)
        g_ptr_array_add(holder->defaults, labels);

    /* The scope of a listing is the group that lists it, unless the collection has values of its own. */
    bool is_bare = holder && !is_group && !scope->defaults->len && !scope->object;
    FOR_MEMBERS (entry, place_entries(inventory, place)) {
        Listing listing = { .label = entry->key, .value = entry->value, .scope = is_bare ? holder : scope };
        g_array_append_val(inventory->listings, listing);
    }
}
