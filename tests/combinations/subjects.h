/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For tests of all declared keys: lists the keys, and draws scenarios in which one of them can act. */
#pragma once
#include "combinations/models.h"

#define WORKLOAD_BURSTS \
    "workload.w.publications=5;workload.w.interval=10 ms;workload.w.burst=2;workload.w.burst-every=1 s"
#define PRODUCER_BURSTS "producer.p.count=5;producer.p.arrivals=10 ms;producer.p.burst=2;producer.p.burst-every=1 s"
#define LARGE_CALLS "rpc.a.transport=stream;rpc-client.x.request-size=100 kB;rpc-client.x.reply-size=100 kB;"
#define LARGE_ECHOES "socket-server.a.answer=echo;socket-client.x.send=3 * 100 kB;socket-client.x.think-time=2 s;"

/* Settings without which a key acts too rarely to be found by chance: the end of the test's path, and the settings. */
static const char *const hints[][2] = {
    { "protocol/over-idle", "protocol.over=connection;workload.w.size=100 kB;workload.w.interval=1500 ms;"
                            "workload.w.publications=3" },
    { "protocol/over-parallel", "protocol.over=connection;network.upload=1 Mbit/s;workload.w.size=20 kB" },
    { "network/connection-timeout", "protocol.over=connection;failure.p.kind=partition;failure.p.until=6 s" },
    { "network/crashed-nodes", "protocol.over=connection;failure.c.kind=crash;failure.c.fraction=30 %;"
                               "failure.c.spare=source" },
    { "gossipsub/idontwant-obey", "protocol.idontwant=yes;protocol.validation=100 ms;workload.w.size=2 kB" },
    { "gossipsub/p3-threshold", "protocol.scores=yes;protocol.p3-weight=-1;protocol.p3-activation=1 s" },
    { "gossipsub/p3-window", "protocol.scores=yes;protocol.p3-weight=-1;protocol.p3-activation=1 s" },
    { "gossipsub/p3b-decay",
      "protocol.scores=yes;protocol.p3-weight=-1;protocol.p3b-weight=-1;protocol.p3-activation=1 s" },
    { "gossipsub/opportunistic-peers", "protocol.scores=yes;protocol.opportunistic-threshold=1000;"
                                       "protocol.opportunistic-heartbeats=1" },
    { "plumtree/first-flood", "scenario.settle=10 s" },
    { "tree/prune", "protocol.recover=no;group.g.members=0..3;workload.w.group=g" },
    { "/failback", "protocol.repair=grandparent;protocol.join=given;failure.r.kind=crash;failure.r.nodes=1..3;"
                   "failure.r.recover-after=5 s" },
    { "kary-tree/parents", "workload.w.source=0" },
    { "group/downtime", "group.g.session=1 s" },
    { "turbine/resend", "protocol.fanout=2;workload.w.packets=8;workload.w.needed=3;network.loss=20 %" },
    { "publish/burst", WORKLOAD_BURSTS },
    { "publish/burst-every", WORKLOAD_BURSTS },
    { "producer/burst", PRODUCER_BURSTS },
    { "producer/burst-every", PRODUCER_BURSTS },
    { "network/queue", "network.upload=1 Mbit/s;workload.w.interval=1 ms;workload.w.publications=5" },
    { "network/site-upload", "network.sites=3" },
    { "network/site-download", "network.sites=3" },
    { "network/site-queue", "network.sites=3;network.site-upload=100 kbit/s" },
    { "overlay/by-site", "network.sites=3" },
    { "gossip/other-sites", "network.sites=3" },
    { "crash/pick", "overlay.weights=pareto(1, 1.5)" },
    { "record/stress", "network.latency=waxman(20, 20 ms)" },
    { "zmq/verbose", "zmq.a.type=XPUB;zmq.b.type=SUB;zmq.b.processes=s, m;zmq.a.connect=s.b, m.b;zmq.b.bind=s.b, m.b;"
                     "consumer.n.processes=c;consumer.n.from=a" },
    { "exchange/auto-delete", "amqp-queue.b.q.expires=300 ms;consumer.r.start=3 s;consumer.t.start=3 s" },
    { "amqp-queue/exclusive", "amqp-queue.b.u.durable=yes;consumer.t.from=b.u" },
    { "zmq/rcvhwm", "zmq.a.type=PUB;zmq.b.type=SUB;zmq.b.subscribe=*;producer.p.start=100 ms" },
    { "zmq/sndhwm", "producer.p.start=100 ms|producer.p.start=500 ms;zmq.a.type=ROUTER;zmq.b.type=DEALER;"
                    "zmq.b.routing-id=z;producer.p.keys=z:1;zmq.a.sndbuf=2 kB;zmq.b.rcvbuf=2 kB;zmq.b.rcvhwm=1|"
                    "zmq.a.type=DEALER;zmq.b.type=REP;zmq.b.sndbuf=2 kB;zmq.a.rcvbuf=2 kB;zmq.a.rcvhwm=1" },
    { "consumer/priority", "consumer.r.mode=push;consumer.t.mode=push" },
    { "rpc-client/failover", "rpc.a.server=s, m;rpc-client.x.max-attempts=3;rpc-client.x.attempt-timeout=300 ms" },
    { "rpc-client/retry-token-ratio", "rpc.a.service-time=exponential(300 ms);rpc-client.x.calls=20;"
                                      "rpc-client.x.max-attempts=3;rpc-client.x.attempt-timeout=300 ms;"
                                      "rpc-client.x.retry-tokens=4" },
    { "rpc/idle", LARGE_CALLS "rpc.a.congestion=cubic" },
    { "rpc-client/idle", LARGE_CALLS "rpc-client.x.congestion=cubic" },
    { "socket-client/idle", LARGE_ECHOES "socket-client.x.congestion=cubic" },
    { "socket-server/idle", LARGE_ECHOES "socket-server.a.congestion=cubic" },
    { "zmq/idle", "zmq.a.congestion=cubic;zmq.b.congestion=cubic;producer.p.size=100 kB;producer.p.count=3;"
                  "producer.p.arrivals=2 s" },
    { "rpc-client/priority", "rpc.a.discipline=priority" },
    { "broker/store-latency", "producer.p.persistent=yes;producer.p.confirm=yes" },
};

