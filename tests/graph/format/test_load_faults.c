/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Error messages for wrong files.  Incomplete files and changed bytes must not crash the readers. */
#include <math.h>

#include "graph/samples.h"
#include "graph/written.h"

#define BRITE "Topology: ( 2 Nodes, 1 Edges )\nModel (1 - RTWaxman): 2\nNodes: ( 2 )\n"
#define BRITE_NODES BRITE "0 1 2 1 1 -1 RT_NODE\n1 3 4 1 1 -1 RT_NODE\n"
#define ITM "GRAPH (#nodes #edges id):\n2 2 x\nVERTICES (index name u v):\n0 a 1 2\n"
#define REPETITA "NODES 2\nlabel x y\na 0 0\nb 1 1\n\nEDGES 1\nlabel src dest weight bw delay\n"
#define XML "<graphml>\n<key id='w' for='edge' attr.name='w' attr.type='double'/>\n<graph edgedefault='undirected'>\n"

/* `message`: starts with the line number; `code`: of SIM_ERROR. */
static const struct { TopologyFormat format; const char *text; int code; const char *message; } rows[] = {
    { FORMAT_EDGELIST, "0 1\n1 2\n2 1.5\n", SIM_ERROR_SYNTAX, "3: node id '1.5' is not a whole number" },
    { FORMAT_EDGELIST, "0 1\n\n# c\n-1 2\n", SIM_ERROR_SYNTAX, "4: node id '-1' is not a whole number" },
    { FORMAT_EDGELIST, "0 1\n1\n", SIM_ERROR_SYNTAX, "2: 1 field" },
    { FORMAT_EDGELIST, "0 1\n1 2 3\n", SIM_ERROR_SYNTAX, "2: this line has 3 fields, but the first link has 2" },
    { FORMAT_MATRIX, "a,b\n0,1,2\n1,0,2\n2,2,0\n", SIM_ERROR_SYNTAX, "2: 3 values, but only 2 column labels" },
    { FORMAT_EDGELIST, "0,1\n", SIM_ERROR_SYNTAX, "1: 1 field" },
    { FORMAT_EDGELIST, "0 1 nan\n", SIM_ERROR_SYNTAX, "1: weight 'nan' is not a finite number" },
    { FORMAT_EDGELIST, "0 1 0x10\n", SIM_ERROR_SYNTAX, "1: weight '0x10' is not a finite number" },
    { FORMAT_EDGELIST, "0 1 1e999\n", SIM_ERROR_SYNTAX, "1: weight '1e999' is not a finite number" },
    { FORMAT_EDGELIST, "0 18446744073709551616\n", SIM_ERROR_RANGE,
        "1: node id '18446744073709551616' is out of range" },
    { FORMAT_EDGELIST, "# nothing\n", SIM_ERROR_TOPOLOGY, "1: no nodes found" },
    { FORMAT_EDGELIST, "0 1\n\x81\xfe 2\n", SIM_ERROR_SYNTAX, "2: not UTF-8 text" },
    { FORMAT_JSON, "{\"a\": [\"b\"],\n \"b\": [\"c\"],\n \"a\": [\n\"c\"],\n \"b\": []}", SIM_ERROR_SYNTAX,
      "3: the key \"a\" is repeated" },
    { FORMAT_JSON, "[{\"source\": 0, \"target\": 1},\n {\"source\": 1, \"target\": 2, \"target\": 3}]", SIM_ERROR_SYNTAX,
      "2: the key \"target\" is repeated" },
    { FORMAT_ORBIS, "9\n1 2\n", SIM_ERROR_SYNTAX, "1: 1 fields" },
    { FORMAT_ORBIS, "9 9\n1 2\n3 4 5\n", SIM_ERROR_SYNTAX, "3: 3 fields" },
    { FORMAT_ORBIS, "9 9\n", SIM_ERROR_TOPOLOGY, "1: no nodes found" },
    { FORMAT_ROCKETFUEL, "a b 1\na <-> b 2\n", SIM_ERROR_SYNTAX, "2: 4 fields" },
    { FORMAT_ROCKETFUEL, "a b one\n", SIM_ERROR_SYNTAX, "1: weight 'one'" },
    { FORMAT_INET, "2\n", SIM_ERROR_SYNTAX, "1: 1 fields" },
    { FORMAT_INET, "2 1\n0 5 5\n", SIM_ERROR_SYNTAX,
      "2: nodes missing: the header declares 2, but the file has only 1" },
    { FORMAT_INET, "2 1\n0 5 5\n0 6 6\n0 1 3\n", SIM_ERROR_TOPOLOGY, "3: repeated node id 0" },
    { FORMAT_INET, "2 1\n0 5 5\n1 6 6\n0 2 3\n", SIM_ERROR_TOPOLOGY, "4: a link uses node 2, which" },
    { FORMAT_INET, "2 1\n0 5 5\n1 6 6\n0 1 3\n1 0 3\n", SIM_ERROR_SYNTAX, "5: more than 1 links; correct the number in the header" },
    { FORMAT_INET, "2 1\n0 5 5\nQ 1 6 6\n0 1 3\n", SIM_ERROR_SYNTAX, "3: 4 fields" },
    { FORMAT_INET, "2 2\n0 5 5\n1 6 6\n0 1 3\n", SIM_ERROR_SYNTAX,
      "4: links missing: the header declares 2, but the file has only 1" },
    { FORMAT_BRITE, "Topology: ( 2 Nodes )\n", SIM_ERROR_SYNTAX, "1: wrong header" },
    { FORMAT_BRITE, "Topology: ( 2 Nodes, 1 Edges )\nModel\n", SIM_ERROR_SYNTAX, "2: line 'Nodes: ( 2 )' missing" },
    { FORMAT_BRITE, "Topology: ( 2 Nodes, 1 Edges )\nNodes: ( 3 )\n", SIM_ERROR_SYNTAX,
        "2: the count is 3 here, but 2 in the first line" },
    { FORMAT_BRITE, BRITE "0 1 2\n", SIM_ERROR_SYNTAX, "4: 3 fields" },
    { FORMAT_BRITE, BRITE_NODES, SIM_ERROR_SYNTAX, "5: line 'Edges: ( COUNT )' missing" },
    { FORMAT_BRITE, BRITE_NODES "Edges: ( 2 )\n", SIM_ERROR_SYNTAX, "6: the count is 2 here, but 1 in the first" },
    { FORMAT_BRITE, BRITE_NODES "Edges: ( 1 )\n0 0 1 1 1 1 -1 -1 E_RT X\n", SIM_ERROR_SYNTAX, "7: unknown mark 'X'" },
    { FORMAT_BRITE, BRITE_NODES "Edges: ( 1 )\n0 0 5 1 1 1 -1 -1 E_RT U\n", SIM_ERROR_TOPOLOGY,
      "7: a link uses node 5" },
    { FORMAT_BRITE, BRITE_NODES "Edges: ( 1 )\n0 0 1 1 1 1 -1 -1 E_RT U\n\nmore\n",
      SIM_ERROR_SYNTAX, "9: more than 1 links" },
    { FORMAT_GT_ITM, "VERTICES\n", SIM_ERROR_SYNTAX, "1: wrong header" },
    { FORMAT_GT_ITM, "GRAPH (#nodes):\nVERTICES\n", SIM_ERROR_SYNTAX,
        "2: numbers of nodes and edges missing after GRAPH" },
    { FORMAT_GT_ITM, "GRAPH (#nodes):\n1 1\n0 a 1 1\n", SIM_ERROR_SYNTAX,
        "3: line 'VERTICES (index name …):' missing" },
    { FORMAT_GT_ITM, ITM, SIM_ERROR_SYNTAX, "4: line 'EDGES (from-node to-node …):' missing" },
    { FORMAT_GT_ITM, ITM "1 b\n", SIM_ERROR_SYNTAX, "5: 2 fields" },
    { FORMAT_GT_ITM, ITM "EDGES (from to):\n0 1 5\n", SIM_ERROR_TOPOLOGY, "6: a link uses node 1, which" },
    { FORMAT_GT_ITM, ITM "EDGES (from to):\n0 0\n", SIM_ERROR_SYNTAX, "6: 2 fields" },
    { FORMAT_REPETITA, "EDGES 1\n", SIM_ERROR_SYNTAX, "1: line 'NODES COUNT' missing" },
    { FORMAT_REPETITA, "NODES 2\na 0 0\n", SIM_ERROR_SYNTAX, "2: column names missing" },
    { FORMAT_REPETITA, "NODES 3\nlabel x y\na 0 0\nb 1 1\n\nEDGES 1\n", SIM_ERROR_SYNTAX, "6: 2 fields" },
    { FORMAT_REPETITA, REPETITA "l 0 2 1 1 1\n", SIM_ERROR_TOPOLOGY, "8: a link uses node 2, which" },
    { FORMAT_REPETITA, REPETITA "l 0 1 1 1\n", SIM_ERROR_SYNTAX, "8: 5 fields" },
    { FORMAT_REPETITA, REPETITA "l 0 1 1 1 -\n", SIM_ERROR_SYNTAX, "8: delay '-' is not a finite number" },
    { FORMAT_REPETITA, REPETITA, SIM_ERROR_SYNTAX, "7: links missing: the header declares 1, but the file has only 0" },
    { FORMAT_REPETITA, REPETITA "l 0 1 1 1 1\nl 1 0 1 1 1\n", SIM_ERROR_SYNTAX, "9: more than 1 links" },
    { FORMAT_LIGHTNING, "id,node1_id,capacity\n", SIM_ERROR_SYNTAX, "1: column 'node2_id' missing in the first line" },
    { FORMAT_LIGHTNING, "node1_id,node2_id,capacity\n1,2\n",
      SIM_ERROR_SYNTAX, "2: this line has 2 fields, but the first line has 3" },
    { FORMAT_LIGHTNING, "node1_id,node2_id,capacity\n1,2,3\n1,,3\n", SIM_ERROR_SYNTAX, "3: node id ''" },
    { FORMAT_LIGHTNING, "node1_id,node2_id,capacity\n1,2,many\n", SIM_ERROR_SYNTAX, "2: capacity 'many'" },
    { FORMAT_LIGHTNING, "node1_id,node2_id,capacity\n", SIM_ERROR_TOPOLOGY, "1: no nodes found" },
    { FORMAT_PAJEK, "1 2\n", SIM_ERROR_SYNTAX, "1: *Vertices missing" },
    { FORMAT_PAJEK, "*Vertices\n", SIM_ERROR_SYNTAX, "1: number of vertices missing" },
    { FORMAT_PAJEK, "*Vertices 2000000000\n", SIM_ERROR_SYNTAX,
      "1: the number of vertices is too large for this file" },
    { FORMAT_PAJEK, "*Arcslist\n1 2\n*Vertices 2\n", SIM_ERROR_SYNTAX, "1: *Vertices missing" },
    { FORMAT_PAJEK, "*Vertices 2\n*Vertices 2\n", SIM_ERROR_SYNTAX, "2: repeated *Vertices" },
    { FORMAT_PAJEK, "*Vertices 2\n1 \"a\"\n1 \"b\"\n", SIM_ERROR_TOPOLOGY, "3: repeated vertex 1" },
    { FORMAT_PAJEK, "*Vertices 2\n1 \"a\n", SIM_ERROR_SYNTAX, "2: closing quote missing" },
    { FORMAT_PAJEK, "*Vertices 2\n*Edges\n1 3\n", SIM_ERROR_TOPOLOGY, "3: vertex 3 is out of range" },
    { FORMAT_PAJEK, "*Vertices 2\n*Edges\n1\n", SIM_ERROR_SYNTAX, "3: wrong link" },
    { FORMAT_PAJEK, "*Vertices 2\n*Edges\n1 2 x\n", SIM_ERROR_SYNTAX, "3: weight 'x'" },
    { FORMAT_PAJEK, "*Vertices 2\n*Edge\n1 2\n", SIM_ERROR_SYNTAX, "2: unknown section '*Edge'" },
    { FORMAT_PAJEK, "*Vertices 2\n*Matrix\n0 1\n", SIM_ERROR_SYNTAX, "3: the matrix ends before its last row" },
    { FORMAT_PAJEK, "*Vertices 2\n*Matrix\n0 1\n*Arcs\n1 2\n", SIM_ERROR_SYNTAX, "4: the matrix ends before its last" },
    { FORMAT_PAJEK, "*Vertices 2\n*Matrix\n0 1 1\n", SIM_ERROR_SYNTAX, "3: 3 numbers in a row" },
    { FORMAT_GML, "graph [\n node [ id 1 ]\n node [ id 1 ]\n]\n", SIM_ERROR_TOPOLOGY, "3: repeated node id 1" },
    { FORMAT_GML, "graph [\n node [\n label \"a\"\n ]\n]\n", SIM_ERROR_SYNTAX, "2: a node without an id" },
    { FORMAT_GML, "graph [\n node [ id 1 ]\n edge [ source 1\n target 2 ]\n]\n",
      SIM_ERROR_TOPOLOGY, "3: a link uses node 2" },
    { FORMAT_GML, "graph [\n node [ id 1 ]\n edge [ source 1 ]\n]\n", SIM_ERROR_SYNTAX, "3: an edge without a target" },
    { FORMAT_GML, "graph [\n node [ id a ]\n node [ id \"a\" ]\n]\n", SIM_ERROR_TOPOLOGY, "3: repeated node id 'a'" },
    { FORMAT_GML, "graph [\n node [ id 1 id 2 ]\n]\n", SIM_ERROR_SYNTAX, "2: repeated key 'id'" },
    { FORMAT_GML, "graph [\n node [ id 1 label \"a\n ]\n]\n", SIM_ERROR_SYNTAX, "2: closing quote missing" },
    { FORMAT_GML, "graph [\n node [ id 1\n",
      SIM_ERROR_SYNTAX, "2: ']' missing for the list in line 2" },
    { FORMAT_GML, "graph [\n]\n]\n", SIM_ERROR_SYNTAX, "3: ']' is not a key" },
    { FORMAT_GML, "graph [\n directed 2\n]\n", SIM_ERROR_SYNTAX, "2: directed '2' is out of range" },
    { FORMAT_GML, "graph [\n node 1\n]\n", SIM_ERROR_SYNTAX, "2: 'node' without a list" },
    { FORMAT_GML, "graph [\n]\n", SIM_ERROR_TOPOLOGY, "2: no nodes found" },
    { FORMAT_GML, "Version 1\n", SIM_ERROR_SYNTAX, "1: no 'graph [" },
    { FORMAT_MATRIX_MARKET, "3 3 2\n1 2\n", SIM_ERROR_SYNTAX, "2: entries missing: the header declares 2" },
    { FORMAT_MATRIX_MARKET, "3 3 1\n0 2\n", SIM_ERROR_SYNTAX, "2: row 0 is out of range; count from 1" },
    { FORMAT_GRAPHML, XML "<node/>\n</graph></graphml>", SIM_ERROR_SYNTAX, "4: a node without an id" },
    { FORMAT_GRAPHML, XML "<node id='a'/>\n<node id='a'/></graph></graphml>",
      SIM_ERROR_TOPOLOGY, "5: repeated node id 'a'" },
    { FORMAT_GRAPHML, XML "<node id='a'/>\n<edge source='a' target='b'/></graph></graphml>", SIM_ERROR_TOPOLOGY,
      "5: a link uses node 'b'" },
    { FORMAT_GRAPHML, XML "<node id='a'/><edge source='a'/></graph></graphml>",
      SIM_ERROR_SYNTAX, "4: an edge without a t" },
    { FORMAT_GRAPHML, XML "<node id='a'/>\n<edge source='a' target='a'>\n<data key='w'>12.5 km</data></edge></graph>"
      "</graphml>", SIM_ERROR_SYNTAX, "6: value '12.5 km' of 'w' is not of the type double" },
    { FORMAT_GRAPHML, XML "<node id='a'><data key='w'>1</data></node></graph></graphml>", SIM_ERROR_SYNTAX,
      "4: key 'w' is not declared for nodes" },
    { FORMAT_GRAPHML, XML "<hyperedge/></graph></graphml>", SIM_ERROR_SYNTAX, "4: hyperedges are not supported" },
    { FORMAT_GRAPHML, XML "<node id='a'>\n</graph></graphml>", SIM_ERROR_SYNTAX, "5: invalid XML" },
    { FORMAT_GRAPHML, XML "<node id='a'/>\n", SIM_ERROR_SYNTAX, "4: invalid XML" },
    { FORMAT_GRAPHML, "<graphml><key id='w' attr.name='a'/>\n<key id='w' attr.name='b'/></graphml>", SIM_ERROR_SYNTAX,
      "2: repeated key 'w'" },
    { FORMAT_GRAPHML, "<graphml xmlns='http://other.example/'>\n</graphml>", SIM_ERROR_SYNTAX,
        "1: unknown namespace 'http://other.example/'" },
    { FORMAT_GRAPHML, "<graphml>\n</graphml>", SIM_ERROR_SYNTAX, "1: no <graph> found" },
    { FORMAT_GRAPHML, "<svg>\n</svg>", SIM_ERROR_SYNTAX, "1: <svg> instead of <graphml>" },
};

