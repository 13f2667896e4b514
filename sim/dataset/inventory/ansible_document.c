/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The inventories of Ansible in YAML, and in the JSON of `ansible-inventory --list`. */
#include <string.h>

#include "dataset/inventory/ansible.h"

/* ---- is the document one of Ansible? ---- */

static bool is_empty(JsonNode *node)
{
    return json_node_is_null(node) || (json_node_get_value_type(node) == G_TYPE_STRING && !*json_node_get_string(node));
}

/* True for one name, a list of names, or names with an object each. */
static bool are_names(JsonNode *node)
{
    FOR_MEMBERS (name, members_of(node))
        if (json_list(node) ? !is_scalar(name->value) : !json_map(name->value) && !is_empty(name->value))
            return false;
    return true;
}

static bool is_known_key(const char *key)
{
    return strcmp(key, "hosts") == 0 || strcmp(key, "children") == 0 || strcmp(key, "vars") == 0;
}

/* What the groups of a document are like. */
typedef struct {
    bool has_hosts;
    bool has_lists;   /* of hosts, which the YAML of Ansible does not allow */
    bool has_idioms;  /* `all`, `vars`, or a child that is defined elsewhere */
    bool has_unknown; /* keys that Ansible skips */
} Survey;

/* False if the value cannot be a group. */
static bool survey_group(JsonNode *node, Survey *survey)
{
    FOR_MEMBERS (part, members_of_object(json_map(node))) {
        if (!is_known_key(part->key))
            survey->has_unknown = true;
        else if (strcmp(part->key, "vars") == 0)
            survey->has_idioms |= json_map(part->value) != NULL;
        else if (!are_names(part->value))
            return false;
    }

    JsonNode *hosts = json_child(node, "hosts");
    bool is_one_name = hosts && json_node_get_value_type(hosts) == G_TYPE_STRING && !is_empty(hosts) &&
                       !cell_is_quantity(json_node_get_string(hosts));
    survey->has_hosts |= json_map(hosts) || json_list(hosts) || is_one_name;
    survey->has_lists |= json_list(hosts) != NULL;
    survey->has_unknown |= !json_map(node) && !is_empty(node);

    FOR_MEMBERS (child, members_of_object(json_map(json_child(node, "children")))) {
        survey->has_idioms |= json_node_is_null(child->value);
        if (!survey_group(child->value, survey))
            return false;
    }
    return true;
}

static JsonObject *hostvars_of(JsonNode *root)
{
    return json_map(json_child(json_child(root, "_meta"), "hostvars"));
}

void ansible_unwrap_texts(JsonNode *node)
{
    g_autofree char *text = json_value_text(json_child(node, "__ansible_unsafe"));
    if (text) {
        json_node_set_object(node, NULL); /* else JSON-GLib keeps the freed object as the new value */
        json_node_init_string(node, text);
        return;
    }

    FOR_MEMBERS (member, members_of(node))
        ansible_unwrap_texts(member->value);
}

/* In other documents, the hosts inherit the values beside them.  So unknown keys need evidence that Ansible is meant. */
bool ansible_is_document(JsonNode *root)
{
    Survey survey = { .has_idioms = json_map(json_child(root, "all")) != NULL };
    FOR_MEMBERS (group, members_of_object(json_map(root))) {
        if (hostvars_of(root) && json_list(group->value) && are_names(group->value))
            survey.has_hosts = true;
        else if (strcmp(group->key, "_meta") != 0 && !survey_group(group->value, &survey))
            return false;
    }

    bool is_evident = hostvars_of(root) || (survey.has_idioms && !survey.has_lists);
    return survey.has_hosts && (!survey.has_unknown || is_evident);
}

/* ---- reading ---- */

typedef struct {
    Ansible ansible;
    JsonObject *hostvars; /* may be NULL */
    guint skipped;        /* keys that Ansible does not know */
    const char *first_skipped;
} DocumentReader;

static void skip_key(DocumentReader *reader, const char *key)
{
    if (!reader->skipped++)
        reader->first_skipped = key;
}

