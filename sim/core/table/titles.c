/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/titles.h"

#include <string.h>

#include "core/table/sheet.h"

enum {
    MAX_TITLE_LENGTH = 200, /* a longer cell is prose or data */
    RANK_STEP = 10,         /* between consecutive names of a list */
    TOTAL_BONUS = 5,        /* less than a step: it only breaks ties */
    TIME_UNIT_POINTS = 10,  /* a unit of time alone is weak evidence of a latency */
};

int title_match(const char *title, const char *names)
{
    if (strlen(title) > MAX_TITLE_LENGTH)
        return 0;

    g_autofree char *whole = title_key(title, false), *bare = title_key(title, true), *words = title_words(title);
    g_auto(GStrv) all = g_strsplit(names, "|", -1);
    int part = 0;
    for (int i = 0; all[i]; i++) {
        if (strcmp(whole, all[i]) == 0 || strcmp(bare, all[i]) == 0)
            return TITLE_WHOLE - RANK_STEP * i - (strcmp(whole, all[i]) != 0); /* `end` is better than end_hour */
        g_autofree char *word = g_strdup_printf("|%s|", all[i]);
        if (!part && strlen(all[i]) > 2 && strstr(words, word))
            part = TITLE_PART - RANK_STEP * i;
    }
    return part;
}

/* Like title_match(), but adjusts the score of a partial match by the other words of the title. */
static int rank_weight(const char *title, const char *names)
{
    int rank = title_match(title, names);
    if (!rank || rank > TITLE_PART)
        return rank;

    /* self_stake is only a part of the weight, and stake_pools counts something else. */
    if (title_match(title, "self|own|pledge|pools|list|rank|min|max|change|delta|index|address|account|accounts"))
        return rank / 2;
    if (title_match(title, "total|active|activated|effective"))
        rank += TOTAL_BONUS;
    return title_match(title, "weight|stake|staked") ? TITLE_SURE - TITLE_PART + rank : rank;
}

int title_rank_weight(const char *title)
{
    enum { BELOW_OTHERS = 250 };
    int crowd = title_match(title, CROWD_TITLES);
    return crowd > TITLE_PART ? crowd - TITLE_PART - BELOW_OTHERS : rank_weight(title, WEIGHT_TITLES);
}

int title_rank_place_weight(const char *title)
{
    return rank_weight(title, "weight|stake|activatedstake|activestake|totalstake|population|pop|inhabitants|nodes|"
                              "count|share|users|peers|einwohner|gewicht|votingpower|tokens");
}

/* Terms in the titles of measurements.  More points mean that the column more likely holds the typical latency. */
static const struct {
    const char *word;
    int points;
} terms[] = {
    { "latency", 42 },    { "delay", 41 },      { "rtt", 40 },        { "ping", 40 },     { "value", 20 },
    { "avg", 30 },        { "mean", 30 },       { "average", 30 },    { "median", 20 },   { "p50", 20 },
    { "min", -10 },       { "minimum", -10 },   { "max", -90 },       { "maximum", -90 }, { "dev", -90 },
    { "deviation", -90 }, { "mdev", -90 },      { "stdev", -90 },     { "std", -90 },     { "stderr", -90 },
    { "jitter", -90 },    { "loss", -90 },      { "count", -90 },     { "cnt", -90 },     { "variance", -90 },
    { "p9", -90 },        { "timestamp", -90 }, { "bandwidth", -90 }, { "distance", 0 },  { "dist", 0 },
    { "length", 0 },      { "weight", 0 },      { "duration", 0 },    { "session", 0 },   { "round", 0 },
    { "trip", 0 },        { "oneway", 0 },      { "time", 0 },        { "link", 0 },      { "edge", 0 },
    { "path", 0 },        { "net", 0 },         { "network", 0 },     { "prop", 0 },      { "propagation", 0 },
    { "packet", 0 },      { "total", 0 },       { "tcp", 0 },         { "icmp", 0 },      { "km", 0 },
    { "ns", 0 },          { "us", 0 },          { "ms", 0 },          { "sec", 0 },       { "s", 0 },
};

typedef uint64_t Terms; /* bit i stands for terms[i] */
G_STATIC_ASSERT(G_N_ELEMENTS(terms) <= 64);

/* Word segmentation by dynamic programming.  Returns the terms of a word made only of terms and digits; else none. */
static Terms terms_of_word(const char *word)
{
    enum { MAX_WORD_LENGTH = 40 };
    struct {
        bool reached;
        Terms terms;
    } prefix[MAX_WORD_LENGTH + 1] = { { true, 0 } }; /* the first i letters */
    size_t length = strlen(word);
    if (length > MAX_WORD_LENGTH)
        return 0;

    for (size_t at = 0; at < length; at++) {
        if (!prefix[at].reached)
            continue;
        if (g_ascii_isdigit(word[at])) {
            prefix[at + 1].reached = true;
            prefix[at + 1].terms |= prefix[at].terms;
        }

        for (size_t i = 0; i < G_N_ELEMENTS(terms); i++) {
            if (!g_str_has_prefix(word + at, terms[i].word))
                continue;
            size_t end = at + strlen(terms[i].word);
            prefix[end].reached = true;
            prefix[end].terms |= prefix[at].terms | (Terms)1 << i;
        }
    }
    return prefix[length].terms;
}

static Terms terms_of(const char *title)
{
    /* The last capital of an abbreviation can begin a word, as in HTTPLatency, or not, as in RTTavg. */
    g_autoptr(GString) both = g_string_new(title);
    g_string_append_c(both, ' ');
    for (const char *p = title; *p; p++) {
        if (g_ascii_isupper(*p) && g_ascii_islower(p[1]))
            g_string_append_c(both, ' ');
        g_string_append_c(both, *p);
    }

    g_autofree char *joined = title_words(both->str);
    g_auto(GStrv) words = g_strsplit(joined, "|", -1);
    Terms found = 0;
    for (char **word = words; *word; word++)
        found |= terms_of_word(*word);
    return found;
}

bool title_says(const char *title, const char *names)
{
    g_auto(GStrv) wanted = g_strsplit(names, "|", -1);
    Terms found = terms_of(title);
    for (size_t i = 0; i < G_N_ELEMENTS(terms); i++)
        if (found >> i & 1 && g_strv_contains((const char *const *)wanted, terms[i].word))
            return true;
    return false;
}

int title_rank_latency(const char *title)
{
    Terms found = terms_of(title);
    int rank = title_unit(title, UNIT_TIME) ? TIME_UNIT_POINTS : 0;
    bool counts = !rank && title_match(title, "num|sent|lost|received|samples");
    for (size_t i = 0; i < G_N_ELEMENTS(terms); i++)
        rank += found >> i & 1 ? terms[i].points : 0;
    return CLAMP(rank, 0, counts ? 1 : G_MAXINT);
}

bool title_is_round_trip(const char *title)
{
    return title_says(title, "rtt|ping") || (title_says(title, "round") && title_says(title, "trip"));
}
