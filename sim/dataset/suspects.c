/* SPDX-License-Identifier: GPL-3.0-or-later */
/* These are reported:
 *
 * - a name that has `...`, an inner `=`, or only punctuation;
 * - a word for a missing value, such as n/a or NaN, unless all names are codes such as NA, EU and APAC;
 * - a name that contains two other nodes (a/b), one after a bracket or quote (f(a)), or one with only punctuation
 *   ($a).  The marks - _ . : and a final ' count as letters here;
 * - a name that has two quotes, or that ends with a closing bracket or one of : ; =, unless all names end alike;
 * - the last row, if it has far fewer values than most, shares no word with them, and has no digit in its name. */
#include "dataset/suspects.h"

#include <string.h>

#include "core/excerpt.h"
#include "dataset/peer_lists.h"

enum { NAMES_SHOWN = 5, BYTES_SHOWN = 60 };

#define QUOTES "\"'`‘’“”«»"

static bool is_shortened(const char *name)
{
    return strstr(name, "...") || strstr(name, "…");
}

static bool is_punctuation(const char *name)
{
    while (g_ascii_ispunct(*name) || g_unichar_ispunct(g_utf8_get_char(name)))
        name = g_utf8_next_char(name);
    return !*name;
}

/* Nearly all files have only such names, and need no further look. */
static bool is_plain(const char *name)
{
    if (!g_ascii_isalnum(*name) || cell_is_missing(name))
        return false;

    while (g_ascii_isalnum(*name) || *name == '_' || *name == '-' || (*name == ':' && name[1]) ||
           (*name == '.' && name[1] != '.'))
        name++;
    return !*name;
}

static bool is_among(const char *character, const char *marks)
{
    return !g_ascii_isalnum(*character) && g_utf8_strchr(marks, -1, g_utf8_get_char(character));
}

static bool has_two_quotes(const char *name)
{
    guint quotes = 0;
    for (const char *p = name; *p; p = g_utf8_next_char(p))
        quotes += is_among(p, QUOTES);
    return quotes > 1;
}

static char last_byte(const char *name)
{
    return *name ? name[strlen(name) - 1] : '\0';
}

/* False for a remark as in Frankfurt (Oder), and for an IPv6 address. */
static bool ends_with_syntax(const char *name)
{
    if (last_byte(name) == ')')
        return !strstr(name, " (");
    return *name && strchr("]}>:;=", last_byte(name)) && !strstr(name, "::");
}

static bool is_in_word(const char *character)
{
    if ((guchar)*character >= 0x80)
        return g_unichar_isalnum(g_utf8_get_char(character));
    return g_ascii_isalnum(*character) || (*character && strchr("_-.:", *character));
}

static const char *word_end(const char *word)
{
    while (is_in_word(word))
        word = g_utf8_next_char(word);
    return word;
}

/* True for a/b, f(a) and $a, if a and b are nodes; but not for a'. */
static bool contains_nodes(GHashTable *nodes, const char *name)
{
    guint words = 0;
    guint found = 0;
    for (const char *word = name; *word && g_hash_table_size(nodes);) {
        const char *end = word_end(word);
        g_autofree char *text = g_strndup(word, end - word);
        bool is_node = *text && g_hash_table_contains(nodes, text);
        if (is_node && word > name && is_among(g_utf8_prev_char(word), "([{<>" QUOTES))
            return true;

        words += end > word;
        found += is_node;
        word = *end ? g_utf8_next_char(end) : end;
    }
    return found > 1 || (found && words == 1 && *word_end(name) && last_byte(name) != '\'');
}

static bool is_suspect(GHashTable *nodes, const char *name, bool all_end_alike)
{
    bool is_assignment = strchr(name, '=') && last_byte(name) != '='; /* Base64 ends with this mark */
    if (is_shortened(name) || is_punctuation(name) || is_assignment || contains_nodes(nodes, name))
        return true;
    return !all_end_alike && (ends_with_syntax(name) || has_two_quotes(name));
}

static void find_suspects(char *const *names, guint count, GPtrArray *suspects)
{
    guint first = 0;
    while (first < count && is_plain(names[first]))
        first++;
    if (first == count)
        return;

    g_autoptr(GHashTable) nodes = g_hash_table_new(g_str_hash, g_str_equal);
    bool all_end_alike = !g_ascii_isalnum(last_byte(names[0])); /* as the points of a grid do */
    bool are_codes = true;
    for (guint i = 0; i < count; i++) {
        if (!*word_end(names[i]))
            g_hash_table_add(nodes, names[i]);
        all_end_alike = all_end_alike && last_byte(names[i]) == last_byte(names[0]);
        are_codes = are_codes && g_ascii_isupper(names[i][0]) && g_ascii_isupper(names[i][1]);
    }

    for (guint i = first; i < count; i++)
        if (!is_plain(names[i]) &&
            (is_suspect(nodes, names[i], all_end_alike) || (cell_is_missing(names[i]) && !are_codes)))
            g_ptr_array_add(suspects, names[i]);
}

