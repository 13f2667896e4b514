/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which metrics a section of a communication model can have, so that `check` can judge a [plot].  These facts stand below
 * the kind:
 *
 *     KIND_ACCOUNTS(queue, account_has_section_name)
 *     KIND_METRIC_NEEDS(server, { "rpc_utilisation rpc_idle_share", has_one_server, "it has a single server process" })
 *
 * If the keys of the section alone decide, use METRIC_ONLY_IF (core/metric_text.h). */
#pragma once
#include "core/facts.h"
#include "model/model.h"

/* True if the section can cause message counters for `object`, as in queue_published[OBJECT]. */
typedef bool AccountTest(const ModelSection *section, const ModelCheck *check, const char *object);

typedef struct {
    AccountTest *test;
} KindAccounts;

typedef struct {
    const char *metrics; /* separated by blanks */
    bool (*is_met)(const ModelSection *section, const ModelCheck *check);
    const char *text; /* follows "only if" */
} MetricNeed;

/* A kind without KIND_ACCOUNTS causes no message counters. */
#define KIND_ACCOUNTS(kind, test) FACTS_DECLARE(KindAccounts, kind_accounts_add, &(kind).variant, { test })

/* This concerns the value of a run, and not a series of the same name. */
#define KIND_METRIC_NEEDS(kind, ...) FACTS_DECLARE(MetricNeed, kind_needs_add, &(kind).variant, __VA_ARGS__, { 0 })

void kind_accounts_add(const Variant *kind, const KindAccounts *rows, size_t count);
void kind_needs_add(const Variant *kind, const MetricNeed *rows, size_t count);

AccountTest account_has_section_name;

/* These ask the declarations of the section's kind. */
AccountTest section_may_have_account;
const char *section_unmet_need(const ModelSection *section, const ModelCheck *check, const char *metric); /* or NULL */