static void wrong_files_are_refused_with_their_line(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *expected = g_strconcat("/x:", rows[i].message, NULL);
        g_test_message("%s", rows[i].message);
        g_assert_null(written_load(rows[i].text, -1, rows[i].format, &error));
        g_assert_nonnull(error);
        if (!strstr(error->message, expected)) g_test_message("but: %s", error->message);
        g_assert_nonnull(strstr(error->message, expected));
        g_assert_error(error, SIM_ERROR, rows[i].code);
    }
}

static void binary_files_are_refused(void)
{
    static const struct { const char *data; gssize size; int code; const char *message; } files[] = {
        { "", 0, SIM_ERROR_FILE, "the file is empty" },
        { " \r\n\n", 4, SIM_ERROR_FILE, "the file is empty" },
        { "\xef\xbb\xbf", 3, SIM_ERROR_FILE, "the file is empty" },
        { "0 1\n1 \0002\n", 8, SIM_ERROR_SYNTAX, "/x:2: not UTF-8 text" },
        { "\x1f\x8b\x08 broken", 10, SIM_ERROR_FILE, ": damaged or incomplete" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++)
        for (int format = 0; format < FORMATS; format++) {
            g_autoptr(GError) error = NULL;
            g_assert_null(written_load(files[i].data, files[i].size, (TopologyFormat)format, &error));
            g_assert_error(error, SIM_ERROR, files[i].code);
            g_assert_nonnull(strstr(error->message, files[i].message));
        }
    g_autoptr(GError) missing = NULL, directory = NULL;
    g_assert_null(topology_load("/nonexistent/x", FORMAT_GML, &missing));
    g_assert_error(missing, SIM_ERROR, SIM_ERROR_FILE);
    g_assert_null(topology_load("topologies", FORMAT_GML, &directory));
    g_assert_error(directory, SIM_ERROR, SIM_ERROR_FILE);
    g_assert_nonnull(strstr(directory->message, "a directory"));
}

static void lightning_channels_need_known_nodes(void)
{
    char *directory = written_directory();
    g_autofree char *nodes = g_build_filename(directory, "nodes_x.csv", NULL);
    g_autofree char *channels = g_build_filename(directory, "channels_x.csv", NULL);
    g_autoptr(GError) unknown = NULL, repeated = NULL;
    written_file(channels, "node1_id,node2_id,capacity\n5,3,1\n5,9,1\n", -1);
    written_file(nodes, "id\n5\n3\n", -1);
    g_assert_null(topology_load(channels, FORMAT_LIGHTNING, &unknown));
    g_assert_nonnull(strstr(unknown->message, "channels_x.csv:3: a link uses node 9"));
    written_file(nodes, "id\n5\n3\n5\n", -1);
    g_assert_null(topology_load(channels, FORMAT_LIGHTNING, &repeated));
    g_assert_nonnull(strstr(repeated->message, "nodes_x.csv:4: repeated node id 5"));
    written_away(directory);
}

/* Loads any bytes: the result is a valid topology, or an error with a message. */
static void load_anything(const char *data, gsize size, TopologyFormat format)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Topology) topology = written_load(data, (gssize)size, format, &error);
    if (!topology) {
        g_assert_nonnull(error);
        g_assert_cmpuint(strlen(error->message), >, 0);
        return;
    }
    g_assert_no_error(error);
    const LinksFound *found = &topology->found;
    g_assert_cmpuint(found->links, ==,
                     found->loops + found->parallel + found->opposite + graph_links(topology->graph));
}

