/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Types that mq.c and mq_reach.c share. */
#pragma once
#include "ipc/queue/mq.h"
#include "model/model.h"

typedef struct {
    uint32_t node;
    MqManagerSettings settings;
} MqManagerConfig;

typedef struct {
    MqQueueSettings set;
    uint32_t threshold;
    char *remote, *alias, *xmitq, *backout;
} MqQueueConfig;

typedef struct {
    char *from, *to;
    MqChannelSettings settings;
} MqChannelConfig;

/* Returns the section [mq-queue MANAGER.NAME], or NULL. */
const MqQueueConfig *mq_queue_config(const ModelCheck *check, const char *manager, const char *name);

/* Adds a note if no producer or consumer sends a message that can reach the transmission queue of the channel. */
void mq_note_unused_channel(ModelCheck *check, const MqChannelConfig *channel);
