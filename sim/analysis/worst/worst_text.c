/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/worst/worst_text.h"

#include <math.h>

#include "analysis/plan_fields.h"
#include "analysis/why/why_text.h"
#include "core/intern.h"
#include "experiment/workers/budget.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "report/format/value.h"
#include "report/stored/headline.h"
#include "scenario/node_names.h"

/* Free the text. */
static char *node_text(const Worst *worst, NodeId node)
{
    const char *name = g_array_index(worst->result->nodes, NodeRow, node).name;
    return name ? table_clean(name) : g_strdup_printf("%u", node);
}

/* ---- the screen ---- */

/* Such as "nodes" or "rack".  It is interned. */
static const char *spots_noun(const WorstAnswer *answer)
{
    const char *single = answer->links ? "link" : "node";
    return intern_taken(domain_noun_for(answer->domain ? answer->domain : single, answer->size));
}

static char *spots_text(const WorstAnswer *answer, const Worst *worst)
{
    if (worst->domains)
        return g_strjoinv(", ", worst->domains);

    GString *text = g_string_append_c(g_string_new(spots_noun(answer)), ' ');
    for (uint32_t i = 0; i < answer->size; i++) {
        g_autofree char *a = node_text(worst, worst->spots[i].a);
        g_autofree char *b = answer->links ? node_text(worst, worst->spots[i].b) : NULL;
        g_string_append_printf(text, "%s%s", i ? ", " : "", a);
        if (b)
            g_string_append_printf(text, "–%s", b);
    }
    return g_string_free(text, FALSE);
}

static const char *failures_noun(const WorstAnswer *answer)
{
    if (answer->links)
        return answer->size == 1 ? "cut link" : "cut links";

    const char *crashes = answer->size == 1 ? "crash" : "crashes";
    g_autofree char *of_domains = answer->domain ? g_strconcat(answer->domain, " ", crashes, NULL) : NULL;
    return of_domains ? g_intern_string(of_domains) : crashes;
}

/* Returns ` for "tree" and "mesh"`, or "" if the scenario has one variant; NULL if no variant passes the test. */
static char *variants_that(const WorstAnswer *answer, bool (*passes)(const Worst *))
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (uint32_t v = 0; v < answer->plan->variant_count; v++)
        if (passes(&answer->found[v]))
            g_ptr_array_add(names, g_strdup_printf("\"%s\"", plan_variant_label(answer->plan, v)));
    if (!names->len)
        return NULL;

    g_autofree char *list = layout_list(names);
    return answer->plan->variant_count > 1 ? g_strconcat(" for ", list, NULL) : g_strdup("");
}

static bool is_complete(const Worst *worst)
{
    return worst->complete;
}

static bool may_be_worse(const Worst *worst)
{
    return !worst->complete && worst->ratio > 0;
}

static bool is_harmless(const Worst *worst)
{
    return worst->ratio >= worst->plain;
}

static void add_setup(Document *document, const WorstAnswer *answer)
{
    const Plan *plan = answer->plan;
    bool has_own_failures = false;
    double runs = 0;
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        has_own_failures |= plan->scenarios[v * plan->point_count + answer->point]->failures->len > 0;
        runs += answer->found[v].runs;
    }

    plan_fields_setup(document, plan, answer->point);
    document_field(document, "Added", "%u %s%s%s", answer->size, failures_noun(answer),
                   has_own_failures ? " in addition to the scenario's own failures" : "",
                   answer->links ? "" : "; the search crashes no source");

    g_autofree char *count = measure_grouped(runs);
    document_field(document, "Search",
                   "for the lowest delivery ratio; %s runs, all with the overlay and the random seed of "
                   "replication" NO_BREAK "%u",
                   count, answer->replication);
}

static Table *table_of_variants(const Plan *plan)
{
    Table *table = table_new("");
    table_set_labels(table, plan->variant_count > 1);
    if (plan->variant_count > 1)
        table_column(table, 'l', "variant", "");
    return table;
}

static void begin_row(Table *table, const Plan *plan, uint32_t variant)
{
    if (plan->variant_count > 1)
        table_take(table, layout_variant(plan_variant_label(plan, variant), variant));
}

