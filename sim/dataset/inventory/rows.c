/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the rows of a node table in JSON or YAML.
 *
 * 1. The argument `rows` chooses them.
 * 2. Otherwise they are the entries under the outermost of the keys hosts, nodes, servers and machines, unless the
 *    objects around these are evidently hosts themselves.
 * 3. Otherwise they are the table that the document is or wraps, unless its rows look like groups.
 *
 * Any other document is refused, and the message lists the candidates. */
#include <string.h>

#include "core/each.h"
#include "dataset/inventory/outline.h"

#define HOST_KEYS "hosts|nodes|servers|machines"
#define MEMBER_KEYS "instances|targets|members|vms" /* these mean hosts only inside objects without a name */

enum { CANDIDATES_SHOWN = 6 };

typedef struct {
    HostInventory *inventory;
    JsonPlace *top;
    JsonPlace *table; /* what the document is or wraps */
} Search;

static bool contains(const JsonPlace *outer, const JsonPlace *inner)
{
    return outer <= inner && inner < outer->end;
}

/* True for an object with a collection of hosts, even if it is itself called `nodes` or `servers`. */
static bool is_group(const JsonPlace *place)
{
    for (const JsonPlace *child = place + 1; child < place->end; child = child->end)
        if (key_is_among(child->key, HOST_KEYS "|children") && is_collection(child))
            return true;
    return false;
}

/* Returns the outermost collections inside `outer` that have one of these keys.  Free the array. */
static GPtrArray *find_under(JsonPlace *outer, const char *keys)
{
    GPtrArray *found = g_ptr_array_new();
    for (JsonPlace *place = outer + 1; place < outer->end;) {
        bool matches = is_collection(place) && key_is_among(place->key, keys) && !is_group(place);
        if (matches)
            g_ptr_array_add(found, place);
        place = matches ? place->end : place + 1;
    }
    return found;
}

/* ---- candidates ---- */

/* Returns "a (2), b (5); choose with …"; free it.  The numbers are entries. */
static char *offer(const GPtrArray *places)
{
    g_autoptr(GPtrArray) keys = g_ptr_array_new();
    g_autoptr(GHashTable) counts = g_hash_table_new(g_str_hash, g_str_equal);
    FOR_POINTERS (const JsonPlace, place, places) {
        char *key = (char *)place_key(place);
        guint count = GPOINTER_TO_UINT(g_hash_table_lookup(counts, key));
        if (g_hash_table_insert(counts, key, GUINT_TO_POINTER(count + place->count)))
            g_ptr_array_add(keys, key);
    }

    g_autoptr(GPtrArray) entries = g_ptr_array_new_with_free_func(g_free);
    FOR_POINTERS (const char, key, keys)
        g_ptr_array_add(entries, g_strdup_printf("'%s' (%s%u)", key, strcmp(key, TOP_KEY) ? "" : "the top level, ",
                                                 GPOINTER_TO_UINT(g_hash_table_lookup(counts, key))));

    g_autofree char *list = texts_listed(entries, CANDIDATES_SHOWN);
    if (keys->len == 1)
        return g_strdup_printf("%s; to choose it, write table(FILE, rows = %s)", list, (char *)keys->pdata[0]);
    return g_strconcat(list, "; choose one or more with table(FILE, rows = KEY KEY)", NULL);
}

/* Returns the candidates, preceded by the further collections within those that look like groups.  Free the array. */
static GPtrArray *with_contents(HostInventory *inventory, const GPtrArray *candidates)
{
    g_autoptr(GHashTable) known = g_hash_table_new(NULL, NULL);
    g_autoptr(GPtrArray) contents = g_ptr_array_new();
    for (guint i = 0; i < candidates->len; i++) {
        g_hash_table_add(known, candidates->pdata[i]);
        place_find_contents(inventory, candidates->pdata[i], contents);
    }

    GPtrArray *all = g_ptr_array_new();
    for (guint i = 0; i < contents->len; i++)
        if (g_hash_table_add(known, contents->pdata[i]))
            g_ptr_array_add(all, contents->pdata[i]);
    g_ptr_array_extend(all, (GPtrArray *)candidates, NULL, NULL);
    return all;
}

