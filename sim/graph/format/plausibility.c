/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plausibility checks after a graph is read, for all formats.  They detect a file that was probably misinterpreted. */
#include <math.h>

#include "core/each.h"
#include "core/spelling.h"
#include "core/table/sheet.h"
#include "dataset/suspects.h"
#include "graph/format/draft.h"

enum { MIN_LINES = 4 }; /* in a shorter file, values too often equal node ids by chance */
enum { SAMPLE = 1000 }; /* links */

static size_t degree_of(const Draft *draft, NodeId node)
{
    size_t count = 0;
    for (size_t i = 0; i < draft->links.count; i++)
        count += draft->links.a[i] == node || draft->links.b[i] == node;
    return count;
}

/* Returns the one of these words that is a node, but never the second end of a link; else NULL. */
static const char *find_row_type(const Draft *draft, const char *const *words)
{
    for (; *words; words++) {
        guint found = GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_name, *words));
        size_t link = 0;
        while (found && link < draft->links.count && draft->links.b[link] != found - 1)
            link++;
        if (found && link == draft->links.count)
            return *words;
    }
    return NULL;
}

/* Returns a note if the rows begin with their types, as in NODE,1,north and EDGE,1,2; else NULL.  Free it.  "edge" alone can
 * name a server. */
static char *row_types_note(const Draft *draft)
{
    static const char *const of_nodes[] = { "NODE", "Node", "node", "VERTEX", "Vertex", "vertex", NULL };
    static const char *const of_links[] = { "EDGE", "Edge", "edge", "LINK", "Link", "link", NULL };
    const char *node = draft->typed ? find_row_type(draft, of_nodes) : NULL;
    const char *link = node ? find_row_type(draft, of_links) : NULL;
    if (!node || (!link && degree_of(draft, GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_name, node)) - 1) < 2))
        return NULL;

    g_autofree char *words = g_strjoin("', '", node, link, NULL);
    return g_strdup_printf(SUSPECTS_OPENING "'%s'; if such a word gives the type of a row, " ONE_LINK_PER_LINE, words);
}

/* Only ids are checked, because a label can be any text. */
static void note_suspects(Draft *draft)
{
    guint count = g_hash_table_size(draft->by_name) ? draft->names->len : 0;
    g_autofree char *note = row_types_note(draft);
    if (!note)
        note = suspects_note((char *const *)draft->names->pdata, count, draft->short_row,
                             ONE_LINK_PER_LINE ", and begin other lines with #");

    draft->has_suspects = note != NULL;
    if (note)
        g_string_prepend(g_string_prepend_c(draft->notes, '\n'), note);
}

static bool check_arrows(Draft *draft)
{
    for (NodeId v = 0; draft->typed && draft->guessed && v < MIN(draft->names->len, 2); v++) {
        const char *name = draft->names->pdata[v];
        if (link_is_arrow(name) && degree_of(draft, v) == draft->links.count) {
            draft->text->line = 1;
            return draft_fault(draft, "'%s' would be a node of each link; write one link per line, as 'a b' or 'a,b'",
                               name);
        }
    }
    return true;
}

/* In JSON, DOT or XML, an id is exact, so two spellings stay two nodes.  draft_finish() checks typed names. */
static void check_exact_ids(Draft *draft)
{
    if (draft->typed || !g_hash_table_size(draft->by_name))
        return;

    g_autofree char *note = names_similar_note((char *const *)draft->names->pdata, draft->names->len);
    if (note)
        draft_note(draft, "%s", note);
}

static void check_zeros(Draft *draft)
{
    FOR_POINTERS (const DraftColumn, column, draft->columns) {
        if (g_ascii_strcasecmp(column->name, "weight") != 0)
            continue;

        guint zeros = 0, count = column->values ? column->values->len : column->texts->len;
        for (guint i = 0; i < count; i++) {
            double value = column->values ? g_array_index(column->values, double, i) : NAN;
            if (!column->values && column->texts->pdata[i])
                (void)text_is_number(column->texts->pdata[i], &value);
            zeros += value == 0 && draft->links.a[i] != draft->links.b[i];
        }

        if (zeros)
            draft_note(draft, "%u link%s the weight 0; if this means no link, remove %s", zeros,
                       zeros == 1 ? " has" : "s have", zeros == 1 ? "it" : "them");
    }
}

