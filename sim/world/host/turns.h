/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Numbers the clients that share their servers, so that they do not all begin at the same one. */
#pragma once
#include <glib.h>
#include <stdint.h>

typedef struct {
    const char *servers; /* equal for the clients that are counted together */
    const char *section; /* the name of the client's section */
    uint32_t *number;    /* where turns_assign() stores the result */
} ClientTurn;

/* Takes an array of ClientTurn.  Counts in the order of the sections' names, so that their order in the file
 * changes nothing. */
void turns_assign(GArray *turns);
