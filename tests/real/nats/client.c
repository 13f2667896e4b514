/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The clients of the comparison with NATS.
 *
 * usage: client failover PUBLICATIONS URL URL URL
 *        client store PUBLICATIONS URL
 *        client consume URL */
#include <nats/nats.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SERVERS = 3, SUBSCRIBERS = 12, BEFORE_FAILURE = 100 };
enum { INTERVAL_MS = 10, PING_MS = 1000, UNANSWERED_PINGS = 3, QUIET_MS = 1000, PATIENCE_MS = 30000 };

static void require(natsStatus status)
{
    if (status == NATS_OK)
        return;

    nats_PrintLastErrorStack(stderr);
    exit(1);
}

/* Connects to urls[first].  The other servers follow in their order. */
static natsConnection *connect_to(char **urls, int count, int first)
{
    const char *ordered[SERVERS];
    for (int i = 0; i < count; i++)
        ordered[i] = urls[(first + i) % count];

    natsOptions *options;
    require(natsOptions_Create(&options));
    require(natsOptions_SetServers(options, ordered, count));
    require(natsOptions_SetNoRandomize(options, true));
    require(natsOptions_SetPingInterval(options, PING_MS));
    require(natsOptions_SetMaxPingsOut(options, UNANSWERED_PINGS));
    require(natsOptions_SetSendAsap(options, true));

    natsConnection *connection;
    require(natsConnection_Connect(&connection, options));
    natsOptions_Destroy(options);
    return connection;
}

static void sleep_until(int64_t time_ms)
{
    int64_t left = time_ms - nats_Now();
    if (left > 0)
        nats_Sleep(left);
}

/* Returns when the servers have passed on the subscriptions of this connection. */
static void await_interest(natsConnection *publisher, natsConnection *subscriber)
{
    natsSubscription *probes;
    require(natsConnection_SubscribeSync(&probes, subscriber, "probe"));

    natsMsg *probe = NULL;
    natsStatus status = NATS_TIMEOUT;
    for (int64_t end = nats_Now() + PATIENCE_MS; status == NATS_TIMEOUT && nats_Now() < end;) {
        require(natsConnection_PublishString(publisher, "probe", ""));
        status = natsSubscription_NextMsg(&probe, probes, INTERVAL_MS);
    }
    require(status);
    natsMsg_Destroy(probe);
    natsSubscription_Destroy(probes);
}

/* Publishes at the first server.  Prints "fail" when the caller should fail a server, and then the number of
 * publications that each subscriber has missed.  Subscriber i begins at server i % 3. */
static void failover(int publications, char **urls)
{
    natsConnection *subscribers[SUBSCRIBERS], *publisher = connect_to(urls, SERVERS, 0);
    natsSubscription *subscriptions[SUBSCRIBERS];

    /* The pings of a server's subscribers are spread evenly over their interval. */
    int64_t start = nats_Now();
    for (int i = 0; i < SUBSCRIBERS; i++) {
        sleep_until(start + i * PING_MS / SUBSCRIBERS);
        subscribers[i] = connect_to(urls, SERVERS, i % SERVERS);
        require(natsConnection_SubscribeSync(&subscriptions[i], subscribers[i], "news"));
    }
    for (int i = 0; i < SUBSCRIBERS; i++)
        await_interest(publisher, subscribers[i]);

    start = nats_Now();
    for (int i = 0; i < publications; i++) {
        sleep_until(start + (int64_t)i * INTERVAL_MS);
        require(natsConnection_PublishString(publisher, "news", "x"));
        if (i == BEFORE_FAILURE)
            puts("fail");
    }

    nats_Sleep(QUIET_MS);
    for (int i = 0; i < SUBSCRIBERS; i++) {
        int received;
        require(natsSubscription_GetPending(subscriptions[i], &received, NULL));
        printf("%d\n", publications - received);
    }
}

static jsCtx *jetstream_at(char *url)
{
    jsCtx *jetstream;
    require(natsConnection_JetStream(&jetstream, connect_to(&url, 1, 0), NULL));

    jsStreamConfig stream;
    jsStreamConfig_Init(&stream);
    stream.Name = "news";
    stream.Storage = js_MemoryStorage;
    require(js_AddStream(NULL, jetstream, &stream, NULL, NULL));
    return jetstream;
}

static void store(int publications, char *url)
{
    jsCtx *jetstream = jetstream_at(url);
    for (int i = 0; i < publications; i++)
        require(js_Publish(NULL, jetstream, "news", "x", 1, NULL, NULL));
}

/* Prints the number of copies that a durable consumer gets.  The process ends without a farewell. */
static void consume(char *url)
{
    enum { BATCH = 100 };
    natsSubscription *consumer;
    require(js_PullSubscribe(&consumer, jetstream_at(url), "news", "reader", NULL, NULL, NULL));

    int copies = 0;
    natsMsgList batch;
    natsStatus status;
    while ((status = natsSubscription_Fetch(&batch, consumer, BATCH, QUIET_MS, NULL)) != NATS_TIMEOUT) {
        require(status);
        for (int i = 0; i < batch.Count; i++)
            require(natsMsg_AckSync(batch.Msgs[i], NULL, NULL));
        copies += batch.Count;
        natsMsgList_Destroy(&batch);
    }
    printf("%d\n", copies);
}

int main(int argc, char **argv)
{
    setlinebuf(stdout);
    if (argc == 3 + SERVERS && strcmp(argv[1], "failover") == 0)
        failover((int)strtol(argv[2], NULL, 10), argv + 3);
    else if (argc == 4 && strcmp(argv[1], "store") == 0)
        store((int)strtol(argv[2], NULL, 10), argv[3]);
    else if (argc == 3 && strcmp(argv[1], "consume") == 0)
        consume(argv[2]);
    else
        return 2;
    return 0;
}
