/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Notes about defaults that can make a valid scenario simulate something else than its author expects. */
#include <math.h>

#include "core/duration.h"
#include "core/error.h"
#include "registry/plugins.h"
#include "scenario/defaults/defaults.h"
#include "scenario/effect/effects.h"
#include "scenario/hint/hint.h"
#include "scenario/sets/sets.h"
#include "workload/publish.h"

/* The default workload and the default drain each fill half of a run, so only a smaller share is suspicious. */
#define MIN_SHARE_OF_RUN 0.5

/* With a shorter mean delay, in intervals, a message rarely catches up with its predecessor. */
#define MIN_BLOCKING_DELAY 0.5

/* A publication is large if it has at least so many bytes, and needs so many seconds on an access link. */
#define LARGE_BYTES 1e6
#define LARGE_SECONDS 1.0

/* Returns a note about one section, or NULL.  Free it. */
typedef char *NoteOfPart(const Scenario *scenario, const Ini *setting, const Part *part);

static char *short_workload_note(const Scenario *scenario, const Ini *setting, const Part *workload)
{
    PublishSchedule schedule;
    if (scenario->settings.duration < 0 || scenario_supplied(scenario, "workload", workload->name, "publications") ||
        !publish_schedule(workload->variant, workload->config, &schedule) ||
        ini_entry(setting, "workload", workload->name, "publications") ||
        ini_entry(setting, "workload", workload->name, "duration"))
        return NULL;

    double run = (double)scenario->settings.duration;
    double span = schedule.last + schedule.interval - schedule.first;
    if (span >= MIN_SHARE_OF_RUN * (run - schedule.first))
        return NULL;

    return g_strdup_printf("[workload %s] has the default of %u publications, which cover %.4g s of the %.10g s run; "
                           "for a longer stream, set 'duration' or 'publications' in this section",
                           workload->name, schedule.publications, span / SIM_S, run / SIM_S);
}

/* Returns the lowest median of a bandwidth of [network] and the node sets, bit/s; INFINITY: unlimited. */
static double median_bandwidth(const Scenario *scenario, size_t field)
{
    double lowest = INFINITY;
    const Distribution *law;
    for (guint i = 0; (law = scenario_link_value(scenario, field, i)); i++)
        if (law->kind != LAW_ABSENT)
            lowest = fmin(lowest, distribution_quantile(law, 0.5));
    return lowest;
}

static char *one_piece_note(const Scenario *scenario, const Ini *setting, const Part *workload)
{
    PublishLoad load;
    if (!publish_load(workload->variant, workload->config, 0, &load) || !load.publications ||
        ini_entry(setting, "workload", workload->name, "packets") ||
        ini_entry(setting, "workload", workload->name, "packet-groups") || !scenario->protocol.variant ||
        part_has_trait(scenario, &scenario->protocol, TRAIT_SOURCE_SENDS_ALL))
        return NULL;

    double upload = median_bandwidth(scenario, offsetof(NetworkSettings, upload));
    double download = median_bandwidth(scenario, offsetof(NetworkSettings, download));
    for (uint32_t i = 0; i < scenario->network.class_count; i++)
        upload = fmin(upload, scenario->network.class_list[i].upload);

    double seconds = 8 * load.packet_size / fmin(upload, download);
    if (load.packet_size < LARGE_BYTES || !(seconds >= LARGE_SECONDS))
        return NULL;

    g_autofree char *time = duration_plain(seconds);
    return g_strdup_printf(
        "[workload %s] a publication is sent in one piece, so a node forwards nothing until it has all "
        "of it, and one copy takes %s; to split it, set 'packets' in this section, such as "
        "packets = 256",
        workload->name, time);
}

/* Returns the mean of the random delay that a failure adds, ns; 0 if it adds none. */
static double random_delay(const Scenario *scenario, const Part *failure)
{
    if (!part_has_trait(scenario, failure, TRAIT_DELAYS))
        return 0;

    for (const Param *p = failure->variant->params; p && p->type; p++) {
        if (p->type != PARAM_DURATION_LAW || key_is(p, KEY_PERIOD))
            continue;

        const Distribution *delay = G_STRUCT_MEMBER_P(failure->config, p->offset);
        if (delay->kind > LAW_CONSTANT)
            return distribution_mean(delay);
    }
    return 0;
}

