/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Remote procedure calls: semantics, failures, orphans, deadlines, retries. */
#include "ipc/rpc/rpc.h"
#include "ipc/host/lab.h"

#define S ((SimTime)1000000000)
#define MS ((SimTime)1000000)

/* A server on host 1, port 111, and its method. */
typedef struct {
    RpcServerSettings settings;
    SimTime service;
    unsigned executed;                  /* number of calls of work() */
    RpcStatus fails_with;               /* result of the first `fails` executions */
    unsigned fails;
    bool down;                          /* the process is not started */
    RpcServer *server;
    int crash_at;                       /* progress step after which the process crashes; -1: never */
    Process *process;
} Service;

/* A client on host 0. */
typedef struct {
    RpcPolicy policy;
    const char *method;
    SimTime deadline;                   /* relative to the call; -1: none */
    unsigned calls;
    int priority;
    RpcStatus status[8];
    SimTime at[8];                      /* time when the call returned */
    unsigned done;
    RpcChannel *channel;
    SimTime later;                      /* deadline of all calls except the first; 0: the same */
} Caller;

static SimTime service_time(void *user, const RpcExecution *execution, Random *random)
{
    (void)execution, (void)random;
    return ((Service *)user)->service;
}

static RpcStatus work(void *user, RpcExecution *execution)
{
    Service *service = user;
    if (strcmp(rpc_method(execution), "work") != 0) return RPC_UNIMPLEMENTED;
    service->executed++;
    if (service->executed <= service->fails) return service->fails_with;
    rpc_reply(execution, ipc_message_text("done"));
    return RPC_OK;
}

static void serve(Process *self, void *argument)
{
    Service *service = argument;
    WaitList never_woken = G_QUEUE_INIT;
    service->settings.user = service;
    service->server = rpc_serve(self, 111, &service->settings);
    g_assert_nonnull(service->server);
    (void)process_wait(self, &never_woken, -1);
}

static void call(Process *self, void *argument)
{
    Caller *caller = argument;
    Address server = { 1, 111 };
    caller->channel = rpc_dial(self, server, &caller->policy);
    for (unsigned i = 0; i < caller->calls; i++) {
        RpcRequest request = { .method = caller->method, .priority = caller->priority,
                               .deadline = caller->deadline < 0 ? -1 : process_now(self) + caller->deadline };
        caller->status[i] = rpc_call(caller->channel, &request, NULL);
        caller->at[i] = process_now(self);
        caller->done++;
        if (caller->later) caller->deadline = caller->later;
    }
}

static Service a_service(RpcTransport transport, RpcSemantics semantics, SimTime time)
{
    Service service = { .settings = rpc_server_defaults, .service = time, .crash_at = -1 };
    service.settings.name = "print";
    service.settings.service = service_time;
    service.settings.work = work;
    service.settings.transport = transport;
    service.settings.semantics = semantics;
    return service;
}

static Caller a_caller(RpcTransport transport, SimTime retry, SimTime deadline)
{
    Caller caller = { .policy = rpc_policy_defaults, .method = "work", .deadline = deadline, .calls = 1 };
    caller.policy.name = "client";
    caller.policy.transport = transport;
    caller.policy.retry_interval = retry;
    return caller;
}

static Lab *play(SimTime latency, Service *service, Caller *caller)
{
    Lab *lab = lab_new(4, latency);
    if (service && !service->down) process_spawn(lab->ipc, 1, "server", serve, service);
    if (caller) process_spawn(lab->ipc, 0, "client", call, caller);
    return lab;
}

static void crash_server(Lab *lab, void *data) { (void)data, process_crash(process_find(lab->ipc, "server")); }
static void restart_server(Lab *lab, void *data) { (void)data, process_restart(process_find(lab->ipc, "server")); }
static void crash_client(Lab *lab, void *data) { (void)data, process_crash(process_find(lab->ipc, "client")); }
static void restart_client(Lab *lab, void *data) { (void)data, process_restart(process_find(lab->ipc, "client")); }
static void host_1_down(Lab *lab, void *data) { (void)data, lab_host_crash(lab, 1); }
static void start_server(Lab *lab, void *data) { process_spawn(lab->ipc, 1, "server", serve, data); }
static void drop_reply(Lab *lab, void *data) { (void)data, lab_drop_next(lab, 1, 0, 1); }

