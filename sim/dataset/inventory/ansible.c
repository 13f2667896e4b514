/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The inventories of Ansible: INI, YAML, and the JSON of `ansible-inventory --list`.  Groups refer to each other by
 * name, so they form a directed acyclic graph below the group `all`. */
#include <string.h>

#include "core/spelling.h"
#include "core/suggest.h"
#include "dataset/inventory/inventory_private.h"

enum { MAX_DEPTH = 100 }; /* of groups; the searches are recursive */

#define BLANKS " \t\r"

typedef struct {
    HostInventory *inventory;
    GHashTable *groups; /* maps a name to its Scope */
    Scope *all;
} Ansible;

static void ansible_clear(Ansible *ansible)
{
    g_hash_table_unref(ansible->groups);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Ansible, ansible_clear)

/* ---- groups and hosts ---- */

static Scope *group_named(Ansible *ansible, const char *name)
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

static Ansible ansible_new(HostInventory *inventory)
{
    Ansible ansible = { inventory, g_hash_table_new(g_str_hash, g_str_equal), NULL };
    ansible.all = group_named(&ansible, "all");
    return ansible;
}

static JsonNode *object_new(Ansible *ansible)
{
    JsonNode *node = json_node_new(JSON_NODE_OBJECT);
    json_node_take_object(node, json_object_new());
    g_ptr_array_add(ansible->inventory->nodes, node);
    return node;
}

