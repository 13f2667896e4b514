/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Golden runs: the results stay equal to the last bit with every change of the code, every compiler and
 * every optimisation level.
 *
 * tests/world/golden.txt has a digest of the sorted result rows of each scenario.  If results change for a
 * good reason, run tests/world/golden and give the reason in the commit message.  The digests cover the
 * metrics, histograms and series in tests/world/golden-names.txt, so a new one changes none of them. */
#include "run_text.h"

#define RECORD "tests/world/golden.txt"
#define NAMES "tests/world/golden-names.txt"

typedef struct { const char *name, *text; } Golden;

/* A scenario with churn.  The arguments are the keys of its overlay and its protocol. */
#define WITH_CHURN(overlay, protocol) \
    "[scenario]\nduration = 90 s\n[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nnodes = 200\nkind = " overlay \
    "\n[protocol]\nkind = " protocol "\n[workload w]\nkind = publish\nstart = 40 s\npublications = 16\n" \
    "[failure churn]\nkind = churn\nsession = exponential(5 min)\ndowntime = exponential(20 s)\nspare = source\n"

/* A scenario over connections with full queues, loss and churn.  The argument is the keys of its protocol. */
#define CONNECTED(protocol) \
    "[scenario]\nduration = 14 s\n[network]\nlatency = uniform(10 ms, 100 ms)\nloss = 1 %\nupload = 4 Mbit/s\n" \
    "download = 8 Mbit/s\n[overlay]\nkind = random-regular\nnodes = 60\ndegree = 14\n[protocol]\nover = connection\n" \
    "kind = " protocol "\n[workload w]\nkind = publish\nstart = 4 s\ninterval = 150 ms\npublications = 10\n" \
    "source = random-up\nsize = uniform(500 B, 60 kB)\n[failure mute]\nkind = mute\nfraction = 15 %\n" \
    "[failure churn]\nkind = churn\nsession = exponential(40 s)\ndowntime = exponential(2 s)\n"