/* Returns a value of a link as the id of a node would be written; NULL if it is missing.  Free it. */
static char *value_text(const DraftColumn *column, guint link)
{
    if (!column->values)
        return link < column->texts->len ? g_strdup(column->texts->pdata[link]) : NULL;
    double value = g_array_index(column->values, double, link);
    return isnan(value) ? NULL : g_strdup_printf("%.17g", value);
}

/* The cells of a line are the two ends of its link, and then its values.  Free the result. */
static char *cell_text(const Draft *draft, guint link, guint cell)
{
    if (cell >= 2)
        return value_text(draft->columns->pdata[cell - 2], link);
    return draft_id_text(draft, cell ? draft->links.b[link] : draft->links.a[link]);
}

/* True if the lines form an adjacency list: cell `own` is unique to each line, and every other cell names the node of
 * another line. */
static bool lists_neighbors(const Draft *draft, guint own)
{
    g_autoptr(GHashTable) lines = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint link = 0; link < draft->links.count; link++) {
        char *node = cell_text(draft, link, own);
        if (!node || !g_hash_table_insert(lines, node, GUINT_TO_POINTER(link + 1)))
            return false;
    }

    for (guint link = 0; link < draft->links.count; link++)
        for (guint cell = 0; cell < 2 + draft->columns->len; cell++) {
            g_autofree char *node = cell == own ? NULL : cell_text(draft, link, cell);
            guint line = node ? GPOINTER_TO_UINT(g_hash_table_lookup(lines, node)) : 0;
            if (node && (!line || line == link + 1))
                return false;
        }
    return true;
}

/* True if most values in the first column of links are names of nodes.  Unlike numbers, these do not match by chance. */
static bool has_nodes_as_values(const Draft *draft)
{
    const DraftColumn *column = draft->columns->pdata[0];
    guint values = 0;
    guint nodes = 0;
    for (guint link = 0; !column->values && link < MIN(column->texts->len, SAMPLE); link++) {
        const char *text = column->texts->pdata[link];
        values += text && *text;
        nodes += text && !cell_is_quantity(text) && g_hash_table_contains(draft->by_name, text);
    }
    return 2 * nodes > values && !draft->evidence.has_lists;
}

/* Detects an adjacency list that was misread as links with values.  Records the alternative in draft->rival, and fails
 * if the title of the first value column also suggests nodes. */
static bool check_columns(Draft *draft)
{
    if (!draft->guessed || !draft->columns->len || draft->links.count < MIN_LINES)
        return true;

    bool unused = lists_neighbors(draft, 2);
    if (!unused && !lists_neighbors(draft, 0) && !has_nodes_as_values(draft))
        return true;

    draft->rival = "the values of the links are nodes, too; if each line has a node and its neighbors, write "
                   "format = adjlist, and begin a header with #";
    const char *title = ((const DraftColumn *)draft->columns->pdata[0])->name;
    bool of_nodes = title_match(title, NAME_TITLES) > TITLE_PART && title_match(title, "id") < TITLE_WHOLE;
    if (!unused || !of_nodes)
        return true;

    draft->text->line = 1;
    return draft_fault(draft,
                       "the column '%s' has the nodes, but would be no end of a link; if each line has a node "
                       "and its neighbors, write format = adjlist and begin the header with #; else write format = csv",
                       title);
}

bool draft_check_sense(Draft *draft)
{
    note_suspects(draft);
    check_exact_ids(draft);
    check_zeros(draft);
    return check_arrows(draft) && check_columns(draft);
}
