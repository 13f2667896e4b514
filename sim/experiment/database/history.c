/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/history.h"

#include <string.h>

#include "core/error.h"
#include "core/share.h"
#include "core/units.h"
#include "world/features/note_topics.h"

#define WITH_METRIC(name) "SELECT 1 FROM metric WHERE name = '" name "'"
#define WITH_MISSES WITH_METRIC("delivery_ratio") " AND value < 1"
#define WITH_REMARK(topic) "SELECT 1 FROM remark WHERE topic = '" topic "'"
#define WITH_WORKLOADS "SELECT 1 FROM publication WHERE workload <> (SELECT workload FROM publication LIMIT 1)"

/* A line `key = value` in a section of the kind `section`.  NULL stands for any section, or any value. */
typedef struct {
    const char *section, *key, *value;
} HistorySetting;

/* clang-format off */
#define ANY_SETTING { NULL, NULL, NULL }
/* clang-format on */

/* What differs in the results of a version and of all versions before it.  A note is given only if `query` finds a row
 * or is NULL, and a run has the `setting`. */
static const struct {
    const char *until, *query;
    HistorySetting setting;
    const char *note;
} changes[] = {
    { "0.1.0", NULL, ANY_SETTING,
      "did not record the senders of deliveries, the outcome of each publication, the metrics per "
      "group, workload and class, or the input files.  Tables and figures leave these out." },
    { "0.1.0", WITH_METRIC("redundancy"), ANY_SETTING,
      "had another definition of redundancy: payload messages sent per first delivery, "
      "minus 1.  Its metric duplicates counted every payload message that arrived and was no first delivery.  Both "
      "now count only the copies that arrive at a node that already has them." },
    { "0.1.0", WITH_METRIC("delivery_ratio"), ANY_SETTING,
      "had another definition of delivery_ratio, the latencies and reach_*: a member that "
      "went down after a publication counted only if it was reached.  This matters only if nodes fail or return after "
      "a publication." },
    { "0.3.0", WITH_METRIC("recovery_ms"), ANY_SETTING,
      "gave a time to recover also for a failure that keeps striking until the run ends, such "
      "as churn.  That time means nothing; the times of other failures are right." },
    { "0.5.0", WITH_METRIC("outage_ms"), ANY_SETTING,
      "counted publications in flight at the end of a run as an outage, in outage_ms, recovery_ms and "
      "recovered_share." },
    { "0.5.0", WITH_METRIC("bytes_per_byte"), ANY_SETTING,
      "had another definition of bytes_per_byte: it left out the 80 B per segment on the connections that an overlay "
      "implies, such as those of HyParView and Pastry." },
    { "0.7.0", WITH_METRIC("zmq_received"), ANY_SETTING,
      "differed from libzmq with heartbeats behind large messages, a heartbeat timeout of 0, heartbeat-ttl, PAIR, "
      "immediate, and without reconnection.  It counted messages on a closed connection as in flight." },
    { "0.8.0", WITH_METRIC("queue_longest_bytes"), ANY_SETTING,
      "with over = connection noticed a killed process only when sending, counted copies to neighbors known to be "
      "down, and left the connection of a tree open after a timeout.  This matters only if nodes or links fail." },
    { "0.8.0", WITH_METRIC("packets"), ANY_SETTING,
      "did not restart a process with its host, unless the process had the key restart.  This matters only if a host "
      "returns." },
    { "0.8.0", WITH_METRIC("zmq_received"), ANY_SETTING,
      "reconnected without libzmq's random delay.  For a restarted subscriber, zmq_missed_early counted all earlier "
      "messages again." },
    { "0.9.0", WITH_METRIC("packets"), ANY_SETTING,
      "sent large messages of the communication models too slowly on limited links, and its timeouts and keepalive could "
      "break healthy connections.  It mishandled early and overlapping failures of processes, brokers and channels, "
      "and servers that share a host." },
    { "0.9.0",
      NULL,
      { "consumer", "forward", NULL },
      "let a relay lose messages without counting them, and counted a message as completed at its first consumer." },
    { "0.9.0",
      NULL,
      { "consumer", "count", NULL },
      "counted errors in a consumer's count, and reset it at a restart." },
    { "0.9.0",
      NULL,
      { "failure", "graceful", NULL },
      "lost the farewell messages of a graceful departure if upload, rate or send-processing was set." },
    { "0.9.0",
      NULL,
      { "protocol", "over", "connection" },
      "counted copies for a connection as sent while they waited for send-processing or the rate limit." },
    { "0.9.0",
      WITH_METRIC("link_messages"),
      { "network", "seed", NULL },
      "drew a random bandwidth of a [link] anew in each replication, despite [network] seed." },
    { "0.9.0", NULL, { "failure", "lasting", NULL }, "could count one more spike, of length 0, at the time until." },
    { "0.9.0", WITH_METRIC("zmq_requests"), ANY_SETTING, "counted a request as completed without its reply." },
    { "0.9.0", WITH_METRIC("amqp_published"), ANY_SETTING,
      "could lose AMQP messages after a reconnection or an answer that took 10 s, and report a wrong amqp_depth_max." },
    { "0.9.0", WITH_METRIC("rpc_calls"), ANY_SETTING,
      "counted a call at the last instant, and calls that never began in rpc_wait_mean_ms.  It could be wrong with "
      "checks-incarnation, reissue, orphans = expiration, or servers with different settings." },
    { "0.9.0", WITH_METRIC("socket_attempts"), ANY_SETTING,
      "counted a connection as completed after a partial send or a missing echo, and took a late echo for the next." },
    { "0.8.0", WITH_METRIC("amqp_published"), ANY_SETTING,
      "let an AMQP client give up its close after 10 s.  This could lose messages during a longer outage." },
    { "0.8.0",
      WITH_METRIC("packets"),
      { "failure", "kind", NULL },
      "let a restarted caller wait one more gap, and moved the messages of a restarted producer." },
    { "0.8.0",
      WITH_MISSES,
      { "scenario", "drain", "auto" },
      "did not wait with drain = auto for failures to end or for slow timers, so its delivery ratio can be too low." },
    { "0.8.0", WITH_REMARK(REMARK_END_OVERLOADED), ANY_SETTING,
      "let the series of an overloaded stream fall to 0 where deliveries were only pending." },
    { "0.8.0",
      WITH_MISSES,
      { NULL, "suspect-busy", "no" },
      "let signs of life pass a link or node that loses or withholds every message, with suspect-busy = no." },
    { "0.8.0", WITH_WORKLOADS, ANY_SETTING,
      "added the rates of workloads that follow each other.  This matters only for upload-tree, max-degree = upload "
      "and supplied buffers." },
    { "0.8.0",
      NULL,
      { "group", "overlay", "members" },
      "ignored overlay = members in dynamic and complete overlays, and in repairs.  It gave no links to a source "
      "outside the group or to the other receivers of a broadcast, and counted all nodes in the metrics per node." },
    { "0.8.0",
      NULL,
      { "overlay", "directed", "yes" },
      "misread the direction of links in several formats with directed = yes, and repair = neighbor could cause a "
      "storm of heartbeats." },
    { "0.8.0",
      NULL,
      { "overlay", "kind", "file" },
      "could give two opposite links of a graph file the same values.  This matters only if their values differ." },
    { "0.8.0",
      NULL,
      { "overlay", "node-table", NULL },
      "could misread Ansible's inventories and a title above the header of a node table, and where(COLUMN = *) also "
      "selected nodes without a value." },
    { "0.9.0",
      "SELECT 1 FROM metric WHERE name IN ('publications_skipped', 'delivery_recovered') GROUP BY run "
      "HAVING count(*) = 2 AND max(name = 'publications_skipped' AND value > 0)",
      ANY_SETTING,
      "took the delivery ratio during a failure from the whole stream if the source was down throughout the failure.  "
      "'run --update' corrects it." },
    { "0.9.0",
      "SELECT 1 FROM metric WHERE name IN ('delivery_ratio_all', 'delivery_recovered') GROUP BY run "
      "HAVING count(*) = 2 AND min(value) < 1",
      ANY_SETTING,
      "could count a lasting loss as a recovery, and random loss as an endless drop.  "
      "Its delivery ratio during a failure is wrong if no receiver was up, "
      "or if one of the failures hit nothing.  With simultaneous publications, it ended drops and outages too early." },
    { "0.9.0",
      NULL,
      { "failure", "kind", "flap" },
      "let the flapping links of a static graph depend on the length of the run.  With drain = auto, its delivery "
      "ratio can be too high." },
    { "0.9.0",
      NULL,
      { "failure", "kind", "correlated" },
      "let correlated crashes depend on the length of the run, and counted their overlaps twice in the down share.  "
      "Spared sources shifted the groups." },
    { "0.9.0", NULL, { "failure", "nodes", "random" }, "let a failure with nodes = random hit all nodes." },
    { "0.9.0",
      NULL,
      { "failure", "kind", "host-restart" },
      "ignored host-restart in the down share, and let the planned end of a crash end a later one." },
    { "0.9.0", WITH_METRIC("dropped_withheld") " AND value > 0", ANY_SETTING,
      "let withheld copies occupy the queues, and withheld a node's own publications in a batch." },
    { "0.9.0",
      NULL,
      { "failure", "kind", "delayer" },
      "let a delayer forward after its crash, and let its other messages wait behind the delayed ones." },
    { "0.9.0",
      NULL,
      { "failure", "kind", "spike" },
      "squared the factor of a spike between two selected nodes, and did not delay acknowledgements." },
    { "0.9.0",
      NULL,
      { "failure", "kind", "slow" },
      "did not delay the acknowledgements of slow nodes, and could multiply another failure's delay by their "
      "factor." },
    { "0.9.0",
      WITH_METRIC("queue_longest_bytes"),
      { "failure", "kind", "loss" },
      "let the close of a connection cross a loss of 100 %." },
    { "0.9.0",
      NULL,
      { "failure", "kind", "pause" },
      "let paused nodes process and spam, and lost their waiting publications in a crash with keep-state.  "
      "Copies at a node that never resumed counted as in flight." },
    { "0.9.0",
      WITH_METRIC("dropped_node_down") " AND value > 0",
      { "network", "download", NULL },
      "let crashed nodes download." },
    { "0.9.0",
      WITH_METRIC("dropped_node_down") " AND value > 0",
      { "protocol", "over", "connection" },
      "let a message on a connection survive the crash of its sender during the upload, or of its receiver." },
    { "0.9.0", "SELECT 1 FROM (SELECT run FROM remark LIMIT 100000) GROUP BY run HAVING count(*) >= 20", ANY_SETTING,
      "kept only 20 warnings of a run, which could hide an early end or an overload." },
    { "0.9.0",
      "SELECT 1 FROM (SELECT * FROM event LIMIT 100000) GROUP BY run, time_s "
      "HAVING max(kind IN ('up', 'join')) AND max(kind IN ('mend', 'heal', 'normal')) "
      "OR max(kind IN ('down', 'leave')) AND max(kind IN ('cut', 'part', 'loss'))",
      ANY_SETTING, "let the node numbers decide whether a crash or restart preceded a simultaneous cut or repair." },
    { "0.9.0",
      WITH_METRIC("detector_messages"),
      { "failure", "keeps", "all" },
      "counted withheld messages of the detector as sent." },
    { "0.9.0", WITH_MISSES, { "link", "bandwidth", NULL }, "let a cut [link] transmit its backlog." },
    { "0.9.0",
      WITH_METRIC("bytes_per_byte"),
      { "scenario", "warmup", NULL },
      "counted late messages about publications of the warm-up as a cost of the other deliveries." },
    { "0.9.0", WITH_METRIC("delivery_ratio") " AND value = 0", ANY_SETTING,
      "left runs without a delivery out of the pooled costs." },
    { "0.9.0",
      "SELECT 1 FROM metric WHERE name IN ('control_messages', 'publications', 'publication_interval_max_ms', "
      "'latency_p99_ms') GROUP BY run HAVING max(name = 'control_messages' AND value > 0) AND "
      "max((name = 'publications') * value) * nullif(max((name = 'publication_interval_max_ms') * value), 0) < "
      "max((name = 'latency_p99_ms') * value)",
      { "scenario", "cost-window", "stream" },
      "counted too few background messages for a stream that is shorter than its delivery time." },
    { "0.9.0",
      WITH_METRIC("connected_least") " AND value = 1",
      { "failure", "kind", "link-cut" },
      "ignored short cuts in connected_least, and on a dynamic overlay all cuts." },
    { "0.9.0", WITH_METRIC("caught_up") " AND value > 0", ANY_SETTING,
      "included the downtime of restarted nodes in the stretch, and could close the cost window at their restart "
      "too early." },
    { "0.9.0",
      WITH_WORKLOADS " AND EXISTS (" WITH_METRIC("overloaded_nodes") " UNION " WITH_REMARK(REMARK_UNCHECKED) ")",
      ANY_SETTING, "let a small workload before or after a stream lower the utilization, and hide an overload." },
    { "0.9.0",
      WITH_MISSES,
      { "failure", "keep-state", "yes" },
      "discarded the state of a node that restarts after the first try of drain = auto." },
    { "0.9.0",
      WITH_METRIC("packets"),
      { "group", "overlay", NULL },
      "let all nodes take part in the overlay of a group if the scenario has processes." },
    { "0.9.0",
      "SELECT 1 FROM outsider",
      { "overlay", "disconnected", "largest" },
      "gave the links to the wrong nodes with overlay = members and disconnected = largest." },
    { "0.9.0",
      NULL,
      { "overlay", "join", NULL },
      "left nodes that join before the stream out of delivery_gap_max_ms.  A node that should join after the end of "
      "the run joined at its end." },
    { "0.9.0",
      WITH_MISSES,
      { "protocol", "batch", NULL },
      "did not count batches as in flight, so an automatic drain could end before they arrived." },
    { "0.9.0", WITH_METRIC("publications_skipped") " AND value > 0", ANY_SETTING,
      "took a failure for background if it began while the source was still down from its first publication." },
    { "0.9.0",
      WITH_METRIC("queue_longest_bytes"),
      { "failure", "keeps", "all" },
      "let the neighbors of a node with keeps = all learn that it opened or closed a connection." },
    { "0.9.0",
      WITH_METRIC("packets"),
      { "failure", "kind", "mute" },
      "let mute nodes forward if `over` names a communication model." },
    { "0.9.0",
      WITH_METRIC("packets"),
      { "failure", "kind", "free-rider" },
      "let free riders forward everything if `over` names a communication model." },
    { "0.9.0",
      WITH_METRIC("useful_ratio") " AND value = 0",
      { "scenario", "cost-window", "stream" },
      "gave useful_ratio the value 0 if the cost window was empty." },
    { "0.9.0",
      WITH_METRIC("connected_least") " AND value = 1",
      { "failure", "kind", "crash" },
      "could miss a short crash in connected_least." },
    { "0.9.0", NULL, { "protocol", "kind", "nice" }, "let NICE answer requests after keep had passed." },
    { "0.9.0",
      WITH_METRIC("packets"),
      { "failure", "spare", "source" },
      "did not spare producers and callers with a written spare = source and no workload." },
    { "0.9.0", NULL, { "channel", "route", "overlay" }, "let the answers of a channel bypass the overlay." },
    { "0.9.0", WITH_METRIC("zmq_received"), ANY_SETTING,
      "kept a nodrop publisher blocked after its slow subscriber had left, and did not count unsent replies and "
      "proxied messages as dropped." },
    { "0.9.0",
      "SELECT 1 FROM meta WHERE key = 'defaults' AND value GLOB '*cost-window*'",
      { "scenario", "run-on", "sockets" },
      "counted the costs of different periods in the simulator and on sockets." },
    { "0.9.0",
      WITH_METRIC("packets"),
      { "process", "restart", NULL },
      "started a process late if a process-restart, or the end of a process-crash, came just when its host returned." },
    { "0.9.0", NULL, { "failure", "around", "random" }, "selected all nodes instead of one for around = random." },
    { "0.9.0",
      WITH_REMARK(
          REMARK_PEAK_LOAD) " AND run IN (SELECT run FROM metric WHERE name LIKE '%_use_max' AND "
                            "value > 1.5 INTERSECT SELECT run FROM metric WHERE name = 'delivery_ratio' AND value >= 0.99)",
      ANY_SETTING,
      "marked a high load at the start of a stream as an overload, even if no delivery was late or missing." },
    { "0.9.0",
      NULL,
      { "protocol", "recover", "yes" },
      "let a tree forget gaps after five retries or a restart of the source, and did not recover losses on the way "
      "to the root.  This matters only if messages are lost or nodes fail." },
    { "0.9.0",
      WITH_METRIC("detections"),
      { "protocol", "kind", "tree" },
      "could let an orphan leave the parent that was accepting it, search for ever with join = latency, or wait for"
      " nodes that never started.  A pause shifted synchronous heartbeats." },
    { "0.9.0",
      NULL,
      { "protocol", "kind", "tree-mesh" },
      "gave the root of tree-mesh no peers, which matters if other nodes publish.  With repair, an orphan could "
      "leave the parent that was accepting it." },
    { "0.9.0",
      NULL,
      { "protocol", "kind", "mesh-pull" },
      "let requests of mesh-pull block the link to a neighbor that had restarted." },
    { "0.9.0",
      NULL,
      { "protocol", "kind", "plumtree" },
      "let Plumtree miss publications with batch, and answer requests after keep had passed." },
    { "0.9.0",
      WITH_MISSES,
      { "protocol", "kind", "gossipsub" },
      "did not repeat a lost subscription of GossipSub.  This matters only with a preset or subscribe, over "
      "datagrams." },
    { "0.9.0",
      NULL,
      { "protocol", "kind", "scribe" },
      "broke the trees of Scribe without a failure if they were deep, or if timeout was at most two heartbeats." },
    { "0.9.0",
      NULL,
      { "protocol", "kind", "splitstream" },
      "let the root of a stripe adopt the last hop of a request in place of the orphan.  "
      "Deep trees could break without a failure." },
    { "0.9.0",
      NULL,
      { "overlay", "kind", "nice" },
      "formed the clusters of NICE slowly with equal latencies, and not at all with latencies over 1 s." },
    { "0.9.0", WITH_MISSES, { "overlay", "kind", "chord" }, "formed no ring of Chord again after a total outage." },
    { "0.9.0",
      WITH_MISSES,
      { "overlay", "kind", "pastry" },
      "could let the joining nodes of Pastry wait for each other for ever, also after a total outage." },
    { "0.9.0",
      NULL,
      { "overlay", "kind", "kademlia" },
      "refreshed the buckets of Kademlia half as often as refresh says, and never asked stale contacts again." },
    { "0.9.0",
      NULL,
      { "overlay", "kind", "scamp" },
      "let SCAMP ignore the detector, and forward a subscription for 10,000 hops in a small overlay." },
    { "0.9.0",
      NULL,
      { "overlay", "directed", "yes" },
      "ignored the arrows in path_length, in_degree and the deliveries by depth." },
    { "0.9.0", "SELECT 1 FROM series WHERE name = 'publications_skipped'", ANY_SETTING,
      "always stored 0 for publications_skipped over time." },
    { "0.9.0",
      NULL,
      { "overlay", "retry", "yes" },
      "let late replies multiply the shuffles of Cyclon with retry = yes." },
    { "0.9.0",
      NULL,
      { "protocol", "synchronous", "yes" },
      "let a pause, or a restart with keep-state, shift the synchronous rounds of rumour." },
    { "0.9.0",
      NULL,
      { "nodes", "protocol.mode", NULL },
      "let gossip nodes that only push answer no request of a node set that pulls." },
    { "0.9.0",
      "SELECT 1 FROM metric WHERE name = 'agreement_violations' AND value > 0",
      { "failure", "keep-state", "yes" },
      "checked agreement as if the nodes that restarted with keep-state had stayed up." },
    { "0.9.0", "SELECT 1 FROM meta WHERE key = 'precise_runs'", ANY_SETTING,
      "could stop before the printed interval had reached `precision`." },
    { "0.9.0",
      "SELECT 1 FROM metric WHERE name GLOB '*_dropped_*' OR name GLOB '*_expired' OR name GLOB '*_returned' OR "
      "name GLOB '*_dead_lettered'",
      ANY_SETTING,
      "left out runs in which a drop reason or a similar count was 0, in its SQL views and in a [metric]." },
    { "0.9.0",
      "SELECT 1 FROM run WHERE point GLOB '*.members\": 1[,}]*'",
      { NULL, "members", "1.0" },
      "ended a swept range of members, such as 0.0 .. 1.0, at one node instead of all." },
    { "0.9.0", "SELECT 1 FROM run GROUP BY variant, point, replication HAVING count(*) > 1", ANY_SETTING,
      "counted the runs of a repeated sweep point twice, so their intervals are too narrow." },
    { "0.9.0",
      "SELECT 1 FROM run WHERE variant <> 'default' AND (point GLOB '*.kind\":*' OR "
      "(SELECT value FROM meta WHERE key = 'overrides') GLOB '*.kind=*')",
      ANY_SETTING, "could lose keys of the file if a variant changed a kind, and [sweep] or --set changed it again." },
    { "0.9.0", "SELECT 1 FROM meta WHERE key = 'inputs' AND value <> ''", ANY_SETTING,
      "could misread input files, such as a header behind # or with one title too few, a first row US,GB or "
      "node1,node2, and a trace with states or times of day.  `banyan topology FILE` shows how a file is read now." },
    { "0.9.0",
      WITH_MISSES,
      { "scenario", "transport", "tcp" },
      "could lose a burst of several megabytes on sockets, because the sending process blocked." },
    { "0.9.0",
      NULL,
      { "failure", "by", "betweenness" },
      "chose the nodes of an attack by betweenness at random if two nodes had over 10^308 shortest paths." },
    { "0.9.0", "SELECT 1 FROM meta WHERE key = 'plugins' AND value GLOB '*.py*'", ANY_SETTING,
      "counted what a Python class sent or published in at_end(), and rounded signed int keys above 2^53." },
};

