/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Looks up what core/facts.h and core/condition.h declare.  Declarations are made before main(), or while a plug-in is
 * loaded; afterwards any thread may read them. */
#pragma once
#include "core/facts.h"
#include "core/message_kinds.h"

/* `param` is an element of the table that the declaration names. */
bool key_is(const Param *param, KeyFactKind fact);

/* Returns the value of a fact, such as the one that lifts a capacity; NULL if the key does not have the fact. */
const char *key_fact_value(const Param *param, KeyFactKind fact);

/* Returns fact number i of a key; NULL after the last. */
const KeyFact *key_fact(const Param *param, unsigned i);

/* Returns the row of a table of metrics with this name; NULL if there is none, or `table` is NULL. */
const MetricName *metric_in_table(const MetricName *table, const char *name);

/* Returns which cases a metric counts; NULL if it counts all. */
const MetricCases *metric_cases(const MetricName *metric);

bool metric_is(const MetricName *metric, MetricFactKind fact);

/* Returns trait number i of a kind; NULL after the last.  part_has_trait() also tests its condition. */
const KindTrait *kind_trait(const Variant *kind, unsigned i);

/* Returns the declaration of a trait, whatever its condition is; NULL if there is none, or `kind` is NULL. */
const KindTrait *kind_trait_row(const Variant *kind, Trait trait);

/* True if the kind has the trait with any values of its keys. */
bool kind_always_has(const Variant *kind, Trait trait);

/* Returns declared message kind number i of a Protocol, Overlay or Detector; NULL after the last. */
const MessageKind *declared_message_kind(const void *owner, unsigned i);

/* ---- for condition.c and the loader of plug-ins ---- */

typedef enum {
    DECLARED_CONDITION,
    DECLARED_FACT,
    DECLARED_CASES,
    DECLARED_METRIC_FACT,
    DECLARED_METRIC_TEXT,
    DECLARED_TRAIT,
    DECLARED_MESSAGE_KIND,
    DECLARED_DEFAULT,
    DECLARED_PHRASE,
    DECLARED_CONTRAST,
    DECLARED_REAL_TIMEOUT,
    DECLARED_SETTLING,
    DECLARED_ENVIRONMENT,
    DECLARED_ROUTE,
    DECLARED_SORTS
} DeclarationKind;

/* True if a key of this type can have the fact. */
bool key_fact_suits(KeyFactKind fact, ParamType type);

/* Gives `row` to a Param, MetricName or Variant. */
void declared_add(DeclarationKind sort, const void *owner, const void *row);

/* Gives `row` to each of `keys`, whose names are separated by blanks. */
void declared_for_keys(DeclarationKind sort, const Param *params, const char *keys, const void *row);

/* Returns row number i of a Param, MetricName or Variant; NULL after the last. */
const void *declared_row(DeclarationKind sort, const void *owner, unsigned i);

/* Gives a copy of a Param, MetricName or Variant the declarations of the original. */
void declared_copy(const void *copy, const void *original);

/* Fails if a declaration since the last call named a key or metric that its table does not have, or had a wrong
 * message kind. */
bool declared_names_check(GError **error);
