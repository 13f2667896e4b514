/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `formula` of [plot]: a list of expressions in x, each with an optional label, as in "theory: 0.9 ^ (x - 1)".
 *
 * A number with % is a fraction, and one with a unit of time is in seconds. */
#pragma once
#include <glib.h>
#include <stdbool.h>

enum { FORMULAS_MAX = 6 };         /* in one list */
enum { FORMULA_LENGTH_MAX = 200 }; /* characters of one entry, with its label */
enum { FORMULA_NESTING_MAX = 20 }; /* brackets within each other */

typedef struct {
    char *label;     /* NULL: none */
    char *text;      /* the expression as it is written */
    GArray *postfix; /* its operations, in the order of evaluation */
} Formula;

/* Returns the formulas (Formula *) of a UTF-8 text; free the array.  After a fault, returns NULL, and sets *error and
 * *offset, the number of bytes before the fault.  Both may be NULL. */
GPtrArray *formulas_parse(const char *text, gsize *offset, GError **error);

/* Returns NaN if the result is not finite, or a step is undefined, as in ln(0) or 1 / (1 / 0).  A step may overflow. */
double formula_value(const Formula *formula, double x);

/* True if the formula has a value at `a` and at `b`, and no divisor changes its sign between them.  This finds the pole
 * of 1 / (x - 2.5), which no sample needs to hit. */
bool formula_connects(const Formula *formula, double a, double b);
