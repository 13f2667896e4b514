/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of links, as written by pandas, Excel, Gephi and R: two columns for the ends of a
 * link, further columns for its attributes. */
#include <math.h>
#include <string.h>

#include "core/spelling.h"
#include "core/table/json.h"
#include "core/table/probes.h"
#include "core/table/sheet.h"
#include "dataset/pair_ends.h"
#include "dataset/peer_lists.h"
#include "dataset/suspects.h"
#include "graph/format/draft.h"

enum { SAMPLE = 1000, COLUMNS_MOST = 500 };

typedef struct {
    Sheet table;
    Draft *draft;
    guint ends[2];                  /* the two columns that contain the ends of a link */
    bool named;                     /* their titles say so */
    bool has_comment_header;
    bool is_untitled;
    PeerLists peers;                /* if it has lists, each row is repeated for each of its peers */
    guint listed;                   /* the end with these lists */
} Reader;

static const char *end_of(const Reader *reader, guint row, guint end)
{
    if (reader->peers.lists && end == reader->listed) return reader->peers.lists->names->pdata[row];
    return sheet_cell(&reader->table, row, reader->ends[end]);
}

static bool is_text(const char *cell) { return !cell_is_missing(cell) && !cell_is_quantity(cell) && *cell != '{'; }

/* True if `name` is in one of two columns, in a row from `first` on. */
static bool occurs(const Sheet *table, guint first, guint a, guint b, const char *name)
{
    for (guint row = first; row < MIN(table->rows, SAMPLE); row++)
        if (strcmp(sheet_cell(table, row, a), name) == 0 || strcmp(sheet_cell(table, row, b), name) == 0) return true;
    return false;
}

static void note_first_link(Sheet *table)
{
    sheet_note(table, "the first line is read as a link from %s to %s; if it is a header, write source and target",
               sheet_cell(table, 0, 0), sheet_cell(table, 0, 1));
}

/* Decides whether a first row without known titles is a header. */
static bool is_header(Sheet *table)
{
    bool above_numbers = false;
    if (table->width > 2 && !*sheet_cell(table, 0, 0) && strcmp(sheet_cell(table, 0, 1), "0") == 0) return true;
    for (guint c = 0; c < table->width; c++) {
        const char *cell = sheet_cell(table, 0, c);
        if (cell_is_quantity(cell) || *cell == '{') return false;
        guint numbers = 0, rows = MIN(table->rows, SAMPLE);
        for (guint row = 1; row < rows && c < COLUMNS_MOST; row++)
            numbers += cell_is_quantity(sheet_cell(table, row, c));
        above_numbers |= is_text(cell) && numbers && (c > 1 || numbers + 1 == rows);
        if (c > 1 && numbers && *cell && cell_is_missing(cell)) return false;
    }
    const char *a = sheet_cell(table, 0, 0), *b = sheet_cell(table, 0, 1);
    if (above_numbers) return true;
    guint ends[2];
    bool titles = table->width > 2 && pair_ends_find(table, ends, true) == 0;
    if (!titles && (occurs(table, 1, 0, 1, a) || occurs(table, 1, 0, 1, b))) return false;
    if (table->width > 2) return table->rows < 2 || !occurs(table, 1, 2, 2, sheet_cell(table, 0, 2));
    g_autofree char *key = title_key(a, false);
    if (strcmp(key, "source") == 0 || strcmp(key, "from") == 0 || strcmp(key, "src") == 0) return true;

    if (title_means_peers(a) || title_means_peers(b)) return true;

    size_t stem = strlen(a) - 1;            /* such as "Knoten 1" and "Knoten 2" */
    if (table->rows > 2 && *a && stem > 2 && strlen(b) == stem + 1 && strncmp(a, b, stem) == 0 &&
        strchr("1Aa", a[stem]) && b[stem] == a[stem] + 1 && strncmp(a, sheet_cell(table, 1, 0), stem) != 0)
        return true;
    if (table->rows > 2) note_first_link(table);
    return false;
}

