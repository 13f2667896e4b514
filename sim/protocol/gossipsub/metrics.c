/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics of GossipSub.  Both implementations report all of them. */
#include "core/metric_text.h"
#include "protocol/gossipsub/config.h"
#include "protocol/measured.h"

const MetricName gossipsub_counters[] = {
    METRIC_GRAFTS,
    METRIC_PRUNES,
    METRIC_REQUESTS,
    { "idontwants", "messages", "IDONTWANT messages", BETTER_NEITHER, 0,
      "messages (IDONTWANT) that tell a neighbor not to send a publication" },
    { "copies_saved", "messages", "copies saved by IDONTWANT", BETTER_NEITHER, 0,
      "copies of publications that were not sent, because the receiver had sent IDONTWANT" },
    { "send_queue_drops", "messages", "messages refused by send queues", BETTER_LOWER, 0,
      "messages dropped because the queue to the neighbor had reached [protocol] send-queue" },
    { "penalties", "1", "penalties for neighbors", BETTER_NEITHER, 0,
      "peer score penalties, for a GRAFT during the backoff or an unanswered IWANT" },
    { "graylisted", "messages", "messages ignored for a low score", BETTER_NEITHER, 0,
      "messages that were ignored, because the score of their sender was below [protocol] graylist-threshold" },
    METRIC_END
};

const MetricName gossipsub_values[] = {
    { "mesh_degree", "nodes", "neighbors in a mesh", BETTER_NEITHER, 0,
      "mean size of a node's meshes at the end of the run; a node without a mesh counts as 0" },
    { "mesh_sybils", "nodes", "sybils in a mesh", BETTER_LOWER, 0,
      "like mesh_degree, but counts only the neighbors that are in [protocol] sybils; the mean is over "
      "the other nodes" },
    { "mesh_outbound", "nodes", "outbound neighbors in a mesh", BETTER_NEITHER, 0,
      "like mesh_degree, but counts only neighbors on outbound connections" },
    { "score_mean", "1", "mean peer score", BETTER_NEITHER, 0,
      "mean score that a node gives its neighbors at the end of the run" },
    METRIC_END
};

METRIC_TEXTS(gossipsub_values, { "score_mean", METRIC_SIGNED, "" })
