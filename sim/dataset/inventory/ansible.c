/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The groups and hosts of Ansible, in whichever form they are written.  Groups refer to each other by name, so they
 * form a directed acyclic graph below the group `all`. */
#include <string.h>

#include "dataset/inventory/ansible.h"
#include "core/each.h"
#include "dataset/inventory/host_range.h"

enum { MAX_DEPTH = 100 }; /* of groups; the searches are recursive */

/* ---- groups and hosts ---- */

Scope *ansible_group(Ansible *ansible, const char *name)
{
    Scope *group = g_hash_table_lookup(ansible->groups, name);
    if (group)
        return group;

    group = inventory_scope(ansible->inventory);
    group->name = g_string_chunk_insert(ansible->inventory->strings, name);
    group->priority = 1;
    if (ansible->all && strcmp(name, "ungrouped") != 0)
        group->title = GROUP_TITLE;
    if (ansible->all)
        g_ptr_array_add(group->parents, ansible->all);
    g_hash_table_insert(ansible->groups, (char *)group->name, group);
    return group;
}

Ansible ansible_new(HostInventory *inventory)
{
    Ansible ansible = { .inventory = inventory,
                        .groups = owner_take(inventory->owner, g_hash_table_new(g_str_hash, g_str_equal)) };
    ansible.all = ansible_group(&ansible, "all");
    return ansible;
}

/* Returns the colon before the port in a.example:2222, w[1:3]:2222 or [::1]:2222; NULL if there is no port. */
static const char *port_colon(const char *name)
{
    const char *colon = strrchr(name, ':');
    if (!colon || colon == name || !colon[1] || colon[1 + strspn(colon + 1, "0123456789")])
        return NULL;

    bool in_brackets = false;
    for (const char *p = name; p < colon; p++) {
        if (*p == ':' && !in_brackets)
            return NULL;
        in_brackets = *p == '[' || (in_brackets && *p != ']');
    }
    return colon;
}

char *ansible_host_without_port(const char *name)
{
    const char *colon = port_colon(name);
    if (!colon)
        return g_strdup(name);

    bool is_bracketed = *name == '[' && colon[-1] == ']' && !host_begins_with_range(name);
    return g_strndup(name + is_bracketed, (gsize)(colon - name) - (is_bracketed ? 2 : 0));
}

/* Charges the hosts of a range to the limits. */
static bool afford_range(Ansible *ansible, const char *pattern, JsonNode *vars)
{
    HostInventory *inventory = ansible->inventory;
    const char *problem = NULL;
    double count = host_range_count(pattern, &problem);
    if (problem)
        return inventory_fault(inventory, "'%s' is not a valid range: %s; write for example web[01:20] or db-[a:f]",
                               pattern, problem);

    g_autofree char *values = json_value_text(vars);
    ansible->range_hosts += count;
    ansible->range_bytes += count * (double)(strlen(pattern) + (values ? strlen(values) : 0));
    return host_ranges_fit(inventory->text, pattern, ansible->range_hosts, ansible->range_bytes, inventory->error);
}

bool ansible_add_hosts(Ansible *ansible, Scope *group, const char *name, JsonNode *vars, unsigned line)
{
    HostInventory *inventory = ansible->inventory;
    Listing listing = { .value = json_map(vars) ? vars : NULL, .scope = group, .line = line };
    const char *colon = ansible->keeps_ports ? NULL : port_colon(name);
    if (colon) {
        listing.port = json_node_init_string(json_node_alloc(), colon + 1);
        g_ptr_array_add(inventory->nodes, listing.port);
    }

    g_autofree char *pattern = colon ? ansible_host_without_port(name) : g_strdup(name);
    bool is_range = host_is_range(pattern);
    if (is_range && !afford_range(ansible, pattern, listing.value))
        return false;

    g_auto(GStrv) hosts = is_range ? host_range_expand(pattern) : g_strdupv((char *[]){ pattern, NULL });
    for (char **host = hosts; *host; host++) {
        listing.label = g_string_chunk_insert(inventory->strings, *host);
        g_array_append_val(inventory->listings, listing);
    }
    return true;
}

/* A host is in the group `ungrouped` exactly if it is in no other but `all`. */
static void settle_ungrouped(Ansible *ansible)
{
    GArray *listings = ansible->inventory->listings;
    g_autoptr(GHashTable) grouped = g_hash_table_new(g_str_hash, g_str_equal);
    FOR_ITEMS (const Listing, listing, listings)
        if (listing->scope->title)
            g_hash_table_add(grouped, (char *)listing->label);

    Scope *ungrouped = ansible_group(ansible, "ungrouped");
    FOR_ITEMS (Listing, listing, listings)
        if (!listing->scope->title)
            listing->scope = g_hash_table_contains(grouped, listing->label) ? ansible->all : ungrouped;
}

