/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The remedies, as a table and as JSON. */
#include "analysis/why/remedies.h"
#include "analysis/why/why_text.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "report/stored/headline.h"
#include "report/summary/cell_text.h"
#include "scenario/cases.h"
#include "scenario/place.h"

enum { PRICES = 2 }; /* the latency and the cost */

/* ---- the lines ---- */

/* Only a line for the variant or for --set stands without its section.  A zipped key shows only its new value.  Free the text. */
static char *line_text(const MissTable *table, uint32_t variant, const Edit *edit)
{
    Layer layer = advice_written_layer(table->plan->layers, variant, edit);
    g_autofree char *section = suspect_title(&(Edit){ .section = edit->section, .name = edit->name });
    g_autofree char *path = advice_path(edit);
    g_autofree char *line = advice_replaced(table->plan, table->point, edit)
                                ? g_strconcat(path, " = ", edit->value, NULL)
                                : advice_line(table->plan, variant, table->point, edit);

    GString *text = g_string_new("");
    if (layer == LAYER_FILE || layer == LAYER_SWEEP)
        g_string_printf(text, "%s ", layer == LAYER_SWEEP ? "[sweep]" : section);
    if (layer == LAYER_CASE)
        g_string_printf(text, "[case %s] ", case_at(table->plan->layers, table->plan->points[table->point].values));
    g_string_append(text, line);
    g_string_replace(text, " ", NO_BREAK, 0);
    return g_string_free(text, FALSE);
}

static char *change_text(const MissTable *table, uint32_t variant, const Remedy *remedy)
{
    GString *text = g_string_new("");
    for (guint i = 0; i < remedy->lines->len; i++) {
        g_autofree char *line = line_text(table, variant, &g_array_index(remedy->lines, Edit, i));
        g_string_append_printf(text, "%s%s", i ? " with " : "", line);
    }
    return g_string_free(text, FALSE);
}

static void add_instruction(Document *document, const MissTable *table, const MissColumn *column)
{
    guint layers = 0;
    FOR_POINTERS (const Remedy, remedy, column->remedies->helpful)
        for (guint k = 0; k < remedy->lines->len; k++)
            layers |= 1U << advice_written_layer(table->plan->layers, column->variant,
                                                 &g_array_index(remedy->lines, Edit, k));

    VariantOrigin origin = layers_origin(table->plan->layers, column->variant);
    g_autofree char *of_file = g_strconcat(origin.file ? " of " : "", origin.file, NULL);
    g_autoptr(GString) text = g_string_new("Each change was tried alone.");
    if (layers & 1U << LAYER_VARIANT)
        g_string_append_printf(text, " To use one, set it in [variant" NO_BREAK "%s]%s%s.", origin.variant, of_file,
                               layers == 1U << LAYER_VARIANT ? "" : ", unless it names another place");
    else if (layers != 1U << LAYER_SET)
        g_string_append_printf(text, " To use one, set it in the section%s that it names.", of_file);
    if (layers & 1U << LAYER_SET)
        g_string_append(text, " Add --set to the end of the command that runs the scenario.");
    document_line(document, "%s", text->str);
}

static void add_conflicts(Document *document, const MissTable *table, const MissColumn *column)
{
    FOR_POINTERS (const Remedy, remedy, column->remedies->helpful) {
        g_autofree char *conflict = advice_conflict(table->plan, column->variant, table->point, remedy->lines);
        g_autofree char *change = change_text(table, column->variant, remedy);
        if (conflict)
            document_line(document, "To use %s, first remove the settings in which it is invalid, such as %s.", change,
                          conflict);

        for (guint k = 0; k < remedy->lines->len; k++) {
            g_autofree char *goal =
                advice_orphaned_goal(table->plan, table->point, &g_array_index(remedy->lines, Edit, k));
            if (goal)
                document_line(document, "To use %s, also update each \"where\" that names the old value, as in [%s].",
                              change, goal);
        }
    }
}

