/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/defaults/transport.h"

#include "core/defaults.h"
#include "core/fault.h"
#include "ipc/carrier/carrier.h"
#include "scenario/advice.h"
#include "scenario/effect/effects.h"
#include "scenario/layers.h"
#include "scenario/place.h"
#include "workload/publish.h"

/* ---- one row ---- */

bool scenario_cuts_links(const Scenario *scenario)
{
    return failures_have_trait(scenario, TRAIT_CUTS_LINKS);
}

bool scenario_has_loss_rate(const Scenario *scenario)
{
    const NetworkSettings *network = &scenario->network;
    bool loses = loss_any(&network->loss);
    for (uint32_t i = 0; i < network->link_count; i++)
        loses |= loss_any(&network->links[i].loss);
    return loses;
}

static bool loses_at_random(const Scenario *scenario)
{
    return scenario_has_loss_rate(scenario) || failures_have_trait(scenario, TRAIT_LOSES_MESSAGES);
}

bool scenario_loses_messages(const Scenario *scenario)
{
    return loses_at_random(scenario) || scenario_cuts_links(scenario);
}

bool scenario_has_connections(const Scenario *scenario)
{
    return scenario->protocol_settings.over == OVER_CONNECTION || overlay_has_connections(&scenario->overlay);
}

typedef enum { PACKETS_SMALL, PACKETS_LARGE, PACKETS_CODED } Packets;

static Packets packets_of(const Scenario *scenario)
{
    Packets packets = PACKETS_SMALL;
    FOR_PARTS (part, scenario->workloads) {
        PublishLoad load;
        if (!part->config || !publish_load(part->variant, part->config, DEFAULT_STORE_SPAN, &load))
            continue;

        /* An erasure code replaces retransmission, so it is meant for datagrams. */
        if (load.is_redundant)
            return PACKETS_CODED;
        if (load.publications && load.packet_size > LARGE_PACKET)
            packets = PACKETS_LARGE;
    }
    return packets;
}

bool transport_keeps_datagrams(const Scenario *scenario, const Variant *protocol)
{
    return scenario->settings.run_on == RUN_ON_SOCKETS || packets_of(scenario) == PACKETS_CODED ||
           (protocol && kind_always_has(protocol, TRAIT_REAL_ONE_USES_UDP));
}

bool transport_connects_by_kind(const Scenario *scenario, const Variant *protocol)
{
    return scenario->settings.run_on != RUN_ON_SOCKETS && protocol &&
           kind_always_has(protocol, TRAIT_REAL_ONE_CONNECTS);
}

static bool keeps_datagrams(const Scenario *row)
{
    return transport_keeps_datagrams(row, row->protocol.variant);
}

bool transport_needs_slow_start(const Scenario *row)
{
    return packets_of(row) == PACKETS_LARGE && !keeps_datagrams(row);
}

static bool is_unwritten(const Entry *over)
{
    return !over || g_str_equal(over->value, "auto");
}

/* ---- all rows ---- */

static bool any_row(const Plan *plan, bool (*holds)(const Scenario *row))
{
    for (uint32_t i = 0; plan->scenarios[i]; i++)
        if (holds(plan->scenarios[i]))
            return true;
    return false;
}

bool transport_is_shared(const Plan *plan)
{
    return any_row(plan, transport_needs_slow_start) && !any_row(plan, scenario_loses_messages);
}

bool transport_wants_connections(const Plan *plan, const Scenario *row)
{
    return plan->wants_connections || (row && transport_needs_slow_start(row));
}

bool transport_turns_with(const Scenario *unedited, const Scenario *edited)
{
    return transport_needs_slow_start(unedited) != transport_needs_slow_start(edited) &&
           packets_of(edited) != PACKETS_CODED;
}

bool transport_needs_timeout(const Plan *plan, uint32_t variant, uint32_t point)
{
    SimTime own = plan->scenarios[variant * plan->point_count + point]->network.connection_timeout;
    bool differs = false;
    for (uint32_t i = 0; plan->scenarios[i]; i++)
        differs |= plan->scenarios[i]->network.connection_timeout != own;

    g_autoptr(Ini) setting = layers_merge(plan->layers, variant, plan->points[point].values, NULL);
    return differs && any_row(plan, scenario_cuts_links) && !ini_entry(setting, "network", NULL, "connection-timeout");
}