static const Golden goldens[] = {
    { "flood-crash",
      "[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nkind = random-regular\ndegree = 8\nnodes = 150\n"
      "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 8\ninterval = 400 ms\nsource = 0..2\n"
      "[failure third]\nkind = crash\nat = 1 s\nfraction = 33 %\nspare = source\n" },
    { "flood-restarts",
      "[scenario]\nduration = 30 s\ndeadline = 2 s\n[network]\nlatency = lognormal(40 ms, 0.6)\n[overlay]\n"
      "kind = erdos-renyi\ndegree = 3.5\nnodes = 130\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n"
      "publications = 40\ninterval = exponential(300 ms)\nsource = random\n[failure away]\nkind = crash\n"
      "at = uniform(1 s, 9 s)\nfraction = 40 %\nrecover-after = exponential(2 s)\n" },
    { "gossip-push-complete",
      "[network]\nlatency = exponential(30 ms)\nloss = 5 %\n[overlay]\nkind = complete\nnodes = 90\n[protocol]\n"
      "kind = gossip\nfanout = 3.5\n[workload w]\nkind = publish\npublications = 12\nsource = random\n" },
    { "gossip-push-pull",
      "[scenario]\nduration = 12 s\n[network]\nlatency = gamma(30 ms, 2)\njitter = exponential(4 ms)\n[overlay]\n"
      "kind = barabasi-albert\nedges = 3\nnodes = 100\n[protocol]\nkind = gossip\nfanout = 2\nmode = push-pull\n"
      "infect = forever\nrounds = 4\nclock = poisson\ninterval = 500 ms\n[workload w]\nkind = publish\n"
      "publications = 5\n[failure gone]\nkind = crash\nat = 3 s\nprobability = 20 %\n" },
    { "gossip-pull-ring",
      "[scenario]\nduration = 20 s\n[network]\nlatency = 0 ms\n[overlay]\nkind = ring\nnodes = 24\n[protocol]\n"
      "kind = gossip\nfanout = 1\nmode = pull\nclock = synchronous\n[workload w]\nkind = publish\n"
      "publications = 3\nstart = 500 ms\n" },
    { "tree-cuts",
      "[network]\nlatency = pareto(10 ms, 2.5)\n[overlay]\nkind = kary-tree\narity = 3\nnodes = 121\n[protocol]\n"
      "kind = tree\nvia-root = yes\n[workload w]\nkind = publish\npublications = 10\nsource = 100..104\n"
      "[failure cut]\nkind = link-cut\nat = 2500 ms\nuntil = 6 s\nfraction = 10 %\n" },
    { "tree-on-mesh",
      "[network]\nlatency = weibull(40 ms, 1.5)\njitter = uniform(0 ms, 80 ms)\n[overlay]\nkind = watts-strogatz\n"
      "degree = 6\nrewiring = 20 %\nnodes = 110\n[protocol]\nkind = tree\nspanning = latency\n[workload w]\n"
      "kind = publish\npublications = 20\ninterval = 30 ms\nsource = 3, 7\n" },
    { "multi-tree",
      "[network]\nlatency = 20 ms\nloss = 2 %\n[overlay]\nkind = multi-tree\ntrees = 3\narity = 4\nnodes = 100\n"
      "[protocol]\nkind = tree\nuse = all\n[workload w]\nkind = publish\npublications = 9\ninterval = 10 ms\n" },
    { "degree-bounded-tree",
      "[network]\nlatency = uniform(5 ms, 50 ms)\naccess = uniform(0 ms, 20 ms)\n[overlay]\n"
      "kind = degree-bounded-tree\ndegree = 4\nmesh = watts-strogatz\nrewiring = 10 %\nnodes = 80\n[protocol]\nkind = tree\n"
      "spanning = random\n[workload w]\nkind = publish\npublications = 4\n" },
    { "unicast-joins",
      "[scenario]\nwarmup = 1 s\n[network]\nlatency = normal(50 ms, 10 ms)\nasymmetric = yes\n[overlay]\nkind = star\n"
      "nodes = 70\njoin = uniform(0 s, 4 s)\n[protocol]\nkind = unicast\n[group few]\nmembers = 30 %\n"
      "[workload w]\nkind = publish\npublications = 7\ngroup = few\n[workload all]\nkind = publish\n"
      "publications = 3\nstart = 700 ms\nsource = 5\n" },
    { "file-and-link-latencies",
      "[scenario]\nduration = 6 s\n[network]\nlatency = link(weight, ms)\n[overlay]\nkind = file\n"
      "path = TOPOLOGIES/baltic.edgelist\nformat = edgelist\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n"
      "publications = 30\ninterval = 100 ms\nsource = all\n[failure off]\nkind = crash\nat = 1 s\nnodes = 3\n"
      "recover-after = 1 s\n" },
    { "torus",
      "[network]\nlatency = 10 ms\n[overlay]\nkind = torus\nwidth = 12\nheight = 9\n[protocol]\nkind = flood\n"
      "hop-limit = 9\n[workload w]\nkind = publish\npublications = 12\ninterval = 10 ms\nsource = all\n" },
    { "transit-stub",
      "[network]\nlatency = transit-stub(domains = 3, stubs = 2, stub-routers = 4)\n[overlay]\nkind = geometric\n"
      "degree = 7\nnodes = 120\ndisconnected = largest\n[protocol]\nkind = gossip\nfanout = 5\nmode = push\n"
      "[workload w]\nkind = publish\npublications = 5\nsource = random\nsize = uniform(100 B, 2 kB)\n" },
    { "tree-repair",
      "[scenario]\nduration = 40 s\n[network]\nlatency = uniform(5 ms, 80 ms)\nloss = 3 %\n[overlay]\nkind = kary-tree\n"
      "arity = 3\nnodes = 121\n[protocol]\nkind = tree\nrepair = backup\nrecover = yes\nmax-degree = 4\n[workload w]\n"
      "kind = publish\npublications = 30\nsource = 0, 50\n[failure away]\nkind = crash\nat = uniform(3 s, 20 s)\n"
      "fraction = 30 %\nspare = source\nrecover-after = exponential(5 s)\n" },
    { "tree-join",
      "[scenario]\nduration = 40 s\n[network]\nlatency = euclidean(60 ms)\n[overlay]\nkind = complete\nnodes = 80\n"
      "join = uniform(0 s, 10 s)\n[protocol]\nkind = tree\nrepair = grandparent\njoin = latency\nimprove = 4 s\n"
      "max-degree = 3\n[workload w]\nkind = publish\npublications = 30\n[failure gone]\nkind = crash\nat = 15 s\n"
      "fraction = 20 %\nspare = source\n" },
    { "far-timers",
      "[scenario]\nduration = 6 h\n[network]\nlatency = uniform(1 us, 10 s)\n[overlay]\nkind = hypercube\n"
      "dimension = 5\n[protocol]\nkind = gossip\nmode = push\ninfect = forever\ninterval = exponential(5 min)\n"
      "fanout = 1\n[workload w]\nkind = publish\npublications = 3\ninterval = 1 h\n" },
    { "gossipsub", WITH_CHURN("random-regular\ndegree = 16", "gossipsub") },
    { "cyclon-gossip", WITH_CHURN("cyclon", "gossip") },
    { "hyparview-plumtree", WITH_CHURN("hyparview", "plumtree") },
    { "nice", WITH_CHURN("nice\njoin = uniform(0 s, 20 s)", "nice") },
    { "chord-scribe", WITH_CHURN("chord", "scribe") },
    { "pastry-splitstream", WITH_CHURN("pastry", "splitstream") },
    { "pastry-scribe", WITH_CHURN("pastry\ndigit-bits = 1", "scribe") },
    { "kademlia-broadcast", WITH_CHURN("kademlia", "bucket-broadcast") },
    { "narada-reverse-path", WITH_CHURN("narada\nimprove = 10 s\nrefresh = 15 s\ntimeout = 20 s", "reverse-path") },
    { "scamp-rumour-push", WITH_CHURN("scamp\nc = 1\nlease = 60 s", "rumour") },
    { "rumour-pull", WITH_CHURN("random-regular\ndegree = 6", "rumour\nmode = pull\nstop = coin\nsynchronous = yes") },
    { "mesh-pull", WITH_CHURN("hyparview", "mesh-pull\nannounce = both\nschedule = rarest-first\nbacklog = 5 s") },
    { "tree-mesh", WITH_CHURN("kary-tree\narity = 3", "tree-mesh\nmesh-degree = 3\nwindow = 8\nbacklog = 5 s") },
    { "chord-virtual", WITH_CHURN("chord\nvirtual = 3\nsuccessors = 4", "lookup") },
    { "swim", WITH_CHURN("hyparview\ndetector = swim", "flood") },
    { "connections-flood", CONNECTED("flood") },
    { "connections-warm-plumtree", CONNECTED("plumtree\nover-start = warm\nover-idle = restart") },
    { "connections-gossipsub", CONNECTED("gossipsub") },
    { "connections-go", CONNECTED("gossipsub\npreset = go\nsend-queue = 3") },
    { "connections-rust", CONNECTED("gossipsub\npreset = rust\nvalidation = uniform(1 ms, 20 ms)") },
    { "connections-ethereum", CONNECTED("gossipsub\npreset = ethereum\np3-activation = 2 s\nscore-interval = 1 s") },
    { "preset-spec", WITH_CHURN("hyparview", "gossipsub\npreset = spec") },
    { "preset-js", WITH_CHURN("random-regular\ndegree = 16", "gossipsub\npreset = js\nsybils = 180..199") },
};

