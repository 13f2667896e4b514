/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Every name, key, value, default and flag of a release still exists.
 *
 * `test_names --print` lists those of this version: one fact per line, with tabs between the fields. */
#include <stdio.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/words.h"
#include "core/metric_since.h"
#include "registry.h"
#include "scenario/metrics.h"
#include "scenario/sections.h"

static const char *names_type(ParamType type)
{
    switch (type) {
    case PARAM_COUNT: case PARAM_WHOLE: return "whole";
    case PARAM_NUMBER: return "number";
    case PARAM_SHARE: return "share";
    case PARAM_RATE: return "rate";
    case PARAM_BOOL: return "bool";
    case PARAM_DURATION: return "duration";
    case PARAM_SIZE: return "size";
    case PARAM_TEXT: return "text";
    case PARAM_FILE: return "file";
    case PARAM_CHOICE: return "choice";
    case PARAM_NODES: return "nodes";
    case PARAM_MEMBERS: return "members";
    case PARAM_LOSS: return "loss";
    case PARAM_DURATION_LAW: return "duration-law";
    case PARAM_SIZE_LAW: return "size-law";
    case PARAM_BANDWIDTH_LAW: return "bandwidth-law";
    default: return "other";
    }
}

/* `owner` is a section, or a section and a kind.  The arguments of a network can be given by their position. */
static void names_of_keys(GString *out, const char *owner, const Param *params)
{
    for (const Param *p = params; p && p->type; p++) {
        g_string_append_printf(out, "key\t%s\t%s\t%s\n", owner, p->name, names_type(p->type));
        if (g_str_has_prefix(owner, "network "))
            g_string_append_printf(out, "position\t%s\t%s\t%d\n", owner, p->name, (int)(p - params));
        if (p->fallback)
            g_string_append_printf(out, "default\t%s\t%s\t%s\n", owner, p->name, *p->fallback ? p->fallback : "(none)");
        g_string_append_printf(out, "range\t%s\t%s\t%.15g %.15g\n", owner, p->name, p->min, p->max);
        g_auto(GStrv) choices = g_strsplit(p->choices ? p->choices : "", "|", -1);
        for (char **choice = choices; *choice; choice++)
            g_string_append_printf(out, "choice\t%s\t%s\t%s\n", owner, p->name, *choice);
    }
}

static void names_of_commands(GString *out)
{
    for (guint i = 0; commands[i]; i++) {
        g_string_append_printf(out, "command\t%s\n", commands[i]->name);
        for (const GOptionEntry *flag = commands[i]->options; flag && flag->long_name; flag++) {
            const char *value = flag->arg == G_OPTION_ARG_NONE ? "alone" : "value";
            g_string_append_printf(out, "flag\t%s\t--%s\t%s\n", commands[i]->name, flag->long_name, value);
            if (flag->short_name)
                g_string_append_printf(out, "flag\t%s\t-%c\t--%s\n", commands[i]->name, flag->short_name,
                                       flag->long_name);
        }
    }
}

/* Free the text. */
static char *names_text(void)
{
    GString *out = g_string_new("");
    for (const SectionKind *kind = section_kinds(); kind->name; kind++) {
        g_string_append_printf(out, "section\t%s\n", kind->name);
        names_of_keys(out, kind->name, kind->params);
        if (kind->kind && kind->kind->fallback)
            g_string_append_printf(out, "default\t%s\tkind\t%s\n", kind->name, kind->kind->fallback);
    }
    for (const Category *category = categories; category->name; category++)
        for (guint i = 0; strcmp(category->section, "metric") != 0 && category->variants[i]; i++) {
            g_autofree char *owner = g_strconcat(category->section, " ", category->variants[i]->name, NULL);
            g_string_append_printf(out, "kind\t%s\n", owner);
            names_of_keys(out, owner, category->variants[i]->params);
        }
    for (const ValueForm *form = distribution_forms; form->name; form++)
        g_string_append_printf(out, "distribution\t%s\n", form->name);
    for (const ValueForm *form = node_set_forms; form->name; form++)
        g_string_append_printf(out, "nodes\t%s\n", form->name);
    g_autoptr(GPtrArray) declared = metrics_declared(true);
    for (guint i = 0; i < declared->len; i++) {
        const MetricName *metric = declared->pdata[i];
        g_string_append_printf(out, "metric\t%s\t%s\n", metric->name, metric->unit);
    }
    names_of_commands(out);
    return g_string_free(out, FALSE);
}

/* What 0.2.0 changed on purpose.  The release notes have the lines that restore the old values. */
static const char *const changed[] = {
    "default\tprotocol scribe\theartbeat\t2 s", "default\tprotocol scribe\ttimeout\t6 s",
    "default\trecord\tdeliveries\tfirst", NULL
};

/* Never true: a link without this key has always had the loss of the network. */
static const char misstated[] = "default\tlink\tloss\t0";

