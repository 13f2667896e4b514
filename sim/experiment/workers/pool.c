/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/pool.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/error.h"
#include "experiment/workers/machine.h"
#include "experiment/workers/ranks.h"
#include "experiment/workers/out_of_memory.h"
#include "experiment/workers/wire.h"
#include "world/observe/run_progress.h"
#include "world/real/control.h"
#include "world/setup/reuse.h"

enum { TICK_MS = 50 };
enum { RECONNECT_S = 60 };          /* time that rank 0 waits after it has lost all other ranks */

/* The state of one worker, kept by the process that distributes the jobs. */
typedef struct {
    pid_t process;                  /* process id; 0 if the worker is on another MPI rank */
    int connection;                 /* socket to the worker */
    GByteArray *received;           /* bytes of the next result, with its length first; NULL: the worker is not
                                     * running */
    uint64_t job;
    bool busy;                      /* `job` is not finished yet */
    bool again;                     /* this is the second attempt at `job`, after a crash */
    uint64_t outgrown;              /* the memory that it had when it was killed for lack of memory; else 0 */
    RunProgress *headway;               /* in memory that it shares with its parent; may be NULL */
} Worker;

typedef struct {
    const Pool *pool;
    Worker *workers;
    unsigned count;                 /* number of workers */
    unsigned at_once;               /* how many of them may work at the same time; fewer after a lack of memory */
    Shortage shortage;
    bool no_more;                   /* next() has returned false: there are no more jobs */
    gint64 alone_since;             /* monotonic time at which the last MPI rank was lost, µs; 0: some remain */
} Crew;

typedef struct { struct sigaction interrupt, terminate, pipe; sigset_t mask; } Signals;

static volatile sig_atomic_t interrupted;

static void store_interrupt(int number) { interrupted = number; }

/* Installs the signal handlers of the pool, and saves the old ones in *before.  SIGINT and SIGTERM set `interrupted`,
 * but only while ppoll() waits. */
static void signals_take(Signals *before)
{
    struct sigaction store = { .sa_handler = store_interrupt }, ignore = { .sa_handler = SIG_IGN };
    sigset_t blocked;
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGINT);
    sigaddset(&blocked, SIGTERM);
    interrupted = 0;
    sigaction(SIGINT, &store, &before->interrupt);
    sigaction(SIGTERM, &store, &before->terminate);
    sigaction(SIGPIPE, &ignore, &before->pipe);
    sigprocmask(SIG_BLOCK, &blocked, &before->mask);
}

static void signals_give_back(const Signals *before)
{
    sigprocmask(SIG_SETMASK, &before->mask, NULL);
    sigaction(SIGINT, &before->interrupt, NULL);
    sigaction(SIGTERM, &before->terminate, NULL);
    sigaction(SIGPIPE, &before->pipe, NULL);
}

/* Sends the length and the bytes of a result.  A single write wakes the reader only once. */
static bool result_send(int connection, const RunResult *result, const GError *failure)
{
    uint64_t length = 0;
    g_autoptr(GByteArray) bytes = g_byte_array_set_size(g_byte_array_new(), sizeof length);
    wire_write(bytes, result, failure);
    length = bytes->len - sizeof length;
    memcpy(bytes->data, &length, sizeof length);
    return control_write(connection, bytes->data, bytes->len);
}

void pool_serve(const Pool *pool, int connection)
{
    uint64_t job;
    sigset_t none;
    signal(SIGINT, SIG_IGN);            /* after Ctrl-C, the parent ends its workers */
    signal(SIGTERM, SIG_DFL);
    signal(SIGPIPE, SIG_IGN);
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    shortage_exit_on_failure(SHORTAGE_STATUS);
    for (uint64_t done = 0; control_read(connection, &job, sizeof job); done++) {
        if (done == 1) reuse_begin();   /* a worker with only one job needs no memory for copies */
        run_progress_forget_overload();
        g_autoptr(GError) failure = NULL;
        g_autoptr(RunResult) result = pool->work(pool->data, job, &failure);
        if (!result_send(connection, result, failure)) break;
    }
#ifdef TRAINING
    extern void __gcov_dump(void);
    __gcov_dump();              /* writes the counts for `make coverage`, which _exit() does not do */
#endif
    _exit(0);
}

