/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the Exposure (interval.h) of some runs. */
#pragma once
#include <math.h>

#include "report/interval/interval.h"
#include "report/interval/sample.h"
#include "report/format/measure.h"
#include "scenario/ini.h"
#include "scenario/titles.h"

/* A failure that names its victims can still hit others in each run, if a node set, a group, a placement or a time is
 * random.  Only the run knows this.  It then ends the table `risk` with such a row. */
static inline bool risk_is_of_drawn_victims(const RiskRow *row)
{
    return isnan(row->cut_off) && row->tries == 0;
}

/* Runs that have the same setting. */
typedef struct {
    const Ini *setting; /* the merged sections of their scenario */
    guint count;
    guint harmed, unharmed; /* those in which a failure has hit something, or nothing; old results have neither */
    bool is_deterministic;  /* all runs have this fact in the table `run_facts` */
    bool has_drawn_victims; /* a run has recorded this */
    bool counts_late;       /* the question is about a share that no deadline lowers */

    /* Adds up the runs that have a value of the metric. */
    SampleSums (*sums_of)(const void *data, const char *metric);
    const void *data;
} RunSet;

/* `risks` is an array of RiskRow, or NULL.  The result lacks `receivers`. */
Exposure exposure_of_runs(const RunSet *runs, const GArray *risks);

/* Completes that result for one metric, which may belong to a workload, a group or a node set. */
Exposure exposure_of_metric(Exposure exposure, const RunSet *runs, const char *metric);

/* ---- metrics of the runs ---- */

static inline SampleSums runs_total(const RunSet *runs, const char *metric)
{
    return runs->sums_of(runs->data, metric);
}

/* A protocol with control messages has a state, which one loss can change for long. */
static inline bool runs_send_control(const RunSet *runs)
{
    return runs_total(runs, "control_messages").max > 0;
}
