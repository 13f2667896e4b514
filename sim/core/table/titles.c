/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/titles.h"

#include <string.h>

#include "core/table/sheet.h"

int title_match(const char *title, const char *names)
{
    if (strlen(title) > 200) return 0;
    g_autofree char *whole = title_key(title, false), *bare = title_key(title, true), *words = title_words(title);
    g_auto(GStrv) all = g_strsplit(names, "|", -1);
    int part = 0;
    for (int i = 0; all[i]; i++) {
        if (strcmp(whole, all[i]) == 0 || strcmp(bare, all[i]) == 0) return TITLE_WHOLE - 10 * i;
        g_autofree char *word = g_strdup_printf("|%s|", all[i]);
        if (!part && strlen(all[i]) > 2 && strstr(words, word)) part = TITLE_PART - 10 * i;
    }
    return part;
}

int title_rank_weight(const char *title)
{
    int rank = title_match(title, WEIGHT_TITLES);
    if (!rank || rank > TITLE_PART) return rank;
    /* self_stake is only a part of the weight, and stake_pools counts something else. */
    if (title_match(title, "self|own|pledge|pools|list|rank|min|max|change|delta|index|address|account|accounts"))
        return rank / 2;
    if (title_match(title, "total|active|activated|effective")) rank += 5;
    return title_match(title, "weight|stake|staked") ? TITLE_WHOLE - TITLE_PART - 50 + rank : rank;
}

bool title_is_vague(const char *title)
{
    return title_match(title, "power|balance|tokens|value") && !title_match(title, "weight|stake|voting");
}

int title_rank_latency(const char *title)
{
    static const struct { const char *part; int points; } parts[] = {
        { "latency", 42 }, { "delay", 41 }, { "rtt", 40 }, { "ping", 40 }, { "value", 20 }, { "avg", 30 },
        { "mean", 30 }, { "average", 30 }, { "median", 20 }, { "p50", 20 }, { "max", -90 }, { "dev", -90 },
        { "std", -90 }, { "jitter", -90 }, { "loss", -90 }, { "count", -90 }, { "cnt", -90 },
        { "variance", -90 }, { "p9", -90 }, { "timestamp", -90 }, { "bandwidth", -90 }, { "min", -10 },
    };
    g_autofree char *key = title_key(title, false);
    int rank = title_unit(title, UNIT_TIME) ? 10 : 0;
    if (!rank && title_match(title, "num|sent|lost|received|samples")) return 0;
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) rank += strstr(key, parts[i].part) ? parts[i].points : 0;
    return MAX(rank, 0);
}

bool title_is_round_trip(const char *title)
{
    g_autofree char *key = title_key(title, false);
    return strstr(key, "rtt") || strstr(key, "ping") || strstr(key, "roundtrip");
}
