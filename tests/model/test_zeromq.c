/* SPDX-License-Identifier: GPL-3.0-or-later */
/* [zmq NAME] and [proxy NAME]: error messages and metrics. */
#include "sections.h"

#define HEAD "[network]\nlatency = 5 ms\n[overlay]\nkind = star\nnodes = 5\n[scenario]\nduration = 20 s\n" \
             "[process a]\nnode = 1\n[process w]\nnode = 2..3\ncount = 2\n"
#define PULL "[zmq in]\nprocesses = a\ntype = PULL\nbind = a.in\n"

static void errors_are_reported(void)
{
    static const Wrong rows[] = {
        { "[zmq x]\nprocesses = a\ntype = PULL\n", "no endpoint; set 'bind' or 'connect'" },
        { "[zmq x]\ntype = PULL\nbind = a.x\n", "'processes' is missing" },
        { "[zmq x]\nprocesses = a\ntype = DISH\nbind = a.x\n", "'DISH'" },
        { "[zmq x]\nprocesses = a\nbind = a.x\n", "type" },
        { "[zmq x]\nprocesses = b\ntype = PULL\nbind = a.x\n", "unknown [process] 'b'" },
        { "[zmq x]\nprocesses = w[0..2]\ntype = PULL\nbind = w[0].x\n", "unknown process 'w[2]'" },
        { "[zmq x]\nprocesses = a\ntype = PULL\nbind = w[0].x\n", "process 'w[0]' does not belong to this section; add it to 'processes'" },
        { "[zmq x]\nprocesses = a\ntype = PULL\nbind = a.in\n", "'a.in' is bound twice" },
        { "[zmq x]\nprocesses = w\ntype = PUSH\nconnect = a.inn\n", "unknown endpoint 'a.inn'" },
        { "[zmq x]\nprocesses = w\ntype = PUSH\nconnect = w[0..1].in\n", "unknown endpoint 'w[0].in'" },
        { "[zmq x]\nprocesses = w\ntype = PUSH\nconnect = in\n", "invalid endpoint 'in'" },
        { "[zmq x]\nprocesses = w\ntype = PUSH\nconnect = tcp://n1:5000\n", "PROCESS.NAME or inproc://NAME" },
        { "[zmq x]\nprocesses = w\ntype = PUSH\nconnect = a.in\nsubscribe = x\n", "not supported with type = PUSH; use SUB or XSUB" },
        { "[zmq x]\nprocesses = w\ntype = PUSH\nconnect = a.in\nheartbeat = 1 s\n", "INTERVAL/TIMEOUT" },
        { "[zmq x]\nprocesses = w\ntype = PUSH\nconnect = a.in\nheartbeat = 1/2 s\n", "unit missing" },
        { "[proxy p]\nprocess = a\nfront = in\nback = out\n", "unknown [zmq] 'out'" },
        { "[proxy p]\nprocess = w[0]\nfront = in\nback = in\n", "process 'w[0]' has no socket 'in'" },
        { "[producer p]\nprocesses = a\nto = in\n", "a PULL socket such as 'in' cannot send" },
        { "[consumer c]\nprocesses = w\nfrom = in\n", "process 'w[0]' has no socket 'in'" },
        { "[producer p]\nprocesses = a\nto = out\n", "'out'" },
    };
    assert_wrong(HEAD PULL, rows, G_N_ELEMENTS(rows));
}

static void run_and_compare(const char *text, const Expected *expected)
{
    assert_reported(HEAD, text, expected);
}

static void push_sends_round_robin(void)
{
    run_and_compare("[zmq out]\nprocesses = a\ntype = PUSH\nbind = a.out\n"
                    "[zmq in]\nprocesses = w\ntype = PULL\nconnect = a.out\n"
                    "[producer p]\nprocesses = a\nto = out\ncount = 10\nstart = 1 s\n"
                    "[consumer one]\nprocesses = w[0]\nfrom = in\n[consumer two]\nprocesses = w[1]\nfrom = in\nmode = poll\npoll = 30 ms\n",
                    (Expected[]){ { "consumer_taken[one]", 5 }, { "consumer_taken[two]", 5 }, { "zmq_published[out]", 10 },
                                  { "zmq_delivered[out]", 10 }, { "zmq_received[in]", 10 }, { "zmq_attached[out]", 2 },
                                  { "zmq_dropped", 0 }, { NULL, 0 } });
}

static void a_router_sends_to_the_named_process(void)
{
    run_and_compare("[zmq out]\nprocesses = a\ntype = ROUTER\nbind = a.out\n"
                    "[zmq in]\nprocesses = w\ntype = DEALER\nconnect = a.out\nrouting-id = process\n"
                    "[producer p]\nprocesses = a\nto = out\ncount = 10\nstart = 1 s\nkeys = w[1]\n"
                    "[consumer one]\nprocesses = w[0]\nfrom = in\n[consumer two]\nprocesses = w[1]\nfrom = in\n",
                    (Expected[]){ { "consumer_taken[one]", 0 }, { "consumer_taken[two]", 10 }, { NULL, 0 } });
}

