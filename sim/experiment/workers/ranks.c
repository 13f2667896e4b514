/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/ranks.h"

#include "core/error.h"
#include "core/units.h"

static int total = 1, number, listener = -1, working_here;

int ranks_count(void) { return total; }
int ranks_number(void) { return number; }
int ranks_working_here(void) { return working_here; }
int ranks_listener(void) { return listener; }

/* Returns the number of processes that the launcher has started; 0: unknown. */
static uint64_t launched(void)
{
    static const char *const sizes[] = { "OMPI_COMM_WORLD_SIZE", "PMI_SIZE", "MPI_LOCALNRANKS" };
    uint64_t size;
    for (size_t i = 0; i < G_N_ELEMENTS(sizes); i++) {
        const char *text = g_getenv(sizes[i]);
        if (text && parse_count(text, &size, NULL)) return size;
    }
    const char *step = g_getenv("SLURM_STEP_NUM_TASKS");
    if (!g_getenv("PMIX_RANK")) return 1;
    return step && parse_count(step, &size, NULL) ? size : 0;
}

bool ranks_launched(void) { return launched() != 1 || g_getenv("OMPI_COMM_WORLD_SIZE") || g_getenv("PMI_SIZE"); }

#ifndef HAVE_MPI

bool ranks_begin(GError **error)
{
    if (launched() == 1) return true;
    return error_set(error, SIM_ERROR_MACHINE, "this program was built without MPI; install mpicc and build it again, "
                     "or start it without the MPI launcher (independent tasks of Slurm: srun --mpi=none)");
}

void ranks_serve(const Pool *work, const char *hash, const GError *failure)
{
    g_assert_not_reached();
}

int ranks_accept(const char *hash, GError **error)
{
    return -1;
}

#else
#include <errno.h>
#include <fcntl.h>
#include <mpi.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/fork.h"
#include "experiment/workers/out_of_memory.h"
#include "world/real/control.h"
#include "world/real/remote.h"
#include "world/observe/run_progress.h"

enum { LOST_MS = 60000 };       /* if a rank does not answer for this time, another rank gets its job */
enum { CONNECT_S = 20 };        /* time for the first connection of a rank */

/* The first message of a rank to rank 0.  `word` is the hash of its scenario, or "!" followed by an error message. */
typedef struct { uint64_t key; int rank; char word[4096]; } Greeting;

static Meeting meeting;         /* the address of rank 0, and a secret key */
static bool cut_off;            /* this rank cannot connect to rank 0 */

/* Opens the socket on which rank 0 listens, and writes its address to `text`.  The socket accepts other machines only
 * if a rank runs on another machine. */
static bool listen_for_ranks(char *text, size_t size)
{
    int near, place;
    char host[256] = "127.0.0.1";
    MPI_Comm here;
    MPI_Comm_split_type(MPI_COMM_WORLD, MPI_COMM_TYPE_SHARED, 0, MPI_INFO_NULL, &here);
    MPI_Comm_size(here, &near);
    MPI_Comm_rank(here, &place);
    if (place == 0) working_here = near - (number == 0);
    if (number) return true;
    if (near < total && gethostname(host, sizeof host - 1)) return false;
    meeting.address = (struct sockaddr_in){ .sin_family = AF_INET,
                                            .sin_addr.s_addr = htonl(near < total ? INADDR_ANY : INADDR_LOOPBACK) };
    if (getrandom(&meeting.key, sizeof meeting.key, 0) < 0 || (listener = meeting_listen(&meeting)) < 0 ||
        fcntl(listener, F_SETFL, O_NONBLOCK) < 0) return false;
    g_snprintf(text, size, "%s:%u/%" G_GINT64_MODIFIER "x", host, ntohs(meeting.address.sin_port), meeting.key);
    return true;
}

/* Connects to rank 0 once.  Returns 0, or the error number. */
static int probe(const char *address)
{
    if (!meeting_parse(address, false, &meeting, NULL)) return EADDRNOTAVAIL;
    int made = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    (void)setsockopt(made, SOL_SOCKET, SO_SNDTIMEO, &(struct timeval){ .tv_sec = CONNECT_S }, sizeof(struct timeval));
    int failure = connect(made, (const struct sockaddr *)&meeting.address, sizeof meeting.address) ? errno : 0;
    close(made);
    return failure == EINPROGRESS ? ETIMEDOUT : failure;
}

/* All ranks try their connection, and tell rank 0 through MPI.  It goes on without those that have failed, if any
 * others remain. */
static bool ranks_connect(const char *address, GError **error)
{
    int own = number ? probe(address) : 0, first = 0, failed = 0;
    g_autofree int *reasons = g_new0(int, total);
    MPI_Request gathering;
    MPI_Igather(&own, 1, MPI_INT, reasons, 1, MPI_INT, 0, MPI_COMM_WORLD, &gathering);
    for (int done = 0; !done; g_usleep(done ? 0 : 1000)) {
        MPI_Test(&gathering, &done, MPI_STATUS_IGNORE);
        for (int made; !number && (made = accept4(listener, NULL, NULL, SOCK_CLOEXEC)) >= 0;) close(made);
    }
    MPI_Barrier(MPI_COMM_WORLD);                /* from now on, rank 0 keeps the connections */
    cut_off = own != 0;
    for (int rank = total - 1; rank > 0; rank--)
        if (reasons[rank]) first = rank, failed++;
    if (!failed) return true;
    g_autofree char *text = g_strdup_printf(
        "%d of the %d other MPI ranks cannot connect to rank 0 at %.*s (rank %d: %s); check the firewall, and that "
        "this name leads to the machine of rank 0", failed, total - 1, (int)strcspn(address, "/"), address, first,
        reasons[first] == EADDRNOTAVAIL ? "the name is unknown" : g_strerror(reasons[first]));
    if (failed == total - 1) return error_set(error, SIM_ERROR_MACHINE, "%s", text);
    g_printerr("warning: %s.  The others do all runs.\n", text);
    return true;
}