static void no_cut_brings_a_reader_down(gconstpointer data)
{
    size_t s = GPOINTER_TO_SIZE(data), step = g_test_slow() ? 1 : 7;
    g_autofree char *text = NULL;
    gsize size;
    g_assert_true(g_file_get_contents(samples[s].path, &text, &size, NULL));
    for (gsize cut = 0; cut < size; cut += step) load_anything(text, cut, samples[s].format);
}

/* Changes one byte at a time: all of them, or some. */
static void no_changed_byte_brings_a_reader_down(gconstpointer data)
{
    static const char others[] = { '\0', ' ', '\n', '"', '<', '9', '-', '\xff', ']', '&', 'e' };
    size_t s = GPOINTER_TO_SIZE(data), step = g_test_slow() ? 1 : 31;
    g_autofree char *text = NULL;
    gsize size;
    g_assert_true(g_file_get_contents(samples[s].path, &text, &size, NULL));
    for (gsize i = 0; i < size; i++)
        for (size_t o = i * 5 % step; o < sizeof others; o += step) {
            char old = text[i];
            text[i] = others[o];
            load_anything(text, size, samples[s].format);
            text[i] = old;
        }
}

static void wrong_latencies_are_refused(void)
{
    static const struct { const char *text, *attribute, *unit; int code; const char *message; } wrong[] = {
        { "0 1 5\n", "wieght", "ms", SIM_ERROR_UNKNOWN, "unknown column 'wieght'; did you mean 'weight'?" },
        { "0 1\n", "weight", "ms", SIM_ERROR_UNKNOWN, "the links have no columns" },
        { "0 1 5\n", "weight", "m", SIM_ERROR_SYNTAX, "unknown unit 'm'" },
        { "0 1 5\n", "weight", NULL, SIM_ERROR_RANGE, "has a weight without a unit" },
        { "0 7 -5\n", "weight", "us", SIM_ERROR_RANGE,
          "from node 0 (0) to node 1 (7) has weight -5, which is out of range" },
        { "0 1 1e308\n", "weight", "s", SIM_ERROR_RANGE, "has weight 1e+308, which is out of range" },
        { "0 1 1e300\n", "weight", "ms", SIM_ERROR_RANGE, "has weight 1e+300, which is out of range" },
        { "0 1 5\n", "great-circle", NULL, SIM_ERROR_TOPOLOGY, "no longitudes and latitudes found" },
    };
    double ns[2];
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        g_autoptr(Topology) topology = written_good(wrong[i].text, FORMAT_EDGELIST);
        g_autoptr(GError) error = NULL;
        g_assert_false(topology_latencies(topology, wrong[i].attribute, wrong[i].unit, ns, &error));
        g_test_message("%s", error->message);
        g_assert_error(error, SIM_ERROR, wrong[i].code);
        g_assert_nonnull(strstr(error->message, wrong[i].message));
    }
}