/* True if the range "MIN MAX" contains the range `then`.  "0 0" means that there are no limits. */
static bool range_contains(const char *now, const char *then)
{
    char *rest;
    double low = g_ascii_strtod(now, &rest), high = g_ascii_strtod(rest, NULL);
    double old_low = g_ascii_strtod(then, &rest), old_high = g_ascii_strtod(rest, NULL);
    if (low == 0 && high == 0) return true;
    if (old_low == 0 && old_high == 0) return low <= 0 && high >= 4e9;          /* more than there can be nodes */
    return low <= old_low && high >= old_high;
}

/* `lasts` maps a line without its last field to that field. */
static bool still_holds(const char *line, GHashTable *lines, GHashTable *lasts)
{
    if (g_hash_table_contains(lines, line) || strcmp(line, misstated) == 0) return true;
    const char *then = strrchr(line, '\t') + 1;
    g_autofree char *head = g_strndup(line, (gsize)(then - line));
    const char *now = g_hash_table_lookup(lasts, head);
    if (!now) return false;
    if (g_str_has_prefix(line, "range\t")) return range_contains(now, then);
    /* A choice with yes and no takes the same spellings as a switch. */
    if (g_str_has_prefix(line, "key\t") && strcmp(then, "bool") == 0 && strcmp(now, "choice") == 0) {
        const char *key = head + strlen("key");
        g_autofree char *yes = g_strconcat("choice", key, "yes", NULL), *no = g_strconcat("choice", key, "no", NULL);
        return g_hash_table_contains(lines, yes) && g_hash_table_contains(lines, no);
    }
    /* A key that takes a distribution also takes a constant. */
    if (g_str_has_prefix(line, "key\t")) return g_str_has_prefix(now, then) && g_str_has_suffix(now, "-law");
    /* 0.1.0 spelled two units in another way. */
    return g_str_has_prefix(line, "metric\t") && ((strcmp(then, "1") == 0 && strcmp(now, "%") == 0) ||
                                                  (strcmp(then, "bytes") == 0 && strcmp(now, "B") == 0));
}

static void names_of_a_release_still_exist(gconstpointer file)
{
    g_autofree char *present = names_text(), *released = NULL;
    g_assert_true(g_file_get_contents(file, &released, NULL, NULL));
    g_auto(GStrv) now = g_strsplit(g_strchomp(present), "\n", -1), then = g_strsplit(g_strchomp(released), "\n", -1);
    g_autoptr(GHashTable) lines = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) lasts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (char **line = now; *line; line++) {
        char *last = strrchr(*line, '\t') + 1;
        g_hash_table_add(lines, *line);
        g_hash_table_insert(lasts, g_strndup(*line, (gsize)(last - *line)), last);
    }
    g_assert_cmpuint(g_strv_length(then), >, 2000);
    for (char **line = then; *line; line++) {
        if (still_holds(*line, lines, lasts) || (strstr(file, "/0.1.0/") && g_strv_contains(changed, *line))) continue;
        g_test_message("no longer true: %s", *line);
        g_test_fail();
    }
}

/* Without METRICS_SINCE, the column of a new metric would move the columns of a release. */
static void new_metrics_name_their_release(gconstpointer version)
{
    g_autofree char *file = g_build_filename("tests/released", version, "names.tsv", NULL), *released = NULL;
    g_assert_true(g_file_get_contents(file, &released, NULL, NULL));
    g_autoptr(GPtrArray) declared = metrics_declared(true);
    for (guint i = 0; i < declared->len; i++) {
        const MetricName *metric = declared->pdata[i];
        g_autofree char *line = g_strdup_printf("\nmetric\t%s\t", metric->name);
        bool had = strstr(released, line) != NULL, later = strverscmp(metric_since(metric), version) > 0;
        if (had != later) continue;
        g_test_message("%s %s %s, but METRICS_SINCE says '%s'", (const char *)version, had ? "has" : "lacks",
                       metric->name, metric_since(metric));
        g_test_fail();
    }
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--print") == 0) {
        g_autofree char *text = names_text();
        return fputs(text, stdout) < 0;
    }
    g_test_init(&argc, &argv, NULL);
    g_autoptr(GDir) releases = g_dir_open("tests/released", 0, NULL);
    g_assert_nonnull(releases);
    for (const char *version; (version = g_dir_read_name(releases));) {
        g_autofree char *test = g_strconcat("/released/names/", version, NULL);
        if (g_ascii_isdigit(*version))
            g_test_add_data_func_full(test, g_build_filename("tests/released", version, "names.tsv", NULL),
                                      names_of_a_release_still_exist, g_free);
        g_autofree char *since = g_strconcat("/released/new-metrics/", version, NULL);
        if (g_ascii_isdigit(*version) && strverscmp(version, "0.3.0") >= 0)
            g_test_add_data_func_full(since, g_strdup(version), new_metrics_name_their_release, g_free);
    }
    return g_test_run();
}
