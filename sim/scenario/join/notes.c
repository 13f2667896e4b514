/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Notes on joined files whose runs differ from those that the user probably expects. */
#include "scenario/defaults/supply.h"
#include "scenario/hint/hint.h"
#include "scenario/join/join_private.h"

static bool is_failure_missing_in(const Section *section, const JoinVariant *variant)
{
    return g_str_equal(section->kind, "failure") && !ini_section(variant->setting, section->type, section->name);
}

static bool note_if_renamed(const Join *join, const JoinVariant *variant, const Section *failure,
                            const JoinVariant *earlier)
{
    const GPtrArray *sections = earlier->setting->sections;
    guint compared = 0;
    for (guint i = 0; i < sections->len && compared < HINT_MAX_SECTIONS; i++) {
        const Section *other = sections->pdata[i];
        if (!is_failure_missing_in(other, variant))
            continue;

        compared++;
        if (join_sections_equal(join, variant->file, failure, earlier->file, other)) {
            g_autofree char *place = faults_place(earlier->file->errors, other->line);
            faults_add(variant->file->notes, failure->line, failure->title, NULL,
                       "equals [%s] in %s, but another name draws other random nodes and times; use one name to "
                       "compare under the same failures",
                       other->title, place);
            return true;
        }
    }
    return false;
}

/* Only the first files are compared, so that the cost stays linear. */
static void note_first_equal(const Join *join, const JoinVariant *variant, const Section *failure)
{
    enum { FILES_COMPARED = 20 };
    for (const JoinFile *file = join->files; file < variant->file && file - join->files < FILES_COMPARED; file++) {
        const JoinVariant *earlier = &join->variants[file->first_variant];
        if (is_failure_missing_in(failure, earlier) && note_if_renamed(join, variant, failure, earlier))
            return;
    }
}

void join_note_renamed_failures(const Join *join)
{
    for (const JoinVariant *variant = join->variants; variant < join->variants + join->variant_count; variant++)
        for (guint i = 0; i < variant->setting->sections->len; i++)
            note_first_equal(join, variant, variant->setting->sections->pdata[i]);
}

static bool has_moved_text(PathMove move, const Section *section)
{
    FOR_ENTRIES (entry, section) {
        const Param *param = section_param(section, entry->key);
        if (param && join_is_path_of_plugin(move, param, entry->value))
            return true;
    }
    return false;
}

/* A plug-in can also open a file whose name stands in no key.  The joined text cannot lead it there. */
void join_note_plugin_files(const Join *join)
{
    for (const JoinVariant *variant = join->variants; variant < join->variants + join->variant_count; variant++) {
        PathMove move = join_move_of(join, variant->file);
        if (g_str_equal(move.from, move.to))
            continue;

        FOR_SECTIONS (section, variant->setting->sections)
            if (join_section_asks_for_directory(section, move.from) && !has_moved_text(move, section))
                faults_add(variant->file->notes, section->line, section->title, NULL,
                           "its plug-in looks for files next to the scenario, and now looks next to %s; put the "
                           "scenarios into one directory",
                           join->files[0].path);
    }
}

/* Returns why the file does not settle by default, even alone; NULL if it does. */
static const char *settle_obstacle_of(const JoinFile *file)
{
    const char *obstacle = NULL;
    for (uint32_t v = 0; !obstacle && file->layers->variants[v]; v++) {
        g_autoptr(Ini) setting = layers_merge_first(file->layers, v);
        obstacle = defaults_settle_obstacle(setting);
    }
    return obstacle;
}

static bool writes_start_and_end(const Ini *setting)
{
    const Section *section = ini_section(setting, section_kind("scenario"), NULL);
    return written_value(section, "settle") && (written_value(section, "drain") || written_value(section, "duration"));
}

void join_note_settling(const Join *join)
{
    const JoinFile *cause = join->files;
    while (cause < join->files + join->file_count && !settle_obstacle_of(cause))
        cause++;
    if (cause == join->files + join->file_count)
        return;

    for (const JoinFile *file = join->files; file < join->files + join->file_count; file++) {
        g_autoptr(Ini) setting = layers_merge_first(file->layers, 0);
        if (!settle_obstacle_of(file) && !writes_start_and_end(setting))
            faults_add(file->notes, 1, NULL, NULL,
                       "together with %s, no variant settles by default and 'drain' is not auto, because %s; so the "
                       "runs can differ from those of %s alone, unless you set 'settle' and 'drain'",
                       cause->path, settle_obstacle_of(cause), file->path);
    }
}
