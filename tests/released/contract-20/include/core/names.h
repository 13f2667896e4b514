/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names of nodes from a topology file, for use instead of node numbers in a scenario. */
#pragma once
#include <glib.h>
#include <stdint.h>

typedef struct Names Names;

/* names[i] is the name of node i.  The array and its names must live longer than the result. */
Names *names_new(char *const *names, uint32_t count);
void names_free(Names *names);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Names, names_free)

/* Returns a copy of `text` in which node names are replaced by node numbers; free it.  `text` is a set of nodes
 * ("3, Riga", "Oslo..Riga") or of links ("Oslo-Riga").  Names with a comma need quotes.  A whole number is always a
 * node number.  If a name is unknown or ambiguous, returns NULL and sets *error (SIM_ERROR_UNKNOWN). */
char *names_replace(const Names *names, const char *text, GError **error);
