/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `explain`: describes everything that has a given name. */
#include <string.h>

#include "cli/glossary.h"
#include "cli/plugin.h"
#include "cli/words.h"
#include "core/declared.h"
#include "core/defaults.h"
#include "core/preset.h"
#include "core/suggest.h"
#include "core/synonym.h"
#include "detector/detector.h"
#include "report/format/table.h"
#include "report/summary/summary.h"
#include "registry.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"

typedef struct {
    const char *name;           /* the argument of `explain` */
    const char *section;        /* "overlay" if the argument is "overlay.degree"; NULL: any section */
    const char *key;
    unsigned found;             /* number of descriptions printed */
    unsigned keys;              /* how many of them describe a key or a common word, which more may contain */
    GPtrArray *names;           /* all known names, to suggest a similar one */
} Search;

static void blank_line(Search *search)
{
    if (search->found++) g_print("\n");
}

/* `owner` is a protocol, overlay or detector. */
static void print_message_kinds(const char *heading, const void *owner)
{
    g_autoptr(GString) names = g_string_new("");
    const MessageKind *row;
    for (unsigned i = 0; (row = declared_message_kind(owner, i)); i++)
        g_string_append_printf(names, "%s%s", i ? ", " : "", row->name);
    if (names->len)
        words_print(4, "  %s: %s", heading, names->str);
}

static void print_keys(const Param *params)
{
    for (const Param *p = params; p && p->type; p++) {
        g_autofree char *value = words_value(p);
        words_print(4, "  %s: %s", p->name, p->help);
        g_autofree char *when = words_condition(p);
        words_print(6, "      %s%s%s", value, when ? "; applies only if " : "", when ? when : "");
    }
}

/* Prints a row below a name.  If `wraps`, a long text continues on further lines. */
static void print_row(const char *label, const char *text, bool wraps)
{
    static const TableColumn columns[] = { { .align = 'l', .gap = 2, .width = 8 }, { .gap = 1 } };
    g_autofree char *line = table_line(columns, (const char *[]){ label, text, NULL });
    if (wraps) words_print(columns[0].gap + columns[0].width + columns[1].gap, "%s", line);
    else g_print("%s\n", line);
}

static void print_key(Search *search, const char *where, const Param *param)
{
    g_autofree char *type = param_type_text(param), *range = words_range(param);
    blank_line(search);
    search->keys++;
    words_print(2, "%s, a key of %s: %s", param->name, where, param->help);
    print_row("value", type, false);
    if (range) print_row("range", range, false);
    g_autofree char *usual = key_default_text(param);
    print_row("default", !usual ? "none; this key is required" : *usual ? usual : "none", true);
    g_autofree char *when = words_condition(param);
    g_autofree char *condition = when ? g_strconcat("only if ", when, NULL) : NULL;
    if (condition) print_row("applies", condition, true);
}

/* Each Protocol and each Overlay starts with its Variant. */
static void print_own_metrics(const char *section, const void *kind)
{
    const Protocol *protocol = strcmp(section, "protocol") == 0 ? kind : &(const Protocol){ 0 };
    const LiveOverlay *live = strcmp(section, "overlay") == 0 ? ((const Overlay *)kind)->live : NULL;
    const MetricName *const tables[] = { live ? live->counters : protocol->counters, protocol->values,
                                         metrics_of_measures(live ? live->measures : protocol->measures) };
    for (size_t t = 0; t < G_N_ELEMENTS(tables); t++)
        for (const MetricName *m = tables[t]; m && m->name; m++) words_print(4, "  metric %s: %s", m->name, m->help);
}

static void print_presets(const Param *params)
{
    for (const Preset *row = presets_of(params); row && row->name; row++) {
        words_print(4, "  preset %s: %s", row->name, row->values);
        words_print(6, "      source: %s", row->source);
    }
}

static void print_origin(const Variant *variant)
{
    if (variant->source) words_print(4, "  source: %s", variant->source);
    if (variant->omits) words_print(4, "  not simulated: %s", variant->omits);
    if (variant->note) words_print(4, "  note: %s", variant->note);
}

