/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lets the source of a plug-in for Banyan 0.1 compile: use `pkg-config --cflags banyan-0.1`.
 *
 * Do not include this file.  With these flags, protocol/protocol.h is a small file that includes the present header,
 * defines BANYAN_0_1_PROTOCOL and includes this file; the other five contracts do the same.  The release notes list
 * what must be changed by hand. */
#ifndef BANYAN_0_1
#define BANYAN_0_1
#include "core/variant.h"

/* In 0.1, a header could follow this line, and the lists needed no BANYAN_EXPORT. */
#undef BANYAN_PLUGIN
#define BANYAN_PLUGIN \
    extern BANYAN_EXPORT const unsigned banyan_contract; \
    const unsigned banyan_contract = BANYAN_CONTRACT;
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

static inline double loss_mean(const Loss *loss)
{
    double bad = loss_bursts(loss) ? loss->turn_bad / (loss->turn_bad + loss->turn_good) : 0;
    return bad * loss->bad + (1 - bad) * loss->good;
}
#endif

#ifdef BANYAN_0_1_PROTOCOL
#undef BANYAN_0_1_PROTOCOL
/* idle() had no second parameter.  A function that does not read it can still be called with it. */
#pragma GCC diagnostic ignored "-Wincompatible-pointer-types"

static inline bool node_is_member(const Node *self, uint32_t publication)
{
    return node_in_group(self, node_id(self), node_publication(self, publication)->group);
}
#endif

#ifdef BANYAN_0_1_OVERLAY
#undef BANYAN_0_1_OVERLAY
static inline char *banyan_0_1_joined(const char *const *blamed)
{
    return g_strjoinv(" ", (char **)blamed);
}

G_GNUC_PRINTF(3, 4)
static inline void banyan_0_1_fault(const Keys *keys, const char *const *blamed, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *text = g_strdup_vprintf(format, arguments), *joined = banyan_0_1_joined(blamed);
    va_end(arguments);
    overlay_fault(keys, joined, "%s", text);
    g_free(joined);
    g_free(text);
}

static inline void banyan_0_1_fits_links(const Keys *keys, const char *const *blamed, double links)
{
    char *joined = banyan_0_1_joined(blamed);
    overlay_fits_links(keys, joined, links);
    g_free(joined);
}
#define overlay_fault banyan_0_1_fault
#define overlay_fits_links banyan_0_1_fits_links
#endif

#ifdef BANYAN_0_1_NETWORK
#undef BANYAN_0_1_NETWORK
/* The program now places the nodes itself, by the same rule, and passes places to latency().  So the table through
 * which an old network looks up its arguments must change nothing.  The network needs places(), as it did then. */
static inline uint32_t *banyan_0_1_place(const NetworkScope *scope, uint32_t places)
{
    uint32_t count = MAX(scope->nodes, places), *table = g_new(uint32_t, count);
    for (uint32_t i = 0; i < count; i++)
        table[i] = i % places;
    return table;
}
#define network_place banyan_0_1_place

/* place_name() has the same type but other arguments, so it would compile and crash. */
#define place_name place_name_has_changed_see_docs_plug_ins_md
#endif

#ifdef BANYAN_0_1_WORKLOAD
#undef BANYAN_0_1_WORKLOAD
static inline uint32_t workload_node_count(const WorkloadScope *scope)
{
    const Nodes all = { .kind = NODES_ALL };
    uint32_t count;
    g_free(workload_nodes((WorkloadScope *)scope, &all, &count));
    return count;
}
#define workload_coded(...) (workload_publication)(__VA_ARGS__)
#define workload_publication(...) (workload_publication)(__VA_ARGS__, (Code){ 0, 0 })
#endif

#ifdef BANYAN_0_1_FAILURE
#undef BANYAN_0_1_FAILURE
typedef FailureSelection FailureWho;
typedef struct {
    FailureWho who;
    SimTime at, until;
} FailureStrike;
#define FAILURE_WHO FAILURE_SELECTION
#define FAILURE_STRIKE FAILURE_COMMON
#define failure_strike_check failure_common_check
#define failure_pick failure_select

static inline void failure_check_who(const Keys *keys, bool needed)
{
    (void)failure_check_one(keys, "nodes fraction count", needed ? "no nodes are selected" : NULL);
}
#endif

#ifdef BANYAN_0_1_METRIC
#undef BANYAN_0_1_METRIC
#define DETECTED_BY_NOBODY DETECTED_BY_NOTHING
G_GNUC_UNUSED static const char *const drop_names[DROP_REASONS] = { "loss",      "node_down", "link_cut",   "no_route",
                                                                    "partition", "withheld",  "queue_full", "carrier" };
#endif
