/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Values of the keys that only change how results look: colours, ranges of axes and sizes of figures. */
#pragma once
#include "core/units.h"

/* Reads a colour: #rrggbb, #rgb, or a name such as "teal".  Sets *rgb to 0xrrggbb. */
bool look_color(const char *text, uint32_t *rgb, GError **error);

typedef struct {
    double low, high; /* in the base unit of `unit` (core/units.h) */
    Unit unit;        /* UNIT_NONE: the numbers have no unit */
} LookRange;

/* Reads a range such as "0 .. 8", "90 .. 100 %" or "10 ms .. 1 s". */
bool look_range(const char *text, LookRange *range, GError **error);

/* Splits a list of ranges, and returns at least one item.  Free them with g_strfreev(). */
char **look_ranges(const char *text);

/* Splits a list of labels.  A label in quotes may contain commas, and loses its quotes.  Free with g_strfreev(). */
char **look_labels(const char *text);

/* Reads a size such as "120 x 60 mm", "12 cm x 6 cm", "3.3 in" or "2 columns", in mm.  Without a height, *height is 0. */
bool look_size(const char *text, double *width, double *height, GError **error);

/* Reads a number with any unit or none, such as "400 ms".  *value is in the base unit of *unit. */
bool look_value(const char *text, double *value, Unit *unit);

/* A line of the key `marks`, such as "goal 400 ms" or "restart at 20 s". */
typedef struct {
    const char *name, *written; /* "goal" and "400 ms"; never freed */
    double value;               /* in the base unit of `unit` */
    Unit unit;
    bool on_x;  /* the name ends with "at" */
    bool floor; /* the name ends with "physical limit" */
} LookMark;

/* Reads the key `marks`.  Returns its lines (an array of LookMark), and sets *automatic if it has the word "auto". */
GArray *look_marks(const char *text, bool *automatic, GError **error);

/* Returns the argument of `text` if that is a call of `function`, such as "runs(bytes)"; else NULL.  Free it. */
char *look_argument(const char *text, const char *function);

/* Reads the key `y`: metrics, which may stand in misses() and in bars().  Returns the metrics, and sets *bars.  Free
 * with g_strfreev(). */
char **look_metrics(const char *text, bool *bars);

/* Bit i is set if metric number i of the key `y` stands in misses(). */
guint look_misses(const char *text);

/* Returns the metric of "runs(METRIC)" or "runs(misses(METRIC))", and sets *misses; NULL for other texts.  Free it. */
char *look_metric_of_runs(const char *text, bool *misses);

/* Returns the metrics and quantities of a list, without bars(), misses(), runs() and forms such as cdf().  Free them. */
char **look_names(const char *text);

/* True if the key `x`, which may be NULL, asks for the depth of the receivers, and not for a user's metric. */
bool look_is_depth(const char *x);

/* The functions of the key `x` that show many values of a run; look_forms has their names and ends with NULL. */
typedef enum { LOOK_CDF, LOOK_CCDF, LOOK_HISTOGRAM, LOOK_BOX, LOOK_RANK } LookForm;
extern const char *const look_forms[];