static bool has_setting(const Ini *settings, const void *data)
{
    const HistorySetting *wanted = data;
    for (guint i = 0; i < settings->sections->len; i++) {
        const Section *section = settings->sections->pdata[i];
        const Entry *entry = section_entry(section, wanted->key);
        if (entry && (!wanted->section || g_str_equal(section->kind, wanted->section)) &&
            (!wanted->value || g_strcmp0(entry->value, wanted->value) == 0))
            return true;
    }
    return false;
}

/* Results do not say of how many nodes or links a share was taken.  Most shares were rounded right for any number. */
static bool may_have_rounded_down(const char *text)
{
    enum { MAX_TOTAL = 10000 };
    double share;
    if (!text || !parse_quantity(text, UNIT_SHARE, &share, NULL) || share <= 0 || share >= 1)
        return false;

    for (unsigned total = 1; total <= MAX_TOTAL; total++)
        if ((uint64_t)floor(share * total + 0.5) != share_count(share, total))
            return true;
    return false;
}

static bool has_inexact_share(const Ini *settings, const void *keys)
{
    for (guint i = 0; i < settings->sections->len; i++)
        for (const char *const *key = keys; *key; key++) {
            const Entry *entry = section_entry(settings->sections->pdata[i], *key);
            if (entry && may_have_rounded_down(entry->value))
                return true;
        }
    return false;
}

