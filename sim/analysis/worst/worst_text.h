/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `worst`: as a screen, as JSON, and as a picture of the overlay. */
#pragma once
#include "analysis/worst/worst.h"
#include "report/document/document.h"
#include "scenario/plan.h"

typedef struct {
    const Plan *plan;
    uint32_t point, replication;
    bool links;            /* links were cut; otherwise nodes crashed */
    const char *domain;    /* what a domain is called, if domains crashed; else NULL */
    uint32_t size;         /* number of failures */
    const Worst *found;    /* one for each variant */
    const char *arguments; /* the file and the options that `run` needs, for a shell */
    const char *directory; /* of the outputs */
} WorstAnswer;

/* The answer, without its closing lines. */
Document *worst_screen(const WorstAnswer *answer);
char *worst_json(const WorstAnswer *answer);

/* Draws the overlay of each variant with its worst failures as `file`, which is in WorstAnswer.directory. */
bool worst_draw(const WorstAnswer *answer, const char *file, GError **error);
