/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `live`: shows a web page on which people crash nodes and see the effect. */
#include <stdint.h>
#include <stdlib.h>

#include "cli/plugin.h"
#include "web/live/live_server.h"
#include "report/format/table.h"

static char *address;
static int port;
static gboolean quiet;

static const GOptionEntry options[] = {
    { "listen", 0, 0, G_OPTION_ARG_STRING, &address,
      "let other machines open the page too; ADDRESS is the address of this machine", "ADDRESS" },
    { "port", 0, 0, G_OPTION_ARG_INT, &port, "port of the server (default: any free port)", "PORT" },
    { "no-browser", 0, 0, G_OPTION_ARG_NONE, &quiet, "only print the address of the page", NULL },
    PLUGIN_OPTION,
    { 0 }
};

/* Prints the address of the page, and opens the page in a browser if there is a desktop. */
static void ready(const char *url)
{
    g_print("%s\nPress Ctrl-C to end.\n", url);
    g_autofree char *opener = g_find_program_in_path("xdg-open");
    if (quiet || !opener || (!getenv("DISPLAY") && !getenv("WAYLAND_DISPLAY"))) return;
    char *command[] = { opener, (char *)url, NULL };
    g_spawn_async(NULL, command, NULL, G_SPAWN_STDOUT_TO_DEV_NULL | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL, NULL, NULL);
}

static bool run(char **arguments, GError **error)
{
    if (port < 0 || port > UINT16_MAX)
        return error_set(error, SIM_ERROR_RANGE, "--port: %d is out of range; use 0 to 65535", port);
    if (!plugins_load(error)) return false;
    g_autoptr(LiveWorld) world = live_world_open(arguments[0], error);
    if (!world) return false;
    g_autofree char *left_out = table_clean(live_world_left_out(world));
    if (*left_out) g_printerr("note: %s\n", left_out);
    return live_server_run(world, address, (guint)port, ready, error);
}

const Command command_live = {
    .name = "live",
    .task = TASK_SIMULATE,
    .example = "first.ini",
    .usage = "[SCENARIO] [--listen ADDRESS] [--port PORT] [--no-browser]",
    .summary = "crash nodes in the browser, and watch publications, calls or queues",
    .details = "The page shows the variants of the scenario side by side; without SCENARIO, a tree and a mesh of 121 "
               "nodes. Click a node or a link to make it fail, choose the share of crashed nodes, and publish. 'Save "
               "as scenario' writes a file with which 'banyan run' repeats the last publication.\n\n"
               "For a scenario with remote procedure calls, sockets or queues, and without a [workload], the page "
               "shows a sequence chart. Let a process, a host or a link fail, and see how the messages change. Try "
               "'banyan live scenarios/ipc/rpc-server-crash.ini'; 'banyan examples' copies that file.\n\n"
               "Only browsers on this machine can open the page, unless --listen names an address of this machine.  "
               "Then anyone who knows the printed address can take part.",
    .options = options, .least = 0, .most = 1, .run = run,
};
