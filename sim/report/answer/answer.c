/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Puts the sentences of the answer together; focus.c chooses their facts, and fact.c has their templates. */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/doubt.h"
#include "report/layout.h"

enum { LONGEST = 290 };         /* a fact is left to the table if the answer would get more characters than this */

typedef struct {
    const Samples *samples;
    guint points[2];            /* the sweep point at which the variants are compared, or two of the only variant */
    guint point_count;
    const guint *pair;          /* the only two variants to compare; NULL: all */
    bool placed;                /* the last sentence has named the sweep point */
    bool timed;                 /* a sentence has named the deadline */
    bool warned;                /* a sentence has named the overload, if there is one */
    const char *opening;        /* the clause with which the next sentence begins; may be NULL */
    bool again;                 /* `opening` has given the same metric at another sweep point */
    bool goes_on;               /* the next sentence is only the opening of another */
    const AnswerFocus *optimum; /* the focus, if focus_has_optimum() */
    guint reserved;             /* the characters of a sentence that must follow */
    GString *out;
} Answer;

static guint at(const GArray *indices, guint i) { return g_array_index(indices, guint, i); }

static void add_sentence(Answer *answer, char *sentence)
{
    if (sentence) g_string_append_printf(answer->out, "%s%s", answer->out->len ? " " : "", sentence);
    g_free(sentence);
}

/* ---- the sentence about one metric ---- */

static void value_clear(void *data)
{
    FactValue *value = data;
    g_free(value->name);
    g_free(value->cases);
}

/* Takes `name`. */
static void add_value(const Samples *samples, Fact *fact, char *name, guint variant, guint point, guint metric)
{
    FactValue value = { name, samples_mean(samples, variant, point, metric), NULL, false };
    if (!value.mean.cut) value.cases = proviso_cases(samples, variant, point, metric, fact->deadline);
    bool unfinished = strcmp(fact->metric, "delivery_ratio") == 0 && doubt_of(samples, variant, point)->ended_early;
    fact->ended_early |= value.mean.cut || unfinished;
    g_array_append_val(fact->values, value);
}

static void add_values(const Answer *answer, Fact *fact, const guint *metrics, guint count)
{
    const Samples *samples = answer->samples;
    for (guint i = 0; fact->of == FACT_SECTIONS && i < count; i++)
        add_value(samples, fact, measure_object(samples_metric(samples, metrics[i])), 0, 0, metrics[i]);
    for (guint i = 0; fact->of == FACT_SETTINGS && i < answer->point_count; i++) {
        add_value(samples, fact, sweep_phrase(samples, answer->points[i]), 0, answer->points[i], *metrics);
        g_array_index(fact->values, FactValue, i).best =
            answer->optimum && *metrics == answer->optimum->subject && answer->points[i] == answer->optimum->other;
    }
    for (guint v = 0; fact->of == FACT_VARIANTS && v < samples->variants->len; v++) {
        if (answer->pair && v != answer->pair[0] && v != answer->pair[1]) continue;
        char *name = samples->variants->len > 1 ? layout_variant(samples_label(samples, v), v) : NULL;
        add_value(samples, fact, name, v, answer->points[0], *metrics);
    }
}

static const char *phase_words(const Samples *samples, guint metric)
{
    if (!answer_is(samples, metric, PHASE_AFTER)) return NULL;
    return samples_find(samples->metrics, PHASE_DURING) >= 0 ? "After the failure" : "Once the failure has begun";
}

/* Returns the sentence about one metric, or about `count` sections of it.  The first sentence and that of a reversal
 * also name an overload. */
static char *sentence_of(Answer *answer, const guint *metric, guint count)
{
    const Samples *samples = answer->samples;
    bool settings = answer->point_count > 1;
    guint point = settings ? ANSWER_NO_POINT : answer->points[0];
    g_autoptr(GArray) values = g_array_new(FALSE, FALSE, sizeof(FactValue));
    g_array_set_clear_func(values, value_clear);
    g_autofree char *phrase = answer->placed || settings ? g_strdup("") : sweep_phrase(samples, point);
    g_autofree char *deadline = proviso_deadline(samples, point);
    Fact fact = { .opening = answer->opening, .again = answer->again, .phase = phase_words(samples, *metric),
                  .condition = phrase, .reversed = answer->pair != NULL, .receivers = proviso_receivers(samples, point),
                  .values = values, .goes_on = answer->goes_on,
                  .deadline = answer->timed && *deadline ? " in time" : deadline,
                  .of = count > 1 ? FACT_SECTIONS : settings ? FACT_SETTINGS : FACT_VARIANTS };
    fact.during = answer_is(samples, *metric, PHASE_DURING);
    fact.metric = fact.phase || fact.during ? "delivery_ratio" : samples_metric(samples, *metric);
    add_values(answer, &fact, metric, count);
    g_autofree char *text = fact_text(&fact);
    answer->timed |= fact_has_deadline(&fact);
    if (answer->goes_on) return g_steal_pointer(&text);
    g_autofree char *overload = answer->warned && !answer->pair ? g_strdup("")
                              : answer->opening ? proviso_overload(samples, samples->order, samples->points->len)
                                                : proviso_overload(samples, answer->points, answer->point_count);
    bool early = fact.ended_early && !answer->warned && !*overload;
    answer->warned = true;
    answer->opening = NULL;
    answer->again = false;
    return g_strconcat(text, overload, early ? "; the run ended too early" : "", ".", NULL);
}