/* Starts a worker process, or accepts an MPI rank as a worker.  Returns false and sets *error on failure.  Returns
 * false without an error if no rank is ready. */
static bool start(Worker *worker, const Pool *pool, GError **error)
{
    worker->process = pool->ranks ? 0 : control_fork(&worker->connection);
    if (!pool->ranks && worker->process == 0) run_progress_report_to(worker->headway);
    if (pool->ranks) worker->connection = ranks_accept(pool->ranks, error);
    else if (worker->process == 0) pool_serve(pool, CONTROL_PARENT);
    else if (worker->process < 0)
        return error_set(error, SIM_ERROR_MACHINE, "cannot start a worker process: %s", g_strerror(errno));
    if (worker->connection < 0) return false;
    worker->received = g_byte_array_new();
    return true;
}

/* Waits until the worker process ends.  If `kills` is set, kills the process first.  Returns a text such as "was killed
 * by signal 11 (Segmentation fault)".  Free the text.  Returns NULL if the process could not allocate memory. */
static char *end(Worker *worker, bool kills)
{
    int status = 0;
    close(worker->connection);
    g_clear_pointer(&worker->received, g_byte_array_unref);
    if (!worker->process) return g_strdup("on another MPI rank has ended");
#ifdef TRAINING
    kills = kills && worker->busy;      /* an idle worker ends by itself, and writes its counts for `make coverage` */
#endif
    if (kills) kill(worker->process, SIGKILL);
    while (waitpid(worker->process, &status, 0) < 0 && errno == EINTR) continue;
    if (WIFEXITED(status) && WEXITSTATUS(status) == SHORTAGE_STATUS) return NULL;
    if (!WIFSIGNALED(status)) return g_strdup_printf("ended with status %d", WEXITSTATUS(status));
    int number = WTERMSIG(status);
    return g_strdup_printf("was killed by signal %d (%s%s)", number, g_strsignal(number),
                           number == SIGKILL ? "; possibly out of memory" : "");
}

static unsigned busy_count(const Crew *crew)
{
    unsigned busy = 0;
    for (unsigned i = 0; i < crew->count; i++) busy += crew->workers[i].busy;
    return busy;
}

static unsigned working_count(const Crew *crew)
{
    unsigned working = 0;
    for (unsigned i = 0; i < crew->count; i++) working += crew->workers[i].busy && crew->workers[i].received;
    return working;
}

/* Returns a worker that has a job but no connection, because its MPI rank may be dead; NULL if there is none. */
static Worker *stranded_worker(const Crew *crew)
{
    for (unsigned i = 0; crew->pool->ranks && i < crew->count; i++)
        if (crew->workers[i].busy && !crew->workers[i].received) return &crew->workers[i];
    return NULL;
}

static void take_job(Crew *crew, Worker *worker)
{
    Worker *stranded = stranded_worker(crew);
    if (stranded) {
        worker->job = stranded->job;
        worker->busy = worker->again = true;
        stranded->busy = stranded->again = false;
        return;
    }

    worker->busy = crew->pool->next(crew->pool->data, &worker->job);
    crew->no_more |= !worker->busy;
}

/* Gives each idle worker a job.  Starts a missing worker before it takes a job for it, so that no job is lost if the
 * start fails. */
static bool hand_out(Crew *crew, GError **error)
{
    const Pool *pool = crew->pool;
    for (unsigned i = 0, working = working_count(crew); i < crew->count && working < crew->at_once; i++) {
        Worker *worker = &crew->workers[i];
        g_autoptr(GError) failure = NULL;
        if (worker->busy ? worker->received != NULL : crew->no_more && !stranded_worker(crew)) continue;
        if (!worker->received && !start(worker, pool, &failure)) {
            /* Continue if no MPI rank is ready yet, or if other worker processes can do the jobs. */
            if (!failure || (!pool->ranks && working)) continue;
            g_propagate_error(error, g_steal_pointer(&failure));
            return false;
        }
        if (!worker->busy) take_job(crew, worker);
        working += worker->busy;
        if (worker->headway) *worker->headway = (RunProgress){ .wants_share = pool->under_way != NULL };
        /* Ignore an error here: if the worker has ended, read_worker() notices it. */
        if (worker->busy) (void)control_write(worker->connection, &worker->job, sizeof worker->job);
    }
    return true;
}

/* Passes the result of a worker to done().  With several workers, the worker first gets its next job.  A single worker
 * must wait, so that the program uses only one core. */