static void latencies_can_be_texts_with_units(void)
{
    static const struct { const char *value, *unit; double ns; const char *message; } texts[] = {
        { "\"1.5 ms\"", NULL, 1.5e6, NULL },      { "\"100us\"", "s", 1e5, NULL },
        { "\"0 ms\"", NULL, 0, NULL },            { "\"7\"", "us", 7e3, NULL },
        { "\"7\"", NULL, 0, "without a unit" },   { "\"-1 ms\"", NULL, 0, "is out of range" },
        { "\"1 parsec\"", "ms", 0, "unknown unit 'parsec'" },
        { "\"\"", "ms", 0, "has no latency" },    { "NAN", "ms", 0, "has no latency" },
        { "INF", "ms", 0, "has latency inf" },    { "\"nan\"", "ms", 0, "has no latency" },
        { "\"1e300 ms\"", "ms", 0, "has latency 1e300 ms, which is out of range" },
        { "3", "km", 15000, NULL },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autofree char *text = g_strdup_printf("graph [ node [ id 1 label \"a\" ] node [ id 2 label \"b\" ]\n"
                                                "edge [ source 1 target 2 latency %s ] ]", texts[i].value);
        g_autoptr(Topology) topology = written_good(text, FORMAT_GML);
        g_autoptr(GError) error = NULL;
        double ns[2];
        bool ok = topology_latencies(topology, "latency", texts[i].unit, ns, &error);
        g_test_message("%s: %s", texts[i].value, ok ? "read" : error->message);
        g_assert_true(ok == !texts[i].message);
        if (ok) g_assert_cmpfloat_with_epsilon(ns[1], texts[i].ns, 1e-6);
        else g_assert_nonnull(strstr(error->message, texts[i].message));
        if (!ok) g_assert_nonnull(strstr(error->message, "from node 0 (a) to node 1 (b)"));
    }
}

#define CASE(name) g_test_add_func("/load/faults/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(wrong_files_are_refused_with_their_line);
    CASE(binary_files_are_refused);
    CASE(lightning_channels_need_known_nodes);
    CASE(wrong_latencies_are_refused);
    CASE(latencies_can_be_texts_with_units);
    for (size_t s = 0; s < G_N_ELEMENTS(samples); s++) {
        const char *name = topology_format_name(samples[s].format);
        g_autofree char *cut = g_strdup_printf("/load/faults/no_cut_brings_a_reader_down/%s", name);
        g_autofree char *byte = g_strdup_printf("/load/faults/no_changed_byte_brings_a_reader_down/%s", name);
        g_test_add_data_func(cut, GSIZE_TO_POINTER(s), no_cut_brings_a_reader_down);
        g_test_add_data_func(byte, GSIZE_TO_POINTER(s), no_changed_byte_brings_a_reader_down);
    }
    return g_test_run();
}
