/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Detection of the format of a file from its name and its first lines. */
#include <string.h>

#include "core/csv.h"
#include "dataset/latencies.h"
#include "graph/format/load.h"

#define BIT(format) (1u << (format))

static const struct { const char *suffix; unsigned formats; } suffixes[] = {
    { ".graphml", BIT(FORMAT_GRAPHML) }, { ".gml", BIT(FORMAT_GML) }, { ".edgelist", BIT(FORMAT_EDGELIST) },
    { ".edges", BIT(FORMAT_EDGELIST) }, { ".net", BIT(FORMAT_PAJEK) }, { ".paj", BIT(FORMAT_PAJEK) },
    { ".brite", BIT(FORMAT_BRITE) }, { ".inet", BIT(FORMAT_INET) }, { ".rocketfuel", BIT(FORMAT_ROCKETFUEL) },
    { ".orbis", BIT(FORMAT_ORBIS) }, { ".alt", BIT(FORMAT_GT_ITM) }, { ".graph", BIT(FORMAT_REPETITA) },
    { ".json", BIT(FORMAT_JSON) }, { ".cyjs", BIT(FORMAT_JSON) }, { ".gexf", BIT(FORMAT_GEXF) },
    { ".dot", BIT(FORMAT_DOT) }, { ".gv", BIT(FORMAT_DOT) }, { ".sif", BIT(FORMAT_SIF) },
    { ".matrix", BIT(FORMAT_MATRIX) }, { ".tsv", BIT(FORMAT_CSV) | BIT(FORMAT_MATRIX) },
    { ".csv", BIT(FORMAT_CSV) | BIT(FORMAT_MATRIX) | BIT(FORMAT_LIGHTNING) },
};

static unsigned fits_name(const char *path)
{
    g_autofree char *name = g_ascii_strdown(path, -1);
    if (g_str_has_suffix(name, ".gz")) name[strlen(name) - 3] = '\0';
    for (size_t i = 0; i < G_N_ELEMENTS(suffixes); i++)
        if (g_str_has_suffix(name, suffixes[i].suffix)) return suffixes[i].formats;
    return 0;
}

/* Detects the format from a typical word near the start of the file.  Returns the bit of this format, or 0. */
static unsigned fits_opening(const char *data)
{
    static const struct { const char *word; TopologyFormat format; } words[] = {
        { "<graphml", FORMAT_GRAPHML }, { "<gexf", FORMAT_GEXF }, { "*vertices", FORMAT_PAJEK },
        { "*network", FORMAT_PAJEK }, { "Topology: (", FORMAT_BRITE }, { "GRAPH (", FORMAT_GT_ITM },
        { "NODES ", FORMAT_REPETITA }, { "?SNDlib", FORMAT_SNDLIB }, { "{", FORMAT_JSON }, { "digraph", FORMAT_DOT },
        { "strict ", FORMAT_DOT },
    };
    const char *start = data + strspn(data, " \t\r\n");
    if (g_str_has_prefix(start, "<?xml") || g_str_has_prefix(start, "<!--"))
        for (size_t i = 0; i < 2; i++)
            if (strstr(start, words[i].word)) return BIT(words[i].format);
    if (*start == '<' && strstr(start, "<networkStructure")) return BIT(FORMAT_SNDLIB);
    if (*start == '[' && start[1 + strspn(start + 1, " \t\r\n")] == '{') return BIT(FORMAT_JSON);
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        size_t length = strlen(words[i].word);
        bool pajek = words[i].format == FORMAT_PAJEK;
        if ((pajek ? g_ascii_strncasecmp : strncmp)(start, words[i].word, length) == 0) return BIT(words[i].format);
    }
    if (g_strstr_len(start, (gssize)strcspn(start, "\n"), "node1_id,node2_id")) return BIT(FORMAT_LIGHTNING);
    for (const char *p = start; (p = strstr(p, "graph")); p++) {
        if (p > data && !g_ascii_isspace(p[-1])) continue;
        const char *after = p + 5 + strspn(p + 5, " \t\r\n");
        if (*after == '[') return BIT(FORMAT_GML);
        if (p == start && after[strcspn(after, "{\n")] == '{') return BIT(FORMAT_DOT);
    }
    return 0;
}

