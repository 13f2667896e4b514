/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/update/sources.h"

#include "core/strv.h"
#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "experiment/update/archive.h"
#include "experiment/update/reusable.h"
#include "experiment/update/text_inputs.h"

typedef struct {
    const char *directory; /* in earlier/; NULL for the present results */
    char *text_inputs;     /* its value in `meta`; may be NULL */
    GArray *runs;          /* of ReusedRun: those that no earlier source has */
} RunSource;

typedef struct {
    RunSources *sources;
    const Plan *plan;
    char **tags;         /* that a copy of the plan's results would have */
    uint32_t *row_runs;  /* for each row: the number of its runs that have been found */
    GHashTable *planned; /* set of the ids of all runs that have been found */
} Search;

static Search search_new(RunSources *sources, const Writer *writer, const Plan *plan)
{
    Owner *owner = owner_new();
    *sources = (RunSources){ .owner = owner, .list = owner_array(owner, RunSource) };
    g_autofree char *lineage = database_meta(writer->db, META_LINEAGE);
    g_autofree char *fingerprints = reusable_fingerprints(plan);
    return (Search){ .sources = sources,
                     .plan = plan,
                     .tags = owner_take(owner, archive_tags(BANYAN_VERSION, lineage, fingerprints)),
                     .row_runs = owner_alloc(owner, uint32_t, numbering_groups(plan)),
                     .planned = owner_take(owner, g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL)) };
}

/* ---- finding ---- */

/* Returns those of the runs that the plan asks for, and that no source has provided yet. */
static GArray *new_runs(const Search *search, const GArray *runs)
{
    GArray *found = owner_array(search->sources->owner, ReusedRun);
    FOR_ITEMS (const ReusedRun, run, runs) {
        bool is_needed = numbering_run(search->plan, run->planned, &(uint64_t){ 0 });
        if (is_needed && !g_hash_table_contains(search->planned, &run->planned))
            g_array_append_vals(found, run, 1);
    }
    return found;
}

static void add_source(Search *search, sqlite3 *db, const char *directory, GArray *runs)
{
    FOR_ITEMS (const ReusedRun, run, runs) {
        g_hash_table_add(search->planned, g_memdup2(&run->planned, sizeof run->planned));
        search->row_runs[(run->planned - 1) % numbering_groups(search->plan)]++;
        search->sources->needed++;
        search->sources->from_copies += directory != NULL;
    }

    Owner *owner = search->sources->owner;
    RunSource source = { directory, owner_take(owner, database_meta(db, META_TEXT_INPUTS)), runs };
    g_array_append_val(search->sources->list, source);
}

static bool take_present(Search *search, const Writer *writer, GError **error)
{
    g_auto(ReusableRuns) reusable = { 0 };
    if (!reusable_find(&reusable, writer->db, writer->path, search->plan, error))
        return false;

    GArray *runs = new_runs(search, reusable.runs);
    if (runs->len)
        add_source(search, writer->db, NULL, runs);
    search->sources->obstacle = g_steal_pointer(&reusable.obstacle);
    return sql_check(writer->path, error);
}

static bool has_incomplete_row(const Search *search, const char *directory)
{
    char *const *row_tags = search->tags + 1;
    for (uint64_t row = 0; row_tags[row]; row++)
        if (search->row_runs[row] < numbering_replications(search->plan) &&
            output_results_have_tag(directory, row_tags[row]))
            return true;
    return false;
}

/* The checksum comes last, because it reads the whole file. */
static void take_copy(Search *search, const char *directory)
{
    g_autoptr(sqlite3) db = has_incomplete_row(search, directory) ? archive_open(directory) : NULL;
    g_auto(ReusableRuns) reusable = { 0 };
    if (db && reusable_find(&reusable, db, directory, search->plan, NULL)) {
        GArray *runs = new_runs(search, reusable.runs);
        if (runs->len && output_results_are_intact(directory))
            add_source(search, db, directory, runs);
    }

    sql_forget();
}

/* `whole`: only the copies with exactly the rows of the plan; otherwise only the others. */
static void take_copies(Search *search, char *const *directories, bool whole)
{
    for (char *const *directory = directories; *directory; directory++)
        if (output_results_have_tag(*directory, search->tags[0]) == whole)
            take_copy(search, *directory);
}

bool run_sources_find(RunSources *sources, const Writer *writer, const Plan *plan, GError **error)
{
    Search search = search_new(sources, writer, plan);
    if (!sql_check(writer->path, error))
        return false;

    /* A copy of the whole plan comes first, because it also has the data for figures in the right replication. */
    char **directories = owner_take(sources->owner, archive_directories(writer));
    take_copies(&search, directories, true);
    if (!take_present(&search, writer, error))
        return false;
    take_copies(&search, directories, false);

    if (sources->needed >= numbering_groups(plan) * plan->replications)
        g_clear_pointer(&sources->obstacle, g_free);
    return true;
}

bool run_sources_need_copies(const Writer *writer, const Plan *plan)
{
    g_auto(GStrv) directories = archive_directories(writer);
    if (!*directories)
        return false;

    g_auto(RunSources) sources = { 0 };
    Search search = search_new(&sources, writer, plan);
    if (!take_present(&search, writer, NULL))
        return false;

    for (char **directory = directories; *directory && !sources.from_copies; directory++)
        take_copy(&search, *directory);
    return sources.from_copies > 0;
}

void run_sources_clear(RunSources *sources)
{
    g_clear_pointer(&sources->owner, owner_free);
    g_clear_pointer(&sources->obstacle, g_free);
}

/* ---- copying ---- */

bool run_sources_copy(const RunSources *sources, const Plan *plan, const char *present, sqlite3 *db, const char *path,
                      GError **error)
{
    g_autofree char *text_inputs = NULL;
    FOR_ITEMS (const RunSource, source, sources->list) {
        g_autofree char *file = source->directory ? database_path(source->directory) : g_strdup(present);
        if (!reusable_copy(source->runs, plan, file, db, path, error))
            return false;

        string_reset(&text_inputs, text_inputs_join(text_inputs, source->text_inputs));
    }
    return meta_set(db, path, META_TEXT_INPUTS, text_inputs, error);
}
