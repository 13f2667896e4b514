/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Prints generated scenarios for scenarios.txt; usage: draw [KIND]...     (without a kind: all)
 *
 * A kind has the form protocol/flood.  The scenarios are stored as text, because each new key changes what is drawn. */
#include "combinations/models.h"

enum { PER_WEIGHT = 3, MOST_ATTEMPTS = 200, MOST_EVENTS = 60000 };

#define FILES "../../topologies/"
#define BALTIC "overlay.kind=file;overlay.path=" FILES "baltic.graphml;protocol.kind=tree;workload.w.kind=publish;"
#define COMMAND(kind, target) "failure.x.kind=" kind ";failure.x.target=" target ";failure.x.at=3 s"

/* A kind that needs a file or a communication model. */
typedef struct {
    const char *name;
    const char *model; /* a type of section; NULL for multicast */
    const char *sets;
    bool has_core; /* `sets` has an overlay, a protocol and a workload */
} Special;

static const Special specials[] = {
    { "network/cities", .sets = "network.latency=cities(" FILES "cities.csv)" },
    { "network/coordinates", .sets = "network.latency=coordinates(" FILES "baltic.coordinates)" },
    { "network/graph", .sets = "network.latency=graph(" FILES "baltic.graphml, graphml, delay, ms)" },
    { "network/matrix", .sets = "network.latency=matrix(" FILES "sites.matrix, ms, rtt)" },
    { "network/link", .sets = BALTIC "network.latency=link(delay, ms)", .has_core = true },
    { "overlay/file", .sets = BALTIC "network.latency=uniform(5 ms, 60 ms)", .has_core = true },
    { "failure/broker-kill", "broker", .sets = COMMAND("broker-kill", "b") },
    { "failure/broker-start", "broker", .sets = STOP("broker-stop", "b") ";" COMMAND("broker-start", "b") },
    { "failure/channel-reset", "channel", .sets = COMMAND("channel-reset", "C") ";failure.x.value=1" },
    { "failure/channel-resolve", "channel", .sets = COMMAND("channel-resolve", "C") ";failure.x.value=commit" },
    { "failure/channel-start", "channel", .sets = STOP("channel-stop", "C") ";" COMMAND("channel-start", "C") },
    { "failure/qmgr-start", "qmgr", .sets = STOP("qmgr-stop", "B") ";" COMMAND("qmgr-start", "B") },
    { "failure/process-restart", "rpc", .sets = STOP("process-crash", "s") ";" COMMAND("process-restart", "s") },
};

#define VIEWERS \
    "group.g.members=50 %;group.g.session=exponential(2 s);group.g.downtime=exponential(1 s);workload.w.group=g;" \
    "workload.w.kind=publish;workload.w.publications=60;workload.w.interval=100 ms;overlay.nodes=24;" \
    "network.latency=uniform(5 ms, 60 ms);network.loss=2 %;failure.a.kind=crash;failure.a.nodes=1, 2;" \
    "failure.a.at=2 s;failure.a.recover-after=2 s;"
#define PRUNED_TREE "overlay.kind=kary-tree;overlay.arity=2;protocol.kind=tree;protocol.prune=yes"

/* Members that join and leave, with each protocol that reacts to them in its own way. */
static const Special changing_members[] = {
    { "members/flood", .sets = VIEWERS "overlay.kind=ring;protocol.kind=flood", .has_core = true },
    { "members/gossipsub", .sets = VIEWERS "overlay.kind=complete;protocol.kind=gossipsub", .has_core = true },
    { "members/pruned-tree", .sets = VIEWERS PRUNED_TREE, .has_core = true },
    { "members/repaired-tree",
      .sets = VIEWERS PRUNED_TREE ";protocol.repair=grandparent;group.g.join=uniform(0 s, 3 s)", .has_core = true },
    { "members/scribe", .sets = VIEWERS "overlay.kind=pastry;protocol.kind=scribe", .has_core = true },
    { "members/unicast", .sets = VIEWERS "overlay.kind=complete;protocol.kind=unicast", .has_core = true },
};

/* What to draw: a special, a model, or else a kind of a section. */
typedef struct {
    const Special *special;
    const Outline *outline;
    const char *section;
    const Variant *kind;
} Order;