/* Properties of a file that has one link per line, with blanks between the fields. */
typedef struct {
    unsigned first;             /* number of fields in the first line */
    unsigned least, most;       /* lowest and highest number of fields per line; ignores a first line with two fields */
    bool comments, marks, header_whole;
    bool names;                 /* true if the first field of at least one line is not a whole number */
    bool other_ids;             /* true if the first or second field of at least one line is not a whole number */
    bool decimals;              /* true if the first or second field of at least one line is a number such as 1.5 */
    bool attributes;            /* true if at least one line has the form "a b {…}" */
    bool arrows;                /* true if at least one line has the form "a -> b" */
    bool titles;                /* true if the first line has column names */
    bool weights;               /* true if all lines have two nodes and a number, such as "a b 5" */
    bool counts;                /* true if the first line states how many links follow */
} Shape;

static bool is_whole(const char *field)
{
    return *field && strspn(field, "0123456789") == strlen(field);
}

static bool is_decimal(const char *field)
{
    double value;
    return field && !is_whole(field) && text_is_number(field, &value);
}

static bool has_titles(char *const *fields, unsigned count)
{
    static const char *const names[] = { "source", "from", "src", "node1", "fromnodeid", NULL };
    double value;
    g_autofree char *first = g_ascii_strdown(fields[0], -1);
    return g_strv_contains(names, first) ||
           (count == 3 && !text_is_number(fields[2], &value) && !strpbrk(fields[1], "<>-"));
}

static void add_line(Shape *shape, char *line, bool first)
{
    char *fields[4] = { NULL }, *braces = strchr(line, '{');
    double value;
    if (braces) *braces = '\0';
    unsigned count = text_fields(line, fields, 4);
    bool whole = count >= 2 && is_whole(fields[0]) && is_whole(fields[1]);
    bool mark = count == 4 && (strcmp(fields[0], "R") == 0 || strcmp(fields[0], "N") == 0);
    if (first) {
        shape->first = count;
        shape->header_whole = whole;
        shape->titles = count > 1 && has_titles(fields, count);
    }
    if (!first || count != 2) {
        shape->least = MIN(shape->least, count);
        shape->most = MAX(shape->most, count);
    }
    shape->weights = (first || shape->weights) && count == 3 && text_is_number(fields[2], &value) &&
                     !g_str_has_suffix(fields[0], ",");
    shape->decimals = shape->decimals || is_decimal(fields[0]) || is_decimal(fields[1]);
    shape->attributes = shape->attributes || braces;
    shape->arrows = shape->arrows || (count >= 3 && strpbrk(fields[1], "<>") && !strpbrk(fields[1], "0123456789"));
    shape->marks = shape->marks || mark;
    shape->names = shape->names || (count && !is_whole(fields[0]) && !mark);
    shape->other_ids = shape->other_ids || (!whole && !mark);
}

static Shape shape_of(Text *text)
{
    enum { LINES = 200 };
    Shape shape = { .least = UINT_MAX };
    uint64_t links = G_MAXUINT64;
    unsigned lines = 0;
    for (char *line; (line = text_filled_line(text)); ) {
        if (strchr("#%", line[strspn(line, " \t")])) {
            shape.comments = shape.comments || lines < LINES;
            continue;
        }
        const char *second = line + strspn(line, " \t");
        second += strcspn(second, " \t");
        if (!lines) parse_count(second, &links, NULL);
        if (lines < LINES) add_line(&shape, line, !lines);
        lines++;
    }
    shape.counts = shape.first == 2 && links + 1 == lines && lines > 2;
    return shape;
}