bool ranks_begin(GError **error)
{
    char address[300] = "";
    if (launched() == 1 || total > 1) return true;
    if (MPI_Init(NULL, NULL) != MPI_SUCCESS) return error_set(error, SIM_ERROR_MACHINE, "MPI cannot be started");
    MPI_Comm_size(MPI_COMM_WORLD, &total);
    MPI_Comm_rank(MPI_COMM_WORLD, &number);
    uint64_t rank = 0;
    if (g_getenv("PMIX_RANK")) (void)parse_count(g_getenv("PMIX_RANK"), &rank, NULL);
    if ((uint64_t)total < MAX(launched(), rank + 1)) {
        MPI_Finalize();
        return error_set(error, SIM_ERROR_MACHINE, "the launcher has started more processes than MPI knows (%d), so it "
                         "belongs to another MPI library; use the mpirun of the library that built this program",
                         total);
    }
    bool listens = listen_for_ranks(address, sizeof address);
    MPI_Bcast(address, sizeof address, MPI_BYTE, 0, MPI_COMM_WORLD);
    cut_off = !*address;
    bool ready = listens ? cut_off || ranks_connect(address, error)
                         : error_set(error, SIM_ERROR_MACHINE, "cannot listen for MPI ranks: %s", g_strerror(errno));

    /* MPI has done its job.  Later, this call could wait for ever for a rank that has died. */
    MPI_Finalize();
    return ready;
}

/* Waits until a worker process ends.  Kills the process if rank 0 has closed the connection.  `headway` may be NULL. */
static void wait_for_worker(pid_t process, int connection, const RunProgress *headway)
{
    int status = 0;
    struct pollfd closed = { connection, POLLRDHUP, 0 };
    Shortage shortage = shortage_begin();
    bool outgrown = false;
    for (uint64_t bytes; process > 0 && waitpid(process, &status, WNOHANG) == 0;) {
        outgrown |= shortage_victim(&shortage, &process, 1, &bytes) == 0;
        if (outgrown || poll(&closed, 1, 50) > 0) kill(process, SIGKILL);
    }

    g_autofree char *advice = shortage_advice(headway ? headway->overload : "");
    if (outgrown || (WIFEXITED(status) && WEXITSTATUS(status) == SHORTAGE_STATUS))
        g_printerr("banyan: on MPI rank %d, a run was stopped because it outgrew the available memory; %s\n", number,
                   advice);
    else if (!closed.revents && WIFSIGNALED(status))
        g_printerr("banyan: on MPI rank %d, a worker process was killed by signal %d (%s)\n", number, WTERMSIG(status),
                   g_strsignal(WTERMSIG(status)));
}

void ranks_serve(const Pool *work, const char *hash, const GError *failure)
{
    Greeting greeting = { .key = meeting.key, .rank = number };
    g_snprintf(greeting.word, sizeof greeting.word, "%s%s", failure ? "!" : "", failure ? failure->message : hash);
    signal(SIGINT, SIG_IGN);                    /* ignore Ctrl-C: rank 0 decides when other ranks end */
    signal(SIGTERM, SIG_IGN);

    RunProgress *headway = mmap(NULL, sizeof *headway, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (headway == MAP_FAILED) headway = NULL;

    for (int connection; !cut_off && (connection = meeting_connect(&meeting, 1)) >= 0; close(connection)) {
        if (!control_write(connection, &greeting, sizeof greeting)) continue;
        if (failure) {
            (void)poll(&(struct pollfd){ connection, POLLRDHUP, 0 }, 1, -1);
            continue;
        }
        pid_t process = process_fork();
        if (process == 0) {
            (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
            run_progress_report_to(headway);
            pool_serve(work, connection);
        }
        wait_for_worker(process, connection, headway);
    }
    if (headway) munmap(headway, sizeof *headway);
}

int ranks_accept(const char *hash, GError **error)
{
    Greeting greeting = { 0 };
    const struct timeval patience = { .tv_sec = 2 }, none = { 0 };
    int made = accept4(listener, NULL, NULL, SOCK_CLOEXEC), on = 1, most = LOST_MS;
    if (made < 0) return -1;
    (void)setsockopt(made, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
    (void)setsockopt(made, IPPROTO_TCP, TCP_KEEPIDLE, &(int){ LOST_MS / 2000 }, sizeof(int));
    (void)setsockopt(made, IPPROTO_TCP, TCP_USER_TIMEOUT, &most, sizeof most);
    (void)setsockopt(made, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);    /* wait at most 2 s for data */
    bool known = control_read(made, &greeting, sizeof greeting) && greeting.key == meeting.key;
    const char *word = greeting.word;
    greeting.word[sizeof greeting.word - 1] = '\0';
    (void)setsockopt(made, SOL_SOCKET, SO_RCVTIMEO, &none, sizeof none);
    if (known && strcmp(word, hash) == 0) return made;
    if (known && *word == '!') error_set(error, SIM_ERROR_MACHINE, "MPI rank %d failed: %s", greeting.rank, word + 1);
    else if (known) error_set(error, SIM_ERROR_MACHINE, "MPI rank %d has another scenario than rank 0", greeting.rank);
    close(made);
    return -1;
}
#endif
