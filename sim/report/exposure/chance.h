/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Classifies the random draws and the hazards of a setting.  A hazard is not random, but can keep all publications or
 * calls from one receiver: a failure, a deadline or a capacity.
 *
 * By default, a draw may decide the outcome of a whole run.  The other classes are the known exceptions. */
#pragma once
#include "registry/plugins.h"
#include "report/exposure/exposure.h"
#include "report/exposure/written.h"

/* A set of these has the type `unsigned`. */
typedef enum {
    CHANCE_NONE = 0,

    /* Draws that may decide a run */
    CHANCE_DECIDES = 1 << 0, /* any draw without another class */
    CHANCE_STATE = 1 << 1,   /* a draw or a loss that changes the state of a protocol */
    CHANCE_CHURN = 1 << 2,   /* failures that recur throughout a run, so that each run has many samples of them */
    CHANCE_VICTIMS = 1 << 3, /* the nodes of a single crash, whose damage a repair can end */

    /* Draws that cost deliveries only together with a hazard */
    CHANCE_PATHS = 1 << 4,  /* paths and times, such as the latencies of links */
    CHANCE_LAYOUT = 1 << 5, /* the overlay, sources or members, and so the receivers behind a failure */
    CHANCE_REPAIR = 1 << 6, /* the new paths of a tree with repair */
    CHANCE_JITTER = 1 << 7, /* a delay that is drawn for each message */

    /* Draws with a limited effect */
    CHANCE_LOSS = 1 << 8, /* independent loss, which costs single publications or calls */
    CHANCE_SET = 1 << 9,  /* the members of a node set that no other section uses */

    /* Draws for each call or message.  They decide a run only if a queue can grow until it meets a timeout. */
    CHANCE_PER_ITEM = 1 << 19,

    /* Hazards */
    CHANCE_HAZARD = 1 << 10,
    CHANCE_FAILURE = 1 << 11,
    CHANCE_LATE_START = 1 << 12, /* a port may still be closed when its peer connects */

    /* Remarks */
    CHANCE_DAMAGE = 1 << 13,  /* one of the draws is a failure or a loss */
    CHANCE_IGNORED = 1 << 14, /* a limit or a node set was ignored, because it has changed no run */
    CHANCE_TARGETS = 1 << 15, /* a failure draws once which nodes or links it hits */
    CHANCE_RELAYS = 1 << 16,  /* calls or messages pass through other nodes of the overlay */
    CHANCE_DELAYS = 1 << 17,  /* a failure draws once which nodes it delays */
    CHANCE_EXTENT = 1 << 18,  /* and how many, because it hits whole domains or places */
    CHANCE_MOVES = 1 << 20,   /* a rare timeout sends all later calls to another server, and the runs may lack it */
} Chance;

unsigned chance_of_setting(const RunSet *runs);

/* True for a failure that loses no message by itself.  A pause without an end is like a crash. */
bool section_only_delays(const Section *section);
unsigned chance_of_section(const RunSet *runs, const Section *section);

/* The part of that which comes from the keys that differ from their defaults. */
unsigned chance_of_keys(const RunSet *runs, const Section *section);

/* Judges the merged sections of a scenario.  Of several node sets, the most fragile one counts.  `overlay` may be NULL. */
Forwarding forwarding_of_setting(const Ini *setting, const Variant *overlay);

/* ---- properties of a setting, for the files of this directory ---- */

const Variant *setting_overlay(const Ini *setting);
bool overlay_is_one_tree(const Ini *setting);

bool has_extra_links(const Section *overlay);
bool has_random_ties(const Ini *setting);

/* True if the section makes messages wait for a link or a processor. */
bool has_queues(const RunSet *runs, const Section *section);

/* False if the protocol builds a structure of its own. */
bool follows_overlay(const Variant *protocol);

static inline bool is_built_in(const Variant *kind)
{
    return kind && !registry_has_own_code(kind);
}

static inline bool is_section(const Section *section, const char *kind)
{
    return g_str_equal(section->kind, kind);
}