/* Zipped keys need equal numbers of values, so the line to paste is longer than that of the table. */
static void add_zipped_lines(Document *document, const MissTable *table, uint32_t variant, const Remedy *remedy)
{
    FOR_ITEMS (const Edit, edit, remedy->lines) {
        const char *replaced = advice_replaced(table->plan, table->point, edit);
        if (!replaced)
            continue;

        g_autofree char *line = advice_line(table->plan, variant, table->point, edit);
        document_paragraph(document, "The sweep has \"zip\", so %s replaces only %s. The whole line is:", edit->value,
                           replaced);
        document_code(document, line);
    }
}

/* ---- the table ---- */

static void explain_effects(Table *rows, const Remedies *remedies)
{
    g_autoptr(GString) text = g_string_new("");
    FOR_POINTERS (const Remedy, remedy, remedies->helpful) {
        for (const RemedyCandidate *part = remedy->parts; part < remedy->parts + remedy->part_count; part++)
            if (part->is_swept)
                g_string_append_printf(text, " The sweep already has %s" NO_BREAK "=" NO_BREAK "%s.", part->edit.key,
                                       part->edit.value);
            else if (part->effect)
                g_string_append_printf(text, " With %s\"%s\", %s.", part->verb ? "this " : "", part->edit.key,
                                       part->effect);
    }

    if (text->len)
        table_note(rows, "", "%s", text->str + 1);
}

/* A wrapped line could not be copied, so each has a row. */
static void add_further_lines(Table *rows, const MissTable *table, uint32_t variant, const Remedy *remedy)
{
    for (guint i = 1; i < remedy->lines->len; i++) {
        g_autofree char *line = line_text(table, variant, &g_array_index(remedy->lines, Edit, i));
        table_take(rows, g_strconcat("with ", line, NULL));
        for (int cell = 0; cell < 1 + PRICES; cell++)
            table_add(rows, "");
    }
}

/* A lower bound of the delivery ratio is none of the misses, so its mark is left out. */
static guint marks_of_misses(const Remedies *remedies, guint row)
{
    guint of_ratio = cell_judge(remedies->samples, (RowId){ row, 0 }, remedies->ratio).marks;
    return marks_of_row(remedies->samples, (RowId){ row, 0 }) | (of_ratio & 1U << MARK_ABSENCE);
}

static Table *remedy_table(const MissTable *table, const MissColumn *column)
{
    const Remedies *remedies = column->remedies;
    const Samples *samples = remedies->samples;
    Table *rows = table_new("");
    table_column(rows, 'l', "change", "");
    table_column(rows, 'r', "missed" NO_BREAK "(%)", "");

    const char *prices[PRICES] = { "latency_p99_ms", headline_cost(samples) };
    Scale scales[PRICES];
    for (int m = 0; m < PRICES; m++) {
        scales[m] = cell_scale(samples, prices[m]);
        g_autofree char *heading = cell_heading(samples, prices[m], scales[m]);
        table_column(rows, 'r', heading, "");
    }

    guint marks = 0;
    for (guint v = 0; v <= remedies->helpful->len; v++) {
        const Remedy *remedy = v ? remedies->helpful->pdata[v - 1] : NULL;
        table_take(rows, remedy ? line_text(table, column->variant, &g_array_index(remedy->lines, Edit, 0))
                                : g_strdup("none"));

        /* After the change, the mark of the row would look like a part of its value. */
        g_autofree char *missed = why_percent_text(remedy ? remedy->missed : remedies->missed);
        table_add_marked(rows, missed, summary_symbols(marks_of_misses(remedies, v)));
        marks |= marks_of_misses(remedies, v);

        for (int m = 0; m < PRICES; m++) {
            g_auto(CellText) cell = cell_text(samples, (RowId){ v, 0 }, prices[m], scales[m]);
            table_add_value(rows, &cell, false);
            marks |= cell_judge(samples, (RowId){ v, 0 }, prices[m]).marks;
        }
        if (remedy)
            add_further_lines(rows, table, column->variant, remedy);
    }

    explain_effects(rows, remedies);
    table_explain_symbols(rows, marks);
    return rows;
}

/* Says how the deliveries that judge a change differ from those of the table of causes. */
static void add_scope(Document *document, const Remedies *remedies, const WhyQuestion *question)
{
    if (question->publication != PUBLICATION_NONE)
        document_line(document, "These numbers are not limited to publication %u.", question->publication);
    if (remedies->workload && remedies->helpful->len)
        document_line(document, "Latency and cost cover all workloads.");
}

