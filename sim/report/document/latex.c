/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a document as LaTeX. */
#include "report/format/latex.h"

#include "report/document/document_private.h"
#include "report/format/layout.h"

enum {
    HEADING_LINES = 6,   /* the height of the headings and rules of a table */
    WAITING_FLOATS = 12, /* LaTeX can keep only a few floats until it has room for them */
};

static void count_float(MarkupWriter *writer, const char *flush)
{
    if (++writer->floats % WAITING_FLOATS == 0)
        g_string_append(writer->out, flush);
    g_string_append_c(writer->out, '\n');
}

/* ---- labels ---- */

static void write_label(MarkupWriter *writer, FloatKind kind, const char *name)
{
    const char *stem = writer->frame.stem;
    g_autofree char *label = kind == FLOAT_FIGURE ? latex_figure_labels(stem, name) : latex_table_label(stem, name);
    g_string_append_printf(writer->out, "%s\n", label);
}

static void write_waiting_labels(MarkupWriter *writer, FloatKind kind)
{
    for (guint i = 0; i < writer->waiting[kind]->len; i++)
        write_label(writer, kind, writer->waiting[kind]->pdata[i]);
    g_ptr_array_set_size(writer->waiting[kind], 0);
}

/* Takes the kept labels of the kinds that the section has, or else of those that it lacks. */
static void take_kept_labels(MarkupWriter *writer, const DocumentSection *section, bool has_kind)
{
    for (FloatKind kind = 0; kind < FLOAT_KINDS; kind++)
        if ((document_section_count(section, kind) > 0) == has_kind)
            g_ptr_array_extend(writer->waiting[kind], section->kept_labels[kind], NULL, NULL);
}

/* ---- tables ---- */

static void write_fields(MarkupWriter *writer, const GPtrArray *blocks, guint first, guint end);

/* The tabulars of one table that share a page. */
typedef struct {
    const Block *block;
    GString *tabulars;
    guint number; /* from 1 */
    bool is_wide;
} TablePage;

static void write_caption(MarkupWriter *writer, const Block *block)
{
    g_autofree char *whole = block_whole_text(block);
    g_string_append(writer->out, "\\caption");
    if (block->caption)
        markup_put(writer, "[{", block->text, "}]");
    markup_put(writer, "{", whole, "}");

    if (writer->frame.form == FORM_REPORT) {
        g_autofree char *number = g_strdup_printf("%u", ++writer->written[FLOAT_TABLE]);
        write_label(writer, FLOAT_TABLE, number);
    }
    for (guint i = 0; i < block->labels->len; i++)
        write_label(writer, FLOAT_TABLE, block->labels->pdata[i]);
    write_waiting_labels(writer, FLOAT_TABLE);
}

/* A table keeps its number on further pages, so that all formats count alike. */
static void write_continued_caption(MarkupWriter *writer, const TablePage *page)
{
    markup_put(writer, "\\addtocounter{table}{-1}%\n\\caption{", page->block->text, " (continued)}");

    g_autofree char *name = g_strdup_printf("%u-%u", writer->written[FLOAT_TABLE], page->number);
    if (writer->frame.form == FORM_REPORT)
        write_label(writer, FLOAT_TABLE, name);
}

static void write_cells_and_notes(MarkupWriter *writer, const TablePage *page)
{
    if (page->block->legend && page->number == 1)
        write_fields(writer, page->block->legend, 0, page->block->legend->len);

    g_autoptr(GPtrArray) notes = markup_paper_notes(page->block->table);
    g_string_append_printf(writer->out, "\\smallskip\n%s", page->tabulars->str);
    if (!notes->len)
        return;

    g_string_append(writer->out, "\\banyannotes{%\n");
    markup_notes(writer, "", notes, "\\par\n");
    g_string_append(writer->out, "}\n");
}

static void write_floating_table(MarkupWriter *writer, const TablePage *page)
{
    const char *environment = page->is_wide ? "table*" : "table";
    const char *places = writer->frame.form == FORM_REPORT ? "" : "[htbp]";
    g_string_append_printf(writer->out, "\\begin{%s}%s\\centering\n", environment, places);
    if (*page->block->text && page->number == 1)
        write_caption(writer, page->block);
    else if (*page->block->text)
        write_continued_caption(writer, page);

    write_cells_and_notes(writer, page);
    g_string_append_printf(writer->out, "\\end{%s}\n", environment);
    count_float(writer, writer->frame.form == FORM_REPORT ? "\\banyanflush\n" : "\\clearpage\n");
}