static void rpc_01(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 5 * S);
    Caller caller = a_caller(RPC_DATAGRAM, 0, -1);
    Lab *lab = play(2 * S, &service, &caller);
    lab_run(lab, 8 * S);
    g_assert_cmpuint(caller.done, ==, 0);
    lab_run(lab, 100 * S);
    g_assert_cmpint(caller.status[0], ==, RPC_OK);
    g_assert_cmpint(caller.at[0], ==, 9 * S);
    lab_free(lab);
}

static void rpc_02(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_LEAST_ONCE, 4 * S);
    service.settings.threads = 0;
    Caller caller = a_caller(RPC_DATAGRAM, 0, -1);
    caller.calls = 2;
    caller.deadline = 7 * S;                            /* the first reply arrives at 8 s, during the second call */
    caller.later = 20 * S;
    Lab *lab = play(2 * S, &service, &caller);
    lab_run(lab, 100 * S);
    g_assert_cmpint(caller.status[1], ==, RPC_OK);
    g_assert_cmpint(caller.at[1], ==, 15 * S);
    g_assert_cmpint(caller.status[0], ==, RPC_DEADLINE_EXCEEDED);
    g_assert_cmpint(caller.at[0], ==, 7 * S);
    g_assert_cmpuint(lab_count(lab, "rpc.late", "print", NULL), ==, 1);
    lab_free(lab);
}

static void rpc_03(void)
{
    RpcTransport transports[] = { RPC_DATAGRAM, RPC_STREAM };
    for (int t = 0; t < 2; t++) {
        Caller caller = a_caller(transports[t], S, 10 * S);
        Lab *lab = play(3 * MS, NULL, &caller);
        lab_run(lab, 100 * S);
        g_assert_cmpint(caller.status[0], ==, RPC_UNAVAILABLE);
        g_assert_cmpint(caller.at[0], ==, 6 * MS);
        lab_free(lab);
        Caller cut = a_caller(transports[t], S, 10 * S);
        lab = play(3 * MS, NULL, &cut);
        lab_link(lab, 0, 1, false);
        lab_run(lab, 100 * S);
        g_assert_cmpint(cut.status[0], ==, RPC_DEADLINE_EXCEEDED);
        g_assert_cmpint(cut.at[0], ==, 10 * S);
        lab_free(lab);
    }
}

static void rpc_04(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 0);
    Caller caller = a_caller(RPC_DATAGRAM, S, 5 * S);
    Lab *lab = play(MS, &service, &caller);
    lab_drop_next(lab, 0, 1, 2);
    lab_run(lab, 100 * S);
    g_assert_cmpint(caller.status[0], ==, RPC_OK);
    g_assert_cmpuint(rpc_calls_of(lab->ipc, "client").transmissions, ==, 3);
    g_assert_cmpuint(service.executed, ==, 1);
    lab_free(lab);
    Service deaf = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 0);
    Caller alone = a_caller(RPC_DATAGRAM, S, 5 * S);
    lab = play(MS, &deaf, &alone);
    lab_drop_next(lab, 0, 1, 100);
    lab_run(lab, 100 * S);
    g_assert_cmpint(alone.status[0], ==, RPC_DEADLINE_EXCEEDED);
    g_assert_cmpint(alone.at[0], ==, 5 * S);
    g_assert_cmpuint(lab_count(lab, "rpc.retransmit", NULL, NULL), ==, 4);
    for (unsigned i = 0; i < 4; i++) g_assert_cmpint(lab_when(lab, "rpc.retransmit", i), ==, (i + 1) * S);
    lab_free(lab);
}

