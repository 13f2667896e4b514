/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the sections of the communication models by name, and reads their keys. */
#pragma once
#include "scenario/scenario.h"

typedef struct {
    const Scenario *scenario;
    GHashTable *by_title; /* "KIND NAME" -> Part */
    GHashTable *bindings; /* the name of an exchange -> the number of its bindings */
} ModelIndex;

ModelIndex model_index_new(const Scenario *scenario);
void model_index_clear(ModelIndex *index);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ModelIndex, model_index_clear)

const Part *model_index_find(const ModelIndex *index, const char *kind, const char *name); /* NULL: there is none */

/* Returns the socket, queue, queue manager or broker behind a value of `to` or `from`; NULL if there is none. */
const Part *model_index_service(const ModelIndex *index, const char *name);

typedef struct {
    double count;
    double start; /* of the last one, ns */
    NodeId node;  /* NODE_NONE unless all are known to run on this node */

    NodeId lowest, highest; /* bounds for their nodes */

    double downtime; /* the shortest mean time from a crash to the restart, ns; infinite if none restarts */
} Processes;

/* Returns the processes that a key of the section lists; none if it has no such key. */
Processes model_index_processes(const ModelIndex *index, const Part *part, const char *key);

bool model_part_is(const Part *part, const char *kind);
const char *model_part_text(const Part *part, const char *key); /* "" if the key is missing or not set */
