/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Random choice of a topic or routing key for each message of a producer. */
#pragma once
#include <glib.h>

#include "core/random.h"

/* Reads a list of names with weights, such as "a.b:3, a.c:1"; the default weight is 1.  Also reads Zipf distributions:
 * "zipf(100, 1.1)" gives the names k1 to k100, and name number i has the weight 1 / i^1.1.  On success, sets *out and
 * returns NULL.  Otherwise returns an error message.  The caller frees *out or the message. */
char *key_choice_read(const char *text, GArray **out);
/* Draws one of the names at random.  Returns NULL if `choice` is NULL. */
const char *key_choice_draw(const GArray *choice, Random *random);
