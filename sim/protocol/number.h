/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The number of a node in the notes of built-in protocols. */
#pragma once
#include "protocol/protocol.h"

/* Returns the number by which users know a node: with `numbers = file`, that of the file. */
unsigned long node_number_for_users(const Node *self, NodeId node);
