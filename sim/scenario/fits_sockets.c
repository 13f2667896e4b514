/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reports settings that a run on sockets does not support. */
#include "core/fault.h"
#include "failure/built_in.h"
#include "scenario/effect/effects.h"
#include "scenario/make.h"
#include "scenario/sets/sets.h"

static void refuse(const Making *making, const Keys *keys, const char *key, const char *what)
{
    /* If `run-on` comes from the command line, the other key has the line to look at. */
    const Keys *scenario = making_keys(making, "scenario", NULL);
    keys_conflict(scenario && keys_line(scenario, "run-on") ? scenario : NULL, "run-on", keys, key,
                  "run-on = sockets does not support %s; remove '%s' or use run-on = simulator", what, key);
}

/* Reports an error if the key has a value other than `allowed`; NULL: the key must not be set. */
static void refuse_key(const Making *making, const Keys *keys, const char *key, const char *allowed, const char *what)
{
    const char *value = keys ? keys_value(keys, key) : NULL;
    if (value && g_strcmp0(value, allowed) != 0) refuse(making, keys, key, what);
}

static void check_workload(const Making *making, const Part *workload)
{
    enum { BYTES_MOST = 65000 };                /* longest message that fits into a datagram */
    if (!workload->config) return;
    const Keys *keys = making_keys(making, "workload", workload->name);
    const Distribution *size = part_field(workload, "size", PARAM_SIZE_LAW);
    refuse_key(making, keys, "packets", "1", "coded publications");
    if (size && size->kind == LAW_CONSTANT && size->a > BYTES_MOST)
        refuse(making, keys, "size", "messages of more than 65 kB");
}

void fits_sockets(const Making *making)
{
    const Scenario *scenario = making->scenario;
    if (scenario->settings.run_on != RUN_ON_SOCKETS) return;
    const Keys *network = making_keys(making, "network", NULL), *protocol = making_keys(making, "protocol", NULL);
    const Keys *record = making_keys(making, "record", NULL);
    const Protocol *kind = scenario_protocol(scenario);         /* NULL after an error in [protocol] */
    if (scenario->record.guarantees)
        refuse(making, record, "guarantees", "guarantees");
    if (kind && kind->repeats)
        keys_conflict(making_keys(making, "scenario", NULL), "run-on", protocol, "kind",
                      "run-on = sockets does not support a protocol that forgets what it has seen; "
                      "use run-on = simulator");
    refuse_key(making, network, "upload", "unlimited", "bandwidth");
    refuse_key(making, network, "download", "unlimited", "bandwidth");
    refuse_key(making, network, "site-upload", "unlimited", "bandwidth");
    refuse_key(making, network, "site-download", "unlimited", "bandwidth");
    refuse_key(making, network, "rate", "unlimited", "bandwidth");
    refuse_key(making, network, "classes", NULL, "bandwidth");
    refuse_key(making, network, "processing", "0 s", "processing times");
    refuse_key(making, network, "send-processing", "0 s", "processing times");
    refuse_key(making, network, "processing-queue", "unlimited", "processing times");
    bool connections = scenario->protocol_settings.over == OVER_CONNECTION;
    refuse_key(making, protocol, "over", "datagram",
               connections ? "simulated connections with their queues and windows" : "communication models");
    refuse_key(making, protocol, "synchronous", "no", "synchronous rounds");
    if (kind && kind->publishes) refuse(making, protocol, "kind", "protocols that create publications");
    if (protocol && g_strcmp0(keys_value(protocol, "clock"), "synchronous") == 0)
        refuse(making, protocol, "clock", "synchronous rounds");
    refuse_key(making, record, "trace", "off", "a trace");
    if (scenario->record.nodes) refuse(making, record, "nodes", "results per node");
    if (scenario->record.shape)
        refuse(making, record, "shape", "measuring the shape of the overlay");
    if (scenario->record.messages)
        refuse(making, record, "messages", "counts by message kind");
    if (scenario->record.sequence == RECORD_ALWAYS)
        keys_note(record, "sequence",
                  "has no effect with run-on = sockets; use run-on = simulator for a sequence chart");
    if (scenario->record.requested)
        keys_note(making_keys(making, "scenario", NULL), "run-on",
                  "runs on sockets measure neither quorums nor the peak upload; use run-on = simulator for these");
    if (scenario->sets)
        keys_fault(making_keys(making, "nodes", scenario->sets->list[0].name), NULL,
                   "run-on = sockets does not support sets of nodes; remove this section or use run-on = simulator");
    if (scenario->settings.warmup) refuse(making, making_keys(making, "scenario", NULL), "warmup", "a warm-up");
    for (guint i = 0; i < scenario->workloads->len; i++) check_workload(making, scenario->workloads->pdata[i]);
    FOR_PARTS (failure, scenario->failures)
        if (failure_keeps_state(failure))
            refuse(making, making_keys(making, "failure", failure->name), KEEP_STATE_KEY, "restarts with state");
    if (!scenario->models->len) return;
    const Part *model = scenario->models->pdata[0];
    keys_fault(making_keys(making, model->variant->name, model->name), NULL,
               "run-on = sockets does not support communication models; remove this section or use run-on = simulator");
}
