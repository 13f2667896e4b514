/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Publications to a [group] with the key `topics`.  workload_publication() sends one to each topic. */
#pragma once
#include "workload/workload.h"

typedef enum { TOPICS_ALL, TOPICS_RANDOM, TOPICS_IN_TURN } TopicChoice;

/* Chooses the topics for the following calls of workload_publication(). */
void workload_choose_topics(WorkloadScope *scope, TopicChoice choice);