static bool refuse(const Search *search, const char *cause, const GPtrArray *candidates)
{
    if (!candidates->len)
        return inventory_fault(search->inventory, "no nodes found; write a list of objects, or names under 'hosts'");

    bool are_matrix_rows = true;
    for (guint i = 0; i < candidates->len; i++) {
        const JsonPlace *parent = ((const JsonPlace *)candidates->pdata[i])->parent;
        are_matrix_rows &= parent && parent->key && json_may_be_matrix(parent->node);
    }
    if (are_matrix_rows)
        return inventory_fault(search->inventory, JSON_MATRIX_BELOW_KEY);

    g_autoptr(GPtrArray) all = with_contents(search->inventory, candidates);
    g_autofree char *choices = offer(all);
    return text_fault(search->inventory->text, SIM_ERROR_UNKNOWN, search->inventory->error,
                      "%s; the nodes could be under %s", cause, choices);
}

/* Offers each collection that is not inside the entries of another, and all with a key for hosts. */
static bool refuse_with_all(const Search *search, const char *cause)
{
    g_autoptr(GPtrArray) candidates = find_under(search->top, HOST_KEYS "|" MEMBER_KEYS);
    for (JsonPlace *place = search->top + 1; place < search->top->end;) {
        bool is_listed = is_collection(place) && key_is_among(place->key, HOST_KEYS "|" MEMBER_KEYS);
        bool may_be_hosts = place->form != FORM_OTHER && key_is_among(place->key, HOST_KEYS);
        if (!is_listed && (is_collection(place) || may_be_hosts))
            g_ptr_array_add(candidates, place);
        place = is_collection(place) ? place->end : place + 1;
    }

    if (search->top->form != FORM_OTHER && search->top->count > 1)
        g_ptr_array_add(candidates, search->top);
    return refuse(search, cause, candidates);
}

/* True if the keys of a row are probably attributes, although it has only objects, nulls or addresses: a row with other
 * values has one of them too, or it has addresses and some row has other values. */
static bool has_attributes(const JsonPlace *row, GHashTable *attributes)
{
    FOR_MEMBERS (member, members_of_object(json_map(row->node)))
        if (g_hash_table_contains(attributes, member->key))
            return true;
    return row->form == FORM_ADDRESSES && g_hash_table_size(attributes) > 0;
}

/* Returns the set of the keys of those rows that are no collections. */
static GHashTable *attributes_of(const JsonPlace *table)
{
    GHashTable *attributes = g_hash_table_new(g_str_hash, g_str_equal);
    for (const JsonPlace *row = table + 1; row < table->end; row = row->end)
        FOR_MEMBERS (member, members_of_object(is_collection(row) ? NULL : json_map(row->node)))
            g_hash_table_add(attributes, (char *)member->key);
    return attributes;
}

/* Returns the collections in the rows of `table` that could be the nodes instead; free the array.  They have a key for
 * hosts, or all collections with their key have distinct names that no row has. */
static GPtrArray *inner_candidates(HostInventory *inventory, JsonPlace *table)
{
    g_autoptr(GPtrArray) found = g_ptr_array_new();
    g_autoptr(GHashTable) attributes = attributes_of(table);
    for (JsonPlace *place = table + 1; place < table->end;) {
        bool is_keyed = key_is_among(place->key, HOST_KEYS "|" MEMBER_KEYS);
        bool has_entries = place->form == FORM_OBJECTS || (place->form == FORM_ADDRESSES && place->parent == table);
        bool matches = place->key && (has_entries || (is_keyed && is_collection(place))) && !is_group(place);
        matches &= place->parent != table || !has_attributes(place, attributes);
        if (matches)
            g_ptr_array_add(found, place);
        place = matches ? place->end : place + 1;
    }

    g_autoptr(GHashTable) outer = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) names =
        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_hash_table_unref);
    g_autoptr(GHashTable) failed = g_hash_table_new(g_str_hash, g_str_equal);
    if (found->len)
        (void)place_add_names(inventory, table, outer, NULL);
    FOR_POINTERS (const JsonPlace, place, found) {
        char *key = place->parent == table ? "" : (char *)place->key;
        if (!g_hash_table_contains(names, key))
            g_hash_table_insert(names, key, g_hash_table_new(g_str_hash, g_str_equal));
        if (!place_add_names(inventory, place, g_hash_table_lookup(names, key), outer))
            g_hash_table_add(failed, key);
    }

    GPtrArray *candidates = g_ptr_array_new();
    FOR_POINTERS (JsonPlace, place, found)
        if (key_is_among(place->key, HOST_KEYS) ||
            !g_hash_table_contains(failed, place->parent == table ? "" : place->key))
            g_ptr_array_add(candidates, place);
    return candidates;
}

