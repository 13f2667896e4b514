/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/effect/variation.h"

#include <string.h>

#include "core/declared.h"
#include "core/defaults.h"
#include "core/error.h"
#include "core/strv.h"
#include "scenario/advice.h"
#include "scenario/defaults/defaults.h"
#include "scenario/defaults/supply.h"
#include "scenario/effect/effects.h"
#include "scenario/failure_times.h"
#include "scenario/layers.h"
#include "scenario/node_names.h"
#include "scenario/sets/file_links.h"

/* The loaded data to scale for a key whose numbers are not in the text of the scenario. */
typedef enum { FILE_DATA_NONE, FILE_DATA_LATENCIES, FILE_DATA_CLASSES, FILE_DATA_SAMPLES } FileData;

/* One key of one variant. */
typedef struct {
    uint32_t variant;
    Section *section;
    const Param *param;
    const char *name; /* within the section */
    FileData file_data;
} Key;

/* A variation of a key whose scenario is still to be made. */
typedef struct {
    Key key;
    Variation *variation;
} Proposal;

typedef struct {
    Variations *all;
    uint32_t point;
    GPtrArray *settings; /* array of Ini *: the merged sections of each variant */
    GHashTable *known;   /* maps "KEY HOW" to its Variation */
    GArray *proposals;   /* array of Proposal */
} VariationBuilder;

static const Scenario *scenario_of(const VariationBuilder *builder, uint32_t variant)
{
    return builder->all->plan->scenarios[variant * builder->all->plan->point_count + builder->point];
}

/* Returns the value of a key in a scenario; NULL for the keys of sections that have no kind, such as [link]. */
static const void *field_of(const Scenario *scenario, const Key *key)
{
    const Section *section = key->section;
    Subject subject = subject_unnamed(scenario, section->kind);
    if (subject.params)
        return subject_setting(&subject, key->name).field;

    FOR_PARTS (part, scenario_parts_of(scenario, section->type)) {
        subject.part = part;
        Setting setting = subject_setting(&subject, key->name);
        if (strcmp(part->name, section->name) == 0 && setting.param == key->param)
            return setting.field;
    }
    return NULL;
}

/* ---- the keys that apply ---- */

/* Appends a copy of `key` for each entry of `params` that may be varied and is not shadowed by a key of the same
 * name. */
static void add_keys(GArray *keys, Key key, const Param *params)
{
    Vocabulary words = section_vocabulary(key.section);
    for (const Param *p = params; p && p->type; p++) {
        if (vocabulary_find(&words, p->name) != p || key_is(p, KEY_NEVER_VARIED))
            continue;

        key.param = p;
        key.name = p->name;
        if (!key_is(p, KEY_VARIED_IF_WRITTEN) || section_entry(key.section, p->name))
            g_array_append_val(keys, key);
    }
}

/* A set of nodes is varied only in the keys that it has; the others follow [protocol] and [network]. */
static void add_borrowed_keys(GArray *keys, Key key, const Vocabulary *words)
{
    for (guint i = 0; i < key.section->entries->len; i++) {
        key.name = g_array_index(key.section->entries, Entry, i).key;
        key.param = vocabulary_find(words, key.name);
        if (key.param && !key_is(key.param, KEY_NEVER_VARIED))
            g_array_append_val(keys, key);
    }
}

/* Returns an array of Key: those of all sections of a variant that may be varied. */
static GArray *keys_of(const Ini *setting, uint32_t variant)
{
    GArray *keys = g_array_new(FALSE, FALSE, sizeof(Key));
    for (guint i = 0; i < setting->sections->len; i++) {
        Key key = { .variant = variant, .section = setting->sections->pdata[i] };
        Vocabulary words = section_vocabulary(key.section);
        if (section_borrows(words.kind)) {
            add_borrowed_keys(keys, key, &words);
            continue;
        }

        add_keys(keys, key, words.kind->params);
        if (words.variant)
            add_keys(keys, key, words.variant->params);
        if (words.mesh && words.mesh != words.variant)
            add_keys(keys, key, words.mesh->params);
    }
    return keys;
}

