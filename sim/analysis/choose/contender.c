/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/choose/contender.h"

#include <string.h>

#include "analysis/choose/goals.h"

static void measured_free(gpointer data)
{
    MeasuredRun *run = data;
    trial_clear(&run->trial);
    g_free(run->goals);
    g_free(run);
}

static void setup_free(gpointer data)
{
    Setup *setup = data;
    g_clear_pointer(&setup->measurable, setup_free);
    g_clear_pointer(&setup->longer, setup_free);
    g_hash_table_unref(setup->runs);
    g_clear_pointer(&setup->evidence, g_hash_table_unref);
    edited_free(setup->edited);
    g_clear_pointer(&setup->lines, g_array_unref);
    ini_free(setup->keys);
    g_free(setup->text);
    g_free(setup);
}

/* ---- setups ---- */

static void add_edits(GArray *edits, const Ini *keys)
{
    g_autoptr(GArray) lines = sections_lines(keys);
    g_array_append_vals(edits, lines->data, lines->len);
}

/* Returns the scenario of a contender.  `keys` is NULL for a variant of the user; `workload` may be NULL. */
static Edited *edited_with(const Contender *contender, const Ini *keys, const Ini *workload)
{
    const Question *question = contender->question;
    g_autoptr(GArray) edits = g_array_new(FALSE, FALSE, sizeof(Edit));
    const Entry *warmup = ini_entry(question->common, "scenario", NULL, "warmup");
    if (warmup && question->warmup_added)
        g_array_append_val(edits, ((Edit){ .section = "scenario", .key = "warmup", .value = warmup->value }));
    if (scale_needs_node_rows(contender->scale))
        g_array_append_val(edits, ((Edit){ .section = "record", .key = "nodes", .value = "yes" }));
    add_edits(edits, keys);
    add_edits(edits, workload);

    const Plan *plan = keys ? question->base : question->written;
    return plan_edit(plan, contender->variant, 0, (const Edit *)(void *)edits->data, edits->len);
}

/* Removes the keys that have no effect.  Returns false if there are none. */
static bool drop_idle_keys(Ini *keys, const Edited *edited)
{
    g_autoptr(Faults) idle = edited_ineffective_keys(edited);
    bool dropped = false;
    for (unsigned i = 0; i < faults_count(idle); i++) {
        const Fault *fault = faults_at(idle, i);
        FOR_POINTERS (Section, section, keys->sections) {
            if (!fault->key || g_strcmp0(section->title, fault->section) != 0 || !section_entry(section, fault->key))
                continue;

            section_remove(section, fault->key);
            dropped = true;
        }
    }

    return dropped;
}

/* Returns the keys in which a variant of the user differs from the common sections. */
static Ini *own_keys(const Contender *contender, const Ini *setting)
{
    Ini *keys = ini_new();
    g_autoptr(GArray) lines = sections_lines(setting);
    FOR_ITEMS (const Edit, line, lines) {
        const Entry *common = ini_entry(contender->question->common, line->section, line->name, line->key);
        bool of_runs = settings_change_runs(line->section, line->key);
        bool of_search = strcmp(line->section, "record") == 0 && strcmp(line->key, "nodes") == 0;
        if (of_runs && !of_search && (!common || strcmp(common->value, line->value) != 0))
            sections_set(keys, line->section, line->name, line->key, line->value);
    }
    return keys;
}

static Setup *setup_new(const Contender *contender, const Picks *picks)
{
    Setup *setup = g_new0(Setup, 1);
    setup->runs = g_hash_table_new_full(NULL, NULL, NULL, measured_free);
    setup->evidence = g_hash_table_new_full(g_bytes_hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, g_free);
    setup->length = 1;
    setup->packets = contender->scale->packets;

    setup->keys = contender->family ? values_keys(contender, picks, &setup->packets) : NULL;
    setup->edited = edited_with(contender, setup->keys, NULL);
    if (!contender->family) {
        setup->keys = own_keys(contender, setup->edited->setting);
    } else if (setup->edited->scenario && drop_idle_keys(setup->keys, setup->edited)) {
        /* The scenario must come from exactly the lines that are printed. */
        edited_free(setup->edited);
        setup->edited = edited_with(contender, setup->keys, NULL);
    }

    GString *text = g_string_new("");
    sections_write_keys(text, setup->keys, NULL);
    setup->text = g_string_free(text, FALSE);
    setup->lines = sections_lines(setup->keys);
    return setup;
}

