/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/own/requested.h"

#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "core/declared.h"
#include "core/intern.h"
#include "core/metric_text.h"
#include "core/strv.h"
#include "core/suggest.h"
#include "core/units.h"
#include "scenario/look.h"
#include "scenario/own/own.h"

enum { PERCENT_DENOMINATOR = 1000000000 };

static const char *of_options = ""; /* the metrics that the command line names, with commas */

/* ---- the names of quorums ---- */

/* Reads "67 %" or "2/3", and returns its usual spelling; NULL unless it is above 0 and at most 100 %.  Free it. */
static char *share_read(const char *text, Quorum *quorum)
{
    g_auto(GStrv) sides = g_strsplit(text, "/", 2);
    uint64_t above = 0, below = PERCENT_DENOMINATOR;
    double share;
    bool is_fraction = sides[0] && sides[1];
    if (is_fraction &&
        (!parse_count(g_strstrip(sides[0]), &above, NULL) || !parse_count(g_strstrip(sides[1]), &below, NULL)))
        return NULL;
    if (!is_fraction && sides[0] && parse_quantity(g_strstrip(sides[0]), UNIT_SHARE, &share, NULL) && share > 0 &&
        share <= 1)
        above = (uint64_t)llround(share * PERCENT_DENOMINATOR);
    if (!above || above > below || below > PERCENT_DENOMINATOR)
        return NULL;

    quorum->numerator = (uint32_t)above;
    quorum->denominator = (uint32_t)below;
    if (is_fraction)
        return g_strdup_printf("%u/%u", quorum->numerator, quorum->denominator);

    char percent[G_ASCII_DTOSTR_BUF_SIZE];
    return g_strconcat(g_ascii_formatd(percent, sizeof percent, "%.9g", 100.0 * (double)above / (double)below), " %",
                       NULL);
}

/* The result is never freed. */
static const char *joined(const char *first, const char *second, const char *third)
{
    return intern_taken(g_strconcat(first, second, third, NULL));
}

static void pair_declare(const MetricName *reached, const MetricName *time, const MetricText *needs)
{
    static const MetricFact of_trials = { NULL, METRIC_OF_TRIALS };
    MetricCases cases = { time->name, reached->name, 1,
                          "The time to a quorum counts only the publications that got so far." };
    declared_add(DECLARED_CASES, time, g_memdup2(&cases, sizeof cases));
    declared_add(DECLARED_METRIC_FACT, reached, &of_trials);
    declared_add(DECLARED_METRIC_TEXT, reached, needs);
    declared_add(DECLARED_METRIC_TEXT, time, needs);
}

static MetricName in_worst_window(const MetricName *whole, const char *function, const char *share)
{
    MetricName worst = *whole;
    worst.name = joined(function, share, ")");
    worst.label = joined(whole->label, ", worst window", "");
    worst.help = joined(whole->name, " of the window in which it is worst", "");
    return worst;
}

static void window_declare(const MetricName *whole, const MetricName *worst)
{
    MetricText text = { NULL, METRIC_IN_WINDOWS, worst->name };
    declared_add(DECLARED_METRIC_TEXT, whole, g_memdup2(&text, sizeof text));
}

static void quorum_declare(Quorum *quorum, const char *share)
{
    static const MetricText needs_request = { NULL, METRIC_NEEDS, NEEDS_REQUEST };
    static const MetricText needs_event = { NULL, METRIC_NEEDS, "a failure in mid-stream, and " NEEDS_REQUEST };
    quorum->reached = (MetricName){
        joined("quorum(", share, ")"),
        "%",
        joined("publications with a quorum of ", share, ""),
        BETTER_HIGHER,
        0,
        "share of the publications that reach this share of all members, such as 51 % or 2/3; the source and members "
        "that are down count; by weight if there are weights"
    };
    quorum->time = (MetricName){
        joined("quorum_time(", share, ")"),
        "ms",
        joined("time to a quorum of ", share, ""),
        BETTER_LOWER,
        0,
        "mean time until a publication has reached this quorum; counts only publications that get that far"
    };
    quorum->worst = in_worst_window(&quorum->reached, "quorum_worst(", share);
    quorum->worst_time = in_worst_window(&quorum->time, "quorum_time_worst(", share);

    window_declare(&quorum->reached, &quorum->worst);
    window_declare(&quorum->time, &quorum->worst_time);
    pair_declare(&quorum->reached, &quorum->time, &needs_request);
    pair_declare(&quorum->worst, &quorum->worst_time, &needs_event);
}