static void make_titles(Sheet *table)
{
    static const char *const defaults[] = { "source", "target", "weight" };
    table->titles = g_new0(char *, table->width + 1);
    for (guint c = 0; c < table->width; c++)
        table->titles[c] = c < G_N_ELEMENTS(defaults) ? g_strdup(defaults[c]) : g_strdup_printf("column%u", c + 1);
}

/* True if the column `second` has weights.  If its title leaves a doubt, as "value" and "stake_pool" do, it has none
 * if most of its numbers are nodes of the column `first`. */
static bool has_weights(const Sheet *table, guint first, guint second)
{
    const char *title = table->titles[second];
    bool whole = title_match(title, WEIGHT_TITLES) > TITLE_PART;
    if ((!whole && title_rank_weight(title) <= TITLE_PART) || !sheet_has_numbers(table, 0, second) ||
        title_match(title, "nodes|peers|users")) return false;
    if (whole && !title_match(title, "value")) return true;
    guint rows = MIN(table->rows, SAMPLE), nodes = 0;
    for (guint row = 0; row < rows; row++) nodes += occurs(table, 0, first, first, sheet_cell(table, row, second));
    return 2 * nodes < rows;
}

static bool take_chosen_ends(Reader *reader, const char *from, const char *to)
{
    static const SheetColumn wanted[] = { { "from", "from|source|src", false, NULL },
                                          { "to", "to|target|dst|destination", false, NULL } };
    Sheet *table = &reader->table;
    g_autofree char *source = table_source_text("table", "FILE", (const char *const[]){ "from", from, "to", to, NULL });
    table_source_parse(&table->source, source);
    if (!sheet_columns(table, wanted, G_N_ELEMENTS(wanted), reader->ends, reader->draft->error)) return false;
    reader->is_untitled = !table->titles;
    if (!table->titles) make_titles(table);

    reader->named = true;
    return reader->ends[0] != reader->ends[1] ||
           draft_fault(reader->draft, "'from' and 'to' are the same column; name two different ones");
}

static void note_ends(const Reader *reader)
{
    draft_note(reader->draft, "the columns %s and %s are read as the ends of a link",
               reader->table.titles[reader->ends[0]], reader->table.titles[reader->ends[1]]);
}

/* True if two columns have more than a second name for each row. */
static bool have_shared_nodes(const Sheet *table, guint a, guint b)
{
    g_autoptr(GHashTable) names = sheet_column_set(table, 0, a);
    for (guint row = 0; row < table->rows; row++) g_hash_table_add(names, (char *)sheet_cell(table, row, b));
    return g_hash_table_size(names) < 2 * (gsize)table->rows;
}

/* True for a number such as 59.9 or -3, which is hardly the name of a node. */
static bool is_coordinate(const char *cell)
{
    uint64_t id;
    Numeral numeral;
    return numeral_read(cell, &numeral) && !*numeral.rest && !cell_whole(cell, &id) && (numeral.mark || *cell == '-');
}

/* True if titles such as u and v, or node and peer, name both ends; then sets these.  Beside lists of peers, x and y
 * are a place, and start and end are times. */
static bool take_other_ends(Reader *reader, guint owners)
{
    const Sheet *table = &reader->table;
    if (reader->named)
        return !title_match(table->titles[reader->ends[0]], "x|start") &&
               !is_coordinate(sheet_cell(table, 0, reader->ends[0]));

    guint peer = sheet_find_title(table, SHEET_NONE, "peer");
    guint node = sheet_find_title(table, SHEET_NONE, "node");
    if (node == SHEET_NONE) node = owners;
    if (peer == SHEET_NONE || peer == node || !have_shared_nodes(table, node, peer)) return false;

    reader->ends[0] = MIN(node, peer);
    reader->ends[1] = MAX(node, peer);
    return true;
}

