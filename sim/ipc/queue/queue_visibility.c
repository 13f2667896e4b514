/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The visibility timeout: a queue offers a message again if its reader does not commit in time.  The reader is not told.
 * It keeps a receipt, so that its late commit still removes the message.
 *
 * Source: the visibility timeout of Amazon SQS. */
#include "ipc/queue/queue_private.h"

static void timed_out(void *subject)
{
    QueueEntry *entry = subject;
    UnitOfWork *reader = entry->reader;
    entry->timeout = 0;
    g_queue_unlink(&reader->gets, &entry->link);

    if (!entry->receipt) {
        entry->receipt = g_rc_box_new(Receipt);
        entry->receipt->entry = entry;
    }
    reader->receipts = g_slist_prepend(reader->receipts, g_rc_box_acquire(entry->receipt));

    entry->queue->counts.timeouts++;
    queue_tell(entry->queue, "q.timeout", entry, NULL);
    queue_return(entry, true);
}

void visibility_start(QueueEntry *entry, UnitOfWork *reader)
{
    const Queue *queue = entry->queue;
    SimTime timeout = queue->settings.visibility_timeout;
    if (timeout <= 0)
        return;

    g_assert(!entry->reader);
    entry->reader = reader;
    entry->timeout = ipc_after(queue->store->all->ipc, queue->store->at.host, timeout, timed_out, entry);
}

void visibility_stop(QueueEntry *entry)
{
    entry->reader = NULL;
    ipc_cancel(entry->queue->store->all->ipc, &entry->timeout);
}

void receipts_redeem(const UnitOfWork *unit)
{
    for (const GSList *link = unit->receipts; link; link = link->next) {
        QueueEntry *entry = ((const Receipt *)link->data)->entry;
        if (!entry)
            continue;

        if (entry->reader)
            g_queue_unlink(&entry->reader->gets, &entry->link);
        else
            queue_hide(entry);
        ipc_message_drop(queue_done(entry));
    }
}