static void requests_are_answered(void)
{
    /* A round trip of 20 ms over the hub of the star, and 5 ms of service. */
    run_and_compare("[zmq out]\nprocesses = w\ntype = REQ\nconnect = a.in\n"
                    "[zmq in]\nprocesses = a\ntype = REP\nbind = a.in\nreply-size = 1 kB\n"
                    "[producer p]\nprocesses = w\nto = out\ncount = 10\n"
                    "[consumer c]\nprocesses = a\nfrom = in\nservice-time = 5 ms\n",
                    (Expected[]){ { "producer_sent[p]", 20 }, { "consumer_taken[c]", 20 }, { "zmq_delivered[in]", 20 },
                                  { "zmq_delivered[out]", 20 }, { "zmq_received[out]", 20 }, { NULL, 0 } });
}

static void a_router_replies_to_dealers(void)
{
    run_and_compare("[zmq out]\nprocesses = w\ntype = DEALER\nconnect = a.in\n"
                    "[zmq in]\nprocesses = a\ntype = ROUTER\nbind = a.in\n"
                    "[producer p]\nprocesses = w\nto = out\ncount = 10\n"
                    "[consumer c]\nprocesses = a\nfrom = in\nservice-time = 5 ms\n[consumer replies]\nprocesses = w\nfrom = out\n",
                    (Expected[]){ { "consumer_taken[c]", 20 }, { "consumer_taken[replies]", 20 }, { NULL, 0 } });
}

static void a_restarted_process_reopens_its_sockets(void)
{
    run_and_compare("[process s]\nnode = 4\nrestart = 2 s\n"
                    "[zmq out]\nprocesses = a\ntype = PUSH\nconnect = s.in\n"
                    "[zmq in]\nprocesses = s\ntype = PULL\nbind = s.in\nat = 500 ms\n"
                    "[producer p]\nprocesses = a\nto = out\ncount = 10\n[consumer c]\nprocesses = s\nfrom = in\n"
                    "[failure f]\nkind = process-crash\ntarget = s\nat = 3500 ms\n",
                    (Expected[]){ { "consumer_taken[c]", 10 }, { "zmq_attached[out]", 2 }, { "zmq_detached[out]", 1 }, { NULL, 0 } });
}

static void subscriptions_filter_in_process(void)
{
    run_and_compare("[zmq out]\nprocesses = a\ntype = PUB\nbind = inproc://x\n"
                    "[zmq in]\nprocesses = a\ntype = SUB\nconnect = inproc://x\nsubscribe = k1\n"
                    "[producer p]\nprocesses = a\nto = out\ncount = 10\ntopics = k1\nstart = 1 s\n"
                    "[producer q]\nprocesses = a\nto = out\ncount = 10\ntopics = k2\nstart = 1 s\n"
                    "[consumer c]\nprocesses = a\nfrom = in\n",
                    (Expected[]){ { "consumer_taken[c]", 10 }, { "zmq_dropped_no_subscriber[out]", 10 },
                                  { "zmq_missed_filtered[in]", 10 }, { NULL, 0 } });
}

/* Ten messages of each topic, one per second from 1 s on.  `late` subscribes at 5.5 s, after five of each. */
static void missed_messages_have_a_reason(void)
{
    run_and_compare("[zmq out]\nprocesses = a\ntype = PUB\nbind = a.out\n"
                    "[zmq one]\nprocesses = w[0]\ntype = SUB\nconnect = a.out\nsubscribe = k1\n"
                    "[zmq late]\nprocesses = w[1]\ntype = SUB\nconnect = a.out\nat = 5500 ms\n"
                    "[producer p]\nprocesses = a\nto = out\ncount = 10\ntopics = k1\nstart = 1 s\n"
                    "[producer q]\nprocesses = a\nto = out\ncount = 10\ntopics = k2\nstart = 1 s\n"
                    "[consumer c]\nprocesses = w[0]\nfrom = one\n[consumer d]\nprocesses = w[1]\nfrom = late\n",
                    (Expected[]){ { "consumer_taken[c]", 10 }, { "zmq_missed_filtered[one]", 10 }, { "zmq_missed_early[one]", 0 },
                                  { "consumer_taken[d]", 10 }, { "zmq_missed_filtered[late]", 0 }, { "zmq_missed_early[late]", 10 },
                                  { NULL, 0 } });
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/zeromq/errors are reported", errors_are_reported);
    g_test_add_func("/zeromq/PUSH sends round robin", push_sends_round_robin);
    g_test_add_func("/zeromq/a ROUTER sends to the named process", a_router_sends_to_the_named_process);
    g_test_add_func("/zeromq/requests are answered", requests_are_answered);
    g_test_add_func("/zeromq/a ROUTER replies to DEALERs", a_router_replies_to_dealers);
    g_test_add_func("/zeromq/a restarted process reopens its sockets", a_restarted_process_reopens_its_sockets);
    g_test_add_func("/zeromq/subscriptions filter messages in-process", subscriptions_filter_in_process);
    g_test_add_func("/zeromq/missed messages have a reason", missed_messages_have_a_reason);
    int result = g_test_run();
    given_remove();
    return result;
}
