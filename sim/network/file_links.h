/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the keys `loss` and `link-bandwidth` of [network] give the links of the overlay's file.  Each such link has a
 * LinkRule, as if it had a section.  If its directions differ, the rule has the higher loss and the lower bandwidth. */
#pragma once
#include "network/network.h"

/* In the arrays, the direction from LinkRule.a to LinkRule.b comes first. */
typedef struct BanyanFileLink {
    bool is_implied;              /* the link has no section */
    bool has_loss, has_bandwidth; /* the rule has this value from [network], and owns no memory for it */
    Loss loss[2];
    double rate[2]; /* bit/s, or INFINITY; 0: drawn from the rule's bandwidth */
} FileLink;

/* `rule` is one of network->links. */
static inline const FileLink *file_link_of(const NetworkSettings *network, const LinkRule *rule)
{
    static const FileLink none = { 0 };
    return network->file_links ? &network->file_links[rule - network->links] : &none;
}
