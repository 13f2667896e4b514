/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/setup/setup_sections.h"

#include <string.h>

#include "core/formatted.h"
#include "model/model.h"
#include "report/exposure/written.h"
#include "scenario/look.h"

enum {
    MAX_OF_ROLE = 24, /* further sections are only counted */
    MAX_CLAUSE_LENGTH = 200,
    MAX_SHORT_LENGTH = 32, /* on the terminal, such entries share a line */
};

static GPtrArray *texts_new(void)
{
    return g_ptr_array_new_with_free_func(g_free);
}

/* ---- the clauses of one section in one variant ---- */

static void G_GNUC_PRINTF(2, 3) add_clause(GPtrArray *clauses, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);

    g_autofree char *clean = phrase_unbroken(text);
    glong length = g_utf8_strlen(clean, -1);
    g_autofree char *start = g_utf8_substring(clean, 0, MIN(length, MAX_CLAUSE_LENGTH));
    g_ptr_array_add(clauses, g_strconcat(start, length > MAX_CLAUSE_LENGTH ? "…" : "", NULL));
}

static void add_place(GPtrArray *clauses, const Section *process)
{
    const char *count = written_value_or(process, "count", "1");
    const char *nodes = written_value_or(process, "node", "0");
    g_autoptr(GString) place = g_string_new("");
    if (count && !g_str_equal(count, "1"))
        g_string_printf(place, "(%s processes) ", count);

    phrase_nodes(&(Description){ .text = place }, "on ", nodes);
    add_clause(clauses, "%s", place->str);
}

static void add_process(GPtrArray *clauses, const Section *process)
{
    add_place(clauses, process);

    g_autofree char *start = value_words(written_value(process, "start"));
    if (start)
        add_clause(clauses, "starts at %s", start);

    const char *restart = written_value(process, "restart");
    g_autofree char *delay = restart ? look_argument(restart, "after") : NULL;
    g_autofree char *after = value_words(delay ? delay : restart);
    if (g_strcmp0(restart, "never") == 0)
        add_clause(clauses, "never restarts");
    else if (restart)
        add_clause(clauses, "restarts %s after a crash", after);
}

/* `merged` has the keys of all variants.  Adds the keys that the phrases cover to the set `told`. */
static void add_phrases(GPtrArray *clauses, const Description *setup, guint variant, const Section *merged,
                        GHashTable *told)
{
    const VariantPhrases *stored = variant_phrases(setup->samples, variant);
    const char *title = g_intern_string(merged->title);
    for (guint i = 0; stored && i < stored->of_models->len; i++) {
        const Phrase *phrase = &g_array_index(stored->of_models, Phrase, i);
        if (phrase->section != title || (*phrase->contrast && !section_entry(merged, phrase->contrast)))
            continue;

        g_auto(GStrv) keys = g_strsplit(phrase->keys, " ", -1);
        for (char **key = keys; *key; key++)
            g_hash_table_add(told, g_strdup(*key));

        const char *text = description_phrase(setup, variant, phrase);
        if (*text)
            add_clause(clauses, "%s", text);
    }
}

/* A key without a phrase appears if the variants differ in it.  Earlier results have no phrases, and show all keys. */
static void add_other_keys(GPtrArray *clauses, const Description *setup, guint variant, const Section *merged,
                           GHashTable *told)
{
    const Ini *settings = settings_of_variant(setup->samples, variant);
    const Section *own = settings_section(settings, merged->title);
    bool is_described = g_hash_table_contains(told, "kind");
    if (!is_described)
        g_ptr_array_insert(clauses, 0, g_strdup(own->kind));

    FOR_ENTRIES (entry, own) {
        if (!entry->value || entry->layer == LAYER_SUPPLIED || g_hash_table_contains(told, entry->key))
            continue;
        if (is_described && written_value(merged, entry->key))
            continue;
        if (variant_ignores(setup->samples, variant, own->title, entry->key))
            continue;

        g_autofree char *value = value_words(entry->value);
        g_autofree char *words = description_setting(setup, settings, own, entry->key, entry->value, value);
        add_clause(clauses, "%s", words);
    }
}

static bool has_several_processes(const Ini *settings, const Section *section)
{
    const char *list = written_value(section, "processes");
    g_auto(GStrv) names = parse_list(list ? list : "");
    if (g_strv_length(names) != 1)
        return *names != NULL;

    uint32_t low, high;
    g_autofree char *base = NULL;
    g_autofree char *fault = process_name_read(*names, &base, &low, &high);
    if (fault || low == high)
        return false;

    g_autofree char *title = g_strconcat("process ", base, NULL);
    const Section *process = settings_section(settings, title);
    return process && g_strcmp0(written_value_or(process, "count", "1"), "1") != 0;
}

/* The array is empty if the variant lacks the section. */
static GPtrArray *clauses_of(const Description *setup, guint variant, const Section *merged, MessagingRole role)
{
    GPtrArray *clauses = texts_new();
    const Ini *settings = settings_of_variant(setup->samples, variant);
    const Section *own = settings_section(settings, merged->title);
    if (!own)
        return clauses;

    if (role == ROLE_PROCESS) {
        add_process(clauses, own);
        return clauses;
    }

    g_autoptr(GHashTable) told = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    add_phrases(clauses, setup, variant, merged, told);
    add_other_keys(clauses, setup, variant, merged, told);
    if (role == ROLE_SENDER && clauses->len && has_several_processes(settings, own))
        g_ptr_array_insert(clauses, 1, g_strdup("from each of its processes"));
    return clauses;
}

