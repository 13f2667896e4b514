/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The risk that a site of a mesh with `by-site` loses all its links to other sites.
 *
 * Each run draws anew which nodes have these links.  So a run can tell how likely its failures were to cut them all, also
 * if they have not.  For example, a site has 30 nodes and three links, and 6 of its nodes crash.  The chance is then
 * 6/30 * 5/30 * 4/30 = 0.44 %, a little less than the exact C(6, 3) / C(30, 3).  Two crashes cannot cut three links. */
#pragma once
#include "world/world_private.h"

/* Returns the number of receivers that the unseen event (report/interval/interval.h) must include for this risk; NaN if
 * the failures cannot cut off any site.  Call it after the run. */
double site_risk_behind(const World *world);