static PoolVerdict took_result(Crew *crew, Worker *worker, GError **error)
{
    g_autoptr(GError) failure = NULL;
    g_autoptr(GByteArray) received = worker->received;
    uint64_t job = worker->job;
    worker->received = g_byte_array_new();
    worker->busy = worker->again = false;
    worker->outgrown = 0;
    if (crew->count > 1 && !hand_out(crew, error)) return POOL_FAILED;
    gsize head = sizeof(uint64_t);              /* the first bytes contain the length of the result */
    g_autoptr(RunResult) result = wire_read(received->data + head, received->len - head, &failure);
    return crew->pool->done(crew->pool->data, job, result, failure, error);
}

/* Handles a worker whose run has outgrown the memory.  If other workers had a part of the memory, the job is repeated
 * later, with fewer workers.  Otherwise it fails. */
static PoolVerdict out_of_memory(Crew *crew, Worker *worker, uint64_t bytes, GError **error)
{
    if (bytes && working_count(crew)) {
        crew->at_once = working_count(crew);
        return POOL_CONTINUE;
    }
    worker->busy = worker->again = false;
    g_autofree char *size = bytes ? g_strdup_printf(", at %.1f GB", (double)bytes / 1e9) : g_strdup("");
    g_autofree char *advice = shortage_advice(worker->headway ? worker->headway->overload : "");
    g_autoptr(GError) failure = g_error_new(SIM_ERROR, SIM_ERROR_MACHINE, "the run was stopped because it outgrew the "
                                            "available memory%s; %s", size, advice);
    return crew->pool->done(crew->pool->data, worker->job, NULL, failure, error);
}

/* Kills the largest worker if the machine is about to run out of memory.  First, idle workers give theirs back. */
static void watch_memory(Crew *crew)
{
    if (crew->pool->ranks || !shortage_is_due(&crew->shortage)) return;
    g_autofree pid_t *processes = g_new0(pid_t, crew->count);
    for (unsigned i = 0; i < crew->count; i++) {
        if (crew->workers[i].outgrown) return;          /* its memory is not free yet */
        if (crew->workers[i].received) processes[i] = crew->workers[i].process;
    }
    uint64_t bytes;
    int largest = shortage_victim(&crew->shortage, processes, crew->count, &bytes);
    bool idle = false;
    for (unsigned i = 0; largest >= 0 && i < crew->count; i++)
        if (processes[i] && !crew->workers[i].busy) g_free(end(&crew->workers[i], true)), idle = true;
    if (largest < 0 || idle) return;
    crew->workers[largest].outgrown = bytes;
    kill(processes[largest], SIGKILL);
}

/* Handles the crash of a worker.  After the first crash, its job is repeated.  After the second crash, the job
 * fails. */
static PoolVerdict lost_worker(Crew *crew, Worker *worker, GError **error)
{
    g_autofree char *how = end(worker, false);
    uint64_t outgrown = worker->outgrown;
    worker->outgrown = 0;
    if (!worker->busy) return POOL_CONTINUE;
    if (outgrown || !how) return out_of_memory(crew, worker, outgrown, error);
    worker->busy = worker->again = !worker->again;
    if (worker->busy) return POOL_CONTINUE;
    g_autoptr(GError) failure = g_error_new(SIM_ERROR, SIM_ERROR_MACHINE, "its worker process %s, twice", how);
    return crew->pool->done(crew->pool->data, worker->job, NULL, failure, error);
}

/* Reads what the worker has sent, without waiting. */
static PoolVerdict read_worker(Crew *crew, Worker *worker, GError **error)
{
    guint8 chunk[65536];
    for (uint64_t length;;) {
        ssize_t got = recv(worker->connection, chunk, sizeof chunk, MSG_DONTWAIT);
        if (got < 0 && errno == EINTR) continue;
        if (got < 0 && errno == EAGAIN) return POOL_CONTINUE;
        if (got <= 0) return lost_worker(crew, worker, error);
        g_byte_array_append(worker->received, chunk, (guint)got);
        if (worker->received->len < sizeof length) continue;
        memcpy(&length, worker->received->data, sizeof length);
        if (worker->received->len - sizeof length >= length) return took_result(crew, worker, error);
    }
}

