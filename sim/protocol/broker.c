/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Broker: each node is a client of its nearest broker.  A publication goes to the broker of its source, from there to
 * the other brokers, and from each to its clients.  tree/tree_brokers.c has the behavior of the nodes. */
#include "core/about.h"
#include "core/message_kinds.h"
#include "core/phrase.h"
#include "protocol/parts/brokers.h"

typedef BrokerConfig Config; /* the name that FIELD() expects */

static const Param params[] = {
    { "brokers", PARAM_MEMBERS, FIELD(brokers), "1", 0, 0,
      "the brokers: a count or nodes(SET); a count takes the lowest numbers that are no source, spread evenly over "
      "the sites; they form the set `brokers`, and the other nodes the set `clients`",
      NULL },
    { "retain", PARAM_DURATION, FIELD(retain), "off", 1, 9e18,
      "time for which brokers and sources keep a publication; a client then fetches what it has missed, also after "
      "its restart, and a source resends what its broker has not confirmed; off: nothing is fetched, and a group's "
      "publications go only to brokers that serve a member",
      NULL },
    { "heartbeat", PARAM_DURATION, FIELD(tree.heartbeat), DEFAULT_HEARTBEAT, 1, 9e18,
      "time between heartbeats, which a broker exchanges with its clients and the other brokers", NULL },
    { "timeout", PARAM_DURATION, FIELD(tree.timeout), "", 1, 9e18,
      "time for which a broker must be silent until its client moves to the next nearest one; default: 3.5 heartbeats",
      NULL },
    SUSPECT_BUSY_PARAM(FIELD(tree.suspect_busy)),
    TREE_CLOCK_PARAM,
    { "retry", PARAM_DURATION, FIELD(tree.retry), "1 s", 1, 9e18,
      "timeout of a request to a new broker, or for a missing publication", NULL },
    { "failback", PARAM_DURATION, FIELD(tree.failback), "off", 1, 9e18,
      "interval at which a client with a substitute broker asks its first broker to take it back; off: it stays",
      NULL },
    PARAM_END
};

/* Sets the keys of the tree that a broker does not offer. */
static void check(void *data, const Keys *keys)
{
    Config *config = data;
    config->tree.repair = REPAIR_ROOT;
    config->tree.recover = config->tree.recover_last = config->retain > 0;
    config->tree.buffer = UINT32_MAX; /* `retain` limits it by time */
    tree_check(&config->tree, keys);
}

static double idle(const void *data, const RunSize *run)
{
    const Config *config = data;
    return 2.0 * SIM_S / (double)config->tree.heartbeat;
}

/* A client has a path of one node, and an entry among the children of its broker. */
static double heap(const void *config, const RunSize *run)
{
    enum { BYTES_LISTS = 150 };
    return BYTES_LISTS;
}

const Protocol protocol_broker = {
    .variant = {
        .name = "broker",
        .summary = "clients publish to and receive from their nearest broker, and the brokers forward to each other; "
                   "needs no overlay",
        .source = "baseline; a full mesh of brokers, as in a NATS cluster",
        .omits = "storage on disk, unless a failure has keep-state; a quorum among the brokers; subscription messages: "
                 "brokers tell each other their clients, and know the groups of these; cutting off a slow client, as "
                 "NATS does; a limit on unacknowledged publications; without `retain`, a source's buffer while it "
                 "reconnects; a limit on the attempts to reconnect",
        .note = "the timers are those of a tuned NATS, whose clients by default ping every 2 min, take a random "
                "server, and have no failback.  A broker drops a client "
                "that is silent for `timeout`.  Heartbeats confirm publications, and requests follow the rules of "
                "`tree` with recover = yes.  The section [broker] is not this protocol, but a broker of AMQP",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .state_size = sizeof(BrokerState), .shared_size = sizeof(BrokerShared), .fixed_overlay = true, .detects = true,
    .counters = tree_counters, .copies = tree_copies, .idle = idle, .heap = heap,
    .prepare = brokers_prepare, .release = brokers_release, .start = brokers_start, .stop = brokers_stop,
    .publish = brokers_publish, .receive = brokers_receive, .timer = brokers_timer,
    .neighbor_down = tree_connection_broken,
};

KEY_FACTS(params, { "brokers", KEY_SELECTS_CORE, NULL }, { "brokers", KEY_HEADING, "broker nodes" },
          { "retain", KEY_RECOVERS, "10 min" }, { "retain", KEY_CATCHES_UP, "10 min" }, { "retain", KEY_STORES, NULL },
          { "retain", KEY_CAPACITY, "24 h" }, { "retain", KEY_TRY, "10 min" }, { "retain", KEY_HEADING, "retention" },
          { "heartbeat retry", KEY_WAIT, NULL }, { "heartbeat", KEY_PERIOD, NULL },
          { "heartbeat", KEY_HEADING, "heartbeat interval of the brokers" }, { "timeout", KEY_DETECTS, NULL },
          { "heartbeat timeout clock retry", KEY_MAY_DIFFER, NULL }, { "clock", KEY_ASSUMPTION, NULL })

SUSPECT_BUSY_FACTS(params)
TREE_FAILBACK_FACTS(params, "failback interval of the clients")

KEY_DEFAULTS(params, { "retry", DEFAULT_PERIOD_TEXT, default_period })

KIND_PHRASE(protocol_broker, TERSELY("each node is a client of its nearest broker", "brokers"))

SUSPECT_BUSY_CONTRASTS(params)

KEY_PHRASES(params, { "brokers", "{brokers} [broker/brokers]", NULL },
            { "timeout", BRIEFLY("after {timeout} of silence, a client moves to the next broker", "timeout {timeout}"),
              NULL },
            { "failback",
              BRIEFLY("a client tries to return to its first broker every {failback}", "failback every {failback}"),
              "failback is set" },
            { "retain", TERSELY("a client fetches what it missed in the last {retain}", "retention {retain}"),
              "retain is set" },
            { "retain", ESSENTIAL("no retention"), NULL })

MESSAGE_KINDS(protocol_broker, { TREE_DOWN, "publication" }, { TREE_AFTER_GAP, "after-gap" },
              { TREE_RECOVERED, "recovered" }, { TREE_ASK | ABOUT_PUBLICATIONS, "request" },
              { TREE_ASK_REST | ABOUT_PUBLICATIONS, "request-rest" }, { TREE_HEARTBEAT, "heartbeat" },
              { TREE_ALIVE, "alive" }, { TREE_ATTACH, "attach" }, { TREE_ACCEPT, "accept" }, { TREE_LEAVE, "leave" },
              { TREE_GONE, "gone" }, { BROKER_CLIENTS, "clients" })

KIND_TRAITS(protocol_broker, { TRAIT_ASSUMES_ALL_LINKED, NULL }, { TRAIT_OWN_LINKS, NULL },
            { TRAIT_STARTS_FORMED, NULL }, { TRAIT_LEARNS_NOTHING, NULL }, { TRAIT_RELAYS_ON_PATHS, NULL },
            { TRAIT_REAL_ONE_CONNECTS, NULL }, { TRAIT_CATCHES_UP, "retain is set" })
