/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The elements of Observation.uses. */
#pragma once
#include <stdbool.h>

/* Utilization of a node's links and processor, from the first to the last publication; NaN: unlimited. */
typedef struct NodeUse {
    double upload, download, processor;
    bool overloaded;  /* one of them is saturated, and deliveries fall behind */
    bool overflowing; /* one of them is saturated, and its queue drops messages */
} NodeUse;