static void write_table_in_text(MarkupWriter *writer, const TablePage *page)
{
    const Block *block = page->block;
    g_string_append(writer->out, page->is_wide ? "{\\banyanwide\\raggedright\\medskip\n" : "{\\raggedright\\medskip\n");
    if (*block->text)
        markup_put(writer, "\\textbf{", block->text,
                   page->number == 1 ? "}\\par\\nobreak\n" : " (continued)}\\par\\nobreak\n");
    if (block->caption && page->number == 1)
        markup_put(writer, "", block->caption, "\\par\\nobreak\n");

    write_cells_and_notes(writer, page);
    g_string_append(writer->out, page->is_wide ? "\\banyanendwide}\n" : "}\n");
    count_float(writer, "\\banyanflush\n");
}

static void write_table(MarkupWriter *writer, const Block *block)
{
    g_autoptr(GArray) tabulars = table_tabulars(block->table, writer->frame.form != FORM_REPORT);
    for (guint next = 0, number = 1; next < tabulars->len; number++) {
        g_autoptr(GString) text = g_string_new("");
        TablePage page = { .block = block, .tabulars = text, .number = number };

        for (guint lines = 0; next < tabulars->len; next++) {
            const Tabular *tabular = &g_array_index(tabulars, Tabular, next);
            if (lines && lines + tabular->lines > TABLE_PAGE_LINES)
                break;

            lines += tabular->lines + HEADING_LINES;
            page.is_wide |= tabular->width > TABLE_COLUMN_WIDTH;
            g_string_append_printf(text, "\\banyantable{%%\n%s}\n", tabular->latex);
        }

        if (writer->frame.form == FORM_TEXT)
            write_table_in_text(writer, &page);
        else
            write_floating_table(writer, &page);
    }
}

/* ---- other blocks ---- */

/* Begins a list whose margin holds the widest label, unless that leaves too little for the text.  REVTeX indents lists
 * with \leftskip, which \raggedright would reset. */
static void begin_list(MarkupWriter *writer, const GPtrArray *blocks, guint first, guint end)
{
    g_string_append(writer->out, "\\begin{list}{}{\\settowidth\\labelwidth{\\vbox{\\hbox to5.5em{}");
    for (guint i = first; i < end; i += blocks_count_same_label(blocks, i))
        markup_put(writer, "\\hbox{\\textbf{", ((const Block *)blocks->pdata[i])->label, "}}");

    g_string_append(writer->out, "}}%\n\\ifdim\\labelwidth>.35\\linewidth\\labelwidth.35\\linewidth\\fi\n"
                                 "\\labelsep.5em\\leftmargin\\labelwidth\\advance\\leftmargin\\labelsep"
                                 "\\topsep0pt\\itemindent0pt\\itemsep0pt\\parsep0pt}\\rightskip0pt plus1fil\\relax\n");
}

static void write_fields(MarkupWriter *writer, const GPtrArray *blocks, guint first, guint end)
{
    begin_list(writer, blocks, first, end);
    for (guint i = first; i < end; i += blocks_count_same_label(blocks, i)) {
        markup_put(writer, "\\item[\\textbf{", ((const Block *)blocks->pdata[i])->label, "}\\hfill]\n");
        markup_entries(writer, blocks, i, "", "\\smallskip ", "\\par\n");
    }
    g_string_append(writer->out, "\\end{list}\n\n");
}

/* The columns must fit on one page. */
static bool suits_two_columns(char **lines)
{
    enum { MIN_LINES = 16, MAX_LINES = 70, COLUMN_CHARACTERS = 50, MAX_WRAPS = 12 };
    guint wraps = 0;
    for (char **line = lines; *line; line++)
        wraps += layout_width(*line) / COLUMN_CHARACTERS;

    guint count = g_strv_length(lines);
    return count >= MIN_LINES && count <= MAX_LINES && wraps <= MAX_WRAPS;
}

/* The lines are escaped, because a text could end the environment verbatim. */
static void write_lines(MarkupWriter *writer, char *const *lines, guint count)
{
    g_string_append(writer->out, "{\\raggedright\\ttfamily\\footnotesize\\frenchspacing\\parskip0pt\n");
    for (guint i = 0; i < count; i++) {
        if (i > 0 && *lines[i] == '[' && g_ascii_isalpha(*lines[i - 1]))
            g_string_append(writer->out, "\\vskip\\baselineskip\n"); /* before a section of a scenario */

        g_string_append(writer->out, "\\hangindent2em\\mbox{}");
        latex_append(writer->out, lines[i], LATEX_CODE);
        g_string_append(writer->out, "\\par\n");
    }
    g_string_append_c(writer->out, '}');
}