/* ---- all variants ---- */

static bool contains(GPtrArray *texts, const char *text)
{
    return g_ptr_array_find_with_equal_func(texts, text, g_str_equal, NULL);
}

/* `all` has the clauses of each variant. */
static GPtrArray *common_clauses(const GPtrArray *all)
{
    GPtrArray *common = g_ptr_array_new();
    g_ptr_array_extend(common, all->pdata[0], NULL, NULL);
    for (guint v = 1; v < all->len; v++)
        for (guint i = common->len; i-- > 0;)
            if (!contains(all->pdata[v], common->pdata[i]))
                g_ptr_array_remove_index(common, i);
    return common;
}

/* Adds an entry with the clauses that are not in `except`, which may be NULL. */
static void add_entry(GPtrArray *entries, const char *prefix, const GPtrArray *clauses, GPtrArray *except)
{
    g_autoptr(GString) list = g_string_new("");
    for (guint i = 0; i < clauses->len; i++)
        if (!except || !contains(except, clauses->pdata[i]))
            g_string_append_printf(list, "%s%s", list->len ? ", " : "", (const char *)clauses->pdata[i]);
    if (list->len)
        g_ptr_array_add(entries, g_strconcat(prefix, list->str, NULL));
}

/* True if a variant has several sections of this role, which then need their names. */
static bool has_several(const Description *setup, MessagingRole role)
{
    for (guint v = 0; v < setup->variants; v++)
        if (written_count_role(description_settings(setup, v), role) > 1)
            return true;
    return false;
}

/* The words before an entry.  The first clause of a section says who acts; `continues` is true if the entry lacks it. */
static char *entry_prefix(const Section *section, bool is_only, bool continues)
{
    const KindRole *declared = section_role(section->kind);
    if (is_only && declared->noun)
        return continues ? g_strconcat(declared->noun, ": ", NULL) : g_strdup("");

    g_autofree char *name = phrase_unbroken(section->name);
    if (declared->noun)
        return g_strdup_printf("%s \"%s\": ", declared->noun, name);
    return g_strdup_printf("\"%s\"%s ", name, declared->role == ROLE_PROCESS ? "" : ":");
}

static void add_section(SectionEntries *entries, const Description *setup, const Section *merged, MessagingRole role)
{
    g_autoptr(GPtrArray) all = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    for (guint v = 0; v < setup->variants; v++)
        g_ptr_array_add(all, clauses_of(setup, description_row(setup, v)->variant, merged, role));

    g_autoptr(GPtrArray) common = common_clauses(all);
    const GPtrArray *first = all->pdata[0];
    bool shares_subject = common->len && common->pdata[0] == first->pdata[0];
    bool is_only = !has_several(setup, role);
    g_autofree char *of_shared = entry_prefix(merged, is_only, !shares_subject);
    g_autofree char *of_own = entry_prefix(merged, is_only, shares_subject);

    add_entry(entries->shared[role], of_shared, common, NULL);
    for (guint v = 0; v < all->len; v++)
        add_entry(entries->own->pdata[v], of_own, all->pdata[v], common);
}

static void add_role(SectionEntries *entries, const Description *setup, MessagingRole role)
{
    guint count = 0;
    FOR_SECTIONS (section, setup->sections) {
        const KindRole *declared = section->name ? section_role(section->kind) : NULL;
        if (declared && declared->role == role && count++ < MAX_OF_ROLE)
            add_section(entries, setup, section, role);
    }

    if (count > MAX_OF_ROLE)
        g_ptr_array_add(entries->shared[role], g_strdup_printf("and %u more in the scenario", count - MAX_OF_ROLE));
}

SectionEntries section_entries_new(const Description *setup)
{
    SectionEntries entries = { .own = owner_pointers(setup->owner) };
    for (guint v = 0; v < setup->variants; v++)
        g_ptr_array_add(entries.own, owner_take(setup->owner, texts_new()));

    for (MessagingRole role = 0; role < ROLE_COUNT; role++) {
        entries.shared[role] = owner_take(setup->owner, texts_new());
        add_role(&entries, setup, role);
    }
    return entries;
}

const char *role_label(MessagingRole role)
{
    static const char *const labels[ROLE_COUNT] = { "Processes", "Workload", "Channels", "Receivers" };
    return labels[role];
}

void setup_add_role(Description *setup, const SectionEntries *entries, MessagingRole role)
{
    bool follows_short = false;
    for (guint i = 0; i < entries->shared[role]->len; i++) {
        const char *entry = entries->shared[role]->pdata[i];
        bool is_short = setup->is_brief && strlen(entry) <= MAX_SHORT_LENGTH;
        if (role != ROLE_PROCESS && !(is_short && follows_short))
            phrase_new_line(setup);

        g_string_append_printf(setup->text, "; %s", entry);
        follows_short = is_short;
    }
}

void setup_add_residents(Description *setup, const char *node)
{
    enum { MAX_NAMED = 3 };
    g_autoptr(GString) names = g_string_new("");
    guint count = 0;
    FOR_SECTIONS (section, setup->sections) {
        if (!section_role(section->kind))
            continue;

        const Param *key = params_find(section_kind(section->kind)->params, "node");
        if (g_strcmp0(description_effective(setup, section->title, key), node) == 0)
            g_string_append_printf(names, "%s%s", count++ ? ", " : "", section->name);
    }
    if (!count || count > MAX_NAMED)
        return;

    phrase_value(setup, " (", names->str);
    g_string_append_c(setup->text, ')');
}
