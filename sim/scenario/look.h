/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Values of the keys that only change how results look: colours, ranges of axes and sizes of figures. */
#pragma once
#include "core/units.h"

/* Reads a colour: #rrggbb, #rgb, or a name such as "teal".  Sets *rgb to 0xrrggbb. */
bool look_color(const char *text, uint32_t *rgb, GError **error);

typedef struct {
    double low, high;           /* in the base unit of `unit` (core/units.h) */
    Unit unit;                  /* UNIT_NONE: the numbers have no unit */
} LookRange;

/* Reads a range such as "0 .. 8", "90 .. 100 %" or "10 ms .. 1 s". */
bool look_range(const char *text, LookRange *range, GError **error);

/* Reads a size such as "120 x 60 mm", "12 cm x 6 cm", "3.3 in" or "2 columns", in mm.  Without a height, *height is 0. */
bool look_size(const char *text, double *width, double *height, GError **error);

/* A column of the table node_result, whose distribution over the nodes a figure can show. */
typedef struct {
    const char *name;
    const char *label;
    const char *like;           /* a metric with the unit that the values have after they are multiplied by `factor` */
    double factor;
    bool whole;
} LookColumn;

extern const LookColumn look_columns[];         /* the last element has the name NULL */

const LookColumn *look_column(const char *name);        /* NULL: there is no such column */
