/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a command shows to people.  The command describes the blocks, and does not know the format.  Four writers lay them
 * out: for the terminal, Markdown, LaTeX and HTML.
 *
 *     Network    latency 10 ms, no loss            fields, tables and paragraphs, in the order in which they are added
 *     Variants   tree   4-ary tree
 *
 *     variant   delivery ratio (%)
 *     ────────────────────────────
 *     tree                    69.7*
 *
 *     * Some runs ended early.                     the notes of the table (table_note()), and those of the section
 *
 *     The results are in results/first. Next:      only on the terminal: closing sentences, and the next commands
 *       banyan plot first.ini   draw the figures
 *
 * All texts are copied, and the writers escape them.  They may contain NO_BREAK, and the colours of layout.h. */
#pragma once
#include "report/format/table.h"

enum { SCREEN_WIDTH = 80 }; /* where the output is no terminal */

typedef struct Document Document;

Document *document_new(void);
void document_free(Document *document);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Document, document_free)

/* ---- blocks ---- */

/* Begins a section.  One that stays empty is left out.  A folded one is an appendix, which HTML shows on request. */
void document_section(Document *document, const char *title, bool is_folded);

/* Adds an entry of the set-up.  Consecutive entries form one block, in which a repeated label is printed once. */
void document_field(Document *document, const char *label, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* The same for an entry with a name, such as a variant.  The names under one label form a column. */
void document_named_field(Document *document, const char *label, const char *name, const char *text);

/* Adds an entry of a list, which the terminal indents below its lead-in.  Without a `name`, it is a closing sentence. */
void document_item(Document *document, const char *name, const char *text);

/* Lets the terminal print the fields of `brief` in place of the last `count` fields. */
void document_abridge_fields(Document *document, guint count, const Document *brief);

/* Undoes that in the current section. */
void document_keep_whole(Document *document);

/* Adds a heading within a section. */
void document_title(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Begins a block with running text. */
void document_paragraph(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* The same, but the terminal leaves no blank line above it. */
void document_line(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Like document_paragraph(), but the terminal leaves no blank line below it. */
void document_lead_in(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds lines that are never wrapped, such as a part of a scenario that the user may copy. */
void document_code(Document *document, const char *lines);

/* Adds a table with its notes, and takes it over.  `title` may be NULL.  The terminal prints a note that several tables
 * share below the first of them, and it alone prints the advice of a note. */
void document_table(Document *document, const char *title, Table *table);

/* Adds sentences to the title of the table that was added last. */
void document_table_caption(Document *document, const char *sentences);

/* Explains a name in its headings, in a list above it. */
void document_table_legend(Document *document, const char *name, const char *text);

/* Gives that table the LaTeX label tab:STEM-NAME, or tab:STEM if `name` is "".  It can have several. */
void document_table_label(Document *document, const char *name);

typedef struct {
    const char *name; /* of its files plots/NAME.*; must be safe in all formats */
    const char *caption;
    const char *html; /* what HTML shows instead of the file, unescaped; may be NULL */
    bool is_wide;     /* it needs both columns of a paper */
} DocumentFigure;

void document_figure(Document *document, DocumentFigure figure);

/* The HTML id of the caption of a figure, by its number.  An image cites it as its name for screen readers. */
#define DOCUMENT_CAPTION_ID "caption-%u"

/* Adds markup that only HTML has, unescaped. */
void document_html(Document *document, const char *html);

/* Adds a note for the end of the section, unless it has it already.  `mark` is the symbol that it explains, or "". */
void document_note(Document *document, const char *mark, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* The same for each ResultNotice * of an array. */
void document_add_notes(Document *document, const GPtrArray *notices);

/* Leaves only the last table of the current section.  The paragraphs continue its caption, and the notes become its own. */
void document_fold_into_table(Document *document);

/* Keeps a note without a mark only below the first table of a section that has it. */
void document_drop_repeated_notes(Document *document);

/* ---- text that cites tables and figures; the terminal leaves it out ---- */

typedef enum { FLOAT_TABLE, FLOAT_FIGURE, FLOAT_KINDS } FloatKind;

/* Returns the number of the last figure so far, or of the last table with a title.  The first has the number 1. */
guint document_count(const Document *document, FloatKind kind);

/* Keeps the LaTeX label of a table or figure that is left out; `name` is as in document_table_label() or DocumentFigure.
 * It goes to the first of its kind in this section, or else in the document. */
void document_keep_label(Document *document, FloatKind kind, const char *name);

/* A paragraph that can be written after the blocks that follow it.  It belongs to the document, and may stay empty. */
typedef struct Block Passage;

Passage *document_passage(Document *document);
void passage_text(Passage *passage, const char *format, ...) G_GNUC_PRINTF(2, 3);
void passage_emphasis(Passage *passage, const char *text);

/* Append a space, or end the paragraph, unless that is empty. */
void passage_next_sentence(Passage *passage);
void passage_next_paragraph(Passage *passage);

/* Appends "Table 2", "Tables 2 and 3" or "Tables 2 to 4". */
void passage_cite(Passage *passage, FloatKind kind, guint first, guint last);

/* ---- only on the terminal ---- */

/* Adds sentences on a new line at the end. */
void document_closing(Document *document, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a command to try next, with a few words on its purpose.  It is never wrapped, so that it can be copied. */
void document_command(Document *document, const char *purpose, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* ---- writers; free their texts ---- */

/* Lays the document out for `width` columns, of which running text takes at most 100. */
char *document_terminal(const Document *document, guint width, bool colored);

/* In LaTeX, each form compiles alone, and within another document. */
typedef enum {
    FORM_TEXT,   /* tables stand in the text, so users can wrap it in a float */
    FORM_FLOATS, /* a part of the user's document, without a title; tables are floats */
    FORM_REPORT, /* numbered sections, tables and figures */
} DocumentForm;

typedef struct {
    DocumentForm form;
    const char *title;
    const char *stem; /* the name of the scenario, for labels */
} DocumentFrame;

char *document_markdown(const Document *document, DocumentFrame frame);
char *document_latex(const Document *document, DocumentFrame frame);

/* Returns the elements of the body, with a list of the sections, and numbered tables and figures. */
char *document_html_body(const Document *document);
