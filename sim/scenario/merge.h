/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Merges the settings of a run from four sources, called layers: the file, the variant, the sweep point and the command
 * line.  Later layers override earlier ones.
 *
 * If a layer sets the `kind` of a section (or the `mesh` of an overlay), the section loses all keys from earlier layers
 * that the new kind does not have. */
#pragma once
#include "scenario/text.h"

/* Reports unknown sections, keys and kinds of the file.  Replaces underscores in a key by
 * hyphens if the result is a known key. */
void base_check(Text *base, Faults *faults);

/* Merges the layers, and returns all sections that influence a run.  Reports keys that a merged section cannot have.
 * The result uses the texts of the layers, so free it before them. */
Text *setting_merge(const Text *const layers[LAYERS], Faults *faults);
Section *setting_section(const Text *setting, const SectionKind *type, const char *name);
Vocabulary section_vocabulary(const Section *section);

/* Returns the SHA-256, in hexadecimal, of the merged settings of all variants and points, and of all input
 * files (plan->inputs).  It does not depend on comments, spaces, the order of keys, the title,
 * the number of replications, [plot] and [expect].  Free it. */
char *settings_hash(const Plan *plan, const GPtrArray *settings);

/* The settings that override the scenario file. */
typedef struct {
    char **variants;            /* names, ended by NULL; {"default"} if the file has none; freed by the caller */
    GPtrArray *of_variants;     /* array of Text *: the keys that each variant sets */
    Text *swept;                /* one section for each key of [sweep]; each section contains only this key */
    Axis *axes;                 /* the keys of [sweep], ended by a NULL key; freed by the caller */
    bool zip_mismatch;          /* true if keys that change together (`zip`) have different numbers of values */
    Text *sets;                 /* one section for each option --set; each section contains only its key */
} Layers;

/* Reads the layers that override the scenario file.  `text` is the file, and `overrides` contains the options --set.
 * Reports errors, and leaves out the entries with errors. */
Layers *layers_read(const Text *text, const char *const *overrides, Faults *faults);
void layers_free(Layers *layers);

/* Returns the complete settings of one variant at one point of the sweep.  `text` is the scenario file.  `values`
 * contains one value for each key of [sweep]. */
Text *layers_merge(const Layers *layers, const Text *text, uint32_t variant, char *const *values, Faults *faults);
