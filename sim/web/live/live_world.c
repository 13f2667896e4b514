/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "web/live/live_world.h"

#include <math.h>
#include <string.h>

#include "core/defaults.h"
#include "core/fault.h"
#include "core/name_list.h"
#include "core/strv.h"
#include "experiment/workers/budget.h"
#include "web/live/live_private.h"
#include "report/stored/settings.h"
#include "scenario/defaults/stored.h"
#include "scenario/effect/effects.h"
#include "scenario/layers.h"
#include "scenario/make.h"
#include "scenario/node_names.h"
#include "scenario/nodes/places.h"
#include "workload/publish.h"

enum { MOST_NODES = 5000, MOST_FAILURES = 20000, MOST_CHART_BYTES = 32 << 20 };
static const double MOST_MESSAGES = 5e6;                /* limit per run, so that a run takes only a few seconds */
static const double LONGEST_TIME = 1e9;                 /* latest time that a viewer can choose, ms */

static const char tree_and_mesh[] =
    "[scenario]\ntitle = A tree and a mesh\ndrain = 20 s\n"
    "[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nnodes = 121\n"
    "[workload news]\nkind = publish\npublications = 1\n"
    "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree\n"
    "[variant mesh]\noverlay.kind = random-regular\noverlay.degree = 6\nprotocol.kind = flood\n";

/* ---- running ---- */

static bool fits_the_page(const LiveWorld *world, const Plan *plan, GError **error)
{
    for (uint32_t i = 0; i < plan->variant_count; i++) {
        const Scenario *scenario = plan->scenarios[i];
        if (scenario->nodes != world->nodes)
            return error_set(error, SIM_ERROR_RANGE, "variant '%s' would have %u nodes, but the live page shows %u; "
                             "use the same number in all variants", plan->variants[i], scenario->nodes, world->nodes);
        uint64_t bytes;
        double messages;
        world_estimate(scenario, &bytes, &messages);
        if (scenario->nodes > MOST_NODES || messages > MOST_MESSAGES)
            return error_set(error, SIM_ERROR_RANGE,
                             "%u nodes and about %.0f messages are too many for the live page; use at most %d nodes",
                             scenario->nodes, messages, MOST_NODES);
    }
    return budget_check(plan, error);
}

/* Parses the scenario that the page describes.  If it is invalid or too large, returns NULL and sets *error. */
static Plan *plan_of(const LiveWorld *world, double share, uint64_t seed, GError **error)
{
    g_autofree char *text = live_text(world, seed, share);
    g_autoptr(Plan) plan = plan_parse_stored(text, world->path, NULL, NULL);
    if (!plan) return plan_parse(text, strlen(text), world->path, NULL, error);
    if (faults_count(plan->faults)) {           /* its line numbers are not those of the user's file */
        const Fault *fault = faults_at(plan->faults, 0);
        const char *with_remedy = strstr(fault->text, fault->problem);
        return error_set(error, SIM_ERROR_SCENARIO, "%s: on the live page, which makes its own publication: %s",
                         world->path, with_remedy ? with_remedy : fault->problem), NULL;
    }
    return fits_the_page(world, plan, error) ? g_steal_pointer(&plan) : NULL;
}

/* True if the scenario would be refused for lack of this key, as soon as a viewer cuts a link. */
static bool cut_requires(const LiveWorld *world, const char *key)
{
    g_autofree char *uncut = live_text(world, world->seed, 0);
    g_autofree char *text = g_strconcat(uncut, "[failure cut]\nkind = partition\nfraction = 50 %\n", NULL);
    g_autoptr(Plan) plan = plan_parse_stored(text, world->path, NULL, NULL);
    for (unsigned i = 0; plan && i < faults_count(plan->faults); i++)
        if (g_strcmp0(faults_at(plan->faults, i)->key, key) == 0) return true;
    return false;
}

/* If a cut would require the key, sets it in the variants that lack it, and returns true. */
static bool require_key(LiveWorld *world, const char *section, const char *key, const char *value)
{
    if (!cut_requires(world, key)) return false;

    g_autofree char *text = live_text(world, world->seed, 0);
    g_autoptr(Layers) layers = layers_parse(text, NULL);
    for (uint32_t v = 0; layers->variants[v]; v++) {
        g_autoptr(Ini) setting = layers_merge_first(layers, v);
        const Entry *written = ini_entry(setting, section, NULL, key);
        if (!written || g_str_equal(written->value, "auto"))
            live_text_set(world, layers->variants[v], "%s.%s=%s", section, key, value);
    }
    return true;
}