static void line_add(GPtrArray *lines, const char *format, ...) G_GNUC_PRINTF(2, 3);
static void line_add(GPtrArray *lines, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_ptr_array_add(lines, g_strdup_vprintf(format, args));
    va_end(args);
}

#define EACH(Row, array) \
    for (const Row *row = (const Row *)(array)->data, *end = row + (array)->len; row < end; row++)

static char **covered;          /* the lines of NAMES; NULL: print all names instead */

/* A name such as messages[workload.w] counts as its first part. */
static bool is_covered(const char *table, const char *name)
{
    g_autofree char *line = g_strdup_printf("%s %.*s", table, (int)strcspn(name, "["), name);
    if (!covered)
        g_print("%s\n", line);
    return covered && g_strv_contains((const char *const *)covered, line);
}

static void result_lines(const RunResult *result, GPtrArray *lines)
{
    EACH(MetricRow, result->metrics)
        if (is_covered("metric", row->name))
            line_add(lines, "metric %s %a %a %a", row->name, row->value, row->numerator, row->denominator);
    EACH(HistogramRow, result->histograms)
        if (is_covered("histogram", row->name))
            line_add(lines, "histogram %s %" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT, row->name,
                     row->low, row->high, row->count);
    EACH(SeriesRow, result->series)
        if (is_covered("series", row->name))
            line_add(lines, "series %s %a %a", row->name, row->time_s, row->value);
    EACH(EventRow, result->events)
        line_add(lines, "event %a %s %s %u %u", row->time_s, row->failure, row->kind, row->node, row->other);
}

