/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tree through which nodes learn of their contacts (ContactRules.parent), as lasting failures leave it. */
#pragma once
#include "protocol/contacts.h"
#include "world/observe/drain/lasting_failures.h"

typedef struct ContactTree ContactTree;

ContactTree *contact_tree_new(World *world, const ContactRules *rules, const LastingFailures *lasting);
void contact_tree_free(ContactTree *tree);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(ContactTree, contact_tree_free)

/* True if the node is a root, or has a working path to one. */
bool contact_tree_has(const ContactTree *tree, NodeId node);

/* True if `learner` can learn of `other`.  Both must be in the tree.  Only a root learns of its own descendants. */
bool contact_tree_introduces(const ContactTree *tree, NodeId learner, NodeId other);
