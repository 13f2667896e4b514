/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The elements of Observation.uses. */
#pragma once
#include <stdbool.h>

/* The use of the links and the processor of one node, from the first to the last publication; NaN: it has no limit. */
typedef struct NodeUse {
    double upload, download, processor;
    bool overloaded;                    /* one of them is full, and deliveries fall behind */
    bool overflowing;                   /* one of them is full, and its queue drops messages */
} NodeUse;
