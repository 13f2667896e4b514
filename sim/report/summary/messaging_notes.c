/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The footnotes of the tables of a messaging scenario. */
#include "core/units.h"
#include "report/exposure/written.h"
#include "report/judge/advised_keys.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/account.h"
#include "report/stored/settings.h"
#include "report/stored/vintage.h"
#include "report/stored/work.h"
#include "report/summary/messaging.h"
#include "scenario/ini.h"

static bool has_default(const Section *section, const char *key, const char *usual)
{
    return !section_entry(section, key) || has_value(section, key, usual);
}

/* True if `metric` is above 0 in a row in which a section of this kind leaves `key` at its default, `usual`. */
static bool occurs_by_default(const Samples *samples, const char *metric, const char *kind, const char *key,
                              const char *usual)
{
    FOR_ROWS (row, samples) {
        if (!measure_is_built_in(metric) || !(samples_value(samples, row, metric) > 0))
            continue;

        FOR_SECTIONS_OF (section, settings_of(samples, row), kind)
            if (has_default(section, key, usual))
                return true;
    }
    return false;
}

static void add_note(GPtrArray *footnotes, const char *text)
{
    notices_add(footnotes, NOTICE_FOOTNOTE, "%s", text);
}

/* ---- completed work ---- */

static void define_completed(const Samples *samples, GPtrArray *footnotes)
{
    if (ini_has_kind(settings_shared(samples, NULL), "socket-client") && account_is_recorded(samples))
        add_note(footnotes, "A message on a socket is completed when the server has read it, or its echo has arrived.");
    if (account_occurs(samples, "zmq_requests"))
        add_note(footnotes, "A message of a REQ socket is completed only when its reply arrives.");
}

/* False if no row has more items than messages. */
static bool may_have_several_receivers(const Samples *samples)
{
    const double rounding = 1e-6;
    FOR_ROWS (row, samples) {
        double wanted = samples_value(samples, row, "producer_planned") - samples_value(samples, row, ACCOUNT_UNWANTED);
        if (samples_value(samples, row, ACCOUNT_PLANNED) > wanted + rounding)
            return true;
    }
    return false;
}

static void explain_receivers(const Samples *samples, GPtrArray *footnotes)
{
    if (g_strv_contains(work_metrics(samples), WORK_RECEIVED))
        add_note(footnotes, "For \"received\", a message counts once for each subscriber, even for an absent one.");
    else if (samples_has_value(samples, ACCOUNT_UNWANTED) && may_have_several_receivers(samples))
        add_note(footnotes, "A message counts once for each receiver.");
}

static bool is_held_up(const Samples *samples)
{
    const double margin = 1.1;
    if (!g_strv_contains(work_metrics(samples), WORK_TIME) || !measure_is_built_in(WORK_TIME_FROM_DUE))
        return false;

    FOR_ROWS (row, samples)
        if (samples_value(samples, row, WORK_TIME_FROM_DUE) > margin * samples_value(samples, row, WORK_TIME))
            return true;
    return false;
}

static void explain_holdup(const Samples *samples, GPtrArray *footnotes)
{
    const char *common = account_shared_item(samples, NULL);
    const char *item = common ? common : "call or message";
    notices_add(footnotes, NOTICE_FOOTNOTE,
                "A sender waits for each %s to end, so a slow one postpones the next. This lowers the number per "
                "second, but does not count in the time of the later ones.",
                item);
}

static void explain_loop(const Samples *samples, GPtrArray *footnotes)
{
    if (work_predates_plan(samples) && ini_has_kind(settings_shared(samples, NULL), "failure")) {
        notices_advise(footnotes, "These earlier runs left out the calls that a blocked caller never made.",
                       "To count them, run the scenario with --update.");
    } else if (account_occurs(samples, "producer_planned") && work_plans_differ(samples, *work_metrics(samples))) {
        g_autofree char *places = advised_keys_text(samples, ADVISED_OPEN_LOOP, NULL);
        notices_advise(footnotes,
                       "A caller that waits for each reply can plan fewer calls than a producer plans messages.",
                       "For the same load, set loop = open in [rpc-client].%s", places);
    }
}

void messaging_explain_reading(const Samples *samples, GPtrArray *footnotes)
{
    if (!work_is_measured(samples))
        return;

    if (is_held_up(samples))
        explain_holdup(samples, footnotes);
    if (occurs_by_default(samples, "rpc_calls", "rpc-client", "loop", "closed"))
        explain_loop(samples, footnotes);

    if (results_lack(samples, SINCE_WORK_DRAIN) && account_occurs(samples, ACCOUNT_UNFINISHED))
        notices_advise(footnotes, "These earlier runs cut off the work that was in progress at their end.",
                       "'run --update' lets it finish.");
    if (samples_find(samples->metrics, ACCOUNT_PLANNED) < 0)
        notices_advise(footnotes, "These runs are from a release that recorded no final states.",
                       "The option --all lists their counts.");
}