/* The page cannot ask for these keys.  Its publication is small, so `datagram` changes no variant. */
static void complete_transport(LiveWorld *world)
{
    world->added.over |= require_key(world, "protocol", "over", "datagram");
    world->added.timeout |= require_key(world, "network", "connection-timeout", DEFAULT_TIMEOUT);
}

/* Sets the time of the publication: after live overlays have formed, and after protocols have had time to learn. */
static void set_start(LiveWorld *world, const Plan *plan)
{
    world->start = 2 * SIM_S;
    world->learns = false;
    for (uint32_t i = 0; i < plan->variant_count; i++) {
        if (scenario_overlay(plan->scenarios[i])->live) world->start = 30 * SIM_S;
        world->learns |= !part_has_trait(plan->scenarios[i], &plan->scenarios[i]->protocol, TRAIT_LEARNS_NOTHING);
    }
    if (world->learns) world->start += SIM_S * LIVE_EARLIER * LIVE_PAUSE_S;
}

/* Runs all variants.  If `drawn` is true, records the overlay, the node sets and the deliveries.  Returns an array of
 * RunResult *.  On failure, returns NULL and sets *error. */
static GPtrArray *run_all(const Plan *plan, bool drawn, GError **error)
{
    g_autoptr(GPtrArray) results = g_ptr_array_new_with_free_func((GDestroyNotify)result_free);
    const Recording recording = { .overlay = drawn, .deliveries = drawn ? DELIVERIES_ALL : DELIVERIES_NONE };
    uint64_t seed = random_replication_seed(plan->seed, 0);
    for (uint32_t i = 0; i < plan->variant_count; i++) {
        Scenario scenario = *plan->scenarios[i];
        scenario.record.nodes = drawn;
        RunResult *result = world_run(&scenario, seed, &recording, error);
        if (!result) return NULL;
        g_ptr_array_add(results, result);
    }
    return g_steal_pointer(&results);
}

/* ---- failures ---- */

static bool is_node(const LiveWorld *world, gint64 node)
{
    return node >= 0 && node < world->nodes && node != world->source;
}

static LiveFailure *find_ending(LiveWorld *world, NodeId node, NodeId other, double until)
{
    for (guint i = world->failures->len; i-- > 0;) {
        LiveFailure *failure = &g_array_index(world->failures, LiveFailure, i);
        if (failure->node == node && failure->other == other && failure->until == until) return failure;
    }
    return NULL;
}

static LiveFailure *find_open(LiveWorld *world, NodeId node, NodeId other)
{
    return find_ending(world, node, other, INFINITY);
}

/* A failure at the time of a repair takes that repair back. */
static void fail(LiveWorld *world, NodeId node, NodeId other, double at)
{
    if (find_open(world, node, other) || world->failures->len >= MOST_FAILURES) return;
    LiveFailure *repaired = find_ending(world, node, other, at), failure = { node, other, at, INFINITY };
    if (repaired) repaired->until = INFINITY;
    else g_array_append_val(world->failures, failure);
}

static void revive(LiveWorld *world, NodeId node, NodeId other, double at)
{
    LiveFailure *failure = find_open(world, node, other);
    if (!failure) return;
    if (at > failure->from) failure->until = at;
    else g_array_remove_index(world->failures, (guint)(failure - (LiveFailure *)(void *)world->failures->data));
}

/* A viewer who goes back in the replay decides anew what happens to this node or link from then on.  A `node` of
 * NODE_NONE stands for all nodes. */
static void undo_later_changes(LiveWorld *world, NodeId node, NodeId other, double at)
{
    for (guint i = world->failures->len; i-- > 0;) {
        LiveFailure *failure = &g_array_index(world->failures, LiveFailure, i);
        if ((node != NODE_NONE && failure->node != node) || failure->other != other)
            continue;

        if (failure->from > at)
            g_array_remove_index(world->failures, i);
        else if (failure->until > at)
            failure->until = INFINITY;
    }
}

