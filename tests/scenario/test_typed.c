/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Scenarios as people type them get the usual spelling; valid ones stay as they are. */
#include <string.h>

#include "core/warning.h"
#include "given.h"
#include "scenario/ini.h"

/* `usual` is the last entry after parsing; NULL: it has not changed.  `said` is part of its warning or error. */
typedef struct {
    const char *section, *line, *usual, *said;
} Row;

static void compare(const Row *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        g_autofree char *text = g_strdup_printf("[%s]\n%s\n", rows[i].section, rows[i].line);
        Faults *faults = faults_new("x");
        g_autoptr(Ini) file = ini_parse(text, strlen(text), faults);
        const GArray *entries = ((const Section *)file->sections->pdata[0])->entries;
        const Entry *entry = &g_array_index(entries, Entry, entries->len - 1);
        g_autofree char *seen = g_strdup_printf("%s = %s", entry->key, entry->value);
        g_autofree char *said = faults_text(faults_count(faults) ? faults : faults_warnings(faults));
        faults_free(faults);
        g_test_message("%s: %s", rows[i].line, said);
        g_assert_cmpstr(seen, ==, rows[i].usual ? rows[i].usual : rows[i].line);
        g_assert_true(rows[i].said ? strstr(said, rows[i].said) != NULL : !*said);
    }
}

static void values_get_their_usual_spelling(void)
{
    static const Row rows[] = {
        { "Network", "Latency: 50\xc2\xa0msec  # one way", "latency = 50 ms", NULL },
        { "network", "latency = “0,5 sec” ; slow", "latency = 0.5 s", NULL },
        { "network", "latency = 500 µs", "latency = 500 us", NULL },
        { "network", "latency = Uniform(10, 100 MS)", "latency = uniform(10 ms, 100 ms)", NULL },
        { "network", "latency = uniform(0,5 ms, 1,5 ms)", "latency = uniform(0.5 ms, 1.5 ms)", NULL },
        { "network", "latency = Matrix(C:\\a.csv, µs, One_Way, Missing=Drop)",
          "latency = matrix(C:\\a.csv, us, one-way, missing = drop)", NULL },
        { "network", "latency = 1,500 ms", "latency = 1500 ms", "'1,500 ms' is ambiguous; write 1500 or 1.5" },
        { "network", "upload = 10 Mbps", "upload = 10 Mbit/s", NULL },
        { "network", "upload = Unlimited", "upload = unlimited", NULL },
        { "network", "loss = Gilbert_Elliott(1 percent, 0.3)", "loss = gilbert-elliott(1 %, 0.3)", NULL },
        { "network", "reorder = TRUE", "reorder = yes", NULL },
        { "overlay", "KIND = \"Random Regular\"", "kind = random-regular", NULL },
        { "overlay", "nodes = 10k", "nodes = 10000", NULL },
        { "overlay", "nodes = 2.5e3", "nodes = 2500", NULL },
        { "overlay", "nodes = 1 000 000", "nodes = 1000000", NULL },
        { "overlay", "nodes = 1.000", "nodes = 1000", "'1.000' is ambiguous; write 1000 or 1" },
        { "failure Big_One", "recover_after = 2 Minutes", "recover-after = 2 min", NULL },
        { "group g", "members = 1k", "members = 1000", NULL },
        { "record", "stretch = false", "stretch = no", NULL },
        { "scenario", "title = \"Run #2\" # for Monday", "title = Run #2", NULL },
        { "variant A", "Failure.Big_One.Recover_After = 1 sec", "failure.Big_One.recover-after = 1 s", NULL },
        { "expect e", "where = Network.Loss=5 %", "where = network.loss=5 %", NULL },
        { "sweep", "network.loss = 1, 2, 10 %", "network.loss = 1 %, 2 %, 10 %", NULL },
        { "sweep", "network.loss = 0,5 %, 1,5 %", "network.loss = 0.5 %, 1.5 %", NULL },
        { "sweep", "network.loss = 0 .. 50 step 10 %", "network.loss = 0 % .. 50 % step 10 %", NULL },
        { "sweep", "network.latency = 0,5 ms; 1 ms", "network.latency = 0.5 ms, 1 ms", NULL },
        { "sweep", "network.latency = 10 … 50 Step 10 ms", "network.latency = 10 ms .. 50 ms step 10 ms", NULL },
        { "sweep", "network.latency = 0,5 ms", "network.latency = 0 ms, 5 ms", "or '0.5 ms' for one" },
        { "sweep", "overlay.nodes = [1,000, 2,000]", "overlay.nodes = 1000, 2000", NULL },
        { "sweep", "overlay.nodes = 1k .. 16k factor 2", "overlay.nodes = 1000 .. 16000 factor 2", NULL },
        { "sweep", "Protocol.Kind = Flood, Tree_Mesh", "protocol.kind = flood, tree-mesh", NULL },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

/* The hash of a scenario depends on these texts. */
static void valid_values_stay_as_they_are(void)
{
    static const Row rows[] = {
        { "network", "latency = 5e1ms", NULL, NULL },
        { "network", "latency = uniform( 1.0ms,.2 s )", NULL, NULL },
        { "network", "latency = matrix(a;b.csv,ms,rtt,missing=drop)", NULL, NULL },
        { "network", "jitter = empirical(My;File.txt)", NULL, NULL },
        { "network", "loss = 5.%", NULL, NULL },
        { "overlay", "nodes = 0100", NULL, NULL },
        { "group g", "members = 1e0", NULL, NULL },
        { "group g", "members = 1,000", NULL, NULL },
        { "workload w", "source = All", NULL, NULL },
        { "scenario", "title = Trees ; meshes: a test", NULL, NULL },
        { "sweep", "overlay.degree = 2,4,8", NULL, NULL },
        { "sweep", "overlay.nodes = 100,200", NULL, NULL },
        { "sweep", "overlay.nodes = 100,200,300", NULL, NULL },
        { "sweep", "network.loss = 0,0.1,0.2", NULL, NULL },
        { "sweep", "network.loss = 0, 5 %", NULL, NULL },
        { "sweep", "network.loss = 0%..50% step 10%", NULL, NULL },
        { "sweep", "network.latency = uniform(1 ms,2 ms),5ms", NULL, NULL },
        { "sweep", "network.loss = 0.1, 0.5, 1 %", NULL, "0.1 has no unit and is read as 10 %, not as 0.1 %" },
        { "sweep", "network.loss = 0 % .. 50 % step 10", NULL, "10 has no unit and is read as 1000 %" },
        { "sweep", "group.g.members = 10, 20, 50 %", NULL, "10 has no unit and is read as 10 nodes" },
        { "sweep", "overlay.nodes = 400, 1,500", NULL, "or '1500' for one" },
    };
    compare(rows, G_N_ELEMENTS(rows));
}

static void a_typed_scenario_has_the_hash_of_the_usual_one(void)
{
    g_autofree char *none = NULL, *faults = NULL;
    g_autoptr(Plan) usual = given_plan(WHOLE "size = 2 kB\n", "network.reorder=no", &none);
    g_autoptr(Plan) typed = given_plan(WHOLE "; sizes\rSize: '2 KB'\r", "Network.Reorder=False", &faults);
    g_assert_true(usual && typed);
    g_assert_cmpstr(typed->hash, ==, usual->hash);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/typed/" #name, name)
    CASE(values_get_their_usual_spelling);
    CASE(valid_values_stay_as_they_are);
    CASE(a_typed_scenario_has_the_hash_of_the_usual_one);
    return g_test_run();
}