/* Chooses the ends of a table that has lists below titles such as node and peers.  Returns false for other tables. */
static bool take_ends_beside_peers(Reader *reader)
{
    Sheet *table = &reader->table;
    guint owners, column;
    reader->peers = peer_lists_find(table, &owners, &column);
    if (!reader->peers.lists) return false;

    /* Titles such as u and v are too weak to displace the first two columns. */
    bool are_first = owners == 0 && column == 1;
    if (!are_first && take_other_ends(reader, owners)) {
        peer_lists_clear(&reader->peers);
        sheet_note(table, "the lists of peers give no links; to use them, write table(FILE, from = %s, to = %s)",
                   table->titles[owners], table->titles[column]);
    } else {
        reader->listed = title_match(table->titles[owners], "target|to") <= TITLE_PART;
        reader->ends[reader->listed] = column;
        reader->ends[!reader->listed] = owners;
    }
    reader->named = reader->draft->evidence.has_lists = true;
    note_ends(reader);
    return true;
}

/* Takes the header, and finds the two columns with the ends of a link, by titles such as "source" and "target".
 * Without such titles, they are the first two columns, if all others have values. */
static bool find_ends(Reader *reader)
{
    const TableSource *source = reader->draft->source;
    if (source && source->keys->len)
        return take_chosen_ends(reader, table_source_value(source, "from"), table_source_value(source, "to"));

    Sheet *table = &reader->table;
    reader->has_comment_header = pair_ends_adopt_comment(table, false) || parents_adopt_comment(table);
    guint *ends = reader->ends, header = pair_ends_find(table, ends, false);
    bool has_usual_titles = header != SHEET_NONE;
    if (!has_usual_titles) header = parents_find_header(table, ends);
    bool sure = header != SHEET_NONE;
    if (!sure && table->width < 2)
        return sheet_fault(table, 0, SIM_ERROR_SYNTAX, reader->draft->error,
                           "1 column; write at least 'source,target'");
    bool is_below = !sure && peer_lists_find_header(table) == 1;
    bool start_end = !sure && table->width == 2 && pair_ends_find(table, ends, true) == 0 &&
                     strlen(sheet_cell(table, 0, 0)) > 2 && !strpbrk(sheet_cell(table, 0, 0), "12") &&
                     !occurs(table, 1, 0, 1, sheet_cell(table, 0, 0)) &&
                     !occurs(table, 1, 0, 1, sheet_cell(table, 0, 1));
    if (!sure && !is_below && !start_end && !is_header(table)) {
        ends[0] = 0, ends[1] = 1;
        reader->is_untitled = true;
        make_titles(table);
        guint titled[2];
        if (strlen(sheet_cell(table, 0, 0)) > 2 && pair_ends_find(table, titled, true) == 0) note_first_link(table);
        if (table->rows == table->width && table->width > 2)
            reader->draft->rival = "if the lines are the rows of a matrix, write format = matrix";
        if (table->width > 2 && strcmp(sheet_cell(table, 0, 0), "0") == 0 &&
            strcmp(sheet_cell(table, 0, 1), "1") == 0 && strcmp(sheet_cell(table, 0, 2), "2") == 0)
            sheet_note(table, "the first line is read as a link; if it is a header of pandas, remove it");
        return true;
    }
    reader->named = sure || pair_ends_find(table, ends, true) == 0;
    guint moved = sheet_take_header(table, sure ? header : is_below);
    ends[0] += moved, ends[1] += moved;
    if (!sure && take_ends_beside_peers(reader)) return true;
    if (sure && pair_ends_are_certain(table->titles[ends[0]], table->titles[ends[1]])) reader->draft->guessed = false;
    else if (sure && (!has_usual_titles || table->width > 3)) note_ends(reader);
    if (reader->named) return reader->named = sure, true;
    ends[0] = table->width > 2 && (!*table->titles[0] || sheet_is_index(table, 0));
    ends[1] = ends[0] + 1;
    if (table->width < 2 || !pair_ends_leave_only_values(table, ends)) {
        g_autofree char *names = g_strjoinv(", ", table->titles);
        return sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, reader->draft->error,
                           "the columns are %s; rename the two with the nodes of a link to source and target, or "
                           "write " CHOOSE_ENDS "; if each row is a node, write node-table = "
                           "table(FILE, name = COLUMN)", names);
    }
    if (has_weights(table, ends[0], ends[1]))
        return sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, reader->draft->error, "the column %s has weights, not "
                           "the ends of links; write 'weights = FILE', or use the titles source and target",
                           table->titles[ends[1]]);
    note_ends(reader);
    return true;
}

