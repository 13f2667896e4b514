/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The timers of the hosts, and the queues in which they wait during a pause. */
#include <sys/queue.h>

#include "ipc/host/ipc_private.h"

typedef struct Timer {
    Slot item;
    LIST_ENTRY(Timer) others; /* in HostTimers.pending */
    GList deferred;           /* in HostTimers.deferred, if `handle` is 0 */
    IpcCall call;
    void *subject;
    uint64_t handle; /* result of Fabric.timer(), needed to cancel the timer */
    NodeId host;
    bool is_of_kernel;
} Timer;

struct HostTimers {
    Ipc *ipc;
    LIST_HEAD(, Timer) pending; /* includes the deferred ones */
    GQueue deferred;            /* Timer.deferred, oldest first */
    IpcTimer resume;            /* ends the pause; 0 until something is deferred */
};

void timers_prepare(Ipc *ipc)
{
    ipc->timers = slots_new(ipc);
    ipc->host_timers = ipc_new0(ipc, HostTimers, ipc->fabric.hosts);
}

static Timer *timer_new(Ipc *ipc, NodeId host, IpcCall call, void *subject)
{
    g_assert(call && host < ipc->fabric.hosts);
    Timer *timer = slots_take(&ipc->timers, sizeof *timer);
    timer->call = call;
    timer->subject = subject;
    timer->host = host;
    LIST_INSERT_HEAD(&ipc->host_timers[host].pending, timer, others);
    return timer;
}

/* Never 0, which means "no timer". */
static IpcTimer timer_id(const Timer *timer)
{
    return timer->item.id + 1;
}

static void timer_end(Ipc *ipc, Timer *timer)
{
    LIST_REMOVE(timer, others);
    slots_release(&ipc->timers, &timer->item);
}

static void timer_cancel(Ipc *ipc, Timer *timer)
{
    if (timer->handle)
        ipc->fabric.cancel(ipc->fabric.user, timer->handle);
    else
        g_queue_unlink(&ipc->host_timers[timer->host].deferred, &timer->deferred);
    timer_end(ipc, timer);
}

static void timer_fire(Ipc *ipc, Timer *timer)
{
    timer_end(ipc, timer);
    timer->call(timer->subject);
    ipc_settle(ipc);
}

static IpcTimer timer_start(Ipc *ipc, Timer *timer, SimTime delay, bool is_of_kernel)
{
    g_assert(delay >= 0);
    timer->is_of_kernel = is_of_kernel;
    timer->handle = ipc->fabric.timer(ipc->fabric.user, timer->host, delay, (uint32_t)timer->item.id);
    return timer_id(timer);
}

IpcTimer ipc_after(Ipc *ipc, NodeId host, SimTime delay, IpcCall call, void *subject)
{
    return timer_start(ipc, timer_new(ipc, host, call, subject), delay, false);
}

IpcTimer ipc_kernel_after(Ipc *ipc, NodeId host, SimTime delay, IpcCall call, void *subject)
{
    return timer_start(ipc, timer_new(ipc, host, call, subject), delay, true);
}

void ipc_cancel(Ipc *ipc, IpcTimer *timer)
{
    if (!*timer)
        return;

    Timer *pending = slots_find(&ipc->timers, *timer - 1); /* NULL: it has fired, or its host has crashed */
    *timer = 0;
    if (pending)
        timer_cancel(ipc, pending);
}

bool timers_discard_one(Ipc *ipc, NodeId host, IpcCall *call, void **subject)
{
    HostTimers *timers = &ipc->host_timers[host];
    Timer *timer = LIST_FIRST(&timers->pending);
    timers->resume = 0;
    if (!timer)
        return false;

    *call = timer->call;
    *subject = timer->subject;
    timer_cancel(ipc, timer);
    return true;
}

/* ---- pauses ---- */

void ipc_plan_pauses(Ipc *ipc, const PausePlan *plan)
{
    ipc->pauses = plan;
}

SimTime ipc_work_time(const Ipc *ipc, NodeId host, SimTime work)
{
    return ipc->pauses ? ipc->pauses->work_end(ipc->fabric.user, host, work) - ipc_now(ipc) : work;
}

SimTime ipc_time_run(const Ipc *ipc, NodeId host, SimTime from)
{
    return ipc_now(ipc) - from - (ipc->pauses ? ipc->pauses->paused_since(ipc->fabric.user, host, from) : 0);
}

bool ipc_is_paused(const Ipc *ipc, NodeId host)
{
    return G_UNLIKELY(ipc->pauses) && (ipc->host_timers[host].resume || ipc_work_time(ipc, host, 0) > 0);
}

static void resume(void *subject)
{
    HostTimers *timers = subject;
    timers->resume = 0;
    while (timers->deferred.head)
        timer_fire(timers->ipc, g_queue_pop_head_link(&timers->deferred)->data);
}

static void defer(Ipc *ipc, Timer *timer)
{
    HostTimers *timers = &ipc->host_timers[timer->host];
    timer->handle = 0;
    timer->deferred = (GList){ .data = timer };
    g_queue_push_tail_link(&timers->deferred, &timer->deferred);
    if (timers->resume)
        return;

    timers->ipc = ipc;
    timers->resume = ipc_kernel_after(ipc, timer->host, ipc_work_time(ipc, timer->host, 0), resume, timers);
}

IpcTimer ipc_defer(Ipc *ipc, NodeId host, IpcCall call, void *subject)
{
    Timer *timer = timer_new(ipc, host, call, subject);
    defer(ipc, timer);
    return timer_id(timer);
}

void ipc_timer(Ipc *ipc, uint32_t tag)
{
    Timer *timer = ipc->timers.items->pdata[tag];
    g_assert(timer->item.used);
    if (!timer->is_of_kernel && ipc_is_paused(ipc, timer->host))
        defer(ipc, timer);
    else
        timer_fire(ipc, timer);
}
