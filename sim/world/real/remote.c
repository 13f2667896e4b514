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
#include "scenario/inputs.h"
#include "world/real/real_private.h"

/* An agent tries to connect to the main process every TRY_MS milliseconds.  It tries TRIES_FIRST times before its first
 * run, and TRIES_LATER times before each later run. */
enum { TRY_MS = 100, TRIES_FIRST = 600, TRIES_LATER = 10 };

/* The path of the scenario file, its content, the settings of the option --set, and Plan.inputs. */
enum { TEXT_PATH, TEXT_SCENARIO, TEXT_OVERRIDES, TEXT_INPUTS, TEXTS };

/* The data that an agent receives for each run.  The texts follow. */
typedef struct {
    char version[32];           /* versions that lack this member read 0 agents from it, and refuse the task */
    uint64_t seed, token;
    uint32_t scenario;          /* index in Plan.scenarios */
    uint32_t agent, agents;
    struct in_addr host;        /* address from which the agent has connected */
    uint32_t lengths[TEXTS];
} Task;

static const Task key_refusal;

static struct Expected {
    const Meeting *meeting;
    const Plan *plan;
    const char *const *overrides;
    int listener;               /* stays open, so that agents can connect before and between the runs */
} expected;

bool remote_expect(const Meeting *meeting, const Plan *plan, const char *const *overrides, GError **error)
{
    Meeting place = *meeting;
    int listener = meeting_listen(&place);
    if (listener >= 0) listener = control_share(listener);
    if (listener < 0)
        return error_set(error, SIM_ERROR_MACHINE, "cannot listen for agents: %s; use an address of this machine, and "
                         "a free port", g_strerror(errno));

    expected = (struct Expected){ meeting, plan, overrides, listener };
    return true;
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

    /* A machine that is switched off closes no connection.  These probes end the wait for it after 150 s. */
    (void)setsockopt(connection, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
    (void)setsockopt(connection, IPPROTO_TCP, TCP_KEEPIDLE, &(int){ 60 }, sizeof(int));
    (void)setsockopt(connection, IPPROTO_TCP, TCP_KEEPINTVL, &(int){ 10 }, sizeof(int));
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

/* Returns true if the other end sends the right key within 2 s.  A wrong key gets a refusal. */
static bool key_matches(int connection)
{
    uint64_t key = 0;
    struct timeval timeout = { .tv_sec = 2 }, none = { 0 };
    (void)setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    bool read = control_read(connection, &key, sizeof key);
    (void)setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &none, sizeof none);
    if (!read || key == expected.meeting->key) return read;

    static bool noted;
    if (!noted) g_printerr("note: an agent with a wrong key was refused\n");
    noted = true;
    (void)control_write(connection, &key_refusal, sizeof key_refusal);
    return false;
}

static bool task_send(int connection, const World *prepared, const Real *real, uint32_t agent)
{
    g_autofree char *overrides = g_strjoinv("\n", (char **)expected.overrides);
    const char *texts[TEXTS] = { expected.plan->path, expected.plan->text, overrides, expected.plan->inputs };
    Task task = { .seed = prepared->seed, .token = real->token, .agent = agent, .agents = real->agents,
                  .host = real->hosts[agent] };
    memcpy(task.version, expected.meeting->version, sizeof task.version);
    while (expected.plan->scenarios[task.scenario] != prepared->scenario) task.scenario++;
    for (int i = 0; i < TEXTS; i++) task.lengths[i] = (uint32_t)strlen(texts[i]);
    bool sent = control_write(connection, &task, sizeof task);
    for (int i = 0; i < TEXTS; i++) sent = sent && control_write(connection, texts[i], task.lengths[i]);
    return sent;
}

int remote_accept(const World *prepared, Real *real, uint32_t agent)
{
    g_autofree char *awaited = g_strdup_printf("agent %u of %u to connect", agent + 1, real->agents);
    for (;;) {
        control_await(expected.listener, 0, awaited);
        struct sockaddr_in from;
        socklen_t length = sizeof from;
        int made = accept4(expected.listener, (struct sockaddr *)&from, &length, SOCK_CLOEXEC);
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
    for (int i = 0; i < TEXTS; i++)
        if (task->lengths[i] > FILE_MOST) return false;
    return task->agents <= AGENTS_MOST && task->agent < task->agents;
}

static bool refuse(GError **error)
{
    return error_set(error, SIM_ERROR_RESULT,
                     "the other machine sent no valid task; use the same version of banyan on all machines");
}

/* --plugin loads any file but Python's as a shared library.  Each machine can have its own name for it. */
static bool is_compiled_plugin(const char *path)
{
    g_autofree char *name = g_path_get_basename(path);
    for (const char *const *plugin = inputs_plugins; plugin && *plugin; plugin++) {
        g_autofree char *own = g_path_get_basename(*plugin);
        if (g_str_equal(own, name)) return !g_str_has_suffix(name, ".py");
    }
    return g_str_has_suffix(name, ".so");
}

/* Returns false and sets *error if this machine lacks one of the files in `wanted`, which is like Plan.inputs.
 * Two compilations of one source differ, so a shared library only gets a note. */
static bool inputs_match(const Plan *plan, const char *wanted, GError **error)
{
    static bool noted;
    g_auto(GStrv) lines = g_strsplit(wanted, "\n", -1);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", 2);
        if (g_strv_length(words) < 2 || strstr(plan->inputs, words[0])) continue;

        if (!is_compiled_plugin(words[1]))
            return error_set(error, SIM_ERROR_RESULT, "%s differs from the file that verify uses; use the same "
                             "plug-ins and input files on all machines", words[1]);
        if (!noted)
            g_printerr("note: %s differs from the file that verify uses; the comparison is valid only if both were "
                       "compiled from the same source\n", words[1]);
    }
    noted = true;
    return true;
}

/* Handles one run in a new process, and waits until this process ends. */
static bool serve_run(int connection, const Task *task, char *const *texts, GError **error)
{
    g_auto(GStrv) overrides = *texts[TEXT_OVERRIDES] ? g_strsplit(texts[TEXT_OVERRIDES], "\n", -1) : NULL;
    g_autoptr(Plan) plan = plan_parse(texts[TEXT_SCENARIO], task->lengths[TEXT_SCENARIO], texts[TEXT_PATH],
                                      (const char *const *)overrides, error);
    if (!plan || !inputs_match(plan, texts[TEXT_INPUTS], error)) return false;
    if (task->scenario >= plan->variant_count * plan->point_count) return refuse(error);
    pid_t process = process_fork();
    if (process == 0) {
        const Scenario *scenario = plan->scenarios[task->scenario];
        World prepared = world_prepared(scenario, task->seed, &(Recording){ .series = scenario->record.series });
        Real real = { .agent = task->agent, .agents = task->agents, .token = task->token, .control = connection,
                      .is_remote = true };
        real.hosts[task->agent] = task->host;
        (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
        agent_run(&prepared, &real);
    }
    while (process > 0 && waitpid(process, NULL, 0) < 0 && errno == EINTR) continue;
    return true;
}

/* Receives one task and runs it.  A connection that closes early is no error, since that happens after the last run.
 * *closed counts how many have done so in a row. */
static bool serve_connection(int connection, const Meeting *meeting, int *closed, GError **error)
{
    Task task;
    g_auto(GStrv) texts = g_new0(char *, TEXTS + 1);
    if (++*closed > TRIES_LATER) return refuse(error);
    if (!control_write(connection, &meeting->key, sizeof meeting->key)) return true;

    control_await(connection, 0, "verify to begin a run on sockets");
    if (!control_read(connection, &task, sizeof task)) return true;
    if (memcmp(&task, &key_refusal, sizeof task) == 0)
        return error_set(error, SIM_ERROR_RESULT, "the key was refused; use the address that 'banyan verify' prints");
    if (strncmp(task.version, meeting->version, sizeof task.version) != 0 || !task_fits(&task)) return refuse(error);
    for (int i = 0; i < TEXTS; i++) {
        texts[i] = g_malloc0((size_t)task.lengths[i] + 1);
        if (!control_read(connection, texts[i], task.lengths[i])) return true;
    }
    *closed = 0;
    return serve_run(connection, &task, texts, error);
}

bool remote_serve(const Meeting *meeting, GError **error)
{
    int connection = meeting_connect(meeting, TRIES_FIRST);
    if (connection < 0)
        return error_set(error, SIM_ERROR_MACHINE,
                         "no process listens at the given address; start 'banyan verify --listen' on that machine");
    for (int closed = 0; connection >= 0; connection = meeting_connect(meeting, TRIES_LATER)) {
        bool good = serve_connection(connection, meeting, &closed, error);
        close(connection);
        if (!good) return false;
    }
    return true;
}
