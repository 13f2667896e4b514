/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Limits the bytes that the live server reads from a connection before it has handled them.
 *
 * libsoup keeps the whole of a request, or all fragments of a WebSocket message, in memory.  So it gets each connection
 * through a gate, which fails after LIVE_GATE_BYTES.  After each message, g_converter_reset() opens it again. */
#pragma once
#include <gio/gio.h>

enum { LIVE_GATE_BYTES = 256 * 1024 };

/* Returns a stream that reads from `connection` through a new gate, and writes to it directly.  Sets *gate; the stream
 * owns the gate. */
GIOStream *live_gate_stream(GIOStream *connection, GConverter **gate);
