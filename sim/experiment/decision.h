/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides what a command does with stored results.  update_facts() finds the facts, and docs/results.md has the rules for
 * users. */
#pragma once
#include <stdbool.h>

typedef enum {
    PURPOSE_COMPARE, /* may have the stored options; also any command that is not named here */
    PURPOSE_RUN,     /* has exactly the options of its command line */
    PURPOSE_DRAW,    /* `plot` and `report`: like `compare`, but they need not write to the results */
} ResultsPurpose;

/* What a command asks for. */
typedef struct {
    ResultsPurpose purpose;
    bool update;        /* --update */
    bool follows_edits; /* false if it names the directory, or one run.  PURPOSE_DRAW may then simulate nothing */
} ResultsWish;

/* How the stored runs differ from those of the scenario, in rising order. */
typedef enum {
    MISMATCH_NONE,
    MISMATCH_SERIES,   /* they lack a series that a [plot] section draws */
    MISMATCH_MODELS,   /* their communication models started in another order */
    MISMATCH_ORDER,    /* no setting differs, but the order of variants or sweep keys does, or a series of counters */
    MISMATCH_SETTINGS, /* a setting, an input file or a plug-in differs */
} Mismatch;

typedef struct {
    ResultsWish wish;
    bool has_options; /* the scenario is read with --set, --seed or --replications */

    Mismatch mismatch;
    bool has_runs;         /* at least one has finished */
    bool is_complete;      /* no run, export or option is left to store; needed only for PURPOSE_DRAW */
    bool of_other_version; /* some or all runs */
    bool of_other_file;
    bool is_edited;  /* the scenario has another text than the stored one */
    bool can_return; /* after an update, going back would reuse the runs; needed only from MISMATCH_ORDER on */
} ResultsFacts;

typedef enum {
    ACTION_USE,      /* read the results as they are */
    ACTION_COMPLETE, /* keep them, and simulate the runs that they lack */
    ACTION_UPDATE,   /* replace them, and reuse the runs that fit */
    ACTION_REFUSE,
} ResultsAction;

typedef enum {
    REASON_FITS,
    REASON_ASKED,   /* by --update */
    REASON_NO_RUNS, /* there is nothing to lose */
    REASON_FOLLOWS, /* an edit or other options of the same study */

    /* Why results that differ are not updated. */
    REASON_OPTIONS, /* `run` does not repeat runs for a series while options are tried */
    REASON_NAMED,
    REASON_OTHER_VERSION,
    REASON_OTHER_FILE,
    REASON_NO_RETURN,
} ResultsReason;

typedef struct {
    ResultsAction action;
    ResultsReason reason;
} ResultsDecision;

ResultsDecision decide_on_results(const ResultsFacts *facts);