static void print_variant(Search *search, const Category *category, const Variant *variant)
{
    blank_line(search);
    words_print(2, "%s (%s): %s", variant->name, category->section, variant->summary);
    print_origin(variant);
    print_message_kinds("messages", variant);
    print_keys(variant->params);
    print_presets(variant->params);
    print_own_metrics(category->section, variant);
}

/* These sections have no keys of their own, so an example shows how to write them. */
static void print_example(const char *section)
{
    if (strcmp(section, "variant") == 0)
        g_print("  example: compare two protocols; the second also has more publications in [workload news]\n"
                "    [variant tree]\n    protocol.kind = tree\n"
                "    [variant mesh]\n    protocol.kind = flood\n    workload.news.publications = 20\n");
    if (strcmp(section, "case") == 0)
        g_print("  example: each variant runs once with crashes, and once with a lossy network\n"
                "    [case crashes]\n    failure.storm.kind = crash\n    failure.storm.fraction = 30 %%\n"
                "    [case lossy]\n    network.loss = 5 %%\n");
    if (strcmp(section, "sweep") == 0)
        g_print("  example: 2 sizes and 3 values of the key `fraction` in [failure crashes] give 6 points\n"
                "    [sweep]\n    overlay.nodes = 100, 1000\n"
                "    failure.crashes.fraction = 0 %% .. 20 %% step 10 %%\n");
}

static void print_section(Search *search, const SectionKind *kind)
{
    blank_line(search);
    words_print(2, kind->named ? "[%s NAME]: %s" : "[%s]: %s", kind->name, kind->summary);
    if (kind->kind) words_print(4, "  kind: %s", kind->kind->help);

    const Variant *of_model = NULL;
    if (model_of(kind->name, &of_model))
        print_origin(of_model);

    print_keys(kind->params);
    print_example(kind->name);
}

static void print_metric(Search *search, const MetricName *metric, const char *source)
{
    blank_line(search);
    words_print(2, "%s, a metric: %s", metric->name, metric->help);
    print_row("shown as", metric->label, false);
    print_row("unit", strcmp(metric->unit, "1") == 0 ? "none" :
              strcmp(metric->unit, "%") == 0 ? "%, stored as 0 to 1" : metric->unit, false);
    if (source) print_row("source", source, false);
}

static bool is_wanted(Search *search, const char *name)
{
    g_ptr_array_add(search->names, (gpointer)name);
    return strcmp(name, search->name) == 0;
}

/* Prints the keys in `params` that have the wanted name.  `where` describes their owner, such as "the overlay ring". */
static void search_keys(Search *search, const char *section, const char *where, const Param *params)
{
    if (search->section && strcmp(search->section, section) != 0) return;
    for (const Param *p = params; p && p->type; p++) {
        g_ptr_array_add(search->names, (gpointer)p->name);
        if (strcmp(p->name, search->key) == 0) print_key(search, where, p);
    }
}

/* True for the usual kind behind a term of the glossary, such as random-regular for "mesh". */
static bool is_basic_kind(const char *section, const char *kind)
{
    FOR_POINTERS (const GlossaryEntry, entry, glossary_entries()) {
        for (char **word = entry->words; *word; word++) {
            bool is_usual = kind_has_synonym(section, kind, *word) && !kind_difference(section, kind, *word);
            if (is_usual || g_str_equal(kind, *word))
                return true;
        }
    }
    return false;
}

/* Returns the kinds (const Variant *) of a category.  Free the array. */
static GPtrArray *basic_kinds_first(const Category *category)
{
    GPtrArray *kinds = g_ptr_array_new();
    int basic = 0;
    for (guint i = 0; category->variants[i]; i++) {
        const Variant *kind = category->variants[i];
        if (is_basic_kind(category->section, kind->name))
            g_ptr_array_insert(kinds, basic++, (gpointer)kind);
        else
            g_ptr_array_add(kinds, (gpointer)kind);
    }
    return kinds;
}