/* ---- a cut that a command adds ---- */

static bool has_special_defaults(const Scenario *row)
{
    return scenario_overlay(row)->live || transport_needs_slow_start(row) || row->protocol_settings.is_implied;
}

void transport_keep_under_cut(const Plan *plan, uint32_t row, GStrvBuilder *overrides)
{
    if (!plan->scenarios[1] || !any_row(plan, has_special_defaults))
        return;

    const Scenario *own = plan->scenarios[row];
    g_auto(GStrv) transports = g_strsplit(params_find(protocol_params, "over")->choices, "|", 0);
    g_autofree char *over = g_strconcat("protocol.over=", transports[own->protocol_settings.over], NULL);
    g_strv_builder_add(overrides, over);

    /* With another transport, only dynamic overlays have connections, and their timeouts agree. */
    if (own->protocol_settings.over == OVER_CONNECTION) {
        g_autofree char *timeout = format_duration(own->network.connection_timeout);
        g_autofree char *line = g_strconcat("network.connection-timeout=", timeout, NULL);
        g_strv_builder_add(overrides, line);
    }
}

/* ---- the errors ---- */

/* Names the first few of `rows`, which has ascending indices in Plan.scenarios.  A variant stands for all its sweep
 * points.  Free the text. */
static char *rows_text(const Plan *plan, const GArray *rows)
{
    enum { MOST_NAMED = 3 };
    const uint32_t *row = (const uint32_t *)(void *)rows->data;
    uint32_t points = plan->point_count;
    GString *text = g_string_new("");

    guint i = 0;
    for (guint named = 0; i < rows->len && named < MOST_NAMED; named++) {
        bool is_whole = row[i] % points == 0 && i + points <= rows->len && row[i + points - 1] == row[i] + points - 1;
        g_autofree char *name =
            is_whole ? g_strdup_printf("'%s'", plan->variants[row[i] / points]) : plan_row_text(plan, row[i]);
        i += is_whole ? points : 1;
        g_string_append_printf(text, "%s%s", !named ? "" : i < rows->len ? ", " : " and ", name);
    }
    if (i < rows->len)
        g_string_append_printf(text, " and %u more row%s", rows->len - i, rows->len - i == 1 ? "" : "s");
    return g_string_free(text, FALSE);
}

/* Returns the line of a section, or the first line of the file if it is not written. */
static int line_of(const Plan *plan, const char *kind)
{
    const Section *section = ini_section(plan->layers->file, section_kind(kind), NULL);
    return section ? section->line : 1;
}

static const char *in_each_file(const Plan *plan)
{
    return layers_origin(plan->layers, 0).file ? " of each file" : "";
}

/* Returns the lines that give connections to the variants in question, but to none that keeps datagrams.  Free them. */
static char *connection_lines(const Plan *plan, const bool *is_asked)
{
    const Edit edit = { "protocol", NULL, "over", "connection", false };
    bool spares_some = false;
    g_autoptr(GString) lines = g_string_new("");
    for (uint32_t v = 0; v < plan->variant_count && advice_layer(plan->layers, &edit) == LAYER_VARIANT; v++) {
        g_autofree char *line = advice_line(plan, v, 0, &edit), *place = advice_written_place(plan->layers, v, &edit);
        if (is_asked[v])
            g_string_append_printf(lines, "%s'%s' %s", lines->len ? " and " : "", line, place);
        else
            spares_some |= keeps_datagrams(plan->scenarios[v * plan->point_count]);
    }
    return spares_some ? g_strdup(lines->str)
                       : g_strconcat("'over = connection' in [protocol]", in_each_file(plan), NULL);
}

static bool resends_despite_code(const Scenario *row)
{
    bool connects = overlay_has_connections(&row->overlay) || row->protocol_settings.is_implied;
    return packets_of(row) == PACKETS_CODED && connects;
}

/* What the user writes in the rows that have no `over`. */
typedef enum { CHOICE_NONE, CHOICE_CONNECTION, CHOICE_DATAGRAM } Choice;

