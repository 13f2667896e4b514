/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rows of an experiment, and when their runs settle, publish and end. */
#pragma once
#include "report/stored/samples.h"

/* The times of the runs of one row.  Times are in seconds, and come from one of its runs.  NaN: not recorded. */
typedef struct {
    guint runs;
    double nodes, duration;
    double longest; /* with drain = auto, `duration` is that of the shortest run; else NaN */
    double settle;  /* NaN if the nodes settled without sending anything */
    double first_publication, last_publication;
    bool is_estimate; /* the last is only as precise as the series */
} Timeline;

/* The result belongs to the Samples.  The first call reads all rows. */
const Timeline *row_timeline(const Samples *samples, RowId row);
