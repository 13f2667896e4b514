/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the keys in which two merged settings differ, by their parsed values and with their defaults.  It reads no data
 * file.  An entry whose value is NULL stands for several values, and differs only from a single one. */
#pragma once
#include "scenario/ini.h"

typedef struct {
    const Section *section; /* of the first settings, or else of the second */
    const char *key;        /* NULL for a section without keys */
    bool is_unmatched;      /* the other settings lack this named section */
} SettingDifference;

typedef enum {
    MATCH_BY_NAME,
    MATCH_RENAMED, /* the other sections are matched too, the equal ones first */
} SectionMatching;

/* Returns an array of SettingDifference, which points into the settings.  A key counts only if one of them writes it, so
 * what a rule supplies to both is no difference.  Free the array. */
GArray *settings_differences(const Ini *a, const Ini *b, SectionMatching matching);

/* The same for one section of each, whatever their names. */
GArray *section_differences(const Ini *a, const Section *of_a, const Ini *b, const Section *of_b);

/* True if a key belongs to the environment (core/environment.h).  `key` may be NULL. */
bool setting_is_of_environment(const Section *section, const char *key);

/* The same, or the key is the number of nodes.  All other keys belong to the design. */
bool setting_is_condition(const Section *section, const char *key);

/* Returns the value that a key would have without its line; NULL if the settings do not tell. */
const char *setting_default(const Ini *settings, const Section *section, const char *key);

/* True if `text` is that value.  The keys that a node set borrows have no default of their own. */
bool setting_is_default(const Ini *settings, const Section *section, const char *key, const char *text);

/* Gives each value of a variant the first spelling that the file has for it, so that equal values have equal texts. */
void layers_unify_spellings(struct Layers *layers);
