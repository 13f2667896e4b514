/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Rack maps: the cassandra-topology.properties of Cassandra, and the topology.conf of Slurm. */
#include <string.h>

#include "core/each.h"
#include "core/spelling.h"
#include "dataset/inventory/host_range.h"
#include "dataset/inventory/inventory_private.h"

/* A line of Java's properties, after its escapes are read.  Without the =, only an address and a rack with a letter tell
 * it from a line of other lists. */
#define CASSANDRA_PLACE "[ \t]*\"?([^\t=:,;\"/]+):([^\t=:,;\"]+)\"?$"
#define CASSANDRA_LINE \
    "^(?|([^ \t=,;\"]+)[ \t]*=|(default|\\d+(?:\\.\\d+){3})[ \t:]+(?=[a-z][^ \t:]*:\\d*[a-z]\\S*$))" CASSANDRA_PLACE
#define SLURM_LINE "^(SwitchName|BlockName)\\s*="
#define SLURM_SETTING "\\G ?(SwitchName|Nodes|Switches|LinkSpeed) ?= ?(\"?)([^ \"=;]+)\\2(?= |$)"

enum { SECOND = 1, THIRD, WIDTH }; /* the columns after that of the hosts: dc and rack, or switch and parent */

typedef struct {
    HostInventory *inventory;
    GPtrArray *cells; /* the titles, then the rows; inventory->strings owns the texts */
    GArray *lines;    /* unsigned: the line of each row */
} RackMap;

static GRegex *regex_new(const char *pattern)
{
    return g_regex_new(pattern, G_REGEX_RAW | G_REGEX_CASELESS, 0, NULL);
}

/* Returns the next line that is not empty, without the empty cells and the quotes that a spreadsheet adds.  Changes the
 * text. */
static char *next_part(Text *text)
{
    char *line = text_filled_line(text);
    if (!line)
        return NULL;

    size_t length = strlen(line);
    while (length && strchr(",; \t\r\f", line[length - 1]))
        line[--length] = '\0';

    char *start = line + strspn(line, " \t");
    if (*start != '"' || start == line + length - 1 || line[length - 1] != '"')
        return line;

    line[length - 1] = '\0';
    return start + 1;
}

/* Appends the character of an escape such as \u00FC, which begins after the backslash.  Returns its last byte. */
static const char *append_escape(GString *whole, const char *escape)
{
    enum { DIGITS = 4 };
    g_autofree char *code = g_strndup(escape + 1, DIGITS);
    guint64 character;
    if (*escape == 'u' && strlen(code) == DIGITS && g_ascii_string_to_unsigned(code, 16, 1, 0xffff, &character, NULL) &&
        g_unichar_validate((gunichar)character)) {
        g_string_append_unichar(whole, (gunichar)character);
        return escape + DIGITS;
    }

    g_string_append_c(whole, *escape);
    return escape;
}

/* Appends a line without its comment and its escapes.  Returns true if a backslash continues it.  In Slurm, any # begins
 * a comment; in Cassandra, only one at the start of a line. */
static bool append_part(GString *whole, char *part, bool is_slurm)
{
    /* Slurm keeps the indent of a continued line.  Within a list, it would be an error. */
    bool keeps_indent = is_slurm && !g_str_has_suffix(whole->str, ",");
    for (const char *p = keeps_indent ? part : blanks_trim(part); *p; p++) {
        if (*p == '#' && (is_slurm || !whole->len))
            return false;
        if (*p != '\\')
            g_string_append_c(whole, *p);
        else if (p[1])
            p = append_escape(whole, p + 1);
        else
            return true;
    }
    return false;
}

/* Returns the next line with data, joined with the lines that continue it; NULL at the end.  `whole` owns it. */
static char *next_line(Text *text, GString *whole, bool is_slurm)
{
    for (char *part; (part = next_part(text));) {
        if (part[strspn(part, " \t")] == '!')
            continue;

        g_string_truncate(whole, 0);
        while (part && append_part(whole, part, is_slurm))
            part = next_part(text);

        char *line = blanks_trim(whole->str);
        if (*line)
            return line;
    }
    return NULL;
}

/* True if the first line with data has this form, or most of the first lines have.  Lines below a bracket can be the
 * variables of Ansible or the attributes of a graph. */