/* Sorts the rows whose connections would have no written timeout, and returns true if their defaults differ. */
static bool timeouts_differ(const Plan *plan, const GPtrArray *settings, Choice choice, GArray *usual, GArray *special)
{
    g_array_set_size(usual, 0);
    g_array_set_size(special, 0);
    if (!any_row(plan, scenario_cuts_links))
        return false;

    for (uint32_t i = 0; i < settings->len; i++) {
        const Scenario *row = plan->scenarios[i];
        if (!row->protocol.config || ini_entry(settings->pdata[i], "network", NULL, "connection-timeout"))
            continue;

        bool is_chosen = choice != CHOICE_NONE && is_unwritten(ini_entry(settings->pdata[i], "protocol", NULL, "over"));
        bool connects = is_chosen ? choice == CHOICE_CONNECTION || overlay_has_connections(&row->overlay)
                                  : scenario_has_connections(row);
        bool is_special = scenario_overlay(row)->live || (row->protocol_settings.is_implied && !is_chosen);
        if (connects)
            g_array_append_val(is_special ? special : usual, i);
    }
    return usual->len && special->len;
}

static const char *usual_timeout(void)
{
    return params_find(network_params, "connection-timeout")->fallback;
}

/* Returns what a choice needs besides `over`; NULL if nothing.  Free the text. */
static char *timeout_line(const Plan *plan, const GPtrArray *settings, Choice choice)
{
    g_autoptr(GArray) usual = g_array_new(FALSE, FALSE, sizeof(uint32_t)), special = g_array_copy(usual);
    if (!timeouts_differ(plan, settings, choice, usual, special))
        return NULL;
    return g_strdup_printf(" and 'connection-timeout = %s' in [network]%s", usual_timeout(), in_each_file(plan));
}

/* Appends the lines of the error that say how to choose. */
static void add_choices(GPtrArray *lines, const Plan *plan, const GPtrArray *settings, const bool *is_asked)
{
    g_autofree char *connections = connection_lines(plan, is_asked);
    g_autofree char *of_connections = timeout_line(plan, settings, CHOICE_CONNECTION);
    g_ptr_array_add(lines, g_strdup_printf("- If your system uses TCP or QUIC, write %s%s.  Loss then costs time.",
                                           connections, of_connections ?: ""));

    g_autofree char *of_datagrams = timeout_line(plan, settings, CHOICE_DATAGRAM);
    g_ptr_array_add(lines, g_strdup_printf("- To see what each protocol does against loss by itself, as most papers "
                                           "do, write 'over = datagram' in [protocol]%s%s.",
                                           in_each_file(plan), of_datagrams ?: ""));

    g_autoptr(GArray) by_overlay = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (uint32_t i = 0; i < settings->len; i++)
        if (overlay_has_connections(&plan->scenarios[i]->overlay))
            g_array_append_val(by_overlay, i);

    g_autofree char *names = rows_text(plan, by_overlay);
    if (by_overlay->len)
        g_ptr_array_add(lines, g_strdup_printf("  In %s, the links of the overlay resend even then.", names));
    if (of_connections || of_datagrams)
        g_ptr_array_add(lines, g_strdup_printf("A connection outlasts a cut of %s, as in QUIC.  To notice crashes as "
                                               "soon as a tree does, write %s instead.",
                                               usual_timeout(), DEFAULT_TIMEOUT));
}