static char *head_of_line_note(const Scenario *scenario, const Ini *setting, const Part *failure)
{
    Subject subject = { .scenario = scenario, .part = failure };
    double delay = random_delay(scenario, failure);
    if (delay == 0 || ini_entry(setting, "network", NULL, "reorder") ||
        !condition_holds(&subject, "protocol.over = datagram"))
        return NULL;

    FOR_PARTS (workload, scenario->workloads) {
        PublishSchedule schedule;
        if (publish_schedule(workload->variant, workload->config, &schedule) && schedule.publications > 1 &&
            delay >= MIN_BLOCKING_DELAY * schedule.interval)
            return g_strdup_printf("[failure %s] links keep messages in order, so each message also waits for slower "
                                   "ones before it (mean delay %.4g s, one publication every %.4g s); for independent "
                                   "delays, set 'reorder = yes' in [network]",
                                   failure->name, delay / SIM_S, schedule.interval / SIM_S);
    }
    return NULL;
}

/* This is no condition of the key, because it still changes the metrics of detection. */
static char *no_farewell_note(const Scenario *scenario, const Ini *setting, const Part *failure)
{
    Subject subject = { .scenario = scenario, .part = failure };
    const Param *key = params_find(failure->variant->params, "graceful");
    if (!key || registry_is_added(failure->variant) || !scenario->protocol.variant)
        return NULL;
    if (!condition_holds(&subject, "graceful is set") || !setting_applies(&subject, key) ||
        condition_holds(&subject, "the overlay is dynamic or protocol.over = connection"))
        return NULL;

    return g_strdup_printf("[failure %s] graceful only leaves departures out of the metrics of detection.  Nodes send "
                           "no farewell here, so their neighbors see a crash; for farewells, use a dynamic overlay or "
                           "set 'over = connection' in [protocol]",
                           failure->name);
}

/* This is no condition of the key, because its request to the broker still takes a round trip. */
static char *idle_prefetch_note(const Scenario *scenario, const Ini *setting, const Part *part)
{
    const SectionKind *type = section_kind("consumer");
    if (strcmp(part->variant->name, type->name) != 0)
        return NULL;

    Subject subject = { .scenario = scenario, .section = ini_section(setting, type, part->name), .part = part };
    if (!condition_holds(&subject, "prefetch is set and it uses an AMQP broker") ||
        condition_holds(&subject, "mode = push|notify and ack != auto or broker.protocol != amqp-0-9-1"))
        return NULL;

    return g_strdup_printf("[consumer %s] prefetch has no effect on the messages that the consumer gets; it limits "
                           "only pushed, unacknowledged messages, so set 'mode = push' and 'ack = manual'",
                           part->name);
}

/* Adds one note per section, from the first variant and sweep point that calls for it. */
static void add_notes(Plan *plan, const GPtrArray *settings, size_t parts_offset, NoteOfPart *note_of)
{
    g_autoptr(GHashTable) noted = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint s = 0; s < settings->len; s++) {
        const GPtrArray *parts = G_STRUCT_MEMBER(GPtrArray *, plan->scenarios[s], parts_offset);
        FOR_PARTS (part, parts) {
            g_autofree char *note = note_of(plan->scenarios[s], settings->pdata[s], part);
            if (note && g_hash_table_add(noted, (gpointer)part->name))
                g_ptr_array_add(plan->notes, error_text(note));
        }
    }
}

void note_defaults(Plan *plan, const GPtrArray *settings)
{
    add_notes(plan, settings, offsetof(Scenario, workloads), one_piece_note);
    add_notes(plan, settings, offsetof(Scenario, workloads), short_workload_note);
    add_notes(plan, settings, offsetof(Scenario, failures), head_of_line_note);
    add_notes(plan, settings, offsetof(Scenario, failures), no_farewell_note);
    add_notes(plan, settings, offsetof(Scenario, models), idle_prefetch_note);
}