static void rpc_05(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_LEAST_ONCE, 7 * S);
    service.settings.threads = 0;
    Caller caller = a_caller(RPC_DATAGRAM, 2 * S, 60 * S);
    Lab *lab = play(0, &service, &caller);
    lab_run(lab, 100 * S);
    g_assert_cmpint(caller.status[0], ==, RPC_OK);
    g_assert_cmpuint(service.executed, ==, 4);          /* sent at 0, 2, 4 and 6 s; the reply arrives at 7 s */
    g_assert_cmpuint(lab_count(lab, "rpc.late", "print", NULL), ==, 3);
    lab_free(lab);
}

static void rpc_06(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 7 * S);
    Caller caller = a_caller(RPC_DATAGRAM, 2 * S, 60 * S);
    Lab *lab = play(0, &service, &caller);
    lab_run(lab, 100 * S);
    g_assert_cmpuint(service.executed, ==, 1);
    g_assert_cmpuint(rpc_server_counts(service.server).duplicates, ==, 3);
    lab_free(lab);
    Service again = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 1 * S);
    Caller waits = a_caller(RPC_DATAGRAM, 3 * S, 60 * S);
    lab = play(0, &again, &waits);
    lab_at(lab, S / 2, drop_reply, NULL);               /* the reply sent at 1 s is lost */
    lab_run(lab, 100 * S);
    g_assert_cmpint(waits.status[0], ==, RPC_OK);
    g_assert_cmpint(waits.at[0], ==, 3 * S);
    g_assert_cmpuint(again.executed, ==, 1);
    g_assert_cmpuint(rpc_server_counts(again.server).resent, ==, 1);
    lab_free(lab);
}

static void rpc_07(void)
{
    for (int checks = 0; checks < 2; checks++) {
        Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, S);
        Caller caller = a_caller(RPC_DATAGRAM, 5 * S, 60 * S);
        caller.policy.checks_incarnation = checks;
        Lab *lab = play(MS, &service, &caller);
        lab_at(lab, S / 2, drop_reply, NULL);
        lab_at(lab, 2 * S, crash_server, NULL);
        lab_at(lab, 3 * S, restart_server, NULL);
        lab_run(lab, 100 * S);
        g_assert_cmpuint(service.executed, ==, checks ? 1 : 2);
        g_assert_cmpint(caller.status[0], ==, checks ? RPC_FAILED_PRECONDITION : RPC_OK);
        lab_free(lab);
    }
}

static void crash_step(void *user, RpcExecution *execution, int done)
{
    Service *service = user;
    (void)execution;
    if (service->crash_at != done) return;
    service->crash_at = -1;
    process_crash(service->process);
}

static void rpc_08(void)
{
    for (int after = 0; after < 2; after++) {
        Service service = a_service(RPC_STREAM, RPC_MAYBE, S);
        service.settings.step = crash_step;
        service.crash_at = after;                       /* before the execution, or before the reply */
        Caller caller = a_caller(RPC_STREAM, 0, 60 * S);
        Lab *lab = play(100 * MS, NULL, &caller);
        service.process = process_spawn(lab->ipc, 1, "server", serve, &service);
        lab_run(lab, 100 * S);
        g_assert_cmpint(caller.status[0], ==, RPC_UNAVAILABLE);
        g_assert_cmpuint(service.executed, ==, (unsigned)after);
        lab_free(lab);
    }
}

static void rpc_09(void)
{
    Service service = a_service(RPC_STREAM, RPC_MAYBE, 50 * S);
    Caller caller = a_caller(RPC_STREAM, 0, 20 * S);
    caller.calls = 2;
    Lab *lab = play(10 * MS, &service, &caller);
    lab_at(lab, 2 * S, crash_server, NULL);
    lab_run(lab, 100 * S);
    g_assert_cmpint(caller.status[0], ==, RPC_UNAVAILABLE);
    g_assert_cmpint(caller.at[0], ==, 2 * S + 10 * MS);
    g_assert_cmpint(caller.status[1], ==, RPC_UNAVAILABLE);             /* it reconnects at once, and is refused */
    g_assert_cmpint(caller.at[1], ==, caller.at[0] + 20 * MS);
    lab_free(lab);
    Service gone = a_service(RPC_STREAM, RPC_MAYBE, 50 * S);
    Caller waits = a_caller(RPC_STREAM, 0, 20 * S);
    lab = play(10 * MS, &gone, &waits);
    lab_at(lab, 2 * S, host_1_down, NULL);
    lab_run(lab, 100 * S);
    g_assert_cmpint(waits.status[0], ==, RPC_DEADLINE_EXCEEDED);
    g_assert_cmpint(waits.at[0], ==, 20 * S);
    lab_free(lab);
}

