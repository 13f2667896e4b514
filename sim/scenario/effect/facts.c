/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The phrases that a condition of a key (core/condition.h) may contain, besides comparisons of keys. */
#include <string.h>

#include "registry/plugins.h"
#include "scenario/effect/effects.h"

static bool is_live(const Subject *subject) { return scenario_overlay(subject->scenario)->live != NULL; }
static bool has_places(const Subject *subject) { return scenario_network(subject->scenario)->places != NULL; }
static bool has_links(const Subject *subject) { return scenario_network(subject->scenario)->path != NULL; }

static bool has_publications(const Subject *subject)
{
    return subject->scenario->workloads->len || scenario_protocol(subject->scenario)->publishes;
}

static bool has_zeromq(const Subject *subject) { return condition_holds(subject, "zmq.kind = zmq"); }

static bool has_bandwidth(const Subject *subject)
{
    return condition_holds(subject, "network.upload is set or network.download is set or network.classes is set");
}

static bool is_distribution(const Subject *subject)
{
    return strcmp(subject->scenario->latency.variant->name, "distribution") == 0;
}

static bool latency_is_constant(const Subject *subject)
{
    Subject latency = { .scenario = subject->scenario, .part = &subject->scenario->latency };
    return is_distribution(subject) && !condition_holds(&latency, "latency is random");
}

static bool latency_is_drawn(const Subject *subject)
{
    if (is_distribution(subject)) return !latency_is_constant(subject);
    return registry_is_added(subject->scenario->latency.variant);
}

static bool network_is_random(const Subject *subject)
{
    return !latency_is_constant(subject) ||
           condition_holds(subject, "network.access is random or network.upload is random or network.download is "
                                    "random or network.rate is random or network.classes is set");
}

static bool failures_delay(const Subject *subject)
{
    const GPtrArray *parts = subject->scenario->failures;
    for (guint i = 0; i < parts->len; i++)
        if (registry_is_added(((const Part *)parts->pdata[i])->variant)) return true;
    return condition_holds(subject, "failure.kind = slow|spike|delayer");
}

static bool overlay_is_one_of(const Subject *subject, const char *const *names)
{
    const Scenario *scenario = subject->scenario;
    const Variant *overlay = scenario->overlay.variant, *graph = scenario->mesh.variant;
    if (!graph) graph = overlay;
    return !registry_is_added(overlay) && !registry_is_added(graph) && g_strv_contains(names, graph->name);
}

static bool overlay_is_random(const Subject *subject)
{
    static const char *const fixed[] = { "binomial-tree", "chain", "complete", "file", "grid", "hypercube",
                                         "kary-tree", "ring", "star", "torus", NULL };
    return !overlay_is_one_of(subject, fixed);
}

static bool may_be_disconnected(const Subject *subject)
{
    static const char *const connected[] = { "barabasi-albert", "binomial-tree", "chain", "complete", "grid",
                                             "hypercube", "kary-tree", "multi-tree", "random-tree", "ring", "star",
                                             "torus", NULL };
    return !is_live(subject) && (subject->scenario->mesh.variant || !overlay_is_one_of(subject, connected));
}

static bool is_mesh(const Subject *subject)
{
    static const char *const trees[] = { "binomial-tree", "chain", "kary-tree", "multi-tree", "random-tree", "star",
                                         "complete", NULL };
    if (subject->scenario->mesh.variant) return registry_is_added(subject->scenario->overlay.variant);
    return !overlay_is_one_of(subject, trees);
}

static bool has_several_trees(const Subject *subject)
{
    return registry_is_added(subject->scenario->overlay.variant) ||
           condition_holds(subject, "overlay.kind = multi-tree and overlay.trees != 1");
}

/* Overlay files and plug-ins may give nodes positions and names; only a run can tell. */
static bool overlay_may_describe_nodes(const Scenario *scenario)
{
    const Part *graph = scenario->mesh.variant ? &scenario->mesh : &scenario->overlay;
    return ((const Overlay *)graph->variant)->from_file || registry_is_added(graph->variant);
}

