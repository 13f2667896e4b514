/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/zeromq_sections.h"

#include <string.h>

#include "core/condition.h"
#include "core/environment.h"
#include "core/fault.h"
#include "model/role.h"
#include "model/route.h"
#include "model/tcp_keys.h"

const Param zmq_params[] = {
    { "processes", PARAM_TEXT, offsetof(ZmqConfig, processes), NULL, 0, 0,
      "processes that each open one socket: NAME, NAME[0..3], …", NULL },
    { "type", PARAM_CHOICE, offsetof(ZmqConfig, type), NULL, 0, 0, "socket type",
      "PAIR|PUB|SUB|REQ|REP|DEALER|ROUTER|PULL|PUSH|XPUB|XSUB" },
    { "bind", PARAM_TEXT, offsetof(ZmqConfig, bind), "", 0, 0,
      "endpoints to bind: PROCESS.NAME with a process of this section, or inproc://NAME", NULL },
    { "connect", PARAM_TEXT, offsetof(ZmqConfig, connect), "", 0, 0,
      "endpoints to connect to: PROCESS.NAME, PROCESS[0..3].NAME or inproc://NAME", NULL },
    { "at", PARAM_DURATION_LAW, offsetof(ZmqConfig, at), "0 s", 0, 0,
      "delay between the start of the process and bind or connect", NULL },
    { "sndhwm", PARAM_COUNT, offsetof(ZmqConfig, options.sndhwm), "1000", 0, 4e9,
      "send high-water mark: maximum queued messages per peer; 0: no limit", NULL },
    { "rcvhwm", PARAM_COUNT, offsetof(ZmqConfig, options.rcvhwm), "1000", 0, 4e9,
      "receive high-water mark: maximum unread messages per peer; 0: no limit", NULL },
    { "sndbuf", PARAM_SIZE, offsetof(ZmqConfig, options.sndbuf), "212992 B", 1, 0x1p40,
      "size of the send buffer of each connection, or auto: it grows up to 4 MiB, as libzmq's does by default on Linux",
      "auto" },
    { "rcvbuf", PARAM_SIZE, offsetof(ZmqConfig, options.rcvbuf), "212992 B", 1, 0x1p40,
      "size of the receive buffer of each connection, or auto: it grows with the read rate from 128 KiB to 6 MiB, as "
      "libzmq's does by default on Linux", "auto" },
    TCP_KEYS(ZmqConfig, options.tuning, keepalive),
    { "linger", PARAM_DURATION, offsetof(ZmqConfig, options.linger), "off", 0, 0x1p62,
      "maximum time that a closed socket keeps sending its queued messages; off: no limit", NULL },
    { "immediate", PARAM_BOOL, offsetof(ZmqConfig, options.immediate), "no", 0, 0,
      "queue messages only for established connections; a disconnection also drops the unread ones", NULL },
    { "conflate", PARAM_BOOL, offsetof(ZmqConfig, options.conflate), "no", 0, 0, "keep only the newest message", NULL },
    { "nodrop", PARAM_BOOL, offsetof(ZmqConfig, options.nodrop), "no", 0, 0,
      "PUB, XPUB: wait for the slowest subscriber instead of dropping messages", NULL },
    { "verbose", PARAM_BOOL, offsetof(ZmqConfig, options.verbose), "no", 0, 0,
      "XPUB: report repeated subscriptions too", NULL },
    { "mandatory", PARAM_BOOL, offsetof(ZmqConfig, options.mandatory), "no", 0, 0,
      "ROUTER: return an error for unroutable messages instead of dropping them", NULL },
    { "handover", PARAM_BOOL, offsetof(ZmqConfig, options.handover), "no", 0, 0,
      "ROUTER: a new peer replaces the old peer with the same routing-id", NULL },
    { "routing-id", PARAM_TEXT, offsetof(ZmqConfig, routing_id), "", 0, 0,
      "name by which a ROUTER addresses this socket; the value 'process' means the name of the process", NULL },
    { "relaxed", PARAM_BOOL, offsetof(ZmqConfig, options.relaxed), "no", 0, 0,
      "REQ: allow a new request before the reply arrives", NULL },
    { "correlate", PARAM_BOOL, offsetof(ZmqConfig, options.correlate), "no", 0, 0,
      "REQ: number the requests to detect late replies", NULL },
    { "timeout", PARAM_DURATION, offsetof(ZmqConfig, options.sndtimeo), "off", 0, 0x1p62,
      "maximum time that a send blocks, or a REQ waits for a reply; off: no limit", NULL },
    { "reply-size", PARAM_SIZE, offsetof(ZmqConfig, reply), "", 0, 0x1p31,
      "REP, ROUTER: size of each reply; default: size of the request", NULL },
    { "reconnect-ivl", PARAM_DURATION, offsetof(ZmqConfig, options.reconnect_ivl), "100 ms", 0, 0x1p62,
      "delay before a reconnection attempt, plus a random time below this value; 0 s or off: do not reconnect", NULL },
    { "reconnect-ivl-max", PARAM_DURATION, offsetof(ZmqConfig, options.reconnect_ivl_max), "0 s", 0, 0x1p62,
      "double the reconnection delay up to this value; 0 s: it does not grow", NULL },
    { "heartbeat", PARAM_TEXT, offsetof(ZmqConfig, heartbeat), "", 0, 0,
      "INTERVAL/TIMEOUT of heartbeats, for example 1 s/3 s; a timeout of 0 s never expires; default: no heartbeats", NULL },
    { "heartbeat-ttl", PARAM_DURATION, offsetof(ZmqConfig, options.heartbeat_ttl), "0 s", 0, 0x1p62,
      "tell the peer to disconnect if it receives nothing for this long, rounded down to tenths of a second; 0 s: "
      "never", NULL },
    { "subscribe", PARAM_TEXT, offsetof(ZmqConfig, subscribe), "", 0, 0,
      "SUB, XSUB: topic prefixes to subscribe to; *: all topics (default for SUB)", NULL },
    { "strict-rfc", PARAM_BOOL, offsetof(ZmqConfig, options.strict_rfc), "no", 0, 0,
      "drop unread messages when their sender disconnects, as the ZeroMQ RFCs require", NULL },
    MODEL_ROUTE(ZmqConfig, options.overlay),
    PARAM_END
};

