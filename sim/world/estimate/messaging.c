/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An item is one call, or one message for one receiver.  A sender makes items at its own pace, unless it has to wait for
 * replies or for room in a buffer.  So a huge `count` means "until the end" for one sender, and "all at once" for another. */
#include "world/estimate/messaging.h"

#include <float.h>
#include <math.h>

#include "core/bursts.h"
#include "model/socket_sections.h"
#include "registry/plugins.h"
#include "scenario/effect/effects.h"
#include "world/estimate/model_index.h"

/* CPU times, measured with 2 to 2,000 processes. */
#define SECONDS_ROLE 130e-6 /* for each process of a section: its thread and its connection */
#define SECONDS_CALL 6e-6
#define SECONDS_RETRY 1.2e-6
#define SECONDS_SOCKET 3e-6
#define SECONDS_CONNECTION 15e-6
#define SECONDS_ZEROMQ 6e-6
#define SECONDS_QUEUED 12e-6
#define SECONDS_POLL 0.5e-6
#define SECONDS_BYTE 0.15e-9
#define SECONDS_HOP 3e-6      /* for the packets of an item, with route = overlay */
#define SECONDS_ROUTES 150e-9 /* for each link, after a failure or repair */

/* Lower bounds. */
enum { BYTES_OPEN_CALL = 500, BYTES_SENT_MESSAGE = 24 };

#define ASSUMED_LATENCY_NS 50e6
#define WINDOW_BYTES 212992.0 /* the default size of a socket's buffer */

/* What the estimates of all sections share. */
typedef struct {
    const ModelIndex *index;
    double end;             /* ns */
    double latency;         /* the mean, ns */
    double certain_latency; /* the lowest; 1 if it is unknown */
    double subscribers;     /* ZeroMQ sockets */
    double consumed;        /* the most messages that all consumers can process, per ns */
    double produced;        /* the messages that all producers plan */
    double poison;          /* those of them that are poison */
} Context;

/* The work of one section. */
typedef struct {
    double items;
    double seconds_each;
    const Part *routed_by; /* the section whose key `route` applies; may be NULL */
    Burden memory;
} Work;

static bool holds(const Context *context, const Part *part, const char *when)
{
    return condition_holds(&(Subject){ .scenario = context->index->scenario, .part = part }, when);
}

/* The lowest value of a duration, ns; `unknown` if the key is missing, or has no such bound. */
static double least_duration(const Part *part, const char *key, double unknown)
{
    if (registry_is_added(part->variant))
        return unknown;

    const Distribution *law = part_field(part, key, PARAM_DURATION_LAW);
    if (law && (law->kind == LAW_CONSTANT || law->kind == LAW_UNIFORM))
        return law->a;

    const SimTime *constant = part_field(part, key, PARAM_DURATION);
    return constant ? (double)*constant : unknown;
}

/* No node is down before this time, ns. */
static double first_failure(const Scenario *scenario)
{
    double first = INFINITY;
    FOR_PARTS (failure, scenario->failures)
        first = fmin(first, model_part_is(failure, "arrivals") ? 0 : least_duration(failure, "at", 0));
    return first;
}

/* The length of the longest failure before `end`, ns. */
static double longest_failure(const Scenario *scenario, double end)
{
    double longest = 0;
    FOR_PARTS (failure, scenario->failures) {
        double at = estimate_value(failure, "at"), until = estimate_value(failure, "until");
        double length = (until > 0 ? fmin(until, end) : end) - at;
        double recovery = estimate_value(failure, "recover-after");
        longest = fmax(longest, recovery > 0 ? fmin(recovery, length) : length);
    }
    return longest;
}

/* The messages that one process of a producer would send in `span` if it never had to wait. */
static double planned_messages(const Part *producer, double span)
{
    Bursts bursts = { (uint32_t)estimate_value(producer, "burst"), (SimTime)estimate_value(producer, "burst-every") };
    double paced = bursts_count_within(&bursts, estimate_value(producer, "arrivals"), (SimTime)fmin(span, 0x1p62));
    return fmin(paced, estimate_value(producer, "count"));
}

