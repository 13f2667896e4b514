/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "core/text.h"
#include "files.h"
#include "fixture.h"

/* A matrix network from a file with these bytes; `rest`: the arguments after the file. */
static Fixture *matrix_of(const char *bytes, const char *rest, char **plain_faults)
{
    char *path = file_write("m.txt", bytes, -1);
    g_autofree char *text = g_strdup_printf("matrix(%s, %s)", path, rest);
    Fixture *f = fixture_read(text);
    if (plain_faults) *plain_faults = file_plain(f->faults, path);
    file_remove(path);
    return f;
}

static Fixture *built(const char *bytes, const char *rest, uint32_t nodes)
{
    Fixture *f = matrix_of(bytes, rest, NULL);
    fixture_build(f, nodes, 1, PLACEMENT_IN_ORDER);
    return f;
}

/* The same three places in all formats. */
static void the_form_of_a_file_is_detected(void)
{
    static const struct { const char *what, *bytes, *rest; } rows[] = {
        { "TAB", "0\t10\t20\n30\t0\t40\n50\t60\t0\n", "ms, one-way" },
        { "comma", "0,10,20\n30,0,40\n50,60,0\n", "ms, one-way" },
        { "comma and blanks", "0, 10, 20\n30, 0, 40\n50, 60, 0\n", "ms, one-way" },
        { "semicolon", "0;10;20\n30;0;40\n50;60;0\n", "ms, one-way" },
        { "blanks", "0 10 20\n  30 0   40\n50 60 0\n", "ms, one-way" },
        { "CR LF", "0,10,20\r\n30,0,40\r\n50,60,0\r\n", "ms, one-way" },
        { "no final newline", "0,10,20\n30,0,40\n50,60,0", "ms, one-way" },
        { "byte order mark", "\xef\xbb\xbf" "0,10,20\n30,0,40\n50,60,0\n", "ms, one-way" },
        { "comments and empty lines", "# delays\n\n0,10,20\n30,0,40\n\n# end\n50,60,0\n\n", "ms, one-way" },
        { "seconds", "0,.01,.02\n.03,0,.04\n5e-2,.06,0\n", "s, one-way" },
        { "microseconds", "0,10000,20000\n30000,0,40000\n50000,60000,0\n", "us, one-way" },
        { "nanoseconds", "0,1e7,2e7\n3e7,0,4e7\n5e7,6e7,0\n", "ns, one-way" },
        { "round trips count half, once", "0,20,40\n60,0,80\n100,120,0\n", "ms, rtt" },
        { "i,j value", "0,1 10\n0,2 20\n1,0 30\n1,2 40\n2,0 50\n2,1 60\n", "ms, one-way" },
        { "i,j TAB value, ids with holes, any order",
            "7,3000000000\t40\n7,5\t30\n5,7\t10\n3000000000,5\t50\n3000000000,7\t60\n"
          "5,3000000000\t20\n", "ms, one-way" },
        { "three columns need no names", "a,b,ms\nx,y,10\nx,z,20\ny,x,30\ny,z,40\nz,x,50\nz,y,60\n", "ms, one-way" },
        { "named columns", "n,to,avg,from\n1,y,10,x\n1,z,20,x\n1,x,30,y\n2,z,40,y\n2,x,50,z\n2,y,60,z\n",
          "ms, one-way, from, to, avg" },
        { "quoted fields", "\"fr\"\"om\",\"to, really\",avg\n\"x, 1\",y,10\n\"x, 1\",z,20\ny,\"x, 1\",30\ny,z,40\n"
          "z,\"x, 1\",50\nz,y,60\n", "ms, one-way" },
        { "labels, as from cloud ping tables and pandas", "from,eu,us,ap\neu,0,10,20\nus,30,0,40\nap,50,60,0\n",
            "ms, one-way" },
        { "labels, as from R", "\"a\" \"b\" \"c\"\n\"a\" 0 10 20\n\"b\" 30 0 40\n\"c\" 50 60 0\n", "ms, one-way" },
        { "labels that are numbers", ",0,1,2\n0,0.0,10.0,20.0\n1,30.0,0.0,40.0\n2,50.0,60.0,0.0\n", "ms, one-way" },
        { "column labels only", "a,b,c\n0,10,20\n30,0,40\n50,60,0\n", "ms, one-way" },
        { "decimal commas", ";a;b;c\na;0;0,01;0,02\nb;0,03;0;0,04\nc;0,05;0,06;0\n", "s, one-way" },
        { "a list without names", "0 1 10\n0 2 20\n1 0 30\n1 2 40\n2 0 50\n2 1 60\n", "ms, one-way" },
        { "names, but no column names", "x,y,10\nx,z,20\ny,x,30\ny,z,40\nz,x,50\nz,y,60\n", "ms, one-way" },
        { "row labels only", "x,0,10,20\ny,30,0,40\nz,50,60,0\n", "ms, one-way" },
        { "King for p2psim", "topology E2EGraph\nfailure_model NullFailureModel\n\nnode 1\nnode 2\nnode 3\n1,2 "
          "20000\n1,3 40000\n2,1 60000\n2,3 80000\n3,1 100000\n3,2 120000\n", "us, rtt" },
        { "a place called NA", "a;b;c\nNA;B;10\nNA;C;20\nB;NA;30\nB;C;40\nC;NA;50\nC;B;60\n", "ms, one-way" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("%s", rows[i].what);
        Fixture *f = built(rows[i].bytes, rows[i].rest, 3);
        g_assert_cmpuint(f->variant->places(f->config), ==, 3);
        for (NodeId a = 0, tens = 1; a < 3; a++)
            for (NodeId b = 0; b < 3; b++)
                if (a != b) g_assert_cmpint(fixture_latency(f, a, b), ==, tens++ * 10 * SIM_MS);
        fixture_free(f);
    }
}

static void gzip_files_are_read(void)
{
    /* printf '0 10\n20 0\n' | gzip -n */
    static const guint8 packed[] = { 0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, 0x33, 0x50, 0x30, 0x34, 0xe0, 0x32, 0x32,
                                     0x50, 0x30, 0xe0, 2, 0, 0x70, 0x37, 0x03, 0x65, 10, 0, 0, 0 };
    char *path = file_write("m.gz", (const char *)packed, sizeof packed);
    g_autofree char *text = g_strdup_printf("matrix(%s, ms, one-way)", path);
    Fixture *f = fixture_new(text, 2, 1, PLACEMENT_IN_ORDER);
    g_assert_cmpint(fixture_latency(f, 0, 1), ==, 10 * SIM_MS);
    g_assert_cmpint(fixture_latency(f, 1, 0), ==, 20 * SIM_MS);
    fixture_free(f);
    file_remove(path);
}

/* For each policy the latency of the pair 0, 2 and the notes. */
static void missing_values_follow_the_policy(void)
{
    static const char holes[] = "0,10,-1,5\n30,0,40,nan\n50,60,0,\n0,70,9,0\n";
    static const struct { const char *bytes, *rest; uint32_t places; SimTime ms02, ms13,
        ms30; const char *notes; } rows[] = {
        { holes, "ms, one-way", 4, 50, 70, 5, "m.txt: 4 rows; 4 of 12 ordered pairs had no latency; "
          "4 copied from the reverse direction" },
        { holes, "ms, one-way, missing = two-hop", 4, 14, 35, 59,
            "m.txt: 4 rows; 4 of 12 ordered pairs had no latency; "
          "4 estimated from paths of two hops" },
        { "0,10,-1\n30,0,40\n-1,60,0\n", "ms, one-way", 3, 50, -1, -1,
            "m.txt: 3 rows; 2 of 6 ordered pairs had no latency; "
          "2 estimated from paths of two hops" },
        { "a,b,c\n0,1,1\n1,2,2\n2,3,4\n", "ms, one-way", 4, 3, 6, 7,
            "m.txt: 4 rows, 3 pairs from 3 lines, each value is used for both "
          "directions; 6 of 12 ordered pairs had no latency; 4 estimated from paths of two hops; "
          "2 estimated from longer paths" },
        { "0,1,2,3\n,0,4,5\n,,0,6\n,,,0\n", "ms, one-way", 4, 2, 5, 3,
            "m.txt: 4 rows; 6 of 12 ordered pairs had no latency; "
          "6 copied from the reverse direction" },
        { "a,b,c\n0,1,1\n0,2,2\n1,2,4\n1,2,8\n1,2,6\n", "ms, one-way, repeats = median", 3, 2, -1, -1,
            "m.txt: 3 rows, 3 pairs "
          "from 5 lines, repeated pairs combined, each value is used for both directions" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Fixture *f = built(rows[i].bytes, rows[i].rest, rows[i].places);
        g_assert_cmpstr(f->variant->notes(f->config), ==, rows[i].notes);
        g_assert_cmpuint(f->variant->places(f->config), ==, rows[i].places);
        g_assert_cmpint(fixture_latency(f, 0, 2), ==, rows[i].ms02 * SIM_MS);
        if (rows[i].ms13 >= 0) g_assert_cmpint(fixture_latency(f, 1, 3), ==, rows[i].ms13 * SIM_MS);
        if (rows[i].ms30 >= 0) g_assert_cmpint(fixture_latency(f, 3, 0), ==, rows[i].ms30 * SIM_MS);
        fixture_free(f);
    }
}

static void drop_removes_the_row_with_most_missing_values(void)
{
    Fixture *f = built("0,10,0,5\n30,0,0,8\n0,60,0,1\n4,7,9,0\n", "ms, one-way, missing = drop", 3);
    g_assert_cmpstr(f->variant->notes(f->config), ==,
                    "m.txt: 4 rows; 3 of 12 ordered pairs had no latency; 1 of 4 places removed (3)");
    g_assert_cmpint(fixture_latency(f, 1, 2), ==, 8 * SIM_MS);
    g_assert_cmpint(fixture_latency(f, 2, 1), ==, 7 * SIM_MS);
    fixture_free(f);

    f = built("0,10,0\n30,0,9\n0,60,0\n", "ms, one-way, missing = drop", 2);      /* the last of two equal rows */
    g_assert_cmpstr(f->variant->notes(f->config), ==,
                    "m.txt: 3 rows; 2 of 6 ordered pairs had no latency; 1 of 3 places removed (3)");
    fixture_free(f);
}

static void repeated_pairs_are_combined(void)
{
    static const struct { const char *word; double ms; } rows[] = { { "min", 2 }, { "mean", 4.5 }, { "median", 3.5 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *rest = g_strdup_printf("ms, one-way, repeats = %s", rows[i].word);
        Fixture *f = built("1,2 9\n1,2 2\n1,2 4\n1,2 3\n", rest, 2);
        g_assert_cmpint(fixture_latency(f, 0, 1), ==, llround(rows[i].ms * 1e6));
        g_assert_cmpint(fixture_latency(f, 1, 0), ==, llround(rows[i].ms * 1e6));
        fixture_free(f);
    }
}

static void two_nodes_on_one_row_have_0_or_the_diagonal(void)
{
    static const struct { const char *rest; SimTime at[2]; } rows[] = {
        { "ms, one-way", { 7 * SIM_MS, 0 } },
        { "ms, one-way, diagonal = ignore", { 0, 0 } },
        { "ms, one-way, diagonal = use", { 7 * SIM_MS, 0 } },       /* a missing value on the diagonal is 0 */
        { "ms, rtt, diagonal = use", { 3500 * SIM_US, 0 } },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Fixture *f = matrix_of("7,1000\n1000,-5\n", rows[i].rest, NULL);
        fixture_build(f, 100, 4, PLACEMENT_RANDOM);
        const uint32_t *place = f->place;
        uint32_t seen[2] = { 0 };
        for (NodeId b = 1; b < 100; b++) {
            if (place[b] != place[0]) continue;
            g_assert_cmpint(fixture_latency(f, 0, b), ==, rows[i].at[place[0]]);
            seen[place[0]]++;
        }
        for (NodeId b = 0; b < 100; b++)
            for (NodeId a = 0; a < b; a++) {
                if (place[a] != place[b]) continue;
                g_assert_cmpint(fixture_latency(f, a, b), ==, rows[i].at[place[a]]);
                seen[place[a]]++;
            }
        g_assert_cmpuint(seen[0], >, 0);
        g_assert_cmpuint(seen[1], >, 0);
        fixture_free(f);
    }
}

static void several_nodes_can_share_a_row(void)
{
    Fixture *f = matrix_of("0,10,20\n30,0,40\n50,60,0\n", "ms, one-way", NULL);
    fixture_build(f, 1000, 9, PLACEMENT_RANDOM);
    const uint32_t *place = f->place;
    static const SimTime ms[3][3] = { { 0, 10, 20 }, { 30, 0, 40 }, { 50, 60, 0 } };
    for (NodeId a = 0; a < 1000; a += 7)
        for (NodeId b = 0; b < 1000; b += 11)
            g_assert_cmpint(fixture_latency(f, a, b), ==, ms[place[a]][place[b]] * SIM_MS);
    fixture_free(f);
}

static void wrong_files_are_refused_with_their_line(void)
{
    static const struct { const char *bytes, *rest, *fault; } rows[] = {
        { "", "ms, rtt", "m.txt: the file is empty" },
        { " \n\n", "ms, rtt", "m.txt: the file is empty" },
        { "# nothing\n", "ms, rtt", "m.txt:1: no lines with data found" },
        { "5\n", "ms, rtt", "m.txt:1: 1 values in the first line; use a matrix with 2 to 20000 columns" },
        { "0,1\n1,0,2\n", "ms, rtt",
            "m.txt:2: this line has 3 fields, but the first line has 2; use the same number in all lines" },
        { "0,1\n1\n", "ms, rtt",
            "m.txt:2: this line has 1 field, but the first line has 2; use the same number in all lines" },
        { "0\t1\n1 0\n", "ms, rtt",
            "m.txt:2: this line has 1 field, but the first line has 2; use the same number in all lines" },
        { "0,1\n1,0\n2,3\n", "ms, rtt", "m.txt:3: more lines than the 2 columns; use a square matrix" },
        { "0 1 50\n0 2 60\n1 2 70\n", "ms, rtt",
            "m.txt:1: 3 lines with 3 numbers can be a matrix or a list of pairs; add form = matrix or form = pairs" },
        { "0 1\n1 0\n", "ms, rtt, form = pairs", "m.txt:1: 2 columns; write 'from to value'" },
        { "0,1,2\n\n1,0,2\n", "ms, rtt", "m.txt:3: 2 lines, but 3 columns; use a square matrix, or add form = pairs" },
        { "0,1\n0x10,0\n", "ms, rtt",
            "m.txt:2: value '0x10' in column 1 is not a finite number; write NaN if there is no value" },
        { "0,1\n1 km,0\n", "ms, rtt",
            "m.txt:2: value '1 km' in column 1 is not a finite number; write NaN if there is no value" },
        { "0,1e400\n1,0\n", "ms, rtt",
            "m.txt:1: value '1e400' in column 2 is not a finite number; write NaN if there is no value" },
        { "a,b\nc,1\n", "ms, rtt", "m.txt:1: the first line has fewer than three column names; use a "
            "matrix, or a table with the columns from, to and value" },
        { "0,1\n1e400,0\n", "ms, rtt",
            "m.txt:2: value '1e400' in column 1 is not a finite number; write NaN if there is no value" },
        { "0,1\n-inf,0\n", "ms, rtt",
            "m.txt:2: value '-inf' in column 1 is not a finite number; write NaN if there is no value" },
        { "0,1\n1,0\n\x81\n", "ms, rtt",
            "m.txt:3: " TEXT_NOT_UTF8 },
        { "<html>\n", "ms, rtt", "m.txt: is a web page, not data; download the raw file instead" },
        { "\x1f\x8bxyz", "ms, rtt", "m.txt: damaged or incomplete gzip data; copy the file again (" },
        { "a,b,c,d\n1,2,3,4\n", "ms, rtt",
            "m.txt:1: several columns could have the values: 'c' (3 to 3), 'd' (4 to 4); add value = COLUMN" },
        { "from,to,value\n1,2,3\n", "ms, rtt, from, to, vale",
            "m.txt:1: unknown column 'vale'; did you mean 'value'?" },
        { "from,to,value\n1,2\n", "ms, rtt",
            "m.txt:2: this line has 2 fields, but the first line has 3; use the same number in all lines" },
        { "from,to,value\n1,2,3\n1,3,fast\n", "ms, rtt",
            "m.txt:3: value 'fast' in column 3 is not a finite number; write NaN if there is no value" },
        { "from,to,value\n1,,3\n", "ms, rtt", "m.txt:2: a place of the pair has no name; write both names" },
        { "from,to,value\n1,1,3\n", "ms, rtt", "m.txt: only 1 place; add at least 2 places" },
        { "from,to,value\n", "ms, rtt", "m.txt:1: the table has no rows; add them below the header" },
        { "from,to,value\na,b,\n", "ms, rtt", "m.txt: 2 of 2 ordered pairs have no latency "
            "(first: from a to b), and no path over other places exists; add a latency between two places" },
        { "from,to,value\na,b,3\na,b,4\n", "ms, rtt",
            "m.txt: the pair from a to b has 2 values; add repeats = min, mean or median" },
        { "1,2 3\n1,3,4\n", "ms, rtt", "m.txt:2: wrong line '1,3,4'; write 'i,j value' as in the first line" },
        { "1,2 3\n1,3 y\n", "ms, rtt",
            "m.txt:2: value 'y' in column 3 is not a finite number; write NaN if there is no value" },
        { "0,1\n1,0\n", "ms, rtt, a, b, c", "m.txt:1: unknown column 'a'; the table has no header, so write a number from 1 to 2" },
        { "0,-1\n5,0\n", "ms, rtt, missing = refuse", "m.txt: 1 of 2 ordered pairs have no latency (first: row 1, "
            "column 2); to estimate them, write missing = reverse" },
        { "a,b,c\nx,y,1\nz,w,1\n", "ms, rtt", "m.txt: 8 of 12 ordered pairs have no latency "
            "(first: from x to z), and no path over other places exists; add missing = drop" },
        { "0,0\n0,0\n", "ms, rtt", "m.txt: 2 of 2 ordered pairs have no latency "
            "(first: row 1, column 2), and no path over other places exists; add a latency between two places" },
        { "0,0\n0,0\n", "ms, rtt, missing = drop",
            "m.txt: only 1 of 2 places would be left; add a latency between two places" },
        { "0,1e300\n1,0\n", "s, rtt", "m.txt: a latency is above 36 years; check the unit" },
        { "0,1\n1,0\n", "ms",
            "'direction' is missing; add it (rtt or one-way) in parentheses after the name: "
            "type of the values: round-trip times, which are divided "
            "by two, or one-way latencies" },
        { "0,1\n1,0\n", "min, rtt", "unknown value 'min'; use one of: ns, us, ms, s" },
        { "0,1\n1,0\n", "ms, rtt, drop", "'drop' was read as a column name; write missing = drop" },
        { "p,q,r,s\n1,2,3,4\n", "ms, rtt",
            "m.txt:1: the columns are p, q, r, s; name the two with the places: add from = COLUMN, to = COLUMN" },
        { "0,1\n1,0\n", "ms, rtt, mising = drop", "unknown argument 'mising'; did you mean 'missing'?" },
        { "0,1\n1,0\n", "ms, rtt, unit = s", "argument 'unit' is repeated; remove one" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *got = NULL, *want = g_strconcat("x.ini:2: [network] latency: ", rows[i].fault, NULL);
        Fixture *f = matrix_of(rows[i].bytes, rows[i].rest, &got);
        if (g_str_has_suffix(want, "(") && g_str_has_prefix(got, want)) g_assert_cmpuint(strlen(got), >, strlen(want));
        else g_assert_cmpstr(got, ==, want);
        fixture_free(f);
    }
}

/* Nearly all of 9 million pairs are missing.  tests/bench/survey measures the time. */
static void sparse_lists_are_completed(void)
{
    GString *text = g_string_new(NULL);
    for (int i = 1; i <= 3000; i++) g_string_append_printf(text, "0,%d %d\n", i, i);
    Fixture *f = built(text->str, "ms, one-way", 3001);
    g_assert_cmpint(fixture_latency(f, 2, 3000), ==, 3002 * SIM_MS);
    fixture_free(f);
    g_string_free(text, TRUE);
}

static void a_missing_file_is_refused(void)
{
    Fixture *f = fixture_read("matrix(/no/such/file, ms, rtt)");
    g_assert_cmpstr(f->faults, ==,
                    "x.ini:2: [network] latency: file '/no/such/file' (/no/such/file) not found");
    fixture_free(f);
}

/* Published files, and the numbers in their description. */
static void published_files_have_the_expected_size(void)
{
    static const struct { const char *text; uint32_t places; const char *notes; SimTime ns01; } rows[] = {
        { "matrix(" DATA "latency/planetlab-490/PlanetLabData_1, ms, rtt)", 490, "PlanetLabData_1: 490 rows", 87500 },
        { "matrix(" DATA "latency/seattle-99/SeattleData_1, s, rtt)", 99,
            "SeattleData_1: 99 rows; 65 of 9702 ordered pairs had "
          "no latency; 21 copied from the reverse direction; 44 estimated from paths of two hops", 85 * SIM_MS },
        { "matrix(" DATA "latency/seattle-99/SeattleData_300, s, rtt, missing = two-hop)", 99,
            "SeattleData_300: 99 rows; 54 of "
          "9702 ordered pairs had no latency; 54 estimated from paths of two hops", -1 },
        { "matrix(" DATA "latency/wonderproxy-227/latencies.txt, ms, one-way)", 227,
            "latencies.txt: 227 rows; 51 of 51302 ordered "
          "pairs had no latency; 47 copied from the reverse direction; 4 estimated from paths of two hops", 183605500 },
        { "matrix(" DATA "latency/ripe-atlas-country/country_rtt_stat.csv.gz, ms, rtt, cty1, cty2, rtt_avg)", 173,
          "country_rtt_stat.csv.gz: 173 rows, 6827 pairs from 6827 lines, each value is used for both directions; "
          "16332 of 29756 ordered pairs had no latency; 16076 estimated from paths of two hops; "
          "256 estimated from longer paths", 18767997 },
    };
    if (skipped_without_data()) return;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Fixture *f = fixture_new(rows[i].text, rows[i].places, 1, PLACEMENT_IN_ORDER);
        g_assert_cmpuint(f->variant->places(f->config), ==, rows[i].places);
        g_assert_cmpstr(f->variant->notes(f->config), ==, rows[i].notes);
        if (rows[i].ns01 >= 0) g_assert_cmpint(fixture_latency(f, 0, 1), ==, rows[i].ns01);
        fixture_free(f);
    }
}

static void the_two_directions_can_differ(void)
{
    if (skipped_without_data()) return;
    Fixture *f = fixture_new("matrix(" DATA "latency/wonderproxy-227/latencies.txt, ms, one-way)", 227, 1,
                             PLACEMENT_IN_ORDER);
    uint32_t differ = 0;
    for (NodeId a = 0; a < 227; a++)
        for (NodeId b = 0; b < a; b++) differ += fixture_latency(f, a, b) != fixture_latency(f, b, a);
    /* 25590 pairs differ by direction: 47 have only one direction, 2 more have no value and get different paths. */
    g_assert_cmpuint(differ, ==, 25590 - 47 + 2);
    fixture_free(f);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/matrix/" #name, name)
    CASE(the_form_of_a_file_is_detected);
    CASE(gzip_files_are_read);
    CASE(missing_values_follow_the_policy);
    CASE(drop_removes_the_row_with_most_missing_values);
    CASE(repeated_pairs_are_combined);
    CASE(two_nodes_on_one_row_have_0_or_the_diagonal);
    CASE(several_nodes_can_share_a_row);
    CASE(wrong_files_are_refused_with_their_line);
    CASE(sparse_lists_are_completed);
    CASE(a_missing_file_is_refused);
    CASE(published_files_have_the_expected_size);
    CASE(the_two_directions_can_differ);
    return g_test_run();
}
