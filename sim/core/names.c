/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/names.h"

#include <stdbool.h>
#include <string.h>

#include "core/binary_search.h"
#include "core/error.h"
#include "core/name_list.h"
#include "core/nodes.h"
#include "core/spelling.h"
#include "core/suggest.h"

struct Names {
    GHashTable *nodes;              /* maps a name to its node number + 1, or to SEVERAL if several nodes have it */
    GHashTable *untidy;             /* the same for the tidy forms of those names that name_tidy() changes */
    char *const *list;              /* list[i] is the name of node i */
    uint32_t count;
    const uint64_t *numbers;        /* see names_use_numbers(); may be NULL */
};

#define SEVERAL GUINT_TO_POINTER(UINT32_MAX)

Names *names_new(char *const *list, uint32_t count)
{
    Names *names = g_new(Names, 1);
    *names = (Names){ g_hash_table_new(g_str_hash, g_str_equal),
                      g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL), list, count, NULL };
    for (uint32_t i = 0; i < count; i++) {
        bool again = g_hash_table_contains(names->nodes, list[i]);
        g_hash_table_insert(names->nodes, list[i], again ? SEVERAL : GUINT_TO_POINTER(i + 1));
        char *tidy = name_tidy(list[i]);
        again = tidy && g_hash_table_contains(names->untidy, tidy);
        if (tidy) g_hash_table_insert(names->untidy, tidy, again ? SEVERAL : GUINT_TO_POINTER(i + 1));
    }
    return names;
}

void names_free(Names *names)
{
    if (!names) return;
    g_hash_table_unref(names->nodes);
    g_hash_table_unref(names->untidy);
    g_free(names);
}

char *const *names_list(const Names *names, uint32_t *count)
{
    *count = names->count;
    return names->list;
}

void names_use_numbers(Names *names, const uint64_t *numbers) { names->numbers = numbers; }
const uint64_t *names_numbers(const Names *names) { return names ? names->numbers : NULL; }

uint64_t names_number(const Names *names, NodeId node)
{
    return names_numbers(names) && node < names->count ? names->numbers[node] : node;
}

static bool is_number(const char *word) { return *word && !word[strspn(word, "0123456789")]; }

/* Finds a name that differs from `word` only in blanks or in the form of an accent.  Returns what Names.nodes has. */
static gpointer find_alike(const Names *names, const char *word)
{
    g_autofree char *tidy = name_tidy(word);
    gpointer node = tidy ? g_hash_table_lookup(names->nodes, tidy) : NULL;
    return node ? node : g_hash_table_lookup(names->untidy, tidy ? tidy : word);
}

NodeId names_find(const Names *names, const char *name)
{
    gpointer node = g_hash_table_lookup(names->nodes, name) ?: find_alike(names, name);
    return node && node != SEVERAL ? GPOINTER_TO_UINT(node) - 1 : NODE_NONE;
}

/* Returns how many nodes have a lower number in the file. */
static NodeId count_below(const Names *names, uint64_t number)
{
    return binary_search(node, 0, names->count, names->numbers[node] < number);
}

/* Appends the nodes whose numbers in the file are from `first` to `last`.  The ends of a range can lie in gaps. */
static void add_numbered(const Names *names, const char *first, const char *last, GString *out, GError **error)
{
    uint64_t from = 0, to = 0, lowest = names->numbers[0], highest = names->numbers[names->count - 1];
    bool fits = parse_count(first, &from, NULL) && parse_count(last ? last : first, &to, NULL);
    NodeId begin = count_below(names, from), end = to >= highest ? names->count : count_below(names, to + 1);
    if (fits && from >= lowest && to <= highest && begin < end) {
        g_string_append_printf(out, "%u", begin);
        if (last) g_string_append_printf(out, "..%u", end - 1);
    } else if (!*error && fits && from > to) {
        error_set(error, SIM_ERROR_RANGE, "range '%s..%s' is reversed; write the smaller number first", first, last);
    } else if (!*error) {
        error_set(error, SIM_ERROR_RANGE, "unknown node %s; use the numbers of the file, from %" G_GUINT64_FORMAT
                  " to %" G_GUINT64_FORMAT "%s", last && from >= lowest ? last : first, lowest, highest,
                  highest - lowest >= names->count ? " with gaps" : "");
    }
}