static double lowest_latency(const Scenario *scenario)
{
    if (scenario->network.override_count || scenario->sites)
        return 1;
    return least_duration(&scenario->latency, "latency", 1);
}

static Context context_of(const ModelIndex *index, const RunSize *run)
{
    const Scenario *scenario = index->scenario;
    Context context = { .index = index,
                        .end = run->seconds * SIM_S - (double)scenario->settings.settle,
                        .latency = ASSUMED_LATENCY_NS,
                        .certain_latency = 1 };
    if (scenario->latency.variant && params_find(scenario->latency.variant->params, "latency")) {
        context.latency = estimate_value(&scenario->latency, "latency");
        context.certain_latency = lowest_latency(scenario);
    }

    FOR_PARTS (part, scenario->models) {
        double processes = model_index_processes(index, part, "processes").count;
        if (model_part_is(part, "zmq") && holds(&context, part, "type = SUB|XSUB"))
            context.subscribers += processes;
        if (model_part_is(part, "consumer"))
            context.consumed += processes / fmax(estimate_value(part, "service-time"), 1);
        if (model_part_is(part, "producer")) {
            double messages = processes * planned_messages(part, context.end);
            context.produced += messages;
            context.poison += messages * estimate_value(part, "poison");
        }
    }
    return context;
}

/* ---- pace ---- */

/* The time for which the processes of a section work, ns. */
static double span_of(const Context *context, const Part *part, const Processes *processes)
{
    return fmax(0, context->end - processes->start - estimate_value(part, "start"));
}

/* How many of `count` items fit into `span`, if one begins every `gap` ns. */
static double items_within(double span, double gap, double count)
{
    if (span <= 0)
        return 0;
    return gap > 0 ? fmin(count, 1 + span / gap) : count;
}

static bool is_local(const Processes *processes, NodeId peer)
{
    return peer != NODE_NONE && processes->node == peer;
}

static bool are_apart(const Processes *a, const Processes *b)
{
    return a->highest < b->lowest || b->highest < a->lowest;
}

static double round_trip(const Context *context, const Processes *processes, NodeId peer)
{
    return is_local(processes, peer) ? 0 : 2 * context->latency;
}

/* The time that `bytes` add to a busy connection, ns. */
static double transfer_time(const Context *context, double bytes, double trip)
{
    const Distribution *upload = &context->index->scenario->network.upload;
    double sending = upload->kind == LAW_ABSENT ? 0 : 8 * bytes * SIM_S / distribution_mean(upload);
    return fmax(sending, trip * bytes / WINDOW_BYTES);
}

/* ---- calls ---- */

/* The servers that the clients of one section call. */
typedef struct {
    const Part *last;
    double count;
    double remote; /* those that are not known to share the clients' node */
    double apart;  /* those that are known to share no node with a client */
    double threads;
} Servers;

static Servers servers_of(const Context *context, const Part *client, const Processes *clients)
{
    Servers servers = { 0 };
    g_auto(GStrv) names = parse_list(model_part_text(client, "rpc"));

    for (char **name = names; *name; name++) {
        const Part *server = model_index_find(context->index, "rpc", *name);
        if (!server)
            continue;

        Processes own = model_index_processes(context->index, server, "server");
        double threads = estimate_value(server, "threads");
        servers.last = server;
        servers.count += own.count;
        servers.remote += is_local(clients, own.node) ? 0 : own.count;
        servers.apart += are_apart(clients, &own) ? own.count : 0;
        servers.threads += threads > 0 ? own.count * threads : INFINITY;
    }
    return servers;
}

static double within_deadline(const Part *client, double time)
{
    double deadline = estimate_value(client, "deadline");
    return deadline > 0 ? fmin(time, deadline) : time;
}

/* The further attempts of one process, if the longest failure hits its servers.  A few per call do not change the order
 * of magnitude, and are left out.  `gap` is the time between its calls. */