/* Returns the set of the keys that have no effect in a variant, each as "[section] key".  These are the keys about
 * which `check` would warn if the scenario wrote them all. */
static GHashTable *idle_keys(const VariationBuilder *builder, uint32_t variant, const GArray *keys)
{
    GHashTable *idle = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GPtrArray) extended = g_ptr_array_new();
    FOR_ITEMS (const Key, key, keys) {
        if (section_entry(key->section, key->name))
            continue;
        g_array_append_val(key->section->entries, ((Entry){ key->name, "", 1, LAYER_SET }));
        g_ptr_array_add(extended, key->section->entries);
    }

    Edited written = { .scenario = (Scenario *)scenario_of(builder, variant),
                       .setting = builder->settings->pdata[variant] };
    g_autoptr(Faults) found = edited_ineffective_keys(&written);
    for (guint i = 0; i < extended->len; i++)
        g_array_set_size(extended->pdata[i], ((GArray *)extended->pdata[i])->len - 1);

    for (unsigned i = 0; i < faults_count(found); i++) {
        const Fault *fault = faults_at(found, i);
        if (fault->key)
            g_hash_table_add(idle, g_strdup_printf("[%s] %s", fault->section, fault->key));
    }
    return idle;
}

/* ---- alternative values ---- */

/* Finds or creates the Variation that all variants share for this key and change. */
static Variation *variation_of(VariationBuilder *builder, const Key *key, const char *how)
{
    g_autofree char *path = advice_path(&(Edit){ key->section->kind, key->section->name, .key = key->name });
    g_autofree char *id = g_strjoin(" ", path, how, NULL);
    Variation *variation = g_hash_table_lookup(builder->known, id);
    if (variation)
        return variation;

    Owner *owner = builder->all->owner;
    variation = owner_alloc(owner, Variation, 1);
    variation->key = owner_take(owner, g_steal_pointer(&path));
    variation->how = owner_take(owner, g_strdup(how));
    variation->of = owner_alloc(owner, VariedScenario, builder->all->plan->variant_count);
    g_hash_table_insert(builder->known, g_steal_pointer(&id), variation);
    g_ptr_array_add(builder->all->list, variation);
    return variation;
}

/* Queues a change of the key for build_scenario(), unless its variant has this change already. */
static Variation *propose(VariationBuilder *builder, const Key *key, const char *how, const char *from, const char *to)
{
    Variation *variation = variation_of(builder, key, how);
    if (variation->of[key->variant].to)
        return variation;

    variation->assumption |= key_is(key->param, KEY_ASSUMPTION);
    variation->of[key->variant] = (VariedScenario){ .from = owner_take(builder->all->owner, g_strdup(from)),
                                                    .to = g_strdup(to),
                                                    .written = section_entry(key->section, key->name) != NULL };
    g_array_append_val(builder->proposals, ((Proposal){ *key, variation }));
    return variation;
}

static FileData file_data_of(const Scenario *scenario, const Key *key, const void *field, const char *value)
{
    const NetworkSettings *network = &scenario->network;
    if (field == &network->classes)
        return network->class_count ? FILE_DATA_CLASSES : FILE_DATA_NONE;
    if (field == &network->latency) {
        bool written = condition_holds(&(Subject){ .scenario = scenario }, "the latency is a random distribution") ||
                       g_ascii_isdigit(*value);
        g_autofree char *scaled = variation_scaled(key->param, value, 2, false);
        return network->override_count || !written || (!scaled && strchr(value, '(')) ? FILE_DATA_LATENCIES
                                                                                      : FILE_DATA_NONE;
    }

    bool is_law = field && key->param->type >= PARAM_DURATION_LAW;
    return is_law && ((const Distribution *)field)->kind == LAW_EMPIRICAL ? FILE_DATA_SAMPLES : FILE_DATA_NONE;
}