/* `name` can end with a port, as in a.example:2222 and [::1]:2222. */
static void add_host(Ansible *ansible, Scope *group, const char *name, JsonNode *vars, unsigned line)
{
    const char *colon = strrchr(name, ':');
    bool is_bracketed = *name == '[' && colon && colon[-1] == ']';
    uint64_t port;
    bool has_port =
        colon && colon > name && (is_bracketed || colon == strchr(name, ':')) && cell_whole(colon + 1, &port);
    const char *start = name + (has_port && is_bracketed);
    gssize length = has_port ? colon - start - is_bracketed : -1;

    const char *label = g_string_chunk_insert_len(ansible->inventory->strings, start, length);
    if (has_port) {
        JsonNode *own = object_new(ansible);
        json_object_set_string_member(json_map(own), "ansible_port", colon + 1);
        inventory_list(ansible->inventory, (Listing){ label, own, group, line });
    }
    inventory_list(ansible->inventory, (Listing){ label, json_map(vars) ? vars : NULL, group, line });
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

static bool rank_groups(Ansible *ansible)
{
    const GPtrArray *groups = ansible->inventory->scopes;
    for (guint g = 0; g < groups->len; g++) {
        Scope *group = groups->pdata[g];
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
    for (guint i = 0; i < listings->len; i++) {
        const Listing *listing = &g_array_index(listings, Listing, i);
        if (is_selected(listing->scope, selection))
            g_hash_table_add(hosts, (char *)listing->label);
    }

    guint kept = 0;
    for (guint i = 0; i < listings->len; i++)
        if (g_hash_table_contains(hosts, g_array_index(listings, Listing, i).label))
            g_array_index(listings, Listing, kept++) = g_array_index(listings, Listing, i);
    g_array_set_size(listings, kept);
}

/* Keeps the hosts of the chosen groups.  Returns the first word that is no group, or NULL.  Free it. */
static char *select_groups(Ansible *ansible)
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

/* `place` is where all hosts are. */
static bool finish(HostInventory *inventory, const char *place)
{
    const char *chosen = inventory->chosen;
    if (!inventory->listings->len && chosen)
        return inventory_fault(inventory, "no hosts in '%s'; choose another group", chosen);
    if (!inventory->listings->len)
        return inventory_fault(inventory, "no hosts in the inventory; add them to a group");

    inventory->origin->key = g_strdup("hosts");
    inventory->origin->place = chosen ? g_strdup_printf("under '%s'", chosen) : g_strdup(place);
    return true;
}

/* ---- YAML and JSON ---- */

static bool is_empty(JsonNode *node)
{
    return json_node_is_null(node) || (json_node_get_value_type(node) == G_TYPE_STRING && !*json_node_get_string(node));
}

/* True for one name, a list of names, or names with an object each. */
static bool are_names(JsonNode *node)
{
    g_auto(JsonMembers) members = members_of(node);
    for (guint i = 0; i < members.count; i++) {
        JsonNode *value = members.at[i].value;
        if (json_list(node) ? !is_scalar(value) : !json_map(value) && !is_empty(value))
            return false;
    }
    return true;
}

/* Sets *has_hosts if the group or one below it has a collection of hosts. */
static bool is_group(JsonNode *node, bool *has_hosts)
{
    g_auto(JsonMembers) parts = members_of(node);
    for (guint i = 0; json_map(node) && i < parts.count; i++) {
        const JsonMember *part = &parts.at[i];
        bool is_list = strcmp(part->key, "hosts") == 0 || strcmp(part->key, "children") == 0;
        if (is_list ? !are_names(part->value) : strcmp(part->key, "vars") != 0)
            return false;
        *has_hosts |= strcmp(part->key, "hosts") == 0 && (json_map(part->value) || json_list(part->value));
    }

    g_auto(JsonMembers) children = members_of_object(json_map(json_member(json_map(node), "children")));
    for (guint i = 0; i < children.count; i++)
        if (!is_group(children.at[i].value, has_hosts))
            return false;
    return json_map(node) || is_empty(node);
}

static JsonObject *hostvars_of(JsonNode *root)
{
    return json_map(json_member(json_map(json_member(json_map(root), "_meta")), "hostvars"));
}

bool ansible_is_document(JsonNode *root)
{
    bool has_hosts = false;
    g_auto(JsonMembers) groups = members_of_object(json_map(root));
    for (guint i = 0; i < groups.count; i++) {
        JsonNode *group = groups.at[i].value;
        if (hostvars_of(root) && json_list(group) && are_names(group))
            has_hosts = true;
        else if (strcmp(groups.at[i].key, "_meta") != 0 && !is_group(group, &has_hosts))
            return false;
    }
    return has_hosts;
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

static void read_hosts(Ansible *ansible, Scope *group, JsonNode *node, JsonObject *hostvars)
{
    g_auto(JsonMembers) hosts = names_in(ansible->inventory, node);
    for (guint i = 0; i < hosts.count; i++) {
        const JsonMember *host = &hosts.at[i];
        add_host(ansible, group, host->key, host->value ? host->value : json_member(hostvars, host->key), 0);
    }
}

static void read_group(Ansible *ansible, Scope *group, JsonNode *node, JsonObject *hostvars)
{
    if (json_list(node))
        read_hosts(ansible, group, node, hostvars);

    g_auto(JsonMembers) parts = members_of_object(json_map(node));
    for (guint i = 0; i < parts.count; i++) {
        const JsonMember *part = &parts.at[i];
        if (strcmp(part->key, "hosts") == 0)
            read_hosts(ansible, group, part->value, hostvars);
        if (strcmp(part->key, "vars") == 0 && json_map(part->value))
            g_ptr_array_add(group->defaults, json_map(part->value));
        if (strcmp(part->key, "children") != 0)
            continue;

        g_auto(JsonMembers) children = names_in(ansible->inventory, part->value);
        for (guint c = 0; c < children.count; c++) {
            Scope *child = group_named(ansible, children.at[c].key);
            g_ptr_array_add(child->parents, group);
            read_group(ansible, child, children.at[c].value, hostvars);
        }
    }
}

bool ansible_read_document(HostInventory *inventory, JsonNode *root)
{
    g_auto(Ansible) ansible = ansible_new(inventory);
    g_auto(JsonMembers) groups = members_of(root);
    for (guint i = 0; i < groups.count; i++)
        if (strcmp(groups.at[i].key, "_meta") != 0)
            read_group(&ansible, group_named(&ansible, groups.at[i].key), groups.at[i].value, hostvars_of(root));
    if (!rank_groups(&ansible))
        return false;

    g_autofree char *unknown = inventory->chosen ? select_groups(&ansible) : NULL;
    if (!unknown)
        return finish(inventory, "under 'hosts'");

    g_array_set_size(inventory->listings, 0);
    return true;
}

/* ---- INI ---- */

static bool is_remark(const char *line)
{
    return strchr("#;\n", line[strspn(line, BLANKS)]) != NULL; /* also finds the end of the text */
}

/* Returns the length of the title in a line such as "[web]" or "[web:vars]"; 0 for any other line. */
static size_t title_length(const char *line)
{
    size_t length = *line == '[' ? strcspn(line + 1, "[]{,=\"'\n" BLANKS) : 0;
    return length && line[length + 1] == ']' && is_remark(line + length + 2) ? length : 0;
}

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return line + strspn(line, "\n" BLANKS);
}

/* A table can also stand below a title in brackets, so the first line with data decides. */
bool ansible_is_ini(const Text *text)
{
    const char *line = text->data + strspn(text->data, "\n" BLANKS);
    bool has_section = false;
    for (; *line && (is_remark(line) || title_length(line)); line = next_line(line)) {
        has_section |= !is_remark(line);
        if (!is_remark(line) && memchr(line, ':', title_length(line)))
            return true;
    }

    g_autofree char *host = g_strndup(line, strcspn(line, "\n" BLANKS));
    if (!*host || strpbrk(host, ",;|={<%/") || g_str_has_suffix(host, ":") || strcmp(host, "[") == 0 ||
        strcmp(host, "---") == 0)
        return false;

    const char *rest = line + strlen(host) + strspn(line + strlen(host), BLANKS);
    size_t key = strcspn(rest, "=,[{\n" BLANKS);
    if (!is_remark(rest))
        return (g_ascii_isalpha(*rest) || *rest == '_') && rest[key] == '=';
    if (cell_is_quantity(host) && !g_hostname_is_ip_address(host))
        return false;

    while (*line && !has_section) {
        has_section = title_length(line) > 0;
        line = next_line(line);
    }
    return has_section;
}

typedef enum { SECTION_HOSTS, SECTION_VARS, SECTION_CHILDREN } SectionKind;

typedef struct {
    Ansible *ansible;
    Scope *group;
    SectionKind kind;
    GHashTable *defined; /* the groups that have a section of hosts or children */
    GArray *lines;       /* unsigned: the line that first names each group */
} IniReader;

static Scope *mention_group(IniReader *reader, const char *name)
{
    Scope *group = group_named(reader->ansible, name);
    while (reader->lines->len <= group->index)
        g_array_append_val(reader->lines, reader->ansible->inventory->text->line);
    return group;
}

static bool read_title(IniReader *reader, const char *line)
{
    g_autofree char *name = g_strndup(line + 1, title_length(line));
    char *suffix = name + strcspn(name, ":");
    if (!*suffix)
        reader->kind = SECTION_HOSTS;
    else if (strcmp(suffix, ":vars") == 0)
        reader->kind = SECTION_VARS;
    else if (strcmp(suffix, ":children") == 0)
        reader->kind = SECTION_CHILDREN;
    else
        return inventory_fault(reader->ansible->inventory,
                               "unknown section '[%s]'; use [GROUP], [GROUP:vars] or [GROUP:children]", name);

    *suffix = '\0';
    reader->group = mention_group(reader, name);
    if (reader->kind == SECTION_VARS)
        g_ptr_array_add(reader->group->defaults, json_map(object_new(reader->ansible)));
    else
        g_hash_table_add(reader->defined, reader->group);
    return true;
}

/* Changes `pair`. */
static bool set_variable(HostInventory *inventory, JsonObject *vars, char *pair)
{
    char *equals = strchr(pair, '=');
    if (!equals || equals == pair)
        return inventory_fault(inventory,
                               "'%s' is not a variable; write KEY=VALUE, with quotes if the value has blanks", pair);

    *equals = '\0';
    char *value = g_strstrip(equals + 1);
    for (char *hash = value; (hash = strchr(hash, '#')); hash++)
        if (hash > value && g_ascii_isspace(hash[-1]) && (!strchr("\"'", *value) || !strchr(hash, *value)))
            *hash-- = '\0';

    g_autofree char *bare = quotes_removed(g_strchomp(value));
    json_object_set_string_member(vars, g_strstrip(pair), bare);
    return true;
}

static bool read_line(IniReader *reader, char *line)
{
    HostInventory *inventory = reader->ansible->inventory;
    if (title_length(line))
        return read_title(reader, line);
    if (*line == '[' && !strchr(line, ':'))
        return inventory_fault(inventory, "'%s' is not a section; write [GROUP], without blanks", line);

    GPtrArray *defaults = reader->group->defaults;
    if (reader->kind == SECTION_VARS)
        return set_variable(inventory, defaults->pdata[defaults->len - 1], line);

    g_auto(GStrv) words = NULL; /* the function only splits and unquotes; it runs and expands nothing */
    if (!g_shell_parse_argv(line, NULL, &words, NULL))
        return inventory_fault(inventory, "closing quote missing");
    if (strpbrk(words[0], "=,") || (reader->kind == SECTION_CHILDREN && words[1] && *words[1] != ';'))
        return inventory_fault(inventory, "'%s' is not a name; write one %s per line, and its variables %s", line,
                               reader->kind == SECTION_HOSTS ? "host" : "group",
                               reader->kind == SECTION_HOSTS ? "after it" : "in [GROUP:vars]");
    if (reader->kind == SECTION_CHILDREN) {
        g_ptr_array_add(mention_group(reader, words[0])->parents, reader->group);
        return true;
    }

    JsonNode *vars = words[1] ? object_new(reader->ansible) : NULL;
    for (char **pair = words + 1; *pair && **pair != ';'; pair++)
        if (!set_variable(inventory, json_map(vars), *pair))
            return false;
    add_host(reader->ansible, reader->group, words[0], vars, inventory->text->line);
    return true;
}

/* Ansible refuses these too; otherwise the variables of a misspelt group would be lost. */
static bool check_defined(const IniReader *reader)
{
    HostInventory *inventory = reader->ansible->inventory;
    for (guint i = 0; i < inventory->scopes->len; i++) {
        Scope *group = inventory->scopes->pdata[i];
        if (!group->title || g_hash_table_contains(reader->defined, group))
            continue;

        inventory->text->line = g_array_index(reader->lines, unsigned, i);
        return inventory_fault(inventory, "unknown group '%s'; correct the name, or add the section [%s]", group->name,
                               group->name);
    }
    return true;
}

static bool refuse_group(HostInventory *inventory, const char *name)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < inventory->scopes->len; i++)
        g_ptr_array_add(names, (char *)((Scope *)inventory->scopes->pdata[i])->name);

    g_autofree char *hint = suggest_from(name, names);
    return inventory_fault(inventory, "unknown group '%s'%s", name, hint);
}

bool ansible_read_ini(HostInventory *inventory)
{
    g_auto(Ansible) ansible = ansible_new(inventory);
    g_autoptr(GHashTable) defined = g_hash_table_new(NULL, NULL);
    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(unsigned));
    IniReader reader = { &ansible, group_named(&ansible, "ungrouped"), SECTION_HOSTS, defined, lines };
    for (char *line; (line = text_data_line(inventory->text));)
        if (*line != ';' && !read_line(&reader, line))
            return false;
    if (!check_defined(&reader))
        return false;

    inventory->text->line = 1;
    if (!rank_groups(&ansible))
        return false;

    g_autofree char *unknown = inventory->chosen ? select_groups(&ansible) : NULL;
    return unknown ? refuse_group(inventory, unknown) : finish(inventory, "among the hosts");
}
