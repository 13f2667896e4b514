/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/suspects.h"

#include <string.h>

#include "core/spelling.h"
#include "dataset/peer_lists.h"

enum { NAMES_SHOWN = 5 };

#define NO_BREAK_SPACE "\xc2\xa0"
#define ASCII_SYNTAX "[]{}()<>\"'`\t\n"
#define OTHER_SYNTAX "‘’“”«»" NO_BREAK_SPACE
#define SEPARATORS " !#$%&*+,/;=@|()" /* up to 16, which the C library searches fastest */

typedef struct {
    GHashTable *nodes;     /* the set of the names without separators */
    bool have_same_syntax; /* as the points of a grid do */
    bool are_words;        /* most names have no digit, as those of cities */
    bool have_blanks;      /* most names do */
    bool opens_quote;      /* some name has a single quote before its end */
} NameSurvey;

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

static bool has_digit(const char *text)
{
    return strpbrk(text, G_CSET_DIGITS) != NULL;
}

/* Nearly all files have only such names, and need no further look. */
static bool is_plain(const char *name)
{
    if (!g_ascii_isalnum(*name))
        return false;

    while (g_ascii_isalnum(*name) || *name == '_' || *name == '-' || (*name == ':' && name[1]) ||
           (*name == '.' && name[1] != '.'))
        name++;
    return !*name;
}

static bool is_syntax(const char *character)
{
    if ((guchar)*character >= 0x80)
        return g_unichar_validate(g_utf8_get_char(character)) &&
               g_utf8_strchr(OTHER_SYNTAX, -1, g_utf8_get_char(character));
    return !g_ascii_isalnum(*character) && strchr(ASCII_SYNTAX, *character);
}

/* Returns the first bracket, quote or the like; else the end of the text. */
static const char *find_syntax(const char *text)
{
    while (*text && !is_syntax(text))
        text++;
    return text;
}

static bool is_single_quote(const char *character)
{
    return *character == '\'' || g_str_has_prefix(character, "’") || g_str_has_prefix(character, "‘");
}

static bool opens_quote(const char *name)
{
    const char *first = find_syntax(name);
    return is_single_quote(first) && *g_utf8_next_char(first);
}

/* True for the marks in 's-Hertogenbosch and O'Hare, and for that in a' unless it may close a quote. */
static bool is_apostrophe(const NameSurvey *all, const char *name, const char *mark)
{
    const char *rest = g_utf8_next_char(mark);
    if (mark == name)
        return g_str_has_prefix(rest, "s-");
    return *rest ? g_unichar_isalpha(g_utf8_get_char(rest)) : !all->opens_quote;
}

/* False for names such as O'Hare, Frankfurt (Oder) and tcp://[2001:db8::1]:80. */
static bool has_odd_syntax(const NameSurvey *all, const char *name)
{
    const char *first = find_syntax(name);
    if (!*first)
        return false;

    const char *inside = g_utf8_next_char(first);
    const char *second = find_syntax(inside);
    if (is_single_quote(first))
        return *second || !is_apostrophe(all, name, first);
    if (*first == '(' && *second == ')')
        return second[1] || first == name || first[-1] != ' ' || strpbrk(inside, ",;|");

    bool begins_host = first == name || first[-1] == '/' || first[-1] == '@';
    if (!begins_host || *first != '[' || *second != ']' || *find_syntax(second + 1))
        return true;

    g_autofree char *address = g_strndup(inside, strcspn(inside, "%]"));
    return !strchr(address, ':') || !g_hostname_is_ip_address(address);
}

static bool has_same_syntax(const char *a, const char *b)
{
    for (;; a = g_utf8_next_char(a), b = g_utf8_next_char(b)) {
        a = find_syntax(a);
        b = find_syntax(b);
        if (!*a || *a != *b)
            return *a == *b;
    }
}

/* True for a name such as b/c, $b, id (b) or peers=b, if b and c are nodes, and for a bare separator. */
static bool consists_of_nodes(const NameSurvey *all, const char *name)
{
    if (!g_hash_table_size(all->nodes) || !strpbrk(name, SEPARATORS))
        return false;

    g_autofree char *copy = g_strdup(name);
    guint words = 0;
    guint nodes = 0;
    bool ends_with_node = false;
    char *rest = NULL;
    for (char *word = strtok_r(copy, SEPARATORS, &rest); word; word = strtok_r(NULL, SEPARATORS, &rest)) {
        words++;
        ends_with_node = g_hash_table_contains(all->nodes, word);
        nodes += ends_with_node;
    }
    return !words || nodes > 1 || (ends_with_node && (words == 1 || strpbrk(name, "=(")));
}

static bool is_suspect(const NameSurvey *all, const char *name)
{
    bool is_label = g_str_has_suffix(name, ":") && !g_str_has_suffix(name, "::");
    if (is_label || g_str_has_suffix(name, ";") || is_punctuation(name) || is_shortened(name) ||
        consists_of_nodes(all, name))
        return true;
    if (!all->have_same_syntax && has_odd_syntax(all, name))
        return true;

    bool is_place = all->are_words && g_unichar_isalpha(g_utf8_get_char(name)) && !strchr(name, ':');
    return strchr(name, ' ') && !all->have_blanks && !is_place;
}

