/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `domains`, which makes groups of nodes, such as racks, the units that fail.  Not part of the contract for
 * plug-ins. */
#pragma once
#include "core/facts.h"
#include "failure/failure.h"

#define DOMAINS_KEY "domains"
#define FAILURE_METRIC_DOMAINS "domains" /* the number of domains that a section hits */
#define DOMAINS_NOUN "failure domain"    /* if the rows of a table differ in them */

/* clang-format off */
#define DOMAINS_PARAM(offset, effect) \
    { DOMAINS_KEY, PARAM_TEXT, offset, "off", 0, 0, \
      "groups of nodes that fail together: column(NAME) of the node table, column(site, rack) if each site numbers " \
      "its own racks, sites, or a number of equal blocks; " \
      effect, NULL }

#define DOMAINS_FACTS(params) \
    KEY_FACTS(params, { DOMAINS_KEY, KEY_NEVER_VARIED, NULL })
/* clang-format on */

typedef enum { DOMAINS_OFF, DOMAINS_BLOCKS, DOMAINS_SITES, DOMAINS_COLUMN } DomainsKind;

/* A value of the key. */
typedef struct {
    DomainsKind kind;
    uint32_t blocks;
    char *column; /* owned */
    char *outer;  /* owned: `site` in column(site, rack), within whose values those of `column` count; or NULL */
} DomainRule;

/* Returns false, and the rule DOMAINS_OFF, if the text has no valid form.  NULL stands for off. */
bool domain_rule_parse(const char *text, DomainRule *rule);
void domain_rule_clear(DomainRule *rule);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(DomainRule, domain_rule_clear)

/* Returns what people call one domain: "site", "block", or the title of the column.  It lives as long as the rule. */
const char *domain_rule_noun(const DomainRule *rule);

/* Returns "rack" or "racks".  Free it. */
char *domain_noun_for(const char *noun, double count);

/* Reports a value of the wrong form, or one beside `rival`, which is a key or NULL.  `reason` says why they conflict. */
void domains_check(const Keys *keys, const char *text, const char *rival, const char *reason);

/* ---- for plan().  With domains = off, each node is a domain of its own. ---- */

/* Groups the ascending `nodes` by the value of the key, and keeps only the first of each domain, in the order of the
 * domains.  Returns their number.  Call it once per section. */
uint32_t failure_group_domains(FailureScope *scope, NodeId *nodes, uint32_t count);

/* Returns the next of those nodes in the same domain; NODE_NONE after the last. */
NodeId failure_next_in_domain(const FailureScope *scope, NodeId node);

/* Returns the number of a node's domain, which does not depend on `nodes` or `spare`. */
uint32_t failure_domain_of(const FailureScope *scope, NodeId node);

/* Like failure_choose(), for the `domains` first nodes that failure_group_domains() has kept.  Call
 * failure_draws_from() before these two if failure_selection_draws(). */
uint32_t failure_choose_domains(FailureScope *scope, const FailureSelection *selection, NodeId *first,
                                uint32_t domains);
bool failure_selection_draws(const FailureSelection *selection);

/* Adds the metric FAILURE_METRIC_DOMAINS, unless the key is off. */
void failure_note_domains(FailureScope *scope, double hit, double asked);

#define FOR_DOMAIN(member, scope, first) \
    for (NodeId member = (first); member != NODE_NONE; member = failure_next_in_domain(scope, member))