/* Prefers the beginning of a section shortly before the middle. */
static guint first_column_length(char *const *lines, guint count)
{
    for (guint i = count / 2 + 1; i > count * 2 / 5; i--)
        if (*lines[i] == '[')
            return i;
    return count / 2;
}

static void write_code(MarkupWriter *writer, const Block *block)
{
    guint count = g_strv_length(block->lines);
    g_string_append(writer->out, "\\smallskip");
    if (writer->frame.form == FORM_REPORT && suits_two_columns(block->lines)) {
        guint left = first_column_length(block->lines, count);
        g_string_append(writer->out, "\\banyancolumns");
        write_lines(writer, block->lines, left);
        g_string_append(writer->out, "\\banyanendcolumns\\banyancolumns");
        write_lines(writer, block->lines + left, count - left);
        g_string_append(writer->out, "\\banyanendcolumns");
    } else {
        write_lines(writer, block->lines, count);
    }
    g_string_append(writer->out, "\\par\\smallskip\n\n");
}

static void write_image_and_caption(MarkupWriter *writer, const Block *block)
{
    g_string_append_printf(writer->out, "\\banyanfit{\\includegraphics{\\banyandir plots/%s.pdf}}\n", block->name);
    g_autofree char *whole = table_markup(block->text, TABLE_LATEX);
    g_autofree char *caption = latex_figure_caption(block->text, whole);
    g_string_append(writer->out, caption);
    write_label(writer, FLOAT_FIGURE, block->name);
    write_waiting_labels(writer, FLOAT_FIGURE);
    writer->written[FLOAT_FIGURE]++;
}

static bool is_narrow_figure(const GPtrArray *blocks, guint index)
{
    const Block *block = index < blocks->len ? blocks->pdata[index] : NULL;
    return block && block->kind == BLOCK_FIGURE && !block->is_wide;
}

/* Writes the figure at index `first`, and the next one if both are narrow.  Returns their number. */
static guint write_figures(MarkupWriter *writer, const GPtrArray *blocks, guint first)
{
    bool is_narrow = is_narrow_figure(blocks, first);
    bool is_pair = is_narrow && is_narrow_figure(blocks, first + 1);
    const char *environment = is_narrow ? "figure" : "figure*";

    g_string_append_printf(writer->out, "\\begin{%s}\\centering%s\n", environment, is_pair ? "\\banyanpair" : "");
    write_image_and_caption(writer, blocks->pdata[first]);
    if (is_pair) {
        g_string_append(writer->out, "\\banyanbeside\n");
        write_image_and_caption(writer, blocks->pdata[first + 1]);
        g_string_append(writer->out, "\\banyanendpair\n");
    }

    g_string_append_printf(writer->out, "\\end{%s}\n", environment);
    count_float(writer, "\\banyanflush\n");
    return is_pair ? 2 : 1;
}

static void write_section(MarkupWriter *writer, const DocumentSection *section)
{
    take_kept_labels(writer, section, true);
    bool has_number = writer->frame.form == FORM_REPORT && !section->is_folded;
    if (section->title)
        markup_put(writer, has_number ? "\\subsection{" : "\\subsection*{", section->title, "}\n\n");

    markup_blocks(writer, section->blocks, &(BlockWriters){ write_fields, write_code, write_table, write_figures });
    markup_notes(writer, "", section->notes, "\n\n");
}

/* ---- the code that precedes the content; it needs no package but graphicx ---- */

/* Begins a document, unless another one includes this text.  Then \banyanend does nothing.
 *
 * Within a document, LaTeX has already set \@nodocument to \relax.  XeLaTeX and LuaLaTeX, which define \Umathcode, would
 * print wrong letters with 8-bit fonts. */