static bool has_lines(const Text *text, bool of_slurm)
{
    enum { SAMPLE_LINES = 20, SAMPLE_BYTES = 1 << 16 };
    g_autofree char *start = g_strndup(text->data, MIN(text->size, SAMPLE_BYTES));
    Text sample = { .data = start, .size = strlen(start), .next = start };
    g_autoptr(GRegex) form = regex_new(of_slurm ? SLURM_LINE : CASSANDRA_LINE);
    g_autoptr(GString) whole = g_string_new(NULL);

    unsigned lines = 0;
    unsigned matches = 0;
    for (const char *line; lines < SAMPLE_LINES && (line = next_line(&sample, whole, of_slurm)); lines++) {
        matches += g_regex_match(form, line, 0, NULL);
        if (matches && !lines)
            return true;
        if (!matches && strpbrk(line, "[{"))
            return false;
    }
    return 2 * matches > lines;
}

bool rack_map_is(const Text *text)
{
    return has_lines(text, true) || has_lines(text, false);
}

static char *keep(const RackMap *map, const char *text)
{
    return g_string_chunk_insert_const(map->inventory->strings, text);
}

static void add_row(RackMap *map, const char *host, const char *second, const char *third)
{
    g_ptr_array_add(map->cells, keep(map, host));
    g_ptr_array_add(map->cells, keep(map, second));
    g_ptr_array_add(map->cells, third ? keep(map, third) : NULL);
    if (map->cells->len > WIDTH)
        g_array_append_val(map->lines, map->inventory->text->line);
}

static char **row_at(const RackMap *map, guint row)
{
    return (char **)map->cells->pdata + (size_t)(row + 1) * WIDTH;
}

/* ---- Cassandra ---- */

/* Each data centre names its own racks, so two racks with one name must not become one failure domain. */
static void tell_racks_apart(RackMap *map)
{
    g_autoptr(GHashTable) centres = g_hash_table_new(g_str_hash, g_str_equal);
    const char *shared = NULL;
    for (guint row = 0; !shared && row < map->lines->len; row++) {
        char **cells = row_at(map, row);
        const char *centre = g_hash_table_lookup(centres, cells[THIRD]);
        if (centre && !g_str_equal(centre, cells[SECOND]))
            shared = cells[THIRD];
        g_hash_table_insert(centres, cells[THIRD], cells[SECOND]);
    }
    if (!shared)
        return;

    for (guint row = 0; row < map->lines->len; row++) {
        char **cells = row_at(map, row);
        g_autofree char *rack = g_strconcat(cells[SECOND], ":", cells[THIRD], NULL);
        cells[THIRD] = keep(map, rack);
    }
    inventory_note(map->inventory, "several data centres have a rack '%s', so the racks have names such as '%s'",
                   shared, row_at(map, 0)[THIRD]);
}

static bool read_cassandra(RackMap *map)
{
    g_autoptr(GRegex) form = regex_new(CASSANDRA_LINE);
    g_autoptr(GString) whole = g_string_new(NULL);
    add_row(map, "host", "dc", "rack");
    for (const char *line; (line = next_line(map->inventory->text, whole, false));) {
        g_autoptr(GMatchInfo) match = NULL;
        if (!g_regex_match(form, line, 0, &match))
            return inventory_fault(map->inventory,
                                   "'%s' is not a line of Cassandra's rack map; write HOST=DC:RACK, or begin a comment "
                                   "with #",
                                   line);

        g_auto(GStrv) parts = g_match_info_fetch_all(match);
        const char *host = blanks_trim(parts[1]);
        if (g_ascii_strcasecmp(host, "default") != 0)
            add_row(map, host, blanks_trim(parts[2]), blanks_trim(parts[3]));
    }

    tell_racks_apart(map);
    return true;
}

/* ---- Slurm ---- */

typedef struct {
    RackMap *map;
    GRegex *setting;
    GHashTable *switches;  /* maps a switch to its line */
    GHashTable *switch_of; /* maps a host to its first switch */
    GHashTable *parent_of; /* maps a switch to the first that lists it */
    GPtrArray *children;   /* the keys of `parent_of`, in the order of the file */
    double names, bytes;   /* what the lists have stood for so far */
} SlurmReader;