/* Returns the members of a value for which are_names() holds, each with its name as the key. */
static JsonMembers names_in(HostInventory *inventory, JsonNode *node)
{
    JsonMembers names = members_of(node);
    if (is_scalar(node) && !is_empty(node))
        names.at[names.count++].value = node; /* there is always room for one more */

    for (guint i = 0; i < names.count; i++)
        if (!names.at[i].key)
            names.at[i] = (JsonMember){ inventory_text(inventory, names.at[i].value), NULL };
    return names;
}

/* True if the lists of hosts have one host with different ports.  `known` maps each host to its first entry. */
static bool lists_endpoints(HostInventory *inventory, JsonNode *node, GHashTable *known)
{
    JsonNode *list = json_child(node, "hosts");
    FOR_MEMBERS (entry, names_in(inventory, json_list(list) ? list : NULL)) {
        char *host = ansible_host_without_port(entry->key);
        const char *first = g_hash_table_lookup(known, host);
        g_hash_table_insert(known, host, (char *)entry->key);
        if (first && strcmp(first, entry->key) != 0)
            return true;
    }

    FOR_MEMBERS (member, members_of_object(json_map(node)))
        if (strcmp(member->key, "hosts") != 0 && lists_endpoints(inventory, member->value, known))
            return true;
    return false;
}

static bool read_hosts(DocumentReader *reader, Scope *group, JsonNode *node)
{
    FOR_MEMBERS (host, names_in(reader->ansible.inventory, node)) {
        JsonNode *vars = host->value ? host->value : json_member(reader->hostvars, host->key);
        if (!ansible_add_hosts(&reader->ansible, group, host->key, vars, 0))
            return false;
    }
    return true;
}

static bool read_group(DocumentReader *reader, Scope *group, JsonNode *node);

static bool read_children(DocumentReader *reader, Scope *group, JsonNode *node)
{
    FOR_MEMBERS (child, names_in(reader->ansible.inventory, node)) {
        Scope *inner = ansible_group(&reader->ansible, child->key);
        g_ptr_array_add(inner->parents, group);
        if (!read_group(reader, inner, child->value))
            return false;
    }
    return true;
}

static bool read_group(DocumentReader *reader, Scope *group, JsonNode *node)
{
    if (json_list(node) && reader->hostvars && are_names(node))
        return read_hosts(reader, group, node);
    if (node && !json_map(node) && !is_empty(node))
        skip_key(reader, group->name);

    FOR_MEMBERS (part, members_of_object(json_map(node))) {
        if (!is_known_key(part->key))
            skip_key(reader, part->key);
        if (strcmp(part->key, "vars") == 0 && json_map(part->value))
            g_ptr_array_add(group->defaults, json_map(part->value));
        if (strcmp(part->key, "hosts") == 0 && !read_hosts(reader, group, part->value))
            return false;
        if (strcmp(part->key, "children") == 0 && !read_children(reader, group, part->value))
            return false;
    }
    return true;
}

bool ansible_read_document(HostInventory *inventory, JsonNode *root)
{
    DocumentReader reader = { .ansible = ansible_new(inventory), .hostvars = hostvars_of(root) };
    Ansible *ansible = &reader.ansible;

    /* Ansible removes a port only from a key.  A list with endpoints such as a:1 and a:2 keeps them apart. */
    g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    ansible->keeps_ports = lists_endpoints(inventory, root, known);

    FOR_MEMBERS (group, members_of(root))
        if (strcmp(group->key, "_meta") != 0 && !read_group(&reader, ansible_group(ansible, group->key), group->value))
            return false;
    if (!ansible_rank_groups(ansible))
        return false;

    g_autofree char *unknown = inventory->chosen ? ansible_select_groups(ansible) : NULL;
    if (unknown) {
        g_array_set_size(inventory->listings, 0);
        return true;
    }

    if (reader.skipped)
        inventory_note(inventory,
                       "%u unknown key%s skipped, as in Ansible (the first is '%s'); write variables below 'vars', and "
                       "groups below 'children'",
                       reader.skipped, reader.skipped == 1 ? " is" : "s are", reader.first_skipped);
    if (!reader.hostvars)
        ansible_note_directories(inventory);
    return ansible_finish(inventory, "under 'hosts'");
}