static uint32_t nodes_down(const LiveWorld *world)
{
    uint32_t down = 0;
    FOR_ITEMS (const LiveFailure, failure, world->failures)
        down += failure->other == NODE_NONE && isinf(failure->until);
    return down;
}

/* The source stays up. */
static uint32_t nodes_of_share(const LiveWorld *world, double share)
{
    return MIN((uint32_t)lround(share * world->nodes), world->nodes - 1);
}

/* Crashes or revives nodes, in a fixed random order, until `share` of them are down. */
static void set_share(LiveWorld *world, double share, double at)
{
    undo_later_changes(world, NODE_NONE, NODE_NONE, at);
    uint32_t wanted = nodes_of_share(world, share), down = nodes_down(world);
    for (uint32_t i = world->nodes; i-- > 0 && down > wanted;) {
        down -= find_open(world, world->order[i], NODE_NONE) != NULL;
        revive(world, world->order[i], NODE_NONE, at);
    }
    for (uint32_t i = 0; i < world->nodes && down < wanted; i++) {
        if (!is_node(world, world->order[i]) || find_open(world, world->order[i], NODE_NONE)) continue;
        fail(world, world->order[i], NODE_NONE, at);
        down++;
    }
}

/* Prepares the next publication.  It follows the last one and all changes so far, so the failures get older. */
static void begin_again(LiveWorld *world)
{
    double changed = LIVE_QUIET;
    for (guint i = 0; i < world->failures->len; i++)
        changed = fmax(changed, live_last_change(&g_array_index(world->failures, LiveFailure, i)));

    double latest = fmax(changed, world->is_published ? 0 : LIVE_BEFORE);
    double passed = LIVE_INTERVAL * fmin(ceil((latest - LIVE_BEFORE) / LIVE_INTERVAL),
                                         floor((changed - LIVE_QUIET) / LIVE_INTERVAL));
    for (guint i = world->failures->len; i-- > 0;) {
        LiveFailure *failure = &g_array_index(world->failures, LiveFailure, i);
        failure->from = fmax(failure->from - passed, LIVE_OLDEST);
        failure->until -= passed;
        if (failure->until <= LIVE_OLDEST) g_array_remove_index(world->failures, i);
    }
    world->is_published = false;
}

/* Prepares a publication without a past: the failures that last are new, and the others have never happened. */
static void begin_anew(LiveWorld *world, bool keeps_cuts)
{
    for (guint i = world->failures->len; i-- > 0;) {
        LiveFailure *failure = &g_array_index(world->failures, LiveFailure, i);
        if (isinf(failure->until) && (keeps_cuts || failure->other == NODE_NONE)) failure->from = LIVE_BEFORE;
        else g_array_remove_index(world->failures, i);
    }
    world->is_published = false;
}

/* ---- messages ---- */

static char *describe(LiveWorld *world)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_of(world, 0, world->seed, &error);      /* no node crashes */
    g_autoptr(GPtrArray) results = plan ? run_all(plan, true, &error) : NULL;
    return results ? live_answer_world(world, plan, results) : live_answer_text("problem", error->message);
}

/* A message from a viewer, and where to put the answers. */
typedef struct { LiveWorld *world; JsonObject *said; GPtrArray *answers; GError **error; const char *line; } Request;

static double number(const Request *request, const char *name, double low, double high, double fallback)
{
    JsonNode *node = json_object_get_member(request->said, name);
    if (!node || !JSON_NODE_HOLDS_VALUE(node)) return fallback;
    double value = json_node_get_double(node);
    return isfinite(value) ? CLAMP(value, low, high) : fallback;
}

static const char *text(const Request *request, const char *name)
{
    JsonNode *node = json_object_get_member(request->said, name);
    return node && JSON_NODE_HOLDS_VALUE(node) ? json_node_get_string(node) : NULL;
}