/* Places the hosts or switches of a list below the switch `above`. */
static bool add_below(SlurmReader *reader, const char *above, const char *list, bool are_hosts)
{
    HostInventory *inventory = reader->map->inventory;
    double bytes;
    double count = host_list_count(list, &bytes);
    if (count == 0)
        return inventory_fault(inventory, "'%s' is not a valid list; write for example tux[0-3,12],login", list);

    reader->names += count;
    reader->bytes += bytes + count * (double)strlen(above);
    if (!host_ranges_fit(inventory->text, list, reader->names, reader->bytes, inventory->error))
        return false;

    GHashTable *upper = are_hosts ? reader->switch_of : reader->parent_of;
    g_autoptr(GPtrArray) names = host_list_expand(list);
    for (guint i = 0; i < names->len; i++) {
        char *name = keep(reader->map, names->pdata[i]);
        const char *first = g_hash_table_lookup(upper, name);
        if (first && first != above && !inventory->notes->len)
            inventory_note(inventory, "'%s' is below both '%s' and '%s'; only the first switch above a name counts",
                           name, first, above);
        if (first)
            continue;

        g_hash_table_insert(upper, name, (char *)above);
        if (are_hosts)
            add_row(reader->map, name, above, NULL);
        else
            g_ptr_array_add(reader->children, name);
    }
    return true;
}

static bool read_switch(SlurmReader *reader, const char *line)
{
    HostInventory *inventory = reader->map->inventory;
    char *name = NULL;
    bool has_children = false;
    int end = 0;
    g_autoptr(GMatchInfo) match = NULL;
    for (g_regex_match(reader->setting, line, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL)) {
        g_auto(GStrv) parts = g_match_info_fetch_all(match);
        bool is_name = key_is_among(parts[1], "switchname");
        if (is_name == (name != NULL))
            break;

        g_match_info_fetch_pos(match, 0, NULL, &end);
        if (is_name) {
            name = keep(reader->map, parts[3]);
        } else if (key_is_among(parts[1], "nodes|switches")) {
            has_children = true;
            if (!add_below(reader, name, parts[3], key_is_among(parts[1], "nodes")))
                return false;
        }
    }

    if (line[end] || !has_children)
        return inventory_fault(
            inventory,
            "'%s' is not a switch of Slurm's tree topology; write SwitchName=NAME with Nodes=LIST or "
            "Switches=LIST, or save a table with the columns host and switch",
            line);
    return g_hash_table_insert(reader->switches, name, GUINT_TO_POINTER(inventory->text->line)) ||
           inventory_fault(inventory, "the switch '%s' is repeated; give each switch one line", name);
}

static bool read_slurm(RackMap *map)
{
    Text *text = map->inventory->text;
    g_autoptr(GRegex) setting = regex_new(SLURM_SETTING);
    g_autoptr(GHashTable) switches = g_hash_table_new(NULL, NULL); /* keep() gives equal names one address */
    g_autoptr(GHashTable) switch_of = g_hash_table_new(NULL, NULL);
    g_autoptr(GHashTable) parent_of = g_hash_table_new(NULL, NULL);
    g_autoptr(GPtrArray) children = g_ptr_array_new();
    SlurmReader reader = { map, setting, switches, switch_of, parent_of, children, .names = 0 };

    g_autoptr(GString) whole = g_string_new(NULL);
    add_row(map, "host", "switch", "parent");
    for (const char *line; (line = next_line(text, whole, true));) {
        g_autofree char *tidy = name_tidy(line); /* with one plain blank between its words */
        if (!read_switch(&reader, tidy ? tidy : line))
            return false;
    }

    FOR_POINTERS (const char, child, children) {
        text->line = GPOINTER_TO_UINT(g_hash_table_lookup(switches, g_hash_table_lookup(parent_of, child)));
        if (!g_hash_table_contains(switches, child))
            return inventory_fault(map->inventory, "unknown switch '%s'; correct the name, or add its line", child);
    }

    for (guint row = 0; row < map->lines->len; row++)
        row_at(map, row)[THIRD] = g_hash_table_lookup(parent_of, row_at(map, row)[SECOND]);
    return true;
}

bool rack_map_read(HostInventory *inventory, Sheet *sheet)
{
    g_autoptr(GPtrArray) cells = g_ptr_array_new();
    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(unsigned));
    RackMap map = { inventory, cells, lines };
    bool is_slurm = has_lines(inventory->text, true);
    if (!(is_slurm ? read_slurm(&map) : read_cassandra(&map)))
        return false;
    if (!lines->len)
        return inventory_fault(inventory, "the rack map has no hosts; add them");

    inventory->origin->place = g_strdup(is_slurm ? "in a topology of Slurm" : "in a rack map of Cassandra");
    inventory->origin->is_labelled = true;
    inventory_replace_text(sheet, cells, WIDTH, &g_array_index(lines, unsigned, 0));
    for (guint i = 0; i < inventory->notes->len; i++)
        sheet_note(sheet, "%s", (char *)inventory->notes->pdata[i]);
    return true;
}
