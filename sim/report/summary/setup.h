/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The description of what ran, for the terminal, reports, and the captions of tables and figures.  Free the texts. */
#pragma once
#include "report/samples.h"

/* Describes the nodes, publications and failures of all rows: "20 nodes; 10 publications from 0 s to 9 s; …". */
char *setup_text(const Samples *samples);

/* Returns "Set-up: ….  Model: …." for a reader who lacks the scenario.  The first sentence is that of setup_text(); the
 * second has the protocol, overlay, links and workloads.  Both cover only these variants and sweep points (arrays of
 * guint; NULL or empty: all). */
char *setup_caption(const Samples *samples, const GArray *variants, const GArray *points);

/* Names the failure of a section in a few words, such as "15 % loss" or "churn"; NULL if its kind varies. */
char *setup_failure_name(const Samples *samples, const GArray *variants, const char *section);
