/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "failure/domains.h"

#include <string.h>

#include "core/spelling.h"

static bool column_parse(const char *text, DomainRule *rule)
{
    g_autofree char *title = NULL;
    g_autofree char *function = parse_call(text, &title);
    if (!function || g_ascii_strcasecmp(function, "column") != 0 || !*title)
        return false;

    g_autofree char *unquoted = quotes_removed(title);
    g_auto(GStrv) titles = parse_list(title);
    if (g_strv_length(titles) == 2 && g_str_equal(unquoted, title))
        *rule = (DomainRule){ DOMAINS_COLUMN, .column = quotes_removed(titles[1]), .outer = quotes_removed(titles[0]) };
    else
        *rule = (DomainRule){ DOMAINS_COLUMN, .column = g_steal_pointer(&unquoted) };
    return true;
}

bool domain_rule_parse(const char *text, DomainRule *rule)
{
    *rule = (DomainRule){ .kind = DOMAINS_OFF };
    if (!text || g_ascii_strcasecmp(text, "off") == 0)
        return true;

    uint64_t blocks;
    if (g_ascii_strcasecmp(text, "sites") == 0)
        rule->kind = DOMAINS_SITES;
    else if (parse_count(text, &blocks, NULL) && blocks > 0)
        *rule = (DomainRule){ .kind = DOMAINS_BLOCKS, .blocks = (uint32_t)MIN(blocks, UINT32_MAX) };
    else
        return column_parse(text, rule);
    return true;
}

void domain_rule_clear(DomainRule *rule)
{
    g_clear_pointer(&rule->column, g_free);
    g_clear_pointer(&rule->outer, g_free);
}

const char *domain_rule_noun(const DomainRule *rule)
{
    static const char *const nouns[] = { [DOMAINS_OFF] = "node", [DOMAINS_BLOCKS] = "block", [DOMAINS_SITES] = "site" };
    return rule->kind == DOMAINS_COLUMN ? rule->column : nouns[rule->kind];
}

char *domain_noun_for(const char *noun, double count)
{
    if (count == 1 || g_str_has_suffix(noun, "s"))
        return g_strdup(noun);
    if (g_regex_match_simple("[^aeiou]y$", noun, 0, 0))
        return g_strdup_printf("%.*sies", (int)strlen(noun) - 1, noun);
    return g_strconcat(noun, g_regex_match_simple("(x|[cs]h)$", noun, 0, 0) ? "es" : "s", NULL);
}

void domains_check(const Keys *keys, const char *text, const char *rival, const char *reason)
{
    g_auto(DomainRule) rule;
    if (!domain_rule_parse(text, &rule))
        keys_fault(keys, DOMAINS_KEY, "'%s' is not supported; use column(%s), sites, a number of blocks, or off", text,
                   g_ascii_isalpha(*text) && !strchr(text, '(') ? text : "NAME");
    else if (rule.kind != DOMAINS_OFF && rival)
        keys_conflict(keys, DOMAINS_KEY, keys, rival, "'" DOMAINS_KEY "' conflicts with '%s', %s", rival, reason);
}
