/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/real/remote.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/error.h"
#include "core/file.h"
#include "core/fork.h"
#include "world/real/real_private.h"

/* An agent tries to connect to the main process every TRY_MS milliseconds.  It tries TRIES_FIRST times before its first
 * run, and TRIES_LATER times before each later run. */
enum { TRY_MS = 100, TRIES_FIRST = 600, TRIES_LATER = 10 };

/* The data that an agent receives for each run.  Three texts follow: the path of the scenario file, its content, and
 * the settings of the option --set. */
typedef struct {
    uint64_t seed, token;
    uint32_t scenario;          /* index in Plan.scenarios */
    uint32_t agent, agents;
    struct in_addr host;        /* address from which the agent has connected */
    uint32_t lengths[3];
} Task;

static struct Expected { const Meeting *meeting; const Plan *plan; const char *const *overrides; } expected;

void remote_expect(const Meeting *meeting, const Plan *plan, const char *const *overrides)
{
    expected = (struct Expected){ meeting, plan, overrides };
}

static bool look_up(const char *host, struct in_addr *address, GError **error)
{
    struct addrinfo wanted = { .ai_family = AF_INET, .ai_socktype = SOCK_STREAM }, *found = NULL;
    int failed = getaddrinfo(host, NULL, &wanted, &found);
    if (failed) return error_set(error, SIM_ERROR_UNKNOWN, "unknown host '%s': %s", host, gai_strerror(failed));
    *address = ((const struct sockaddr_in *)(const void *)found->ai_addr)->sin_addr;
    freeaddrinfo(found);
    return true;
}

bool meeting_parse(const char *text, bool make_key, Meeting *meeting, GError **error)
{
    g_auto(GStrv) parts = g_strsplit_set(text, ":/", 3);
    guint count = g_strv_length(parts);
    uint64_t port = 0;
    bool good = count >= (make_key ? 2 : 3) && g_ascii_string_to_unsigned(parts[1], 10, 1, 65535, &port, NULL) &&
                (count < 3 || g_ascii_string_to_unsigned(parts[2], 16, 1, UINT64_MAX, &meeting->key, NULL));
    if (!good)
        return error_set(error, SIM_ERROR_SYNTAX, "'%s' is not a valid address; write ADDRESS:PORT/KEY, for "
                         "example 10.0.0.1:7000/c0ffee, with hexadecimal digits as the key", text);
    if (count < 3 && getrandom(&meeting->key, sizeof meeting->key, 0) < 0) g_error("no random numbers");
    meeting->address = (struct sockaddr_in){ .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
    return look_up(parts[0], &meeting->address.sin_addr, error);
}

static void use_connection(int connection)
{
    int on = 1;
    /* Send small messages immediately.  A delay would make the clock synchronization less accurate. */
    (void)setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
}

bool remote_is_expected(void) { return expected.meeting != NULL; }

int meeting_listen(Meeting *meeting)
{
    struct sockaddr *address = (void *)&meeting->address;
    socklen_t size = sizeof meeting->address;
    int made = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), on = 1;
    (void)setsockopt(made, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (!bind(made, address, size) && !listen(made, SOMAXCONN) && !getsockname(made, address, &size)) return made;
    close(made);
    return -1;
}

/* Returns true if the other end sends the right key within 2 s. */
static bool key_matches(int connection)
{
    uint64_t key = 0;
    struct timeval timeout = { .tv_sec = 2 }, none = { 0 };
    (void)setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    bool read = control_read(connection, &key, sizeof key);
    (void)setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &none, sizeof none);
    return read && key == expected.meeting->key;
}

static bool task_send(int connection, const World *prepared, const Real *real, uint32_t agent)
{
    g_autofree char *overrides = g_strjoinv("\n", (char **)expected.overrides);
    const char *texts[] = { expected.plan->path, expected.plan->text, overrides };
    Task task = { .seed = prepared->seed, .token = real->token, .agent = agent, .agents = real->agents,
                  .host = real->hosts[agent] };
    while (expected.plan->scenarios[task.scenario] != prepared->scenario) task.scenario++;
    for (int i = 0; i < 3; i++) task.lengths[i] = (uint32_t)strlen(texts[i]);
    bool sent = control_write(connection, &task, sizeof task);
    for (int i = 0; i < 3; i++) sent = sent && control_write(connection, texts[i], task.lengths[i]);
    return sent;
}