static bool spread(const Request *request)
{
    g_autoptr(Plan) plan = plan_of(request->world, NAN, request->world->seed, request->error);
    g_autoptr(GPtrArray) results = plan ? run_all(plan, true, request->error) : NULL;
    if (!results) return false;
    for (guint i = 0; i < results->len; i++) {
        WhyQuestion question = { NODE_NONE, PUBLICATION_NONE, .each = true, .scope = WHY_BLAME };
        bool missed = result_metric(results->pdata[i], "delivery_ratio") < 1;
        const GArray *lengths = ((const RunResult *)results->pdata[i])->run_lengths;
        if (lengths->len) plan_remember_drain(plan, i, 0, g_array_index(lengths, RunLengthRow, 0).drain);
        g_autoptr(Why) why = missed ? replay_why(&(WhyRun){ plan, i, 0, 0 }, &question, NULL, NULL) : NULL;
        g_ptr_array_add(request->answers, live_answer_spread(request->world, plan, i, results->pdata[i], why));
    }
    return true;
}

/* Sends everything that the page shows: the sequence charts, or the overlays, the chart and the last publication. */
static bool send_all(const Request *request)
{
    LiveWorld *world = request->world;
    char *answer = world->has_models ? live_talk_look(world, request->error) : describe(world);
    if (answer) g_ptr_array_add(request->answers, answer);
    for (guint i = 0; i < world->dots->len; i++) g_ptr_array_add(request->answers, g_strdup(world->dots->pdata[i]));
    return answer && (world->has_models || spread(request));
}

/* Returns the time in the request, ms.  Time 0 means "before the next publication", so it also calls begin_again(). */
static double prepare_change(const Request *request)
{
    double at = number(request, "at", 0, LONGEST_TIME, 0);
    if (at > 0) return at;

    begin_again(request->world);
    return LIVE_BEFORE;
}

/* Calls `work` for each node or link in a message, such as {"nodes":[17],"at":120} or {"link":[3,17],"at":0}. */
static bool change(const Request *request, void (*work)(LiveWorld *, NodeId, NodeId, double))
{
    LiveWorld *world = request->world;
    double at = prepare_change(request);
    bool is_link = json_object_has_member(request->said, "link");
    JsonNode *node = json_object_get_member(request->said, is_link ? "link" : "nodes");
    JsonArray *list = node && JSON_NODE_HOLDS_ARRAY(node) ? json_node_get_array(node) : NULL;
    guint count = list ? json_array_get_length(list) : 0;
    if (is_link && count == 2) {
        gint64 a = json_array_get_int_element(list, 0), b = json_array_get_int_element(list, 1);
        if (a >= 0 && b >= 0 && a != b && a < world->nodes && b < world->nodes) {
            undo_later_changes(world, (NodeId)MIN(a, b), (NodeId)MAX(a, b), at);
            work(world, (NodeId)MIN(a, b), (NodeId)MAX(a, b), at);
        }
    }
    for (guint i = 0; !is_link && i < count; i++) {
        gint64 id = json_array_get_int_element(list, i);
        if (is_node(world, id)) {
            undo_later_changes(world, (NodeId)id, NODE_NONE, at);
            work(world, (NodeId)id, NODE_NONE, at);
        }
    }
    return spread(request);
}

static bool do_fail(const Request *request) { return change(request, fail); }
static bool do_revive(const Request *request) { return change(request, revive); }

static bool do_share(const Request *request)
{
    set_share(request->world, number(request, "share", 0, 0.95, 0), prepare_change(request));
    return spread(request);
}

static bool do_repair(const Request *request)
{
    double at = prepare_change(request);
    for (guint i = request->world->failures->len; i-- > 0;) {
        LiveFailure *failure = &g_array_index(request->world->failures, LiveFailure, i);
        if (at > failure->from)
            failure->until = fmin(failure->until, at);
        else
            g_array_remove_index(request->world->failures, i);
    }
    return spread(request);
}

static bool do_others(const Request *request)
{
    begin_anew(request->world, true);
    double share = (double)nodes_down(request->world) / request->world->nodes;
    set_share(request->world, 0, LIVE_BEFORE);
    Random random = random_stream(++request->world->shuffles, "live/order", 0);
    random_shuffle(&random, request->world->order, request->world->nodes);
    set_share(request->world, share, LIVE_BEFORE);
    return spread(request);
}

static bool do_publish(const Request *request)
{
    begin_again(request->world);
    request->world->is_published = true;
    request->world->seed++;
    g_ptr_array_add(request->answers, g_strdup("{\"say\":\"play\"}"));
    return spread(request);
}

