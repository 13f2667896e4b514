/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Parses a scenario file into sections with keys and values, each with its line number.
 *
 * A line is `[section]`, `key = value`, `key: value` or a comment.  Repeated sections or keys and an empty value are
 * errors.  Values have no escape sequences.  Keys and values get their usual spelling (normalize.h).
 */
#pragma once
#include "scenario/sections.h"

/* The sources of a value.  A later layer replaces the values of earlier ones.  LAYER_EDIT is that of edit.h.
 * LAYER_SUPPLIED marks the defaults that are filled into the settings of stored results (report/stored/settings.h). */
typedef enum {
    LAYER_FILE,
    LAYER_VARIANT,
    LAYER_CASE,
    LAYER_SWEEP,
    LAYER_SET,
    LAYERS,
    LAYER_EDIT = LAYERS,
    LAYER_SUPPLIED
} Layer;

/* A line `key = value` of a section. */
typedef struct IniEntry {
    const char *key, *value;
    int line;                   /* line number in the scenario; 0: set on the command line */
    Layer layer;
} Entry;

typedef struct IniSection {
    const SectionKind *type;    /* NULL: unknown section */
    const char *kind, *name;    /* the two words in [kind NAME]; name is NULL in [kind] */
    const char *title;          /* kind and name, such as "failure storm" */
    int line;
    guint position;             /* the number of sections that its Ini had before ini_add() */
    GArray *entries;            /* array of Entry, in the order of the file; no key is repeated */
    Keys *keys;                 /* the entries as Keys; only set while scenario_make() reads them */
    GHashTable *index;          /* that of the Ini which has this section */
} Section;

typedef struct Ini {
    GPtrArray *sections;        /* array of Section *, in the order of the file; no title is repeated */
    GStringChunk *strings;      /* owns all strings of the sections */
    GHashTable *index;          /* set of the sections, found by type and name; of equal ones, the first */
} Ini;

/* Runs the next statement for each Section of an array, such as Ini.sections. */
#define FOR_SECTIONS(section, sections) FOR_POINTERS(const Section, section, sections)

/* Runs the next statement for each entry of a section.  The statement must not add or remove any there. */
#define FOR_ENTRIES(entry, section) FOR_ITEMS(const Entry, entry, (section)->entries)

/* Parses a scenario file.  Reports errors and returns the lines without errors; NULL if the bytes are no text. */
Ini *ini_parse(const char *bytes, gsize length, Faults *faults);

/* Returns the file as UTF-8 (see text_mend()); free it.  Reports an error and returns NULL if the bytes are no text. */
char *ini_text(const char *bytes, gsize length, Faults *faults);
Ini *ini_new(void);
void ini_free(Ini *text);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Ini, ini_free)

/* Creates a section without entries, for ini_add().  Its strings are stored in `text`. */
Section ini_describe(Ini *text, const char *kind, const char *name, int line);

/* Adds a copy of `section` to `text`, but without its entries.  Returns the copy. */
Section *ini_add(Ini *text, const Section *section);
Section *ini_section(const Ini *text, const SectionKind *type, const char *name);
Entry *section_entry(const Section *section, const char *key);
Vocabulary section_vocabulary(const Section *section);
const Param *section_param(const Section *section, const char *key); /* NULL: the section cannot have this key */

/* Replaces the entry that has this key, or appends one. */
void section_put(Section *section, Entry entry);

/* Does nothing if the section lacks the key. */
void section_remove(Section *section, const char *key);

static inline const Entry *entry_at(const Section *section, guint i)
{
    return &g_array_index(section->entries, Entry, i);
}

/* Returns a line of [kind name]; NULL if there is none. */
const Entry *ini_entry(const Ini *text, const char *kind, const char *name, const char *key);

/* Returns the value of a key; NULL if it is not written, or `section` is NULL. */
const char *written_value(const Section *section, const char *key);
const char *written_value_or(const Section *section, const char *key, const char *fallback);

/* True if there is a section of this kind, such as "failure", with any name. */
bool ini_has_kind(const Ini *text, const char *kind);

/* Converts the entries of a section to the form that params_fill() reads.  Relative paths start at `directory`.  Free
 * the result with keys_free(). */
Keys *section_keys(const Section *section, Faults *faults, const char *directory);

/* Splits a text into lines, without their ends and a byte order mark.  Free them with g_strfreev(). */
char **ini_lines(const char *text);

/* Returns the number of the first line of the comment directly above a line; `line` if there is none. */
int ini_comment_start(char *const *lines, int line);

/* Returns the value of a line `key = value`, without its comment.  Free it. */
char *ini_line_value(const char *line);
