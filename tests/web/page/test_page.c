/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "web/page/page.h"

#include <json-glib/json-glib.h>
#include <string.h>

#include "core/error.h"
#include "experiment/version.h"
#include "figure/plot_results.h"

static char *two[] = { "tree", "mesh", NULL }, *plain[] = { "{}", NULL };

static char *page_of(const Made *made, TableStyle format)
{
    g_autoptr(GError) error = NULL;
    char *text = page_report(&(PageOrder){ .results = made->directory, .format = format }, &error);
    g_assert_no_error(error);
    return text;
}

static void a_database(Made *made, gconstpointer unused)
{
    (void)unused;
    made_new(made, NULL);
    made_exec(made, "PRAGMA application_id = 1111576153; PRAGMA user_version = " G_STRINGIFY(BANYAN_SCHEMA) ";"
                    "INSERT INTO meta VALUES('seed', '7'), ('version', '0.1.0'), ('schema', '1'), ('stem', 'storms'),"
                    "('hash', 'abc'), ('title', 'Storms')");
    made_scenario(made, "# Who is\n# reached?\n#\n# Second thought.\n\n[scenario]\ntitle = Storms\n[overlay]\n"
                        "kind = ring\nnodes = 6\n# Forwards to\n# two neighbors.\n[variant mesh]\nprotocol.kind = flood\n");
    made_runs(made, two, plain);
}

static void it_has_all_sections(Made *made, gconstpointer unused)
{
    static const char *const parts[] = {
        "<title>Storms</title>", "<h1>Storms</h1>\n<p>Who is reached?</p>", "<a href=\"#section-results\">",
        "Second thought.", ">−20.0</td>", "nodes = 6", "<dd>abc</dd>",
        "banyan run storms.ini --seed 7 --replications ", "id=\"stage\"",
        "{\"name\":\"mesh\",\"about\":\"Forwards to two neighbors.\"}",
    };
    (void)unused;
    g_autofree char *text = page_of(made, TABLE_HTML);
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        g_test_message("%s", parts[i]);
        g_assert_nonnull(strstr(text, parts[i]));
    }
}

static void it_makes_no_requests(Made *made, gconstpointer unused)
{
    (void)unused;
    made_overlay(made, 0);
    g_autofree char *text = page_of(made, TABLE_HTML);
    g_assert_nonnull(strstr(text, "default-src 'none'"));
    g_assert_null(strstr(text, "src="));
    g_assert_null(strstr(text, "@import"));
    g_assert_false(g_regex_match_simple("href=.(?!data:,|#)", text, 0, 0));
}

static void other_formats_have_the_same_parts(Made *made, gconstpointer unused)
{
    (void)unused;
    g_autofree char *markdown = page_of(made, TABLE_MARKDOWN), *tex = page_of(made, TABLE_LATEX);
    g_assert_true(g_str_has_prefix(markdown, "# Storms\n\nWho is reached?\n\n## "));
    g_assert_nonnull(strstr(markdown, "](plots/summary.svg)"));
    g_assert_nonnull(strstr(markdown, "\nbanyan run storms.ini --seed 7 --replications "));
    g_assert_nonnull(strstr(tex, "\\section{Storms}\n\nWho is reached?\n\n\\subsection{"));
    g_assert_nonnull(strstr(tex, "\\includegraphics{\\banyandir plots/summary.pdf}}\n\\caption[{"));
}

