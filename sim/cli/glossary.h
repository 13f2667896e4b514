/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The glossary of the manual, docs/glossary.md, which is built into the program. */
#pragma once
#include <glib.h>

typedef struct {
    char *heading; /* such as "uplink, downlink" */
    char **words;  /* its parts */
    char *meaning; /* without Markdown */
} GlossaryEntry;

/* Returns all entries (GlossaryEntry *).  The first call reads them. */
const GPtrArray *glossary_entries(void);

/* Returns the word of the entry that `name` means, whatever its letter case and hyphens, and also in the plural; NULL
 * if there is none. */
const char *glossary_match(const GlossaryEntry *entry, const char *name);