static bool add_dots(const Request *request, const char *dots)
{
    LiveWorld *world = request->world;
    if (world->chart_bytes + strlen(dots) > MOST_CHART_BYTES)
        return error_set(request->error, SIM_ERROR_RANGE, "the chart is full; start afresh");

    world->chart_bytes += strlen(dots);
    g_ptr_array_add(world->dots, g_strdup(dots));
    g_ptr_array_add(request->answers, g_strdup(dots));
    return true;
}

/* The page sends the dots of a publication after its replay, because viewers can change it until then.  All viewers
 * get this message, so it must not pass for another. */
static bool do_dots(const Request *request)
{
    if (g_strcmp0(text(request, "say"), "dots") != 0)
        return error_set(request->error, SIM_ERROR_SYNTAX, "dots need \"say\": \"dots\"");
    return add_dots(request, request->line);
}

/* One step of "Publish 50 times": publishes with newly drawn crashes, and adds one dot per variant to the chart. */
static bool do_repeat(const Request *request)
{
    LiveWorld *world = request->world;
    double share = (double)nodes_of_share(world, number(request, "share", 0, 0.95, 0)) / world->nodes;
    g_autoptr(Plan) plan = plan_of(world, share, ++world->repeats, request->error);
    g_autoptr(GPtrArray) results = plan ? run_all(plan, false, request->error) : NULL;
    g_autofree char *dots = results ? live_answer_dots(world, plan, results, share) : NULL;
    return dots && add_dots(request, dots);
}

/* A late viewer computes the moment of the replay from the age of the message, us. */
static char *replay_answer(const LiveWorld *world)
{
    return g_strdup_printf("{\"say\":\"replay\",\"age\":%" G_GINT64_FORMAT ",\"state\":%s}",
                           g_get_monotonic_time() - world->replay_time, world->replay);
}

static bool do_replay(const Request *request)
{
    string_reset(&request->world->replay, g_strdup(request->line));
    request->world->replay_time = g_get_monotonic_time();
    g_ptr_array_add(request->answers, replay_answer(request->world));
    return true;
}

static bool do_reset(const Request *request)
{
    LiveWorld old = *request->world;
    g_autoptr(LiveWorld) other = live_world_open(old.is_built_in ? NULL : old.path, request->error);
    if (!other) return false;

    *request->world = *other;
    *other = old;
    return send_all(request);
}

static bool do_save(const Request *request)
{
    const LiveWorld *world = request->world;
    g_autofree char *scenario = world->has_models ? live_talk_text(world) : live_text(world, world->seed, NAN);
    g_ptr_array_add(request->answers, live_answer_text("scenario", scenario));
    return true;
}

/* Sets a key, for example {"variant":"tree","section":"protocol","key":"kind","value":"gossip"}.  If
 * the scenario becomes invalid or too large, keeps the old value and returns false. */
static bool do_set(const Request *request)
{
    LiveWorld *world = request->world;
    const char *section = text(request, "section"), *value = text(request, "value");
    LiveMenu *menu = live_menu_offering(world, text(request, "variant"), section, text(request, "key"), value);
    if (!menu)
        return error_set(request->error, SIM_ERROR_UNKNOWN, "the live page does not offer this value; choose one "
                                                            "from its lists");
    const char *before = menu->chosen;
    menu->chosen = g_intern_string(value);

    LiveWorld changed = *world;
    changed.text = live_menus_apply(world);
    changed.added = world->own_added;
    complete_transport(&changed);
    g_autoptr(Plan) first = plan_of(&changed, NAN, world->seed, request->error);
    if (first) set_start(&changed, first);
    g_autoptr(Plan) plan = first ? plan_of(&changed, NAN, world->seed, request->error) : NULL;

    ini_free(plan ? world->text : changed.text);
    if (plan) *world = changed, begin_anew(world, !g_str_equal(section, "overlay"));
    else menu->chosen = before;
    return plan && send_all(request);
}

/* Handles a message about communication models, such as {"do":"break","kind":"host-crash","target":"n0","at":1500}
 * or {"do":"restore","name":"live-1","after":2000}.  If the changed scenario cannot run, the old one stays. */