/* ---- what the rows of a table are like ---- */

typedef struct {
    guint rows;
    guint named;     /* have a member such as `name` or `id` */
    guint hostnames; /* have `host` or `hostname` */
    guint valued;    /* have a scalar */
    guint holders;   /* contain a key for hosts */
    guint groups;    /* are one of the candidates, or hold nothing but collections and one of the candidates */
} RowCounts;

static bool holds_key(const JsonPlace *row, const char *keys)
{
    for (const JsonPlace *place = row + 1; place < row->end; place++)
        if (key_is_among(place->key, keys))
            return true;
    return false;
}

static bool looks_like_group(const JsonPlace *row, GHashTable *candidates)
{
    bool has_candidate = false;
    guint collections = 0;
    for (const JsonPlace *child = row + 1; child < row->end; child = child->end) {
        has_candidate |= g_hash_table_contains(candidates, child);
        collections += child->form == FORM_OBJECTS || g_hash_table_contains(candidates, child);
    }

    JsonObject *object = json_map(row->node);
    guint shared = (json_member(object, "vars") != NULL) + (json_member(object, "defaults") != NULL);
    return g_hash_table_contains(candidates, row) ||
           (has_candidate && collections + shared == json_object_get_size(object));
}

static RowCounts count_rows(const JsonPlace *table, const GPtrArray *inner)
{
    g_autoptr(GHashTable) candidates = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < inner->len; i++)
        g_hash_table_add(candidates, inner->pdata[i]);

    RowCounts counts = { 0 };
    for (const JsonPlace *row = table + 1; row < table->end; row = row->end) {
        bool is_named = false;
        bool has_hostname = false;
        bool has_value = false;
        FOR_MEMBERS (member, members_of(row->node)) {
            if (!is_scalar(member->value))
                continue;
            is_named |= key_is_among(member->key, HOST_TITLES);
            has_hostname |= key_is_among(member->key, "host|hostname");
            has_value = true;
        }

        counts.rows++;
        counts.named += is_named;
        counts.hostnames += has_hostname;
        counts.valued += has_value;
        counts.holders += holds_key(row, HOST_KEYS) || key_is_among(row->key, HOST_KEYS);
        counts.groups += looks_like_group(row, candidates);
    }
    return counts;
}

/* True if a name occurs in several of the lists of names, as a time server does. */
static bool share_names(HostInventory *inventory, const GPtrArray *places)
{
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    FOR_POINTERS (const JsonPlace, place, places)
        if (place->form == FORM_NAMES && !place_add_names(inventory, place, names, NULL))
            return true;
    return false;
}

/* True if the rows of the table are the hosts, whatever keys they contain. */
static bool are_hosts(const Search *search, const RowCounts *counts)
{
    JsonPlace *table = search->table;
    if (!counts->rows || !counts->holders)
        return counts->rows && counts->hostnames == counts->rows;
    if (counts->hostnames == counts->rows ||
        (!table->parent && json_list(table->node) && counts->named == counts->rows))
        return true;

    g_autoptr(GPtrArray) inner = find_under(table, HOST_KEYS);
    for (guint i = 0; i < inner->len; i++)
        if (((JsonPlace *)inner->pdata[i])->parent == table)
            return false;
    return counts->valued == counts->rows &&
           (2 * counts->holders < counts->rows || share_names(search->inventory, inner));
}

/* ---- tables whose rows are not objects ---- */

static bool has_only_scalars(JsonNode *list)
{
    FOR_MEMBERS (element, members_of(list))
        if (json_map(element->value) || json_list(element->value))
            return false;
    return true;
}

/* Sets *is_titled if a column has a title for names. */
static bool has_columns(JsonNode *node, bool *is_titled)
{
    g_auto(JsonMembers) columns = members_of_object(json_map(node));
    JsonNode *first = columns.at[0].value;
    if (!json_list(first) || !has_only_scalars(first))
        return false;

    bool are_even = true;
    bool has_names = false;
    for (guint i = 0; i < columns.count; i++) {
        JsonNode *column = columns.at[i].value;
        bool is_even =
            json_list(column) && json_array_get_length(json_list(column)) == json_array_get_length(json_list(first));
        has_names |= is_even && key_is_among(columns.at[i].key, HOST_TITLES "|" NAME_TITLES);
        are_even &= is_scalar(column) || (is_even && has_only_scalars(column));
    }

    *is_titled = has_names || columns.count == 1;
    return are_even || has_names;
}

