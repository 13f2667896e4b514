/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A table that gives weights to nodes or places: one row each, with an optional name. */
#pragma once
#include <glib.h>

typedef struct {
    char *name;                 /* NULL if the table has no names */
    double weight;
    unsigned line;
} Weighted;

/* Returns an array of Weighted.  No weight is negative, and one is above 0.  On failure, returns NULL. */
GArray *weights_load(const char *path, GError **error);