/* Unknown positions are left out, because NaN can be printed with two signs. */
static void overlay_lines(const RunResult *result, GPtrArray *lines)
{
    EACH(NodeRow, result->nodes) {
        line_add(lines, "node %u %s", row->node, row->name ? row->name : "");
        if (!isnan(row->x)) line_add(lines, "place %u %a %a", row->node, row->x, row->y);
    }
    EACH(LinkRow, result->links) line_add(lines, "link %u %u %a", row->a, row->b, row->latency_ms);
    EACH(DeliveryRow, result->deliveries)
        line_add(lines, "delivery %s %u %u %" G_GINT64_FORMAT " %" G_GINT64_FORMAT " %u", row->workload,
                 row->publication, row->node, row->published, row->delivered, row->hops);
}

static gint by_text(gconstpointer a, gconstpointer b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The digests do not follow the defaults, so a run gets these values for the keys that its text does not write. */
static const struct {
    const char *when, *section, *key, *value;
} fixed[] = {
    { "", "scenario", "ties", "by-number" },
    { "", "scenario", "cost-window", "run" },
    { "", "scenario", "settle", "0 s" },
    { "", "scenario", "drain", "10 s" },
    { "", "network", "crashed-nodes", "reset" },
    { "", "network", "connection-timeout", "30 s" },
    { "kind = file\n", "overlay", "numbers", "position" },
    { "[failure gone]", "failure.gone", "spare", "none" },
    { "kind = nice\n", "overlay", "heartbeat", "5 s" },
    { "kind = nice\n", "overlay", "timeout", "15 s" },
    { "kind = nice\n", "overlay", "suspect-busy", "yes" },
    { "kind = mesh-pull\n", "protocol", "period", "1 s" },
    { "kind = mesh-pull\n", "protocol", "requests", "5" },
    { "kind = mesh-pull\n", "protocol", "suspect-busy", "yes" },
    { "kind = plumtree\n", "protocol", "timeout1", "1 s" },
    { "kind = plumtree\n", "protocol", "timeout2", "500 ms" },
    { "kind = plumtree\n", "protocol", "keep", "10 s" },
    { "kind = scribe\n", "protocol", "heartbeat", "10 s" },
    { "kind = scribe\n", "protocol", "timeout", "30 s" },
    { "kind = scribe\n", "protocol", "suspect-busy", "yes" },
    { "kind = splitstream\n", "protocol", "heartbeat", "10 s" },
    { "kind = splitstream\n", "protocol", "timeout", "30 s" },
    { "kind = splitstream\n", "protocol", "suspect-busy", "yes" },
    { "kind = tree\n", "protocol", "new-root", "no" },
    { "kind = tree\n", "protocol", "recover-last", "no" },
    { "kind = tree\n", "protocol", "suspect-busy", "yes" },
};

static Plan *plan_of(const char *text)
{
    g_autoptr(GPtrArray) overrides = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < G_N_ELEMENTS(fixed); i++) {
        g_autofree char *line = g_strdup_printf("\n%s = ", fixed[i].key);
        if (strstr(text, fixed[i].when) && !strstr(text, line))
            g_ptr_array_add(overrides, g_strdup_printf("%s.%s=%s", fixed[i].section, fixed[i].key, fixed[i].value));
    }
    g_ptr_array_add(overrides, NULL);

    g_autoptr(GError) error = NULL;
    Plan *plan = plan_parse(text, strlen(text), "golden.ini", (const char *const *)overrides->pdata, &error);
    g_assert_no_error(error);
    return plan;
}