/* ---- RPC-10: a printer crashes between the completion message M and printing P ---- */

typedef enum { ALWAYS, NEVER, IF_ACKED, IF_NOT_ACKED } Reissue;

typedef struct { Caller caller; Reissue reissue; } Reissuer;

static void call_and_reissue(Process *self, void *argument)
{
    Reissuer *reissuer = argument;
    Caller *caller = &reissuer->caller;
    Address server = { 1, 111 };
    caller->policy.wait_for_ready = true;
    caller->channel = rpc_dial(self, server, &caller->policy);
    RpcRequest request = { .method = "work", .deadline = -1 };
    bool acked = rpc_call(caller->channel, &request, NULL) == RPC_OK;
    if (!rpc_wait_restart(caller->channel, process_now(self) + 30 * S)) return;
    bool again = reissuer->reissue == ALWAYS || (reissuer->reissue == IF_ACKED && acked) ||
                 (reissuer->reissue == IF_NOT_ACKED && !acked);
    if (again) (void)rpc_call(caller->channel, &request, NULL);
}

static unsigned printed(bool reply_first, Reissue reissue, int crash_at)
{
    Service service = a_service(RPC_STREAM, RPC_MAYBE, 0);
    service.settings.reply_first = reply_first;
    service.settings.step = crash_step;
    service.crash_at = crash_at;
    Reissuer reissuer = { a_caller(RPC_STREAM, 0, -1), reissue };
    Lab *lab = lab_new(4, 10 * MS);
    service.process = process_spawn(lab->ipc, 1, "server", serve, &service);
    process_spawn(lab->ipc, 0, "client", call_and_reissue, &reissuer);
    lab_at(lab, S, restart_server, NULL);
    lab_run(lab, 100 * S);
    lab_free(lab);
    return service.executed;
}

static void rpc_10(void)
{
    /* [order][reissue][crash after step 2, 1, 0]: MPC, MC(P), C(MP) and PMC, PC(M), C(PM) */
    static const unsigned expected[2][4][3] = {
        { { 2, 1, 1 }, { 1, 0, 0 }, { 2, 1, 0 }, { 1, 0, 1 } },
        { { 2, 2, 1 }, { 1, 1, 0 }, { 2, 1, 0 }, { 1, 2, 1 } },
    };
    for (int order = 0; order < 2; order++)
        for (int reissue = 0; reissue < 4; reissue++)
            for (int crash = 0; crash < 3; crash++) {
                g_test_message("order %d, reissue %d, crash %d", order, reissue, crash);
                g_assert_cmpuint(printed(order == 0, (Reissue)reissue, 2 - crash), ==, expected[order][reissue][crash]);
            }
}

static void rpc_11(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 10 * S);
    Caller caller = a_caller(RPC_DATAGRAM, 0, 3 * S);
    Lab *lab = play(MS, &service, &caller);
    lab_run(lab, 9 * S);
    g_assert_cmpint(caller.at[0], ==, 3 * S);
    g_assert_cmpuint(service.executed, ==, 0);
    lab_run(lab, 100 * S);
    g_assert_cmpuint(service.executed, ==, 1);
    g_assert_cmpuint(ipc_account(lab->ipc, "rpc", "print")->dropped[IPC_DROP_LATE_REPLY], ==, 1);
    lab_free(lab);
}