Setup *contender_longer(const Contender *contender, Setup *setup, const LongerStream *stream)
{
    if (!stream->keys || setup->length > 1)
        return NULL;

    Setup **longer = stream == &contender->question->longer ? &setup->longer : &setup->measurable;
    if (!*longer) {
        GString *text = g_string_new(setup->text);
        sections_write_keys(text, stream->keys, NULL);

        *longer = g_new(Setup, 1);
        **longer = (Setup){ .text = g_string_free(text, FALSE),
                            .edited = edited_with(contender, contender->family ? setup->keys : NULL, stream->keys),
                            .packets = setup->packets,
                            .length = stream->factor,
                            .runs = g_hash_table_new_full(NULL, NULL, NULL, measured_free) };
    }
    return (*longer)->edited->scenario ? *longer : NULL;
}

Setup *contender_setup(Contender *contender, const Picks *picks)
{
    g_autoptr(GBytes) key = g_bytes_new(picks, sizeof *picks);
    Setup *setup = g_hash_table_lookup(contender->by_picks, key);
    if (setup)
        return setup;

    Setup *made = setup_new(contender, picks);
    setup = g_hash_table_lookup(contender->by_text, made->text);
    if (setup) {
        setup_free(made);
    } else {
        setup = made;
        g_hash_table_insert(contender->by_text, setup->text, setup);
    }
    g_hash_table_insert(contender->by_picks, g_steal_pointer(&key), setup);
    return setup;
}

/* ---- contenders ---- */

static Contender *contender_new(Owner *owner, const Question *question, const QuestionScale *scale, const char *name)
{
    Contender *contender = owner_alloc(owner, Contender, 1);
    contender->owner = owner;
    contender->name = owner_take(owner, g_strdup(name));
    contender->question = question;
    contender->scale = scale;
    contender->by_picks =
        owner_take(owner, g_hash_table_new_full(g_bytes_hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, NULL));
    contender->by_text = owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, NULL, setup_free));
    return contender;
}

/* If a start does not fit the question, looks for one that differs in one key of the family.  Returns false if there is
 * none. */
static bool make_valid(Contender *contender, Picks *start)
{
    if (contender_setup(contender, start)->edited->scenario)
        return true;

    for (guint i = contender->scope_count; i < contender->dimension_count; i++) {
        Picks other = *start;
        for (other.of[i] = 0; other.of[i] < contender->dimensions[i].count; other.of[i]++) {
            if (!contender_setup(contender, &other)->edited->scenario)
                continue;
            *start = other;
            return true;
        }
    }
    return false;
}

static bool find_starts(Contender *contender)
{
    contender->unrestricted = contender->start;
    memset(contender->unrestricted.of, 0, contender->scope_count);
    if (!make_valid(contender, &contender->unrestricted))
        return false;

    if (!make_valid(contender, &contender->start))
        contender->start = contender->unrestricted;
    return true;
}

/* False if the question fixes the overlay, and the family requires another kind. */
static bool suits_overlay(const Family *family, const Question *question)
{
    if (!question->overlay_stays || !(family->flags & FAMILY_OWN_OVERLAY))
        return true;
    for (const FamilyKey *row = family->keys; row->key; row++)
        if (strcmp(row->key, "overlay.kind") == 0)
            return strcmp(row->values, question->base->scenarios[0]->overlay.variant->name) == 0;
    return false;
}

static bool is_taken(const GPtrArray *contenders, const char *name)
{
    FOR_POINTERS (const Contender, contender, contenders)
        if (strcmp(contender->name, name) == 0)
            return true;
    return false;
}

/* Adds a variant of the user.  A [protocol] without variants is named after its kind.  A name that is taken gets the
 * suffix "-own". */
static void add_own(GPtrArray *contenders, const Question *question, const QuestionScale *scale, uint32_t variant,
                    Owner *owner)
{
    const Plan *plan = question->written;
    g_autoptr(GString) name =
        g_string_new(question->has_variants ? plan->variants[variant] : plan->scenarios[0]->protocol.variant->name);
    while (is_taken(contenders, name->str))
        g_string_append(name, "-own");

    Contender *contender = contender_new(owner, question, scale, name->str);
    contender->variant = variant;
    g_ptr_array_add(contenders, contender);
}

GPtrArray *contenders_new(const Question *question, const QuestionScale *scale, GPtrArray *unfit, Owner *owner)
{
    GPtrArray *contenders = owner_pointers(owner);
    for (const Family *family = families; family->name; family++) {
        Contender *contender = contender_new(owner, question, scale, family->name);
        contender->family = family;
        values_add_dimensions(contender);
        if (suits_overlay(family, question) && find_starts(contender))
            g_ptr_array_add(contenders, contender);
        else
            g_ptr_array_add(unfit, (gpointer)family->name);
    }

    for (uint32_t v = 0; question->has_own && v < question->written->variant_count; v++)
        add_own(contenders, question, scale, v, owner);
    return contenders;
}
