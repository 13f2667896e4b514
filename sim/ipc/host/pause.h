/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Paused hosts.  A pause stops all programs of a host, as SIGSTOP does, while its kernel goes on.
 *
 * A timer of ipc_after() belongs to a program.  If it expires during a pause, it waits in the queue of its host.  So does
 * everything else that the programs would handle.  When the pause ends, the queue is handled in its order.  A crash of the
 * host discards it. */
#pragma once
#include "ipc/host/ipc.h"

/* When the hosts are paused.  The functions get Fabric.user. */
typedef struct {
    /* Returns when a host finishes `work` ns of work that it begins now; SIM_NEVER if it does not. */
    SimTime (*work_end)(void *user, NodeId host, SimTime work);

    /* Returns for how long a host was paused since the time `from`. */
    SimTime (*paused_since)(void *user, NodeId host, SimTime from);
} PausePlan;

/* Without this call, no host pauses.  `plan` must stay valid. */
void ipc_plan_pauses(Ipc *ipc, const PausePlan *plan);

/* True from the start of a pause until the host begins to handle its queue. */
bool ipc_is_paused(const Ipc *ipc, NodeId host);

/* Appends a call to the queue of a paused host.  ipc_cancel() removes it. */
IpcTimer ipc_defer(Ipc *ipc, NodeId host, IpcCall call, void *subject);

/* Like ipc_after(), for the kernel: a pause does not delay the call. */
IpcTimer ipc_kernel_after(Ipc *ipc, NodeId host, SimTime delay, IpcCall call, void *subject);

/* Returns the time from now until a host has done `work` ns of work, which a pause interrupts. */
SimTime ipc_work_time(const Ipc *ipc, NodeId host, SimTime work);

/* Returns for how long the programs of a host have run since the time `from`. */
SimTime ipc_time_run(const Ipc *ipc, NodeId host, SimTime from);
