/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Declarations that group_tree.c and group_parent.c share. */
#pragma once
#include "protocol/group_tree.h"

/* Kinds of message.  JOIN, IMPROVE and PUBLISH are routed by key.  ACCEPT_ON_ROUTE is an ACCEPT from a node whose path
 * to the root follows the routes of the overlay. */
enum { JOIN, ATTACH, ACCEPT, REJECT, GONE, LEAVE, HEARTBEAT, REFRESH, PUBLISH, DATA, IMPROVE, ACCEPT_ON_ROUTE };
enum { CONTROL_BYTES = 20, ENTRY_BYTES = 6 };
enum { JOINS };                                     /* index in group_counters[] */

static const SimTime tick_ns = 1000000;             /* heartbeats carry the root's time in this unit, ns */

uint64_t group_key(const Node *self, uint32_t topic);
bool group_is_inner(const Node *self, uint32_t prefix, uint32_t topic);
uint32_t group_prefix(Node *self, NodeId node);     /* first 32 bits of the key of a node */
bool group_is_meant_inner(Node *self, const GroupTree *tree);
GroupTree *group_likely(const GroupTrees *trees, uint32_t topic);   /* the tree that group_find() checks first */
GroupTree *group_find(const GroupTrees *trees, uint32_t topic);     /* NULL if there is none */
GroupTree *group_add(GroupTrees *trees, uint32_t topic);
Message group_control(uint8_t kind, const GroupTree *tree);
void group_tell(Node *self, NodeId to, uint8_t kind, uint32_t topic);       /* sends a message without further data */
void group_ask(Node *self, GroupTree *tree, uint8_t kind);
uint32_t group_child_find(const GroupTree *tree, NodeId node);      /* index of the child; tree->count: not found */
void group_child_drop(GroupTrees *trees, GroupTree *tree, uint32_t at);
void group_reject(Node *self, const GroupTree *tree, NodeId child);
void group_adopt(Node *self, uint32_t topic, NodeId child);
