/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/sweep_title.h"

#include <string.h>

#include "core/declared.h"
#include "core/intern.h"
#include "report/exposure/written.h"
#include "report/format/layout.h"
#include "scenario/sections.h"

/* A key such as failure.storm.at.  `name` and `kind` may be NULL. */
typedef struct {
    const char *section, *name, *kind, *key;
} KeyPath;

/* The first matching row applies; NULL matches any section or kind. */
typedef struct {
    const char *section, *kind, *key, *words;
} Term;

/* Standard terms, which need no owner. */
static const Term whole_titles[] = {
    { "scenario", NULL, "deadline", "delivery deadline" },
    { "network", NULL, "latency", "network latency" },
    { "network", NULL, "jitter", "network jitter" },
    { "network", NULL, "loss", "messages lost in the network" },
    { "network", NULL, "upload", "upload bandwidth per node" },
    { "network", NULL, "download", "download bandwidth per node" },
    { "network", NULL, "connection-timeout", "timeout of a connection" },
    { "network", NULL, "sites", "sites of the network" },
    { "network", NULL, "queue", "queue size of an access link" },
    { "network", NULL, "processing", "processing time per received message" },
    { "overlay", NULL, "nodes", "nodes in the overlay" },
    { "overlay", "random-regular", "degree", "neighbors per node" },
    { "overlay", "kary-tree", "arity", "children per node" },
    { "overlay", NULL, "extra-links", "extra links" },
    { "overlay", NULL, "node-table", "node table" },
    { "overlay", NULL, "kind", "overlay" },
    { "protocol", NULL, "kind", "protocol" },
    { "protocol", NULL, "over", "transport of the protocol" },
    { "workload", "publish", "size", "publication size" },
    { "workload", "publish", "interval", "time between publications" },
    { "workload", "publish", "rate", "bit rate of the stream" },
    { "failure", "churn", "session", "session length under churn" },
    { "failure", "churn", "downtime", "downtime under churn" },
    { "failure", "crash", "at", "time of the crash" },
    { "failure", "crash", "recover-after", "downtime after the crash" },
    { "failure", "flap", "fraction", "links that flap" },
    { 0 },
};

/* Words that the owner follows.  Other keys get their name and "of". */
static const Term title_starts[] = {
    { "failure", NULL, "fraction", "nodes affected by" },
    { "failure", NULL, "count", "nodes affected by" },
    { "failure", NULL, "at", "start time of" },
    { "failure", NULL, "until", "end time of" },
    { "failure", "attack", "recover-after", "downtime after" },
    { "failure", NULL, "recover-after", "duration of" },
    { NULL, NULL, "session", "session length of" },
    { NULL, NULL, "arrivals", "mean time between arrivals at" },
    { 0 },
};

static const char *words_in(const Term *terms, const KeyPath *path)
{
    for (const Term *term = terms; term->key; term++) {
        bool has_owner = (!term->section || g_str_equal(term->section, path->section)) &&
                         (!term->kind || g_strcmp0(term->kind, path->kind) == 0);
        if (has_owner && g_str_equal(term->key, path->key))
            return term->words;
    }
    return NULL;
}

static char *owner_of(const KeyPath *path, bool names_section)
{
    const SectionKind *section = section_kind(path->section);
    bool is_of_section = section && params_find(section->params, path->key);
    if (path->kind && !is_of_section)
        return g_strconcat("the ", path->kind, " ", path->section, names_section ? " " : NULL, path->name, NULL);

    if (section_borrows(section))
        return g_strconcat("set ", path->name, NULL);
    if (path->name && (names_section || !section || !section->kind))
        return g_strconcat(path->section, " ", path->name, NULL);
    return g_str_equal(path->section, "scenario") ? g_strdup("a run") : g_strconcat("the ", path->section, NULL);
}

const char *key_term(const char *section, const char *kind, const char *key)
{
    KeyPath path = { section, NULL, kind, key };
    const char *term = words_in(whole_titles, &path);
    const Variant *owner = term ? NULL : kind_named(section, kind);
    return owner ? key_fact_value(params_find(owner->params, key), KEY_HEADING) : term;
}

static char *title_of(const KeyPath *path, bool names_section)
{
    const char *whole = key_term(path->section, path->kind, path->key);
    if (whole)
        return g_strconcat(whole, names_section ? " in " : NULL, path->name, NULL);

    g_autofree char *owner = owner_of(path, names_section);
    const char *start = words_in(title_starts, path);
    if (start)
        return g_strconcat(start, " ", owner, NULL);

    g_autofree char *words = g_strdelimit(g_strdup(path->key), "-", ' ');
    return g_strconcat(words, " of ", owner, NULL);
}

const char *sweep_model_heading(const char *path, KeyFactKind fact)
{
    const char *first = strchr(path, '.'), *last = strrchr(path, '.');
    g_autofree char *keyword = g_strndup(path, strcspn(path, "."));
    const SectionKind *section = first != last ? section_kind(keyword) : NULL;
    if (!section || !section->model)
        return NULL;

    const char *declared = key_fact_value(params_find(section->params, last + 1), fact);
    if (!declared)
        return NULL;

    g_autofree char *name = g_strndup(first + 1, (gsize)(last - first - 1));
    return intern_taken(layout_replace(declared, "{name}", name));
}

char *sweep_title(const char *path, const char *kind, bool names_section)
{
    const char *first = strchr(path, '.'), *last = path_key_dot(path);
    if (!first || !last)
        return g_strdup(path);

    g_autofree char *section = g_strndup(path, (gsize)(first - path));
    g_autofree char *name = last > first ? g_strndup(first + 1, (gsize)(last - first - 1)) : NULL;
    const char *key = last + 1;

    const char *borrowed = strchr(key, '.'); /* as in nodes.NAME.network.upload */
    if (!borrowed)
        return title_of(&(KeyPath){ section, name, kind, key }, names_section && name);

    g_autofree char *lender = g_strndup(key, (gsize)(borrowed - key));
    g_autofree char *title = title_of(&(KeyPath){ lender, NULL, NULL, borrowed + 1 }, false);
    return g_strconcat(title, " in set ", name, NULL);
}
