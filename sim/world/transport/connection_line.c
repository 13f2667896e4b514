/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/connection_line.h"

#include <glib.h>

/* Merges two skew heaps (D. Sleator, R. Tarjan, "Self-adjusting heaps", SIAM J. Comput. 15, 1986). */
static Turn *merge(Turn *a, Turn *b)
{
    Turn *root = NULL, **at = &root;
    while (a && b) {
        Turn *first = turn_is_before(a, b) ? a : b;
        b = first == a ? b : a;
        a = first->right;
        first->right = first->left;
        *at = first;
        at = &first->left;
    }
    *at = a ? a : b;
    return root;
}

static inline void append(TurnList *list, Turn *turn)
{
    *(list->head ? &list->tail->right : &list->head) = turn;
    list->tail = turn;
}

void line_join(Line *line, Turn *turn)
{
    *turn = (Turn){ .tag = MAX(turn->tag, line->served), .ticket = line->tickets++ };
    if (turn->tag == line->served) {
        append(&line->fresh, turn);
    } else if (!line->again.head || turn->tag >= line->again_tag) {
        append(&line->again, turn);
        line->again_tag = turn->tag;
    } else {
        line->heap = merge(line->heap, turn);
    }
}

Turn *line_next(Line *line)
{
    Turn *turn = line_first(line);
    if (!turn)
        return NULL;

    if (turn == line->fresh.head)
        line->fresh.head = turn->right;
    else if (turn == line->again.head)
        line->again.head = turn->right;
    else
        line->heap = merge(turn->left, turn->right);
    line->served = turn->tag;
    return turn;
}