typedef struct {
    const char *type;    /* such as "failure" */
    const char *section; /* such as "failure.a"; NULL: any section of a communication model */
    const Variant *kind; /* NULL for the keys that all kinds have */
    const Param *params, *key;
} Subject;

static inline bool is_type(const Subject *subject, const char *type)
{
    return strcmp(subject->type, type) == 0;
}

static inline void apply_hints(Draft *draft)
{
    for (size_t i = 0; i < G_N_ELEMENTS(hints); i++)
        if (g_str_has_suffix(g_test_get_path(), hints[i][0]))
            draw_step(draft, 1, hints[i][1]);

    /* Keys that stand in place of another one. */
    static const char *const replaced[][2] = { { "publish/rate", "workload.w.interval=" },
                                               { "publish/duration", "workload.w.publications=" } };
    for (size_t k = 0; k < G_N_ELEMENTS(replaced); k++)
        for (guint i = draft->sets->len; g_str_has_suffix(g_test_get_path(), replaced[k][0]) && i-- > 0;)
            if (g_str_has_prefix(draft->sets->pdata[i], replaced[k][1]))
                g_ptr_array_remove_index(draft->sets, i);
}

/* Draws a scenario of a communication model.  Returns one of its sections of the subject's type, or NULL.  Free it. */
static inline char *draw_model_context(Draft *draft, const Subject *subject)
{
    const Outline *outline = draw_outline(draft, subject->type);
    if (!outline)
        g_error("no outline in models.h has a section [%s]", subject->type);
    draft->density /= 4;
    draw_models(draft, outline);
    apply_hints(draft);
    g_autoptr(Plan) plan = draft_plan(draft);
    const Part *found = NULL;
    for (guint i = 0, count = 0; i < plan->scenarios[0]->models->len; i++) {
        const Part *part = plan->scenarios[0]->models->pdata[i];
        if (is_type(subject, part->variant->name) && below(draft, ++count) == 0)
            found = part;
    }
    return found ? g_strconcat(subject->type, ".", found->name, NULL) : NULL;
}