/* Appends a range of the file's numbers, such as "10..19".  Returns false if `word` is none. */
static bool add_range(const Names *names, const char *word, GString *out, GError **error)
{
    g_auto(GStrv) ends = g_strsplit(word, "..", 2);
    if (!names->numbers || g_strv_length(ends) != 2 || !is_number(g_strstrip(ends[0])) ||
        !is_number(g_strstrip(ends[1]))) return false;
    add_numbered(names, ends[0], ends[1], out, error);
    return true;
}

/* Appends the number of a node to `out`.  `word` is its number or its name.  Returns false if it is neither. */
static bool add_node(const Names *names, char *word, GString *out, GError **error)
{
    g_strstrip(word);
    gpointer node = g_hash_table_lookup(names->nodes, word);
    if (!node && !is_number(word)) node = find_alike(names, word);
    bool host = !node && *word == 'n' && is_number(word + 1);       /* as in n3 */
    if (names->numbers && host) add_numbered(names, word + 1, NULL, g_string_append_c(out, 'n'), error);
    else if (names->numbers && is_number(word)) add_numbered(names, word, NULL, out, error);
    else if (is_number(word)) g_string_append(out, word);
    else if (!node) return false;
    else if (node != SEVERAL) g_string_append_printf(out, "%u", GPOINTER_TO_UINT(node) - 1);
    else if (!*error) error_set(error, SIM_ERROR_UNKNOWN, "'%s' is the name of several nodes; use a node number", word);
    return true;
}

/* Converts a pair of nodes such as "Oslo-Riga" to numbers.  Tries each occurrence of `separator`, because names can
 * contain it, too. */
static bool add_pair(const Names *names, const char *word, const char *separator, GString *out, GError **error)
{
    for (const char *at = word; (at = strstr(at, separator)); at++) {
        g_autofree char *first = g_strndup(word, (gsize)(at - word)), *second = g_strdup(at + strlen(separator));
        g_autoptr(GString) pair = g_string_new(NULL);
        if (!add_node(names, first, pair, error)) continue;
        g_string_append(pair, separator);
        if (!add_node(names, second, pair, error)) continue;
        g_string_append(out, pair->str);
        return true;
    }
    return false;
}

/* True if `word` selects nodes without naming one, as "none" and "random(5)" do. */
static bool is_known(const char *word)
{
    static const char *const words[] = { "none", "off", "source", "", NULL };
    g_auto(Nodes) nodes = { 0 };
    if (g_strv_contains(words, word) || strchr(word, '(') || (*word == 'n' && is_number(word + 1))) return true;
    return nodes_parse_members(word, &nodes, NULL);
}

/* `hints`: the error for an unknown name suggests another one. */
static bool add_item(const Names *names, const char *item, bool hints, GString *out, GError **error)
{
    g_autofree char *word = g_strstrip(g_strdup(item));
    size_t length = strlen(word);
    if (length > 1 && *word == '"' && word[length - 1] == '"') memmove(word, word + 1, length), word[length - 2] = '\0';
    if (add_node(names, word, out, error) || add_range(names, word, out, error) ||
        add_pair(names, word, "..", out, error) || add_pair(names, word, "-", out, error)) return !*error;
    if (*error) return false;       /* from one end of what is no pair */
    if (!is_known(word)) {
        g_autofree char *hint = hints ? suggest_among(word, names->list, names->count) : g_strdup("");
        return error_set(error, SIM_ERROR_UNKNOWN, "unknown node '%s'%s", word, hint);
    }
    g_string_append(out, word);
    return true;
}

static char *replace(const Names *names, const char *text, bool hints, GError **error)
{
    g_autoptr(GError) wrong = NULL;
    g_autoptr(GString) out = g_string_new(NULL);
    unsigned depth = 0;
    bool quoted = false;
    for (const char *p = text, *start = text; !wrong; p++) {
        if (*p == '"') quoted = !quoted;
        depth += !quoted && *p == '(';
        depth -= !quoted && *p == ')' && depth;
        if (*p && (*p != ',' || depth || quoted)) continue;
        g_autofree char *item = g_strndup(start, (gsize)(p - start));
        (void)add_item(names, item, hints, out, &wrong);
        if (!*p) break;
        g_string_append(out, ", ");
        start = p + 1;
    }
    if (!wrong) return g_string_free(g_steal_pointer(&out), FALSE);
    g_propagate_error(error, g_steal_pointer(&wrong));
    return NULL;
}

char *names_replace(const Names *names, const char *text, GError **error)
{
    return replace(names, text, error != NULL, error);
}

char *names_try_replace(const Names *names, const char *text, GError **error)
{
    return replace(names, text, false, error);
}
