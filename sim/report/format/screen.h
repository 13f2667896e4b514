/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a command prints on a terminal.  The command describes the parts, and screen_text() lays them out:
 *
 *     Network    latency 10 ms, no loss            fields, tables and paragraphs, in the order in which they are added
 *     Variants   tree   4-ary tree
 *
 *     variant   delivery ratio (%)
 *     ────────────────────────────
 *     tree                    69.7*
 *
 *     Notes                                        the notes; those with a mark come last
 *       * Some runs ended early.
 *
 *     The results are in results/first. Next:      the closing sentences, and the next commands
 *       banyan plot first.ini   draw the figures
 *
 * A screen is as long as it needs to be.  All texts are copied, and their control characters are replaced.  They may
 * contain NO_BREAK, and the colours of layout.h. */
#pragma once
#include "report/format/table.h"

enum { SCREEN_WIDTH = 80 }; /* where the output is no terminal */

typedef struct Screen Screen;

Screen *screen_new(void);
void screen_free(Screen *screen);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Screen, screen_free)

/* Adds an entry of the set-up.  Consecutive entries form one block, in which a repeated label is printed once. */
void screen_field(Screen *screen, const char *label, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* The same for an entry with a name, such as a variant.  The names under one label form a column. */
void screen_named_field(Screen *screen, const char *label, const char *name, const char *text);

/* Begins a block with a title, in bold. */
void screen_title(Screen *screen, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Begins a block with running text. */
void screen_paragraph(Screen *screen, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds running text on a new line of the current block, such as the unit below a title. */
void screen_line(Screen *screen, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a block whose lines are never wrapped, such as a part of a scenario that the user may copy. */
void screen_verbatim(Screen *screen, const char *lines);

/* Adds a table as a block (see table_write_screen()), and takes it over.  `title` may be NULL. */
void screen_table(Screen *screen, const char *title, Table *table);

/* Adds a note of whole sentences, unless the screen has it already.  `mark` is the symbol that it explains, or "". */
void screen_note(Screen *screen, const char *mark, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Adds sentences on a new line below the notes. */
void screen_closing(Screen *screen, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a command to try next, with a few words on its purpose.  It is never wrapped, so that it can be copied. */
void screen_command(Screen *screen, const char *purpose, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Lays the screen out for `width` columns, of which running text takes at most 100.  Free the text. */
char *screen_text(const Screen *screen, guint width, bool colored);
