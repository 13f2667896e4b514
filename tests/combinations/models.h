/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws scenarios of the communication models.  Their sections refer to each other by name, so each model has a small
 * fixed outline; the other keys and the failures are drawn. */
#pragma once
#include "combinations/draw.h"

typedef struct {
    const char *types;    /* the types of section that the outline is for */
    const char *sets;     /* settings, separated by ; */
    const char *steps[4]; /* each is a list of alternatives for draw_step() */
} Outline;

#define PRODUCER(name, target) \
    "producer." name ".processes=c;producer." name ".to=" target ";producer." name ".count=12;producer." name \
    ".arrivals=200 ms;"
#define CONSUMER(name, process, source) \
    "consumer." name ".processes=" process ";consumer." name ".from=" source ";consumer." name ".service-time=400 ms;"
#define TRAFFIC(target, source) \
    PRODUCER("p", target) \
    PRODUCER("q", target) \
    CONSUMER("r", "s", source) CONSUMER("t", "m", source) "producer.q.priority=5;producer.q.size=300 B;"
#define STOP(kind, target) "failure.s.kind=" kind ";failure.s.target=" target ";failure.s.at=2 s;failure.s.until=4 s"
#define REJECTS "consumer.r.reject-rate=70 %;consumer.r.requeue=yes;consumer.r.ack=uow"
#define POISON "producer.p.poison=30 %;consumer.r.requeue=yes;consumer.r.ack=manual;consumer.t.ack=manual"
#define SOCKETS(a, b) "zmq.a.type=" a ";zmq.b.type=" b

static const Outline outlines[] = {
    { "process producer consumer broker exchange amqp-queue binding",
      TRAFFIC(
          "b.x",
          "b.q") "broker.b.node=0;exchange.b.x.durable=yes;amqp-queue.b.q.durable=yes;"
                 "binding.k.source=b.x;binding.k.destination=b.q;binding.k.key=a;producer.p.keys=a:3, z:1;producer.q.keys=a:1",
      { STOP("broker-kill", "b") "|" STOP("broker-stop", "b"),
        "exchange.b.x.type=headers;binding.k.headers=a:1, b:2;producer.p.headers=a:1|"
        "amqp-queue.b.q.dead-letter-exchange=b;amqp-queue.b.q.max-length=2|amqp-queue.b.q.auto-delete=yes",
        "consumer.r.mode=push;consumer.t.mode=push;consumer.r.ack=manual;consumer.t.ack=manual;consumer.r.prefetch=1;"
        "consumer.t.prefetch=1",
        "producer.p.persistent=yes|" REJECTS "|" POISON } },
    { "qmgr mq-queue channel",
      TRAFFIC(
          "R@A",
          "Q@B") "qmgr.A.node=2;qmgr.B.node=0;mq-queue.B.Q.usage=normal;mq-queue.A.B.usage=xmit;"
                 "mq-queue.A.R.remote=Q@B;channel.C.from=A;channel.C.to=B;channel.C.xmitq=B;channel.C.shorttmr=300 ms;"
                 "channel.C.hbint=1 s",
      { STOP("qmgr-stop", "B") "|" STOP("channel-stop", "C"),
        "mq-queue.B.Q.maxdepth=2;mq-queue.B.D.usage=normal;qmgr.B.dead-letter-queue=D|"
        "mq-queue.B.D.usage=normal;mq-queue.B.Q.backout-queue=D;mq-queue.B.Q.backout-threshold=1;" REJECTS,
        "channel.C.shortrty=1;channel.C.longtmr=500 ms|channel.C.discint=100 ms",
        "producer.p.persistent=yes|qmgr.A.node=0" } },
    { "process producer consumer queue",
      TRAFFIC("q", "q") "queue.q.node=0",
      { "queue.d.node=0;queue.q.backout-queue=d;queue.q.backout-threshold=1;" REJECTS, "producer.p.persistent=yes",
        POISON "|" POISON ";queue.q.visibility-timeout=300 ms" } },
    { "process rpc rpc-client",
      "rpc.a.server=s;rpc.a.service-time=700 ms;rpc-client.x.processes=c;rpc-client.x.rpc=a;rpc-client.x.calls=6;"
      "rpc-client.x.arrivals=100 ms;rpc-client.y.processes=m;rpc-client.y.rpc=a;rpc-client.y.calls=6;"
      "rpc-client.y.priority=3;rpc-client.y.arrivals=100 ms",
      { "rpc.a.transport=stream|rpc-client.x.retry-interval=200 ms", "rpc.a.server=s, m;rpc-client.x.spread=all",
        "rpc-client.x.max-attempts=5;rpc.a.capacity=1;rpc-client.x.retryable=UNAVAILABLE, RESOURCE_EXHAUSTED",
        "rpc.a.orphans=expiration|rpc.a.discipline=priority|rpc.a.service-time=3 s" } },
    { "process socket-server socket-client",
      "socket-server.a.processes=s;socket-client.x.processes=c;socket-client.x.server=a;socket-client.x.connections=4;"
      "socket-client.x.send=3 * 6 kB;socket-client.x.think-time=400 ms",
      { "socket-server.a.answer=echo|socket-server.a.answer=at-end;socket-client.x.half-close=yes|"
        "socket-server.a.type=datagram;socket-client.x.type=datagram",
        "socket-server.a.keepalive=1 s/1 s/2|socket-client.x.keepalive=1 s/1 s/2",
        "socket-server.a.time-wait=5 s|socket-server.a.accept-after=3 s;socket-server.a.backlog=0" } },
    { "process producer consumer zmq proxy",
      PRODUCER("p", "a") CONSUMER("r", "s", "b")
          SOCKETS("PUSH", "PULL") ";zmq.a.processes=c;zmq.a.connect=s.b;"
                                  "zmq.b.processes=s;zmq.b.bind=s.b;producer.p.size=3 kB",
      { SOCKETS("PUB", "SUB") "|" SOCKETS("XPUB", "SUB") "|" SOCKETS("REQ", "REP") ";zmq.a.timeout=300 ms|" SOCKETS(
            "DEALER", "ROUTER") ";zmq.a.routing-id=same|" SOCKETS("ROUTER", "DEALER") ";producer.p.keys=z:1",
        "zmq.a.heartbeat=500 ms/5 s|zmq.b.heartbeat=500 ms/1 s",
        "zmq.a.sndbuf=2 kB;zmq.b.rcvbuf=2 kB;zmq.a.sndhwm=1;zmq.b.rcvhwm=1" } },
};

