/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides what an unwritten [protocol] over means, and refuses a study in which it would pick the winner.
 *
 * A row is one variant at one sweep point.  No default is neutral between resending and not resending, nor between two
 * connection timeouts.  So the defaults must agree in all rows wherever they matter. */
#pragma once
#include "scenario/ini.h"

/* True if [network] or a link has a loss rate above 0. */
bool scenario_has_loss_rate(const Scenario *scenario);

/* True if the network can lose messages, at random or by a cut. */
bool scenario_loses_messages(const Scenario *scenario);

/* True if it has a partition, or links that fail. */
bool scenario_cuts_links(const Scenario *scenario);

/* True if a row keeps datagrams beside all others: it has an erasure code, imitates UDP, or runs on sockets.
 * `protocol` may be NULL. */
bool transport_keeps_datagrams(const Scenario *scenario, const Variant *protocol);

/* True if the protocol has connections whatever its packets are.  `protocol` may be NULL.
 *
 * If nothing else asks for them, they are implied (ProtocolSettings.is_implied).  The rivals then have datagrams.  So
 * that the transport picks no winner, these connections start warm, add no headers, and send each message whole. */
bool transport_connects_by_kind(const Scenario *scenario, const Variant *protocol);

/* True if some row has large packets, and none loses messages.  Then the rows with small packets get connections too. */
bool transport_is_shared(const Plan *plan);

/* True if `over = auto` means connections in a row of the plan, and in its edits, unless it keeps datagrams.  `row` is
 * NULL before it has been made. */
bool transport_wants_connections(const Plan *plan, const Scenario *row);

/* True if the packets of a row are so large that `over = auto` means connections; and if an edit changes that. */
bool transport_needs_slow_start(const Scenario *row);
bool transport_turns_with(const Scenario *unedited, const Scenario *edited);

/* True if the row has connections, by `over` or from its overlay. */
bool scenario_has_connections(const Scenario *scenario);

/* True if the plan could be refused if this row got connections, but no `connection-timeout`. */
bool transport_needs_timeout(const Plan *plan, uint32_t variant, uint32_t point);

/* Adds the values for --set with which a row keeps its transport, and the plan is accepted, if all rows get a cut. */
void transport_keep_under_cut(const Plan *plan, uint32_t row, GStrvBuilder *overrides);

/* Reports the defaults that would differ, and an `over` without effect.
 * `settings` has the merged Ini of each row; all rows must be valid. */
void transport_check(const Plan *plan, const GPtrArray *settings, Faults *faults);
