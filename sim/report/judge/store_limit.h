/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether the publications that nodes store, such as the `buffer` of a tree, were too few for a restarted node. */
#pragma once
#include "core/param.h"
#include "report/stored/samples.h"

/* Returns the key of the protocol that has limited the catch-up in some run of this row; else NULL. */
const Param *catch_up_limit(const Samples *samples, RowId row);
