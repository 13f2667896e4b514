/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The content of a document, for its writers. */
#pragma once
#include "core/owner.h"
#include "report/document/document.h"

typedef enum {
    BLOCK_FIELD,
    BLOCK_TITLE,
    BLOCK_PARAGRAPH,
    BLOCK_LINE,
    BLOCK_PASSAGE,
    BLOCK_CODE,
    BLOCK_TABLE,
    BLOCK_FIGURE,
    BLOCK_HTML,
} BlockKind;

/* A piece of a passage. */
typedef struct {
    char *text; /* NULL: the number of a table or figure */
    bool is_emphasized;
    bool is_break; /* it stands between two paragraphs, and has no text */
    FloatKind kind;
    guint number;
} Span;

typedef struct Block {
    BlockKind kind;
    char *text;   /* the title of a table, which may be ""; the caption of a figure; the purpose of a command */
    char *label;  /* of a field; a command */
    char *name;   /* of a figure or a named field, else NULL */
    char *html;   /* of BLOCK_FIGURE and BLOCK_HTML */
    char **lines; /* of code */
    Table *table;
    char *caption;     /* follows the title of a table, or NULL */
    GPtrArray *legend; /* the fields (Block *) between the caption and the table, or NULL */
    GPtrArray *labels; /* of a table (char *) */
    GPtrArray *brief;  /* the fields (Block *) that replace this one on the terminal, or NULL */
    GArray *spans;     /* of a passage */
    bool is_lead_in;   /* a paragraph introduces the next block */
    bool is_item;      /* a field or line is from document_item() */
    bool is_wide;      /* of a figure */
} Block;

typedef struct {
    char *title; /* NULL for what precedes the first heading */
    bool is_folded;
    GPtrArray *blocks;                   /* Block * */
    GPtrArray *notes;                    /* ResultNotice * */
    GPtrArray *kept_labels[FLOAT_KINDS]; /* the names (char *) of the tables and figures that it leaves out */
} DocumentSection;

struct Document {
    GPtrArray *sections; /* DocumentSection *; never empty */
    GPtrArray *closing;  /* Block * */
    GPtrArray *commands; /* Block * */
    Owner *owner;
};

/* True if the section has nothing that this format shows. */
bool document_section_is_empty(const DocumentSection *section, TableStyle style);

/* Returns the number of its figures, or of its tables with a title. */
guint document_section_count(const DocumentSection *section, FloatKind kind);

/* Returns the number of consecutive fields from index `first` on: of all, or of those with the same label. */
guint blocks_count_fields(const GPtrArray *blocks, guint first);
guint blocks_count_same_label(const GPtrArray *blocks, guint first);

/* Returns the title of a table before its caption.  Free it. */
char *block_whole_text(const Block *block);

/* ---- for the writers of Markdown, LaTeX and HTML (markup.c) ---- */

typedef struct {
    GString *out;
    TableStyle style;
    DocumentFrame frame;
    guint written[FLOAT_KINDS];      /* the numbered tables and figures so far */
    guint floats;                    /* LaTeX: all floats so far */
    GPtrArray *waiting[FLOAT_KINDS]; /* LaTeX: the names (const char *) whose labels go to the next caption */
} MarkupWriter;

/* Appends a text with its special characters escaped, between two pieces of markup. */
void markup_put(MarkupWriter *writer, const char *before, const char *text, const char *after);

/* The same for each note (ResultNotice *), with its mark. */
void markup_notes(MarkupWriter *writer, const char *before, const GPtrArray *notes, const char *after);

/* Returns the notes of a table, with one on the intervals that share the cells of their values.  Free the array. */
GPtrArray *markup_paper_notes(const Table *table);

/* Like markup_notes(), for each field with the label of that at index `first`, after its name.  Consecutive fields with one name
 * form one entry.  The first entry follows `before`, and the others follow `between`. */
void markup_entries(MarkupWriter *writer, const GPtrArray *blocks, guint first, const char *before, const char *between,
                    const char *after);

/* The functions with which a format writes the blocks that are no running text. */
typedef struct {
    void (*fields)(MarkupWriter *writer, const GPtrArray *blocks, guint first, guint end);
    void (*code)(MarkupWriter *writer, const Block *block);
    void (*table)(MarkupWriter *writer, const Block *block);
    guint (*figures)(MarkupWriter *writer, const GPtrArray *blocks, guint first); /* returns how many it has written */
} BlockWriters;

void markup_blocks(MarkupWriter *writer, const GPtrArray *blocks, const BlockWriters *write);
