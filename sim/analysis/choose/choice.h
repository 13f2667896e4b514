/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `banyan choose`: which protocol meets the goals of a question at the lowest cost?
 *
 * A contender (contender.h) is a protocol family or a variant of the user.  Its standing (search.h) is the best setting
 * that the search has found for it, with the verdict and the runs behind it. */
#pragma once
#include "experiment/experiment.h"
#include "analysis/choose/limit.h"
#include "analysis/choose/search.h"
#include "report/document/document.h"
#include "report/judge/flaw.h"

#define CHOICE_COST "bytes_per_byte"
#define CHOICE_LATENCY "latency_p99_ms"
#define CHOICE_UPLOAD "upload_use_max"
#define CHOICE_SITE_UPLOAD "site_upload_use_max"
#define CHOICE_SITE_DOWNLOAD "site_download_use_max"
#define CHOICE_FILE "chosen.ini"
#define CHOICE_SEARCH "search" /* the directory for the runs of the search */

typedef struct {
    Owner *owner; /* of the contenders and standings */
    Question *question;
    const char *metric; /* the cost */
    QuestionScale scale;
    Limit limit;
    uint32_t confirming;   /* runs of one confirmation */
    GPtrArray *contenders; /* array of Contender * */
    GPtrArray *unfit;      /* array of const char *: the families that cannot run in this scenario */

    /* One for each contender: the winner, the others that meet the goals by their cost, the rest by their shortfall. */
    Standing *standings;
    guint meeting;            /* so many meet the goals */
    uint64_t runs, too_large; /* all runs, and those that were stopped */
} Choice;

/* Measures a question from stream.h, and lists the contenders; nothing is simulated yet.  It adds `warmup` and
 * `replications` to question->common.  Returns false and sets *error if the metric is no cost, or nothing can run. */
bool choice_prepare(Choice *choice, Question *question, const char *metric, GError **error);

/* Sets choice->limit.  Returns false and sets *error if a run cannot be set up. */
bool choice_find_limit(Choice *choice, GError **error);

typedef struct {
    double runs, seconds; /* of the whole search, on one core */
    uint64_t bytes;       /* memory of the largest run */
} ChoiceEffort;

/* Estimates the search from the first setting of each contender. */
ChoiceEffort choice_effort(const Choice *choice);

/* Does the search, with the workers and the options of `experiment`.  It keeps its runs in search/ below the directory
 * of the experiment.  Returns false and sets *error if they cannot be stored, or after Ctrl-C. */
bool choice_search(Choice *choice, const Experiment *experiment, GError **error);

void choice_clear(Choice *choice);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Choice, choice_clear)

/* Returns the mean over the runs of a standing that have the metric; NaN if none has, or if it needs all runs.
 * A percentile is pooled. */
double standing_mean(const Standing *standing, const char *metric);

/* Returns that mean with the marks of `run`.  As there, a cost per delivery is pooled. */
JudgedCell standing_cell(const Standing *standing, const char *metric);

/* Returns a standing that meets the goals, and whose cost is a lower bound that does not exceed the winner's cost.  The
 * winner is then not proven.  NULL if there is none. */
const Standing *choice_open_cost(const Choice *choice);

/* Returns the physical limit of a metric; NaN if none is known, or if a protocol could beat it. */
double choice_limit(const Choice *choice, const char *metric);

/* The remark of the winner's runs that a longer stream has settled, or NULL. */
const char *choice_settled_remark(const Choice *choice);

/* ---- chosen.c ---- */

/* Fails if the directory has results that may move only with --update. */
bool chosen_may_replace(const Experiment *experiment, const Question *question, GError **error);

/* For --fresh: deletes the earlier answer to this question.  Other results move to earlier/. */
bool chosen_begin_afresh(const Experiment *experiment, const Question *question, GError **error);

/* Writes chosen.ini and its results, which are the runs that confirmed it.  An earlier answer that differs moves to
 * earlier/, also if there is no winner.  An edited file is kept (experiment/outputs.h). */
bool chosen_store(const Choice *choice, const Experiment *experiment, GError **error);

/* ---- text.c ---- */

/* The answer, without the next commands. */
Document *choice_screen(const Choice *choice);
char *choice_json(const Choice *choice);

/* ---- notes.c ---- */

/* Returns what the reader should know about the answer (char *).  Free the array. */
GPtrArray *choice_notes(const Choice *choice);

/* Returns advice for a question without a winner.  Free it. */
char *choice_remedy(const Choice *choice);

/* Returns the idealizations on which the winner's result rests (const char *).  Free the array. */
GPtrArray *choice_assumptions(const Choice *choice);
