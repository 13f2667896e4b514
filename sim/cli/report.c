/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `report`: writes results as one page. */
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/files.h"
#include "cli/source.h"
#include "core/file_write.h"
#include "core/path.h"
#include "experiment/outputs.h"
#include "web/page/page.h"

static char *file, *format, *results;

static const GOptionEntry options[] = {
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &file,
      "file to write (default: report.html next to the results)", "FILE" },
    { "format", 0, 0, G_OPTION_ARG_STRING, &format,
      "html, md or markdown, tex or latex (default: from the extension of FILE, otherwise html)",
      "FORMAT" },
    { "results", 0, 0, G_OPTION_ARG_FILENAME, &results,
      "with a scenario: use the results in this directory, and simulate nothing", "DIR" },
    SOURCE_OPTIONS,
    { 0 }
};

static const char *const endings[] = { [TABLE_HTML] = "html", [TABLE_MARKDOWN] = "md", [TABLE_LATEX] = "tex" };

/* Leaves *style unchanged if the word names no format. */
static bool read_format(const char *word, TableStyle *style)
{
    static const char *const names[] = { [TABLE_HTML] = "html", [TABLE_MARKDOWN] = "markdown", [TABLE_LATEX] = "latex" };
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        if (g_str_equal(word, names[i]) || g_str_equal(word, endings[i])) {
            *style = (TableStyle)i;
            return true;
        }
    }
    return false;
}

/* False for a device or a descriptor, whose directory belongs to the system. */
static bool has_room_for_figures(const char *path)
{
    struct stat about;
    if (lstat(path, &about) == 0 && (S_ISCHR(about.st_mode) || S_ISBLK(about.st_mode)))
        return false;

    g_autofree char *directory = g_path_get_dirname(path);
    return !path_is_same_file(directory, "/dev") && !path_is_same_file(directory, "/proc/self/fd");
}

/* The runs create the directory of their results, and those above it. */
static bool check_file(const ResultsSource *source, GError **error)
{
    if (!file) return true;
    if (g_file_test(file, G_FILE_TEST_IS_DIR) && !g_file_test(file, G_FILE_TEST_IS_SYMLINK))
        return error_set(error, SIM_ERROR_FILE, "%s is a directory; name a file", file);

    g_autofree char *directory = g_path_get_dirname(file);
    g_autofree char *needed = path_absolute(directory, NULL), *created = path_absolute(source->results, NULL);
    bool is_created = g_str_has_prefix(created, needed) && strcspn(created + strlen(needed), "/") == 0;
    if (!is_created && !g_file_test(directory, G_FILE_TEST_IS_DIR))
        return error_set(error, SIM_ERROR_FILE, "%s: the directory %s does not exist; create it", file, directory);
    return file_is_stream(file) || files_check_output(directory, error);
}

static bool run(char **arguments, GError **error)
{
    const char *dot = file ? strrchr(file, '.') : NULL, *ending = format ? format : dot ? dot + 1 : "";
    TableStyle chosen = TABLE_HTML;
    bool is_known = read_format(ending, &chosen);
    if (format && !is_known)
        return error_set(error, SIM_ERROR_UNKNOWN, "--format: unknown format '%s'; use html, md or tex", format);
    if (file && chosen != TABLE_HTML && !has_room_for_figures(file))
        return error_set(error, SIM_ERROR_FILE, "%s is a device or descriptor, but the format %s needs its figures "
                         "next to it; name a regular file or a named pipe, or use --format html", file, endings[chosen]);

    g_autofree char *output = file ? g_path_get_dirname(file) : NULL;
    SourceOrder wanted = { "report", PURPOSE_DRAW, arguments, results, .output = output, .check = check_file };
    g_auto(ResultsSource) source = { 0 };
    if (!source_find(&source, &wanted, error) || (!source.plan && !check_file(&source, error)))
        return false;

    g_autofree char *name = g_strdup_printf("report.%s", endings[chosen]);
    g_autofree char *beside = file ? g_path_get_dirname(file)
                              : g_file_test(source.results, G_FILE_TEST_IS_DIR) ? g_strdup(source.results)
                                                                                : g_path_get_dirname(source.results);
    PageOrder order = { source.results, source.text, beside, chosen, .progress = isatty(STDERR_FILENO),
                        .without = source.without };
    g_autofree char *text = page_report(&order, error);
    if (!text) return false;
    g_autofree char *path = file ? g_strdup(file) : g_build_filename(beside, name, NULL);
    bool written = file ? output_write_named(file, text, error)
                        : output_write(beside, name, OUTPUT_TEXT, text, -1, error);
    if (!written || file_is_stream(path)) return written;

    if (!format && dot && !strchr(dot, '/') && !is_known)
        g_printerr("note: %s contains HTML; for a PDF, print it from a browser, or use --format tex\n", path);
    puts(path);
    return true;
}

const Command command_report = {
    .name = "report",
    .task = TASK_PRESENT,
    .example = "first.ini -o report.html",
    .usage = "SCENARIO...|RESULTS [-o FILE] [--format html|md|tex]",
    .summary = "write a self-contained report: results, plots, replay, commands to reproduce it",
    .details =
        "With a SCENARIO, missing runs are simulated first, and the report has the file's current labels, colours and "
        "[plot] sections. " FILES_HELP " RESULTS is the directory that 'banyan run' wrote, or its results.db.\n\n"
        "The HTML page is a single file and makes no network requests, so you can send, print and archive it. Use the "
        "slider or the arrow keys to choose the variant or sweep point that its replay shows. The first comment of the "
        "scenario appears as a question at the top.\n\n"
        "The formats md and tex are for the appendix of a paper. Their figures are written into plots/ next to the "
        "report. Compile report.tex with pdflatex or xelatex, or load it with \\input. For Word, convert report.md with pandoc.",
    .options = options, .least = 1, .most = -1, .run = run,
};