static unsigned fits_shape(const Shape *shape)
{
    const unsigned edgelist = BIT(FORMAT_EDGELIST);
    if (shape->titles) return BIT(FORMAT_CSV);
    if (shape->attributes || shape->arrows) return edgelist;
    if (shape->decimals && !shape->marks && (shape->first != 2 || shape->least == 2)) return 0;
    if (shape->first == 2 && shape->header_whole && (shape->marks || (shape->least == 3 && shape->most == 3)))
        return shape->names ? 0 : shape->counts ? edgelist : BIT(FORMAT_INET);
    if (shape->first == 3 && shape->least == 3 && shape->most == 3)
        return shape->other_ids ? BIT(FORMAT_ROCKETFUEL) : edgelist;
    if (shape->first != 2 || (shape->least != UINT_MAX && (shape->least != 2 || shape->most != 2))) return 0;
    return edgelist | (shape->comments || shape->counts || shape->other_ids ? 0 : BIT(FORMAT_ORBIS));
}

/* Returns the set of formats that the content of the file allows, with one bit per format.  `name` is the set of
 * formats that the file name allows. */
static unsigned fits_content(Text *text, unsigned name)
{
    unsigned fits = fits_opening(text->data);
    if (fits || *text->data == '<') return fits;
    Text copy = *text;
    g_auto(Csv) table = { 0 };
    csv_start(&table, &copy);
    bool matrix = latencies_is_matrix(text), blanks = table.separator == ' ' || table.separator == '\t';
    Shape shape = shape_of(text);
    bool commas = table.separator == ',' && (shape.weights || (shape.attributes && shape.first == 2));
    if (matrix && (shape.titles || !blanks)) return BIT(FORMAT_MATRIX);
    if (!blanks && !commas) return BIT(FORMAT_CSV);
    fits = fits_shape(&shape) | (matrix ? BIT(FORMAT_MATRIX) : 0);
    if (table.separator == '\t' && shape.names && !matrix) fits = BIT(FORMAT_CSV);
    /* The content does not identify a SIF file, and does not always tell CSV from an edge list.  So also allow these
     * formats if the file name suggests them. */
    return fits | (name & BIT(FORMAT_SIF)) | (fits && !matrix ? name & (BIT(FORMAT_CSV) | BIT(FORMAT_EDGELIST)) : 0);
}

static char *names_of(unsigned fits)
{
    GString *names = g_string_new(NULL);
    for (int f = 0; f < FORMATS; f++)
        if (fits & BIT(f)) g_string_append_printf(names, "%s%s", names->len ? " or " : "", topology_format_name(f));
    return g_string_free(names, FALSE);
}

static bool undecided(const char *path, unsigned name, unsigned content, GError **error)
{
    g_autofree char *by_name = names_of(name), *by_content = names_of(content), *shown = error_text(path);
    if (name && content)
        return error_set(error, SIM_ERROR_UNKNOWN, "%s: the file name suggests %s, but the content looks like %s; "
                         "add format=NAME", shown, by_name, by_content);
    if (content)
        return error_set(error, SIM_ERROR_UNKNOWN, "%s: the format can be %s; add format=NAME", shown, by_content);
    return error_set(error, SIM_ERROR_UNKNOWN,
                     "%s: unknown format; export the graph as GraphML or as CSV with the columns source and target",
                     shown);
}

bool topology_guess(const char *path, TopologyFormat *format, char **reason, GError **error)
{
    g_auto(Text) text = { 0 };
    if (!text_open(&text, path, error)) return false;
    unsigned name = fits_name(path), content = fits_content(&text, name);
    unsigned both = name ? name & content : content;
    if (!both || (both & (both - 1))) return undecided(path, name, content, error);
    *format = (TopologyFormat)g_bit_nth_lsf(both, -1);
    *reason = g_strdup_printf("read as %s, by its %s", topology_format_name(*format),
                              name ? "name and content" : "content");
    return true;
}
