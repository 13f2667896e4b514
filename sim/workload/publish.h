/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When a workload of the kind `publish` publishes. */
#pragma once
#include "workload/workload.h"

typedef struct {
    uint32_t publications;
    double first, last; /* times of the first and the last publication, ns */
    double interval;    /* mean time between two publications, within a burst if there are bursts, ns */
    bool random;        /* the intervals are random, so `last` is a mean */
} PublishSchedule;

/* Returns false if the workload is of another kind. */
bool publish_schedule(const Variant *kind, const void *data, PublishSchedule *schedule);
