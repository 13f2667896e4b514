/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How many children the upload of a node can serve. */
#pragma once
#include <math.h>
#include <stdint.h>

#define CHILDREN_USE 0.8 /* the share of an upload that the children get by default */
#define CHILDREN_USE_TEXT "80 %"
#define CHILDREN_UNLIMITED UINT32_MAX

/* Both arguments are in bit/s, and `upload` may be INFINITY.  `per_child` is the rate of the stream, divided by the
 * share of the upload that it may use. */
static inline uint32_t children_for(double upload, double per_child)
{
    double children = upload / per_child * (1 + 1e-6); /* a whole number stays whole, also if times are rounded */
    return children < CHILDREN_UNLIMITED ? (uint32_t)floor(children) : CHILDREN_UNLIMITED;
}