static void draw_order(Draft *draft, const Order *order)
{
    const Special *special = order->special;
    if (order->outline)
        draw_models(draft, order->outline);
    else if (!special)
        draw_scenario(draft, order->section, order->kind);
    else if (special->model)
        draw_models(draft, draw_outline(draft, special->model));
    else if (!special->has_core)
        draw_scenario(draft, "", NULL);

    if (special)
        draft_set_all(draft, special->sets);
}

/* Returns the draft as a scenario file.  Free it. */
static char *draft_text(const Draft *draft, bool with_duration)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    for (guint i = 0; i < draft->sets->len; i++) {
        g_auto(GStrv) sides = g_strsplit(draft->sets->pdata[i], "=", 2);
        char *key = strrchr(sides[0], '.');
        *key++ = '\0';

        char *name = strchr(sides[0], '.');
        if (name)
            *name = ' ';
        g_key_file_set_value(file, sides[0], key, sides[1]);
    }
    if (!with_duration)
        (void)g_key_file_remove_key(file, "scenario", "duration", NULL);

    g_autofree char *data = g_key_file_to_data(file, NULL, NULL);
    GString *text = g_string_new(data);
    g_string_replace(text, "\n\n", "\n", 0);
    return g_string_free(text, FALSE);
}

/* True if the scenario runs quickly, and something happens in it. */
static bool is_worth_pinning(const char *text)
{
    g_autoptr(Plan) plan = plan_parse(text, strlen(text), "tests/pinned/scenarios.txt", NULL, NULL);
    if (!plan)
        return false;

    Recording recording = { .threads = 1, .budget.events = MOST_EVENTS };
    g_autoptr(RunResult) result =
        world_run(plan->scenarios[0], random_replication_seed(plan->seed, 0), &recording, NULL);
    if (!result || metric_value(result, "events") > MOST_EVENTS)
        return false;
    return metric_value(result, "messages") > 0 || metric_value(result, "packets") > 0;
}

static void print_scenarios(const char *name, const Order *order, uint32_t weight, char **wanted)
{
    if (*wanted && !g_strv_contains((const char *const *)wanted, name))
        return;

    uint32_t printed = 0;
    for (uint32_t attempt = 0; printed < weight * PER_WEIGHT; attempt++) {
        if (attempt == MOST_ATTEMPTS)
            g_error("no scenario with %s runs", name);

        g_auto(Draft) draft = draft_new(name, attempt, attempt % 4 == 3 ? 70 : 16 + 2 * (attempt % 8), 0.25);
        draw_order(&draft, order);

        /* Without a duration, the defaults decide when a run ends. */
        g_autofree char *text = draft_text(&draft, chance(&draft, 0.5));
        if (is_worth_pinning(text))
            g_print("# %s/%u\n%s\n", name, ++printed, text);
    }
}

static const Special *special_find(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(specials); i++)
        if (strcmp(specials[i].name, name) == 0)
            return &specials[i];
    return NULL;
}

int main(int argc, char **argv)
{
    for (const Category *category = categories; category->name; category++) {
        const char *section = category->section;
        for (guint i = 0; strcmp(section, "metric") != 0 && category->variants[i]; i++) {
            const Variant *kind = category->variants[i];
            g_autofree char *name = g_strjoin("/", section, kind->name, NULL);
            Order order = { special_find(name), NULL, section, kind };
            if (order.special || can_draw(category, kind))
                print_scenarios(name, &order, strcmp(section, "protocol") == 0 ? 3 : 1, argv + 1);
        }
    }

    for (size_t i = 0; i < G_N_ELEMENTS(outlines); i++) {
        g_autofree char *name = g_strconcat("model/", strrchr(outlines[i].types, ' ') + 1, NULL);
        print_scenarios(name, &(Order){ .outline = &outlines[i] }, 2, argv + 1);
    }

    for (size_t i = 0; i < G_N_ELEMENTS(changing_members); i++)
        print_scenarios(changing_members[i].name, &(Order){ .special = &changing_members[i] }, 1, argv + 1);
    return 0;
}