/* True for lists as rows, for names below a title, and for columns, also in the form of pandas. */
static bool is_plain_table(HostInventory *inventory, JsonPlace *place)
{
    JsonObject *object = json_map(place->node);
    g_auto(JsonMembers) members = members_of(place->node);
    JsonNode *first = members.at[0].value;
    if (!object)
        return !first || json_list(first) ||
               key_is_among(inventory_text(inventory, first), HOST_TITLES "|" NAME_TITLES);
    if (json_has_titled_rows(object) ||
        (json_child(first, "0") && !json_member(object, "0") && place[1].node == first && !holds_key(place, HOST_KEYS)))
        return true;

    bool is_titled = false;
    if (!has_columns(place->node, &is_titled))
        return false;
    if (!is_titled)
        inventory->origin->others =
            g_strdup("the lists are read as columns; if they are groups of nodes, choose one or "
                     "more with table(FILE, rows = KEY KEY)");
    return true;
}

/* ---- the document ---- */

/* Returns the outputs of Terraform, each {sensitive, type, value}, as an object of their values; else NULL. */
static JsonNode *output_values(JsonNode *root)
{
    g_auto(JsonMembers) outputs = members_of_object(json_map(root));
    g_autoptr(JsonObject) values = json_object_new();
    for (guint i = 0; i < outputs.count; i++) {
        JsonObject *output = json_map(outputs.at[i].value);
        JsonNode *value = json_member(output, "value");
        if (!value || !json_member(output, "type") || !json_member(output, "sensitive") ||
            json_object_get_size(output) != 3)
            return NULL;
        json_object_set_member(values, outputs.at[i].key, json_node_copy(value));
    }
    return outputs.count ? json_node_init_object(json_node_alloc(), values) : NULL;
}

/* Returns the place that has the table, if this one only wraps it; else NULL.  The places are in preorder: the first
 * child follows its parent, and `end` is the next sibling. */
static JsonPlace *wrapped(JsonPlace *place)
{
    JsonObject *object = json_map(place->node);
    if (!object || json_has_titled_rows(object))
        return NULL;

    JsonNode *table = json_wrapped_table(object);
    for (JsonPlace *child = place + 1; child < place->end; child = child->end)
        if (child->node == table)
            return child;

    /* An object such as {"defaults": {…}, "machines": [{…}]} also wraps a table.  The outline omits `vars` and
     * `defaults`, so the table is its only child there. */
    JsonPlace *first = place + 1;
    bool is_only_child = first < place->end && first->end == place->end;
    bool has_rows = is_only_child && first->form == FORM_OBJECTS && first + 1 < first->end;
    return has_rows ? first : NULL;
}

static void set_place(HostInventory *inventory, const char *key)
{
    bool is_top = strcmp(key, TOP_KEY) == 0;
    inventory->origin->place = is_top ? g_strdup("at the top level") : g_strdup_printf("under '%s'", key);
}

static void set_others(HostInventory *inventory, const GPtrArray *others)
{
    g_autoptr(GPtrArray) all = with_contents(inventory, others);
    g_autofree char *choices = all->len ? offer(all) : NULL;
    if (choices)
        inventory->origin->others =
            g_strdup_printf("the nodes are read %s, but could also be under %s", inventory->origin->place, choices);
}

static bool take_table(const Search *search, const GPtrArray *others)
{
    place_list(search->inventory, search->table, false);
    set_place(search->inventory, place_key(search->table));
    set_others(search->inventory, others);
    return true;
}

/* ---- 1: the user's choice ---- */

/* Adds the outermost places with this path to a set; for a group, its hosts.  False if there is none. */
static bool add_chosen(JsonPlace *top, const char *path, GHashTable *chosen)
{
    bool found = false;
    for (JsonPlace *place = top; place < top->end;) {
        if (!place_has_path(place, path) || (place->form == FORM_OTHER && place + 1 == place->end)) {
            place++;
            continue;
        }

        g_autoptr(GPtrArray) hosts = place->key && is_group(place) ? find_under(place, HOST_KEYS) : g_ptr_array_new();
        if (!hosts->len)
            g_ptr_array_add(hosts, place);
        for (guint i = 0; i < hosts->len; i++)
            g_hash_table_add(chosen, hosts->pdata[i]);
        found = true;
        place = place->end;
    }
    return found;
}

