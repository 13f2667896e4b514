/* SPDX-License-Identifier: GPL-3.0-or-later */
/* chosen.ini, and the results from which `banyan plot` draws the front. */
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "core/path.h"
#include "experiment/database/database.h"
#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "experiment/update/update.h"
#include "figure/view/front.h"
#include "analysis/choose/choice.h"
#include "report/export.h"

#define RESULTS "results.db"

enum { POINTS_IN_ONE_COLUMN = 6 }; /* more names need a larger figure */

static bool has(const char *directory, const char *name)
{
    g_autofree char *path = g_build_filename(directory, name, NULL);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

/* An answer is stored as the results of chosen.ini.  Another command may have replaced them since the search. */
static bool is_answer(sqlite3 *db, const char *directory)
{
    g_autofree char *chosen = g_build_filename(directory, CHOICE_FILE, NULL);
    return has(directory, CHOICE_SEARCH "/" RESULTS) && update_may_be_of_file(db, chosen);
}

/* True if the results in `directory` come from the file of this question.  For an answer, its search names that file. */
static bool is_of_question(const char *directory, const Question *question)
{
    g_autofree char *search = g_build_filename(directory, CHOICE_SEARCH, NULL);
    g_autoptr(sqlite3) db = database_read(directory, NULL);
    g_autoptr(sqlite3) of_search = db && is_answer(db, directory) ? database_read(search, NULL) : NULL;
    return db && update_is_of_file(of_search ? of_search : db, question->written->path);
}

/* Returns what makes the content of `directory` too precious to move unasked, or NULL. */
static const char *foreign_content(const char *directory)
{
    static const char of_others[] = "results that are not from choose";
    if (!has(directory, CHOICE_SEARCH "/" RESULTS))
        return has(directory, RESULTS) || has(directory, CHOICE_FILE) ? of_others : NULL;

    g_autoptr(sqlite3) db = database_read(directory, NULL);
    if (db && !is_answer(db, directory))
        return of_others;
    return db && !meta_is_of_this_version(db) ? "the results of another version" : NULL;
}

bool chosen_may_replace(const Experiment *experiment, const Question *question, GError **error)
{
    const char *directory = experiment->directory;
    g_autofree char *chosen = g_build_filename(directory, CHOICE_FILE, NULL);
    if (path_is_same_file(question->written->path, chosen))
        return error_set(error, SIM_ERROR_RESULT,
                         "%s is the question, and the answer would replace it; choose another "
                         "directory with -o",
                         chosen);

    const char *foreign = experiment->fresh || experiment->update ? NULL : foreign_content(directory);
    return !foreign || error_set(error, SIM_ERROR_RESULT,
                                 "%s has %s\n"
                                 "  to move them to earlier/ and search, add --update\n"
                                 "  to keep both in place, use -o with another directory",
                                 directory, foreign);
}

/* Leaves no answer in the directory.  It moves to earlier/ with its results, unless `deletes` is set. */
static bool remove_answer(const char *directory, bool deletes, GError **error)
{
    const char *scenario = has(directory, CHOICE_FILE) ? CHOICE_FILE : NULL;
    return (!has(directory, RESULTS) || store_remove(directory, scenario, deletes, error)) &&
           output_remove(directory, CHOICE_FILE, OUTPUT_TEXT, error);
}

bool chosen_begin_afresh(const Experiment *experiment, const Question *question, GError **error)
{
    return remove_answer(experiment->directory, is_of_question(experiment->directory, question), error);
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

    double limit_ms = choice_limit(choice, CHOICE_LATENCY);
    g_autofree char *rounded = digits_format("%.2e", limit_ms), *limit = format_number(g_ascii_strtod(rounded, NULL));
    if (limit_ms > 0)
        g_string_append_printf(text, "marks = auto, physical limit %s ms\n", limit);
}

/* Returns the text of chosen.ini.  Free it. */
static char *chosen_text(const Choice *choice, Relocation *relocation)
{
    const Question *question = choice->question;
    GString *text = g_string_new("# The settings that `banyan choose` has found to meet the goal, the best first.\n");
    relocation->plan = question->base;
    sections_write(text, question->common, relocation);

    relocation->plan = question->written;
    for (const Standing *one = choice->standings; one < choice->standings + choice->meeting; one++) {
        g_string_append_printf(text, "\n[variant %s]\n", one->contender->name);
        sections_write_keys(text, one->setup->keys, relocation);
    }
    write_front(text, choice);
    return g_string_free(text, FALSE);
}

static bool store_runs(const Choice *choice, const Plan *plan, const char *directory, GError **error)
{
    StoreOptions options = { .update = true }; /* chosen_may_replace() has agreed */
    g_autoptr(Store) store = store_open(directory, plan, &options, error);
    if (!store)
        return false;

    for (uint64_t run = 0; run < (uint64_t)choice->meeting * choice->confirming; run++) {
        RunKey key = numbering_key(plan, run);
        const MeasuredRun *measured = choice->standings[run % choice->meeting].runs->pdata[run / choice->meeting];
        if (!store_put(store, &key, measured->trial.result, error))
            return false;
    }
    return store_commit(store, error);
}

static bool write_answer(const Choice *choice, const char *directory, const char *text, GError **error)
{
    g_autofree char *path = g_build_filename(directory, CHOICE_FILE, NULL);
    if (!output_write(directory, CHOICE_FILE, OUTPUT_TEXT, text, -1, error))
        return false;

    g_autoptr(Plan) plan = plan_parse(text, strlen(text), path, NULL, error);
    if (plan)
        plan->precision = NAN;
    if (!plan || !store_runs(choice, plan, directory, error))
        return false;
    if (!store_set_meta(directory, FRONT_WINNER, choice->standings[0].contender->name, error))
        return false;

    g_autoptr(Samples) samples = samples_read(directory, SAMPLES_ALL, error);
    g_autoptr(Goals) goals = samples ? export_finish(plan, samples, directory, error) : NULL;
    return goals != NULL;
}

static bool has_other_answer(const char *directory, const char *text)
{
    g_autofree char *path = g_build_filename(directory, CHOICE_FILE, NULL), *earlier = NULL;
    return g_file_test(path, G_FILE_TEST_IS_REGULAR) && g_file_get_contents(path, &earlier, NULL, NULL) &&
           !g_str_equal(earlier, text);
}

static bool replace_answer(const Choice *choice, const char *directory, GError **error)
{
    if (!choice->meeting)
        return !has(directory, CHOICE_SEARCH "/" RESULTS) || remove_answer(directory, false, error);

    Relocation relocation = { .directory = directory };
    g_autofree char *text = chosen_text(choice, &relocation);
    g_autoptr(GError) cause = relocation.error;
    if (cause)
        return error_set(error, g_error_matches(cause, SIM_ERROR, SIM_ERROR_DISK) ? SIM_ERROR_DISK : SIM_ERROR_FILE,
                         "%s", cause->message);

    if (has_other_answer(directory, text) && !remove_answer(directory, false, error))
        return false;
    return write_answer(choice, directory, text, error);
}

bool chosen_store(const Choice *choice, const Experiment *experiment, GError **error)
{
    if (!replace_answer(choice, experiment->directory, error))
        return false;

    /* Until now, the directory has had the answer to an earlier question, which may be in another file. */
    g_autofree char *search = g_build_filename(experiment->directory, CHOICE_SEARCH, NULL);
    return !has(search, RESULTS) || store_set_meta(search, "path", choice->question->written->path, error);
}