static bool handle_talk(const Request *request, const char *action)
{
    if (g_strcmp0(action, "save") == 0) return do_save(request);
    if (g_strcmp0(action, "reset") == 0) return do_reset(request);

    Ini *before = request->world->text, *changed = live_text_with(before, NULL, NULL);
    const char *name = text(request, "name");
    bool is_valid = true;
    if (g_strcmp0(action, "repair") == 0)
        live_talk_remove(changed, name);
    else if (g_strcmp0(action, "restore") == 0 && name)
        live_talk_restore(changed, name, number(request, "after", 0, LONGEST_TIME, 0));
    else if (g_strcmp0(action, "break") == 0)
        is_valid = live_talk_fail(changed, text(request, "kind"), text(request, "target"),
                                  number(request, "at", 0, LONGEST_TIME, 0), request->error);

    request->world->text = changed;
    is_valid = is_valid && send_all(request);
    request->world->text = is_valid ? changed : before;
    ini_free(is_valid ? before : changed);
    return is_valid;
}

void live_world_look(LiveWorld *world, GPtrArray *answers)
{
    g_autoptr(GError) error = NULL;
    send_all(&(Request){ .world = world, .answers = answers, .error = &error });
    if (world->replay) g_ptr_array_add(answers, replay_answer(world));
    if (error) g_ptr_array_add(answers, live_answer_text("problem", error->message));
}

static bool handle(const Request *request)
{
    static const struct { const char *name; bool (*handle)(const Request *request); } actions[] = {
        { "fail", do_fail },       { "revive", do_revive }, { "share", do_share }, { "others", do_others },
        { "publish", do_publish }, { "repeat", do_repeat }, { "save", do_save },   { "set", do_set },
        { "repair", do_repair },   { "replay", do_replay }, { "reset", do_reset }, { "dots", do_dots },
    };
    const char *action = request->said ? text(request, "do") : NULL;
    if (request->said && request->world->has_models) return handle_talk(request, action);
    for (size_t i = 0; i < G_N_ELEMENTS(actions); i++)
        if (g_strcmp0(actions[i].name, action) == 0) return actions[i].handle(request);
    return error_set(request->error, SIM_ERROR_SYNTAX,
                     "unknown message; \"do\" is one of fail, revive, repair, share, others, publish, repeat, save, set, "
                     "replay, reset, dots");
}

/* The parser of JSON is recursive.  A request of the page has only a few brackets. */
static JsonNode *parse(const char *line, GError **error)
{
    enum { MOST_BRACKETS = 100 };
    guint brackets = 0;
    for (const char *at = line; *at; at++) brackets += *at == '[' || *at == '{';
    if (brackets <= MOST_BRACKETS) return json_from_string(line, error);
    return error_set(error, SIM_ERROR_RANGE, "the request has more than %d brackets", MOST_BRACKETS), NULL;
}

void live_world_handle(LiveWorld *world, const char *line, GPtrArray *answers)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(JsonNode) root = parse(line, &error);
    JsonObject *said = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
    if (!error) handle(&(Request){ world, said, answers, &error, line });
    if (error) g_ptr_array_add(answers, live_answer_text("problem", error->message));
}

/* ---- opening ---- */

static void add_note(LiveWorld *world, const char *sentence)
{
    string_reset(&world->left_out, g_strchug(g_strconcat(world->left_out, " ", sentence, NULL)));
}

/* A variant's own seed still wins. */
static void fix_seed(Ini *text, const char *kind)
{
    if (!ini_entry(text, kind, NULL, "seed")) live_text_add(text, kind, NULL, "seed", "1");
}

/* Gives every publication the same overlay and latencies, and the overlay the rate of the user's stream.  All variants
 * share their failures, so those of another size are left out. */
static void fix_overlays(LiveWorld *world, const Plan *original)
{
    fix_seed(world->text, "overlay");
    fix_seed(world->text, "network");

    g_autoptr(GString) others = g_string_new("");
    for (uint32_t v = 0; v < original->variant_count; v++) {
        const char *name = original->variants[v];
        const Scenario *scenario = original->scenarios[(size_t)v * original->point_count];
        if (scenario->nodes != world->nodes) {
            g_ptr_array_remove(world->text->sections, ini_section(world->text, section_kind("variant"), name));
            g_string_append_printf(others, "%s%s", others->len ? ", " : "", name);
            continue;
        }

        g_autoptr(Ini) merged = layers_merge_first(original->layers, v);
        if (scenario->upload_per_child > 0 && !settings_value(merged, "overlay", "rate"))
            live_text_set(world, name, "overlay.rate=%.0f bit/s", workloads_rate(scenario));
    }
    if (!others->len) return;

    g_autofree char *note = g_strdup_printf("Variants that do not have %u nodes are left out: %s.", world->nodes,
                                            others->str);
    add_note(world, note);
}

