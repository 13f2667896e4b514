/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/gossipsub/score.h"

#include "core/memory.h"

static double square(double x) { return x * x; }

/* Returns the counts of a topic for a change. */
static TopicScore *counts_of(Score *score, uint32_t topic)
{
    uint32_t at = list_place(score->topics, score->count, topic, topic);
    if (at == score->count || score->topics[at].topic != topic) {
        if (!score->room) score->topics = g_new(TopicScore, score->room = 1);
        list_insert(score->topics, score->count, score->room, at);
        score->topics[at] = (TopicScore){ .topic = topic };
    }
    score->stale = true;
    return &score->topics[at];
}

static double deficit(const ScoreRules *rules, const TopicScore *counts)
{
    return counts->active && counts->mesh < rules->mesh.threshold ? square(rules->mesh.threshold - counts->mesh) : 0;
}

static double surplus(const ScoreTerm *term, double count)
{
    return count > term->threshold ? term->weight * square(count - term->threshold) : 0;
}

static double topic_value(const ScoreRules *rules, const TopicScore *counts)
{
    double time = counts->in_mesh ? MIN((double)counts->mesh_time / (double)rules->quantum, rules->time.cap) : 0;
    return time * rules->time.weight + counts->first * rules->first.weight +
           deficit(rules, counts) * rules->mesh.weight + counts->failure * rules->failure.weight +
           square(counts->invalid) * rules->invalid.weight;
}

double score_value(const ScoreRules *rules, Score *score, uint32_t same_address)
{
    if (score->stale) {
        double sum = 0;
        for (uint32_t t = 0; t < score->count; t++) sum += topic_value(rules, &score->topics[t]) * rules->topic_weight;
        if (rules->topic_cap > 0) sum = MIN(sum, rules->topic_cap);
        score->value = sum + surplus(&rules->behavior, score->penalties);
        score->stale = false;
    }
    return score->value + surplus(&rules->address, same_address);
}

void score_graft(Score *score, uint32_t topic, SimTime now)
{
    TopicScore *counts = counts_of(score, topic);
    counts->in_mesh = true;
    counts->active = false;
    counts->grafted = now;
    counts->mesh_time = 0;
}

static void mesh_leave(const ScoreRules *rules, TopicScore *counts)
{
    counts->failure += deficit(rules, counts);
    counts->in_mesh = counts->active = false;
}

void score_prune(const ScoreRules *rules, Score *score, uint32_t topic) { mesh_leave(rules, counts_of(score, topic)); }

void score_penalty(Score *score, double count)
{
    score->penalties += count;
    score->stale = true;
}

static void decay(const ScoreRules *rules, const ScoreTerm *term, double *count)
{
    *count *= term->decay;
    if (*count < rules->zero) *count = 0;
}

void score_decay(const ScoreRules *rules, Score *score, SimTime now)
{
    if (score->away) {
        if (now > score->expires) score_clear(score);
        return;
    }
    for (uint32_t t = 0; t < score->count; t++) {
        TopicScore *counts = &score->topics[t];
        decay(rules, &rules->first, &counts->first);
        decay(rules, &rules->mesh, &counts->mesh);
        decay(rules, &rules->failure, &counts->failure);
        decay(rules, &rules->invalid, &counts->invalid);
        if (!counts->in_mesh) continue;
        counts->mesh_time = now - counts->grafted;
        counts->active |= counts->mesh_time > rules->activation;
    }
    decay(rules, &rules->behavior, &score->penalties);
    score->stale = true;
}

void score_leave(const ScoreRules *rules, Score *score, uint32_t same_address, SimTime now)
{
    if (score_value(rules, score, same_address) > 0) {
        score_clear(score);
        return;
    }
    for (uint32_t t = 0; t < score->count; t++) {
        score->topics[t].first = 0;
        mesh_leave(rules, &score->topics[t]);
    }
    score->stale = score->away = true;
    score->expires = now + rules->retain;
}

void score_clear(Score *score)
{
    g_free(score->topics);
    *score = (Score){ 0 };
}

static void mesh_delivery(const ScoreRules *rules, TopicScore *counts)
{
    if (counts->in_mesh) counts->mesh = MIN(counts->mesh + 1, rules->mesh.cap);
}

void score_validated(const ScoreRules *rules, Copies *copies, Score *first, uint32_t topic, bool valid, SimTime now)
{
    copies->state = valid ? COPIES_VALID : COPIES_INVALID;
    copies->validated = now;
    TopicScore *counts = counts_of(first, topic);
    if (!valid) {
        counts->invalid++;
        while (copies->count) counts_of(copies->senders[--copies->count], topic)->invalid++;
        return;
    }
    counts->first = MIN(counts->first + 1, rules->first.cap);
    mesh_delivery(rules, counts);
    for (uint32_t i = 0; i < copies->count; i++)
        if (copies->senders[i] != first) mesh_delivery(rules, counts_of(copies->senders[i], topic));
}

void score_duplicate(const ScoreRules *rules, Copies *copies, Score *sender, uint32_t topic, SimTime now)
{
    if (copies->state == COPIES_INVALID) {
        counts_of(sender, topic)->invalid++;
        return;
    }
    for (uint32_t i = 0; i < copies->count; i++)
        if (copies->senders[i] == sender) return;
    if (copies->count == copies->room) copies->senders = g_renew(Score *, copies->senders, copies->room += 8);
    copies->senders[copies->count++] = sender;
    if (copies->state == COPIES_VALID && now - copies->validated <= rules->window)
        mesh_delivery(rules, counts_of(sender, topic));
}
