/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Large coded publications, which consist of several groups of packets. */
#pragma once
#include "workload/workload.h"

/* From now on, each coded publication of this workload has `count` groups.  Its Code describes one of them. */
void workload_choose_packet_groups(WorkloadScope *scope, uint32_t count);
