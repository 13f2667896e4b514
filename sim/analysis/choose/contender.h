/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A contender is a family with all its settings, or a variant of the user with the one setting that is written.
 *
 * A family (analysis/choose/families.h) is a protocol with the parameter values to search.  A setting is one combination of
 * these values. */
#pragma once
#include "analysis/choose/families.h"
#include "analysis/choose/scale.h"
#include "core/owner.h"
#include "scenario/advice.h"

enum { MAX_DIMENSIONS = 32 };

/* The values that one key can take. */
typedef struct {
    const char *key, *when; /* as in FamilyKey */
    char **values;          /* owned */
    guint count;
    bool ordered;  /* the values are numbers, so only adjacent ones are worth trying */
    bool optional; /* as in FamilyKey */
} Dimension;

/* For each dimension, the index of its value. */
typedef struct {
    uint8_t of[MAX_DIMENSIONS];
} Picks;

/* A setting as a scenario.  Picks that differ only in keys without an effect share it. */
typedef struct Setup {
    Ini *keys;                         /* what it adds to the common sections */
    GArray *lines;                     /* the same as an array of Edit; NULL for a longer stream */
    char *text;                        /* the same as text, which tells it from the other settings of its contender */
    Edited *edited;                    /* edited->scenario is NULL if the keys do not fit the question */
    double packets;                    /* of all publications */
    GHashTable *runs;                  /* maps a replication to its MeasuredRun; the search fills it */
    GHashTable *evidence;              /* the answers of evidence_of(); NULL for a longer stream */
    double length;                     /* of its workload, as a multiple of the written one */
    struct Setup *measurable, *longer; /* see contender_longer(); owned */
} Setup;

typedef struct {
    Owner *owner; /* of the contender and its parts */
    char *name;
    const Question *question;
    const QuestionScale *scale;
    const Family *family; /* NULL: a variant of the user */
    uint32_t variant;     /* without a family: its index in question->written */
    Dimension dimensions[MAX_DIMENSIONS];
    guint dimension_count;
    guint scope_count; /* the first dimensions restrict the overlay to sites or to a group, unless they are at 0 */
    Picks start;
    Picks unrestricted;             /* the start with these dimensions at 0 */
    GHashTable *by_picks, *by_text; /* the setups so far */
} Contender;

/* Returns the families and the variants of the user (Contender *).  Adds the names of the families that cannot run in
 * this scenario to `unfit`, which does not own them. */
GPtrArray *contenders_new(const Question *question, const QuestionScale *scale, GPtrArray *unfit, Owner *owner);

/* Returns the setup of a setting; the contender owns it. */
Setup *contender_setup(Contender *contender, const Picks *picks);

/* Returns the same setting with Question.measurable or Question.longer; `setup` owns it.  Returns NULL if there is no
 * such stream, if it does not fit the setting, or if `setup` has a longer stream itself. */
Setup *contender_longer(const Contender *contender, Setup *setup, const LongerStream *stream);

/* ---- values.c ---- */

/* Adds the dimensions of the family, and those that all families share, and sets the start. */
void values_add_dimensions(Contender *contender);

/* Returns the keys of a setting of a family, and sets *packets as in Setup.  Free them. */
Ini *values_keys(const Contender *contender, const Picks *picks, double *packets);
