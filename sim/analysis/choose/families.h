/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `banyan choose` searches.  A family is a protocol with a list of keys, and the values to try for each.
 *
 * The keys are searched in their order.  A name without a dot is no key; it only gives other keys their values.  A value
 * is written as in a scenario, or is "-" to leave the key out, or is computed: "2.5 NAME", "NAME + 2" or "2 ^ NAME".
 * NAME is an earlier key, or one of these units of the question:
 *
 *     H   the time to hand over a publication and hear back: median round trip + size / median bandwidth
 *     P   the unit of periods: H, but so long that the timers of a long, idle run stay affordable
 *     C   the copies of the workload that the median uplink can carry
 *     W   the packets that are published in the time allowed
 *     R   the rate that a single publication needs to arrive in the time allowed; a stream leaves the key out
 *
 * Keys that have no effect in a setting are left out.  So are those of [overlay], if the question has a whole one. */
#pragma once
#include <stdbool.h>

typedef struct {
    const char *key;
    const char *values;   /* separated by commas, numbers ascending; the search begins at the one with * */
    const char *start;    /* (optional) the search begins at the largest number that is not above this value */
    const char *when;     /* (optional) "KEY = VALUE" or "KEY != VALUE", for an earlier key */
    const char *directed; /* (optional) replaces `values` on a directed overlay */
    bool optional;        /* the first value turns a mechanism off, and is preferred at equal cost */
} FamilyKey;

typedef enum {
    FAMILY_PLAIN = 0,
    FAMILY_OWN_OVERLAY = 1, /* it competes only on the overlay that it names */
    FAMILY_CODED = 2,       /* it is made for publications in packets with an erasure code */
} FamilyFlags;

typedef struct {
    const char *name;
    const char *protocol;  /* the value of `kind` in [protocol] */
    unsigned flags;        /* of FamilyFlags */
    const FamilyKey *keys; /* the last has the key NULL */
} Family;

/* Sorted by name.  The last has the name NULL. */
extern const Family families[];
