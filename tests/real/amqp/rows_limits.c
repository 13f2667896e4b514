/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Test cases for limits of queues: expiry, length, and what happens to messages that are requeued or rejected. */
#include "rows.h"

static void exclusive_mismatch(void)
{
    fresh("a queue is declared with another exclusive flag");
    Chan *c = chan("c");
    queue(c, "e", "exclusive"), queue(c, "e", "");
    queue(c, "p", ""), queue(c, "p", "exclusive"), queue(c, "p", "durable exclusive");
}

static void expired_behind_live(void)
{
    fresh("an expired message behind a live one of higher priority");
    Chan *c = chan("c");
    queue(c, "q", "maxprio=5");
    publishes(c, "", "q", "low", "priority=1 ttl=50"), publishes(c, "", "q", "high", "priority=4");
    waits(250), depth(c, "q");
    queue(c, "dead", ""), queue(c, "r", "maxprio=5 ttl=400 dlx= dlk=dead");
    publishes(c, "", "r", "low", "priority=1"), waits(250), publishes(c, "", "r", "high", "priority=4");
    waits(300), depth(c, "r"), depth(c, "dead");
    waits(400), depth(c, "r"), drains(c, "dead");
}

static void lease_renewed(void)
{
    fresh("a passive declaration restarts the expiry of a queue");
    Chan *c = chan("c");
    queue(c, "q", "expires=500");
    for (int i = 0; i < 4; i++) waits(250), queue(c, "q", "passive");
    waits(800), queue(c, "q", "passive");
}

/* A queue with messages 0 to last, of which `got` were delivered to c by basic.get. */
static Chan *delivered(const char *settings, int last, int got)
{
    static const char *const names[] = { "0", "1", "2", "3", "4" };
    Chan *c = chan("c");
    queue(c, "dead", ""), queue(c, "q", settings);
    for (int i = 0; i <= last; i++) publishes(c, "", "q", names[i], "");
    settle();
    for (int i = 0; i < got; i++) gets(c, "q");
    return c;
}

static void rejected_together(void)
{
    fresh("dead letters of one reject keep their order");
    Chan *c = delivered("dlx= dlk=dead", 4, 3);
    rejects(c, "2", true, false), settle(), drains(c, "dead"), drains(c, "q");
}

static void requeued_together(void)
{
    fresh("messages requeued together into a full queue");
    Chan *c = delivered("maxlen=3 dlx= dlk=dead", 2, 3);
    publishes(c, "", "q", "3", ""), publishes(c, "", "q", "4", ""), settle();
    rejects(c, "2", true, true), settle(), drains(c, "dead"), drains(c, "q");
}

static void requeued_to_consumer(void)
{
    fresh("a message is requeued into a full queue while its consumer waits");
    Chan *c = chan("c"), *d = chan("d");
    queue(c, "dead", ""), queue(c, "q", "maxlen=2 dlx= dlk=dead");
    prefetches(d, 1, false), consumes(d, "q", "");
    for (const char *name = "0\0" "1\0" "2\0" "3\0" "4\0"; *name; name += 2) publishes(c, "", "q", name, "");
    settle(), takes(d);
    rejects(d, "0", false, true), settle(), takes(d);
    depth(c, "q"), drains(c, "dead");
}

static void silent_consumer(void)
{
    fresh("a silent client loses its message after two to three heartbeats");
    Chan *c = delivered("", 0, 0);
    gets(silent_chan("d", 1), "q");
    waits(1600);
    depth(c, "q");
    waits(2400);
    depth(c, "q");
}

void rows_limits(void)
{
    exclusive_mismatch(), expired_behind_live(), lease_renewed();
    rejected_together(), requeued_together(), requeued_to_consumer();
    silent_consumer();
}
