/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the keys `loss` and `link-bandwidth` of [network] give the links of the overlay's file.  Each such link has a
 * LinkRule, as if it had a section.  If its directions differ, the rule has the higher loss and the lower bandwidth.
 * Each run adds the rules of its extra links, if all links have the same `link-bandwidth`. */
#pragma once
#include "network/network.h"

/* In the arrays, the direction from LinkRule.a to LinkRule.b comes first. */
typedef struct BanyanFileLink {
    bool is_implied;              /* the link has no section */
    bool has_loss, has_bandwidth; /* the rule has this value from [network], and owns no memory for it */
    Loss loss[2];
    double rate[2]; /* bit/s, or INFINITY; 0: drawn from the rule's bandwidth */
} FileLink;

/* True if a run has made the rule for an extra link.  All others are in network->links. */
static inline bool link_rule_is_extra(const NetworkSettings *network, const LinkRule *rule)
{
    return (uintptr_t)rule - (uintptr_t)network->links >= network->link_count * sizeof *rule;
}

static inline const FileLink *file_link_of(const NetworkSettings *network, const LinkRule *rule)
{
    static const FileLink none = { 0 };
    static const FileLink extra = { .is_implied = true, .has_bandwidth = true };
    if (link_rule_is_extra(network, rule))
        return &extra;
    return network->file_links ? &network->file_links[rule - network->links] : &none;
}
