/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The web server of the live page. */
#pragma once
#include "web/live/live_world.h"

/* Serves the live page until the user presses Ctrl-C.  Other machines can connect to `address`; if it is NULL, only
 * this machine can connect.  `port` = 0: any free port.  Calls ready() once the server accepts connections.  If the
 * server cannot listen, or if the program was built without libsoup, returns false and sets *error
 * (SIM_ERROR_MACHINE). */
bool live_server_run(LiveWorld *world, const char *address, guint port, void (*ready)(const char *url), GError **error);