static bool has_coordinates(const Subject *subject)
{
    static const char *const drawn[] = { "geometric", "grid", "ring", "torus", NULL };
    return scenario_network(subject->scenario)->position || overlay_may_describe_nodes(subject->scenario) ||
           overlay_is_one_of(subject, drawn);
}

static bool has_place_names(const Subject *subject)
{
    const Part *latency = &subject->scenario->latency;
    const Network *network = scenario_network(subject->scenario);
    bool unnamed = !network->place_name || (strcmp(latency->variant->name, "matrix") == 0 &&
                                            !network->place_name(latency->config, 0));
    return !unnamed || overlay_may_describe_nodes(subject->scenario);
}

static bool routes_over_overlay(const Subject *subject)
{
    const GPtrArray *parts = subject->scenario->models;
    for (guint i = 0; i < parts->len; i++) {
        Setting route = subject_setting(&(Subject){ .scenario = subject->scenario, .part = parts->pdata[i] }, "route");
        if (route.param && *(const int *)route.field) return true;
    }
    return false;
}

/* Returns the type of the section that a producer sends to or a consumer reads from, such as "zmq". */
static const char *partner_of(const Subject *subject)
{
    Setting key = subject_setting(subject, subject_setting(subject, "to").param ? "to" : "from");
    const char *name = *(char *const *)key.field;
    const GPtrArray *parts = subject->scenario->models;
    if (strchr(name, '@')) return "queue";
    for (guint i = 0; i < parts->len; i++) {
        const Part *part = parts->pdata[i];
        const char *type = part->variant->name;
        if (strcmp(part->name, name) == 0 && (strcmp(type, "zmq") == 0 || strcmp(type, "queue") == 0)) return type;
    }
    return "broker";
}

static bool uses_zeromq(const Subject *subject) { return strcmp(partner_of(subject), "zmq") == 0; }
static bool uses_broker(const Subject *subject) { return strcmp(partner_of(subject), "broker") == 0; }

static bool never(const Subject *subject) { return false; }

static bool has_topics(const Subject *subject)
{
    const char *name = *(char *const *)subject_setting(subject, "group").field;
    for (guint i = 0; i < subject->scenario->groups->len; i++) {
        const Group *group = subject->scenario->groups->pdata[i];
        if (g_strcmp0(group->name, name) == 0) return group->topics != PARAM_NO_COUNT;
    }
    return false;
}

static const struct {
    const char *phrase, *opposite;      /* `opposite` may be NULL */
    bool (*holds)(const Subject *subject);
} facts[] = {
    { "the overlay is live", "the overlay is static", is_live },
    { "the overlay is random", NULL, overlay_is_random },
    { "the overlay can have several components", NULL, may_be_disconnected },
    { "the overlay has several trees", NULL, has_several_trees },
    { "the overlay has several spanning trees", NULL, is_mesh },
    { "the scenario has publications", NULL, has_publications },
    { "the scenario has a [zmq] section", NULL, has_zeromq },
    { "the group has topics", NULL, has_topics },
    { "the network is random", NULL, network_is_random },
    { "the network limits bandwidth", NULL, has_bandwidth },
    { "the network has places", NULL, has_places },
    { "the network has routers", NULL, has_links },
    { "the latency is a random distribution", NULL, latency_is_drawn },
    { "the nodes have coordinates", NULL, has_coordinates },
    { "the places of the nodes have names", NULL, has_place_names },
    { "a failure delays messages", NULL, failures_delay },
    { "a section has route = overlay", NULL, routes_over_overlay },
    { "it uses a ZeroMQ socket", "it uses no ZeroMQ socket", uses_zeromq },
    { "the socket is closed, which the processes of a scenario never do", NULL, never },
    { "it uses an AMQP broker", NULL, uses_broker },
};

bool fact_test(const Subject *subject, const char *phrase, bool *holds)
{
    for (size_t i = 0; i < G_N_ELEMENTS(facts); i++) {
        bool opposite = g_strcmp0(facts[i].opposite, phrase) == 0;
        if (!opposite && strcmp(facts[i].phrase, phrase) != 0) continue;
        *holds = facts[i].holds(subject) != opposite;
        return true;
    }
    return false;
}
