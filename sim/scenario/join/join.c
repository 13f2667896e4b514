/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/error.h"
#include "core/fault.h"
#include "core/path.h"
#include "core/strv.h"
#include "scenario/hint/hint.h"
#include "scenario/join/include.h"
#include "scenario/join/join_private.h"
#include "scenario/place.h"
#include "scenario/replications.h"

/* ---- reading ---- */

/* Checks the titles, keys and kinds.  The values are checked in the joined text. */
static bool file_parse(Owner *owner, JoinFile *file, guint number, const char *const *overrides, GError **error)
{
    g_autofree char *absolute = path_absolute(file->path, NULL);
    file->directory = owner_take(owner, g_path_get_dirname(absolute));

    g_autofree char *bytes = NULL;
    gsize length;
    g_autoptr(LineMap) map = NULL;
    g_autofree char *variable = g_strdup_printf(SCENARIO_FROM "_%u", number);
    if (!include_read(file->path, variable, &bytes, &length, &map, error))
        return false;

    file->errors = owner_take_with(owner, faults_new_mapped(file->path, map), (GDestroyNotify)faults_free);
    file->notes = owner_take_with(owner, faults_new_mapped(file->path, map), (GDestroyNotify)faults_free);
    g_autofree char *text = ini_text(bytes, length, file->errors);
    Ini *ini = text ? ini_parse(text, strlen(text), file->errors) : NULL;
    if (!ini)
        return error_set(error, SIM_ERROR_SCENARIO, "%s", faults_at(file->errors, 0)->text);

    correct_file(ini, file->errors);
    file->lines = owner_take(owner, ini_lines(text));
    file->layers = owner_take_with(owner, layers_read(ini, overrides, file->errors), (GDestroyNotify)layers_free);
    file->has_variants = ini_section(ini, section_kind("variant"), file->layers->variants[0]) != NULL;

    g_autofree char *guess = faults_count(file->errors) ? model_guess_error(file->layers, file->path, map) : NULL;
    return !guess || error_set(error, SIM_ERROR_SCENARIO, "%s", guess);
}

/* Appends the texts of the faults that `texts` does not have yet.  Each file repeats the errors of --set. */
static void collect(GPtrArray *texts, GHashTable *seen, const Faults *faults)
{
    for (unsigned i = 0; i < faults_count(faults); i++)
        if (g_hash_table_add(seen, (gpointer)faults_at(faults, i)->text))
            g_ptr_array_add(texts, g_strdup(faults_at(faults, i)->text));
}

static bool has_no_errors(const Join *join, GError **error)
{
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < join->file_count; i++)
        collect(texts, seen, join->files[i].errors);
    if (!texts->len)
        return true;

    g_autofree char *all = strings_join(texts, "\n", "\n");
    return error_set(error, SIM_ERROR_SCENARIO, "%s", all);
}

/* ---- variants ---- */

static void refuse_equal_name(const JoinVariant *variant, const JoinVariant *earlier)
{
    const JoinFile *file = variant->file;
    g_autofree char *place = faults_place(earlier->file->errors, earlier->own ? earlier->own->line : 1);
    if (path_is_same_file(file->path, earlier->file->path))
        faults_add(file->errors, 1, NULL, NULL, "this file is named twice; name it once, or copy and edit it");
    else
        faults_add(file->errors, variant->own ? variant->own->line : 1, variant->own ? variant->own->title : NULL, NULL,
                   "%s also gives a variant '%s'; rename one of the files", place, variant->name);
}

static JoinVariant variant_new(Owner *owner, const JoinFile *file, uint32_t index)
{
    const char *name = file->layers->variants[index];
    char *full_name = file->has_variants ? g_strconcat(file->name, "-", name, NULL) : g_strdup(file->name);
    Ini *setting = layers_merge_written(file->layers, index, file->notes);
    return (JoinVariant){ .file = file,
                          .own = ini_section(file->layers->file, section_kind("variant"), name),
                          .name = owner_take(owner, full_name),
                          .setting = owner_take_with(owner, setting, (GDestroyNotify)ini_free) };
}

static void make_variants(Join *join)
{
    for (guint i = 0; i < join->file_count; i++) {
        join->files[i].first_variant = join->variant_count;
        join->variant_count += g_strv_length(join->files[i].layers->variants);
    }
    join->variants = owner_alloc(join->owner, JoinVariant, join->variant_count);

    g_autoptr(GHashTable) by_name = g_hash_table_new(g_str_hash, g_str_equal);
    for (const JoinFile *file = join->files; file < join->files + join->file_count; file++) {
        for (uint32_t v = 0; file->layers->variants[v]; v++) {
            JoinVariant *variant = &join->variants[file->first_variant + v];
            *variant = variant_new(join->owner, file, v);
            line_map_add_variant(join->map, file->path);

            const JoinVariant *earlier = g_hash_table_lookup(by_name, variant->name);
            if (earlier)
                refuse_equal_name(variant, earlier);
            g_hash_table_insert(by_name, variant->name, variant);
        }
    }
}