static void search_category(Search *search, const Category *category)
{
    g_autoptr(GPtrArray) kinds = basic_kinds_first(category);
    FOR_POINTERS (const Variant, variant, kinds) {
        g_autofree char *where = g_strdup_printf("the %s %s", category->section, variant->name);
        bool is_metric = strcmp(category->section, "metric") == 0;
        if (!is_metric && is_wanted(search, variant->name)) print_variant(search, category, variant);
        search_keys(search, category->section, where, variant->params);
    }
}

static void search_sections(Search *search)
{
    for (const SectionKind *kind = section_kinds(); kind->name; kind++) {
        g_autofree char *where = g_strdup_printf("[%s]", kind->name);
        if (is_wanted(search, kind->name)) print_section(search, kind);
        search_keys(search, kind->name, where, kind->params);
        bool has_kind = kind->kind && search->section && strcmp(search->section, kind->name) == 0;
        if (has_kind && strcmp(search->key, "kind") == 0) print_key(search, where, kind->kind);
    }
}

/* Returns the paper or standard that defines a metric; NULL if there is none. */
static const char *metric_source(const MetricName *metric)
{
    for (guint i = 0; metrics[i]; i++)
        for (const MetricName *m = metrics[i]->names; m->name; m++)
            if (m == metric) return metrics[i]->variant.source;
    return NULL;
}

static void search_metrics(Search *search)
{
    g_autoptr(GPtrArray) declared = metrics_declared(false);
    FOR_POINTERS (const MetricName, metric, declared) {
        if (!is_wanted(search, metric->name)) continue;
        print_metric(search, metric, metric_source(metric));
        g_autofree char *by = metric_protocols(metric->name);
        if (by) g_print("  measured by the protocols %s\n", by);
    }
}

static void search_functions(Search *search)
{
    for (const char *const *example = metric_examples; *example; example++) {
        g_autofree char *function = g_strndup(*example, strcspn(*example, "("));
        if (!is_wanted(search, g_intern_string(function)))
            continue;

        print_metric(search, metric_find(*example), NULL);
        search->keys++;
    }
}

static void search_models(Search *search)
{
    for (guint i = 0; models[i]; i++) {
        for (const MetricName *m = models[i]->metrics; m && m->name; m++)
            if (is_wanted(search, m->name)) print_metric(search, m, models[i]->variant.source);
        for (const MetricName *column = accounting_metrics(models[i]); models[i]->books && column->name; column++) {
            g_autofree char *name = g_strconcat(models[i]->books, "_", column->name, NULL);
            MetricName row = *column;
            row.name = name;
            bool reason = g_str_has_suffix(name, "…") && strncmp(search->name, name, strlen(name) - strlen("…")) == 0;
            if (reason) row.name = search->name;
            if (reason || strcmp(name, search->name) == 0)
                print_metric(search, &row,
                             "each one is counted once, as delivered, dropped, queued or in flight");
        }
    }
}

static void search_values(Search *search, const ValueForm *forms, const char *what, bool all)
{
    for (const ValueForm *form = forms; form->name; form++) {
        if (!is_wanted(search, form->name) && !all) continue;
        if (!all || form == forms) blank_line(search);
        words_print(2, "%s, a %s: %s", form->form, what, form->help);
    }
}

/* Detectors are the values of a key, and have no description of their own. */
static void search_detectors(Search *search)
{
    const Param *key = params_find(overlay_params, "detector");
    g_auto(GStrv) names = g_strsplit(key->choices, "|", -1);
    for (guint kind = 0; names[kind]; kind++) {
        g_autofree char *heading = g_strdup_printf("messages of detector = %s", names[kind]);
        if (strcmp(search->name, names[kind]) == 0 || (search->found && strcmp(search->key, key->name) == 0))
            print_message_kinds(heading, detector_of((DetectorKind)kind));
    }
}

static void search_commands(Search *search)
{
    for (guint i = 0; commands[i]; i++) {
        if (!is_wanted(search, commands[i]->name)) continue;
        g_autofree char *usage = words_usage(commands[i]);
        blank_line(search);
        g_print("%s, a command: %s\n  usage: %s\n", commands[i]->name, commands[i]->summary, usage);
    }
}

