/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a command prints on a terminal.  The command describes the parts, and document_terminal() lays them out:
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

typedef struct Document Document;

Document *document_new(void);
void document_free(Document *document);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Document, document_free)

/* Adds an entry of the set-up.  Consecutive entries form one block, in which a repeated label is printed once. */
void document_field(Document *document, const char *label, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* The same for an entry with a name, such as a variant.  The names under one label form a column. */
void document_named_field(Document *document, const char *label, const char *name, const char *text);

/* Begins a block with a title, in bold. */
void document_title(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Begins a block with running text. */
void document_paragraph(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds running text on a new line of the current block, such as the unit below a title. */
void document_line(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a block whose lines are never wrapped, such as a part of a scenario that the user may copy. */
void document_code(Document *document, const char *lines);

/* Adds a table as a block (see table_write_screen()), and takes it over.  `title` may be NULL. */
void document_table(Document *document, const char *title, Table *table);

/* Adds a note of whole sentences, unless the screen has it already.  `mark` is the symbol that it explains, or "". */
void document_note(Document *document, const char *mark, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Adds sentences on a new line below the notes. */
void document_closing(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a command to try next, with a few words on its purpose.  It is never wrapped, so that it can be copied. */
void document_command(Document *document, const char *purpose, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Lays the screen out for `width` columns, of which running text takes at most 100.  Free the text. */
char *document_terminal(const Document *document, guint width, bool colored);
