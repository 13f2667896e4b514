/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "analysis/sensitivity/sensitivity_picture.h"
#include "cli/files.h"
#include "cli/print.h"
#include "cli/source.h"
#include "experiment/outputs.h"
#include "figure/plot.h"
#include "report/format/table.h"
#include "report/stored/plugins.h"

static char *directory, *format, *style, *results;
static char **metric_lists;
static int columns;
static gboolean animate;

static const GOptionEntry options[] = {
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &directory,
      "directory for the figures (default: plots/ next to the results)", "DIR" },
    { "format", 0, 0, G_OPTION_ARG_STRING, &format,
      "svg (default), pdf, png or tex (also latex); separate several with commas", "FORMAT" },
    { "metric", 0, 0, G_OPTION_ARG_STRING_ARRAY, &metric_lists,
      "draw only this metric, as metric-NAME.svg, or `all`; may be repeated, or list several with commas", "NAME" },
    { "style", 0, 0, G_OPTION_ARG_FILENAME, &style, "gnuplot commands that replace the built-in style.gp", "FILE" },
    { "animate", 0, 0, G_OPTION_ARG_NONE, &animate,
      "draw only an animation of one publication, as film.gif; with --format svg or png, its frames", NULL },
    { "columns", 0, 0, G_OPTION_ARG_INT, &columns,
      "width of the figures: 1 or 2 columns of a paper (default: chosen for each figure)", "N" },
    { "results", 0, 0, G_OPTION_ARG_FILENAME, &results,
      "with a scenario: use the results in this directory, and simulate nothing", "DIR" },
    SOURCE_OPTIONS,
    { 0 }
};

static void note_image_as_directory(GPtrArray *advice)
{
    static const char *const endings[] = { ".svg", ".pdf", ".png", ".tex", NULL };
    const char *dot = directory ? strrchr(directory, '.') : NULL;
    g_autofree char *ending = g_ascii_strdown(dot ? dot : "", -1);
    if (g_strv_contains(endings, ending))
        g_ptr_array_add(advice, g_strdup_printf("-o names a directory, so the figures are in %s/; --format %s chooses "
                                                "the format, and --metric NAME draws a single figure",
                                                directory, ending + 1));
}

typedef enum { GROUP_OWN, GROUP_MAIN, GROUP_LISTED, GROUP_UNLISTED } FigureGroup;

static FigureGroup group_of(const PlotEntry *entry)
{
    if (!entry->is_default)
        return GROUP_OWN;
    if (entry->rank == PLOT_MAIN)
        return GROUP_MAIN;
    return entry->unlisted ? GROUP_UNLISTED : GROUP_LISTED;
}

/* Adds a line for each figure of a group, which says what it shows. */
static void describe_figures(Document *document, const GArray *entries, FigureGroup group)
{
    FOR_ITEMS (const PlotEntry, entry, entries) {
        if (group_of(entry) != group)
            continue;

        g_autofree char *file = g_path_get_basename(entry->path);
        document_field(document, file, "%s%s", entry->rank == PLOT_MAIN ? "the main figure: " : "", entry->topic);
    }
}

static bool has_all_figures(GPtrArray *paths, const GArray *entries)
{
    for (guint i = 0; i < entries->len; i++)
        if (!g_ptr_array_find_with_equal_func(paths, g_array_index(entries, PlotEntry, i).path, g_str_equal, NULL))
            return false;
    return true;
}

static bool has_table(const GArray *entries)
{
    for (guint i = 0; i < entries->len; i++)
        if (g_array_index(entries, PlotEntry, i).has_table)
            return true;
    return false;
}

static void add_next_commands(Document *document, const ResultsSource *drawn)
{
    g_autofree char *arguments = source_arguments(drawn);
    g_autofree char *plugins = plugin_options_here(NULL);
    g_autofree char *source = g_strconcat(arguments, plugins, NULL);
    if (!metric_lists)
        document_command(document, "draw any other metric", "banyan plot %s --metric NAME", source);
    if (!metric_lists && !format)
        document_command(document, "draw the figures as PDF", "banyan plot %s --format pdf", source);
    document_command(document, "set a title, labels and ranges", "banyan explain plot");
}

/* A pipe gets only the paths of the listed figures, for scripts.  If there are more, the list goes to standard error. */
static void print_figures(const GArray *entries, GPtrArray *paths, const ResultsSource *source)
{
    bool is_for_reader = isatty(STDOUT_FILENO) && !animate;
    for (guint i = 0; !is_for_reader && i < paths->len; i++)
        puts(paths->pdata[i]);
    fflush(stdout);
    if (!entries->len || outputs_are_temporary())
        return;

    g_autoptr(Document) document = document_new();
    g_autofree char *place = g_path_get_dirname(g_array_index(entries, PlotEntry, 0).path);
    document_title(document, "Figures in %s", place);
    for (FigureGroup group = GROUP_OWN; group <= GROUP_UNLISTED; group++)
        describe_figures(document, entries, group);
    document_closing(document, "Each has its caption in NAME.caption.md, and the whole set-up is in setup.md.");
    if (has_table(entries))
        document_closing(document, "The main table is in summary.table.tex and summary.table.md.");

    g_autofree char *goals = g_build_filename(place, "goals.table.md", NULL);
    if (g_file_test(goals, G_FILE_TEST_EXISTS))
        document_closing(document, "The table of goals is in goals.table.tex and goals.table.md.");

    if (is_for_reader) {
        add_next_commands(document, source);
        print_screen(document);
    } else if (!has_all_figures(paths, entries)) {
        g_autofree char *text = document_terminal(document, SCREEN_WIDTH, false);
        fputs(text, stderr);
    }
}

