/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The effective settings of stored results: the file, the variant, the sweep point and --set, merged as for the runs.
 *
 * Only the stored text is read, so neither plug-ins nor data files are needed.  Values are spelt as the user first
 * wrote them, and a default is filled in only if it was derived, or if it is not the present one.
 * Everything that is returned as const belongs to the Samples. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/titles.h"

/* The settings with which a variant ran at a sweep point.  Both are indices of the Samples. */
const Ini *settings_of(const Samples *samples, RowId row);

/* All sections and keys that these variants (guint; NULL: all) have at any sweep point.  An entry has the value NULL
 * unless all of them set it to the same value. */
const Ini *settings_shared(const Samples *samples, const GArray *variants);

/* The same for the sweep points of one variant. */
const Ini *settings_of_variant(const Samples *samples, guint variant);

/* Each key in which some of these variants (guint; NULL: all) differ, as a SettingDifference.  Free the array. */
GArray *settings_differing(const Samples *samples, const GArray *variants);

/* The file as it is written.  Use it only for sections that are not merged: [plot], [expect], [variant], [sweep]. */
const Ini *settings_file(const Samples *samples);

/* Tells in which layer each key was written (scenario/layers.h). */
const struct Layers *settings_layers(const Samples *samples);

/* A key of [scenario] that applies to the whole experiment, such as `answer`; NULL if it is not set. */
const char *settings_of_experiment(const Samples *samples, const char *key);

bool samples_have_precision(const Samples *samples); /* then each row gets as many runs as it needs */
bool samples_have_sockets(const Samples *samples);   /* some row has `run-on = sockets` */

/* Runs the next statement for each Section of one kind, such as "failure".  `settings` is evaluated in each round. */
#define FOR_SECTIONS_OF(section, settings, wanted) \
    FOR_SECTIONS (section, (settings)->sections) \
        if (g_str_equal(section->kind, wanted))

/* Returns these sections (const Section *).  Free the array. */
GPtrArray *settings_sections(const Ini *settings, const char *kind);

/* True if a metric or its suffix is of a tier (scenario/sets/tiers.h) that has no section, while other sets have one.
 * Lists of all sets then leave it out. */
bool settings_hide_tier(const Samples *samples, const char *metric);

/* Reads samples->settings from samples->text and the stored values of --set, followed by `overrides` (may be NULL).
 * A second call invalidates everything that the functions above have returned. */
void settings_load(Samples *samples, char *const *overrides);
void settings_unload(Samples *samples);