void messaging_explain_headline(const Samples *samples, GPtrArray *footnotes)
{
    if (work_is_measured(samples)) {
        define_completed(samples, footnotes);
        explain_receivers(samples, footnotes);
    }
    messaging_explain_reading(samples, footnotes);
}

void messaging_define_headline(const Samples *samples, GPtrArray *footnotes)
{
    if (!work_is_measured(samples))
        return;

    if (g_strv_contains(work_metrics(samples), WORK_RATE))
        add_note(footnotes, "\"Per second\" refers to the time from the first planned sending until the work ends.");
    messaging_explain_headline(samples, footnotes);
}

/* ---- lost work ---- */

/* Returns the copies that the publishing sockets of ZeroMQ have dropped because their peer was gone. */
static double drops_of_publishers(const Samples *samples, RowId row)
{
    double drops = 0;
    FOR_SECTIONS_OF (section, settings_of(samples, row), "zmq")
        if (has_value(section, "type", "PUB") || has_value(section, "type", "XPUB"))
            drops += account_count(samples, row, "zmq_dropped_peer_gone", section->name);
    return drops;
}

const char *messaging_surplus_drops(const Samples *samples, RowId row)
{
    bool has_subscribers = samples_named(samples, row, ACCOUNT_UNWANTED).count > 0;
    double missed = samples_value(samples, row, "work_not_received");
    if (!has_subscribers || drops_of_publishers(samples, row) <= missed)
        return NULL;

    return "A ZeroMQ publisher sends into a dead connection until it notices the break. These copies are dropped even "
           "if the subscriber is back and gets the messages over a new connection.";
}

typedef bool ClientTest(const Samples *samples, RowId row, const Section *client);

static bool some_client(const Samples *samples, ClientTest *passes)
{
    FOR_ROWS (row, samples)
        FOR_SECTIONS_OF (client, settings_of(samples, row), "rpc-client")
            if (passes(samples, row, client))
                return true;
    return false;
}

/* True if calls of the client time out, but its count `repetitions` is 0. */
static bool times_out_without(const Samples *samples, RowId row, const Section *client, const char *repetitions)
{
    return samples_value(samples, row, "rpc_deadline_exceeded") > 0 &&
           account_count(samples, row, "rpc_deadline_exceeded", client->name) > 0 &&
           account_count(samples, row, repetitions, client->name) == 0;
}

static bool retransmits_too_late(const Samples *samples, RowId row, const Section *client)
{
    g_auto(GStrv) names = parse_list(written_value_or(client, "rpc", ""));
    for (char **name = names; *name; name++) {
        g_autofree char *title = g_strconcat("rpc ", *name, NULL);
        const Section *server = settings_section(settings_of(samples, row), title);
        if (!server || has_value(server, "transport", "stream") || has_value(server, "semantics", "maybe"))
            return false;
    }

    const Entry *entry = section_entry(client, "retry-interval");
    SimTime interval = 0;
    bool retransmits = !entry || (parse_duration(entry->value, &interval, NULL) && interval > 0);
    return retransmits && times_out_without(samples, row, client, "rpc_retransmissions");
}

static bool retries_only_errors(const Samples *samples, RowId row, const Section *client)
{
    return !has_default(client, "max-attempts", "1") && has_default(client, "attempt-timeout", "off") &&
           has_default(client, "hedge-after", "off") && times_out_without(samples, row, client, "rpc_retries");
}

/* The end of a run also cuts off the last calls of a healthy client, which costs it little. */
static bool hangs_without_timeout(const Samples *samples, RowId row, const Section *client)
{
    return has_default(client, "deadline", "off") && has_default(client, "attempt-timeout", "off") &&
           account_count(samples, row, "rpc_unfinished", client->name) > 0 &&
           account_count(samples, row, WORK_COMPLETED, client->name) < CAVEAT_FULL_COVERAGE;
}

void messaging_advise(const Samples *samples, GPtrArray *footnotes)
{
    if (some_client(samples, retransmits_too_late))
        add_note(footnotes, "An unanswered request is retransmitted after retry-interval, by default 1 s. A call or "
                            "attempt that times out by then is never retransmitted.");
    if (some_client(samples, retries_only_errors))
        add_note(footnotes, "Without attempt-timeout, a call that gets no answer has no further attempt.");
    if (measure_is_built_in("rpc_unfinished") && some_client(samples, hangs_without_timeout))
        add_note(footnotes, "Some calls had no reply when the run ended. A caller without a deadline never gives up.");

    bool can_acknowledge = !account_occurs(samples, "zmq_delivered");
    if ((can_acknowledge && occurs_by_default(samples, "work_consumer_crashed", "consumer", "ack", "auto")) ||
        occurs_by_default(samples, "queue_dropped_peer_gone", "consumer", "ack", "auto") ||
        occurs_by_default(samples, "mq_dropped_peer_gone", "consumer", "ack", "auto") ||
        occurs_by_default(samples, "amqp_dropped_auto_ack", "consumer", "ack", "auto"))
        add_note(footnotes, "With automatic acknowledgement, a queue forgets a message when it sends it. With "
                            "ack = manual, it keeps the message until it is processed.");
}