static const char latex_preamble[] =
    "\\expandafter\\ifx\\csname @nodocument\\endcsname\\relax\\let\\banyanend\\relax\\else\n"
    "\\documentclass[a4paper]{article}\\usepackage[utf8]{inputenc}\\usepackage{graphicx}\n"
    "\\ifdefined\\Umathcode\\else\\IfFileExists{lmodern.sty}{\\usepackage[T1]{fontenc}\\usepackage{lmodern}}{}\\fi\n"
    "\\IfFileExists{float.sty}{\\usepackage{float}\\floatplacement{figure}{H}\\floatplacement{table}{H}}{}\n"
    "\\IfFileExists{caption.sty}{\\usepackage[font=small,labelfont=bf,skip=4pt]{caption}}{}\n"
    "\\renewenvironment{table*}{\\table}{\\endtable}\\renewenvironment{figure*}{\\figure}{\\endfigure}\n"
    "\\setlength\\textwidth{176mm}\\setlength\\oddsidemargin{-8mm}\n"
    "\\setlength\\textheight{257mm}\\setlength\\topmargin{-20mm}\n"
    "\\setlength\\parindent{0pt}\\setlength\\parskip{1ex}\\setlength\\intextsep{8pt}\\frenchspacing\n"
    "\\begin{document}\\def\\banyanend{\\end{document}}\\fi\n";

/* \banyanrule{THICKNESS} and \banyanspan{FIRST-LAST} draw rules as booktabs does.  \banyanrise{HEADING} may extend one
 * line into the row above.  \banyantable{TABULAR} chooses the largest font in which a table fits, and
 * \banyannotes{TEXT} is about as wide as that table.
 *
 * Slides have no floats across two columns.  Some classes, such as llncs, leave almost no gap between columns. */
static const char latex_table_macros[] =
    "\\expandafter\\ifx\\csname table*\\endcsname\\relax\\newenvironment{table*}{\\table}{\\endtable}\\fi\n"
    "\\expandafter\\ifx\\csname figure*\\endcsname\\relax\\newenvironment{figure*}{\\figure}{\\endfigure}\\fi\n"
    "\\def\\banyanrule#1{\\noalign{\\kern.4ex\\hrule height#1\\kern.6ex}}%\n"
    "\\def\\banyanspan#1{\\banyanspanof#1\\relax}%\n"
    "\\def\\banyanspanof#1-#2\\relax{\\ifnum#1>1 \\banyanskip{\\numexpr#1-1\\relax}\\fi\\multispan{\\numexpr#2-#1+1\\relax}%\n"
    "\\kern\\tabcolsep\\leaders\\hrule height.3pt\\hfill\\kern\\tabcolsep\\cr\\noalign{\\kern-.3pt}}%\n"
    "\\def\\banyanskip#1\\fi{\\fi\\multispan{#1}&}%\n"
    "\\def\\banyanrise#1{\\raisebox{0pt}[\\dimexpr\\height-\\normalbaselineskip\\relax]{#1}}%\n"
    "\\def\\banyantable#1{\\sbox0{\\small\\tabcolsep6pt#1}%\n"
    "\\ifdim\\wd0>\\linewidth\\sbox0{\\footnotesize\\tabcolsep4.5pt#1}\\fi\n"
    "\\ifdim\\wd0>\\linewidth\\sbox0{\\footnotesize\\tabcolsep3pt#1}\\fi\n"
    "\\ifdim\\wd0>\\linewidth\\sbox0{\\footnotesize\\tabcolsep2pt#1}\\fi\n"
    "\\ifdim\\wd0>\\linewidth\\sbox0{\\scriptsize\\tabcolsep2pt#1}\\fi\n"
    "\\ifdim\\wd0>\\linewidth\\ifdefined\\resizebox\\sbox0{\\resizebox{\\linewidth}{!}{\\usebox0}}\\fi\\fi\n"
    "\\edef\\banyanwidth{\\the\\wd0}\\noindent\\usebox0\\par\\smallskip}%\n"
    "\\long\\def\\banyannotes#1{\\dimen0=\\banyanwidth\\relax\\ifdim\\dimen0<36em \\dimen0=36em\\relax\\fi\n"
    "\\ifdim\\dimen0>\\linewidth\\dimen0=\\linewidth\\fi\n"
    "\\nobreak\\noindent\\parbox{\\dimen0}{\\footnotesize\\raggedright#1}\\par}%\n";

/* \banyanwide and \banyanendwide enclose a table that must float if the text has two columns.  \banyanflush places the
 * waiting ones. */
static const char latex_text_macros[] =
    "\\par\\let\\banyanwide\\relax\\let\\banyanendwide\\relax\\let\\banyanflush\\relax\n"
    "\\ifinner\\else\\ifdim\\textwidth>1.5\\columnwidth\n"
    "\\def\\banyanwide{\\csname table*\\endcsname}\\def\\banyanendwide{\\csname endtable*\\endcsname}%\n"
    "\\let\\banyanflush\\clearpage\\fi\\fi\n";