KEY_PHRASES(zmq_params,
    { "type", DETAIL("talks to one peer"), "type = PAIR" },
    { "type", DETAIL("sends to all subscribers"), "type = PUB|XPUB" },
    { "type", DETAIL("receives as a subscriber"), "type = SUB|XSUB" },
    { "type", DETAIL("sends requests"), "type = REQ" },
    { "type", DETAIL("answers requests"), "type = REP" },
    { "type", DETAIL("sends to its peers in turn"), "type = PUSH|DEALER" },
    { "type", DETAIL("addresses each peer separately"), "type = ROUTER" },
    { "type", DETAIL("receives from its peers in turn"), "type = PULL" },
    { "bind", "", "the scenario has two [zmq] sections" },
    { "bind", "listens at {bind}", NULL },
    { "connect", "opens the connection", "connect is set and the scenario has two [zmq] sections" },
    { "connect", "connects to {connect}", NULL },
    { "at", "opens after {at}", "at is set" },
    { "immediate", "queues only for connected peers", "immediate = yes" },
    { "conflate", "keeps only the newest message", "conflate = yes" },
    { "nodrop", "waits for the slowest subscriber", "nodrop = yes" },
    { "correlate", "ignores late replies", "correlate = yes" },
    { "timeout", "timeout {timeout}", NULL },
    { "subscribe", "subscribes to \"{subscribe}\"", NULL })

KEY_CONTRASTS(zmq_params,
    { "sndhwm", "no send queue limit", "sndhwm = 0" },
    { "sndhwm", "send queue limit {sndhwm}", NULL },
    { "rcvhwm", "no receive queue limit", "rcvhwm = 0" },
    { "rcvhwm", "receive queue limit {rcvhwm}", NULL },
    { "sndbuf", "send buffer {sndbuf}", NULL },
    { "rcvbuf", "receive buffer {rcvbuf}", NULL },
    { "relaxed", "may send the next request without a reply", "relaxed = yes" },
    { "relaxed", "needs a reply before the next request", NULL },
    { "reconnect-ivl", "reconnects after {reconnect-ivl*1..2} (random)", "reconnect-ivl != 0" },
    { "heartbeat", "no heartbeats", "heartbeat is not set" },
    { "heartbeat", "heartbeat interval/timeout {heartbeat}", NULL })

