/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/out_of_memory.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "core/exhausted.h"
#include "core/file.h"
#include "experiment/workers/budget.h"
#include "experiment/workers/machine.h"

enum {
    LOOK_EVERY_US = 40000,
    /* A run can take about 100 MB between two looks.  So this much must stay free: 5 %, within these limits. */
    RESERVE_LEAST = 32 << 20,
    RESERVE_MOST = 512 << 20,
};

static int exit_status;

static void say(const char *text)
{
    (void)!write(STDERR_FILENO, text, strlen(text));
}

/* Allocates nothing, and is safe in a signal handler. */
static _Noreturn void give_up(void)
{
    if (exit_status == SHORTAGE_STATUS)
        _exit(exit_status);

    // NOLINTNEXTLINE(bugprone-signal-handler,cert-sig30-c): it only returns the address of a buffer
    const char *file = file_last();
    say("banyan: not enough memory");
    if (*file) {
        say(" for ");
        say(file);
        say("; use a smaller file, or raise the memory limit\n");
    } else {
        say("; use fewer nodes or messages, or a shorter run\n");
    }
    _exit(exit_status);
}

static void exhausted(const char *domain, GLogLevelFlags level, const char *message, gpointer data)
{
    give_up();
}

/* If even small allocations fail, GLib cannot call the log handler, and aborts. */
static void aborted(int signal_number)
{
    // NOLINTNEXTLINE(bugprone-signal-handler,cert-sig30-c): POSIX allows a handler to read errno
    if (errno == ENOMEM)
        give_up();

    (void)signal(signal_number, SIG_DFL);
    (void)raise(signal_number);
}

/* Only its text tells a failed allocation of GLib from its other fatal errors. */
static void fatal_in_glib(const char *domain, GLogLevelFlags level, const char *message, gpointer data)
{
    static const char *const signs[] = { "failed to allocate", "overflow allocating", "to array would overflow" };
    for (size_t i = 0; i < G_N_ELEMENTS(signs); i++)
        if (strstr(message, signs[i]))
            give_up();

    g_log_default_handler(domain, level, message, NULL);
}

void shortage_exit_on_failure(int status)
{
    GLogLevelFlags levels = G_LOG_LEVEL_ERROR | G_LOG_FLAG_FATAL | G_LOG_FLAG_RECURSION;
    g_log_set_handler(EXHAUSTED_LOG_DOMAIN, levels, exhausted, NULL);
    g_log_set_handler("GLib", levels, fatal_in_glib, NULL);

    exit_status = status;
    (void)signal(SIGABRT, aborted);
    (void)signal(SIGTRAP, aborted);
}

char *shortage_advice(const char *overload)
{
    if (!*overload)
        return g_strdup("use fewer nodes or messages, or a shorter run");

    g_autofree char *cause = g_utf8_make_valid(overload, -1); /* a long name may have been cut */
    return g_strdup_printf("it is overloaded: %s; lower the load, raise that capacity, or limit the queue", cause);
}

Shortage shortage_begin(void)
{
    return (Shortage){ machine_free_memory(), machine_used_memory(getpid()), g_get_monotonic_time() + LOOK_EVERY_US };
}

bool shortage_is_due(Shortage *shortage)
{
    gint64 now = g_get_monotonic_time();
    if (now < shortage->next_look)
        return false;
    shortage->next_look = now + LOOK_EVERY_US;
    return true;
}

int shortage_victim(const Shortage *shortage, const pid_t *processes, unsigned count, uint64_t *bytes)
{
    uint64_t all = 0, reserve = CLAMP(shortage->free_at_start / 20, RESERVE_LEAST, RESERVE_MOST);
    int largest = -1;
    *bytes = 0;

    for (unsigned i = 0; i < count; i++) {
        uint64_t used = processes[i] ? machine_used_memory(processes[i]) : 0;
        used -= MIN(used, shortage->inherited);
        all += used;
        if (used > *bytes) {
            *bytes = used;
            largest = (int)i;
        }
    }

    if (budget_forced)
        return -1; /* the user may want to use swap space */
    if (all < 2 * reserve)
        return -1; /* if memory is short, then because of other programs */

    /* The second test is for a limit whose use the kernel does not count, such as that in a variable of Slurm. */
    uint64_t free_now = machine_free_memory(), most = MAX(shortage->free_at_start, free_now);
    return free_now < reserve || all + reserve > most ? largest : -1;
}