static void find_suspects(char *const *names, guint count, GPtrArray *suspects)
{
    guint first = 0;
    while (first < count && is_plain(names[first]))
        first++;
    if (first == count)
        return;

    g_autoptr(GHashTable) nodes = g_hash_table_new(g_str_hash, g_str_equal);
    bool have_same_syntax = true;
    bool has_open_quote = false;
    guint words = 0;
    guint with_blanks = 0;
    for (guint i = 0; i < count; i++) {
        if (!strpbrk(names[i], SEPARATORS))
            g_hash_table_add(nodes, names[i]);
        have_same_syntax = have_same_syntax && has_same_syntax(names[0], names[i]);
        has_open_quote |= opens_quote(names[i]);
        words += strcspn(names[i], " ") > 1 && !has_digit(names[i]);
        with_blanks += strchr(names[i], ' ') != NULL;
    }

    NameSurvey all = { nodes, have_same_syntax, words > count / 2, with_blanks > count / 2, has_open_quote };
    for (guint i = first; i < count; i++)
        if (!is_plain(names[i]) && is_suspect(&all, names[i]))
            g_ptr_array_add(suspects, names[i]);
}

char *suspects_note(char *const *names, guint count, const GPtrArray *others, const char *short_row, const char *remedy)
{
    g_autoptr(GPtrArray) suspects = g_ptr_array_new();
    find_suspects(names, count, suspects);
    if (!suspects->len && others)
        g_ptr_array_extend(suspects, (GPtrArray *)others, NULL, NULL);
    if (!suspects->len && !short_row)
        return NULL;

    g_autoptr(GString) note = g_string_new("these are probably no nodes, but are read as nodes: ");
    if (short_row)
        g_string_append_printf(note, "%s; if so, remove that line%s", short_row, suspects->len ? "; also " : "");

    bool has_gap = false;
    for (guint i = 0; i < suspects->len; i++) {
        const char *name = suspects->pdata[i];
        has_gap |= is_shortened(name);
        if (i < NAMES_SHOWN)
            g_string_append_printf(note, "%s'%.60s'", i ? ", " : "", name);
    }

    if (suspects->len > NAMES_SHOWN)
        g_string_append_printf(note, " and %u more", suspects->len - NAMES_SHOWN);
    if (suspects->len)
        g_string_append_printf(note, "; %s",
                               has_gap ? "a shortened list has lost items, so export it in full" : remedy);
    return error_text(note->str);
}

static guint filled_cells(const Sheet *table, guint row)
{
    guint count = 0;
    for (guint c = 0; c < sheet_count(table, row); c++)
        count += *sheet_cell(table, row, c) != '\0';
    return count;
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

/* True if a row only lacks values: it has digits where the first row has, and other rows have its words. */
static bool fits_columns(const Sheet *table, guint row, guint names, guint peers)
{
    bool has_evidence = false;
    for (guint c = 0; c < sheet_count(table, row); c++) {
        const char *cell = sheet_cell(table, row, c);
        if (!*cell)
            continue;

        bool has_same_form = has_digit(cell) == has_digit(sheet_cell(table, 0, c));
        if ((has_same_form && has_digit(cell)) || occurs_elsewhere(table, row, c, cell) ||
            (c == peers && occurs_elsewhere(table, row, names, cell)))
            has_evidence = true;
        else if (c != names || !has_same_form)
            return false;
    }
    return has_evidence;
}

char *suspects_short_row(const Sheet *table, guint names, guint peers)
{
    enum { MIN_WIDTH = 3, MIN_ROWS_PER_SHORT_ROW = 3 };
    if (table->json || table->width < MIN_WIDTH || !table->rows)
        return NULL;

    /* A spreadsheet fills a closing line with empty fields. */
    guint most = MIN(2 * table->width / 3, table->width - 2);
    guint last = table->rows - 1;
    bool is_padded = filled_cells(table, last) <= most && !fits_columns(table, last, names, peers);

    guint found = SHEET_NONE;
    guint count = 0;
    for (guint row = 0; row < table->rows; row++) {
        if ((is_padded ? filled_cells(table, row) : sheet_count(table, row)) <= most) {
            found = row;
            count++;
        }
    }
    if (found == SHEET_NONE || count > table->rows / MIN_ROWS_PER_SHORT_ROW)
        return NULL;

    const char *name = sheet_cell(table, found, names == SHEET_NONE ? 0 : names);
    if (occurs_elsewhere(table, found, names, name) || occurs_elsewhere(table, found, peers, name))
        return NULL;

    return g_strdup_printf("'%.60s' in line %u, which has only %u of %u fields", name, sheet_row(table, found)->line,
                           filled_cells(table, found), table->width);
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
            "'%.60s' in the column '%s' is not read as a list of nodes; if it is one, " ONE_LINK_PER_LINE, cell,
            table->titles[column]);
        return error_text(note);
    }
    return NULL;
}
