/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A worker that crashes or is killed must not affect the jobs of other workers. */
#include "experiment/workers/pool.h"

#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/error.h"
#include "experiment/workers/wire.h"
#include "../experiment/synthetic.h"

enum { JOBS = 12, ODD_ONE = 5 };

typedef struct {
    uint64_t given;                     /* number of jobs handed out */
    uint64_t stop_after;                /* stop after this many results; 0: never */
    unsigned order[JOBS], finished;
    uint64_t ahead[JOBS];               /* `given` at the time of each result */
    GByteArray *results[JOBS];
    char *failures[JOBS];
    char *marker;                       /* file that the first attempt creates */
} Log;

static bool next(void *data, uint64_t *job)
{
    Log *log = data;
    if (log->given == JOBS) return false;
    *job = log->given++;
    return true;
}

static PoolVerdict done(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error)
{
    Log *log = data;
    (void)error;
    g_assert_true(!result != !failure);
    g_assert_null(log->results[job]);
    log->ahead[log->finished] = log->given;
    log->order[log->finished++] = (unsigned)job;
    log->results[job] = g_byte_array_new();
    if (result) wire_write(log->results[job], result, NULL);
    else log->failures[job] = g_strdup(failure->message);
    return log->finished == log->stop_after ? POOL_ENOUGH : POOL_CONTINUE;
}

static RunResult *work(void *data, uint64_t job, GError **error)
{
    (void)data, (void)error;
    g_usleep((JOBS - job) % 5 * 1000);           /* jobs finish in another order */
    return synthetic_result(job);
}

static RunResult *crash(void *data, uint64_t job, GError **error)
{
    if (job == ODD_ONE) raise(SIGSEGV);
    return work(data, job, error);
}

static RunResult *crash_once(void *data, uint64_t job, GError **error)
{
    const Log *log = data;
    if (job == ODD_ONE && !g_file_test(log->marker, G_FILE_TEST_EXISTS)) {
        g_file_set_contents(log->marker, "", 0, NULL);
        raise(SIGKILL);
    }
    return work(data, job, error);
}

static RunResult *quit(void *data, uint64_t job, GError **error)
{
    if (job == ODD_ONE) _exit(7);
    return work(data, job, error);
}

static RunResult *refuse(void *data, uint64_t job, GError **error)
{
    if (job != ODD_ONE) return work(data, job, error);
    g_set_error(error, SIM_ERROR, SIM_ERROR_TOPOLOGY, "in 3 parts");
    return NULL;
}

static RunResult *large(void *data, uint64_t job, GError **error)
{
    RunResult *result = work(data, job, error);
    for (uint32_t i = 0; i < 100000; i++) {
        DeliveryRow row = { .workload = "news", .node = i, .sender = 0, .delivered = (SimTime)job, .hops = 1 };
        g_array_append_val(result->deliveries, row);
    }
    return result;
}

static RunResult *hang(void *data, uint64_t job, GError **error)
{
    (void)data, (void)job, (void)error;
    while (pause()) continue;
    return NULL;
}

static Pool pool_of(unsigned workers, Log *log, RunResult *(*what)(void *, uint64_t, GError **))
{
    return (Pool){ .workers = workers, .data = log, .work = what, .next = next, .done = done };
}

static void clear(Log *log)
{
    for (int i = 0; i < JOBS; i++) {
        if (log->results[i]) g_byte_array_unref(log->results[i]);
        g_free(log->failures[i]);
    }
}

static void all_done(const Log *log)
{
    g_assert_cmpuint(log->finished, ==, JOBS);
    for (uint64_t i = 0; i < JOBS; i++) {
        if (log->failures[i]) continue;
        g_autoptr(RunResult) expected = synthetic_result(i);
        g_autoptr(GByteArray) bytes = g_byte_array_new();
        wire_write(bytes, expected, NULL);
        g_assert_cmpmem(bytes->data, bytes->len, log->results[i]->data, log->results[i]->len);
    }
}

static void no_child_is_left(void)
{
    g_assert_cmpint(waitpid(-1, NULL, WNOHANG), ==, -1);
}

static void any_number_of_workers_gives_the_same_results(void)
{
    for (unsigned workers = 1; workers <= 16; workers *= 2) {
        Log log = { 0 };
        Pool pool = pool_of(workers, &log, work);
        g_autoptr(GError) error = NULL;
        g_assert_true(pool_run(&pool, &error));
        g_assert_no_error(error);
        all_done(&log);
        no_child_is_left();
        clear(&log);
    }
}

static void large_results_are_complete(void)
{
    Log log = { 0 };
    Pool pool = pool_of(3, &log, large);
    g_assert_true(pool_run(&pool, NULL));
    g_assert_cmpuint(log.finished, ==, JOBS);
    for (int i = 0; i < JOBS; i++) {
        g_autoptr(RunResult) got = wire_read(log.results[i]->data, log.results[i]->len, NULL);
        g_assert_cmpuint(got->deliveries->len, ==, 100020);
    }
    clear(&log);
}

