/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The inventories of Ansible in the INI form. */
#include <string.h>

#include "core/spelling.h"
#include "core/strv.h"
#include "core/suggest.h"
#include "dataset/inventory/ansible.h"
#include "dataset/inventory/host_range.h"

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

/* True if each line has one word, and the first is no title: it shares its domain with another, or there are ranges. */
static bool lists_only_hosts(const char *first, const char *line)
{
    const char *domain = strchr(first, '.');
    bool is_host = host_is_range(first);
    for (line = next_line(line); *line; line = next_line(line)) {
        if (is_remark(line))
            continue;

        g_autofree char *word = g_strndup(line, strcspn(line, ",\n" BLANKS));
        if (!is_remark(line + strlen(word)))
            return false;
        is_host |=
            (domain && g_str_has_suffix(word, domain)) || (host_is_range(word) && !key_is_among(first, HOST_TITLES));
    }
    return is_host && g_ascii_isalpha(*first);
}

/* A table can also stand below a title in brackets, so the first line with data decides.  Below "[web]", the lines
 * "oak" and "oak role=relay" are hosts, but "name,upload" and "20 ms" are not.  A title such as "[web:vars]" suffices. */
bool ansible_is_ini(const Text *text)
{
    const char *line = text->data + strspn(text->data, "\n" BLANKS);
    g_autofree char *title = NULL;
    for (; *line && (is_remark(line) || title_length(line)); line = next_line(line)) {
        if (is_remark(line))
            continue;
        if (memchr(line, ':', title_length(line)))
            return true;
        string_reset(&title, g_strndup(line + 1, title_length(line)));
    }

    g_autofree char *host = g_strndup(line, strcspn(line, "\n" BLANKS));
    if (!*host || strpbrk(host, ",;|={<%/") || g_str_has_suffix(host, ":") || strcmp(host, "[") == 0 ||
        strcmp(host, "---") == 0)
        return false;

    const char *rest = line + strlen(host) + strspn(line + strlen(host), BLANKS);
    size_t key = strcspn(rest, "=,[{\n" BLANKS);
    if (!is_remark(rest))
        return (g_ascii_isalpha(*rest) || *rest == '_') && rest[key] == '=';

    bool is_value = host[strspn(host, "0123456789")] || (title && title[1] && unit_is_known(title));
    if (is_value && cell_is_quantity(host) && !g_hostname_is_ip_address(host))
        return false;

    if (lists_only_hosts(host, line))
        return true;

    bool has_section = title != NULL;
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
    bool noted_hash;
} IniReader;

static JsonNode *object_new(Ansible *ansible)
{
    JsonNode *node = json_node_new(JSON_NODE_OBJECT);
    json_node_take_object(node, json_object_new());
    g_ptr_array_add(ansible->inventory->nodes, node);
    return node;
}

static Scope *mention_group(IniReader *reader, const char *name)
{
    Scope *group = ansible_group(reader->ansible, name);
    while (reader->lines->len <= group->index)
        g_array_append_val(reader->lines, reader->ansible->inventory->text->line);
    return group;
}

static bool read_title(IniReader *reader, const char *line)
{
    g_autofree char *name = g_strndup(line + 1, title_length(line));
    char *suffix = name + strcspn(name, ":");
    if (!*suffix || strcmp(suffix, ":hosts") == 0)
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
    json_object_set_member(vars, g_strstrip(pair), ansible_parse_value(g_strstrip(equals + 1)));
    return true;
}

/* Only a literal, such as a number or a text in quotes, can have a comment behind it. */
static bool read_group_variable(IniReader *reader, char *line)
{
    HostInventory *inventory = reader->ansible->inventory;
    JsonObject *vars = reader->group->defaults->pdata[reader->group->defaults->len - 1];
    g_autofree char *written = g_strstrip(g_strdup(line + MIN(strcspn(line, "=") + 1, strlen(line))));
    if (!set_variable(inventory, vars, line))
        return false;

    g_autofree char *value = json_value_text(json_member(vars, line));
    if (!reader->noted_hash && strstr(written, " #") && strcmp(written, value) == 0) {
        reader->noted_hash = true;
        inventory_note(inventory,
                       "in line %u, the value is '%s', as in Ansible; if # begins a comment, move it to its own line",
                       inventory->text->line, value);
    }
    return true;
}

static bool read_line(IniReader *reader, char *line)
{
    HostInventory *inventory = reader->ansible->inventory;
    if (title_length(line))
        return read_title(reader, line);
    if (*line == '[' && !strchr(line, ':'))
        return inventory_fault(inventory, "'%s' is not a section; write [GROUP], without blanks", line);

    if (reader->kind == SECTION_VARS)
        return read_group_variable(reader, line);

    g_auto(GStrv) words = ansible_split_line(line);
    if (!words)
        return inventory_fault(inventory, "closing quote missing");
    if (!words[0])
        return true;
    if (!*words[0] || strpbrk(words[0], "=,") || (reader->kind == SECTION_CHILDREN && words[1] && *words[1] != ';'))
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
    return ansible_add_hosts(reader->ansible, reader->group, words[0], vars, inventory->text->line);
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
    Ansible ansible = ansible_new(inventory);
    g_autoptr(GHashTable) defined = g_hash_table_new(NULL, NULL);
    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(unsigned));
    IniReader reader = { &ansible, ansible_group(&ansible, "ungrouped"), SECTION_HOSTS, defined, lines, false };
    for (char *line; (line = text_data_line(inventory->text));)
        if (*line != ';' && !read_line(&reader, line))
            return false;
    if (!check_defined(&reader))
        return false;

    inventory->text->line = 1;
    if (!ansible_rank_groups(&ansible))
        return false;

    ansible_note_directories(inventory);
    g_autofree char *unknown = inventory->chosen ? ansible_select_groups(&ansible) : NULL;
    return unknown ? refuse_group(inventory, unknown) : ansible_finish(inventory, "among the hosts");
}