static void rpc_12(void)
{
    static const struct { RpcOrphans policy; SimTime stops; const char *event; } rows[] = {
        { ORPHANS_IGNORED, -1, NULL }, { ORPHANS_EXTERMINATED, 6 * S + 10 * MS, "rpc.exec.killed" },
        { ORPHANS_REINCARNATED, 6 * S + 10 * MS, "rpc.exec.killed" }, { ORPHANS_GENTLE, 6 * S + 10 * MS, "rpc.exec.killed" },
        { ORPHANS_EXPIRE, 5 * S + 10 * MS, "rpc.exec.stop" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 20 * S);
        service.settings.orphans = rows[i].policy;
        service.settings.quantum = 5 * S;
        Caller caller = a_caller(RPC_DATAGRAM, 0, -1);
        caller.policy.logs_calls = true;
        Lab *lab = play(10 * MS, &service, &caller);
        lab_at(lab, 3 * S, crash_client, NULL);
        lab_at(lab, 6 * S, restart_client, NULL);
        lab_run(lab, 15 * S);
        if (rows[i].event) g_assert_cmpint(lab_when(lab, rows[i].event, 0), ==, rows[i].stops);
        lab_run(lab, 21 * S);
        g_assert_cmpuint(service.executed, ==, rows[i].event ? 0 : 1);
        lab_free(lab);
    }
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 12 * S);        /* the client confirms the call, so it
                                                                                 * continues */
    service.settings.orphans = ORPHANS_EXPIRE;
    service.settings.quantum = 5 * S;
    Caller caller = a_caller(RPC_DATAGRAM, 0, -1);
    Lab *lab = play(10 * MS, &service, &caller);
    lab_run(lab, 100 * S);
    g_assert_cmpint(caller.status[0], ==, RPC_OK);
    g_assert_cmpint(caller.at[0], ==, 12 * S + 6 * 10 * MS);            /* the request, two confirmations and the reply */
    lab_free(lab);
}

static void rpc_13(void)
{
    Caller caller = a_caller(RPC_STREAM, 0, S);
    caller.policy.max_attempts = 4;
    caller.policy.initial_backoff = 10 * MS;
    Lab *lab = play(MS, NULL, &caller);
    lab_link(lab, 0, 1, false);
    lab_run(lab, 100 * S);
    g_assert_cmpint(caller.status[0], ==, RPC_DEADLINE_EXCEEDED);
    g_assert_cmpint(caller.at[0], ==, S);
    lab_free(lab);
}

static void rpc_14(void)
{
    for (int waits = 0; waits < 2; waits++) {
        Service service = a_service(RPC_STREAM, RPC_MAYBE, 0);
        service.down = true;
        Caller caller = a_caller(RPC_STREAM, 0, 10 * S);
        caller.policy.wait_for_ready = waits;
        Lab *lab = play(MS, &service, &caller);
        lab_at(lab, 2 * S, start_server, &service);
        lab_run(lab, 100 * S);
        g_assert_cmpint(caller.status[0], ==, waits ? RPC_OK : RPC_UNAVAILABLE);
        if (!waits) g_assert_cmpint(caller.at[0], ==, 2 * MS);
        else g_assert_cmpint(caller.at[0], <, 10 * S);
        lab_free(lab);
    }
    Caller never = a_caller(RPC_STREAM, 0, S);
    never.policy.wait_for_ready = true;
    Lab *lab = play(MS, NULL, &never);
    lab_run(lab, 100 * S);
    g_assert_cmpint(never.status[0], ==, RPC_DEADLINE_EXCEEDED);
    g_assert_cmpint(never.at[0], ==, S);
    lab_free(lab);
}

