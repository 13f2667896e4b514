/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/host/program.h"

#include "core/each.h"
#include "ipc/host/stoppage.h"

typedef struct { ProcessBody body; void *argument; } Step;

struct Program {
    Process *main;
    GPtrArray *setups;              /* elements: Step * */
    GPtrArray *threads;             /* elements: Process * */
    const Distribution *repair;     /* delay before a restart; NULL: no restart */
    Random random;
    bool with_host;                 /* without `repair`: it starts again when its host does */
    SimTime start;                  /* time of the first start */
    Stoppage stoppage;
    bool awaits_host;               /* its failure ended while its host was down */
    IpcTimer restart;
    GList link;                     /* links all programs of the run */
};

typedef struct {
    GQueue list;                    /* elements: Program.link */
    GHashTable *by_process;         /* maps each main process and thread to its Program * */
} Programs;

static const Library programs_library;

static Programs *programs_of(Ipc *ipc) { return ipc_library(ipc, &programs_library); }

/* The code of the main process: it performs the setup, starts the threads, then waits forever.  The main process
 * must not end, because it owns the objects that the setup has created. */
static void run(Process *self, void *argument)
{
    Program *program = argument;
    FOR_POINTERS (const Step, step, program->setups)
        step->body(self, step->argument);
    for (guint i = 0; i < program->threads->len; i++) process_restart(program->threads->pdata[i]);
    (void)process_wait_any(self, NULL, 0, -1);
}

/* Starts the program, unless it runs or something keeps it down. */
static void begin(void *subject)
{
    Program *program = subject;
    Ipc *ipc = program_ipc(program);
    if (process_is_up(program->main) || stoppage_lasts(&program->stoppage) || !ipc_is_up(ipc, program_host(program)))
        return;

    program->awaits_host = false;
    ipc_cancel(ipc, &program->restart);
    process_restart(program->main);
}

static bool is_before_start(const Program *program)
{
    return !process_incarnation(program->main) && ipc_now(program_ipc(program)) < program->start;
}

static void restart_automatically(void *subject)
{
    Program *program = subject;
    program->stoppage = (Stoppage){ 0 };
    if (!is_before_start(program)) begin(program);
}

static void restart_later(Program *program)
{
    if (!program->repair) return;
    SimTime delay = distribution_time(program->repair, &program->random);
    program->restart = ipc_after(program_ipc(program), program_host(program), delay, restart_automatically, program);
}

Program *program_new(Ipc *ipc, NodeId host, const char *name, SimTime start)
{
    Program *program = ipc_new0(ipc, Program, 1);
    *program = (Program){ .main = process_new(ipc, host, name, run, program), .setups = ipc_list(ipc, g_free),
                          .threads = ipc_list(ipc, NULL), .start = ipc_now(ipc) + start, .link.data = program };
    g_queue_push_tail_link(&programs_of(ipc)->list, &program->link);
    g_hash_table_insert(programs_of(ipc)->by_process, program->main, program);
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
    Process *thread = process_new(program_ipc(program), program_host(program), name, body, argument);
    g_ptr_array_add(program->threads, thread);
    g_hash_table_insert(programs_of(program_ipc(program))->by_process, thread, program);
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
    return g_hash_table_lookup(programs_of(process_ipc(thread))->by_process, thread);
}

void program_crash(Program *program)
{
    if (!process_is_up(program->main)) return;
    for (guint i = 0; i < program->threads->len; i++) process_crash(program->threads->pdata[i]);
    process_crash(program->main);
    restart_later(program);
}

void program_fail(Program *program, SimTime until)
{
    bool is_unstarted = !process_incarnation(program->main) && !stoppage_lasts(&program->stoppage);
    stoppage_add(&program->stoppage, until);
    if (is_unstarted && ipc_is_up(program_ipc(program), program_host(program)))
        restart_later(program);
    else
        program_crash(program);
}

void program_repair(Program *program, SimTime until)
{
    /* Only an explicit command starts a program early. */
    if (!stoppage_lift(&program->stoppage, until) || (until != SIM_NEVER && is_before_start(program)))
        return;

    program->awaits_host = !program->repair && !ipc_is_up(program_ipc(program), program_host(program));
    begin(program);
}

void program_owns(Program *program, Resource *resource) { process_owns(program->main, resource); }

static void follow_host(Program *program)
{
    Ipc *ipc = program_ipc(program);
    if (process_is_up(program->main) || !ipc_is_up(ipc, program_host(program))) return;
    if (program->with_host || program->repair) program->stoppage.is_endless = false;

    /* The crash has cancelled the timer of a first start that is still to come. */
    SimTime until_start = program->start - ipc_now(ipc);
    if (until_start <= 0 && !program->with_host && !program->awaits_host) {
        restart_later(program);
        return;
    }

    /* Even without a delay, a timer lets the other hosts that restart now come up first. */
    ipc_cancel(ipc, &program->restart);
    program->restart = ipc_after(ipc, program_host(program), MAX(until_start, 0), begin, program);
}

void program_host_restarted(Program *program)
{
    program->stoppage = (Stoppage){ 0 };
    follow_host(program);
}

static void host_up(void *programs, NodeId host)
{
    for (GList *link = ((Programs *)programs)->list.head; link; link = link->next)
        if (program_host(link->data) == host) follow_host(link->data);
}

static void programs_start(Ipc *ipc, void *programs)
{
    ((Programs *)programs)->by_process = ipc_adopt_table(ipc, g_hash_table_new(NULL, NULL));
}

static const Library programs_library = {
    .name = "program", .size = sizeof(Programs), .start = programs_start, .host_up = host_up,
};
