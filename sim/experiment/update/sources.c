/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/update/sources.h"

#include <math.h>
#include <string.h>

#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/update/archive.h"
#include "experiment/update/reusable.h"
#include "experiment/update/text_inputs.h"

typedef struct {
    char *directory;   /* in earlier/; NULL for the present results */
    char *text_inputs; /* its value in `meta`; may be NULL */
    GArray *runs;      /* of ReusedRun: those that no earlier source has */
} RunSource;

/* A copy of the same lineage. */
typedef struct {
    char *directory;
    char *fingerprints;
} Candidate;

typedef struct {
    RunSources *sources;
    const Plan *plan;
    char *fingerprints;  /* of the plan */
    char **rows;         /* the same, split into lines */
    uint32_t *row_runs;  /* for each row: the number of its needed runs that have been found */
    GHashTable *planned; /* set of the ids of all runs that have been found */
} Search;

static void source_free(gpointer data)
{
    RunSource *source = data;
    g_free(source->directory);
    g_free(source->text_inputs);
    g_array_unref(source->runs);
    g_free(source);
}

static void candidate_clear(gpointer data)
{
    Candidate *candidate = data;
    g_free(candidate->directory);
    g_free(candidate->fingerprints);
}

static Search search_new(RunSources *sources, const Plan *plan)
{
    char *fingerprints = reusable_fingerprints(plan);
    return (Search){ .sources = sources,
                     .plan = plan,
                     .fingerprints = fingerprints,
                     .rows = g_strsplit(fingerprints, "\n", -1),
                     .row_runs = g_new0(uint32_t, numbering_groups(plan)),
                     .planned = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL) };
}

static void search_clear(Search *search)
{
    g_free(search->fingerprints);
    g_strfreev(search->rows);
    g_free(search->row_runs);
    g_hash_table_unref(search->planned);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Search, search_clear)

/* ---- finding ---- */

static bool is_needed(const Search *search, const ReusedRun *run)
{
    return numbering_run(search->plan, run->planned, &(uint64_t){ 0 });
}

/* The present results keep the replications that the plan does not ask for, but a copy adds none. */
static GArray *new_runs(const Search *search, const GArray *runs, bool is_copy)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(ReusedRun));
    for (guint i = 0; i < runs->len; i++) {
        const ReusedRun *run = &g_array_index(runs, ReusedRun, i);
        if (!g_hash_table_contains(search->planned, &run->planned) && (!is_copy || is_needed(search, run)))
            g_array_append_vals(found, run, 1);
    }
    return found;
}

static void add_source(Search *search, sqlite3 *db, const char *directory, GArray *runs)
{
    for (guint i = 0; i < runs->len; i++) {
        const ReusedRun *run = &g_array_index(runs, ReusedRun, i);
        g_hash_table_add(search->planned, g_memdup2(&run->planned, sizeof run->planned));
        if (!is_needed(search, run))
            continue;

        search->row_runs[(run->planned - 1) % numbering_groups(search->plan)]++;
        search->sources->needed++;
        search->sources->from_copies += directory != NULL;
    }

    RunSource source = { g_strdup(directory), database_meta(db, META_TEXT_INPUTS), g_array_ref(runs) };
    g_ptr_array_add(search->sources->list, g_memdup2(&source, sizeof source));
}

static bool take_present(Search *search, const Writer *writer, GError **error)
{
    g_auto(ReusableRuns) reusable = { 0 };
    if (!reusable_find(&reusable, writer->db, writer->path, search->plan, error))
        return false;

    g_autoptr(GArray) runs = new_runs(search, reusable.runs, false);
    if (runs->len)
        add_source(search, writer->db, NULL, runs);
    search->sources->obstacle = g_steal_pointer(&reusable.obstacle);
    return sql_check(writer->path, error);
}

static bool has_incomplete_row(const Search *search, const Candidate *copy)
{
    g_auto(GStrv) lines = g_strsplit(copy->fingerprints, "\n", -1);
    g_autoptr(GHashTable) stored = g_hash_table_new(g_str_hash, g_str_equal);
    for (char **line = lines; *line; line++)
        g_hash_table_add(stored, *line);

    for (uint64_t row = 0; search->rows[row]; row++)
        if (search->row_runs[row] < numbering_replications(search->plan) &&
            g_hash_table_contains(stored, search->rows[row]))
            return true;
    return false;
}

