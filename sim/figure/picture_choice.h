/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The publications of a run that a picture can show. */
#pragma once
#include "figure/plot_picture.h"

typedef struct {
    const char *workload; /* interned */
    gint64 number;
    double published;   /* s */
    double reach;       /* share of the expected members that it reached in time */
    double mean;        /* mean of this share in all runs, for publications in the same phase; NaN: not known */
    double duration;    /* s until its last first copy; 0: none came */
    double failure_end; /* s; NaN: it was not made during a failure; infinite: the failure does not end */
    bool after_others;  /* earlier publications were made before that failure */
} Recorded;

/* Finds the variant and sweep point of the run with this id.  Returns false if the results lack it. */
bool row_of_run(Samples *samples, gint64 run, RowId *row);

/* Returns the publications whose first copies the run has recorded, in the order of time (an array of Recorded). */
GArray *candidates_read(Samples *samples, gint64 run);

/* Returns the candidate with the workload and number of `like`; NULL if there is none. */
const Recorded *candidates_find(const GArray *candidates, const Picture *like);
