/* SPDX-License-Identifier: GPL-3.0-or-later */
/* chosen.ini, and the results from which `banyan plot` draws the front. */
#include <errno.h>
#include <glib/gstdio.h>
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "core/file_write.h"
#include "experiment/database/database.h"
#include "experiment/database/additions.h"
#include "experiment/drawing_lock.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "figure/view/front.h"
#include "analysis/choose/choice.h"
#include "report/export.h"

#define RESULTS "results.db"
#define META_CHOSEN "chosen" /* the text of chosen.ini as it was written */

static const char *const result_files[] = { RESULTS, RESULTS "-wal", RESULTS "-shm" };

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
    StoreOptions options = { .fresh = true, .keeps_outputs = true }; /* see clear_earlier() */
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

/* ---- the earlier answer ---- */

typedef struct {
    char *text; /* of chosen.ini as `choose` wrote it; NULL: unknown */
    bool has_results;
    bool added_runs;    /* the results have runs that are not from `choose` */
    bool has_additions; /* they have tables or columns of the user */
} EarlierAnswer;

/* True unless the results have exactly as many runs as the chosen.ini in `text` specifies. */
static bool has_added_runs(sqlite3 *db, const char *text)
{
    g_autoptr(Faults) faults = faults_new("");
    g_autoptr(Ini) file = ini_parse(text, strlen(text), faults);
    const Entry *replications = file ? ini_entry(file, "scenario", NULL, "replications") : NULL;
    if (!replications)
        return true;

    gint64 written = 0;
    for (guint i = 0; i < file->sections->len; i++)
        if (strcmp(((const Section *)file->sections->pdata[i])->kind, "variant") == 0)
            written += g_ascii_strtoll(replications->value, NULL, 10);

    g_autoptr(sqlite3_stmt) row = sql_prepare(db, "SELECT count(*) FROM run");
    return !sql_next(row) || sqlite3_column_int64(row, 0) != written;
}

static EarlierAnswer earlier_answer(const char *directory)
{
    EarlierAnswer earlier = { .added_runs = has(directory, RESULTS) };
    g_autoptr(sqlite3) db = database_read(directory, NULL);
    earlier.has_additions = db && additions_exist(db);
    earlier.has_results = db != NULL;
    g_autofree char *winner = db ? database_meta(db, FRONT_WINNER) : NULL;
    if (winner && *winner) {
        g_autofree char *text = database_meta(db, META_CHOSEN); /* 0.5.0 did not store it */
        earlier.text = text && *text ? g_steal_pointer(&text) : database_meta(db, "scenario");
        earlier.added_runs = !earlier.text || has_added_runs(db, earlier.text);
    }

    return earlier;
}

/* Returns the first path DIRECTORY/kept-NUMBER that does not exist.  Free it. */
static char *unused_path(const char *directory)
{
    for (unsigned number = 1;; number++) {
        g_autofree char *name = g_strdup_printf("kept-%u", number);
        if (!has(directory, name))
            return g_build_filename(directory, name, NULL);
    }
}

/* Moves a file, if it exists, to `target`.  Without a target, removes it. */
static bool clear_file(const char *directory, const char *name, const char *target, GError **error)
{
    g_autofree char *path = g_build_filename(directory, name, NULL);
    if (!has(directory, name) || (target ? g_rename(path, target) : g_unlink(path)) == 0)
        return true;
    return error_set(error, file_error_code(errno), "cannot %s %s: %s", target ? "move" : "remove", path,
                     g_strerror(errno));
}

static bool clear_results(const char *directory, bool keep, GPtrArray *notes, GError **error)
{
    g_autofree char *kept = keep ? unused_path(directory) : NULL;
    if (kept && g_mkdir(kept, 0777) != 0)
        return error_set(error, file_error_code(errno), "cannot create %s: %s", kept, g_strerror(errno));
    if (kept) {
        g_autofree char *note = g_strconcat("the results with the runs that you added are kept in ", kept, NULL);
        g_ptr_array_add(notes, error_text(note));
    }
    if (kept && !outputs_clear(directory, kept, error))
        return false;

    for (size_t i = 0; i < G_N_ELEMENTS(result_files); i++) {
        g_autofree char *target = kept ? g_build_filename(kept, result_files[i], NULL) : NULL;
        if (!clear_file(directory, result_files[i], target, error))
            return false;
    }
    return true;
}

/* `text` is the new chosen.ini, or NULL.  Figures stay only if they show the same answer. */
static bool clear_earlier(const Experiment *experiment, const char *text, GPtrArray *notes, GError **error)
{
    const char *directory = experiment->directory;
    EarlierAnswer earlier = earlier_answer(directory);
    g_autofree char *written = earlier.text;

    g_auto(DrawingLock) lock = DRAWING_LOCK_NONE;
    if (!drawing_lock_exclude(&lock, directory, error))
        return false;

    /* Otherwise store_open() replaces the results, and checks that they are not in use. */
    bool keep = (earlier.added_runs && !experiment->fresh) || (earlier.has_additions && !text);
    if ((keep || !text) && !clear_results(directory, keep, notes, error))
        return false;

    bool outdated = earlier.has_results && (earlier.added_runs || experiment->fresh || g_strcmp0(written, text) != 0);
    if (outdated && !outputs_clear(directory, NULL, error))
        return false;
    return text || output_remove(directory, CHOICE_FILE, OUTPUT_TEXT, error);
}

/* ---- the new answer ---- */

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
    if (!store_set_meta(directory, META_CHOSEN, text, error) ||
        !store_set_meta(directory, FRONT_WINNER, choice->standings[0].contender->name, error))
        return false;

    g_autoptr(Samples) samples = samples_read(directory, SAMPLES_ALL, error);
    g_autoptr(GArray) verdicts = samples ? export_finish(plan, samples, directory, error) : NULL;
    return verdicts != NULL;
}

bool chosen_store(const Choice *choice, const Experiment *experiment, GPtrArray *notes, GError **error)
{
    const char *directory = experiment->directory;
    if (!choice->meeting)
        return !has(directory, CHOICE_SEARCH "/" RESULTS) || clear_earlier(experiment, NULL, notes, error);

    Relocation relocation = { .directory = directory };
    g_autofree char *text = chosen_text(choice, &relocation);
    g_autoptr(GError) cause = relocation.error;
    if (cause)
        return error_set(error, g_error_matches(cause, SIM_ERROR, SIM_ERROR_DISK) ? SIM_ERROR_DISK : SIM_ERROR_FILE,
                         "%s", cause->message);

    return clear_earlier(experiment, text, notes, error) && write_answer(choice, directory, text, error);
}