static double retries_of(const Context *context, const Part *client, double trip, double gap, double calls)
{
    enum { FEW_ATTEMPTS = 5 };
    double most = estimate_value(client, "max-attempts");
    if (most > 0 && most <= FEW_ATTEMPTS)
        return 0;

    double backoff = estimate_value(client, "initial-backoff");
    if (backoff > 0 && estimate_value(client, "backoff-multiplier") > 1)
        backoff = INFINITY;
    backoff = fmin(backoff, estimate_value(client, "max-backoff"));

    /* Attempts that take no time end the run with an error. */
    double period = trip + (holds(context, client, "hedge-after is set") ? 0 : backoff);
    if (period <= 0)
        return 0;

    double outage = longest_failure(context->index->scenario, context->end);
    double attempts = fmin(within_deadline(client, outage) / period, most > 0 ? most : INFINITY);
    if (holds(context, client, "loop = closed"))
        return fmin(outage / period, calls * attempts);
    return items_within(outage, gap, calls) * attempts / 2;
}

static Work calls_work(const Context *context, const Part *part, const Processes *clients)
{
    Servers servers = servers_of(context, part, clients);
    if (!servers.last || servers.count == 0)
        return (Work){ 0 };

    double requests = clients->count * (holds(context, part, "spread = all") ? servers.count : 1);
    double remote = servers.remote / servers.count;
    double gap = estimate_value(part, "arrivals");
    bool is_closed = holds(context, part, "loop = closed");
    if (is_closed) {
        double service = estimate_value(servers.last, "service-time");
        double threads = servers.threads / (holds(context, part, "spread = pick-first") ? servers.count : 1);
        double queued = service * requests / threads - gap;
        gap += within_deadline(part, fmax(2 * remote * context->latency + service, queued));
    }

    double calls = items_within(span_of(context, part, clients), gap, estimate_value(part, "calls"));
    double retries = retries_of(context, part, 2 * remote * context->latency, gap, calls);
    Work work = { .items = requests * (calls + retries * SECONDS_RETRY / SECONDS_CALL),
                  .seconds_each = SECONDS_CALL,
                  .routed_by = servers.last };
    if (is_closed)
        return work;

    /* A call to another node is open for at least a round trip, unless it times out. */
    double lasts = within_deadline(part, 2 * context->certain_latency);
    double timeout = estimate_value(part, "attempt-timeout");
    if (timeout > 0)
        lasts = fmin(lasts, timeout);

    double open = servers.apart / servers.count * requests * items_within(lasts, gap, calls);
    work.memory = (Burden){ open * BYTES_OPEN_CALL, part->variant->name, part->name, "calls",
                            "use fewer calls or a longer time between them" };
    return work;
}

/* ---- sockets ---- */

static Work socket_work(const Context *context, const Part *part, const Processes *clients)
{
    const GArray *sizes = socket_client_sizes(part->config);
    double messages = MAX(sizes->len, 1);
    double mean_size = 0;
    for (guint i = 0; i < sizes->len; i++)
        mean_size += (double)g_array_index(sizes, uint64_t, i) / messages;

    const Part *server = model_index_find(context->index, "socket-server", model_part_text(part, "server"));
    NodeId peer = server ? model_index_processes(context->index, server, "processes").node : NODE_NONE;
    double trip = round_trip(context, clients, peer);

    double connection = estimate_value(part, "arrivals") + (messages - 1) * estimate_value(part, "think-time");
    if (holds(context, part, "type = stream"))
        connection += trip + messages * transfer_time(context, mean_size, trip);
    if (server && holds(context, server, "answer = echo"))
        connection += messages * trip;

    double planned = messages * estimate_value(part, "connections");
    double sent = items_within(span_of(context, part, clients), connection / messages, planned);
    return (Work){ .items = clients->count * sent,
                   .seconds_each = SECONDS_SOCKET + SECONDS_CONNECTION / messages + mean_size * SECONDS_BYTE,
                   .routed_by = part };
}

/* ---- producers and consumers ---- */

/* How a destination treats the messages of one producer. */
typedef struct {
    double wait; /* per message, ns */
    double copies;
    bool never_blocks;
} Destination;

