/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the protocols that have a trait, for the remedy in an error or a note. */
#pragma once
#include "core/facts.h"

/* Returns a text such as "flood, plumtree, or gossip with mode = push".  Free it. */
char *protocols_with_trait(Trait trait);
