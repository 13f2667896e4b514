/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repeats the histories that scores.mjs prints, and compares each score. */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "protocol/gossipsub/score.h"

enum { PEERS = 5, SHARING = 3, TOPICS = 3, MESSAGES = 400, NUMBERS = 25 };

static ScoreRules rules;
static Score scores[PEERS];
static Copies copies[MESSAGES];
static bool up[PEERS];

static void begin(const double *n)
{
    for (int p = 0; p < PEERS; p++)
        score_clear(&scores[p]), up[p] = false;
    for (int m = 0; m < MESSAGES; m++)
        g_free((void *)copies[m].senders), copies[m] = (Copies){ 0 };
    rules = (ScoreRules){
        .topic_weight = n[0],
        .time = { n[1], 0, n[2], 0 },
        .first = { n[3], n[4], n[5], 0 },
        .mesh = { n[6], n[7], n[8], n[9] },
        .failure = { n[10], n[11], 0, 0 },
        .invalid = { n[12], n[13], 0, 0 },
        .quantum = (SimTime)n[14] * SIM_MS,
        .window = (SimTime)n[15] * SIM_MS,
        .activation = (SimTime)n[16] * SIM_MS,
        .topic_cap = n[17],
        .address = { n[18], 0, 0, n[19] },
        .behavior = { n[20], n[21], 0, n[22] },
        .zero = n[23],
        .retain = (SimTime)n[24] * SIM_MS,
    };
}

static uint32_t same_address(int peer)
{
    return peer < SHARING && up[peer] ? up[0] + up[1] + up[2] : 1;
}

static void step(const char *what, SimTime now, int peer, uint32_t number)
{
    Score *score = &scores[peer];
    if (g_str_equal(what, "join"))
        score_return(score), up[peer] = true;
    else if (g_str_equal(what, "leave"))
        score_leave(&rules, score, same_address(peer), now), up[peer] = false;
    else if (g_str_equal(what, "graft"))
        score_graft(score, number, now);
    else if (g_str_equal(what, "prune"))
        score_prune(&rules, score, number);
    else if (g_str_equal(what, "penalty"))
        score_penalty(score, number);
    else if (g_str_equal(what, "duplicate"))
        score_duplicate(&rules, &copies[number], score, number % TOPICS, now);
    else if (g_str_equal(what, "decay"))
        for (int p = 0; p < PEERS; p++)
            score_decay(&rules, &scores[p], now);
    else
        score_validated(&rules, &copies[number], score, number % TOPICS, g_str_equal(what, "valid"), now);
}

int main(void)
{
    char line[1024];
    unsigned histories = 0, compared = 0, positive = 0, negative = 0;
    for (unsigned number = 1; fgets(line, sizeof line, stdin); number++) {
        double n[NUMBERS];
        char *rest = line + strcspn(line, " ");
        *rest++ = '\0';
        for (int i = 0; i < NUMBERS; i++)
            n[i] = g_ascii_strtod(rest, &rest);
        if (g_str_equal(line, "rules"))
            begin(n), histories++;
        else if (!g_str_equal(line, "scores"))
            step(line, (SimTime)n[0] * SIM_MS, (int)n[1], (uint32_t)n[2]);
        else
            for (int p = 0; p < PEERS; p++) {
                double ours = score_value(&rules, &scores[p], same_address(p));
                compared++, positive += ours > 0, negative += ours < 0;
                if (fabs(ours - n[p]) <= 1e-12 * fmax(1, fabs(n[p])))
                    continue;
                printf("line %u, peer %d: js-libp2p %.17g, simulator %.17g\n", number, p, n[p], ours);
                return 1;
            }
    }
    printf("%u histories, %u equal scores\n", histories, compared);
    return !positive || !negative;
}
