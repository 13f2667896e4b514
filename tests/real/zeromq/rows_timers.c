/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Test cases for heartbeats and reconnection.
 *
 * They wait for each event that must happen, and for a fixed time only if none may.  So a slow machine cannot make
 * them fail.  A PULL socket whose queue is full stops reading, and so answers no ping. */
#include "zeromq.h"

enum { QUIET_MS = 1000, LARGE = 8000000 };

static void behind_a_large_message(void)
{
    fresh("a ping waits behind a large message, and so does its timeout");
    Sock *push = sock("push", "PUSH", "watched ping=300 timeout=700 buffers=65536");
    Sock *pull = sock("pull", "PULL", "rcvhwm=1 buffers=65536");
    connects(push, "tcp://1");
    fills(push, 2);
    sends_zeros(push, LARGE);

    binds(pull, "tcp://1");
    awaits_connections(push, 1);
    waits(2 * QUIET_MS);
    counts_disconnections(push);
}

static Sock *unanswered(const char *options)
{
    Sock *push = sock("push", "PUSH", options);
    connects(push, "tcp://1");
    fills(push, 5);
    binds(sock("pull", "PULL", "rcvhwm=1"), "tcp://1");
    awaits_connections(push, 1);
    return push;
}

static void timeouts(void)
{
    fresh("a heartbeat timeout of 0 never expires");
    Sock *push = unanswered("watched ping=100 timeout=0");
    waits(QUIET_MS);
    counts_disconnections(push);

    fresh("the default heartbeat timeout is the interval");
    awaits_disconnections(unanswered("watched ping=100"), 1);
}

static Sock *with_time_to_live(const char *options)
{
    Sock *push = sock("push", "PUSH", options);
    binds(sock("pull", "PULL", ""), "tcp://1");
    connects(push, "tcp://1");
    awaits_connections(push, 1);
    return push;
}

static void times_to_live(void)
{
    fresh("a time to live below 100 ms has no effect");
    Sock *push = with_time_to_live("watched ping=300 timeout=60000 ttl=50");
    waits(QUIET_MS);
    counts_disconnections(push);

    fresh("a time to live of 199 ms expires between pings that are 180 ms apart");
    awaits_disconnections(with_time_to_live("watched ping=180 timeout=60000 ttl=199"), 1);
}

/* Connects `sender`, and replaces its peer by a new one, which it returns. */
static Sock *replace_peer(Sock *sender, const char *type)
{
    Sock *first = sock("first", type, "");
    binds(first, "tcp://1");
    connects(sender, "tcp://1");
    awaits_connections(sender, 1);
    closes(first);
    awaits_disconnections(sender, 1);

    Sock *second = sock("second", type, "");
    rebinds(second, "tcp://1");
    return second;
}

static void reconnections(void)
{
    fresh("a PAIR reconnects");
    Sock *pair = sock("pair", "PAIR", "watched");
    Sock *second = replace_peer(pair, "PAIR");
    awaits_connections(pair, 2);
    sends(pair, "again");
    awaits_message(second);

    fresh("a reconnection interval of 0 means never");
    Sock *push = sock("push", "PUSH", "watched reconnect=0");
    second = replace_peer(push, "PULL");
    waits(QUIET_MS);
    sends(push, "x");
    receives_all(second);

    fresh("without reconnection, a refused attempt leaves a queue that is never sent");
    push = sock("push", "PUSH", "reconnect=0 sndhwm=3");
    connects(push, "tcp://1");
    waits(QUIET_MS);
    fills(push, 10);
}

static void unread_messages(const char *row, const char *options)
{
    fresh(row);
    Sock *push = sock("push", "PUSH", "linger=-1");
    Sock *pull = sock("pull", "PULL", options);
    binds(push, "tcp://1");
    connects(pull, "tcp://1");
    awaits_room(push);
    fills(push, 3);
    awaits_message(pull);

    closes(push);
    awaits_disconnections(pull, 1);
    waits(QUIET_MS);
    receives_all(pull);
}

void rows_timers(void)
{
    behind_a_large_message();
    timeouts();
    times_to_live();
    reconnections();
    unread_messages("unread messages survive a disconnection", "watched");
    unread_messages("with immediate, they do not", "watched immediate");
    unread_messages("nor without reconnection", "watched reconnect=0");
}
