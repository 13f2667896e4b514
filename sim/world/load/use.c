/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/load/use.h"

#include <math.h>

#include "scenario/node_names.h"

/* Below this use, a protocol that pulls has only filled what there is. */
#define CLEARLY_ABOVE 1.02

static double rate_of(const World *world, AccountEntry entry, NodeId node, Quarters quarters)
{
    return account_rate(&world->access->account, entry, node, quarters);
}

/* A received message that still waits has not been forwarded yet.  It will cause as many sends as the others did. */
static double sends_of(const World *world, NodeId node, Quarters quarters)
{
    if (!world->access->sends_take_time)
        return 0;
    double handled = rate_of(world, LEFT_PROCESSING, node, ALL_QUARTERS);
    double each = handled > 0 ? rate_of(world, ASKED_FORWARDING, node, ALL_QUARTERS) / handled : 0;
    return rate_of(world, ASKED_SENDING, node, quarters) + each * rate_of(world, ASKED_PROCESSING, node, quarters);
}

static double processor_use(const World *world, NodeId node, Quarters quarters)
{
    if (!world->access->stages[STAGE_PROCESSING].stations)
        return NAN;
    const Processor *processor = processor_of(world, node);
    double each = processor->receive_mean + processor->send_mean;
    if (each == 0 || !isfinite(each))
        return NAN;
    return (rate_of(world, ASKED_PROCESSING, node, quarters) * processor->receive_mean +
            sends_of(world, node, quarters) * processor->send_mean) /
           SIM_S;
}

double use_of(const World *world, Stage stage, NodeId node, Quarters quarters)
{
    if (!has_account(world))
        return NAN;
    if (stage == STAGE_PROCESSING)
        return processor_use(world, node, quarters);
    double rate = access_rate(world, stage, node);
    return isinf(rate) ? NAN : 8 * rate_of(world, asked_of(stage), node, quarters) / rate;
}

const char *use_name(Stage stage)
{
    static const char *const names[STAGES] = { "token bucket", "uplink", "downlink", "processor" };
    return names[stage];
}

/* Rounds to three digits.  Free the text. */
static char *rounded(double value)
{
    char digits[G_ASCII_DTOSTR_BUF_SIZE];
    return format_number(g_ascii_strtod(g_ascii_formatd(digits, sizeof digits, "%.3g", value), NULL));
}

/* Returns, for example, "6 Mbit/s over 4".  Both rates are in bit/s. */
static char *rates_text(double asked, const char *between, double given)
{
    static const char *const units[] = { "bit/s", "kbit/s", "Mbit/s", "Gbit/s" };
    size_t unit = 0;
    for (; asked >= 1000 && unit + 1 < G_N_ELEMENTS(units); unit++) {
        asked /= 1000;
        given /= 1000;
    }
    g_autofree char *first = rounded(asked), *second = rounded(given);
    return g_strdup_printf("%s %s%s %s", first, units[unit], between, second);
}

static char *processor_text(const World *world, NodeId node, double use)
{
    const Processor *processor = processor_of(world, node);
    double received = processor->receive_mean > 0 ? rate_of(world, ASKED_PROCESSING, node, SECOND_HALF) : 0;
    double messages = received + sends_of(world, node, SECOND_HALF);
    g_autofree char *asked = rounded(messages), *possible = rounded(messages / use);
    return g_strdup_printf("node %lu must process %s messages/s, and can do %s",
                           scenario_node_number(world->scenario, node), asked, possible);
}

char *use_text(const World *world, Stage stage, NodeId node)
{
    double use = use_of(world, stage, node, SECOND_HALF);
    unsigned long number = scenario_node_number(world->scenario, node);
    if (!(use >= CLEARLY_ABOVE))
        return g_strdup_printf("the %s of node %lu is always busy", use_name(stage), number);
    if (stage == STAGE_PROCESSING)
        return processor_text(world, node, use);
    double rate = access_rate(world, stage, node);
    g_autofree char *rates = rates_text(use * rate, stage == STAGE_SHAPER ? " over a token bucket of" : " over", rate);
    return g_strdup_printf("node %lu must %s %s", number, stage == STAGE_DOWNLOAD ? "receive" : "send", rates);
}

char *use_text_of_connections(const World *world, NodeId node)
{
    g_autofree char *rates =
        rates_text(8 * rate_of(world, ASKED_UPLOAD, node, SECOND_HALF), ", but its connections carry",
                   8 * rate_of(world, LEFT_CONNECTIONS, node, SECOND_HALF));
    return g_strdup_printf("node %lu must send %s", scenario_node_number(world->scenario, node), rates);
}
