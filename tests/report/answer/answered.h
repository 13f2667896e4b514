/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer for invented results, as one line of text. */
#pragma once
#include "report/answer/answer.h"
#include "report/answer/quote.h"
#include "report/described.h"
#include "report/goal/goals.h"
#include "world/features/note_topics.h"

#define ASK(metrics) ";[scenario]; answer = " metrics ";"
#define PLOT(x, y) ";[plot p]; x = " #x "; y = " #y ";"

/* It must follow all other lines of the scenario. */
#define GOAL(metric, op, value) ";[expect e]; metric = " #metric "; op = " #op "; value = " #value ";"

/* A key of the design.  AT() sets a condition. */
#define GOSSIP ";[protocol]; kind = gossip; [sweep]; protocol.fanout = 1, 2;"
#define FANOUT(variant, fanout) "; row " #variant " {\"protocol.fanout\": " #fanout "};"

/* These follow the values of a row. */
#define EXACT "; run_facts(deterministic) VALUES (1);"
#define REMARK(topic) "; remark(topic) VALUES ('" topic "');"
#define PENDING REMARK(REMARK_END)
#define OVERLOADED "; metric(name, value) VALUES ('overloaded_nodes', 1);"

/* Five equal differences prove an order.  The paired runs of ABOUT_20 and ABOUT_22 differ by 11, -8 and 3. */
#define MEAN(ms) "; latency_mean_ms: " #ms "*5;"
#define ABOUT_20 "; latency_mean_ms: 10 20 30;"
#define ABOUT_22 "; latency_mean_ms: 21 12 33;"

/* One run without randomness, with 100 receivers.  The times are in ms. */
#define REACHES(half, all) "; delivery_ratio: 100/100; histogram latency: " #half "e6*50 " #all "e6*50" EXACT
#define STOPS_AT(count, ms) "; delivery_ratio: " #count "/100; histogram latency: " #ms "e6*" #count EXACT

/* The plan only supplies the goals; the rows are those of the results.  The table lasts until the next call. */
static inline const Goals *judge_goals(Samples *samples)
{
    static Plan *plan;
    static Goals *table;
    g_clear_pointer(&table, goals_free);
    g_clear_pointer(&plan, plan_free);

    const char *goals = strstr(samples->text, "[expect");
    if (!goals)
        return NULL;

    g_autofree char *text = g_strconcat("[network]\nlatency = 1 ms\n[overlay]\nkind = chain\nnodes = 4\n[protocol]\n"
                                        "kind = flood\n[workload w]\nkind = publish\n",
                                        goals, NULL);
    g_autoptr(GError) error = NULL;
    plan = plan_parse(text, strlen(text), "s.ini", NULL, &error);
    g_assert_no_error(error);
    return table = goals_judge(plan, samples);
}

static inline Overview *overview_of(Samples *samples)
{
    const Goals *goals = judge_goals(samples);
    g_autoptr(GArray) detailed = choice_key_metrics(samples);
    Comparison comparison = { .samples = samples, .metrics = detailed, .goals = goals };
    if (row_count(samples) > 1)
        g_assert_true(baseline_find(samples, NULL, &comparison.baseline, NULL));
    return overview_new(&comparison);
}

static inline void describe_document(const Document *document, GString *out)
{
    g_autofree char *screen = document_terminal(document, SCREEN_WIDTH, false);
    g_autoptr(GRegex) blanks = g_regex_new("\\s+", 0, 0, NULL);
    g_autofree char *line = g_regex_replace_literal(blanks, screen, -1, 0, " ", 0, NULL);
    g_string_append(out, g_strstrip(line));
}

static inline void describe_answer(Samples *samples, GString *out)
{
    g_autoptr(Overview) overview = overview_of(samples);
    g_autoptr(Document) document = document_new();
    answer_add(document, overview, true);
    describe_document(document, out);
}
