/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Greedy label placement: each name takes the first free place near its mark.  Lengths are in mm, as in frame.h. */
#pragma once
#include "figure/frame/frame.h"

typedef struct Board Board;

Board *board_new(PlotSheet *sheet, const FrameBox *box);
void board_free(Board *board);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Board, board_free)

/* These tell the board what is drawn.  `name` is that of the mark; names keep away from the marks of other names. */
void board_line(Board *board, double x0, double y0, double x1, double y1);
void board_mark(Board *board, double x, double y, double radius, const char *name);

/* Writes a name next to the mark at x and y.  With `leader`, it may stand further away, with a thin line to the mark.
 * Returns false if it has no room. */
bool board_name(Board *board, double x, double y, const char *text, int colour, bool leader);

/* Writes a name along the horizontal line at the height `y`, as far left as possible. */
bool board_name_line(Board *board, double y, const char *text, int colour, bool below);

/* True if a box touches nothing that is drawn. */
bool board_is_free(const Board *board, const FrameBox *box);