/* Proposes the doubled and the halved value.  Returns false if the value cannot be scaled. */
static bool propose_scaled(VariationBuilder *builder, const Key *key, const char *from)
{
    static const struct {
        const char *how;
        double factor;
    } steps[] = { { "doubled", 2 }, { "halved", 0.5 } };

    bool any = false;
    for (size_t i = 0; i < (key_is(key->param, KEY_ONLY_RAISED) ? 1 : G_N_ELEMENTS(steps)); i++) {
        g_autofree char *to =
            key->file_data ? g_strdup(steps[i].how) : variation_scaled(key->param, from, steps[i].factor, false);
        if (to)
            propose(builder, key, steps[i].how, from, to)->factor = steps[i].factor;
        any |= to != NULL;
    }
    return any;
}

/* Returns the amount that its rule would supply, or else `declared`.  Each declared choice is tried as it is. */
static const char *fitted_value(const VariationBuilder *builder, const Key *key, const char *declared)
{
    if (!key_default(key->param) || key->param->type == PARAM_CHOICE)
        return declared;

    const Section *section = key->section;
    const Edit removal = { section->kind, section->name, key->name, NULL, false };
    g_autoptr(Edited) edited = plan_edit(builder->all->plan, key->variant, builder->point, &removal, 1);
    const char *value =
        edited->scenario ? scenario_supplied(edited->scenario, section->kind, section->name, key->name) : NULL;
    return value ? value : declared;
}

/* Proposes the values of the key's KEY_TRY facts.  Returns false if it has no such fact. */
static bool propose_declared(VariationBuilder *builder, const Key *key, const char *from)
{
    /* A word in place of a number, as in max-degree = upload, is a limit already. */
    if (key->param->type == PARAM_COUNT && key->param->choices && g_ascii_isalpha(*from) &&
        g_strcmp0(from, key->param->fallback) != 0)
        return false;

    const KeyFact *fact;
    for (unsigned i = 0; (fact = key_fact(key->param, i)); i++) {
        if (fact->fact != KEY_TRY || strcmp(fact->value, from) == 0)
            continue;
        const char *to = fitted_value(builder, key, fact->value);
        propose(builder, key, to, from, to)->ideal = key->param->type != PARAM_CHOICE;
    }
    return key_is(key->param, KEY_TRY);
}

static void propose_choices(VariationBuilder *builder, const Key *key, const char *from)
{
    g_auto(GStrv) choices = g_strsplit(key->param->type == PARAM_BOOL ? "yes|no" : key->param->choices, "|", -1);
    for (char **choice = choices; *choice; choice++)
        if (strcmp(*choice, from) != 0 && !strchr(*choice, '('))
            propose(builder, key, *choice, from, *choice);
}

/* Replaces a single node by the last one, or the last one by the first. */
static void propose_node(VariationBuilder *builder, const Key *key, const char *from)
{
    uint64_t node;
    const Scenario *scenario = scenario_of(builder, key->variant);
    const OverlayFile *file = scenario_file(scenario);
    NodeId last = (file ? file->used->nodes : scenario->nodes) - 1;
    if (!key_is(key->param, KEY_ASSUMPTION) || !parse_count(from, &node, NULL) || !last)
        return;

    unsigned long lowest = scenario_node_number(scenario, 0), highest = scenario_node_number(scenario, last);
    g_autofree char *to = g_strdup_printf("%lu", node == highest ? lowest : highest);
    g_autofree char *now = g_strdup_printf("%lu", section_entry(key->section, key->name) ? node : lowest);
    propose(builder, key, "another node", now, to);
}