static bool has_two_failures(const Ini *settings, const void *kinds)
{
    guint count = 0;
    for (guint i = 0; i < settings->sections->len; i++) {
        const Section *section = settings->sections->pdata[i];
        const Entry *kind = section_entry(section, "kind");
        count += g_str_equal(section->kind, "failure") && kind && kind->value && g_strv_contains(kinds, kind->value);
    }
    return count > 1;
}

static bool has_tree_without_source(const Ini *settings, const void *unused)
{
    return has_setting(settings, &(HistorySetting){ "workload", "source", "random-up" }) &&
           (has_setting(settings, &(HistorySetting){ "failure", "by", "root" }) ||
            has_setting(settings, &(HistorySetting){ "failure", "below", NULL }));
}

/* Like `changes`, for those that no single setting reveals. */
static const struct {
    const char *until;
    HistoryTest *test;
    const char *words[8]; /* the data of the test; ended by NULL */
    const char *note;
} tested_changes[] = {
    { "0.9.0",
      has_inexact_share,
      { "fraction", "budget", "members" },
      "could round a share down if it was a whole number of nodes or links and a half: 35 % of 90 nodes were 31." },
    { "0.9.0",
      has_two_failures,
      { "loss", "link-loss", "mute", "free-rider", "delayer", "slow", "spike" },
      "let the order of the sections matter if several failures lose or delay the same message." },
    { "0.9.0",
      has_tree_without_source,
      { NULL },
      "began the tree of an attack by root, or of a region with below, at node 0 even if that had no links." },
};

