/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The colours of variants and curves, which figures and pages share.  Red and orange are kept for failures. */
#pragma once
#include "report/stored/samples.h"

typedef struct {
    guint number;          /* from 0; also determines the dash and the mark */
    bool own;              /* the scenario has chosen the colour */
    bool is_reference;     /* its line has no marks */
    char line[8], name[8]; /* "#rrggbb" for lines and marks, and a colour for text that is readable on white */
} Paint;

enum { PAINTS = 12 }; /* number of different colours */

Paint paint_of(guint number);
Paint paint_of_variant(const Samples *samples, guint variant);