static void propose_values(VariationBuilder *builder, Key key)
{
    const Scenario *scenario = scenario_of(builder, key.variant);
    const void *field = field_of(scenario, &key);
    const Entry *entry = section_entry(key.section, key.name);
    g_autofree char *from =
        entry ? g_strdup(entry->value) : variation_current_value(scenario, key.section, key.param, field);
    ParamType type = key.param->type;
    key.file_data = file_data_of(scenario, &key, field, from);

    if (type == PARAM_NODES) {
        propose_node(builder, &key, from);
    } else if (type == PARAM_BOOL || type == PARAM_CHOICE) {
        if (!propose_declared(builder, &key, from))
            propose_choices(builder, &key, from);
        propose_scaled(builder, &key, strchr(from, '(') ? from : "");
    } else if ((type == PARAM_TEXT || type == PARAM_FILE) && !key.file_data && field != &scenario->network.latency) {
        propose_declared(builder, &key, from);
    } else if (is_link_column(key.section, key.name) ||
               (!propose_scaled(builder, &key, from) && !propose_declared(builder, &key, from))) {
        Variation *variation = variation_of(builder, &key, "");
        if (!variation->obstacle)
            variation->obstacle = g_strdup_printf("'%s' cannot be halved or doubled", from);
    }
}

static void propose_all(VariationBuilder *builder, uint32_t variant)
{
    g_autoptr(GArray) keys = keys_of(builder->settings->pdata[variant], variant);
    g_autoptr(GHashTable) idle = idle_keys(builder, variant, keys);
    for (guint i = 0; i < keys->len && builder->proposals->len <= VARIATIONS_MOST; i++) {
        const Key *key = &g_array_index(keys, Key, i);
        const Entry *entry = section_entry(key->section, key->name);
        g_autofree char *id = g_strdup_printf("[%s] %s", key->section->title, key->name);
        if (!g_hash_table_contains(idle, id) && !(entry && entry->layer == LAYER_SWEEP))
            propose_values(builder, *key);
    }
}

/* ---- scenarios of the variations ---- */

/* True if `b` has all entries of `a`, apart from `key`. */
static bool is_subset(const Ini *a, const Ini *b, const Key *key)
{
    FOR_SECTIONS (section, a->sections) {
        const Section *other = ini_section(b, section->type, section->name);
        FOR_ENTRIES (entry, section) {
            const Entry *same = other ? section_entry(other, entry->key) : NULL;
            bool is_key = strcmp(entry->key, key->name) == 0 && strcmp(section->title, key->section->title) == 0;
            if (!is_key && (!same || strcmp(same->value, entry->value) != 0))
                return false;
        }
    }
    return true;
}

/* True if the change only turns one variant into another, which the user has compared already. */
static bool gives_other_variant(const VariationBuilder *builder, const Proposal *proposal)
{
    const Key *key = &proposal->key;
    const Ini *own = builder->settings->pdata[key->variant];
    for (uint32_t v = 0; !proposal->variation->factor && v < builder->settings->len; v++) {
        const Ini *other = builder->settings->pdata[v];
        const Section *section = ini_section(other, key->section->type, key->section->name);
        g_autofree char *value =
            section ? variation_current_value(scenario_of(builder, v), section, key->param, NULL) : NULL;
        if (g_strcmp0(value, proposal->variation->of[key->variant].to) == 0 && is_subset(own, other, key) &&
            is_subset(other, own, key))
            return true;
    }
    return false;
}

/* Returns the scenario in which the key has this value.  If it has errors, returns NULL and sets *problem. */
static Scenario *scenario_with(VariationBuilder *builder, const Key *key, const char *value, char **problem)
{
    Edit edit = { key->section->kind, key->section->name, key->name, value, false };
    g_autoptr(Edited) edited = plan_edit(builder->all->plan, key->variant, builder->point, &edit, 1);
    if (!edited->scenario && !*problem)
        *problem = g_strdup(faults_at(edited->faults, 0)->problem);
    return g_steal_pointer(&edited->scenario);
}

