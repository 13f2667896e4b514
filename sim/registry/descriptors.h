/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A descriptor is the struct that declares a kind, such as a Protocol.  The program uses checked copies
 * of those of plug-ins, in which missing texts and callbacks have defaults. */
#pragma once
#include "protocol/protocol.h"

/* Returns a checked copy of a descriptor of the category `section`, such as "protocol".  The copy is never freed.
 * If the descriptor cannot be used, returns NULL and sets *error. */
const Variant *descriptor_adopt(const char *section, const Variant *given, GError **error);

/* Returns the protocol that `named->work()` chooses for this configuration; `named` if it chooses none. */
const Protocol *descriptor_work(const Protocol *named, const void *config);

/* Returns what a protocol lacks to run, such as "has no receive()"; NULL if it lacks nothing. */
const char *descriptor_protocol_lacks(const Protocol *protocol);
