/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An agent and the process at the other end check what they send each other. */
#include <errno.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include "run_text.h"
#include "world/publications.h"
#include "world/real/real_private.h"
#include "world/real/remote.h"

static const char text[] =
    "[scenario]\nrun-on = sockets\nagents = 1\n[network]\nlatency = 1 ms\n[overlay]\nkind = hyparview\nnodes = 10\n"
    "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 2\nstart = 1 s\n";

/* Accepts one connection in another process, and sends it numbers that are too large for any task. */
static pid_t serve_nonsense(int listener)
{
    char bytes[256];
    pid_t child = fork();
    if (child) return child;
    memset(bytes, 0xff, sizeof bytes);
    bytes[0] = 0;                               /* the version of this test is empty */
    int made = accept(listener, NULL, NULL);
    _exit(write(made, bytes, sizeof bytes) != sizeof bytes);
}

/* Binds a socket to a free port, and sets the meeting to its address. */
static int bind_anywhere(Meeting *meeting)
{
    *meeting = (Meeting){ { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) }, .key = 1 };
    socklen_t length = sizeof meeting->address;
    int made = socket(AF_INET, SOCK_STREAM, 0);
    g_assert_cmpint(bind(made, (struct sockaddr *)&meeting->address, length), ==, 0);
    g_assert_cmpint(getsockname(made, (struct sockaddr *)&meeting->address, &length), ==, 0);
    return made;
}

static void impossible_tasks_are_refused(void)
{
    g_autoptr(GError) error = NULL;
    Meeting meeting;
    int listener = bind_anywhere(&meeting), status;
    g_assert_cmpint(listen(listener, 1), ==, 0);
    pid_t child = serve_nonsense(listener);
    close(listener);
    g_assert_false(remote_serve(&meeting, &error));
    g_assert_nonnull(error);
    g_assert_nonnull(strstr(error->message, "no valid task"));
    g_assert_cmpint(waitpid(child, &status, 0), ==, child);
}

static void an_occupied_port_is_reported(void)
{
    static const char *const none[] = { NULL };
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_text(text);
    Meeting meeting;
    int occupant = bind_anywhere(&meeting);
    g_assert_cmpint(listen(occupant, 1), ==, 0);
    g_assert_false(remote_expect(&meeting, plan, none, &error));
    g_assert_nonnull(strstr(error->message, g_strerror(EADDRINUSE)));
    close(occupant);
}

enum { NODES = 10, PUBLICATIONS = 2, EXCHANGES = 20 };

static void append_zeros(GByteArray *bytes, size_t size)
{
    g_byte_array_set_size(bytes, bytes->len + (guint)size);
    memset(bytes->data + bytes->len - size, 0, size);
}

/* Acts as an agent in another process: sends a whole report without waiting for answers.  The report has one note, or,
 * if `note` is NULL, a neighbor that does not exist. */
static pid_t send_report(const Meeting *meeting, const Noted *note)
{
    static const uint32_t view[] = { 1, NODES, 0 };             /* one link, to node number NODES */
    pid_t child = fork();
    if (child) return child;
    GByteArray *bytes = g_byte_array_new();
    Tally tally = { .notes = note != NULL };
    g_byte_array_append(bytes, (const guint8 *)&meeting->key, sizeof meeting->key);
    append_zeros(bytes, NODES * sizeof(uint16_t) + EXCHANGES * sizeof(SimTime) + 1);     /* ports, clock, end of the run */
    g_byte_array_append(bytes, (const guint8 *)&tally, sizeof tally);
    append_zeros(bytes, sizeof(Histogram));
    if (note) g_byte_array_append(bytes, (const guint8 *)note, sizeof *note);
    append_zeros(bytes, NODES * (sizeof(NodeLoad) + sizeof(int64_t)) + PUBLICATIONS * sizeof(Traffic));
    if (!note) g_byte_array_append(bytes, (const guint8 *)view, sizeof view);
    append_zeros(bytes, NODES * sizeof(uint32_t));
    int made = -1;
    while (made < 0 || connect(made, (const struct sockaddr *)&meeting->address, sizeof meeting->address)) {
        if (made >= 0) close(made);
        g_usleep(1000);
        made = socket(AF_INET, SOCK_STREAM, 0);
    }
    bool sent = control_write(made, bytes->data, bytes->len);
    while (read(made, bytes->data, bytes->len) > 0) continue;
    _exit(!sent);
}

static void impossible_reports_are_refused(void)
{
    static const Noted notes[] = {
        { .time = 2 * SIM_S, .publication = 0, .node = 1000000000, .sender = 0 },
        { .time = 2 * SIM_S, .publication = 0, .node = 1, .sender = 1000000000 },
        { .time = 2 * SIM_S, .publication = 1000000000, .node = 1, .sender = 0 },
        { .time = 0, .publication = 0, .node = 1, .sender = 0 },                /* before the publication */
    };
    static const char *const none[] = { NULL };
    g_autoptr(GError) error = NULL;
    Meeting meeting;
    close(bind_anywhere(&meeting));
    g_autoptr(Plan) plan = plan_text(text);
    g_assert_true(remote_expect(&meeting, plan, none, NULL));
    for (size_t i = 0; i <= G_N_ELEMENTS(notes); i++) {
        int status;
        pid_t child = send_report(&meeting, i < G_N_ELEMENTS(notes) ? &notes[i] : NULL);
        g_assert_null(world_run(plan->scenarios[0], 1, &(Recording){ 0 }, &error));
        g_assert_nonnull(error);
        g_assert_nonnull(strstr(error->message, "invalid report"));
        g_clear_error(&error);
        g_assert_cmpint(waitpid(child, &status, 0), ==, child);
        g_assert_cmpint(status, ==, 0);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/remote/impossible_tasks_are_refused", impossible_tasks_are_refused);
    g_test_add_func("/remote/an_occupied_port_is_reported", an_occupied_port_is_reported);
    g_test_add_func("/remote/impossible_reports_are_refused", impossible_reports_are_refused);
    return g_test_run();
}