/* ---- the text ---- */

/* Returns the lines before the first section.  Free the text. */
static char *opening_comment(const JoinFile *file)
{
    const GPtrArray *sections = file->layers->file->sections;
    int end = sections->len ? ((const Section *)sections->pdata[0])->line : 1;
    GString *comment = g_string_new("");
    for (int line = 1; line < end; line++)
        g_string_append_printf(comment, "%s\n", file->lines[line - 1]);
    return g_strstrip(g_string_free(comment, FALSE));
}

/* The report takes this comment as the question of the study, so it must be that of all files. */
static void write_question(Join *join)
{
    g_autofree char *question = opening_comment(&join->files[0]);
    for (guint i = 1; i < join->file_count; i++) {
        g_autofree char *other = opening_comment(&join->files[i]);
        if (!g_str_equal(question, other))
            return;
    }

    if (*question)
        join_write_line(join, question);
}

static void write_text(Join *join)
{
    write_question(join);
    join_write_experiment(join);
    join_write_shared(join);
    join_write_first_of_each(join, "metric");
    join_write_variants(join);
    join_write_sweep(join);
    join_write_first_of_each(join, "plot");
    join_write_goals(join);
}

static GPtrArray *notes_of(const Join *join)
{
    join_note_renamed_failures(join);
    join_note_plugin_files(join);
    join_note_settling(join);

    GPtrArray *notes = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < join->file_count; i++) {
        collect(notes, seen, join->files[i].notes);
        collect(notes, seen, faults_notes(join->files[i].notes));
    }
    return notes;
}

static char *origins_of(const Join *join)
{
    GString *lines = g_string_new("");
    for (const JoinVariant *variant = join->variants; variant < join->variants + join->variant_count; variant++) {
        g_autofree char *file = g_strdelimit(error_text(variant->file->path), "\n", '?');
        g_string_append_printf(lines, "%s%s\n%s", lines->len ? "\n" : "", file, variant->own ? variant->own->name : "");
    }
    return g_string_free(lines, FALSE);
}

bool join_files(Joined *joined, char *const *paths, const char *const *overrides, GError **error)
{
    g_auto(GStrv) names = join_names(paths);
    guint count = g_strv_length(names);
    g_autoptr(Owner) owner = owner_new();
    Join join = { .owner = owner,
                  .files = owner_alloc(owner, JoinFile, count),
                  .file_count = count,
                  .shared = owner_take_with(owner, ini_new(), (GDestroyNotify)ini_free),
                  .text = owner_string(owner, ""),
                  .map = owner_take_with(owner, line_map_new(), (GDestroyNotify)line_map_unref) };
    for (guint i = 0; i < count; i++) {
        join.files[i] = (JoinFile){ .path = paths[i], .name = names[i] };
        if (!file_parse(owner, &join.files[i], i, overrides, error))
            return false;
        g_assert(join.files[i].layers);
    }
    if (!has_no_errors(&join, error))
        return false;

    join.directory = join.files[0].directory;
    make_variants(&join);
    write_text(&join);
    if (!has_no_errors(&join, error))
        return false;

    *joined = (Joined){ join_path(paths),  g_strdup(join.text->str), line_map_ref(join.map),
                        origins_of(&join), notes_of(&join),          join.replications };
    return true;
}

void joined_clear(Joined *joined)
{
    g_clear_pointer(&joined->path, g_free);
    g_clear_pointer(&joined->text, g_free);
    g_clear_pointer(&joined->origins, g_free);
    g_clear_pointer(&joined->map, line_map_unref);
    g_clear_pointer(&joined->notes, g_ptr_array_unref);
}

Plan *join_plan(char *const *paths, const char *const *overrides, GPtrArray *notes, GError **error)
{
    if (!paths[1])
        return plan_read(paths[0], overrides, error);

    g_auto(Joined) joined = { 0 };
    if (!join_files(&joined, paths, overrides, error))
        return NULL;
    if (notes)
        g_ptr_array_extend_and_steal(notes, g_steal_pointer(&joined.notes));

    Faults *faults = faults_new_mapped(joined.path, joined.map);
    Plan *plan = plan_parse_with(faults, joined.text, strlen(joined.text), joined.path, overrides, error);
    if (!plan)
        return NULL;

    layers_set_origins(plan->layers, joined.origins);
    if (replications_are_auto(plan))
        plan->replications = MAX(plan->replications, joined.replications);
    return plan;
}
