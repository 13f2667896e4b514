/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws figures with gnuplot and puts them in a directory.
 *
 * gnuplot runs in a temporary directory with the scripts that are built into this program, so it never executes a
 * script from a directory of results.  Complete images are then moved to the directory of the figures; they replace
 * symbolic links and do not follow them.
 */
#pragma once
#include "figure/plot_sheet.h"

/* The files that the Makefile builds into the program: the gnuplot scripts and the files for the report page.  The last
 * entry has the name NULL. */
typedef struct { const char *name, *text; } PlotScript;
extern const PlotScript plot_scripts[];

/* The text of the file `name`, which must be one of plot_scripts. */
const char *plot_script_text(const char *name);

/* True if gnuplot is installed.  Otherwise returns false and sets *error, which explains how to install it. */
bool plot_gnuplot_ready(GError **error);

/* Draws an image in `directory`, which is created if necessary, and adds its path to `drawn` (an array of char *).
 * `style` is a file that replaces plots/style.gp, or NULL. `format` is "svg", "pdf", "png" or "tex"; "tex" makes two
 * files: NAME-tex.tex and NAME-tex.pdf.  The input files of gnuplot are kept in the subdirectory data/. On failure,
 * returns false and sets *error (SIM_ERROR_MACHINE if gnuplot is missing or fails, else SIM_ERROR_FILE). */
bool plot_gnuplot_draw(const PlotSheet *sheet, const char *directory, const char *style, const char *name,
                       const char *format, GPtrArray *drawn, GError **error);

/* Returns the file name of such an image.  Free it. */
char *plot_gnuplot_image(const char *name, const char *format);

/* Draws the image `file`; its extension determines the format.  Keeps no input files of gnuplot. */
bool plot_gnuplot_save(const PlotSheet *sheet, const char *file, GError **error);
