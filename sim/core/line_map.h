/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says where the user has written each line of a generated scenario, like the #line directives of a C preprocessor.
 * A line that several variants share has an origin for each of them. */
#pragma once
#include "core/keys.h"

#define ANY_VARIANT G_MAXUINT

typedef struct LineMap LineMap;

typedef struct {
    guint variant;       /* the first member, so that compare_u32() orders by it */
    int line;            /* in the file of that variant */
    const char *section; /* the user's title of the section */
    const char *key;     /* the user's name of the key; NULL for the title of a section */
    const char *path;    /* of the file; line_map_add() takes NULL for that of the variant */
} LineOrigin;

LineMap *line_map_new(void);
LineMap *line_map_ref(LineMap *map);
void line_map_unref(LineMap *map);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(LineMap, line_map_unref)

/* Names the file of the next variant.  The variants of one file follow each other. */
void line_map_add_variant(LineMap *map, const char *path);

/* Adds an origin to a line, which stands in the generated section `section`.  The origins of a line are added in
 * the order of their variants.  Copies all texts. */
void line_map_add(LineMap *map, int line, const char *section, LineOrigin origin);

/* Makes line_map_find() prefer the origins of this variant, or of ANY_VARIANT. */
void line_map_prefer(LineMap *map, guint variant);

/* Returns the origin of a line; for one without an origin, the first line of a file.  Its section and key are the
 * given ones, which may be NULL, unless these are the generated names. */
LineOrigin line_map_find(const LineMap *map, int line, const char *section, const char *key);

/* Returns the path of each variant once, ended by NULL.  The map owns them. */
const char *const *line_map_paths(const LineMap *map);

/* Returns the paths of all origins, included files too.  Free the list, but not the paths. */
GList *line_map_files(const LineMap *map);

/* ---- keys.c ---- */

/* Makes the errors, warnings and notes name the origins of their lines.  Call it before the first is added. */
void faults_set_line_map(Faults *faults, LineMap *map);

/* Like faults_new(), with such a map, which may be NULL. */
Faults *faults_new_mapped(const char *file, LineMap *map);

/* Returns NULL unless the scenario is generated. */
LineMap *faults_line_map(const Faults *faults);

/* Returns the number that a line has in the user's file. */
int faults_written_line(const Faults *faults, int line);

/* Returns "FILE:LINE" in the user's file, for a message that refers to another line.  Free it. */
char *faults_place(const Faults *faults, int line);