ENVIRONMENT_KEYS(zmq_params, "reply-size")

KEY_FACTS(zmq_params,
    { "sndhwm", KEY_HEADING, "send queue limit" },
    { "rcvhwm", KEY_HEADING, "receive queue limit" },
    { "sndbuf", KEY_HEADING, "send buffer" },
    { "rcvbuf", KEY_HEADING, "receive buffer" },
    { "reconnect-ivl", KEY_HEADING, "reconnection delay" },
    { "at", KEY_HEADING, "delay before bind or connect" })

TCP_CONTRASTS(zmq_params)
ROUTE_KEY(zmq_params)

KEY_CONDITIONS(zmq_params,
    { "idle", "congestion != none" },
    { "sndhwm", "type != PULL" },
    { "rcvhwm", "type != PUSH" },
    { "timeout", "type != PULL|SUB|XSUB|PUB|XPUB|ROUTER or nodrop = yes or mandatory = yes" },
    { "linger", "the socket is closed, which the processes of a scenario never do" },
    { "sndhwm rcvhwm nodrop", "conflate = no" },
    { "nodrop", "type = PUB|XPUB" },
    { "verbose", "type = XPUB" },
    { "mandatory handover", "type = ROUTER" },
    { "relaxed correlate", "type = REQ" },
    { "reply-size", "type = REP|ROUTER" },
    { "immediate reconnect-ivl reconnect-ivl-max", "connect is set" },
    { "heartbeat-ttl", "heartbeat is set" })

const Param zmq_proxy_params[] = {
    { "process", PARAM_TEXT, offsetof(ZmqProxyConfig, processes), NULL, 0, 0,
      "processes that each run one proxy", NULL },
    { "front", PARAM_TEXT, offsetof(ZmqProxyConfig, front), NULL, 0, 0,
      "frontend [zmq] socket of the proxy", NULL },
    { "back", PARAM_TEXT, offsetof(ZmqProxyConfig, back), NULL, 0, 0,
      "backend [zmq] socket of the proxy; messages are forwarded in both directions", NULL },
    PARAM_END
};

/* ---- names ---- */

char *zmq_process_of(const char *endpoint)
{
    const char *dot = strrchr(endpoint, '.');
    return dot && dot != endpoint && dot[1] && !strchr(dot, ']') ? g_strndup(endpoint, (gsize)(dot - endpoint)) : NULL;
}

bool zmq_is_local(const char *endpoint) { return g_str_has_prefix(endpoint, "inproc://") && endpoint[9]; }

/* Expands a list of processes: "worker[0..1]" gives "worker[0]" and "worker[1]". */
static GPtrArray *names_of(const ModelCheck *check, const char *processes)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    g_auto(GStrv) list = parse_list(processes);
    for (char **name = list; *name; name++) {
        uint32_t low, high;
        g_autofree char *base = NULL, *fault = process_name_read(*name, &base, &low, &high);
        uint32_t count = process_section_count(model_config(check, "process", base));
        for (uint32_t i = low; i <= high && i < count; i++)
            g_ptr_array_add(names, count == 1 ? g_strdup(base) : g_strdup_printf("%s[%u]", base, i));
    }
    return names;
}

/* Counts how often each name occurs. */
static GHashTable *occurrences(const GPtrArray *names)
{
    GHashTable *counts = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < names->len; i++) {
        guint before = GPOINTER_TO_UINT(g_hash_table_lookup(counts, names->pdata[i]));
        g_hash_table_insert(counts, names->pdata[i], GUINT_TO_POINTER(before + 1));
    }
    return counts;
}

/* Expands a list of endpoints: "worker[0..1].in" gives "worker[0].in" and "worker[1].in". */
static GPtrArray *endpoints_of(const ModelCheck *check, const char *text)
{
    GPtrArray *endpoints = g_ptr_array_new_with_free_func(g_free);
    g_auto(GStrv) list = parse_list(text ? text : "");
    for (char **item = list; *item; item++) {
        g_autofree char *process = zmq_process_of(*item);
        if (!process) continue;
        g_autoptr(GPtrArray) names = names_of(check, process);
        for (guint i = 0; i < names->len; i++)
            g_ptr_array_add(endpoints, g_strconcat(names->pdata[i], strrchr(*item, '.'), NULL));
    }
    return endpoints;
}