const Quorum *quorum_find(const char *call)
{
    static GHashTable *known; /* by the usual spelling of the share */
    const char *open = g_str_has_prefix(call, "quorum") && g_str_has_suffix(call, ")") ? strchr(call, '(') : NULL;
    g_autofree char *argument = open ? g_strndup(open + 1, strlen(open) - 2) : NULL;
    Quorum read;
    g_autofree char *share = argument ? share_read(argument, &read) : NULL;
    if (!share)
        return NULL;
    if (!known)
        known = g_hash_table_new(g_str_hash, g_str_equal);

    Quorum *quorum = g_hash_table_lookup(known, share);
    if (!quorum) {
        quorum = g_memdup2(&read, sizeof read);
        quorum_declare(quorum, share);
        g_hash_table_insert(known, g_steal_pointer(&share), quorum);
    }
    return quorum;
}

static const MetricName *metric_of_call(const char *call)
{
    const Quorum *quorum = quorum_find(call);
    if (!quorum)
        return NULL;

    const MetricName *all[] = { &quorum->worst_time, &quorum->time, &quorum->worst };
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++)
        if (strncmp(call, all[i]->name, strcspn(all[i]->name, "(")) == 0)
            return all[i];
    return &quorum->reached;
}

const MetricName *quorum_metric_find(const char *name)
{
    const MetricName *metric = metric_of_call(name);
    return metric && g_str_equal(name, metric->name) ? metric : NULL;
}

static gboolean respell_match(const GMatchInfo *match, GString *out, gpointer unused)
{
    g_autofree char *written = g_match_info_fetch(match, 0);
    const MetricName *metric = metric_of_call(written);
    g_string_append(out, metric ? metric->name : written);
    return FALSE;
}

char *quorums_respell(const char *text)
{
    static GRegex *call;
    if (!call)
        call = g_regex_new("\\bquorum(_time)?(_worst)? *\\([^()]*\\)", G_REGEX_RAW, 0, NULL);
    return g_regex_replace_eval(call, text, -1, 0, 0, respell_match, NULL, NULL);
}

char *quorum_hint(const char *word)
{
    g_autofree char *function = g_strndup(word, strcspn(word, "("));
    if (!g_str_equal(function, "quorum") && !g_str_equal(function, "quorum_time"))
        return NULL;
    if (strchr(word, '['))
        return g_strdup("; a quorum is a share of all members, so remove the part in brackets");
    if (quorum_metric_find(word))
        return g_strdup("; it needs " NEEDS_REQUEST);
    if (metric_of_call(word))
        return suggest_name(metric_of_call(word)->name);
    return g_strdup("; write a share above 0 and up to 100 %, as in quorum(67 %) or quorum_time(2/3)");
}

/* ---- requests ---- */

const char *request_of_metric(const char *metric)
{
    g_autofree char *base = g_strndup(metric, strcspn(metric, "["));
    if (g_str_equal(base, UPLOAD_PEAK))
        return UPLOAD_PEAK;
    return quorum_find(base) ? quorum_find(base)->reached.name : NULL;
}

void requested_by_option(char **option)
{
    if (!*option)
        return;

    string_reset(option, quorums_respell(*option));
    of_options = joined(of_options, ",", *option);
}

static void requests_add(GHashTable *names, const char *list)
{
    g_auto(GStrv) listed = look_names(list);
    for (char **name = listed; *name; name++) {
        const char *request = request_of_metric(*name);
        if (request)
            g_hash_table_add(names, (gpointer)request);
    }
}

static void requests_of_sections(GHashTable *names, const Ini *ini)
{
    FOR_SECTIONS (section, ini->sections)
        FOR_ENTRIES (entry, section)
            if (key_names_metrics(section->kind, entry->key))
                requests_add(names, entry->value);
}

const char *requested_metrics(const Ini *file, const GPtrArray *settings)
{
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    requests_add(names, of_options);
    requests_of_sections(names, file);
    for (guint i = 0; i < settings->len; i++)
        requests_of_sections(names, settings->pdata[i]);

    guint count;
    g_autofree char **sorted = (char **)g_hash_table_get_keys_as_array(names, &count);
    qsort(sorted, count, sizeof *sorted, compare_strings);
    return count ? intern_taken(g_strjoinv(",", sorted)) : NULL;
}