/* Returns true if it has reported an error. */
static bool check_over(const Plan *plan, const GPtrArray *settings, Faults *faults)
{
    /* Rows that keep datagrams are meant to lose messages.  Coded ones count if one of them resends after all. */
    bool counts_coded = any_row(plan, resends_despite_code);
    g_autoptr(GArray) resending = g_array_new(FALSE, FALSE, sizeof(uint32_t)), losing = g_array_copy(resending);
    g_autofree bool *is_asked = g_new0(bool, plan->variant_count);
    bool has_auto = false;
    for (uint32_t i = 0; i < settings->len; i++) {
        const Scenario *row = plan->scenarios[i];
        const Entry *over = ini_entry(settings->pdata[i], "protocol", NULL, "over");
        bool counts = !keeps_datagrams(row) || (counts_coded && packets_of(row) == PACKETS_CODED);
        if (!row->protocol.config || !is_unwritten(over) || !counts)
            continue;

        g_array_append_val(scenario_has_connections(row) ? resending : losing, i);
        is_asked[i / plan->point_count] = true;
        has_auto |= over != NULL;
    }
    if (!resending->len || !losing->len)
        return false;

    g_autofree char *some = rows_text(plan, resending), *others = rows_text(plan, losing);
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(lines, g_strdup_printf("missing: by default, lost messages would be resent in %s, but not in %s; "
                                           "%schoose one:",
                                           some, others, has_auto ? "remove the value auto, and " : ""));
    add_choices(lines, plan, settings, is_asked);
    faults_add_lines(faults, line_of(plan, "protocol"), "protocol", "over", lines);
    return true;
}

static void check_timeout(const Plan *plan, const GPtrArray *settings, Faults *faults)
{
    g_autoptr(GArray) usual = g_array_new(FALSE, FALSE, sizeof(uint32_t)), special = g_array_copy(usual);
    if (!timeouts_differ(plan, settings, CHOICE_NONE, usual, special))
        return;

    const Scenario *first = plan->scenarios[g_array_index(special, uint32_t, 0)];
    g_autofree char *timeout = format_duration(first->network.connection_timeout);
    g_autofree char *some = rows_text(plan, usual), *others = rows_text(plan, special);
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(lines, g_strdup_printf("missing: by default, a connection would outlast a cut of %s in %s, but of "
                                           "%s in %s; choose one:",
                                           usual_timeout(), some, timeout, others));
    g_ptr_array_add(lines, g_strdup_printf("- To wait as QUIC does, write 'connection-timeout = %s' in [network]%s.",
                                           usual_timeout(), in_each_file(plan)));
    g_ptr_array_add(lines, g_strdup_printf("- To notice crashes as soon as a tree does, write 'connection-timeout = "
                                           "%s' in [network]%s.",
                                           DEFAULT_TIMEOUT, in_each_file(plan)));
    faults_add_lines(faults, line_of(plan, "network"), "network", "connection-timeout", lines);
}

/* The links of some overlays are connections, whatever [protocol] says. */
static void note_idle_datagrams(const Plan *plan, const GPtrArray *settings, Faults *faults)
{
    for (uint32_t i = 0; i < settings->len; i++) {
        const Scenario *row = plan->scenarios[i];
        const Entry *over = ini_entry(settings->pdata[i], "protocol", NULL, "over");
        bool is_default = !transport_wants_connections(plan, row) || keeps_datagrams(row);
        if (!is_unwritten(over) && row->protocol_settings.over == CARRIER_NONE && is_default &&
            overlay_has_connections(&row->overlay))
            faults_add(faults_notes(faults), over->line, "protocol", "over",
                       "'datagram' has no effect on %s, whose links are connections; to give all variants the same "
                       "transport, use over = connection",
                       row->overlay.variant->name);
    }
}

/* A call is one datagram of any size, so loss would hit a large message no harder than a small one. */
static void check_calls(const Plan *plan, const GPtrArray *settings, Faults *faults)
{
    for (uint32_t i = 0; i < settings->len; i++) {
        const Scenario *row = plan->scenarios[i];
        const Entry *over = ini_entry(settings->pdata[i], "protocol", NULL, "over");
        if (over && row->protocol_settings.over == CARRIER_RPC && packets_of(row) == PACKETS_LARGE &&
            loses_at_random(row))
            faults_add(
                faults, over->line, "protocol", "over",
                "'rpc' is not supported with loss and packets of more than 14,480 bytes, because it sends each as "
                "one datagram; use stream or connection, or set more 'packets' in [workload]");
    }
}

void transport_check(const Plan *plan, const GPtrArray *settings, Faults *faults)
{
    check_calls(plan, settings, faults);

    if (!any_row(plan, scenario_loses_messages))
        note_idle_datagrams(plan, settings, faults);
    else if (!check_over(plan, settings, faults))
        check_timeout(plan, settings, faults);
}