/* Returns the metrics from `first` on that differ only in their section, if there is nothing else to compare. */
static guint sections_from(const Samples *samples, const GArray *facts, guint first)
{
    const char *name = samples_metric(samples, at(facts, first)), *bracket = strchr(name, '[');
    guint count = 1;
    if (!bracket || samples->variants->len * samples->points->len > 1 || answer_phase(samples, at(facts, first)))
        return count;
    while (first + count < facts->len && !answer_phase(samples, at(facts, first + count)) &&
           strncmp(samples_metric(samples, at(facts, first + count)), name, (size_t)(bracket - name) + 1) == 0) count++;
    return count;
}

static bool has_room(const Answer *answer, const char *sentence)
{
    return layout_width(answer->out->str) + layout_width(sentence) + answer->reserved <= LONGEST;
}

/* Adds the sentences of the facts before `end`; after the first `needed` facts, only while there is room. */
static void add_facts(Answer *answer, const GArray *facts, guint end, guint needed)
{
    for (guint i = 0, count; i < end; i += count) {
        count = sections_from(answer->samples, facts, i);
        g_autofree char *sentence = sentence_of(answer, &g_array_index(facts, guint, i), count);
        if (i >= needed && !has_room(answer, sentence)) return;
        add_sentence(answer, g_steal_pointer(&sentence));
        answer->placed = true;
    }
}

/* Returns the sentence about another sweep point, after which the described one must be named again. */
static char *sentence_elsewhere(Answer *answer, guint point, guint metric, const guint *pair)
{
    Answer there = *answer;
    there.points[0] = point;
    there.pair = pair;
    there.placed = answer->placed = false;
    char *sentence = sentence_of(&there, &metric, 1);
    answer->timed = there.timed;
    answer->warned = there.warned;
    return sentence;
}

/* ---- sentences about all sweep points ---- */

/* Returns "All nodes are reached" or "At least 98.6 % of the nodes are reached", if this says it for all variants and
 * sweep points; else NULL. */
static char *overall_text(const Samples *samples, guint reach)
{
    double least, most;
    if (!samples_extremes(samples, reach, &least, &most)) return NULL;
    bool alike = samples->variants->len * samples->points->len > 1 && least >= THRESHOLD_MOST &&
                 !choice_varies(samples, reach);
    if (least < 1 && !alike) return NULL;
    g_autofree char *amount = proviso_least(samples, least), *deadline = proviso_deadline(samples, ANSWER_NO_POINT);
    *amount = g_ascii_toupper(*amount);
    return g_strconcat(amount, " are reached", deadline, NULL);
}

/* Replaces the first fact by `text`.  Unless the user has asked for the nodes reached, that rarely answers the question,
 * so the same sentence goes on with the metric that does. */
static void add_overall(Answer *answer, const char *text, GArray *facts, guint subject)
{
    const Samples *samples = answer->samples;
    g_autoptr(GArray) asked = choice_answer(samples);
    g_array_remove_index(facts, 0);
    answer->timed = true;
    bool alone = samples->variants->len * samples->points->len == 1;
    if (facts->len && !asked->len && (at(facts, 0) == subject || alone)) {
        g_autofree char *whole = alone && facts->len > 1 ? measure_base(samples_metric(samples, at(facts, 1))) : NULL;
        if (whole && answer_is(samples, at(facts, 0), whole)) g_array_remove_index(facts, 0);       /* its parts say more */
        answer->opening = text;
        return;
    }
    g_autofree char *overload = proviso_overload(samples, samples->order, samples->points->len);
    add_sentence(answer, g_strconcat(text, overload, ".", NULL));
    answer->warned = true;
}

/* True if no variant works at this sweep point, so that comparing them there is only half the answer. */
static bool all_fall_short(const Samples *samples, guint point, guint reach)
{
    for (guint v = 0; v < samples->variants->len; v++)
        if (samples_mean(samples, v, point, reach).value >= THRESHOLD_NEARLY_ALL && !doubt_overloaded(samples, v, point))
            return false;
    return true;
}

/* Begins with the threshold of the nodes reached, if there is one.  For the only variant, the next sentence is about the
 * values beyond it, and the other facts are about the last good value. */
static void add_threshold(Answer *answer, GArray *facts, GArray *points)
{
    const Samples *samples = answer->samples;
    guint reach = at(facts, 0);
    if (samples->variants->len > 1 && !all_fall_short(samples, answer->points[0], reach)) return;
    Threshold found = threshold_find(samples, reach);
    if (!found.text) return;
    add_sentence(answer, g_strconcat(found.text, ".", NULL));
    g_free(found.text);
    answer->timed = true;
    if (samples->variants->len == 1) g_array_set_size(points, 0);
    g_array_append_val(points, found.inside);
    if (samples->variants->len > 1) return;
    if (samples->keys->len > 1) {
        g_array_set_size(facts, 0);
        return;
    }
    answer->points[0] = found.outside;
    answer->points[1] = found.farthest;
    answer->point_count = found.outside == found.farthest ? 1 : 2;
    g_array_append_vals(points, answer->points, answer->point_count);
    add_sentence(answer, sentence_of(answer, &reach, 1));
    g_array_remove_index(facts, 0);
    answer->points[0] = found.inside;
    answer->point_count = 1;
}

