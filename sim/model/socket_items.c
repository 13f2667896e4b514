/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/socket_items.h"

static void count_completed(SocketItems *items, const SocketReceipt *message, SimTime now)
{
    items->completed++;
    completion_add(items->completion, message->time, now);
    if (items->timeline)
        timeline_complete(items->timeline, message->number);
}

static void server_has_read(const SocketReceipt *message, SimTime now)
{
    SocketItems *items = (SocketItems *)message->watch;
    items->completion->states[ITEM_NOT_RECEIVED]--;
    count_completed(items, message, now);
}

void socket_items_init(SocketItems *items, ModelScope *scope, Completion *completion, uint32_t per_connection,
                       SimTime first_due)
{
    *items = (SocketItems){
        .watch.read = server_has_read,
        .completion = completion,
        .ipc = model_ipc(scope),
        .per_connection = per_connection,
        .first_due = first_due,
        .end = model_end(scope),
    };
}

void socket_items_connect(SocketItems *items, SimTime planned)
{
    items->next += items->left;
    items->left = items->per_connection;
    if (items->left)
        socket_items_begin(items, planned);
}

void socket_items_begin(SocketItems *items, SimTime planned)
{
    items->current.watch = &items->watch;
    items->current.time = planned;
    if (items->timeline)
        items->current.number = timeline_append(items->timeline, items->next, planned);
    else if (items->real_timeline)
        timeline_compare(items->real_timeline, items->next, planned);

    due_steps_count(items->completion->steps, DUE_ATTEMPTED, planned, 1);
    items->is_open = true;
    items->begun++;
    items->next++;
    items->left--;
}

void socket_items_complete(SocketItems *items, SimTime now)
{
    if (items->is_open)
        count_completed(items, &items->current, now);
    items->is_open = false;
}

void socket_items_end(SocketItems *items, ItemState state)
{
    /* The client is at work for as long as it waits, whatever the result. */
    if (items->is_open && state != ITEM_NOT_RECEIVED)
        completion_extend(items->completion, ipc_now(items->ipc));

    items->completion->states[state] += items->is_open;
    items->is_open = false;
}

void socket_items_fail(SocketItems *items, ItemState state)
{
    socket_items_end(items, state);
    items->abandoned[state] += items->left;
    due_steps_count(items->completion->steps, DUE_ATTEMPTED, items->current.time, items->left);
}

uint64_t socket_items_attempted(const SocketItems *items)
{
    uint64_t attempted = items->begun;
    for (int state = 0; state < ITEM_STATES; state++)
        attempted += items->abandoned[state];
    return attempted;
}

void socket_items_count(SocketItems *items, uint64_t due, SimTime next_due)
{
    ProcessPlan plan = { MAX(due, items->completed), items->begun, items->first_due, next_due };
    socket_items_end(items, ITEM_UNFINISHED);

    /* A message that was neither planned nor begun is no item. */
    for (int state = 0; state < ITEM_STATES && plan.attempted < plan.planned; state++) {
        uint64_t count = MIN(items->abandoned[state], plan.planned - plan.attempted);
        items->completion->states[state] += count;
        plan.attempted += count;
    }

    items->completion->holdup += timeline_holdup(items->timeline);
    completion_plan(items->completion, plan);
}