/* Sets the depth to the length of the longest path from `all`, plus 1.  A cycle exceeds every limit. */
static bool set_depth(Ansible *ansible, Scope *group, guint level)
{
    if (group->depth)
        return true;

    guint depth = 1;
    for (guint i = 0; level <= MAX_DEPTH && i < group->parents->len; i++) {
        Scope *parent = group->parents->pdata[i];
        if (!set_depth(ansible, parent, level + 1))
            return false;
        depth = MAX(depth, parent->depth + 1);
    }

    group->depth = depth;
    return MAX(level, depth) <= MAX_DEPTH ||
           inventory_fault(ansible->inventory,
                           "the group '%s' contains itself, or groups have more than %d levels; correct their children",
                           group->name, MAX_DEPTH);
}

bool ansible_rank_groups(Ansible *ansible)
{
    settle_ungrouped(ansible);

    const GPtrArray *groups = ansible->inventory->scopes;
    FOR_POINTERS (Scope, group, groups) {
        if (!set_depth(ansible, group, 0))
            return false;

        for (guint i = 0; i < group->defaults->len; i++) {
            g_autofree char *priority =
                json_value_text(json_member(group->defaults->pdata[i], "ansible_group_priority"));
            if (priority)
                group->priority = g_ascii_strtoll(priority, NULL, 10);
        }
    }
    return true;
}

/* ---- the argument `rows` ---- */

typedef enum { UNDECIDED, INSIDE, OUTSIDE } Selection;

static bool is_selected(const Scope *group, Selection *selection)
{
    for (guint i = 0; selection[group->index] == UNDECIDED && i < group->parents->len; i++)
        if (is_selected(group->parents->pdata[i], selection))
            selection[group->index] = INSIDE;

    if (selection[group->index] == UNDECIDED)
        selection[group->index] = OUTSIDE;
    return selection[group->index] == INSIDE;
}

/* A selected host keeps its listings in other groups, because it inherits from them too. */
static void keep_selected(HostInventory *inventory, Selection *selection)
{
    GArray *listings = inventory->listings;
    g_autoptr(GHashTable) hosts = g_hash_table_new(g_str_hash, g_str_equal);
    FOR_ITEMS (const Listing, listing, listings)
        if (is_selected(listing->scope, selection))
            g_hash_table_add(hosts, (char *)listing->label);

    guint kept = 0;
    for (guint i = 0; i < listings->len; i++)
        if (g_hash_table_contains(hosts, g_array_index(listings, Listing, i).label))
            g_array_index(listings, Listing, kept++) = g_array_index(listings, Listing, i);
    g_array_set_size(listings, kept);
}

char *ansible_select_groups(Ansible *ansible)
{
    HostInventory *inventory = ansible->inventory;
    g_autofree Selection *selection = g_new0(Selection, inventory->scopes->len);
    g_auto(GStrv) words = g_strsplit_set(inventory->chosen, BLANKS, -1);
    for (char **word = words; *word; word++) {
        const Scope *group = g_hash_table_lookup(ansible->groups, *word);
        if (!group && strcmp(*word, "hosts") == 0)
            group = ansible->all;
        if (group)
            selection[group->index] = INSIDE;
        else if (**word)
            return g_strdup(*word);
    }

    keep_selected(inventory, selection);
    return NULL;
}

/* ---- the end ---- */

void ansible_note_directories(HostInventory *inventory)
{
    static const char *const names[] = { "group_vars/", "host_vars/" };
    g_autofree char *directory = g_path_get_dirname(inventory->text->file);
    const char *found[G_N_ELEMENTS(names) + 1] = { NULL };
    guint count = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autofree char *path = g_build_filename(directory, names[i], NULL);
        if (g_file_test(path, G_FILE_TEST_IS_DIR))
            found[count++] = names[i];
    }

    g_autofree char *list = g_strjoinv(" and ", (char **)found);
    if (count)
        inventory_note(inventory,
                       "the variables in %s are not read; to include them, use the file that "
                       "'ansible-inventory -i FILE --list --output hosts.json' writes",
                       list);
}

bool ansible_finish(HostInventory *inventory, const char *place)
{
    const char *chosen = inventory->chosen;
    if (!inventory->listings->len && chosen)
        return inventory_fault(inventory, "no hosts in '%s'; choose another group", chosen);
    if (!inventory->listings->len)
        return inventory_fault(inventory, "no hosts in the inventory; add them to a group");

    inventory->is_ansible = true;
    inventory->origin->key = g_strdup("hosts");
    inventory->origin->place = chosen ? g_strdup_printf("under '%s'", chosen) : g_strdup(place);
    return true;
}