static void texts_are_escaped(void)
{
    static const struct { const char *text, *html, *markdown, *latex; } rows[] = {
        { "<script>x</script>", "&lt;script&gt;x&lt;/script&gt;", "&lt;script\\>x&lt;/script\\>",
          "\\textless{}script\\textgreater{}x\\textless{}/script\\textgreater{}" },
        { "\"a\" & 'b'", "&quot;a&quot; &amp; &apos;b&apos;", "\"a\" &amp; 'b'",
          "{\\ttfamily\\symbol{34}}a{\\ttfamily\\symbol{34}} \\& 'b'" },
        { "\\input{x} $1$ 5 %", "\\input{x} $1$ 5 %", "\\\\input\\{x\\} \\$1\\$ 5 %",
          "\\textbackslash{}input\\{x\\} \\$1\\$ 5 \\%" },
        { "[a](b) `c` *d* #", "[a](b) `c` *d* #", "\\[a\\](b) \\`c\\` \\*d\\* \\#",
          "{}[a](b) \\textasciigrave{}c\\textasciigrave{} *d* \\#" },
        { "a\033[2Jb", "a?[2Jb", "a?\\[2Jb", "a?[2Jb" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *html = table_escape(rows[i].text, TABLE_HTML), *latex = table_escape(rows[i].text, TABLE_LATEX);
        g_autofree char *markdown = table_escape(rows[i].text, TABLE_MARKDOWN);
        g_assert_cmpstr(html, ==, rows[i].html);
        g_assert_cmpstr(markdown, ==, rows[i].markdown);
        g_assert_cmpstr(latex, ==, rows[i].latex);
    }
}

static void hostile_texts_stay_text(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "# </p><script>question</script>\n[scenario]\ntitle = </title><script>title</script>\n"
                        "[workload x]\nkind = </li><script>kind</script>\n");
    made_exec(made, "UPDATE meta SET value = '</title><script>title</script>' WHERE key = 'title'");
    made_exec(made, "UPDATE run SET variant = '</td><script>variant</script>' WHERE variant = 'mesh';"
                    "INSERT INTO event VALUES(0, 1, '</script><script>failure</script>', 'down', 1, NULL)");
    made_overlay(made, 0);
    made_exec(made, "UPDATE delivery SET workload = '</script><!--<script>alert(1)//'");
    g_autofree char *text = page_of(made, TABLE_HTML), *tex = page_of(made, TABLE_LATEX);
    guint scripts = 0;
    for (const char *at = text; (at = strstr(at, "<script")); at++) scripts++;
    g_assert_cmpuint(scripts, ==, 2);                               /* the data and the replay */
    g_assert_null(strstr(text, "<!--"));
    g_assert_nonnull(strstr(tex, "\\textless{}script\\textgreater{}question"));
}

/* The data of the page's figures. */
static JsonNode *data_of(const Made *made)
{
    static const char begin[] = "<script type=\"application/json\" id=\"data\">";
    g_autoptr(GError) error = NULL;
    g_autofree char *page = page_of(made, TABLE_HTML);
    const char *at = strstr(page, begin);
    g_assert_nonnull(at);
    g_autofree char *json = g_strndup(at + strlen(begin), (gsize)(strstr(at, "</script>") - at) - strlen(begin));
    JsonNode *root = json_from_string(json, &error);
    g_assert_no_error(error);
    return root;
}

/* The texts of a member of an object of the list `name`, "0,-1,-1"; free it. */
static char *list_of(JsonNode *data, const char *name, guint index, const char *member)
{
    JsonObject *object = json_array_get_object_element(json_object_get_array_member(json_node_get_object(data), name), index);
    g_autofree char *text = json_to_string(json_object_get_member(object, member), FALSE);
    text[strlen(text) - 1] = '\0';
    return g_strdup(text + 1);
}

/* Node 0 publishes again while node 1 is down, so that of the nodes 0-1-2-3, 1-4 and 0-5 only 5 is reached. */
static void a_spread_shows_the_database(Made *made, gconstpointer unused)
{
    static const struct { const char *list, *member, *expected; } rows[] = {
        { "worlds", "links", "0,1,0,5,1,2,1,4,2,3" }, { "spreads", "at", "0,-1,-1,-1,-1,100000" }, { "spreads", "by", "-1,-1,-1,-1,-1,0" },
        { "spreads", "down", "1" },                   { "spreads", "aside", "" },                  { "spreads", "cuts", "" },
    };
    (void)unused;
    made_overlay(made, 0);
    g_autoptr(JsonNode) data = data_of(made);
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *seen = list_of(data, rows[i].list, 0, rows[i].member);
        g_test_message("%s", rows[i].member);
        g_assert_cmpstr(seen, ==, rows[i].expected);
    }
}

static void equal_overlays_are_written_once(Made *made, gconstpointer unused)
{
    (void)unused;
    made_overlay(made, 0);
    made_overlay(made, 4);                                  /* the first run of the other variant */
    g_autoptr(JsonNode) data = data_of(made);
    JsonObject *object = json_node_get_object(data);
    g_assert_cmpuint(json_array_get_length(json_object_get_array_member(object, "worlds")), ==, 1);
    g_assert_cmpuint(json_array_get_length(json_object_get_array_member(object, "spreads")), ==, 2);
}