static bool finds_row(sqlite3 *db, const char *query)
{
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, query);
    return sql_next(row);
}

static void add(GPtrArray *notes, char *note)
{
    g_autofree char *owned = note;
    char *text = g_utf8_make_valid(owned, -1);
    for (char *c = text; *c; c++)
        if (g_ascii_iscntrl(*c))
            *c = ' '; /* the names come from the file */
    g_ptr_array_add(notes, text);
}

static void add_changes(GPtrArray *notes, sqlite3 *db, const char *version, HistoryUses *uses, const void *results)
{
    g_autofree char *supplied = database_meta(db, "defaults");
    if (supplied && strverscmp(version, "0.7.0") == 0)
        add(notes, g_strdup("Version 0.7.0 supplied other values with defaults = 2: a fixed drain, suspect-busy = yes "
                            "and requests = 5.  The release notes have the lines that restore them."));

    for (size_t i = 0; i < G_N_ELEMENTS(changes); i++) {
        if (strverscmp(version, changes[i].until) > 0 || (changes[i].query && !finds_row(db, changes[i].query)))
            continue;
        if (!changes[i].setting.key || uses(results, has_setting, &changes[i].setting))
            add(notes, g_strdup_printf("Version %s %s", version, changes[i].note));
    }

    for (size_t i = 0; i < G_N_ELEMENTS(tested_changes); i++)
        if (strverscmp(version, tested_changes[i].until) <= 0 &&
            uses(results, tested_changes[i].test, tested_changes[i].words))
            add(notes, g_strdup_printf("Version %s %s", version, tested_changes[i].note));
}