/* Returns an outline that has sections of this type; NULL if there is none. */
static inline const Outline *draw_outline(Draft *draft, const char *type)
{
    const Outline *found = NULL;
    for (uint32_t i = 0, count = 0; i < G_N_ELEMENTS(outlines); i++)
        if (is_listed(outlines[i].types, type) && below(draft, ++count) == 0)
            found = &outlines[i];
    return found;
}

static inline void draw_models(Draft *draft, const Outline *outline)
{
    draft_set_all(draft, "scenario.duration=15 s;network.latency=10 ms;overlay.kind=ring;overlay.nodes=5;"
                         "process.s.node=0;process.s.restart=500 ms;process.m.node=1;process.c.node=2;"
                         "process.c.count=2;process.c.restart=500 ms");
    draft_set_all(draft, outline->sets);
    g_assert_true(draft_keep(draft, 0));
    for (size_t i = 0; i < G_N_ELEMENTS(outline->steps) && outline->steps[i]; i++)
        draw_step(draft, 0.6, outline->steps[i]);
    g_autoptr(Plan) plan = draft_plan(draft);
    for (guint i = 0; i < plan->scenarios[0]->models->len; i++) {
        const Part *part = plan->scenarios[0]->models->pdata[i];
        g_autofree char *section = g_strconcat(part->variant->name, ".", part->name, NULL);
        draw_optional(draft, section, part->variant->params, "node count start at");
    }
    draw_step(draft, 0.25, "network.loss=20 %");
    draw_step(draft, 0.85,
              "failure.t.kind=process-crash;failure.t.target=s;failure.t.at=1050 ms|"
              "failure.t.kind=process-crash;failure.t.target=c;failure.t.at=1050 ms|"
              "failure.t.kind=crash;failure.t.nodes=0;failure.t.at=1050 ms;failure.t.recover-after=2 s|"
              "failure.t.kind=crash;failure.t.nodes=2;failure.t.at=1050 ms;failure.t.recover-after=1 s|"
              "failure.t.kind=link-cut;failure.t.links=0-1, 0-2;failure.t.at=1050 ms;failure.t.until=7 s");
}