static void scale_file_data(VariedScenario *varied, const Key *key, double factor)
{
    if (key->file_data == FILE_DATA_LATENCIES)
        variation_scale_latencies(varied, factor);
    if (key->file_data == FILE_DATA_CLASSES)
        variation_scale_classes(&varied->scenario->network, factor);
    const Distribution *law = key->file_data == FILE_DATA_SAMPLES ? field_of(varied->scenario, key) : NULL;
    for (uint32_t i = 0; law && i < law->count; i++)
        law->values[i] *= factor;
}

static void build_scenario(VariationBuilder *builder, const Proposal *proposal)
{
    const Key *key = &proposal->key;
    Variation *variation = proposal->variation;
    VariedScenario *varied = &variation->of[key->variant];

    variation->edit = (Edit){ .section = g_intern_string(key->section->kind),
                              .name = g_intern_string(key->section->name),
                              .key = g_intern_string(key->name) };

    if (gives_other_variant(builder, proposal))
        return;

    g_autofree char *problem = NULL;
    varied->scenario = scenario_with(builder, key, key->file_data ? varied->from : varied->to, &problem);
    if (!varied->scenario && key->param->type == PARAM_NUMBER && variation->factor) { /* it may have to be whole */
        g_autofree char *whole = variation_scaled(key->param, varied->from, variation->factor, true);
        varied->scenario = whole ? scenario_with(builder, key, whole, &problem) : NULL;
        if (varied->scenario)
            string_reset(&varied->to, g_steal_pointer(&whole));
    }

    /* Such a run would seem to have mastered a failure that its stream has never met. */
    if (varied->scenario &&
        failures_count_events(varied->scenario) < failures_count_events(scenario_of(builder, key->variant))) {
        g_clear_pointer(&varied->scenario, scenario_free);
        string_reset(&problem, g_strdup("a failure would no longer be in mid-stream"));
    }

    varied->refused = !varied->scenario;
    if (varied->scenario)
        scale_file_data(varied, key, variation->factor);
    else if (!variation->obstacle)
        variation->obstacle = g_steal_pointer(&problem);
}

Variations *variations_new(const Plan *plan, uint32_t point, GError **error)
{
    Owner *owner = owner_new();
    g_autoptr(Variations) all = owner_alloc(owner, Variations, 1);
    *all = (Variations){ plan, owner_pointers(owner), owner };
    g_autoptr(GPtrArray) settings = g_ptr_array_new_with_free_func((GDestroyNotify)ini_free);
    g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GArray) proposals = g_array_new(FALSE, FALSE, sizeof(Proposal));
    g_autoptr(Faults) ignored = faults_new("");
    VariationBuilder builder = { all, point, settings, known, proposals };

    for (uint32_t v = 0; v < plan->variant_count; v++) {
        g_ptr_array_add(settings, layers_merge(plan->layers, v, plan->points[point].values, ignored));
        (void)ini_add_implied(settings->pdata[v]);
        propose_all(&builder, v);
        if (proposals->len > VARIATIONS_MOST) {
            error_set(error, SIM_ERROR_SCENARIO,
                      "%s: the keys of all variants have more than %d other values; "
                      "use fewer variants or sections",
                      plan->path, VARIATIONS_MOST);
            return NULL;
        }
    }

    for (guint i = 0; i < proposals->len; i++)
        build_scenario(&builder, &g_array_index(proposals, Proposal, i));
    return g_steal_pointer(&all);
}

void variations_free(Variations *variations)
{
    FOR_POINTERS (Variation, variation, variations->list) {
        for (VariedScenario *varied = variation->of; varied < variation->of + variations->plan->variant_count;
             varied++) {
            g_clear_pointer(&varied->scenario, scenario_free);
            g_free(varied->stretched);
            g_free(varied->to);
        }
        g_free(variation->obstacle);
    }
    owner_free(variations->owner);
}
