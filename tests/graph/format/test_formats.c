/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Files as other programs write them: each is detected, and has the expected nodes and links. */
#include <string.h>

#include "graph/written.h"
#include "graph/format/json_reader.h"

/* "format: node node; a-b attribute=value …; …" with all links of the file. */
static char *summary(const char *name, const char *text, gssize size)
{
    char *directory = written_directory();
    g_autofree char *path = g_build_filename(directory, name, NULL), *reason = NULL;
    g_autoptr(GError) error = NULL;
    TopologyFormat format;
    written_file(path, text, size);
    g_autoptr(Topology) topology =
        topology_guess(path, &format, &reason, &error) ? topology_load(path, format, &error) : NULL;
    written_away(directory);
    if (!topology) return g_strdup(strstr(error->message, name));
    GString *out = g_string_new(topology_format_name(format));
    for (NodeId v = 0; v < topology->nodes; v++) {
        g_autofree char *number = g_strdup_printf("%u", v);
        g_string_append_printf(out, "%s%s", v ? " " : ": ", topology->names ? topology->names[v] : number);
        if (topology->x) g_string_append_printf(out, "@%g,%g", topology->x[v], topology->y[v]);
    }
    for (NodeId v = 0; v < topology->nodes; v++)
        for (uint32_t i = topology->graph->first[v]; i < topology->graph->first[v + 1]; i++) {
            if (topology->graph->links[i].to < v) continue;
            g_string_append_printf(out, "; %u-%u", v, topology->graph->links[i].to);
            for (guint c = 0; c < topology->columns->len; c++) {
                const LinkColumn *column = topology->columns->pdata[c];
                if (column->values) g_string_append_printf(out, " %s=%g", column->name, column->values[i]);
                else if (column->texts[i]) g_string_append_printf(out, " %s=%s", column->name, column->texts[i]);
            }
        }
    return g_string_free(out, FALSE);
}

typedef struct { const char *name, *text, *summary; } Row;

static void compare(const Row *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        g_autofree char *seen = summary(rows[i].name, rows[i].text, -1);
        g_assert_cmpstr(seen, ==, rows[i].summary);
    }
}

