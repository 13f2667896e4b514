/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the swept keys that the default summary shows. */
#pragma once
#include "figure/plot_roles.h"

/* Indices of swept keys; -1: none.  Each value of `groups` gets a line of panels, or a group of rows. */
typedef struct {
    int x, curves, groups;
} SummaryKeys;

/* A key of names and one of numbers give a curve for each name.  Without variants, so do a few values of a second key
 * of numbers.  Otherwise only the first key varies.  The paths that `plot` pipes depend on this choice. */
SummaryKeys summary_first_keys(const Samples *samples);

/* If `keys` has one key, and its `roles` hold another at one value, adds that key and returns true. */
bool summary_add_held_key(SummaryKeys *keys, const PlotRoles *roles, bool is_narrow);