/* draw_core() draws no overlay from a file. */
static inline bool draw_file_context(Draft *draft)
{
    draft_set_all(draft, "scenario.duration=12 s;network.latency=20 ms;overlay.kind=file;"
                         "overlay.path=topologies/baltic.csv;protocol.kind=flood;workload.w.kind=publish");
    draft->nodes = 8;
    draw_surroundings(draft);
    return true;
}

/* Draws a scenario that has the subject's section, and usually some trouble that the keys can react to. */
static inline bool draw_context(Draft *draft, const Subject *subject, uint32_t attempt)
{
    if (subject->key && strcmp(subject->key->name, "link-bandwidth") == 0)
        return draw_file_context(draft);
    if (!draw_core(draft, is_type(subject, "overlay") ? subject->kind : NULL,
                   is_type(subject, "protocol") ? subject->kind : NULL))
        return false;
    if (!subject->kind || attempt % 4 == 3)
        draw_surroundings(draft);
    else
        draw_step(draft, 0.5, "network.loss=20 %|network.loss=5 %;overlay.join=uniform(0 s, 5 s)");
    if (is_type(subject, "link"))
        draw_step(draft, 1, "link.0-1.loss=30 %|link.0-1.latency=9 ms");
    if (is_type(subject, "group"))
        draw_step(draft, 1, "group.g.members=0..7;workload.w.group=g");
    if (is_type(subject, "failure") && !draw_section(draft, subject->section, subject->kind, subject->key))
        return false;
    draw_step(draft, 0.7,
              "failure.t.kind=crash;failure.t.fraction=30 %;failure.t.at=3100 ms;failure.t.spare=source|"
              "failure.t.kind=churn;failure.t.session=exponential(6 s);failure.t.downtime=1 s;"
              "failure.t.spare=source");
    apply_hints(draft);
    return true;
}

/* `name` is for example "protocol/flood/hop-limit". */
typedef void SubjectVisit(const char *name, const Subject *subject);

static inline void subjects_of(SubjectVisit *visit, const char *type, const char *section, const Variant *kind,
                               const Param *params)
{
    for (const Param *p = params; p && p->type; p++) {
        g_autofree char *name = g_strjoin("/", type, kind ? kind->name : p->name, kind ? p->name : NULL, NULL);
        visit(name, &(Subject){ type, section, kind, params, p });
    }
}

static inline void subjects_visit(SubjectVisit *visit)
{
    static const char *const sections[][2] = {
        { "scenario", "scenario" }, { "record", "record" },       { "network", "network" },
        { "link", "link.0-1" },     { "overlay", "overlay" },     { "protocol", "protocol" },
        { "group", "group.g" },     { "workload", "workload.w" }, { "failure", "failure.a" },
    };
    for (size_t s = 0; s < G_N_ELEMENTS(sections); s++) {
        const SectionKind *type = section_kind(sections[s][0]);
        const Category *category = type->kind ? category_of(type->name) : NULL;
        subjects_of(visit, type->name, sections[s][1], NULL, type->params);
        for (guint i = 0; category && category->variants[i]; i++)
            if (can_draw(category, category->variants[i]))
                subjects_of(visit, type->name, sections[s][1], category->variants[i], category->variants[i]->params);
    }
    for (const SectionKind *type = section_kinds(); type->name; type++)
        if (type->model)
            subjects_of(visit, type->name, NULL, NULL, type->params);
}