/* Anybody may have written the database. */
static void verdicts_of_expectations_are_shown(Made *made, gconstpointer unused)
{
    static const struct { const char *section, *expected; } rows[] = {
        { "[expect tree-holds]\nmetric = delivery_ratio\nof = tree\nop = ge\nvalue = 0.99\n",
          "<td class=\"r\">45.0</td><td>≥ 99</td><td>fails</td>" },
        { "[expect <script>]\nmetric = delivery_ratio\nop = within\nvalue = 0 .. 1\n", "<td>&lt;script&gt;</td>" },
        { "[expect odd]\nmetric = 7\nop = 4\nwhere = x\n", "<td>odd</td>" },
    };
    (void)unused;
    made_exec(made, "UPDATE metric SET value = 0.45 WHERE name = 'delivery_ratio'");
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        made_execf(made, "REPLACE INTO meta VALUES('scenario', '[variant tree]\n[variant mesh]\n%q')", rows[i].section);
        g_autofree char *text = page_of(made, TABLE_HTML);
        g_test_message("%s", rows[i].section);
        g_assert_nonnull(strstr(text, rows[i].expected));
        g_assert_true((g_strstr_len(text, strstr(text, "id=\"section-results") - text, "tree-holds") != NULL) == (i == 0));
    }
}

static void a_large_run_is_reduced(Made *made, gconstpointer unused)
{
    (void)unused;
    made_exec(made, "WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < 9000) "
                    "INSERT INTO node SELECT 0, i, NULL, NULL, NULL, NULL FROM n;"
                    "INSERT INTO link SELECT 0, node - 1, node, 1 FROM node WHERE node > 0;"
                    "INSERT INTO publication VALUES(0, 'news', 0, 0, 0, 1000);"
                    "INSERT INTO delivery(run, workload, publication, node, published_s, delivered_s, hops) SELECT 0, 'news', 0, node, 0, 0.5, 1 FROM node WHERE node > 0");
    g_autoptr(JsonNode) data = data_of(made);
    JsonObject *world = json_array_get_object_element(json_object_get_array_member(json_node_get_object(data), "worlds"), 0);
    g_assert_cmpint(json_object_get_int_member(world, "nodes"), ==, 4000);
    g_assert_cmpint(json_object_get_int_member(world, "of"), ==, 9000);
}

/* Anybody may have written a database: numbers that are no nodes, and times that are none, are left out. */
static void numbers_of_the_database_are_checked(Made *made, gconstpointer unused)
{
    (void)unused;
    made_overlay(made, 0);
    made_exec(made, "INSERT INTO link VALUES(0, -1, 2, 1), (0, 7, 1000000000000, 1), (0, 'x', 1, 1);"
                    "INSERT INTO event VALUES(0, 4, 'storm', 'down', 99, NULL), (0, 4, 'storm', 'cut', -5, 3);"
                    "INSERT INTO delivery(run, workload, publication, node, published_s, delivered_s, hops) VALUES(0, 'news', 1, 99, 5, 5.1, 1), (0, 'news', 1, -1, 5, 5.1, 1), (0, 'news', 1, 4, 5, 9e999, 1)");
    g_autoptr(JsonNode) data = data_of(made);
    g_autofree char *links = list_of(data, "worlds", 0, "links"), *at = list_of(data, "spreads", 0, "at");
    g_assert_cmpstr(links, ==, "0,1,0,5,1,2,1,4,2,3");
    g_assert_cmpstr(at, ==, "0,-1,-1,-1,-1,100000");
}

static void results_that_cannot_be_used_are_refused(Made *made, gconstpointer unused)
{
    (void)unused;
    g_autoptr(GError) error = NULL;
    g_autofree char *none = g_build_filename(made->directory, "none", NULL);
    g_assert_null((page_report(&(PageOrder){ .results = none, .format = TABLE_HTML }, &error)));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_FILE);
    g_clear_error(&error);
    made_exec(made, "DELETE FROM run; DELETE FROM metric");
    g_assert_null((page_report(&(PageOrder){ .results = made->directory, .format = TABLE_HTML }, &error)));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_RESULT);
}

#define CASE(name) g_test_add("/page/" #name, Made, NULL, a_database, name, made_free)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(it_has_all_sections);
    CASE(it_makes_no_requests);
    CASE(other_formats_have_the_same_parts);
    g_test_add_func("/page/texts_are_escaped", texts_are_escaped);
    CASE(hostile_texts_stay_text);
    CASE(a_spread_shows_the_database);
    CASE(equal_overlays_are_written_once);
    CASE(verdicts_of_expectations_are_shown);
    CASE(a_large_run_is_reduced);
    CASE(numbers_of_the_database_are_checked);
    CASE(results_that_cannot_be_used_are_refused);
    return g_test_run();
}
