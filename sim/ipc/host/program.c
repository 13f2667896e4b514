/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/host/program.h"

#include <string.h>

typedef struct { ProcessBody body; void *argument; } Step;

struct Program {
    Process *main;
    GPtrArray *setups;              /* elements: Step * */
    GPtrArray *threads;             /* elements: Process * */
    const Distribution *repair;     /* delay before a restart; NULL: no restart */
    Random random;
    bool with_host;                 /* without `repair`: it starts again when its host does */
    SimTime start;                  /* time of the first start */
    IpcTimer restart;
    GList link;                     /* links all programs of the run */
};

static const Library programs_library;

/* The code of the main process: it performs the setup, starts the threads, then waits forever.  The main process
 * must not end, because it owns the objects that the setup has created. */
static void run(Process *self, void *argument)
{
    Program *program = argument;
    for (guint i = 0; i < program->setups->len; i++) {
        const Step *step = program->setups->pdata[i];
        step->body(self, step->argument);
    }
    for (guint i = 0; i < program->threads->len; i++) process_restart(program->threads->pdata[i]);
    (void)process_wait_any(self, NULL, 0, -1);
}

static void begin(void *program) { program_restart(program); }

static void restart_later(Program *program)
{
    if (!program->repair) return;
    SimTime delay = distribution_time(program->repair, &program->random);
    program->restart = ipc_after(program_ipc(program), program_host(program), delay, begin, program);
}

Program *program_new(Ipc *ipc, NodeId host, const char *name, SimTime start)
{
    Program *program = ipc_new0(ipc, Program, 1);
    *program = (Program){ .main = process_new(ipc, host, name, run, program), .setups = ipc_list(ipc, g_free),
                          .threads = ipc_list(ipc, NULL), .start = ipc_now(ipc) + start, .link.data = program };
    g_queue_push_tail_link(ipc_library(ipc, &programs_library), &program->link);
    (void)ipc_after(ipc, host, start, begin, program);
    return program;
}

void program_setup(Program *program, ProcessBody setup, void *argument)
{
    g_ptr_array_add(program->setups, g_memdup2(&(Step){ setup, argument }, sizeof(Step)));
}

void program_thread(Program *program, const char *role, ProcessBody body, void *argument)
{
    g_autofree char *name = g_strdup_printf("%s/%s", program_name(program), role);
    g_ptr_array_add(program->threads, process_new(program_ipc(program), program_host(program), name, body, argument));
}

void program_restarts(Program *program, const Distribution *repair, Random random)
{
    program->repair = repair;
    program->random = random;
}

void program_restarts_with_host(Program *program) { program->with_host = true; }

SimTime program_start(const Program *program) { return program->start; }
const char *program_name(const Program *program) { return process_name(program->main); }
NodeId program_host(const Program *program) { return process_host(program->main); }
Ipc *program_ipc(const Program *program) { return process_ipc(program->main); }

Program *program_of(const Process *thread)
{
    const char *name = process_name(thread);
    g_autofree char *whole = g_strndup(name, strcspn(name, "/"));
    return process_argument(process_find(process_ipc(thread), whole));
}

void program_crash(Program *program)
{
    if (!process_is_up(program->main)) return;
    for (guint i = 0; i < program->threads->len; i++) process_crash(program->threads->pdata[i]);
    process_crash(program->main);
    restart_later(program);
}

void program_restart(Program *program)
{
    if (process_is_up(program->main) || !ipc_is_up(program_ipc(program), program_host(program))) return;
    ipc_cancel(program_ipc(program), &program->restart);
    process_restart(program->main);
}

void program_host_restarted(Program *program)
{
    Ipc *ipc = program_ipc(program);
    if (process_is_up(program->main) || !ipc_is_up(ipc, program_host(program))) return;

    /* The crash has cancelled the timer of a first start that is still to come. */
    SimTime until_start = program->start - ipc_now(ipc);
    if (until_start <= 0 && !program->with_host) {
        restart_later(program);
        return;
    }

    /* Even without a delay, a timer lets the other hosts that restart now come up first. */
    ipc_cancel(ipc, &program->restart);
    program->restart = ipc_after(ipc, program_host(program), MAX(until_start, 0), begin, program);
}

static void host_up(void *programs, NodeId host)
{
    for (GList *link = ((GQueue *)programs)->head; link; link = link->next)
        if (program_host(link->data) == host) program_host_restarted(link->data);
}

static const Library programs_library = { .name = "program", .size = sizeof(GQueue), .host_up = host_up };