static Destination socket_destination(const Context *context, const Part *socket, const Processes *producers,
                                      double size)
{
    Destination to = { .copies = 1 };
    if (holds(context, socket, "type = PUB|XPUB")) {
        to.copies = fmax(context->subscribers, 1);
        to.never_blocks = holds(context, socket, "nodrop = no");
    }
    if (to.never_blocks)
        return to;

    double trip = 2 * context->latency;
    to.wait = holds(context, socket, "type = REQ") ? trip : transfer_time(context, size, trip);
    if (context->consumed > 0 && estimate_value(socket, "sndhwm") > 0)
        to.wait = fmax(to.wait, producers->count * to.copies / context->consumed);
    return to;
}

static double exchange_copies(const Context *context, const char *name)
{
    const Part *exchange = model_index_find(context->index, "exchange", name);
    if (!exchange || !holds(context, exchange, "type = fanout"))
        return 1;
    return fmax(GPOINTER_TO_UINT(g_hash_table_lookup(context->index->bindings, name)), 1);
}

static Destination destination_of(const Context *context, const Part *part, const Processes *producers,
                                  const Part *service)
{
    double size = estimate_value(part, "size");
    if (model_part_is(service, "zmq"))
        return socket_destination(context, service, producers, size);

    NodeId node = (NodeId)estimate_value(service, "node");
    double trip = round_trip(context, producers, node);
    double storing = estimate_value(service, "store-latency");
    bool is_broker = model_part_is(service, "broker");

    Destination to = { .copies = exchange_copies(context, model_part_text(part, "to")),
                       .never_blocks = !is_broker && is_local(producers, node) && storing == 0 };
    if (!is_local(producers, node))
        to.wait = transfer_time(context, size, trip);
    if (!is_broker || holds(context, part, "wait-for-confirm = yes"))
        to.wait += trip + storing;
    return to;
}

static Work producer_work(const Context *context, const Part *part, const Processes *producers)
{
    const Part *service = model_index_service(context->index, model_part_text(part, "to"));
    if (!service)
        return (Work){ 0 };

    Destination to = destination_of(context, part, producers, service);
    double span = span_of(context, part, producers);
    double sent = producers->count * items_within(span, to.wait, planned_messages(part, span));
    double each = model_part_is(service, "zmq") ? SECONDS_ZEROMQ : SECONDS_QUEUED;

    Work work = { .items = sent * to.copies, .seconds_each = each, .routed_by = service };
    if (to.never_blocks)
        work.memory = (Burden){ sent * BYTES_SENT_MESSAGE, part->variant->name, part->name, "count",
                                "use fewer messages or a longer time between them" };
    return work;
}

/* How often a message may return to the queue of a consumer. */
static double returns_allowed(const Context *context, const Part *consumer, const Part *service)
{
    const char *from = model_part_text(consumer, "from");
    const Part *queue =
        model_part_is(service, "broker") ? model_index_find(context->index, "amqp-queue", from) : service;
    if (!queue)
        return INFINITY;

    const uint32_t *limit = part_field(queue, "delivery-limit", PARAM_COUNT);
    if (limit && *limit != PARAM_NO_COUNT)
        return *limit;

    double threshold = estimate_value(queue, "backout-threshold");
    return threshold > 0 ? threshold : INFINITY;
}

/* The messages that come back to a consumer, because they are poison or exceed the visibility timeout. */
static double redeliveries_of(const Context *context, const Part *part, const Processes *consumers, const Part *service)
{
    double work = estimate_value(part, "service-time");
    double period = work + round_trip(context, consumers, (NodeId)estimate_value(service, "node"));
    if (period <= 0 || model_part_is(service, "zmq") || holds(context, part, "ack = auto"))
        return 0;

    double span = span_of(context, part, consumers);
    double returns = returns_allowed(context, part, service);
    double timeout = estimate_value(service, "visibility-timeout");
    double again = timeout > 0 ? context->produced * fmin(floor(period / timeout), returns) : 0;
    if (holds(context, part, "on-poison = crash")) {
        double crashes = span / (period + consumers->downtime);
        again += fmin(context->poison * fmin(crashes, returns), consumers->count * crashes);
    } else if (holds(context, part, "requeue = yes")) {
        again += context->poison * fmin(span / period, returns);
    }

    /* Only with pushed messages can a consumer have several in flight. */
    double window = 1, prefetch = estimate_value(part, "prefetch");
    if (holds(context, part, "mode = push|notify and it uses an AMQP broker"))
        window = prefetch > 0 ? prefetch : DBL_MAX;
    return fmin(again, consumers->count * span / fmax(work, period / window));
}

