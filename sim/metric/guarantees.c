/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Guarantees of a broadcast: order, agreement, and no duplication.  world/guarantee/ counts and reports them. */
#include "core/facts.h"
#include "core/metric_text.h"
#include "metric/metric.h"

#define ON_REQUEST "; needs [record] guarantees = yes"

/* In the order of Guarantee in world/guarantee/history.h. */
static const MetricName names[] = {
    { "fifo_violations", "deliveries", "FIFO violations", BETTER_LOWER, 0,
      "deliveries while an earlier publication of the same source is not delivered at this node" ON_REQUEST },
    { "causal_violations", "deliveries", "causal violations", BETTER_LOWER, 0,
      "deliveries while a publication that the source had published or delivered before is not delivered at this node" ON_REQUEST },
    { "total_order_violations", "publications", "total order violations", BETTER_LOWER, 0,
      "publications that have no place in one order of delivery for all nodes, including those that crash" ON_REQUEST },
    { "agreement_violations", "publications", "agreement violations", BETTER_LOWER, 0,
      "publications that one member which stayed up has delivered, and another one has not" ON_REQUEST },
    { "uniform_agreement_violations", "publications", "uniform agreement violations", BETTER_LOWER, 0,
      "publications that any member has delivered, even if it crashed later, and a member which stayed up has not" ON_REQUEST },
    { "repeated_deliveries", "deliveries", "repeated deliveries", BETTER_LOWER, 0,
      "deliveries of a publication that the node had forgotten, in a restart or after some time" ON_REQUEST
      ", or a protocol that forgets" },
    METRIC_END
};

METRIC_TEXTS(names, { "fifo_violations causal_violations total_order_violations", METRIC_SUMMARY, SUMMARY_IF_MEASURED },
             { "agreement_violations uniform_agreement_violations", METRIC_SUMMARY, SUMMARY_IF_MEASURED })

/* clang-format off */
METRIC_FACTS(names, { "fifo_violations causal_violations total_order_violations agreement_violations "
                      "uniform_agreement_violations repeated_deliveries", METRIC_OF_SETS })
/* clang-format on */

const Metric metric_guarantees = {
    .variant = { .name = "guarantees",
                 .summary = "violations of FIFO, causal and total order, and of agreement",
                 .source = "V. Hadzilacos and S. Toueg, 1994 (fault-tolerant broadcasts)" },
    .names = names,
};
