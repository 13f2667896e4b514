/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The LaTeX code that precedes the content of a document.  It needs no package but graphicx. */
#pragma once

/* Begins a document, unless another one includes this text.  Then \banyanend does nothing. */
extern const char latex_preamble[];

/* \banyanrule{THICKNESS} and \banyanspan{FIRST-LAST} draw rules as booktabs does.  \banyanrise{HEADING} may extend one
 * line into the row above.  \banyantable{TABULAR} chooses the largest font in which a table fits, and
 * \banyannotes{TEXT} is about as wide as that table. */
extern const char latex_table_macros[];

/* \banyanwide and \banyanendwide enclose a table that must float if the text has two columns.  \banyanflush places the
 * waiting ones. */
extern const char latex_text_macros[];

/* \banyanfit{GRAPHICS} makes a figure smaller if it does not fit on the page.  \banyanpair A \banyanbeside B \banyanendpair
 * puts two figures side by side if the text is wide enough.  \banyanref{table}{2} is the number of the next table but one;
 * unlike \ref, it needs no second pass.  If the report stands alone, its section becomes the title, and the code between
 * \banyancolumns and \banyanendcolumns takes half of the line. */
extern const char latex_report_macros[];