char *suspects_note(char *const *names, guint count, const char *short_row, const char *remedy)
{
    g_autoptr(GPtrArray) suspects = g_ptr_array_new();
    find_suspects(names, count, suspects);
    if (!suspects->len && !short_row)
        return NULL;

    g_autoptr(GString) note = g_string_new(SUSPECTS_OPENING);
    if (short_row)
        g_string_append_printf(note, "%s; if so, remove that line%s", short_row, suspects->len ? "; also " : "");

    bool has_gap = false;
    bool are_missing_values = true;
    for (guint i = 0; i < suspects->len; i++) {
        const char *name = suspects->pdata[i];
        has_gap |= is_shortened(name);
        are_missing_values &= cell_is_missing(name) && !is_punctuation(name);
        if (i < NAMES_SHOWN)
            g_string_append_printf(note, "%s'%.*s'", i ? ", " : "", EXCERPT(name, BYTES_SHOWN));
    }

    if (suspects->len > NAMES_SHOWN)
        g_string_append_printf(note, " and %u more", suspects->len - NAMES_SHOWN);

    if (has_gap)
        remedy = "a shortened list has lost items, so export it in full";
    else if (are_missing_values)
        remedy = "if such a word stands for a missing value, remove it";
    if (suspects->len)
        g_string_append_printf(note, "; %s", remedy);
    return error_text(note->str);
}

/* True if another row has `text` in this column, alone or in a list. */
static bool occurs_elsewhere(const Sheet *table, guint row, guint column, const char *text)
{
    size_t length = strlen(text);
    for (guint other = 0; length && other < table->rows; other++) {
        const char *cell = other == row ? "" : sheet_cell(table, other, column);
        for (const char *p = strstr(cell, text); p; p = strstr(p + length, text))
            if ((p == cell || !g_ascii_isalnum(p[-1])) && !g_ascii_isalnum(p[length]))
                return true;
    }
    return false;
}

/* True if another row has a word of this one, in the same column or as a node. */
static bool shares_word(const Sheet *table, guint row, guint names, guint peers)
{
    for (guint c = 0; c < sheet_count(table, row); c++) {
        const char *cell = sheet_cell(table, row, c);
        if (cell_is_quantity(cell))
            continue;
        if (occurs_elsewhere(table, row, c, cell) || occurs_elsewhere(table, row, names, cell) ||
            occurs_elsewhere(table, row, peers, cell))
            return true;
    }
    return false;
}

/* Empty fields count as absent, because a spreadsheet fills a closing line with them. */
static bool is_short(const Sheet *table, guint row)
{
    return sheet_count_filled(table, row) <= MIN(2 * table->width / 3, table->width - 2);
}

char *suspects_short_row(const Sheet *table, guint names, guint peers)
{
    enum { MIN_WIDTH = 3, MIN_ROWS_PER_SHORT_ROW = 3 };
    if (table->json || table->width < MIN_WIDTH || !table->rows)
        return NULL;

    guint last = table->rows - 1;
    const char *name = sheet_cell(table, last, names == SHEET_NONE ? 0 : names);
    if (!is_short(table, last) || strpbrk(name, G_CSET_DIGITS) || shares_word(table, last, names, peers))
        return NULL;

    guint count = 0;
    for (guint row = 0; row < table->rows; row++)
        count += is_short(table, row);
    if (count > table->rows / MIN_ROWS_PER_SHORT_ROW)
        return NULL;

    return g_strdup_printf("'%.*s' in line %u, which has only %u of %u fields", EXCERPT(name, BYTES_SHOWN),
                           sheet_row(table, last)->line, sheet_count_filled(table, last), table->width);
}

char *suspects_unread_peers(const Sheet *table, const guint *ends)
{
    guint owners;
    guint column = SHEET_NONE;
    g_auto(PeerLists) peers = peer_lists_find(table, &owners, &column);
    if (peers.lists || column == SHEET_NONE || (ends && (column == ends[0] || column == ends[1])))
        return NULL;

    for (guint row = 0; row < table->rows; row++) {
        const char *cell = sheet_cell(table, row, column);
        if (is_plain(cell) || is_punctuation(cell) || cell_is_missing(cell) || cell_is_quantity(cell))
            continue;

        g_autofree char *note = g_strdup_printf(
            "'%.*s' in the column '%s' is not read as a list of nodes; if it is one, " ONE_LINK_PER_LINE,
            EXCERPT(cell, BYTES_SHOWN), table->titles[column]);
        return error_text(note);
    }
    return NULL;
}