static void add_early_stop(Document *document, const Remedies *remedies)
{
    guint fewest = remedies->runs;
    FOR_POINTERS (const Remedy, remedy, remedies->helpful)
        fewest = MIN(fewest, remedy->runs);

    if (fewest < remedies->runs)
        document_line(document, "A change was clear after %u of the %u runs; --force repeats all.", fewest,
                      remedies->runs);
}

static void add_helpful(Document *document, const MissTable *table, const MissColumn *column,
                        const WhyQuestion *question)
{
    add_instruction(document, table, column);
    add_conflicts(document, table, column);
    why_first_runs_add(document, column->remedies->runs, column->replications->len);
    add_early_stop(document, column->remedies);
    add_scope(document, column->remedies, question);
    document_table(document, NULL, remedy_table(table, column));
    for (guint i = 0; i < column->remedies->helpful->len; i++)
        add_zipped_lines(document, table, column->variant, column->remedies->helpful->pdata[i]);
}

static void add_rejected(Document *document, const MissTable *table, const MissColumn *column,
                         const WhyQuestion *question)
{
    const Remedies *remedies = column->remedies;
    g_autoptr(GPtrArray) changes = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < remedies->rejected->len; i++)
        g_ptr_array_add(changes, change_text(table, column->variant, remedies->rejected->pdata[i]));

    g_autofree char *list = layout_list(changes);
    document_line(document, "Banyan tried %s, but %s %.0f" NO_BREAK "%% of the misses in the repeated runs.", list,
                  changes->len > 1 ? "none of these prevented" : "this did not prevent", 100 * REMEDY_HELPS);
    add_scope(document, remedies, question);
}

void remedies_add(Document *document, const MissTable *table, const WhyQuestion *question)
{
    FOR_ITEMS (const MissColumn, column, table->columns) {
        const Remedies *remedies = column->remedies;
        if (!remedies || (!remedies->helpful->len && !remedies->rejected->len))
            continue;

        g_autofree char *name = why_variant_text(table->plan, column->variant, " ");
        document_title(document, "What helps%s", name);
        if (remedies->helpful->len)
            add_helpful(document, table, column, question);
        else
            add_rejected(document, table, column, question);
    }
}

/* ---- JSON ---- */

/* Returns, for example, "raise degree". */
static char *advice_words(const Remedy *remedy)
{
    const RemedyCandidate *first = remedy->parts;
    GString *words = g_string_new("");
    if (first->verb)
        g_string_printf(words, "%s %s", first->verb, first->edit.key);
    else
        g_string_printf(words, "set %s = %s", first->edit.key, first->edit.value);

    for (guint i = 1; i < remedy->part_count; i++)
        g_string_append_printf(words, " and %s = %s", remedy->parts[i].edit.key, remedy->parts[i].edit.value);
    return g_string_free(words, FALSE);
}

void remedies_json(JsonBuilder *json, const MissColumn *column, bool combined)
{
    const Remedies *remedies = column->remedies;
    for (guint i = 0; remedies && i < remedies->helpful->len; i++) {
        const Remedy *remedy = remedies->helpful->pdata[i];
        if ((remedy->lines->len > 1) != combined)
            continue;

        g_autofree char *words = advice_words(remedy);
        json_add(json, "{ mechanism: %s, advice: %s", miss_kind_name(miss_column_main_kind(column)), words);
        json_add(json, combined ? "sets: [" : "set:");
        for (guint k = 0; k < remedy->lines->len; k++) {
            g_autofree char *setting = advice_override(&g_array_index(remedy->lines, Edit, k));
            json_add(json, "%s", setting);
        }
        if (combined)
            json_add(json, "]");

        json_add(json, "missed_share: %f, unchanged_share: %f, replications: [", remedy->missed, remedies->missed);
        for (guint k = 0; k < remedy->runs; k++)
            json_add(json, "%t", (gint64)g_array_index(column->replications, uint32_t, k));
        json_add(json, "]}");
    }
}