/* Notes where else the nodes could be, if all chosen rows look like groups. */
static void note_groups(const Search *search, GHashTable *chosen)
{
    g_autoptr(GPtrArray) contents = g_ptr_array_new();
    for (JsonPlace *place = search->top; place < search->top->end; place++) {
        guint before = contents->len;
        if (!g_hash_table_contains(chosen, place))
            continue;
        place_find_contents(search->inventory, place, contents);
        if (contents->len == before && place->count > 1)
            return;
    }

    g_autofree char *choices = contents->len ? offer(contents) : NULL;
    if (choices && !search->inventory->origin->others)
        search->inventory->origin->others =
            g_strdup_printf("the rows look like groups; the nodes could be under %s", choices);
}

static bool take_chosen(const Search *search, JsonNode **table)
{
    HostInventory *inventory = search->inventory;
    g_autoptr(GHashTable) chosen = g_hash_table_new(NULL, NULL);
    bool is_one_key = add_chosen(search->top, inventory->chosen, chosen); /* a key can have blanks */
    g_auto(GStrv) paths = g_strsplit_set(inventory->chosen, " \t", -1);
    for (char **path = paths; !is_one_key && *path; path++) {
        if (!**path || add_chosen(search->top, *path, chosen))
            continue;
        g_autofree char *cause = g_strdup_printf("no objects or names under '%s'", *path);
        return refuse_with_all(search, cause);
    }

    for (JsonPlace *place = search->top; place < search->top->end; place++) {
        if (!g_hash_table_contains(chosen, place))
            continue;
        if (g_hash_table_size(chosen) == 1 && place->form != FORM_NAMES && is_plain_table(inventory, place))
            *table = place->node;
        else if (place->form != FORM_OTHER)
            place_list(inventory, place, !is_one_key && !key_is_among(place->key, HOST_KEYS));
        else
            return refuse_with_all(search, "'rows' chooses neither objects nor names");
    }

    note_groups(search, chosen);
    set_place(inventory, inventory->chosen);
    inventory->origin->key = g_strdup(inventory->chosen);
    return g_hash_table_size(chosen) || refuse_with_all(search, "'rows' is empty");
}

/* ---- 2: a key for hosts ---- */

static JsonPlace *shallowest(const GPtrArray *places)
{
    JsonPlace *first = places->pdata[0];
    for (guint i = 1; i < places->len; i++)
        if (((JsonPlace *)places->pdata[i])->depth < first->depth)
            first = places->pdata[i];
    return first;
}

/* Returns a list of objects that lies beside mere lists of names and is less deep, as hosts lie beside the settings of
 * their time servers; or NULL. */
static JsonPlace *shallower_list(const Search *search, const GPtrArray *found)
{
    for (guint i = 0; i < found->len; i++)
        if (((JsonPlace *)found->pdata[i])->form != FORM_NAMES)
            return NULL;

    const JsonPlace *first = shallowest(found);
    for (JsonPlace *place = search->top + 1; place < search->top->end; place++) {
        bool is_rival = place == search->table ? place->depth <= first->depth : place->depth < first->depth;
        if (is_rival && json_list(place->node) && place->form == FORM_OBJECTS && !holds_key(place, HOST_KEYS))
            return place;
    }
    return NULL;
}

/* Adds the other candidates in a collection of hosts.  False if all its entries look like groups. */
static bool check_entries(HostInventory *inventory, JsonPlace *place, GPtrArray *others)
{
    if (place->form != FORM_OBJECTS)
        return true;

    g_autoptr(GPtrArray) inner = inner_candidates(inventory, place);
    RowCounts counts = count_rows(place, inner);
    bool are_groups = counts.groups == place->count && !key_is_among(place->key, "hosts");
    FOR_POINTERS (JsonPlace, candidate, inner)
        if (are_groups || counts.groups == place->count || key_is_among(candidate->key, HOST_KEYS "|" MEMBER_KEYS))
            g_ptr_array_add(others, candidate);
    return !are_groups || (place->count == 1 && ((JsonPlace *)inner->pdata[0])->parent != place + 1);
}