int remote_accept(const World *prepared, Real *real, uint32_t agent)
{
    static int listener = -1;                   /* stays open, so that agents can connect between two runs */
    Meeting meeting = *expected.meeting;
    if (listener < 0) listener = meeting_listen(&meeting);
    while (listener >= 0) {
        struct sockaddr_in from;
        socklen_t length = sizeof from;
        int made = accept4(listener, (struct sockaddr *)&from, &length, SOCK_CLOEXEC);
        if (made < 0 && errno == EINTR) continue;
        if (made < 0) break;
        real->hosts[agent] = from.sin_addr;
        use_connection(made);
        if (key_matches(made) && task_send(made, prepared, real, agent)) return made;
        close(made);
    }
    return -1;
}

int meeting_connect(const Meeting *meeting, int tries)
{
    for (; tries > 0; tries--) {
        int made = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (!connect(made, (const struct sockaddr *)&meeting->address, sizeof meeting->address)) {
            use_connection(made);
            return made;
        }
        close(made);
        g_usleep(TRY_MS * 1000);
    }
    return -1;
}

/* Whether the lengths and numbers in a task are in their valid ranges. */
static bool task_fits(const Task *task)
{
    for (int i = 0; i < 3; i++)
        if (task->lengths[i] > FILE_MOST) return false;
    return task->agents <= AGENTS_MOST && task->agent < task->agents;
}

static bool refuse(GError **error)
{
    return error_set(error, SIM_ERROR_RESULT,
                     "the other machine sent no valid task; use the same version of banyan on all machines");
}

/* Handles one run in a new process, and waits until this process ends. */
static bool serve_run(int connection, const Task *task, char *const *texts, GError **error)
{
    g_auto(GStrv) overrides = *texts[2] ? g_strsplit(texts[2], "\n", -1) : NULL;
    g_autoptr(Plan) plan = plan_parse(texts[1], task->lengths[1], texts[0], (const char *const *)overrides, error);
    if (!plan) return false;
    if (task->scenario >= plan->variant_count * plan->point_count) return refuse(error);
    pid_t process = process_fork();
    if (process == 0) {
        const Scenario *scenario = plan->scenarios[task->scenario];
        World prepared = world_prepared(scenario, task->seed, &(Recording){ .series = scenario->record.series });
        Real real = { .agent = task->agent, .agents = task->agents, .token = task->token, .control = connection };
        real.hosts[task->agent] = task->host;
        (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
        agent_run(&prepared, &real);
    }
    while (process > 0 && waitpid(process, NULL, 0) < 0 && errno == EINTR) continue;
    return true;
}

/* Receives one task and runs it.  A connection that closes early is not an error. */
static bool serve_connection(int connection, const Meeting *meeting, GError **error)
{
    Task task;
    g_auto(GStrv) texts = g_new0(char *, 4);
    if (!control_write(connection, &meeting->key, sizeof meeting->key) || !control_read(connection, &task, sizeof task))
        return true;
    if (!task_fits(&task)) return refuse(error);
    for (int i = 0; i < 3; i++) {
        texts[i] = g_malloc0((size_t)task.lengths[i] + 1);
        if (!control_read(connection, texts[i], task.lengths[i])) return true;
    }
    return serve_run(connection, &task, texts, error);
}

bool remote_serve(const Meeting *meeting, GError **error)
{
    int connection = meeting_connect(meeting, TRIES_FIRST);
    if (connection < 0)
        return error_set(error, SIM_ERROR_MACHINE,
                         "no process listens at the given address; start 'banyan verify --listen' on that machine");
    for (; connection >= 0; connection = meeting_connect(meeting, TRIES_LATER)) {
        bool good = serve_connection(connection, meeting, error);
        close(connection);
        if (!good) return false;
    }
    return true;
}