static bool run(char **arguments, GError **error)
{
    if (columns < 0 || columns > 2)
        return error_set(error, SIM_ERROR_RANGE, "--columns: %d is out of range; use 1 or 2", columns);
    if (animate && metric_lists)
        return error_set(error, SIM_ERROR_SYNTAX, "--animate draws no metric; use either --animate or --metric");

    PlotOrder given = { .directory = directory, .format = format, .style = style, .animate = animate };
    SourceOrder wanted = { "plot", PURPOSE_DRAW, arguments, results, .output = directory, .metrics = metric_lists };
    g_auto(ResultsSource) source = { 0 };
    if (!plot_check_order(&given, error) || (directory && !files_check_output(directory, error)) ||
        !source_find(&source, &wanted, error))
        return false;

    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) advice = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GArray) entries = g_array_new(FALSE, FALSE, sizeof(PlotEntry));
    PlotOrder order = { .results = source.results, .scenario = source.text, .without = source.without,
                        .directory = directory, .format = format, .style = style, .animate = animate,
                        .columns = (unsigned)columns, .advice = advice, .entries = entries,
                        .only_metrics = metric_lists, .add_figures = plot_choice_sensitivity };
    order.all_defaults = !outputs_are_temporary();      /* Python programs unpack the list of the figures */
    order.flags_by_name = outputs_are_temporary();
    bool done = plot_results(&order, drawn, error);

    print_figures(entries, drawn, &source);
    if (entries->len)
        note_image_as_directory(advice);
    for (guint i = 0; i < advice->len; i++) {
        g_autofree char *clean = table_clean(advice->pdata[i]);
        g_printerr("note: %s\n", clean);
    }
    if (done && !drawn->len)
        fputs("banyan: plot: no default figure fits these results; add a [plot NAME] section to the scenario\n",
              stderr);
    return done;
}

const Command command_plot = {
    .name = "plot",
    .task = TASK_PRESENT,
    .leads = true,
    .synonyms = "draw",
    .option_hint = "Set the title, labels and ranges of a figure in a [plot NAME] section of the scenario; see "
                   "'banyan explain plot'.",
    .example = "first.ini --format pdf",
    .usage = "SCENARIO...|RESULTS [--metric NAME] [-o DIR] [--format svg|pdf|png|tex] [--columns 1|2] "
             "[--style FILE] [--animate]",
    .summary = "draw the figures of a scenario",
    .details =
        "With a SCENARIO, missing runs are simulated first, and the figures have the file's current labels, colours "
        "and [plot] sections. " FILES_HELP " RESULTS is the directory that 'banyan run' wrote, or its results.db.\n\n"
        "On a terminal, the command says what each figure shows: first those of the [plot] sections, then the main "
        "figure. If a failure begins in "
        "mid-stream and nothing is swept, the main figure shows its effect over time; otherwise it is 'summary'. "
        "A pipe gets only the paths of the most important figures. --metric NAME "
        "draws the same as a [plot] section with 'y = NAME'; 'banyan run --all' shows the names.\n\n"
        "A [plot NAME] section of the scenario describes a figure. Its key `x` can have these values:\n"
        "  KEY                 a key of the sweep: curves, or rows if its values are names\n"
        "  KEY, KEY            two keys of the sweep: a heat map with a value in each cell\n"
        "  variant             a row per variant\n"
        "  section             a row per section with this metric, such as a queue or a consumer\n"
        "  difference          a row per sweep point: the difference from the first variant\n"
        "  depth               the delivery ratio versus the hops from the source\n"
        "  time                a metric over time, with the failures marked\n"
        "                      y = interruption_ms: who misses the stream, and who gets it late\n"
        "  METRIC              y versus another metric, such as benefit versus cost\n"
        "  cdf(latency)        a distribution; also ccdf, histogram, box or rank, and other quantities\n"
        "  cdf(runs(METRIC))   the distribution of a metric over the runs; also ccdf, histogram, box or rank\n"
        "  overlay             nodes and links, and which nodes one publication reached\n"
        "  sequence            the messages between nodes or processes around the first failure\n"
        "y is the metric that is drawn, a list of metrics, or bars(METRIC). misses(METRIC) is 100 % minus a share. "
        "`marks` adds lines, as in 'marks = auto, "
        "goal 400 ms'. `curves` and `panels` take 'variant', 'sets' or a key of the sweep, and `at` fixes the other "
        "keys, as in 'at = 20 %'. 'banyan explain plot' lists the keys for labels, ranges and size. The figure "
        "'summary' shows delivery ratio, latency and cost; [plot summary] edits it. The latency CDF and other "
        "default figures are drawn too. [plot NAME] replaces the default figure of that name; the others are still "
        "written.\n\n"
        "The caption of a figure is in NAME.caption.md and NAME.caption.tex. It begins with the comment above "
        "[plot NAME]. The whole set-up is in setup.md and setup.tex, with the comments above [variant NAME]. "
        "The main table of 'banyan run' is in summary.table.md and summary.table.tex, and its table of goals in "
        "goals.table.md and goals.table.tex.\n\n"
        "The directory data/ next to the figures contains their data and scripts. To redraw a figure after a change:\n"
        "  gnuplot -c sweep.gp NAME.tsv NAME.pdf\n"
        "A tex figure has two files: NAME-tex.tex, which you load with \\input, and NAME-tex.pdf.",
    .options = options, .least = 1, .most = -1, .run = run,
};