/* ---- the answer ---- */

char *answer_at(const Samples *samples, const GArray *chosen, guint point)
{
    Answer answer = { .samples = samples, .points = { point }, .point_count = 1, .out = g_string_new("") };
    g_autoptr(GArray) facts = focus_facts(samples, chosen, at(chosen, 0), point);
    add_facts(&answer, facts, facts->len, 1);
    return g_string_free(answer.out, FALSE);
}

static bool comes_first(const Samples *samples, guint point, guint other)
{
    guint i = 0;
    while (samples->order[i] != point && samples->order[i] != other) i++;
    return samples->order[i] == point;
}

/* Returns the number of facts up to the subject, which must have their sentence.  Communication models have no table
 * for further metrics of `answer`, so these must, too. */
static guint facts_needed(const Samples *samples, const GArray *facts, guint subject)
{
    g_autoptr(GArray) asked = choice_answer(samples);
    if (asked->len && exchange_applies(samples)) return facts->len;
    for (guint i = 0; !choice_of_models(samples) && i < facts->len; i++)
        if (at(facts, i) == subject) return i + 1;
    return MIN(facts->len, 1);
}

/* Adds the sentence about a reversal, or about the other end of the sweep if there is room.  Returns true if it did. */
static bool add_turn(Answer *answer, const OtherPoint *turn)
{
    if (turn->point == ANSWER_NO_POINT) return false;
    g_autofree char *sentence = sentence_elsewhere(answer, turn->point, turn->metric,
                                                   turn->reversed ? turn->variants : NULL);
    if (!turn->reversed && !has_room(answer, sentence)) return false;
    add_sentence(answer, g_steal_pointer(&sentence));
    return true;
}

/* The note or warning on the runs stands further down, but the numbers must not seem certain without it. */
static void add_few_runs(Answer *answer, const GArray *points)
{
    bool few = false;
    for (guint i = 0; i < points->len; i++)
        for (guint v = 0; v < answer->samples->variants->len; v++)
            few |= doubt_of(answer->samples, v, at(points, i))->runs_needed > 0;
    if (few) add_sentence(answer, g_strdup("More runs may change this."));
}

char *answer_quoting(const Samples *samples, const GArray *chosen, const AnswerFocus *focus, GArray *points)
{
    Answer answer = { .samples = samples, .points = { focus->point }, .point_count = 1, .out = g_string_new("") };
    g_autoptr(GArray) facts = focus_facts(samples, chosen, focus->subject, focus->point);
    OtherPoint turn = turn_find(samples, focus, facts);
    bool two = focus->other != ANSWER_NO_POINT;
    g_array_append_val(points, focus->point);
    if (two) g_array_append_val(points, focus->other);
    if (two && samples->variants->len == 1) {
        bool first = comes_first(samples, focus->point, focus->other);
        answer.points[!first] = focus->point;
        answer.points[first] = focus->other;
        answer.point_count = 2;
    }
    if (focus_has_optimum(samples, focus)) answer.optimum = focus;
    bool of_reach = facts->len && answer_is(samples, at(facts, 0), "delivery_ratio");
    g_autofree char *overall = of_reach ? overall_text(samples, at(facts, 0)) : NULL;
    if (overall) add_overall(&answer, overall, facts, focus->subject);
    else if (of_reach && !turn.reversed) add_threshold(&answer, facts, points);
    bool told_later = turn.reversed && turn.point == focus->other;
    g_autofree char *smallest = NULL;
    if (two && samples->variants->len > 1 && facts->len && !told_later) {
        answer.goes_on = true;
        answer.opening = smallest = sentence_elsewhere(&answer, focus->other, at(facts, 0), NULL);
        answer.goes_on = false;
        answer.again = true;
    }
    guint needed = facts_needed(samples, facts, focus->subject);
    bool compared = facts->len && at(facts, 0) == focus->subject;
    char *chance = turn.reversed ? NULL : chance_text(samples, focus->point, focus->subject, compared);
    answer.reserved = chance ? layout_width(chance) : 0;
    add_facts(&answer, facts, turn.reversed ? needed : facts->len, needed);
    add_sentence(&answer, chance);
    answer.reserved = 0;
    char *leaders = turn.reversed ? turn_leaders(samples, focus->subject, points) : NULL;
    if (leaders) add_sentence(&answer, leaders);
    else if (add_turn(&answer, &turn)) g_array_append_val(points, turn.point);
    add_few_runs(&answer, points);
    return g_string_free(answer.out, FALSE);
}

char *answer_text(const Samples *samples, const GArray *chosen)
{
    AnswerFocus focus = answer_focus(samples, chosen);
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(guint));
    return answer_quoting(samples, chosen, &focus, points);
}