/* The checksum comes last, because it reads the whole file. */
static void take_copy(Search *search, const Candidate *copy)
{
    sqlite3 *db = has_incomplete_row(search, copy) ? archive_open(copy->directory) : NULL;
    if (!db)
        return;

    g_auto(ReusableRuns) reusable = { 0 };
    if (reusable_find(&reusable, db, copy->directory, search->plan, NULL)) {
        g_autoptr(GArray) runs = new_runs(search, reusable.runs, true);
        if (runs->len && archive_is_intact(copy->directory))
            add_source(search, db, copy->directory, runs);
    }

    sqlite3_close(db);
    sql_forget();
}

static void add_candidate(GArray *candidates, const char *directory, const char *lineage)
{
    sqlite3 *db = archive_open(directory);
    g_autofree char *own_lineage = db ? database_meta(db, META_LINEAGE) : NULL;
    g_autofree char *fingerprints = db ? database_meta(db, META_FINGERPRINTS) : NULL;
    sqlite3_close(db);
    sql_forget();

    if (fingerprints && g_strcmp0(own_lineage, lineage) == 0)
        g_array_append_vals(candidates, &(Candidate){ g_strdup(directory), g_steal_pointer(&fingerprints) }, 1);
}

/* Returns an array of Candidate, the newest first. */
static GArray *candidates_find(const Writer *writer, const char *lineage)
{
    GArray *candidates = g_array_new(FALSE, FALSE, sizeof(Candidate));
    g_array_set_clear_func(candidates, candidate_clear);

    g_auto(GStrv) directories = archive_directories(writer);
    for (char **directory = directories; *directory; directory++)
        add_candidate(candidates, *directory, lineage);
    return candidates;
}

/* `whole`: only the copies with exactly the rows of the plan; otherwise only the others. */
static void take_copies(Search *search, const GArray *candidates, bool whole)
{
    for (guint i = 0; i < candidates->len; i++) {
        const Candidate *copy = &g_array_index(candidates, Candidate, i);
        if ((strcmp(copy->fingerprints, search->fingerprints) == 0) == whole)
            take_copy(search, copy);
    }
}

bool run_sources_find(RunSources *sources, const Writer *writer, const Plan *plan, GError **error)
{
    *sources = (RunSources){ .list = g_ptr_array_new_with_free_func(source_free) };
    g_autofree char *lineage = database_meta(writer->db, META_LINEAGE);
    if (!sql_check(writer->path, error))
        return false;

    /* A copy of the whole plan comes first, because it also has the data for figures in the right replication. */
    g_auto(Search) search = search_new(sources, plan);
    g_autoptr(GArray) candidates = candidates_find(writer, lineage);
    take_copies(&search, candidates, true);
    if (!take_present(&search, writer, error))
        return false;
    take_copies(&search, candidates, false);

    if (sources->needed >= numbering_groups(plan) * plan->replications)
        g_clear_pointer(&sources->obstacle, g_free);
    return true;
}

void run_sources_clear(RunSources *sources)
{
    g_clear_pointer(&sources->list, g_ptr_array_unref);
    g_clear_pointer(&sources->obstacle, g_free);
}

char *run_sources_count_text(const RunSources *sources, const Plan *plan)
{
    return g_strdup_printf("%" G_GUINT64_FORMAT " of %s%" G_GUINT64_FORMAT " runs", sources->needed,
                           isnan(plan->precision) ? "" : "at most ",
                           numbering_groups(plan) * numbering_replications(plan));
}

/* ---- copying ---- */

bool run_sources_copy(const RunSources *sources, const Plan *plan, const char *present, sqlite3 *db, const char *path,
                      GError **error)
{
    g_autofree char *text_inputs = NULL;
    for (guint i = 0; i < sources->list->len; i++) {
        const RunSource *source = sources->list->pdata[i];
        g_autofree char *file = source->directory ? database_path(source->directory) : g_strdup(present);
        if (!reusable_copy(source->runs, plan, file, db, path, error))
            return false;

        g_autofree char *before = text_inputs;
        text_inputs = text_inputs_join(before, source->text_inputs);
    }
    return meta_set(db, path, META_TEXT_INPUTS, text_inputs, error);
}
