/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/host/program.h"

#include <string.h>

typedef struct { ProcessBody body; void *argument; } Step;

struct Program {
    Process *main;
    GArray *setups;                 /* elements: Step */
    GPtrArray *threads;             /* elements: Process * */
    const Distribution *repair;     /* delay before a restart; NULL: no restart */
    Random random;
    IpcTimer restart;
};

typedef struct { GPtrArray *list; } Programs;

static const Library programs_library;

static void program_free(gpointer data)
{
    Program *program = data;
    g_array_unref(program->setups);
    g_ptr_array_unref(program->threads);
    g_free(program);
}

static void programs_start(Ipc *ipc, void *state)
{
    Programs *programs = state;
    programs->list = g_ptr_array_new_with_free_func(program_free);
}

static void programs_stop(void *state) { g_ptr_array_unref(((Programs *)state)->list); }

/* The code of the main process: it performs the setup, starts the threads, then waits forever.  The main process
 * must not end, because it owns the objects that the setup has created. */
static void run(Process *self, void *argument)
{
    Program *program = argument;
    for (guint i = 0; i < program->setups->len; i++) {
        const Step *step = &g_array_index(program->setups, Step, i);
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
    Program *program = g_new0(Program, 1);
    program->setups = g_array_new(FALSE, FALSE, sizeof(Step));
    program->threads = g_ptr_array_new();
    program->main = process_new(ipc, host, name, run, program);
    Programs *programs = ipc_library(ipc, &programs_library);
    g_ptr_array_add(programs->list, program);
    (void)ipc_after(ipc, host, start, begin, program);
    return program;
}

void program_setup(Program *program, ProcessBody setup, void *argument)
{
    Step step = { setup, argument };
    g_array_append_val(program->setups, step);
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

static void programs_host_up(void *state, NodeId host)
{
    Programs *programs = state;
    for (guint i = 0; i < programs->list->len; i++) {
        Program *program = programs->list->pdata[i];
        if (program_host(program) == host) restart_later(program);
    }
}

static const Library programs_library = {
    .name = "program", .size = sizeof(Programs), .start = programs_start,
    .host_up = programs_host_up, .stop = programs_stop,
};
