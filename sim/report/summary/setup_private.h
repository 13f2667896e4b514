/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the description of a set-up.  It consists of phrases, separated by semicolons. */
#pragma once
#include <math.h>

#include "report/settings.h"
#include "report/summary/setup.h"
#include "report/summary/summary_private.h"
#include "scenario/ini.h"

typedef struct {
    const Samples *samples;
    GArray *rows;              /* the SummaryRow that are described */
    const GPtrArray *sections; /* the Section * that any of their variants has */
    GString *text;
} Description;

typedef struct {
    double min, max;
} Range;

#define RANGE_EMPTY ((Range){ NAN, NAN })

static inline void range_add(Range *range, double value)
{
    range->min = fmin(range->min, value);
    range->max = fmax(range->max, value);
}

/* The values of a key in the rows that have its section. */
typedef struct {
    const char *text; /* as written; NULL if no row sets it, or only to "off" */
    bool varies;
    Range percent; /* of the values that are numbers */
} KeyValues;

/* ---- setup_phrase.c ---- */

/* For `variants` and `points`, see setup_caption(). */
Description description_new(const Samples *samples, const GArray *variants, const GArray *points);
void description_clear(Description *setup);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Description, description_clear)

static inline const SummaryRow *description_row(const Description *setup, guint i)
{
    return &g_array_index(setup->rows, SummaryRow, i);
}

KeyValues description_values(const Description *setup, const char *section, const char *key);

/* The value that all rows with the section give to a key; NULL if it varies or is not set. */
const char *description_shared(const Description *setup, const char *section, const char *key);

/* The range of the means of a metric in the rows. */
Range description_means(const Description *setup, const char *metric);

/* Each of these appends `words` and a value, or nothing if there is no value.  A phrase begins with "; ". */
void phrase_value(Description *setup, const char *words, const char *value);
void phrase_distribution(Description *setup, const char *words, const char *value); /* "10–100 ms" for uniform() */
void phrase_key(Description *setup, const char *words, const char *section, const char *key); /* may say "varies" */
void phrase_range(Description *setup, const char *words, Range range, const char *unit);      /* "2-16 s" */
void phrase_count(Description *setup, const char *words, Range range, const char *noun);      /* "1 node", "2 nodes" */

/* Describes the first few sections of a kind, such as "failure", and returns the number of all. */
guint phrase_sections(Description *setup, const char *kind, const char *plural,
                      void (*describe)(Description *, const Section *));

/* ---- setup_failures.c, setup_model.c ---- */

void setup_add_failures(Description *setup);
void setup_add_model(Description *setup);
