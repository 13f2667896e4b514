/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Joins the sections that say what to measure, draw and check: [metric], [plot] and [expect]. */

#include "core/strv.h"
#include "scenario/join/join_private.h"
#include "scenario/make.h"

/* ---- [metric] and [plot] ---- */

/* Returns a list of variants with their joined names.  Other names stay: they may be those of other files. */
static char *renamed_variants(const Join *join, const JoinFile *file, const char *list)
{
    g_auto(GStrv) names = parse_list(list);
    GString *renamed = g_string_new("");
    for (char **name = names; *name; name++) {
        const char *joined = join_variant_name(join, file, *name);
        g_string_append_printf(renamed, "%s%s", name > names ? ", " : "", joined ? joined : *name);
    }
    return g_string_free(renamed, FALSE);
}

static void write_section(Join *join, const JoinFile *file, const Section *section)
{
    g_autofree char *comment = join_comment_above(file, section->line);
    join_write_title(join, section->title, comment);
    join_mark(join, file->first_variant, section, NULL);

    FOR_ENTRIES (entry, section) {
        bool names_variants = section->type->params == plot_params &&
                              (g_str_equal(entry->key, "variants") || g_str_equal(entry->key, "of"));
        g_autofree char *value =
            names_variants ? renamed_variants(join, file, entry->value) : join_typed_value(join, file, section, entry);
        join_write_key(join, entry->key, value);
        join_mark(join, file->first_variant, section, entry);
    }

    /* The nodes of a sequence chart are those of its own file. */
    bool has_own_nodes = section->type->params == plot_params && section_entry(section, "nodes");
    if (has_own_nodes && file->first_variant && !section_entry(section, "of")) {
        join_write_key(join, "of", join->variants[file->first_variant].name);
        join_mark(join, file->first_variant, section, NULL);
    }
}

void join_write_first_of_each(Join *join, const char *kind)
{
    g_autoptr(GHashTable) owners = g_hash_table_new(g_str_hash, g_str_equal); /* name of a section → its JoinFile */
    for (const JoinFile *file = join->files; file < join->files + join->file_count; file++) {
        FOR_SECTIONS (section, file->layers->file->sections) {
            if (!g_str_equal(section->kind, kind))
                continue;

            const JoinFile *owner = g_hash_table_lookup(owners, section->name);
            const Section *first = owner ? ini_section(owner->layers->file, section->type, section->name) : NULL;
            if (!first) {
                g_hash_table_insert(owners, (gpointer)section->name, (gpointer)file);
                write_section(join, file, section);
            } else if (!join_sections_equal(join, owner, first, file, section)) {
                g_autofree char *place = faults_place(owner->errors, first->line);
                faults_add(file->notes, section->line, section->title, NULL,
                           "has no effect, because %s has this name too; rename it to get both", place);
            }
        }
    }
}

/* ---- [expect] ---- */

/* A goal of one file, for one variant. */
typedef struct {
    const JoinFile *file;
    const Section *section;
    const char *metric; /* includes the object, such as a queue, that `of` has named; may be NULL */
    const char *prefix; /* of its new name */
    const char *of;
    const char *against; /* may be NULL */
} JoinedGoal;

static char *unused_title(GHashTable *titles, const JoinedGoal *goal)
{
    char *title = g_strdup_printf("expect %s-%s", goal->prefix, goal->section->name);
    for (guint number = 2; g_hash_table_contains(titles, title); number++)
        string_reset(&title, g_strdup_printf("expect %s-%s-%u", goal->prefix, goal->section->name, number));
    g_hash_table_add(titles, title);
    return title;
}

static void write_goal_key(Join *join, const JoinedGoal *goal, const char *key, const char *value)
{
    if (!value)
        return;

    join_write_key(join, key, value);
    join_mark(join, goal->file->first_variant, goal->section, section_entry(goal->section, key));
}

/* If `of` names both a variant and an object such as a queue, it means the object. */
static void refuse_ambiguous_name(const Join *join, const JoinedGoal *goal)
{
    Expect probe = { .metric = g_strdup(goal->metric), .of = g_strdup(goal->of) };
    expect_resolve(join->shared, &probe);
    if (!probe.of)
        faults_add(goal->file->errors, goal->section->line, goal->section->title, NULL,
                   "cannot be limited to this file, because a section is also called '%s'; rename the file", goal->of);
    g_free(probe.metric);
    g_free(probe.of);
}

static void write_goal(Join *join, const JoinedGoal *goal, GHashTable *titles)
{
    refuse_ambiguous_name(join, goal);
    join_write_title(join, unused_title(titles, goal), "");
    join_mark(join, goal->file->first_variant, goal->section, NULL);

    write_goal_key(join, goal, "metric", goal->metric);
    write_goal_key(join, goal, "of", goal->of);
    write_goal_key(join, goal, "against", goal->against);
    FOR_ENTRIES (entry, goal->section) {
        g_autofree char *value = join_typed_value(join, goal->file, goal->section, entry);
        if (!g_strv_contains((const char *const[]){ "metric", "of", "against", NULL }, entry->key))
            write_goal_key(join, goal, entry->key, value);
    }
}

/* `of` takes one variant, so a goal for several variants of its file is written once for each. */
static void write_goals_of_section(Join *join, const JoinFile *file, const Section *section, GHashTable *titles)
{
    Expect own = { .metric = g_strdup(written_value(section, "metric")), .of = g_strdup(written_value(section, "of")) };
    expect_resolve(file->layers->file, &own);
    g_autofree char *metric = own.metric;
    g_autofree char *of = own.of;

    const char *baseline = written_value(section, "against");
    g_autofree char *against = baseline ? renamed_variants(join, file, baseline) : NULL;
    JoinedGoal goal = { file, section, metric, file->name, join->variants[file->first_variant].name, against };
    guint count = g_strv_length(file->layers->variants);
    if (of || count == 1) {
        g_autofree char *renamed = of ? renamed_variants(join, file, of) : NULL;
        goal.of = renamed ? renamed : goal.of;
        write_goal(join, &goal, titles);
        return;
    }

    for (guint v = 0; v < count; v++) {
        goal.of = join->variants[file->first_variant + v].name;
        goal.prefix = goal.of;
        if (g_strcmp0(goal.of, against) != 0)
            write_goal(join, &goal, titles);
    }
}

void join_write_goals(Join *join)
{
    g_autoptr(GHashTable) titles = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (const JoinFile *file = join->files; file < join->files + join->file_count; file++) {
        FOR_SECTIONS (section, file->layers->file->sections)
            if (section->type->params == expect_params)
                write_goals_of_section(join, file, section, titles);
    }
}