static void add_ratio_column(Table *table, const WorstAnswer *answer, const char *adjective)
{
    g_autofree char *heading = g_strconcat(adjective, " ", failures_noun(answer), NULL);
    table_column(table, 'r', "delivery ratio (%) with", heading);
}

static void add_ratio(Table *table, double ratio)
{
    table_take(table, isnan(ratio) ? g_strdup("no value") : value_text(ratio, measure_scale("delivery_ratio", 1)));
}

static void add_findings(Document *document, const WorstAnswer *answer)
{
    Table *table = table_of_variants(answer->plan);
    add_ratio_column(table, answer, "no added");
    add_ratio_column(table, answer, "random");
    add_ratio_column(table, answer, "worst");
    table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "the worst choice");

    for (uint32_t v = 0; v < answer->plan->variant_count; v++) {
        const Worst *worst = &answer->found[v];
        begin_row(table, answer->plan, v);
        add_ratio(table, worst->plain);
        add_ratio(table, worst->random);
        add_ratio(table, worst->ratio);

        table_take(table, is_harmless(worst) ? g_strdup("no harm found") : spots_text(answer, worst));
    }
    document_table(document, "What the search found", table);
}

/* Has a row for each variant in which the seeds make a difference. */
static void add_repetitions(Document *document, const WorstAnswer *answer)
{
    g_autoptr(Table) table = table_of_variants(answer->plan);
    add_ratio_column(table, answer, "random");
    add_ratio_column(table, answer, "the same");
    table_column(table, 'l', "the worst choice", "");

    for (uint32_t v = 0; v < answer->plan->variant_count; v++) {
        const Worst *worst = &answer->found[v];
        if (isnan(worst->confirmed_random) || is_harmless(worst))
            continue;

        begin_row(table, answer->plan, v);
        add_ratio(table, worst->confirmed_random);
        add_ratio(table, worst->confirmed);
        table_add(table, worst->weak_spot ? "is a weak spot" : "may be due to chance");
    }
    if (!table_rows(table))
        return;

    document_table(document, "The worst choice again, with new random seeds for the protocol", g_steal_pointer(&table));
    document_note(document, "",
                  "A worst choice is a weak spot if it still does more harm than random failures with the new seeds.");
}

/* Only one run has the overlay of the search.  The command works with and without the section in the file. */
static char *repeat_command(const WorstAnswer *answer, uint32_t variant)
{
    const Plan *plan = answer->plan;
    const Worst *worst = &answer->found[variant];
    g_autofree char *run = g_strdup_printf("%s:%u:%u", plan->variants[variant], answer->point, answer->replication);
    g_autofree char *only = layout_shell(run);
    GString *text = g_string_new("");
    g_string_printf(text, "banyan run %s --only %s", answer->arguments, only);

    for (char **override = worst->overrides; *override; override++) {
        g_autofree char *quoted = layout_shell(*override);
        g_string_append_printf(text, " --set %s", quoted);
    }
    if (answer->replication < plan->first_replication ||
        answer->replication - plan->first_replication >= plan->replications)
        g_string_append_printf(text, " --set scenario.first-replication=%u --replications 1", answer->replication);
    if (headline_differs_in_run(worst->result))
        g_string_append(text, " --metric delivery_ratio");

    g_autofree char *directory = g_build_filename(answer->directory, "repeated", NULL);
    g_autofree char *place = layout_shell_path(directory);
    g_string_append_printf(text, " -o %s --fresh%s", place, budget_forced ? " --force" : "");
    return g_string_free(text, FALSE);
}

static void add_section(Document *document, const WorstAnswer *answer, uint32_t variant)
{
    g_autofree char *name = why_variant_text(answer->plan, variant, " of ");
    document_title(document, "The worst choice%s, as a section for the scenario", name);
    document_code(document, answer->found[variant].section);
    document_note(document, "", "The result holds for replication %u. In others, the same failures can do less harm.",
                  answer->replication);

    if (!answer->found[variant].overrides) {
        document_paragraph(document,
                           "This section does not fit all variants and sweep points. To repeat the run, remove the "
                           "others, and set first-replication = %u and replications = 1 in [scenario].",
                           answer->replication);
        return;
    }

    g_autofree char *purpose = g_strconcat("repeat the worst choice", name, NULL);
    g_autofree char *command = repeat_command(answer, variant);
    document_command(document, purpose, "%s", command);
}

