/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of all sections of a scenario and their keys, for reading, `list`, `explain`, the man
 * page and shell completion. */
#pragma once
#include "scenario/plan.h"

typedef struct {
    const char *name;           /* such as "failure" */
    const char *summary;        /* description in one line */
    bool named;                 /* true: written as [section NAME]; false: as [section] */
    bool affects_runs;          /* if true, variants, the sweep and --set may change the keys of the section */
    const Param *params;        /* the keys that do not depend on the key `kind`; NULL: none */
    const Param *kind;          /* describes the key `kind`; NULL: the section does not have this key */
    const Model *model;         /* the communication model that this section belongs to; NULL: none */
    const char *synonyms;       /* other words for the section, as in core/synonym.h; NULL: none */
    bool is_environment;        /* all its keys belong to the environment (core/environment.h) */
    bool name_has_meaning;      /* with another name, the same keys say something else */
} SectionKind;

enum { SECTION_KINDS = 64 };            /* upper limit of the number of section kinds */

/* All section kinds, in the order of a scenario.  The last element has the name NULL. */
const SectionKind *section_kinds(void);
const SectionKind *section_kind(const char *name);

/* Returns the end of an error message about an unknown section: "; did you mean 'overlay'?" or a list of sections.  If
 * `affects_runs` is true, suggests only sections that influence runs.  Free the result. */
char *section_hint(const char *name, bool affects_runs);

/* Keys that do not depend on the kind of the section. */
extern const Param settings_params[];   /* keys of [scenario], stored in Settings */
extern const Param record_params[];     /* keys of [record], stored in Record */
extern const Param protocol_params[];   /* keys of [protocol], stored in ProtocolSettings */
extern const Param group_params[];      /* keys of [group NAME], stored in Group */
extern const Param ratio_params[];      /* keys of [metric NAME], stored in Ratio */
extern const Param nodes_params[];      /* keys of [nodes NAME], besides those of other sections */
extern const Param plot_params[];       /* keys of [plot NAME] */
extern const Param variant_params[];    /* keys of [variant NAME] that change only its look */
extern const Param expect_params[];     /* keys of [expect NAME], stored in Expect */

/* Determines which keys a section can have: they depend on the type of the section, such as [overlay], and on its keys
 * `kind` and `mesh`.  If `variant` or `mesh` is NULL, the keys of all kinds are allowed. */
typedef struct {
    const SectionKind *kind;
    const Variant *variant;     /* the kind that the key `kind` selects; for [nodes NAME], that of [protocol] */
    const Variant *mesh;        /* the overlay that the key `mesh` selects; only some overlays have this key */
} Vocabulary;

const Param *vocabulary_find(const Vocabulary *words, const char *key);

/* Returns the descriptions of all keys that the section can have: an array of const Param *.  Free the result. */
GPtrArray *vocabulary_keys(const Vocabulary *words);

/* True for [nodes NAME], which has keys of other sections, such as protocol.fanout. */
static inline bool section_borrows(const SectionKind *kind) { return kind && kind->params == nodes_params; }

/* If `key` is such a key, returns the part after the dot, and makes *words those of its section.  Else returns key. */
const char *vocabulary_enter(Vocabulary *words, const char *key);

/* Returns the dot before the key in a path such as overlay.degree, failure.NAME.at or nodes.NAME.protocol.fanout; NULL
 * if there is none. */
const char *path_key_dot(const char *path);

/* True if this key of [scenario] applies to the whole experiment, so that variants and the sweep cannot set it. */
bool settings_are_common(const char *key);

/* False for keys of [scenario] and [variant] that do not change a run, such as `replications`. */
bool settings_change_runs(const char *section, const char *key);
