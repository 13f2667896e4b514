/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the members that later random contacts would still reach (protocol/contacts.h).
 *
 * For each publication, a breadth-first search begins at the nodes that store it.  It follows the links on which the
 * protocol would send it, unless a failure blocks them for good.  On a dynamic overlay, it uses the present links.
 * If nodes learn of each other through a tree, it tries all pairs that can meet in this way. */
#pragma once
#include "world/observe/drain/outstanding.h"

typedef bool AwaitedTest(const Outstanding *left, const Awaited *found);

/* Counts the members of Outstanding.open that a longer run would reach; nothing for a protocol without ContactRules.
 * Stops counting when `is_enough` returns true.  Call it after outstanding_find(), which has given `left`. */
Awaited slow_contacts_find(World *world, const Outstanding *left, AwaitedTest *is_enough);

/* The same for the members of a tree that could fetch from other parents, if the loss causes false suspicions. */
Awaited accidental_contacts_find(World *world, const Outstanding *left, AwaitedTest *is_enough);

/* false_suspicions.c: estimates how often per ns lost heartbeats would make some node of a tree leave its parent in a
 * longer run.  Call it after a run of `tree` with repair. */
double false_suspicions_rate(World *world);
