/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the table of expected and measured results. */
#include <math.h>
#include <string.h>

#include "experiment/database/inventory.h"
#include "report/stored/comment.h"
#include "report/judge/expectation.h"
#include "report/stored/repeat.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"
#include "web/page/page_private.h"

struct PageGoals {
    Plan *plan;                 /* NULL if the scenario has no goals, or is damaged */
    GArray *verdicts;
};

static bool has_goals(const Samples *samples)
{
    const GPtrArray *sections = settings_file(samples)->sections;
    for (guint i = 0; i < sections->len; i++)
        if (strcmp(((const Section *)sections->pdata[i])->kind, "expect") == 0) return true;
    return false;
}

PageGoals *page_goals_new(Samples *samples)
{
    PageGoals *goals = g_new(PageGoals, 1);
    goals->plan = has_goals(samples) ? repeat_plan(samples) : NULL;
    goals->verdicts = goals->plan ? expectation_judge(goals->plan, samples) : g_array_new(FALSE, FALSE, sizeof(Verdict));
    return goals;
}

void page_goals_free(PageGoals *goals)
{
    g_array_unref(goals->verdicts);
    plan_free(goals->plan);
    g_free(goals);
}

/* A difference of shares is in points. */
static char *shown_text(const Expect *expect, double value)
{
    Scale scale = measure_scale(expect->metric, 0);
    const char *unit = expect->against && measure_is_share(expect->metric) ? "points" : scale.unit;
    g_autofree char *number = digits_format("%.12g", value * scale.factor);
    return g_strconcat(number, *unit ? " " : "", unit, NULL);
}

/* Returns, for example, "≥ 99.9 %". */
static char *expected_text(const Expect *expect)
{
    g_autofree char *low = shown_text(expect, expect->value);
    g_autofree char *high = expect->op == EXPECT_WITHIN ? shown_text(expect, expect->high) : NULL;
    return g_strconcat(expectation_sign(expect), low, high ? " to " : NULL, high, NULL);
}

static char *name_of(const Verdict *verdict) { return g_strdelimit(g_strdup(verdict->expect->name), "-", ' '); }

/* Says where the value of an expectation was measured: "tree, with 20 % of the nodes crashed".  Free the text. */
static char *where_of(const Samples *samples, const Verdict *verdict)
{
    int point = verdict->point ? samples_find(samples->points, verdict->point) : -1;
    g_autofree char *variant = g_strjoin(" minus ", verdict->variant, verdict->expect->against, NULL);
    g_autofree char *phrase = point < 0 ? g_strdup("") : sweep_phrase(samples, (guint)point);
    bool named = *variant && strcmp(variant, "default") != 0;
    return g_strconcat(named ? variant : "", named && *phrase ? ", " : "", *phrase ? "with " : "", phrase, NULL);
}

static void add_verdict(Table *table, const Samples *samples, const Verdict *verdict)
{
    const char *metric = verdict->expect->metric;
    double observed = expectation_rounded(verdict->expect, verdict->observed, 4);
    table_take(table, name_of(verdict));
    table_take(table, measure_noun(metric));
    table_take(table, where_of(samples, verdict));
    table_take(table, expected_text(verdict->expect));
    table_take(table, isnan(observed) ? g_strdup("no data") : shown_text(verdict->expect, observed));
    table_add(table, verdict->holds ? "✓ holds" : "✗ fails");
}

/* Says how many expectations fail, and names the first of them; NULL if all hold.  Free the text. */
static char *failed_text(const GArray *verdicts)
{
    guint failed = 0;
    g_autofree char *first = NULL;
    for (guint i = 0; i < verdicts->len; i++) {
        const Verdict *verdict = &g_array_index(verdicts, Verdict, i);
        if (!verdict->holds && !failed++) first = name_of(verdict);
    }
    return !failed ? NULL : g_strdup_printf("%u of %u expectations fail%s, first: %s", failed, verdicts->len,
                                            failed == 1 ? "s" : "", first);
}

void page_failed(Page *page)
{
    g_autofree char *failed = failed_text(page->goals->verdicts);
    g_autofree char *sentence = g_strconcat(failed ? failed : "", ".", NULL);
    if (failed && !inventory_is_of_search(page->samples->db)) page_paragraph(page, sentence);
}

/* Writes the comment at the top of the scenario, without its first paragraph.  The page already shows that paragraph as
 * the question of the experiment. */
static void write_comment(Page *page)
{
    g_autoptr(GArray) blocks = comment_blocks(page->samples->text);
    g_autofree char *question = comment_question(page->samples->text);
    for (guint i = *question ? 1 : 0; i < blocks->len; i++) {
        const CommentBlock *block = &g_array_index(blocks, CommentBlock, i);
        if (block->is_table) page_code(page, block->text->str);
        else page_paragraph(page, block->text->str);
    }
}

void page_expectations(Page *page)
{
    const GArray *verdicts = page->goals->verdicts;
    guint count = verdicts->len;
    g_autofree char *failed = failed_text(verdicts);
    page_section(page, "Expectations", failed ? failed : count ? "all hold" : "");
    write_comment(page);
    if (!count) {
        page_paragraph(page, "The scenario has no [expect] sections.");
        return;
    }
    Table *table = table_new("llllrl");
    table_row(table, "expectation", "metric", "where", "expected", "result", "", NULL);
    for (guint i = 0; i < count; i++) add_verdict(table, page->samples, &g_array_index(verdicts, Verdict, i));
    page_table(page, table);
    if (failed && inventory_is_of_search(page->samples->db))
        page_paragraph(page, "These runs come from a search. An expectation fails here if any tried setting misses it.");
}