/* Returns the lowest source of the first workload that names its sources; 0 if there is none. */
static NodeId source_of(const Scenario *scenario)
{
    FOR_PARTS (workload, scenario->workloads) {
        PublishSchedule schedule;
        bool publishes = publish_schedule(workload->variant, workload->config, &schedule);
        g_autoptr(GArray) sources = publishes ? nodes_fixed(scenario, schedule.sources) : NULL;
        if (sources && sources->len) return g_array_index(sources, NodeId, 0);
    }
    return 0;
}

/* Sets the time and the receivers of the publication, and a random order in which nodes crash.  Returns false and sets
 * *error if the scenario is invalid or too large. */
static bool prepare_publications(LiveWorld *world, const Plan *original, GError **error)
{
    bool grouped = live_groups_adopt(world, original);
    fix_overlays(world, original);
    complete_transport(world);
    g_autoptr(Plan) plan = plan_of(world, NAN, world->seed, error);
    if (!plan) return false;
    g_autoptr(GPtrArray) results = grouped ? run_all(plan, true, NULL) : NULL;      /* the page shows an error later */
    if (results) live_groups_fix(world, plan, results);
    set_start(world, plan);

    world->own_text = owner_take_with(world->owner, live_text_with(world->text, NULL, NULL), (GDestroyNotify)ini_free);
    world->own_added = world->added;
    live_menus_make(world, plan);

    world->order = owner_alloc(world->owner, NodeId, world->nodes);
    for (uint32_t i = 0; i < world->nodes; i++) world->order[i] = i;
    Random random = random_stream(world->seed, "live/order", 0);
    random_shuffle(&random, world->order, world->nodes);
    return true;
}

LiveWorld *live_world_open(const char *path, GError **error)
{
    g_autoptr(Plan) plan = path ? plan_read(path, NULL, error)
                                : plan_parse(tree_and_mesh, strlen(tree_and_mesh), "live.ini", NULL, error);
    if (!plan) return NULL;
    bool has_models = plan->has_models && !plan->scenarios[0]->workloads->len;
    Owner *owner = owner_new();
    g_autoptr(LiveWorld) world = g_new0(LiveWorld, 1);
    *world = (LiveWorld){ .text = live_text_with(plan->layers->file, NULL, NULL),
                          .path = owner_take(owner, g_strdup(has_models ? plan->path : path ? path : "live.ini")),
                          .title = owner_take(owner, g_strdup(plan->title)),
                          .nodes = plan->scenarios[0]->nodes,
                          .source = source_of(plan->scenarios[0]),
                          .is_built_in = !path,
                          .has_models = has_models,
                          .seed = plan->seed,
                          .start = 2 * SIM_S,
                          .owner = owner,
                          .menus = owner_array(owner, LiveMenu),
                          .dots = owner_pointers_with(owner, g_free),
                          .failures = owner_array(owner, LiveFailure) };
    if (names_numbers(scenario_names(plan->scenarios[0]))) world->numbers = owner_alloc(owner, uint64_t, world->nodes);
    for (NodeId v = 0; world->numbers && v < world->nodes; v++)
        world->numbers[v] = scenario_node_number(plan->scenarios[0], v);
    world->left_out = live_text_reduce(world->text, has_models);
    if (!path) *world->left_out = '\0';
    if (plan_first_on_sockets(plan)) add_note(world, "All variants are simulated, despite run-on = sockets.");
    return has_models || prepare_publications(world, plan, error) ? g_steal_pointer(&world) : NULL;
}

const char *live_world_left_out(const LiveWorld *world) { return world->left_out; }

void live_world_free(LiveWorld *world)
{
    if (!world) return;
    ini_free(world->text);
    g_free(world->replay);
    g_free(world->left_out);
    owner_free(world->owner);
    g_free(world);
}