static void rpc_15(void)
{
    static const struct { RpcStatus status; unsigned fails, max, executed; RpcStatus ends; } rows[] = {
        { RPC_UNAVAILABLE, 2, 4, 3, RPC_OK }, { RPC_NOT_FOUND, 2, 4, 1, RPC_NOT_FOUND },
        { RPC_UNAVAILABLE, 9, 4, 4, RPC_UNAVAILABLE }, { RPC_UNAVAILABLE, 9, 8, 8, RPC_UNAVAILABLE },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Service service = a_service(RPC_STREAM, RPC_MAYBE, 0);
        service.fails = rows[i].fails;
        service.fails_with = rows[i].status;
        Caller caller = a_caller(RPC_STREAM, 0, -1);
        caller.policy.max_attempts = rows[i].max;
        caller.policy.initial_backoff = 100 * MS;
        caller.policy.jitter = RPC_JITTER_NONE;
        Lab *lab = play(0, &service, &caller);
        lab_run(lab, 1000 * S);
        g_assert_cmpuint(service.executed, ==, rows[i].executed);
        g_assert_cmpuint(rpc_calls_of(lab->ipc, "client").retries, ==, rows[i].executed - 1);
        g_assert_cmpint(caller.status[0], ==, rows[i].ends);
        SimTime waited = 0;
        for (unsigned a = 1; a < rows[i].executed; a++) waited += 100 * MS << (a - 1);
        g_assert_cmpint(caller.at[0], ==, waited);
        for (unsigned a = 0, n = 0; a < lab->told->len; a++) {
            const LabTold *told = lab->told->pdata[a];
            if (strcmp(told->event, "rpc.exec.begin") == 0) g_assert_cmpuint(told->number, ==, n++);
        }
        lab_free(lab);
    }
}

static void cut(Lab *lab, void *data) { (void)data, lab_link(lab, 0, 1, false); }

static void host_1_up(Lab *lab, void *data)
{
    lab_host_restart(lab, 1);
    restart_server(lab, data);
    lab_link(lab, 0, 1, true);
}

/* The server executes the call, but its reply is lost, and then its host crashes. */
static void rpc_16(void)
{
    for (unsigned idempotent = 0; idempotent < 2; idempotent++) {
        Service service = a_service(RPC_STREAM, RPC_MAYBE, 0);
        Caller caller = a_caller(RPC_STREAM, 0, -1);
        caller.policy.idempotent = idempotent;
        Lab *lab = play(10 * MS, &service, &caller);
        lab_at(lab, 25 * MS, cut, NULL);
        lab_at(lab, 100 * MS, host_1_down, NULL);
        lab_at(lab, 200 * MS, host_1_up, NULL);
        lab_run(lab, 1000 * S);
        g_assert_cmpint(caller.status[0], ==, idempotent ? RPC_OK : RPC_UNAVAILABLE);
        g_assert_cmpuint(service.executed, ==, 1 + idempotent);
        g_assert_cmpuint(rpc_server_counts(service.server).repeated, ==, idempotent);
        g_assert_cmpuint(rpc_calls_of(lab->ipc, "client").retries, ==, 0);
        lab_free(lab);
    }
}

static void rpc_18(void)
{
    static const struct { const char *method; RpcStatus fails, expected; unsigned executed; } rows[] = {
        { "missing", RPC_OK, RPC_UNIMPLEMENTED, 0 }, { "work", RPC_UNKNOWN, RPC_UNKNOWN, 1 },
        { "work", RPC_INTERNAL, RPC_INTERNAL, 1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Service service = a_service(RPC_STREAM, RPC_MAYBE, 0);
        service.fails = rows[i].fails != RPC_OK;
        service.fails_with = rows[i].fails;
        Caller caller = a_caller(RPC_STREAM, 0, -1);
        caller.method = rows[i].method;
        Lab *lab = play(MS, &service, &caller);
        lab_run(lab, 1000 * S);
        g_assert_cmpstr(rpc_status_name(caller.status[0]), ==, rpc_status_name(rows[i].expected));
        g_assert_cmpuint(service.executed, ==, rows[i].executed);
        lab_free(lab);
    }
}

typedef struct { SimTime started, ended; RpcStatus status; const Lab *lab; } Deferred;

static void deferred_over(void *user, RpcStatus status, const IpcMessage *reply)
{
    Deferred *deferred = user;
    (void)reply;
    deferred->status = status;
    deferred->ended = deferred->lab->now;
}

static void start_deferred(Process *self, void *argument)
{
    Deferred *deferred = argument;
    WaitList never_woken = G_QUEUE_INIT;
    RpcPolicy policy = a_caller(RPC_DATAGRAM, 0, -1).policy;
    rpc_start(rpc_dial(self, (Address){ 1, 111 }, &policy),
              &(RpcRequest){ .method = "work", .deadline = -1, .over = deferred_over, .user = deferred });
    deferred->started = process_now(self);
    (void)process_wait(self, &never_woken, -1);
}

static void rpc_21(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 10 * S);
    Lab *lab = play(MS, &service, NULL);
    Deferred deferred = { .started = -1, .status = RPC_UNKNOWN, .lab = lab };
    process_spawn(lab->ipc, 0, "client", start_deferred, &deferred);
    lab_run(lab, 100 * S);
    g_assert_cmpint(deferred.started, ==, 0);
    g_assert_cmpint(deferred.ended, ==, 10 * S + 2 * MS);
    g_assert_cmpint(deferred.status, ==, RPC_OK);
    lab_free(lab);
}

