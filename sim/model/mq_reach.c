/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Follows messages from queue manager to queue manager before a run, by the rules of manager_resolve(). */
#include <string.h>

#include "core/each.h"
#include "model/mq_sections.h"

typedef struct {
    const ModelCheck *check;
    const MqChannelConfig *wanted;
    GPtrArray *channels; /* all MqChannelConfig * */
    GHashTable *visited; /* the arguments of earlier calls of reaches() */
} Search;

/* A message at a manager, for the queue `queue` of the manager `target`. */
typedef struct {
    const char *manager, *queue, *target;
} Hop;

static bool reaches(Search *search, Hop hop);

const MqQueueConfig *mq_queue_config(const ModelCheck *check, const char *manager, const char *name)
{
    g_autofree char *full = g_strconcat(manager, ".", name, NULL);
    return model_config(check, "mq-queue", full);
}

static bool reads(const MqChannelConfig *channel, const char *manager, const char *xmitq)
{
    return strcmp(channel->from, manager) == 0 && g_strcmp0(channel->settings.xmitq, xmitq) == 0;
}

static const char *usual_xmitq(const Search *search, Hop hop)
{
    const MqQueueConfig *named = mq_queue_config(search->check, hop.manager, hop.target);
    if (named && named->set.transmission)
        return hop.target;

    const MqManagerConfig *manager = model_config(search->check, "qmgr", hop.manager);
    return manager ? manager->settings.default_xmitq : NULL;
}

/* The message leaves through `xmitq`, or through the usual transmission queue if that is NULL. */
static bool reaches_remotely(Search *search, Hop hop, const char *xmitq)
{
    if (!xmitq)
        xmitq = usual_xmitq(search, hop);
    if (reads(search->wanted, hop.manager, xmitq))
        return true;

    FOR_POINTERS (const MqChannelConfig, channel, search->channels)
        if (reads(channel, hop.manager, xmitq) && reaches(search, (Hop){ channel->to, hop.queue, hop.target }))
            return true;
    return false;
}

static bool reaches_locally(Search *search, const char *manager, const char *name)
{
    const MqQueueConfig *queue = mq_queue_config(search->check, manager, name);
    if (queue && queue->alias) {
        name = queue->alias;
        queue = mq_queue_config(search->check, manager, name);
    }
    if (!queue || !queue->remote)
        return reads(search->wanted, manager, name);

    g_auto(GStrv) remote = g_strsplit(queue->remote, "@", 2);
    if (strcmp(remote[1], manager) == 0)
        return reads(search->wanted, manager, remote[0]);
    return *remote[0] && reaches_remotely(search, (Hop){ manager, remote[0], remote[1] }, queue->xmitq);
}

static bool reaches(Search *search, Hop hop)
{
    if (!g_hash_table_add(search->visited, g_strjoin(" ", hop.manager, hop.queue, hop.target, NULL)))
        return false;

    const char *xmitq = NULL;
    const MqQueueConfig *renamed = mq_queue_config(search->check, hop.manager, hop.target);
    if (strcmp(hop.target, hop.manager) != 0 && renamed && renamed->remote && *renamed->remote == '@') {
        hop.target = renamed->remote + 1;
        xmitq = renamed->xmitq;
    }

    if (strcmp(hop.target, hop.manager) == 0)
        return reaches_locally(search, hop.manager, hop.queue);
    return reaches_remotely(search, hop, xmitq);
}

void mq_note_unused_channel(ModelCheck *check, const MqChannelConfig *channel)
{
    g_autoptr(GPtrArray) channels = g_ptr_array_new();
    g_autoptr(GHashTable) visited = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    Search search = { check, channel, channels, visited };
    const char *name;
    for (const void *config; (config = model_config_at(check, "channel", channels->len, &name));)
        g_ptr_array_add(channels, (gpointer)config);

    g_autoptr(GPtrArray) destinations = traffic_destinations(check);
    const char *direct = NULL;
    for (guint i = 0; i < destinations->len; i++) {
        g_auto(GStrv) to = g_strsplit(destinations->pdata[i], "@", 2);
        if (!to[0] || !to[1])
            continue;
        if (reaches(&search, (Hop){ to[1], to[0], to[1] }))
            return;
        if (strcmp(to[1], channel->to) == 0)
            direct = destinations->pdata[i];
    }

    if (direct)
        model_note(check, "xmitq",
                   "no message can use this channel, because a sender to %s connects to %s itself; send to an "
                   "[mq-queue %s.NAME] with remote = %s",
                   direct, channel->to, channel->from, direct);
    else
        model_note(check, "xmitq",
                   "no message can use this channel, because none reaches this queue; send to an [mq-queue %s.NAME] "
                   "with remote = QUEUE@%s",
                   channel->from, channel->to);
}
