/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A workload: node 0 publishes at 1 s, 2 s, 4 s, 8 s and so on.  [workload NAME] kind = doubling */
#include "workload/workload.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t publications;
} Config;

static const Param params[] = {
    { "publications", PARAM_COUNT, FIELD(publications), "3", 1, 20, "number of publications", NULL }, PARAM_END
};

static SimTime last(const void *config)
{
    return SIM_S << (((const Config *)config)->publications - 1);
}

static void plan(const void *config, WorkloadScope *scope)
{
    enum { BYTES = 100 };
    for (SimTime at = SIM_S; at <= last(config); at *= 2)
        workload_publication(scope, at, 0, BYTES, NULL, (Code){ 0 });
}

static const Workload doubling = {
    .variant = { .name = "doubling",
                 .summary = "publications at times that double",
                 .params = params,
                 .config_size = sizeof(Config) },
    .last = last,
    .plan = plan,
};

const Workload *const banyan_workloads[] = { &doubling, NULL };
