/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes text for LaTeX. */
#pragma once
#include <glib.h>

typedef enum {
    LATEX_LABEL,
    LATEX_PROSE, /* a line may end within a very long word, such as a path */
    LATEX_CODE,  /* it also keeps its spaces and straight quotes */
} LatexUse;

/* Appends `text`, which is valid UTF-8, so that LaTeX prints it and executes nothing.  The result needs no package.
 * pdfLaTeX prints a character that its usual fonts lack as its number, such as [U+6F22]; XeLaTeX and LuaLaTeX get the
 * character itself. */
void latex_append(GString *out, const char *text, LatexUse use);

/* Replaces pairs of straight quotation marks, which may be nested, by typographic ones.  Free the result. */
char *latex_pair_quotes(const char *text);

/* Defines \banyandir as the directory of the file that is being read, with its slash.  LaTeX resolves all paths from the
 * main document; before version 2020-10 it does not know this directory. */
#define LATEX_DEFINE_DIRECTORY \
    "\\edef\\banyandir{\\ifdefined\\CurrentFilePath\\ifx\\CurrentFilePath\\empty\\else\\CurrentFilePath/\\fi\\fi}%\n"

/* Returns the command \caption for a figure.  `whole` is in LaTeX.  The short form, for the list of figures, is the first
 * sentence of the plain `text`.  Free it. */
char *latex_figure_caption(const char *text, const char *whole);

/* Returns the commands for the labels fig:STEM-NAME and fig:NAME, or for tab:STEM-NAME ("": tab:STEM).  Of several
 * studies in one document, the first gets a label that they share.  `name` must be safe in LaTeX.  Free the text. */
char *latex_figure_labels(const char *stem, const char *name);
char *latex_table_label(const char *stem, const char *name);