static void rpc_22(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 4 * S);
    Caller callers[3];
    Lab *lab = lab_new(4, 0);
    process_spawn(lab->ipc, 1, "server", serve, &service);
    for (int i = 0; i < 3; i++) {
        g_autofree char *name = g_strdup_printf("client-%d", i);
        callers[i] = a_caller(RPC_DATAGRAM, 0, 10 * S);
        process_spawn(lab->ipc, 0, name, call, &callers[i]);
    }
    lab_run(lab, 11 * S);
    g_assert_cmpint(callers[0].at[0], ==, 4 * S);
    g_assert_cmpint(callers[1].at[0], ==, 8 * S);
    g_assert_cmpint(callers[2].at[0], ==, 10 * S);
    g_assert_cmpint(callers[2].status[0], ==, RPC_DEADLINE_EXCEEDED);
    lab_run(lab, 100 * S);
    g_assert_cmpint(lab_when(lab, "rpc.exec.end", 2), ==, 12 * S);
    g_assert_cmpuint(service.executed, ==, 3);
    lab_free(lab);
}

/* Two priorities: an urgent call arrives while one call is executed and another one waits. */
static void disciplines(void)
{
    static const struct { RpcDiscipline discipline; SimTime low, waits, high; } rows[] = {
        { RPC_FIFO, 4 * S, 8 * S, 12 * S }, { RPC_PRIORITY, 4 * S, 12 * S, 8 * S }, { RPC_PREEMPTIVE, 8 * S, 12 * S, 5 * S },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 4 * S);
        service.settings.discipline = rows[i].discipline;
        Caller low = a_caller(RPC_DATAGRAM, 0, -1), waits = low, high = low;
        high.priority = 1;
        Lab *lab = lab_new(4, 0);
        process_spawn(lab->ipc, 1, "server", serve, &service);
        process_spawn(lab->ipc, 0, "low", call, &low);
        process_spawn(lab->ipc, 2, "waits", call, &waits);
        lab_run(lab, S);
        process_spawn(lab->ipc, 3, "high", call, &high);
        lab_run(lab, 100 * S);
        g_assert_cmpint(low.at[0], ==, rows[i].low);
        g_assert_cmpint(waits.at[0], ==, rows[i].waits);
        g_assert_cmpint(high.at[0], ==, rows[i].high);
        lab_free(lab);
    }
}