static void tables_of_links_are_read(void)
{
    static const Row rows[] = {
        /* pandas, with and without its index */
        { "a.csv", "source,target,weight\na,b,5\nb,c,6.5\n", "csv: a b c; 0-1 weight=5; 1-2 weight=6.5" },
        { "a.csv", ",source,target,rtt\n0,a,b,5\n1,b,c,6\n", "csv: a b c; 0-1 rtt=5; 1-2 rtt=6" },
        /* Excel with German settings */
        { "a.csv", "Von;Nach;Latenz\r\nKöln;\"Bonn; Süd\";1,5\r\nKöln;Ulm;2\r\n",
          "csv: Köln Bonn; Süd Ulm; 0-1 Latenz=1.5; 0-2 Latenz=2" },
        { "a.csv", "a,b,kind\na,c,red\n", "csv: a c; 0-1 kind=red" },
        { "a.csv", "a,b,red\nb,c,red\n", "csv: a b c; 0-1 weight=red; 1-2 weight=red" },
        /* Gephi */
        { "a.csv", "Source,Target,Type,Id,Label,timeset,Weight\n2,1,Undirected,0,,,3.0\n1,0,Undirected,1,,,4.0\n",
          "csv: 0 1 2; 0-1 Id=1 Weight=4; 1-2 Id=0 Weight=3" },
        /* R: write.table() with row names, and write.csv() */
        { "a.txt", "\"from\" \"to\" \"ms\"\n\"1\" \"a\" \"b\" 5\n\"2\" \"b\" \"c d\" 6\n",
            "csv: a b c d; 0-1 ms=5; 1-2 ms=6" },
        { "a.csv", "\"\",\"from\",\"to\",\"ms\"\n\"1\",\"a\",\"b\",5\n", "csv: a b; 0-1 ms=5" },
        { "a.txt", "from to weight\n0 1 5\n1 2 6\n", "csv: 0 1 2; 0-1 weight=5; 1-2 weight=6" },
        { "a.tsv", "a\tb c\nb c\td\n", "csv: a b c d; 0-1; 1-2" },
        /* No nodes: coordinates, and columns without known names */
        { "a.csv", "Oslo,59.9,10.7\nRome,41.9,12.5\n",
          "a.csv:1: '59.9' in column 2 is not a node id; rename the two columns with the nodes of a link to source "
          "and target" },
        { "a.csv", "p,q,r,s\n1,2,3,4\n",
          "a.csv:1: the columns are p, q, r, s; rename the two with the nodes of a link to source and target, "
          "or write table(FILE, from = COLUMN, to = COLUMN); if each row is a node, write node-table = "
          "table(FILE, name = COLUMN)" },
        { "a.csv", "a,b,1.5\nb,\"c\",\"2,5\"\n",
            "a.csv:2: this number has a decimal comma, but line 1 has a decimal point; use the same character in the "
            "whole file" },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

static void lists_of_links_are_read(void)
{
    static const Row rows[] = {
        /* NetworkX: write_edgelist(), and write_weighted_edgelist() with names */
        { "a.txt", "0 1 {'weight': 5, 'delay': '3 ms'}\n1 2 {}\n",
            "edgelist: 0 1 2; 0-1 weight=5 delay=3 ms; 1-2 weight=nan" },
        { "a.edgelist", "a b 5\nb c 6\n", "edgelist: a b c; 0-1 weight=5; 1-2 weight=6" },
        { "a.txt", "1 <-> 2\n1 <-> 3\n", "edgelist: 1 2 3; 0-1; 0-2" },
        { "a.txt", "a -> b 5\nb -> c 6\n", "edgelist: a b c; 0-1 weight=5; 1-2 weight=6" },
        /* A first line with the numbers of nodes and links, which could be a link */
        { "a.txt", "3 3\n0 1 7\n0 2 8\n1 2 9\n", "edgelist: 0 1 2; 0-1 weight=7; 0-2 weight=8; 1-2 weight=9" },
        { "a.edgelist", "4 3\n0 1\n0 2\n1 2\n", "edgelist: 0 1 2 3 4; 0-1; 0-2; 1-2; 3-4" },
        { "a.adjlist", "2 1\n1 {'w': 4}\n1 0\n7 0\n", "adjlist: 1 2 7; 0-1 w=4" },
        { "a.mtx", "%%MatrixMarket matrix array real symmetric\n3 3\n0\n5\n0\n0\n6\n0\n",
          "matrix-market: 1 2 3; 0-1 weight=5; 1-2 weight=6" },
        { "a.edges", "% KONECT\n1 2 5 100\n2 3 6 200\n",
          "csv: 1 2 3; 0-1 weight=5 column4=100; 1-2 weight=6 column4=200" },
        { "a.sif", "1 pp 2\n1 pp 3 4\n", "sif: 1 2 3 4; 0-1 relation=pp; 0-2 relation=pp; 0-3 relation=pp" },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

static void adjacency_matrices_are_read(void)
{
    static const Row rows[] = {
        { "a.csv", "0,1,0\n1,0,2\n0,2,0\n", "matrix: 0 1 2; 0-1 weight=1; 1-2 weight=2" },
        { "a.csv", ",a,b\na,0.0,1.0\nb,1.0,0.0\n", "matrix: a b; 0-1 weight=1" },                  /* pandas */
        { "a.txt", "\"a\" \"b\" \"c\"\n\"a\" 0 1 0\n\"b\" 1 0 0\n\"c\" 0 0 0\n", "matrix: a b c; 0-1 weight=1" },
              /* R */
        { "a.csv", ",0,1,2\n0,0,4,0\n1,4,0,5\n2,0,5,0\n", "matrix: 0 1 2; 0-1 weight=4; 1-2 weight=5" },
        { "a.csv", "a;b;c\n0;1,5;0\n1,5;0;0\n0;0;0\n", "matrix: a b c; 0-1 weight=1.5" },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

#define XML "<?xml version='1.0' encoding='utf-8'?>\n"
#define GRAPHML XML "<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\">"

static void graphml_gexf_and_sndlib_are_read(void)
{
    static const Row rows[] = {
        /* NetworkX: booleans, and an attribute with whole and decimal numbers */
        { "a.graphml", GRAPHML "<key id='d1' for='edge' attr.name='t' attr.type='long'/><key id='d0' for='edge' "
          "attr.name='t' attr.type='double'/><key id='d2' for='node' attr.name='up' attr.type='boolean'/><graph "
          "edgedefault='undirected'><node id='a'><data key='d2'>True</data></node><node id='b'/><node id='c'/><edge "
          "source='a' target='b'><data key='d0'>5.2</data></edge><edge source='b' target='c'><data key='d1'>4</data>"
          "</edge></graph></graphml>",
          "graphml: a b c; 0-1 t=5.2; 1-2 t=4" },
        { "a.graphml", GRAPHML "<key id='l' for='all' attr.name='latency' attr.type='double'/><graph "
          "edgedefault='undirected'><node id='a'/><node id='b'/><edge source='a' target='b'><data key='l'>5</data>"
          "</edge></graph></graphml>",
          "graphml: a b; 0-1 latency=5" },
        { "a.graphml", GRAPHML "<graph><node id='g'><graph><node id='a'/><node id='b'/><edge source='a' target='b'/>"
          "</graph></node></graph></graphml>", "graphml: a b; 0-1" },
        /* yEd */
        { "a.graphml", GRAPHML "<key id='d6' for='node' yfiles.type='nodegraphics'/><key id='d9' for='edge' "
          "yfiles.type='edgegraphics'/><graph edgedefault='directed'><node id='n0'><data key='d6'><y:ShapeNode>"
          "<y:Geometry x='1.5' y='2'/><y:NodeLabel>Oslo<y:LabelModel/></y:NodeLabel></y:ShapeNode></data></node><node "
              "id='n1'>"
          "<data key='d6'><y:ShapeNode><y:Geometry x='3' "
              "y='4'/><y:NodeLabel>Riga</y:NodeLabel></y:ShapeNode></data></node>"
          "<edge source='n0' target='n1'><data key='d9'><y:PolyLineEdge><y:EdgeLabel>5 "
              "ms</y:EdgeLabel></y:PolyLineEdge></data>"
          "</edge></graph></graphml>", "graphml: Oslo@1.5,2 Riga@3,4; 0-1 label=5 ms" },
        /* Gephi */
        { "a.gexf", XML "<gexf xmlns='http://gexf.net/1.3' version='1.3'><graph defaultedgetype='directed'>"
          "<attributes class='edge'><attribute id='0' title='delay' type='double'/></attributes><nodes><node id='0' "
          "label='x'><viz:position x='1' y='-2.5'/></node><node id='1' label='y'><viz:position x='3' y='4'/></node>"
          "</nodes><edges><edge id='0' source='0' target='1' weight='2.0'><attvalues><attvalue for='0' value='7'/>"
          "</attvalues></edge></edges></graph></gexf>", "gexf: x@1,-2.5 y@3,4; 0-1 delay=7 weight=2" },
        { "a.txt", "?SNDlib native format; type: network; version: 1.0\n# network x\nNODES (\n  A ( 18.6 54.2 )\n  B "
          "( 19 50 )\n)\nLINKS (\n  L1 ( A B ) 1.00 0.00 3.00 0.00 ( 155.00 133.00 )\n)\nDEMANDS (\n  D ( A B ) 1 1 "
          "UNLIMITED\n)\n",
          "sndlib: A@18.6,54.2 B@19,50; 0-1 capacity=1 capacity_cost=0 routing_cost=3 setup_cost=0" },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

static void json_dot_and_gml_are_read(void)
{
    static const Row rows[] = {
        /* NetworkX 2 and 3.4, D3 with positions, Cytoscape */
        { "a.json", "{\"directed\": false, \"multigraph\": false, \"graph\": {}, \"nodes\": [{\"pos\": [0.5, 1], "
          "\"id\": 0}, {\"pos\": [2, 3], \"id\": 1}], \"links\": [{\"delay\": 2.5, \"source\": 0, \"target\": 1}]}",
          "json: 0@0.5,1 1@2,3; 0-1 delay=2.5" },
        { "a.txt", "{\"nodes\": [{\"id\": \"a\"}, {\"id\": [1, 2]}], \"edges\": [{\"source\": [1, 2], \"target\": "
            "\"a\"}]}",
          "json: a [1,2]; 0-1" },
        { "a.json", "{\"nodes\": [{\"name\": \"a\"}, {\"name\": \"b\"}], \"links\": [{\"source\": 1, \"target\": 0}]}",
          "json: a b; 0-1" },
        { "a.cyjs", "{\"elements\": {\"nodes\": [{\"data\": {\"id\": \"a\"}}, {\"data\": {\"id\": \"b\"}}], \"edges\": "
          "[{\"data\": {\"id\": \"e\", \"source\": \"a\", \"target\": \"b\", \"w\": 3}}]}}", "json: a b; 0-1 w=3" },
        { "a.json", "[\n {\"source\": \"a\", \"target\": \"b\", \"ms\": 5}]", "json: a b; 0-1 ms=5" },      /* pandas */
        { "a.json", "{\"nodes\": [{\"id\": 1, \"label\": \"x\"}, {\"id\": 2}], \"edges\": [{\"from\": 2, \"to\": 1}]}",
          "json: x 2; 0-1" },                                                                               /* vis.js */
        { "a.json", "{\"nodes\": [{\"id\": \"a\"}, {\"id\": \"b\"}], \"adjacency\": [[{\"ms\": 5, \"id\": \"b\"}], "
                    "[{\"id\": \"a\"}]]}",
          "json: a b; 0-1 ms=5" },
        { "a.json", "{\"nodes\": [{\"id\": \"a\"}]}", "a.json:1: no list 'links' or 'edges' found; " JSON_SHAPES },
        { "a.dot", "graph \"x y\" {\n  rankdir=LR; node [shape=box] edge [ms=1]\n  // a comment\n  a [label=\"A "
          "\\\"1\\\"\", pos=\"1,2!\"];\n  a -- b -- {c; d} [ms=5]\n  subgraph cluster_0 { b -- e:n }\n}\n",
          "dot: A \"1\"@1,2 b@nan,nan c@nan,nan d@nan,nan e@nan,nan; 0-1 ms=5; 1-2 ms=5; 1-3 ms=5; 1-4 ms=1" },
        { "a.gv", "// x\nDiGraph\n{ Edge [w=3] {a a} -> b }", "dot: a b; 0-1 w=3" },
        { "a.json", "{\"a\": {\"b\": {\"w\": 2}}, \"b\": {}}", "json: a b; 0-1 w=2" },
        { "a.json", "{\"edges\": [[1, 2, 5], [2, 3, 6]]}", "json: 1 2 3; 0-1 weight=5; 1-2 weight=6" },
        { "a.gv", "digraph { a -> b; b -> a [w=2] }", "dot: a b; 0-1 w=nan" },
        /* GML with entities, and coordinates as a list as from NetworkX */
        { "a.gml", "graph [ node [ id 0 label \"Z&#252;rich &auml;&amp;&x;\" pos 1.5 pos 2 ] node [ id 7 label \"b\" "
          "]\nedge [ source 0 target 7 d \"5 ms\" ] ]", "gml: Zürich ä&&x;@1.5,2 b@nan,nan; 0-1 d=5 ms" },
        { "a.gml", "graph [ node [ id 0 lat 50 long 8 ] node [ id 1 lat 51 long 9 ] ]", "gml: 0@8,50 1@9,51" },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

/* Each attribute would need memory for every link. */
static void many_attributes_are_limited(void)
{
    GString *text = g_string_new("graph [ node [ id 0 ] node [ id 1 ]\n");
    for (int i = 0; i < 2000; i++) g_string_append_printf(text, "edge [ source 0 target 1 a%d 5 ]\n", i);
    g_autoptr(Topology) topology = written_good(g_string_append(text, "]")->str, FORMAT_GML);
    g_assert_cmpuint(topology->columns->len, ==, 500);
    g_assert_nonnull(strstr(topology->notes->str, "more than 500 attributes; the others are ignored"));
    g_string_free(text, TRUE);
}

/* Thousands of open brackets must not use up the stack. */
static void rare_forms_are_read(void)
{
    static const Row rows[] = {
        /* A place needs both coordinates. */
        { "a.dot", "graph { a [x=1, y=2]; b [x=3]; c [y=4]; a -- b -- c }",
          "dot: a@1,2 b@nan,nan c@nan,nan; 0-1; 1-2" },
        { "a.dot", "graph { a /* b */--/**/ c /*/ d */ }", "dot: a c; 0-1" },
        { "a.csv", "source,target,data\na,b,{'delay': 5}\nb,c,{}\n", "csv: a b c; 0-1 delay=5; 1-2 delay=nan" },
        /* Below a comment, a column also has the name of its position, if the ends come first. */
        { "a.csv", "# source,target,delay_us\na,b,5\n", "csv: a b; 0-1 delay_us=5 weight=5" },
        { "a.csv", "# delay,source,target,loss\n5,a,b,1\n", "csv: a b; 0-1 delay=5 loss=1" },
        /* The names are not alike, but one neighbor is also a key. */
        { "a.json", "{\"web\": [\"db\", \"cache\"], \"db\": [\"disk\"]}", "json: web db cache disk; 0-1; 0-2; 1-3" },
        /* A map of routers begins with a number. */
        { "a.txt", "@ann -> @bob # (lab) mail\n@bob -> @eve\n", "edgelist: @ann @bob @eve; 0-1; 1-2" },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

static void deep_nesting_is_refused(void)
{
    static const struct { const char *repeat; TopologyFormat format; const char *message; } rows[] = {
        { "[", FORMAT_JSON, "nested brackets" }, { "graph [ ", FORMAT_GML, "nested lists" }, { "{", FORMAT_DOT, "" },
        { "graph { {", FORMAT_DOT, "" }, { "<a>", FORMAT_GRAPHML, "invalid XML" }, { "\"a\"+", FORMAT_DOT, "" },
        { "[']',", FORMAT_JSON, "" }, { "[/*]*/", FORMAT_JSON, "" }, { "{\"a\":", FORMAT_JSON, "nested brackets" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        GString *text = g_string_new(rows[i].format == FORMAT_DOT ? "graph {" : NULL);
        for (int n = 0; n < 200000; n++) g_string_append(text, rows[i].repeat);
        g_autoptr(GError) error = NULL;
        g_assert_null(written_load(text->str, (gssize)text->len, rows[i].format, &error));
        g_assert_nonnull(strstr(error->message, rows[i].message));
        g_string_free(text, TRUE);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/formats/" #name, name)
    CASE(tables_of_links_are_read);
    CASE(lists_of_links_are_read);
    CASE(adjacency_matrices_are_read);
    CASE(graphml_gexf_and_sndlib_are_read);
    CASE(json_dot_and_gml_are_read);
    CASE(rare_forms_are_read);
    CASE(many_attributes_are_limited);
    CASE(deep_nesting_is_refused);
    return g_test_run();
}