/* Fails if an end of the first link is a number such as 59.9.  Then the column probably contains coordinates, not
 * nodes. */
static bool check_ends(const Reader *reader)
{
    for (guint end = 0; end < 2 && reader->table.rows && !reader->named; end++) {
        const char *cell = end_of(reader, 0, end);
        if (!is_coordinate(cell)) continue;
        return sheet_fault(&reader->table, 0, SIM_ERROR_SYNTAX, reader->draft->error, "'%s' in column %u is not a node "
                           "id; rename the two columns with the nodes of a link to source and target", cell,
                           reader->ends[end] + 1);
    }
    return true;
}

/* A row can end early, but only where the first row has texts or nothing. */
static bool check_rows(const Reader *reader)
{
    const Sheet *table = &reader->table;
    guint least = MAX(reader->ends[0], reader->ends[1]) + 1;
    for (guint c = least; table->rows && c < table->width; c++)
        if (cell_is_quantity(sheet_cell(table, 0, c))) least = c + 1;
    for (guint row = 0; row < table->rows; row++) {
        if (!sheet_check_row(table, row, least, reader->draft->error)) return false;
        if (*end_of(reader, row, 0) && *end_of(reader, row, 1)) continue;

        sheet_fault(table, row, SIM_ERROR_SYNTAX, reader->draft->error,
                    "link %u has an end without a name; write both nodes", row + 1);
        error_append(reader->draft->error, reader->peers.lists ? NULL : reader->peers.note);
        return false;
    }
    return true;
}

/* Adds the links and the roots of a tree, unless one of their nodes is not a whole number. */
static bool add_numbered_links(const Reader *reader, const GPtrArray *roots)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(IdPair));
    for (guint row = 0; row < reader->table.rows; row++) {
        IdPair pair;
        if (!cell_whole(end_of(reader, row, 0), &pair.a) ||
            !cell_whole(end_of(reader, row, 1), &pair.b)) return false;
        g_array_append_val(pairs, pair);
    }
    for (guint i = 0; i < roots->len; i++) {
        uint64_t id;
        if (!cell_whole(roots->pdata[i], &id)) return false;
        g_array_append_vals(pairs, &(IdPair){ id, id }, 1);
    }

    links_number(reader->draft, pairs);
    reader->draft->links.count = reader->table.rows;    /* the other pairs only add the roots */
    return true;
}

/* The roots come first, because node 0 is the default source. */
static void add_named_links(const Reader *reader, const GPtrArray *roots)
{
    const Sheet *table = &reader->table;
    for (guint i = 0; i < roots->len; i++) {
        g_autofree char *tidy = name_tidy(roots->pdata[i]);
        draft_mention(reader->draft, tidy ? tidy : roots->pdata[i]);
    }
    for (guint row = 0; row < table->rows; row++)
        draft_typed_link(reader->draft, end_of(reader, row, 0), end_of(reader, row, 1));
}

/* Adds the column as numbers, if it has only numbers and missing values, and then sets *done. */
static bool add_numbers(Reader *reader, guint column, bool *done)
{
    Sheet *table = &reader->table;
    g_autoptr(GArray) values = g_array_sized_new(FALSE, FALSE, sizeof(double), table->rows);
    g_autoptr(GError) reason = NULL;
    bool some = false;
    bool (*is_missing)(const char *cell) =
        title_rank_latency(table->titles[column]) >= TITLE_LATENCY ? latency_is_missing : cell_is_missing;
    g_array_set_size(values, table->rows);
    for (guint row = 0; row < table->rows; row++) {
        double *value = &g_array_index(values, double, row);
        const char *rest = "";
        if (!sheet_numeral(table, row, column, value, &rest, reason ? NULL : &reason)) continue;
        if (isnan(*value) ? !is_missing(sheet_cell(table, row, column)) : *rest != '\0') return true;
        some = some || !isnan(*value);
    }
    if (reason) return g_propagate_error(reader->draft->error, g_steal_pointer(&reason)), false;
    if (some)
        g_array_append_vals(draft_column(reader->draft, table->titles[column])->values, values->data, values->len);
    *done = some;
    return true;
}

