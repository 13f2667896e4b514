/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words for the domains and sites that a failure hits, and for its links between sets. */
#include <string.h>

#include "failure/domains.h"
#include "failure/link_cut.h"
#include "report/format/layout.h"
#include "report/setup/setup_private.h"
#include "report/stored/query.h"
#include "report/stored/sweep_domains.h"
#include "scenario/look.h"

/* ---- domains ---- */

/* Returns what all rows call one domain of a section; NULL if none has domains.  Free it. */
static char *domain_noun(const Description *setup, const Section *section, uint32_t *blocks)
{
    KeyValues values = description_values(setup, section->title, DOMAINS_KEY);
    g_auto(DomainRule) rule;
    if (!domain_rule_parse(values.text, &rule) || rule.kind == DOMAINS_OFF)
        return NULL;

    *blocks = values.varies ? 0 : rule.blocks;
    return g_strdup(values.varies ? DOMAINS_NOUN : domain_rule_noun(&rule));
}

/* "8 nodes or 1 rack", if the rows differ in their domains, and have only a few such sizes. */
static bool add_mixed_counts(Description *setup, const Section *section)
{
    enum { MAX_LISTED = 4 };
    if (!description_values(setup, section->title, DOMAINS_KEY).varies)
        return false;

    g_autoptr(GPtrArray) sizes = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < setup->rows->len && sizes->len <= MAX_LISTED; i++) {
        const Ini *settings = description_settings(setup, i);
        if (!settings_section(settings, section->title))
            continue;

        const char *noun = domains_drawn_noun(settings, section->title, "count");
        if (!noun)
            return false;

        const char *count = settings_value(settings, section->title, "count");
        g_autofree char *inflected = domain_noun_for(noun, g_str_equal(count, "1") ? 1 : 2);
        texts_add_once(sizes, g_strconcat(count, NO_BREAK, inflected, NULL));
    }
    if (sizes->len > MAX_LISTED)
        return false;

    for (guint i = 0; i < sizes->len; i++)
        phrase_value(setup, !i ? "" : i + 1 < sizes->len ? ", " : " or ", sizes->pdata[i]);
    setup->is_singular = false;
    return true;
}

/* True if only some nodes can fail, so that some blocks may have no candidate. */
static bool limits_candidates(const Description *setup, const Section *section)
{
    KeyValues nodes = description_values(setup, section->title, "nodes");
    return nodes.varies || (nodes.text && written_nodes_kind(nodes.text) != NODES_ALL);
}

bool phrase_blocks(Description *setup, const Section *section)
{
    uint32_t blocks;
    g_autofree char *noun = domain_noun(setup, section, &blocks);
    if (!noun || !blocks || !limits_candidates(setup, section))
        return false;

    phrase_count(setup, "", (Range){ blocks, blocks }, "equal block");
    return true;
}

bool phrase_domains(Description *setup, const Section *section, DomainPhrase form)
{
    if (form == DOMAINS_COUNTED && add_mixed_counts(setup, section))
        return true;

    uint32_t blocks;
    g_autofree char *noun = domain_noun(setup, section, &blocks);
    g_autofree char *swept = description_swept_values(setup, section->title, "count");
    const char *count = swept ? swept : description_shared(setup, section->title, "count");
    if (!noun || (form == DOMAINS_COUNTED && !count))
        return false;

    if (form == DOMAINS_ONE) {
        phrase_value(setup, "", noun);
        return true;
    }

    if (limits_candidates(setup, section))
        blocks = 0;

    setup->is_singular = form == DOMAINS_COUNTED && g_str_equal(count, "1");
    if (form == DOMAINS_COUNTED) {
        phrase_value(setup, "", count);
        g_string_append(setup->text, blocks ? " of " : NO_BREAK);
    }

    g_autofree char *inflected = domain_noun_for(noun, setup->is_singular ? 1 : 2);
    if (blocks)
        phrase_count(setup, "", (Range){ blocks, blocks }, "equal block");
    else
        phrase_value(setup, "", inflected);
    return true;
}

/* ---- sites ---- */

/* Only the runs know the names that a column gives. */
static bool is_site(const Description *setup, const char *name)
{
    const char *sites = description_shared(setup, "network", "sites");
    if (!sites || strpbrk(name, "*,"))
        return false;

    uint64_t number, count;
    if (parse_count(sites, &count, NULL))
        return parse_count(name, &number, NULL) && number < count;

    g_autoptr(sqlite3_stmt) row = NULL;
    if (!description_is_planned(setup))
        row = query_of_runs(setup->samples,
                            "SELECT 1 FROM site JOIN run ON run.id = site.run WHERE site = ?4 AND " QUERY_RUNS, name);
    return row && sql_next(row);
}

bool phrase_site(Description *setup, const char *name)
{
    if (!name || !is_site(setup, name))
        return false;

    phrase_value(setup, "site" NO_BREAK, name);
    setup->is_singular = true;
    return true;
}

bool phrase_site_of_selector(Description *setup, const char *selector)
{
    g_autofree char *name = selector ? look_argument(selector, "place") : NULL;
    return phrase_site(setup, name);
}

/* ---- sets and groups ---- */

bool phrase_named_set(Description *setup, const char *selector)
{
    g_autofree char *name = NULL;
    g_autofree char *function = selector ? parse_call(selector, &name) : NULL;
    if (g_strcmp0(function, "nodes") != 0 && g_strcmp0(function, "members") != 0)
        return false;

    phrase_distribution(setup, "", selector);
    setup->is_singular = false;
    return true;
}

/* ---- links ---- */

static void add_end(Description *setup, const char *words, const char *end)
{
    enum { MAX_LENGTH = 40 };
    g_string_append(setup->text, words);
    if (phrase_site_of_selector(setup, end))
        return;

    if (strchr(end, '(') && strlen(end) <= MAX_LENGTH)
        phrase_distribution(setup, "", end);
    else
        phrase_nodes(setup, "", end);
}

bool phrase_set_links(Description *setup, const Section *section)
{
    enum { MAX_LISTED = 3 };
    KeyValues values = description_values(setup, section->title, "links");
    if (!values.text || !links_have_sets(values.text))
        return false;

    gsize start = setup->text->len;
    g_auto(GStrv) links = parse_list(values.text);
    for (guint i = 0; links[i]; i++) {
        g_auto(GStrv) ends = link_written_ends(links[i]);
        if (!ends || values.varies || i == MAX_LISTED) {
            g_string_truncate(setup->text, start);
            g_string_append(setup->text, "between sets of nodes");
            break;
        }

        bool is_one_way = strstr(links[i], LINK_ARROW) != NULL;
        g_string_append(setup->text, i ? ", and " : "");
        add_end(setup, is_one_way ? "from " : "between ", ends[0]);
        add_end(setup, is_one_way ? " to " : " and ", ends[1]);
    }
    return true;
}
