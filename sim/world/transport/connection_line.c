/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Equal shares of an access link, by start-time fair queueing.  A connection that joins late gets no credit for the
 * time in which it had nothing to send.
 *
 * Sources: P. Goyal, H. Vin, H. Cheng, "Start-time fair queueing", SIGCOMM 1996;
 * D. Sleator, R. Tarjan, "Self-adjusting heaps", SIAM J. Comput. 15, 1986. */
#include "world/transport/connection_private.h"

static bool is_before(const Turn *a, const Turn *b)
{
    return a->tag != b->tag ? a->tag < b->tag : a->ticket < b->ticket;
}

static Turn *merge(Turn *a, Turn *b)
{
    Turn *root = NULL, **at = &root;
    while (a && b) {
        Turn *first = is_before(a, b) ? a : b;
        b = first == a ? b : a;
        a = first->right;
        first->right = first->left;
        *at = first;
        at = &first->left;
    }
    *at = a ? a : b;
    return root;
}

void line_join(Line *line, Turn *turn)
{
    *turn = (Turn){ .tag = MAX(turn->tag, line->served), .ticket = line->tickets++ };
    line->first = merge(line->first, turn);
}

Turn *line_next(Line *line)
{
    Turn *turn = line->first;
    if (!turn) return NULL;
    line->first = merge(turn->left, turn->right);
    line->served = turn->tag;
    return turn;
}