/* ---- checks ---- */

void zmq_check_keys(void *data, const Keys *keys)
{
    ZmqConfig *config = data;
    tcp_keys_read(config->keepalive, &config->options.tuning, keys);
    if (!config->heartbeat) return;
    g_auto(GStrv) parts = g_strsplit(config->heartbeat, "/", -1);
    g_autoptr(GError) error = NULL;
    ZeromqOptions *options = &config->options;
    bool right = g_strv_length(parts) == 2 && parse_duration(g_strstrip(parts[0]), &options->heartbeat_ivl, &error) &&
                 parse_duration(g_strstrip(parts[1]), &options->heartbeat_timeout, &error) &&
                 options->heartbeat_ivl > 0;
    if (!right)
        keys_fault(keys, "heartbeat", "invalid value '%s'%s%s; write INTERVAL/TIMEOUT, for example '1 s/3 s'",
                   config->heartbeat, error ? ": " : "", error ? error->message : "");
    if (options->heartbeat_ttl > 0 && options->heartbeat_ttl < ZEROMQ_TTL_STEP)
        keys_note(keys, "heartbeat-ttl", "has no effect, because libzmq rounds it down to tenths of a second; use at "
                  "least 100 ms");
}

static void check_form(ModelCheck *check, const char *key, const char *text)
{
    g_auto(GStrv) list = parse_list(text ? text : "");
    for (char **item = list; *item; item++) {
        g_autofree char *process = zmq_process_of(*item);
        if (zmq_is_local(*item)) continue;
        if (process) (void)model_refer_processes(check, key, process);
        else model_fault(check, key, "invalid endpoint '%s'; use PROCESS.NAME or inproc://NAME", *item);
    }
}

/* Returns the bound endpoints of all [zmq] sections. */
static GPtrArray *bound_anywhere(const ModelCheck *check)
{
    GPtrArray *all = g_ptr_array_new_with_free_func(g_free);
    const char *name;
    const ZmqConfig *config;
    for (uint32_t i = 0; (config = model_config_at(check, "zmq", i, &name)); i++)
        g_ptr_array_extend_and_steal(all, endpoints_of(check, config->bind));
    return all;
}

static void check_endpoints(ModelCheck *check, const ZmqConfig *config)
{
    g_autoptr(GPtrArray) own = names_of(check, config->processes), bound = endpoints_of(check, config->bind);
    g_autoptr(GPtrArray) wanted = endpoints_of(check, config->connect), anywhere = bound_anywhere(check);
    g_autoptr(GHashTable) owners = occurrences(own), binders = occurrences(anywhere);
    for (guint i = 0; i < bound->len; i++) {
        g_autofree char *process = zmq_process_of(bound->pdata[i]);
        if (!g_hash_table_contains(owners, process))
            model_fault(check, "bind", "process '%s' does not belong to this section; add it to 'processes'",
                        process);
        else if (GPOINTER_TO_UINT(g_hash_table_lookup(binders, bound->pdata[i])) > 1)
            model_fault(check, "bind", "'%s' is bound twice; use another name", (char *)bound->pdata[i]);
    }
    for (guint i = 0; i < wanted->len; i++)
        if (!g_hash_table_contains(binders, wanted->pdata[i]))
            model_fault(check, "connect", "unknown endpoint '%s'; bind it in a [zmq] section",
                        (char *)wanted->pdata[i]);
}

/* Returns the names of the processes that bind an inproc endpoint. */
static GPtrArray *local_binders(const ModelCheck *check, const char *endpoint)
{
    GPtrArray *binders = g_ptr_array_new_with_free_func(g_free);
    const char *name;
    const ZmqConfig *config;
    for (uint32_t i = 0; (config = model_config_at(check, "zmq", i, &name)); i++) {
        g_auto(GStrv) bound = parse_list(config->bind ? config->bind : "");
        if (g_strv_contains((const char *const *)bound, endpoint))
            g_ptr_array_extend_and_steal(binders, names_of(check, config->processes));
    }
    return binders;
}