static void a_crashing_job_does_not_affect_others(void)
{
    static const struct { RunResult *(*work)(void *, uint64_t, GError **); const char *message; } rows[] = {
        { crash, "its worker process was killed by signal 11 (Segmentation fault), twice" },
        { quit, "its worker process ended with status 7, twice" },
        { refuse, "in 3 parts" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        for (unsigned workers = 1; workers <= 3; workers++) {
            Log log = { 0 };
            Pool pool = pool_of(workers, &log, rows[i].work);
            g_assert_true(pool_run(&pool, NULL));
            all_done(&log);
            /* With the sanitizer, a crashing process ends with an exit status. */
            if (rows[i].work == crash && log.failures[ODD_ONE] && strstr(log.failures[ODD_ONE], "status")) {
                g_assert_nonnull(strstr(log.failures[ODD_ONE], ", twice"));
            } else {
                g_assert_cmpstr(log.failures[ODD_ONE], ==, rows[i].message);
            }
            for (int job = 0; job < JOBS; job++) g_assert_true(!log.failures[job] == (job != ODD_ONE));
            no_child_is_left();
            clear(&log);
        }
}

static void a_killed_job_is_repeated(void)
{
    char *directory = synthetic_directory();
    Log log = { .marker = g_build_filename(directory, "tried", NULL) };
    Pool pool = pool_of(2, &log, crash_once);
    g_assert_true(pool_run(&pool, NULL));
    g_assert_true(g_file_test(log.marker, G_FILE_TEST_EXISTS));
    g_assert_null(log.failures[ODD_ONE]);
    all_done(&log);
    clear(&log);
    g_free(log.marker);
    synthetic_remove(directory);
}

/* With several workers, the next job is handed out before the result is processed. */
static void workers_do_not_wait_for_the_parent(void)
{
    for (unsigned workers = 1; workers <= 4; workers++) {
        Log log = { 0 };
        Pool pool = pool_of(workers, &log, work);
        g_assert_true(pool_run(&pool, NULL));
        for (unsigned i = 0; i < JOBS; i++)
            g_assert_cmpuint(log.ahead[i], ==, MIN(JOBS, workers > 1 ? i + 1 + workers : i + 1));
        clear(&log);
    }
}

static void no_jobs_start_after_enough_results(void)
{
    Log log = { .stop_after = 4 };
    Pool pool = pool_of(3, &log, work);
    g_assert_true(pool_run(&pool, NULL));
    g_assert_cmpuint(log.finished, ==, 4);
    no_child_is_left();
    clear(&log);
}

static int interrupt_signal;

/* A worker sends the signal, because only then is it certain that the pool handles it. */
static RunResult *interrupt_and_hang(void *data, uint64_t job, GError **error)
{
    if (job == 1) kill(getppid(), interrupt_signal);
    return hang(data, job, error);
}

static void an_interrupt_ends_all_workers(void)
{
    static const int signals[] = { SIGINT, SIGTERM };
    for (size_t i = 0; i < G_N_ELEMENTS(signals); i++) {
        Log log = { 0 };
        Pool pool = pool_of(2, &log, interrupt_and_hang);
        interrupt_signal = signals[i];
        g_autoptr(GError) error = NULL;
        g_assert_false(pool_run(&pool, &error));
        g_assert_error(error, SIM_ERROR, SIM_ERROR_INTERRUPTED);
        no_child_is_left();
        clear(&log);
    }
}

static RunResult *sign_in_and_hang(void *data, uint64_t job, GError **error)
{
    const Log *log = data;
    g_autofree char *name = g_strdup_printf("%s/%d", log->marker, (int)getpid());
    g_file_set_contents(name, "", 0, NULL);
    return hang(data, job, error);
}

/* Each worker has created a file with its process id.  Counts the files, and the processes alive. */
static unsigned alive(const char *directory, unsigned *started)
{
    unsigned count = 0;
    *started = 0;
    g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL);
    for (const char *name; (name = g_dir_read_name(dir)); ) {
        if (!g_ascii_isdigit(*name)) continue;
        pid_t process = (pid_t)g_ascii_strtoull(name, NULL, 10);
        waitpid(process, NULL, WNOHANG);        /* orphans become our children, see main() */
        ++*started;
        count += kill(process, 0) == 0;
    }
    return count;
}

static void workers_end_with_their_parent(void)
{
    char *directory = synthetic_directory();
    pid_t parent = fork();
    if (parent == 0) {
        Log log = { .marker = directory };
        Pool pool = pool_of(3, &log, sign_in_and_hang);
        pool_run(&pool, NULL);
        _exit(0);
    }
    unsigned started = 0, left = 0;
    for (int i = 0; i < 500 && started < 3; i++) {
        g_usleep(10000);
        left = alive(directory, &started);
    }
    g_assert_cmpuint(started, ==, 3);
    g_assert_cmpuint(left, ==, 3);
    kill(parent, SIGKILL);
    waitpid(parent, NULL, 0);
    for (int i = 0; i < 500 && left; i++) {
        g_usleep(10000);
        left = alive(directory, &started);
    }
    g_assert_cmpuint(left, ==, 0);
    synthetic_remove(directory);
}

#define CASE(name) g_test_add_func("/pool/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    setrlimit(RLIMIT_CORE, &(struct rlimit){ 0, 0 });       /* no core dumps */
    CASE(any_number_of_workers_gives_the_same_results);
    CASE(large_results_are_complete);
    CASE(a_crashing_job_does_not_affect_others);
    CASE(a_killed_job_is_repeated);
    CASE(workers_do_not_wait_for_the_parent);
    CASE(no_jobs_start_after_enough_results);
    CASE(an_interrupt_ends_all_workers);
    CASE(workers_end_with_their_parent);
    return g_test_run();
}
