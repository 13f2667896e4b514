/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Removes the figures and reports of results that have been replaced.  Other files in their directories stay. */
#pragma once

/* Removes each figure in `plots` that has a caption file, in all formats and with its data.  Follows no link. */
void stale_remove_figures(const char *plots);

/* The hash of the scenario whose results are in `directory`; NULL if there are none.  Free it. */
char *stale_results_hash(const char *directory);

/* Removes the figures of a results directory, and those of its reports that quote the `hash` of the earlier results. */
void stale_remove_outputs(const char *directory, const char *hash);