static Work polling_work(const Context *context, const Part *part, const Processes *consumers, const Part *service)
{
    if (!holds(context, part, "mode = poll"))
        return (Work){ 0 };

    double trip = 0;
    if (!model_part_is(service, "zmq"))
        trip = round_trip(context, consumers, (NodeId)estimate_value(service, "node"));

    double polls = consumers->count * span_of(context, part, consumers) / (estimate_value(part, "poll") + trip);
    if (trip == 0)
        return (Work){ .items = polls, .seconds_each = SECONDS_POLL };
    return (Work){ .items = polls, .seconds_each = SECONDS_CALL, .routed_by = service };
}

/* The first delivery of a message counts at its producer, so only polls and redeliveries remain. */
static Work consumer_work(const Context *context, const Part *part, const Processes *consumers)
{
    const Part *service = model_index_service(context->index, model_part_text(part, "from"));
    if (!service)
        return (Work){ 0 };

    Work polls = polling_work(context, part, consumers, service);
    Work again = { .items = redeliveries_of(context, part, consumers, service),
                   .seconds_each = SECONDS_CALL,
                   .routed_by = service };
    return again.items * again.seconds_each > polls.items * polls.seconds_each ? again : polls;
}

/* ---- all sections ---- */

static Work work_of(const Context *context, const Part *part, const Processes *processes)
{
    if (model_part_is(part, "rpc-client"))
        return calls_work(context, part, processes);
    if (model_part_is(part, "socket-client"))
        return socket_work(context, part, processes);
    if (model_part_is(part, "producer"))
        return producer_work(context, part, processes);
    if (model_part_is(part, "consumer"))
        return consumer_work(context, part, processes);
    return (Work){ 0 };
}

/* The time for forwarding so many items along the overlay, and for finding new routes after failures. */
static double routing_seconds(const Scenario *scenario, const RunSize *run, double items)
{
    if (run->degree >= run->nodes - 1)
        return 0;

    double hops = log(run->nodes) / log(fmax(run->degree - 1, 2));
    bool searches = scenario->network.heal && !scenario_overlay(scenario)->live;
    double updates = searches ? fmin(burden_changes(scenario, run, &(Burden){ 0 }), items) : 0;
    return items * hops * SECONDS_HOP + updates * run->nodes * run->degree * SECONDS_ROUTES;
}

double messaging_seconds(const Scenario *scenario, const RunSize *run)
{
    if (!scenario->models->len)
        return 0;

    g_auto(ModelIndex) index = model_index_new(scenario);
    Context context = context_of(&index, run);

    double seconds = 0, routed = 0;
    FOR_PARTS (part, scenario->models) {
        Processes processes = model_index_processes(&index, part, "processes");
        Work work = work_of(&context, part, &processes);

        seconds += processes.count * SECONDS_ROLE + work.items * work.seconds_each;
        if (work.routed_by && holds(&context, work.routed_by, "route = overlay"))
            routed += work.items;
    }
    return seconds + routing_seconds(scenario, run, routed);
}

double messaging_bytes(const Scenario *scenario, const RunSize *run, Burden *largest)
{
    if (!scenario->models->len)
        return 0;

    g_auto(ModelIndex) index = model_index_new(scenario);
    Context context = context_of(&index, run);
    context.end = fmin(context.end, first_failure(scenario));

    double bytes = 0;
    FOR_PARTS (part, scenario->models) {
        Processes processes = model_index_processes(&index, part, "processes");
        bytes += burden_keep(largest, work_of(&context, part, &processes).memory);
    }
    return bytes;
}