/* libzmq finds an inproc name only within one process. */
static void check_local(ModelCheck *check, const ZmqConfig *config, const char *endpoint)
{
    g_autoptr(GPtrArray) own = names_of(check, config->processes);
    g_autoptr(GPtrArray) binders = local_binders(check, endpoint);
    g_autoptr(GHashTable) binds = occurrences(binders);

    for (guint i = 0; i < own->len; i++) {
        if (g_hash_table_contains(binds, own->pdata[i]))
            continue;

        model_note(check, "connect", "process '%s' does not bind %s itself, so with libzmq nothing would arrive; "
                   "between two processes, use an endpoint PROCESS.NAME", (char *)own->pdata[i], endpoint);
        return;
    }
}

/* Compares a section with those to which it connects. */
static void check_peers(ModelCheck *check, const ZmqConfig *config)
{
    g_autoptr(GPtrArray) endpoints = endpoints_of(check, config->connect);
    g_autoptr(GHashTable) wanted = occurrences(endpoints);
    const char *name;
    const ZmqConfig *peer;
    for (uint32_t i = 0; (peer = model_config_at(check, "zmq", i, &name)); i++) {
        g_autoptr(GPtrArray) bound = endpoints_of(check, peer->bind);
        bool connects = false;
        for (guint k = 0; k < bound->len; k++) connects |= g_hash_table_contains(wanted, bound->pdata[k]);
        if (!connects) continue;

        model_note_route(check, config->options.overlay, "zmq", name, peer->options.overlay);
        if (!zeromq_types_match((ZeromqType)config->type, (ZeromqType)peer->type))
            model_note(check, "connect", "the %s socket [zmq %s] refuses a %s socket; change the type of one of them",
                       zeromq_type_names[peer->type], name, zeromq_type_names[config->type]);
    }
}

/* Reports an error for each process in `processes` that does not have this socket. */
static void check_owned(ModelCheck *check, const char *key, const char *name, const ZmqConfig *socket,
                        const char *processes)
{
    g_autoptr(GPtrArray) own = names_of(check, socket->processes), users = names_of(check, processes);
    g_autoptr(GHashTable) owners = occurrences(own);
    for (guint i = 0; i < users->len; i++)
        if (!g_hash_table_contains(owners, users->pdata[i]))
            model_fault(check, key, "process '%s' has no socket '%s'; add it to 'processes' of [zmq %s]",
                        (char *)users->pdata[i], name, name);
}

void zmq_check_proxy(const ModelSection *section, ModelCheck *check)
{
    const ZmqProxyConfig *config = section->config;
    const char *keys[] = { "front", "back" }, *names[] = { config->front, config->back };
    if (!model_refer_processes(check, "process", config->processes)) return;
    for (int side = 0; side < 2; side++) {
        if (!model_refer(check, keys[side], "zmq", names[side])) continue;
        const ZmqConfig *socket = model_config(check, "zmq", names[side]);
        if (socket) check_owned(check, keys[side], names[side], socket, config->processes);
    }
}

void zmq_check(const ModelSection *section, ModelCheck *check)
{
    const ZmqConfig *config = section->config;
    bool known = model_refer_processes(check, "processes", config->processes);
    if (!config->bind && !config->connect) model_fault(check, "bind", "no endpoint; set 'bind' or 'connect'");
    check_form(check, "bind", config->bind);
    check_form(check, "connect", config->connect);
    if (known) check_endpoints(check, config);
    check_peers(check, config);

    g_auto(GStrv) wanted = parse_list(config->connect ? config->connect : "");
    for (char **endpoint = wanted; known && *endpoint; endpoint++)
        if (zmq_is_local(*endpoint))
            check_local(check, config, *endpoint);

    if (config->subscribe && config->type != ZEROMQ_SUB && config->type != ZEROMQ_XSUB)
        model_fault(check, "subscribe", "not supported with type = %s; use SUB or XSUB",
                    zeromq_type_names[config->type]);
}

void zmq_check_user(ModelCheck *check, const char *key, const char *name, const char *processes, bool sends)
{
    const ZmqConfig *config = model_config(check, "zmq", name);
    if (!config) return;
    bool sends_only = config->type == ZEROMQ_PUSH || config->type == ZEROMQ_PUB;
    bool receives_only = config->type == ZEROMQ_PULL || config->type == ZEROMQ_SUB;
    if (sends ? receives_only : sends_only)
        model_fault(check, key, "a %s socket such as '%s' cannot %s; use another type",
                    zeromq_type_names[config->type], name, sends ? "send" : "receive");
    check_owned(check, key, name, config, processes);
}