static char *digest_of(const Golden *golden)
{
    g_autofree char *here = g_get_current_dir(), *topologies = g_build_filename(here, "topologies", NULL);
    g_autoptr(GString) text = g_string_new(golden->text);
    g_string_replace(text, "TOPOLOGIES", topologies, 0);
    g_autoptr(Plan) plan = plan_of(text->str);              /* owns the names in the rows */
    g_autoptr(RunResult) result = run_plan(plan, 1, true);
    g_assert_cmpuint(result->deliveries->len, >, 0);
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);
    result_lines(result, lines);
    overlay_lines(result, lines);
    g_ptr_array_sort(lines, by_text);
    g_autoptr(GString) all = g_string_new(NULL);
    for (guint i = 0; i < lines->len; i++) g_string_append_printf(all, "%s\n", (char *)lines->pdata[i]);
    const char *rows = g_getenv("GOLDEN_ROWS");         /* see tests/world/golden */
    if (rows) {
        g_autofree char *path = g_build_filename(rows, golden->name, NULL);
        g_assert_true(g_file_set_contents(path, all->str, -1, NULL));
    }
    return g_compute_checksum_for_string(G_CHECKSUM_SHA256, all->str, -1);
}

/* The digest in RECORD; free it.  NULL: none. */
static char *recorded(const char *name)
{
    g_autofree char *text = NULL;
    if (!g_file_get_contents(RECORD, &text, NULL, NULL)) return NULL;
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", 2);
        if (words[0] && words[1] && strcmp(words[0], name) == 0) return g_strdup(words[1]);
    }
    return NULL;
}

static void equals_the_record(gconstpointer data)
{
    const Golden *golden = data;
    g_autofree char *now = digest_of(golden), *then = recorded(golden->name);
    g_assert_cmpstr(now, ==, then);
}

static int print_all(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(goldens); i++) {
        g_autofree char *digest = digest_of(&goldens[i]);
        g_print("%s %s\n", goldens[i].name, digest);
    }
    return 0;
}

static int print_names(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(goldens); i++)
        g_free(digest_of(&goldens[i]));
    return 0;
}

int main(int argc, char **argv)
{
    if (argc > 1 && strcmp(argv[1], "--names") == 0) return print_names();

    g_autofree char *names = NULL;
    g_assert_true(g_file_get_contents(NAMES, &names, NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(names, "\n", -1);
    covered = lines;

    if (argc > 1 && strcmp(argv[1], "--print") == 0) return print_all();
    g_test_init(&argc, &argv, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(goldens); i++) {
        g_autofree char *path = g_strdup_printf("/golden/%s", goldens[i].name);
        g_test_add_data_func(path, &goldens[i], equals_the_record);
    }
    return g_test_run();
}
