/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rules for the state of a protocol, which tests switch on (world/observe/structure_check.h).  They stand below the
 * kind, as in KIND_STRUCTURE(protocol_tree, &tree_structure).  This header is not installed. */
#pragma once
#include "core/facts.h"
#include "protocol/protocol.h"

/* Both functions change nothing.  They return NULL, or a constant text that continues "the node …". */
typedef struct {
    /* Must hold at all times.  It is called after each event of a node. */
    const char *(*always)(Node *self);

    /* Must hold once repairs have ended.  It is called for each node that is up at the end of the run.  `nodes` has all
     * nodes by their numbers, and NULL for one that is down. */
    const char *(*settled)(Node *self, Node *const *nodes);
} StructureRules;

#define KIND_STRUCTURE(kind, rules) FACTS_DECLARE(StructureRules *const, structure_rules_add, &(kind).variant, rules)

/* Called by the macro. */
void structure_rules_add(const Variant *kind, const StructureRules *const *rules, size_t count);