/* \banyanfit{GRAPHICS} makes a figure smaller if it does not fit on the page.  \banyanpair A \banyanbeside B \banyanendpair
 * puts two figures side by side if the text is wide enough.  \banyanref{table}{2} is the number of the next table but one;
 * unlike \ref, it needs no second pass.  If the report stands alone, its section becomes the title, and the code between
 * \banyancolumns and \banyanendcolumns takes half of the line. */
static const char latex_report_macros[] =
    "\\def\\banyanfit#1{\\sbox0{#1}\\ifdim\\wd0>\\linewidth\\sbox0{\\resizebox{\\linewidth}{!}{\\usebox0}}\\fi\n"
    "\\ifdim\\dimexpr\\ht0+\\dp0>.7\\textheight\\resizebox*{!}{.7\\textheight}{\\usebox0}\\else\\usebox0\\fi}%\n"
    "\\def\\banyanref#1#2{{\\advance\\value{#1}#2\\relax\\csname the#1\\endcsname}}%\n"
    "\\ifdim\\linewidth>160mm\n"
    "\\def\\banyanpair{\\begin{minipage}[t]{.48\\linewidth}\\centering}\\def\\banyanendpair{\\end{minipage}}%\n"
    "\\def\\banyanbeside{\\banyanendpair\\hfill\\banyanpair}%\n"
    "\\else\\let\\banyanpair\\relax\\let\\banyanendpair\\relax\n"
    "\\def\\banyanbeside{\\end{figure}\\begin{figure}\\centering}\\fi\n"
    "\\let\\banyanflush\\clearpage\\let\\banyancolumns\\relax\\let\\banyanendcolumns\\relax\n"
    "\\ifx\\banyanend\\relax\\else\\ifdefined\\floatplacement\\let\\banyanflush\\relax\\fi\n"
    "\\def\\banyancolumns{\\begin{minipage}[t]{.49\\linewidth}}\\def\\banyanendcolumns{\\end{minipage}\\hfill}%\n"
    "\\widowpenalty10000 \\clubpenalty10000 \\vbadness10000 \\intextsep10pt plus8pt minus4pt\n"
    "\\expandafter\\def\\csname @textbottom\\endcsname{\\vskip0pt plus50pt}%\n"
    "\\let\\subsection\\section\\def\\section#1{{\\LARGE\\bfseries\\raggedright#1\\par\\medskip}}\\fi\n";

static void write_opening(MarkupWriter *writer)
{
    GString *out = writer->out;
    g_string_append_printf(out, "%% Compile this file, or include it with \\input%s.\n%s%s",
                           writer->frame.form == FORM_FLOATS ? "" : "; then it needs \\usepackage{graphicx}",
                           latex_preamble, latex_table_macros);

    if (writer->frame.form == FORM_TEXT) {
        g_string_append(out, latex_text_macros);
        markup_put(writer, "\\begingroup\\sloppy\n\n\\section*{", writer->frame.title, "}\n\n");
    } else if (writer->frame.form == FORM_REPORT) {
        g_string_append(out, latex_report_macros);
        markup_put(writer, LATEX_DEFINE_DIRECTORY "\\begingroup\\sloppy\n\n\\section{", writer->frame.title, "}\n\n");
    }
}

char *document_latex(const Document *document, DocumentFrame frame)
{
    g_autoptr(GPtrArray) tables = g_ptr_array_new();
    g_autoptr(GPtrArray) figures = g_ptr_array_new();
    MarkupWriter writer = {
        .out = g_string_new(""), .style = TABLE_LATEX, .frame = frame, .waiting = { tables, figures }
    };
    for (guint i = 0; i < document->sections->len; i++)
        take_kept_labels(&writer, document->sections->pdata[i], false);
    write_opening(&writer);

    for (guint i = 0; i < document->sections->len; i++)
        if (!document_section_is_empty(document->sections->pdata[i], TABLE_LATEX))
            write_section(&writer, document->sections->pdata[i]);

    /* Without any caption, a reference yields the number of the section. */
    for (FloatKind kind = 0; frame.form != FORM_TEXT && kind < FLOAT_KINDS; kind++)
        write_waiting_labels(&writer, kind);

    if (frame.form != FORM_FLOATS)
        g_string_append(writer.out, "\\par\\endgroup\n");
    return g_string_free(g_string_append(writer.out, "\\banyanend\n"), FALSE);
}