static double under_way(const Crew *crew)
{
    double sum = 0;
    for (unsigned i = 0; i < crew->count; i++)
        if (crew->workers[i].busy && crew->workers[i].headway) sum += crew->workers[i].headway->share;
    return sum;
}

/* Distributes jobs, waits up to TICK_MS for results and reads them.  `outside` is the signal mask while it waits. */
static PoolVerdict step(Crew *crew, const sigset_t *outside, GError **error)
{
    if (!hand_out(crew, error)) return POOL_FAILED;
    if (crew->no_more && !busy_count(crew)) return POOL_ENOUGH;
    unsigned count = crew->count, connected = 0;
    g_autofree struct pollfd *polled = g_new0(struct pollfd, count + 1);
    for (unsigned i = 0; i < count; i++) {
        const Worker *worker = &crew->workers[i];
        polled[i] = (struct pollfd){ worker->received ? worker->connection : -1, POLLIN, 0 };   /* ppoll() ignores -1 */
        connected += worker->received != NULL;
    }
    gint64 now = g_get_monotonic_time();
    if (connected) crew->alone_since = 0;
    else if (!crew->alone_since && stranded_worker(crew)) crew->alone_since = now;
    if (crew->alone_since && now - crew->alone_since > (gint64)RECONNECT_S * G_USEC_PER_SEC)
        return error_set(error, SIM_ERROR_MACHINE, "all other MPI ranks have ended; finished runs are stored"),
               POOL_FAILED;
    bool accepts = crew->pool->ranks && !crew->no_more && connected < count;
    polled[count] = (struct pollfd){ accepts ? ranks_listener() : -1, POLLIN, 0 };
    struct timespec tick = { .tv_nsec = TICK_MS * 1000000L };
    int news = ppoll(polled, count + 1, &tick, outside);
    if (news < 0 && errno != EINTR)
        return error_set(error, SIM_ERROR_MACHINE, "cannot wait for the workers: %s", g_strerror(errno)), POOL_FAILED;
    /* If a worker is ready, ppoll() returns at once and handles no signal. */
    if (news > 0) (void)ppoll(NULL, 0, &(struct timespec){ 0 }, outside);
    if (interrupted) return error_set(error, SIM_ERROR_INTERRUPTED, "interrupted"), POOL_FAILED;
    for (unsigned i = 0; i < count && news > 0; i++) {
        if (!polled[i].revents || !crew->workers[i].received) continue;
        PoolVerdict verdict = read_worker(crew, &crew->workers[i], error);
        if (verdict != POOL_CONTINUE) return verdict;
    }
    watch_memory(crew);
    if (crew->pool->under_way) *crew->pool->under_way = under_way(crew);
    if (crew->pool->tick) crew->pool->tick(crew->pool->data);
    return POOL_CONTINUE;
}

static PoolVerdict work_meanwhile(Crew *crew, Signals *before, GError **error)
{
    crew->at_once = crew->count - 1;
    bool has_started = hand_out(crew, error);
    crew->at_once = crew->count;
    if (!has_started)
        return POOL_FAILED;

    signals_give_back(before);
    bool was_interrupted = interrupted;
    if (!was_interrupted)
        crew->pool->meanwhile(crew->pool->data);
    signals_take(before);
    interrupted = was_interrupted;
    return POOL_CONTINUE;
}

bool pool_run(const Pool *pool, GError **error)
{
    g_assert(pool->workers > 0);
    unsigned count = machine_connections(pool->workers);
    g_autofree Worker *workers = g_new0(Worker, count);
    Crew crew = { .pool = pool, .workers = workers, .count = count, .at_once = count, .shortage = shortage_begin() };
    size_t bytes = count * sizeof(RunProgress);
    RunProgress *shared = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    for (unsigned i = 0; shared != MAP_FAILED && i < count; i++) workers[i].headway = &shared[i];
    Signals before;
    signals_take(&before);
    PoolVerdict verdict = pool->meanwhile ? work_meanwhile(&crew, &before, error) : POOL_CONTINUE;
    while (verdict == POOL_CONTINUE) verdict = step(&crew, &before.mask, error);
    for (unsigned i = 0; i < count; i++)
        if (workers[i].received) g_free(end(&workers[i], true));
    if (shared != MAP_FAILED) (void)munmap(shared, bytes);
    signals_give_back(&before);
    return verdict == POOL_ENOUGH;
}