/* Sets a text of a link.  In a quantity such as "1,5 ms", the number gets a decimal point. */
static bool add_text(Reader *reader, guint row, guint column)
{
    Sheet *table = &reader->table;
    const char *cell = sheet_cell(table, row, column), *rest;
    double value;
    if (*cell == '{') {
        g_autofree char *copy = g_strdup(cell);
        reader->draft->text->line = sheet_row(table, row)->line;
        if (strchr(cell, ':') || cell[1] == '}') return link_read_dictionary(reader->draft, row, copy);
    }
    g_autofree char *plain = NULL;
    if (strpbrk(cell, ",.") && cell_is_quantity(cell) && sheet_numeral(table, row, column, &value, &rest, NULL)) {
        g_autofree char *number = format_number(value);
        if (strchr(cell, ',') || value != g_ascii_strtod(cell, NULL))
            plain = g_strchomp(g_strjoin(" ", number, rest, NULL));
    }
    if (*cell) draft_link_text(reader->draft, row, table->titles[column], plain ? plain : cell);
    return true;
}

/* Takes the marks in a column such as Gephi's `Type`.  Returns true if it has no other values. */
static bool add_directions(Reader *reader, guint column)
{
    const Sheet *table = &reader->table;
    const char *title = table->titles[column];
    guint two_way = 0;
    bool has_others = false;
    for (guint row = 0; row < table->rows; row++) {
        LinkWay way = link_way_of_mark(title, sheet_cell(table, row, column));
        if (way != WAY_OF_FILE) draft_link_way(reader->draft, row, way);
        two_way += way == WAY_BOTH;
        has_others |= way == WAY_OF_FILE && *sheet_cell(table, row, column);
    }
    if (two_way == table->rows) reader->draft->directed = false;
    return !has_others;
}

static bool add_attributes(Reader *reader)
{
    Sheet *table = &reader->table;
    if (table->width > COLUMNS_MOST)
        draft_note(reader->draft, "more than %d attributes; the others are ignored", COLUMNS_MOST);
    for (guint c = 0; c < MIN(table->width, COLUMNS_MOST); c++) {
        bool done = c == reader->ends[0] || c == reader->ends[1] || !*table->titles[c];
        for (guint before = 0; before < c && !done; before++) {
            done = strcmp(table->titles[before], table->titles[c]) == 0;
            if (done) sheet_note(table, "several columns are called '%s'; only the first is read", table->titles[c]);
        }
        bool has_only_directions = !done && add_directions(reader, c);
        if (has_only_directions && g_ascii_strcasecmp(table->titles[c], "type") == 0) continue;
        if (!done && !add_numbers(reader, c, &done)) return false;
        for (guint row = 0; !done && row < table->rows; row++)
            if (!add_text(reader, row, c)) return false;
    }
    return true;
}

/* Below a header behind #, the attributes also have the names that they would have without it, such as `weight`. */
static bool add_positional_names(Reader *reader)
{
    Sheet *table = &reader->table;
    if (!reader->has_comment_header || MAX(reader->ends[0], reader->ends[1]) > 1) return true;

    g_auto(GStrv) written = table->titles;
    make_titles(table);
    for (guint c = 0; c < MIN(table->width, COLUMNS_MOST); c++)
        if (g_strv_contains((const char *const *)written, table->titles[c])) *table->titles[c] = '\0';
    return add_attributes(reader);
}

