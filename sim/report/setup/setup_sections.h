/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says who sends what to whom: an entry for each section of the communication models, from its stored phrases. */
#pragma once
#include "model/role.h"
#include "report/setup/setup_private.h"

typedef struct {
    GPtrArray *shared[ROLE_COUNT]; /* the entries (char *) that hold for all variants */
    GPtrArray *own;                /* for each variant, an array with its other entries */
} SectionEntries;

/* `setup` must describe all variants, and owns the entries. */
SectionEntries section_entries_new(const Description *setup);

/* Returns the label of a field, such as "Receivers". */
const char *role_label(MessagingRole role);

/* Appends the shared entries of a role to the text of the set-up.  Except for processes, each has its own line. */
void setup_add_role(Description *setup, const SectionEntries *entries, MessagingRole role);

/* Appends " (office)" if a few processes, queues or brokers have exactly this value of `node`. */
void setup_add_residents(Description *setup, const char *node);
