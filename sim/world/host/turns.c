/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/host/turns.h"

#include <stdbool.h>
#include <string.h>

static int by_servers_and_section(const void *a, const void *b)
{
    const ClientTurn *one = a;
    const ClientTurn *other = b;
    int order = strcmp(one->servers, other->servers);
    return order ? order : strcmp(one->section, other->section);
}

void turns_assign(GArray *turns)
{
    g_array_sort(turns, by_servers_and_section); /* stable, so the processes of a section keep their order */

    const ClientTurn *previous = NULL;
    for (guint i = 0; i < turns->len; i++) {
        const ClientTurn *turn = &g_array_index(turns, ClientTurn, i);
        bool is_first = !previous || !g_str_equal(previous->servers, turn->servers);
        *turn->number = is_first ? 0 : *previous->number + 1;
        previous = turn;
    }
}