/* Repeats each row once for each of its peers.  Appends the other ends to `nodes`, because a list can be empty. */
static bool expand_lists(Reader *reader, GPtrArray *nodes)
{
    Sheet *table = &reader->table;
    guint first = !title_means_peers(table->titles[reader->ends[0]]);
    for (guint i = 0; i < 2 && !reader->peers.lists; i++) {
        reader->listed = first ^ i;
        PeerLists peers = peer_lists_of_table(table, reader->ends[!reader->listed], reader->ends[reader->listed]);
        bool is_kept = peers.lists || !reader->peers.note;
        peer_lists_clear(is_kept ? &reader->peers : &peers);
        if (is_kept) reader->peers = peers;
    }
    if (reader->peers.note) draft_note(reader->draft, "%s", reader->peers.note);

    const CellLists *lists = reader->peers.lists;
    if (!lists) return true;
    reader->draft->evidence.has_lists = reader->peers.is_confirmed;
    if (lists->too_deep)
        return sheet_fault(table, lists->too_deep - 1, SIM_ERROR_RANGE, reader->draft->error, PEER_LISTS_TOO_DEEP);

    for (guint row = 0; row < table->rows; row++) {
        const char *owner = sheet_cell(table, row, reader->ends[!reader->listed]);
        if (*owner) g_ptr_array_add(nodes, (char *)owner);
    }
    sheet_repeat_rows(table, &g_array_index(lists->lengths, guint, 0));
    return true;
}

/* Like check_ends(), but says so if the table may be a log of measurements. */
static bool check_log_or_ends(const Reader *reader)
{
    LogEvidence *log = &reader->draft->evidence.log;
    if (!reader->named && !reader->peers.lists) *log = log_evidence(&reader->table, reader->ends);
    if (log->has_events) draft_note(reader->draft, "times are read as nodes, so the lines are probably no links");
    if (!log->is_possible) return check_ends(reader);

    g_autofree char *remedy = g_strdup_printf("if the lines are measurements, write latency = empirical(FILE%s) in "
                                              "[network]", log->choice);
    draft_note(reader->draft, "%s%s", log->is_likely ? "times are read as nodes; " : "", remedy);
    if (check_ends(reader)) return true;
    error_append(reader->draft->error, remedy);
    return false;
}

static bool read_links(Reader *reader)
{
    Draft *draft = reader->draft;
    Sheet *table = &reader->table;
    unsigned header = json_begins(draft->text->data) ? text_skip_titles(draft->text, pair_ends_are_among) : 0;
    if (header) draft_note(draft, TITLES_IGNORED, header);
    if (!sheet_read(table, draft->text, 2, draft->error) || !find_ends(reader) ||
        !sheet_check_filled(table, draft->error) || !pair_ends_check_row_names(table, reader->ends, draft->error))
        return false;

    g_autoptr(GPtrArray) roots = parents_take_roots(table, reader->ends);
    draft->short_row = owner_take(draft->owner, suspects_short_row(table, reader->ends[0], reader->ends[1]));
    g_autofree char *unread = reader->named || table->width < 3 ? NULL : suspects_unread_peers(table, reader->ends);
    if (unread) draft_note(draft, "%s", unread);
    if (!expand_lists(reader, roots) || !check_log_or_ends(reader) || !check_rows(reader)) return false;

    draft->directed = true;
    for (guint row = 0; row < table->rows; row++)
        draft_link_row(draft, row, sheet_row(table, row)->line);
    if (!add_numbered_links(reader, roots)) add_named_links(reader, roots);
    if (!add_attributes(reader) || !add_positional_names(reader)) return false;

    g_autofree char *ranges = reader->is_untitled ? sheet_ranges(table, reader->ends) : NULL;
    draft->has_untitled_values = ranges != NULL;
    if (ranges) draft_note(draft, "no header, and %s", ranges);
    if (table->has_decimal_commas) draft_note(draft, "numbers have decimal commas");
    if (table->notes->len) draft_note(draft, "%s", table->notes->str);
    return true;
}

bool format_csv(Draft *draft)
{
    Reader reader = { .draft = draft };
    bool ok = read_links(&reader);
    peer_lists_clear(&reader.peers);
    sheet_clear(&reader.table);
    return ok;
}
