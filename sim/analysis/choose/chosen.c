/* SPDX-License-Identifier: GPL-3.0-or-later */
/* chosen.ini, and the results from which `banyan plot` draws the front. */
#include <errno.h>
#include <glib/gstdio.h>
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "experiment/numbering.h"
#include "analysis/choose/choice.h"
#include "report/export.h"

#define RESULTS "results.db"

enum { POINTS_IN_ONE_COLUMN = 6 }; /* more names need a larger figure */

static bool has(const char *directory, const char *name)
{
    g_autofree char *path = g_build_filename(directory, name, NULL);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

bool chosen_may_replace(const Experiment *experiment, const Question *question, GError **error)
{
    const char *directory = experiment->directory;
    g_autofree char *chosen = g_build_filename(directory, CHOICE_FILE, NULL);
    GStatBuf asked, written;
    if (!g_stat(question->written->path, &asked) && !g_stat(chosen, &written) && asked.st_dev == written.st_dev &&
        asked.st_ino == written.st_ino)
        return error_set(error, SIM_ERROR_RESULT,
                         "%s is the question, and the answer would replace it; choose another "
                         "directory with -o",
                         chosen);
    if (experiment->fresh || has(directory, CHOICE_SEARCH "/" RESULTS))
        return true;
    if (!has(directory, RESULTS) && !has(directory, CHOICE_FILE))
        return true;
    return error_set(error, SIM_ERROR_RESULT,
                     "%s has results that are not from choose; use --fresh to delete them, or "
                     "-o DIR to keep both",
                     directory);
}

static void write_front(GString *text, const Choice *choice)
{
    bool timed = strcmp(choice->metric, CHOICE_LATENCY) == 0;
    g_string_append_printf(text, "\n[plot front]\nx = %s\ny = %s\n", timed ? CHOICE_COST : choice->metric,
                           CHOICE_LATENCY);
    if (timed || strcmp(choice->metric, CHOICE_COST) == 0)
        g_string_append(text, "x-scale = log\n");
    if (choice->meeting > POINTS_IN_ONE_COLUMN)
        g_string_append(text, "size = 170 x 110 mm\n");
    double limit_ms = limit_of(&choice->limit, CHOICE_LATENCY);
    g_autofree char *rounded = digits_format("%.2e", limit_ms), *limit = format_number(g_ascii_strtod(rounded, NULL));
    if (limit_ms > 0)
        g_string_append_printf(text, "marks = auto, physical limit %s ms\n", limit);
}

/* Returns the text of chosen.ini.  Free it. */
static char *chosen_text(const Choice *choice)
{
    const Question *question = choice->question;
    GString *text = g_string_new("# The settings that `banyan choose` has found to meet the goal, the best first.\n");
    sections_write(text, question->common, question->base);
    for (const Standing *one = choice->standings; one < choice->standings + choice->meeting; one++) {
        g_string_append_printf(text, "\n[variant %s]\n", one->contender->name);
        sections_write_keys(text, one->setup->keys, question->written);
    }
    write_front(text, choice);
    return g_string_free(text, FALSE);
}

static bool store_runs(const Choice *choice, const Plan *plan, const char *directory, GError **error)
{
    g_autoptr(Store) store = store_open(directory, plan, NULL, true, error);
    if (!store)
        return false;
    for (uint64_t run = 0; run < (uint64_t)choice->meeting * choice->confirming; run++) {
        RunKey key = numbering_key(plan, run);
        const Measured *measured = choice->standings[run % choice->meeting].runs->pdata[run / choice->meeting];
        if (!store_put(store, &key, measured->trial.result, error))
            return false;
    }
    return store_commit(store, error);
}

static bool remove_earlier(const char *directory, GError **error)
{
    static const char *const names[] = {
        CHOICE_FILE, RESULTS, "summary.csv", "summary.json", "runs.csv", "quantiles.csv",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autofree char *path = g_build_filename(directory, names[i], NULL);
        if (g_unlink(path) != 0 && errno != ENOENT)
            return error_set(error, SIM_ERROR_FILE, "cannot remove %s: %s", path, g_strerror(errno));
    }
    return true;
}

bool chosen_store(const Choice *choice, const char *directory, GError **error)
{
    if (!choice->meeting)
        return !has(directory, CHOICE_SEARCH "/" RESULTS) || remove_earlier(directory, error);
    g_autofree char *path = g_build_filename(directory, CHOICE_FILE, NULL), *text = chosen_text(choice);
    g_autoptr(GError) why = NULL;
    if (!g_file_set_contents(path, text, -1, &why))
        return error_set(error, SIM_ERROR_FILE, "%s", why->message);
    g_autoptr(Plan) plan = plan_parse(text, strlen(text), path, NULL, error);
    if (plan)
        plan->precision = NAN;
    if (!plan || !store_runs(choice, plan, directory, error))
        return false;
    g_autoptr(Samples) samples = samples_read(directory, SAMPLES_ALL, error);
    g_autoptr(GArray) verdicts = samples ? expectation_judge(plan, samples) : NULL;
    return samples && export_write(samples, directory, verdicts, error);
}