/* Afterwards the server must still execute calls. */
static void an_interrupted_orphan_is_killed(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 4 * S);
    service.settings.discipline = RPC_PREEMPTIVE;
    service.settings.orphans = ORPHANS_EXPIRE;
    service.settings.quantum = S;
    Caller low = a_caller(RPC_DATAGRAM, 0, -1), high = low, last = low;
    high.priority = 1;
    Lab *lab = play(0, &service, &low);
    lab_run(lab, S / 2);
    process_spawn(lab->ipc, 3, "high", call, &high);
    lab_at(lab, S * 3 / 4, crash_client, NULL);
    lab_run(lab, 10 * S);
    g_assert_cmpuint(rpc_server_counts(service.server).killed, ==, 1);
    g_assert_cmpint(high.at[0], ==, S / 2 + 4 * S);
    process_spawn(lab->ipc, 2, "last", call, &last);
    lab_run(lab, 20 * S);
    g_assert_cmpint(last.at[0], ==, 14 * S);
    lab_free(lab);
}

static void capacity(void)
{
    Service service = a_service(RPC_DATAGRAM, RPC_AT_MOST_ONCE, 4 * S);
    service.settings.capacity = 1;
    Caller one = a_caller(RPC_DATAGRAM, 0, -1), two = one;
    Lab *lab = play(0, &service, &one);
    lab_run(lab, S);
    process_spawn(lab->ipc, 2, "two", call, &two);
    lab_run(lab, 100 * S);
    g_assert_cmpint(two.status[0], ==, RPC_RESOURCE_EXHAUSTED);
    g_assert_cmpint(one.status[0], ==, RPC_OK);
    lab_free(lab);
}

static void many(Process *self, void *argument)
{
    Caller *caller = argument;
    caller->channel = rpc_dial(self, (Address){ 1, 111 }, &caller->policy);
    for (unsigned i = 0; i < caller->calls; i++)
        g_assert_cmpint(rpc_call(caller->channel, &(RpcRequest){ .method = "work", .deadline = -1 }, NULL), ==, RPC_OK);
}

static void speed(void)
{
    enum { CALLS = 200000 };
    Service service = a_service(RPC_DATAGRAM, RPC_MAYBE, 0);
    Caller caller = a_caller(RPC_DATAGRAM, 0, -1);
    caller.calls = CALLS;
    Lab *lab = lab_new(4, MS);
    ipc_watch(lab->ipc, NULL, NULL);
    process_spawn(lab->ipc, 1, "server", serve, &service);
    process_spawn(lab->ipc, 0, "client", many, &caller);
    gint64 before = g_get_monotonic_time();
    lab_run(lab, 1000 * S);
    g_assert_cmpuint(service.executed, ==, CALLS);
    g_test_message("%.0f calls a second", CALLS * 1e6 / (double)(g_get_monotonic_time() - before));
    lab_free(lab);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    static const struct { const char *name; void (*test)(void); } rows[] = {
        { "RPC-01 the client waits", rpc_01 }, { "RPC-02 a late reply is ignored", rpc_02 }, { "RPC-03 no server, and no path to it", rpc_03 },
        { "RPC-04 a lost request is retransmitted", rpc_04 }, { "RPC-05 at least once", rpc_05 }, { "RPC-06 at most once", rpc_06 },
        { "RPC-07 the cache is volatile", rpc_07 }, { "RPC-08 a missing reply does not show whether the call was executed", rpc_08 }, { "RPC-09 a process crash and a host crash", rpc_09 },
        { "RPC-10 no retry strategy is always correct", rpc_10 }, { "RPC-11 an orphan is completed", rpc_11 }, { "RPC-12 orphan policies", rpc_12 },
        { "RPC-13 one deadline over all attempts", rpc_13 }, { "RPC-14 fail at once, or wait for the server", rpc_14 },
        { "RPC-15 retry policy", rpc_15 }, { "RPC-16 only idempotent calls are repeated unasked", rpc_16 },
        { "RPC-18 errors can be distinguished", rpc_18 },
        { "RPC-21 deferred calls", rpc_21 },
        { "RPC-22 one thread, in order", rpc_22 },
        { "priorities, with and without interruption", disciplines }, { "an interrupted orphan is killed", an_interrupted_orphan_is_killed },
        { "capacity", capacity }, { "speed", speed },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *path = g_strconcat("/rpc/", rows[i].name, NULL);
        g_test_add_func(path, rows[i].test);
    }
    return g_test_run();
}