/* Names the metrics that only the runs of the last version have.  Leaves out those of parts, NAME[…]. */
static void add_new_metrics(GPtrArray *notes, sqlite3 *db, int64_t runs)
{
    static const char sql[] =
        "SELECT group_concat(name, ', '), max(runs) FROM (SELECT name, count(*) AS runs FROM metric GROUP BY name "
        "HAVING NOT max(run IN (SELECT run FROM origin)) AND name NOT LIKE '%]')";
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    if (!sql_next(row) || !sqlite3_column_text(row, 0))
        return;

    add(notes, g_strdup_printf("Only %d of the %d runs have the new metrics %s.  The column n of summary.csv has the "
                               "number of runs of every metric.",
                               sqlite3_column_int(row, 1), (int)runs, (const char *)sqlite3_column_text(row, 0)));
}

char **history_notes(sqlite3 *db, HistoryUses *uses, const void *results)
{
    static const char sql[] =
        "SELECT ifnull(version, ?1), count(*), sum(count(*)) OVER (), count(*) OVER () "
        "FROM run LEFT JOIN origin ON origin.run = run.id WHERE status = 'done' GROUP BY 1 ORDER BY 1 LIMIT 20";
    GPtrArray *notes = g_ptr_array_new();
    g_autofree char *last = database_meta(db, "version");
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    int64_t mixed = 0;

    sqlite3_bind_text(row, 1, last ? last : BANYAN_VERSION, -1, SQLITE_STATIC);

    while (sql_next(row)) {
        g_autofree char *stored = g_strndup((const char *)sqlite3_column_text(row, 0), 20);
        g_autofree char *version = stored ? error_text(stored) : NULL;
        if (sqlite3_column_int(row, 3) > 1)
            mixed = sqlite3_column_int64(row, 2);
        if (!version || strcmp(version, BANYAN_VERSION) == 0)
            continue;

        if (mixed)
            add(notes, g_strdup_printf("Version %s of Banyan computed %d of these %d runs; this is version %s.",
                                       version, sqlite3_column_int(row, 1), (int)mixed, BANYAN_VERSION));
        else
            add(notes, g_strdup_printf("Version %s of Banyan computed these results; this is version %s.  The release "
                                       "notes list the results that have changed.",
                                       version, BANYAN_VERSION));
        add_changes(notes, db, version, uses, results);
    }

    if (mixed)
        add_new_metrics(notes, db, mixed);
    g_ptr_array_add(notes, NULL);
    return (char **)g_ptr_array_free(notes, FALSE);
}
