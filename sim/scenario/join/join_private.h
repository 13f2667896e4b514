/* SPDX-License-Identifier: GPL-3.0-or-later */
#pragma once
#include "core/owner.h"
#include "scenario/join/join.h"
#include "scenario/layers.h"

typedef struct {
    const char *path; /* as the user has typed it */
    const char *name; /* of its variant, or the prefix of those of its variants */
    char *directory;  /* absolute */
    char **lines;
    Layers *layers;
    bool has_variants;
    guint first_variant; /* index in Join.variants */
    Faults *errors;
    Faults *notes;
} JoinFile;

typedef struct {
    const JoinFile *file;
    const Section *own; /* its section [variant] in the file; NULL if the file has none */
    char *name;
    Ini *setting; /* from layers_merge_written() */
} JoinVariant;

typedef struct {
    JoinFile *files;
    guint file_count;
    JoinVariant *variants;
    guint variant_count;
    const char *directory; /* that of the first file; relative paths of the text start here */

    Ini *shared; /* the sections that stand outside the variants, with those of their keys that stand there too */

    GString *text;
    int line;      /* the number of its last line */
    char *section; /* the title of its last section */
    LineMap *map;
    uint32_t replications; /* for Joined */
    Owner *owner;          /* of the files, the variants and the other members */
} Join;

/* True for a key that decides which other keys its section has. */
static inline bool join_is_kind(const Entry *entry)
{
    return g_str_equal(entry->key, "kind") || g_str_equal(entry->key, "mesh");
}

/* True for a key that all runs share, such as `seed`. */
static inline bool join_is_of_experiment(const Section *section, const Entry *entry)
{
    return section->type->params == settings_params && settings_are_common(entry->key);
}

/* ---- names.c ---- */

/* Returns the name of each variant for readers.  A repeated label gets the name of its file.  Free them with
 * g_strfreev(). */
char **join_distinct_labels(const Join *join);

/* Returns a name for each file, which is valid for a section.  Two are equal only if the paths leave no choice.  Free
 * them with g_strfreev(). */
char **join_names(char *const *paths);

/* Returns the name of the joined variant for a variant of the file; NULL if the file has no such variant. */
const char *join_variant_name(const Join *join, const JoinFile *file, const char *name);

/* ---- paths.c ---- */

/* Changes the directory at which the relative paths of a scenario start. */
typedef struct {
    const Layers *layers;
    const char *from, *to; /* absolute */
} PathMove;

static inline PathMove join_move_of(const Join *join, const JoinFile *file)
{
    return (PathMove){ file->layers, file->directory, join->directory };
}

/* Returns the value of an entry with its paths changed; NULL if it has none.  Free it. */
char *join_moved_entry(PathMove move, const Section *section, const Entry *entry);

/* Returns the values of a swept key with their paths changed.  *has_path tells whether one has changed.  Free them with
 * g_strfreev(). */
char **join_moved_axis(PathMove move, guint axis, bool *has_path);

/* May return NULL. */
const Param *join_axis_param(const Layers *layers, guint axis);

/* Returns the absolute directory at which the paths in a line of a text start. */
typedef const char *LineDirectory(const void *data, int line);

/* export.c: returns the lines of a scenario with all its paths changed.  Free them with g_strfreev(). */
char **join_moved_lines(const char *text, LineDirectory *from, const void *data, const char *to);

/* ---- plugin_paths.c ---- */

/* True if the section's kind is from a plug-in that looks for files next to the scenario, which is in `directory`. */
bool join_section_asks_for_directory(const Section *section, const char *directory);

/* True if `param` is a text key of a plug-in, and the plug-in looks for this file next to the scenario. */
bool join_is_path_of_plugin(PathMove move, const Param *param, const char *text);

/* ---- writer.c ---- */

/* These append a line.  After each, call join_mark() for all places that the line stands for. */
void join_write_title(Join *join, const char *title, const char *comment);
void join_write_key(Join *join, const char *key, const char *value);
void join_mark(Join *join, guint variant, const Section *section, const Entry *entry);
void join_mark_all(Join *join, const Section *section, const char *key); /* in all variants; NULL: the title */

/* Appends a line that stands for no line of a file. */
void join_write_line(Join *join, const char *line);

/* Returns the value, in quotes if a # in it would start a comment.  Free it. */
char *join_quoted(const char *key, const char *value);

/* Returns the comment directly above a line of the file, with its line ends; "" if there is none.  Free it. */
char *join_comment_above(const JoinFile *file, int line);

/* Returns the value of an entry as it is typed, for the joined text; or in its usual spelling, for comparisons.  In
 * both, relative paths start at Join.directory.  Free it. */
char *join_typed_value(const Join *join, const JoinFile *file, const Section *section, const Entry *entry);
char *join_usual_value(const Join *join, const JoinFile *file, const Section *section, const Entry *entry);

/* True if two sections have the same keys and values. */
bool join_sections_equal(const Join *join, const JoinFile *file, const Section *section, const JoinFile *other_file,
                         const Section *other);

/* ---- the parts of the text, in their order; each reports what it cannot join in JoinFile.errors ---- */

void join_write_experiment(Join *join); /* experiment.c: the keys of [scenario] that all runs share */
void join_write_shared(Join *join);     /* settings.c; continues that section */
void join_write_variants(Join *join);   /* settings.c */
void join_write_sweep(Join *join);      /* sweep.c */
void join_write_goals(Join *join);      /* requests.c */

/* requests.c: writes the sections [metric] or [plot].  Of two sections with one name, the first counts. */
void join_write_first_of_each(Join *join, const char *kind);

/* ---- notes.c ---- */

/* Adds notes to the files whose runs differ from those that the user probably expects. */
void join_note_renamed_failures(const Join *join);
void join_note_plugin_files(const Join *join);
void join_note_settling(const Join *join);