static bool take_keyed(const Search *search, GPtrArray *found)
{
    HostInventory *inventory = search->inventory;
    JsonPlace *first = shallowest(found);
    JsonPlace *rival = shallower_list(search, found);
    if (rival && rival == search->table)
        return take_table(search, found);
    if (rival) {
        g_ptr_array_insert(found, 0, rival);
        return refuse(search, "several lists found", found);
    }

    g_autoptr(GPtrArray) others = g_ptr_array_new();
    FOR_POINTERS (JsonPlace, place, found) {
        bool is_same = g_ascii_strcasecmp(place->key, first->key) == 0;
        if (!is_same && place->depth == first->depth)
            return refuse(search, "several lists found", found);

        if (!is_same) {
            g_ptr_array_add(others, place);
        } else if (check_entries(inventory, place, others) || found->len > 1) {
            place_list(inventory, place, false);
        } else {
            g_ptr_array_add(others, place);
            return refuse(search, "the outer objects look like groups", others);
        }
    }

    JsonPlace *table = search->table;
    if (table->form == FORM_OBJECTS && contains(table, first) && first->depth > table->depth + 1 && table->count > 1)
        g_ptr_array_add(others, table);
    set_place(inventory, first->key);
    set_others(inventory, others);
    inventory->origin->key = g_strdup(first->key);
    return true;
}

/* ---- 3: the table that the document is or wraps ---- */

static bool has_key_for_hosts(const JsonPlace *table)
{
    for (const JsonPlace *row = table + 1; row < table->end; row = row->end)
        if (key_is_among(row->key, HOST_KEYS))
            return true;
    return false;
}

/* `are_outputs`: the members of the document are no rows. */
static bool take_objects(Search *search, bool are_outputs)
{
    HostInventory *inventory = search->inventory;
    JsonPlace *table = search->table;
    bool has_rows = table->form == FORM_OBJECTS && !(are_outputs && table == search->top);
    g_autoptr(GPtrArray) inner = has_rows ? inner_candidates(inventory, table) : g_ptr_array_new();
    RowCounts counts = has_rows ? count_rows(table, inner) : (RowCounts){ 0 };
    bool is_keyed = key_is_among(table->key, HOST_KEYS);
    if (!is_keyed && are_hosts(search, &counts))
        return take_table(search, inner);

    g_autoptr(GPtrArray) found = find_under(search->top, HOST_KEYS);
    if (found->len)
        return take_keyed(search, found);

    g_autoptr(GPtrArray) members = find_under(table, MEMBER_KEYS);
    if (members->len && has_rows && json_list(table->node) && !counts.named &&
        shallowest(members)->depth == table->depth + 2 && !(counts.valued && shallowest(members)->form == FORM_NAMES))
        return take_keyed(search, members);

    if (has_rows && counts.groups) {
        g_ptr_array_add(inner, table);
        return refuse(search, "the outer objects look like groups", inner);
    }
    if ((has_rows && !has_key_for_hosts(table)) || table->form == FORM_NAMES || table->form == FORM_ADDRESSES)
        return take_table(search, inner);

    /* A file with one object per line can have only one line. */
    if (table == search->top && table->form == FORM_SCALARS && inventory_own_name(inventory, json_map(table->node))) {
        g_array_append_vals(inventory->listings, &(Listing){ .value = table->node }, 1);
        set_place(inventory, TOP_KEY);
        return true;
    }
    return refuse_with_all(search, "no key such as 'hosts' or 'nodes' has a list of nodes");
}

bool inventory_find_rows(HostInventory *inventory, JsonNode *root, JsonNode **table)
{
    JsonNode *outputs = output_values(root);
    if (outputs)
        g_ptr_array_add(inventory->nodes, outputs);

    g_autofree JsonPlace *top = outline_new(outputs ? outputs : root);
    Search search = { inventory, top, top };
    if (inventory->chosen)
        return take_chosen(&search, table);

    for (JsonPlace *inner; (inner = wrapped(search.table));)
        search.table = inner;
    if (outputs && search.table == top && top + 1 < top->end && top[1].end == top->end && is_collection(top + 1))
        search.table = top + 1;
    if (!is_plain_table(inventory, search.table))
        return take_objects(&search, outputs != NULL);

    *table = search.table->node;
    if (search.table != top)
        set_place(inventory, place_key(search.table));
    return true;
}