static void explain_search(Document *document, const WorstAnswer *answer)
{
    document_note(document, "", "The column \"random %s\" is the mean over different choices of the %s.",
                  failures_noun(answer), spots_noun(answer));

    g_autofree char *complete = variants_that(answer, is_complete);
    if (complete)
        document_note(document, "", "All choices were tried%s, so this replication has no worse one.", complete);

    g_autofree char *incomplete = variants_that(answer, may_be_worse);
    if (incomplete)
        document_note(document, "",
                      "Only some choices were tried%s, so a worse one may exist. A larger --runs tries more.",
                      incomplete);

    uint32_t too_large = 0;
    for (uint32_t v = 0; v < answer->plan->variant_count; v++)
        too_large += answer->found[v].too_large;
    if (too_large)
        document_note(document, "", "%u run%s too large to finish; --force lifts the limit.", too_large,
                      too_large == 1 ? " was" : "s were");
}

Document *worst_screen(const WorstAnswer *answer)
{
    Document *document = document_new();
    add_setup(document, answer);
    add_findings(document, answer);
    explain_search(document, answer);
    add_repetitions(document, answer);
    for (uint32_t v = 0; v < answer->plan->variant_count; v++)
        if (!is_harmless(&answer->found[v]))
            add_section(document, answer, v);
    return document;
}

/* ---- JSON ---- */

static void add_variant(JsonBuilder *json, const WorstAnswer *answer, uint32_t variant)
{
    const Worst *worst = &answer->found[variant];
    json_add(json, answer->links ? "{ name: %s, links: [" : "{ name: %s, nodes: [", answer->plan->variants[variant]);
    const Scenario *scenario = answer->plan->scenarios[variant * answer->plan->point_count + answer->point];
    for (const GraphElement *spot = worst->spots; answer->links && spot < worst->spots + answer->size; spot++)
        json_add(json, "[%t, %t]", (gint64)scenario_node_number(scenario, spot->a),
                 (gint64)scenario_node_number(scenario, spot->b));
    for (guint i = 0; i < worst->victims->len; i++)
        json_add(json, "%t", (gint64)scenario_node_number(scenario, g_array_index(worst->victims, NodeId, i)));
    json_add(json, "]");

    if (!answer->links && g_array_index(worst->result->nodes, NodeRow, 0).name) {
        json_add(json, "names: [");
        for (guint i = 0; i < worst->victims->len; i++) {
            g_autofree char *name = node_text(worst, g_array_index(worst->victims, NodeId, i));
            json_add(json, "%s", name);
        }
        json_add(json, "]");
    }

    json_add(json, "delivery_ratio: %f, random: %f", worst->ratio, worst->random);
    json_add(json, "confirmed: %f, confirmed_random: %f", worst->confirmed, worst->confirmed_random);
    json_add(json, "new_seeds: %d, weak_spot: %b", worst->seeds, worst->weak_spot);

    json_add(json, "without: %f, runs: %d, random_runs: %d, section: %s, tried_all: %b", worst->plain, worst->runs,
             worst->random_runs, worst->section, worst->complete);
    json_add(json, "too_large: %d", worst->too_large);

    if (worst->domains) {
        json_add(json, "domains: [");
        for (char **domain = worst->domains; *domain; domain++)
            json_add(json, "%s", *domain);
        json_add(json, "]");
    }
    json_add(json, "}");
}

char *worst_json(const WorstAnswer *answer)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ variants: [");
    for (uint32_t v = 0; v < answer->plan->variant_count; v++)
        add_variant(json, answer, v);
    json_add(json, "], replication: %d, point: %j", answer->replication, answer->plan->points[answer->point].json);
    json_add(json, "}");
    return json_end(json);
}
