/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/document/latex_macros.h"

/* Within a document, LaTeX has already set \@nodocument to \relax.  XeLaTeX and LuaLaTeX, which define \Umathcode, would
 * print wrong letters with 8-bit fonts. */
const char latex_preamble[] =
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

/* Slides have no floats across two columns.  Some classes, such as llncs, leave almost no gap between columns. */
const char latex_table_macros[] =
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
    "\\ifdim\\wd0>\\linewidth\\sbox0{\\scriptsize\\tabcolsep2.5pt#1}\\fi\n"
    "\\ifdim\\wd0>\\linewidth\\ifdefined\\resizebox\\sbox0{\\resizebox{\\linewidth}{!}{\\usebox0}}\\fi\\fi\n"
    "\\edef\\banyanwidth{\\the\\wd0}\\noindent\\usebox0\\par\\smallskip}%\n"
    "\\long\\def\\banyannotes#1{\\dimen0=\\banyanwidth\\relax\\ifdim\\dimen0<36em \\dimen0=36em\\relax\\fi\n"
    "\\ifdim\\dimen0>\\linewidth\\dimen0=\\linewidth\\fi\n"
    "\\nobreak\\noindent\\parbox{\\dimen0}{\\footnotesize\\raggedright#1}\\par}%\n";

const char latex_text_macros[] =
    "\\par\\let\\banyanwide\\relax\\let\\banyanendwide\\relax\\let\\banyanflush\\relax\n"
    "\\ifinner\\else\\ifdim\\textwidth>1.5\\columnwidth\n"
    "\\def\\banyanwide{\\csname table*\\endcsname}\\def\\banyanendwide{\\csname endtable*\\endcsname}%\n"
    "\\let\\banyanflush\\clearpage\\fi\\fi\n";

const char latex_report_macros[] =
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