/* A word such as "delivery ratio" also stands for the metric delivery_ratio. */
static void search_glossary(Search *search)
{
    FOR_POINTERS (const GlossaryEntry, entry, glossary_entries()) {
        for (char **word = entry->words; *word; word++)
            g_ptr_array_add(search->names, *word);

        const char *word = glossary_match(entry, search->name);
        if (!word)
            continue;

        blank_line(search);
        search->keys++;
        words_print(2, "%s: %s", entry->heading, entry->meaning);

        g_autofree char *name = g_strdelimit(g_strdup(word), " ", '_');
        const MetricName *metric = strchr(word, ' ') ? metric_find(name) : NULL;
        if (metric)
            print_metric(search, metric, metric_source(metric));
    }
}

static void search_summary(Search *search)
{
    if (!is_wanted(search, "summary")) return;
    g_autofree char *text = summary_glossary();
    blank_line(search);
    g_print("%s", text);
}

/* Prints what contains the word: the best match unless the word is a name, and a few more. */
static void print_mentions(Search *search)
{
    enum { MAX_FURTHER = 10 };
    g_autoptr(GPtrArray) lines = explain_search(search->name);
    if (!lines->len) return;
    bool also = search->found;
    guint shown = MIN(lines->len, MAX_FURTHER + (also ? 0U : 1U));
    blank_line(search);
    g_print(also ? "Also related to '%s':\n" : "'%s' is not a name; related entries:\n", search->name);
    for (guint i = 0; i < shown; i++) words_print(4, "  %s", (const char *)lines->pdata[i]);
    if (shown < lines->len) g_print("  and %u more; `man banyan` has all\n", lines->len - shown);
}

static bool run(char **arguments, GError **error)
{
    if (!plugins_load(error)) return false;
    g_autofree char *words = g_strjoinv(" ", arguments);
    g_autofree char *name = g_strdup(words + (*words == '['));
    name[strcspn(name, "[](")] = '\0';                   /* remove a suffix such as [NAME] or (5) */
    g_strchomp(name);
    /* A name can have the form SECTION.KEY or SECTION.NAME.KEY. */
    const char *dot = strrchr(name, '.');
    const char *of = dot != path_key_dot(name) ? path_key_dot(name) + 1 : name;     /* nodes.NAME.protocol.fanout */
    g_autofree char *section = dot ? g_strndup(of, strcspn(of, ".")) : NULL;
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    Search search = { .name = name, .section = section, .key = dot ? dot + 1 : name, .names = names };
    search_glossary(&search);
    search_sections(&search);
    for (const Category *category = categories; category->name; category++) search_category(&search, category);
    search_metrics(&search);
    search_functions(&search);
    search_models(&search);
    search_values(&search, distribution_forms, "distribution", strcmp(name, "distribution") == 0);
    search_values(&search, node_set_forms, "set of nodes", strcmp(name, "nodes") == 0);
    search_commands(&search);
    search_summary(&search);
    if (!section && search.found == search.keys) print_mentions(&search);
    search_detectors(&search);
    if (search.found) return true;
    g_autofree char *hint = suggest_from(search.key, names);
    bool near = suggest_nearest(search.key, (char *const *)names->pdata, names->len) != NULL;
    return error_set(error, SIM_ERROR_UNKNOWN, "explain: unknown name '%s'%s", name,
                     near ? hint : "; `banyan list` leads to all names");
}

const Command command_explain = {
    .name = "explain",
    .task = TASK_LOOK_UP,
    .example = "gossip",
    .usage = "NAME...",
    .summary = "describe a term, protocol, overlay, key, section or metric",
    .details = "NAME can be a term of the glossary, an overlay, a protocol, a failure, a section, a key, a metric, a "
               "distribution, a set of nodes or a command.  Examples: delivery ratio, gossip, overlay.degree, uniform, "
               "random(5).  Prints the meaning, type, range, default and source of everything with this name.  For any "
               "other word, such as swim or backup, lists the kinds, keys and metrics whose synonyms, values or "
               "descriptions contain it.  "
               "`explain summary` defines the columns and marks of the results.",
    .options = plugin_options, .least = 1, .most = -1, .run = run,
};
