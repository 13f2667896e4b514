/* SPDX-License-Identifier: GPL-3.0-or-later */
/* [broker], [exchange], [amqp-queue] and [binding]: error messages and metrics. */
#include "sections.h"

#define HEAD "[network]\nlatency = 5 ms\n[overlay]\nkind = star\nnodes = 5\n[scenario]\nduration = 20 s\n" \
             "[process a]\nnode = 1\n[process w]\nnode = 2..3\ncount = 2\nrestart = 1 s\n"
#define RABBIT "[broker rabbit]\nnode = 0\n[exchange rabbit.x]\n[amqp-queue rabbit.q]\n"
#define QPID "[broker rabbit]\nprotocol = amqp-1.0\n[exchange rabbit.x]\n[amqp-queue rabbit.q]\n"

static void errors_are_reported(void)
{
    static const Wrong rows[] = {
        { "[broker b]\nnode = 5\n", "unknown node 5; use 0 to 4" },
        { "[broker b.c]\nnode = 1\n", "dot in the broker name 'b.c'" },
        { "[exchange y]\ntype = fanout\n", "broker missing in the section name; write [exchange BROKER.y]" },
        { "[exchange hare.y]\ntype = fanout\n", "unknown [broker] 'hare'" },
        { "[exchange rabbit.amq.y]\ntype = fanout\n", "names that start with 'amq.' are reserved" },
        { "[exchange rabbit.y]\ntype = star\n", "'star'" },
        { "[exchange rabbit.y]\nalternate = rabbit.z\n", "unknown [exchange] 'rabbit.z'" },
        { "[broker hare]\nport = 5673\n[exchange hare.y]\nalternate = rabbit.x\n", "'rabbit.x' and 'hare.y' are at different brokers" },
        { "[amqp-queue rabbit.r]\ndead-letter-exchange = rabbit.z\n", "'rabbit.z'" },
        { "[amqp-queue rabbit.r]\ndead-letter-routing-key = k\n", "dead-letter-exchange missing; set it or remove" },
        { "[amqp-queue rabbit.r]\noverflow = reject-publish-dlx\n", "dead-letter-exchange missing; set it or use" },
        { "[amqp-queue rabbit.r]\nmax-priority = 256\n", "256" },
        { "[amqp-queue rabbit.r]\nmessage-ttl = 5\n", "unit" },
        { "[binding b]\nsource = rabbit.y\ndestination = rabbit.q\n", "unknown [exchange] 'rabbit.y'" },
        { "[binding b]\nsource = rabbit.x\ndestination = rabbit.r\n", "'rabbit.r'" },
        { "[binding b]\nsource = rabbit.x\ndestination = rabbit.q\nheaders = a:b\n", "not supported with exchange 'rabbit.x'" },
        { "[binding b]\nsource = rabbit.x\ndestination = rabbit.q\nheaders = a\n", "invalid header 'a'; write KEY:VALUE" },
        { "[producer p]\nprocesses = a\nto = rabbit.none\n", "'rabbit.none'" },
        { "[consumer c]\nprocesses = a\nfrom = rabbit.x\n", "'rabbit.x'" },
        { "[amqp-queue rabbit.r]\nexclusive = yes\n[consumer c]\nprocesses = w\nfrom = rabbit.r\n", "but 2 do" },
        { "[amqp-queue rabbit.r]\nexclusive = yes\n[consumer c]\nprocesses = a\nfrom = rabbit.r\n"
          "[consumer d]\nprocesses = w[0]\nfrom = rabbit.r\n", "the protocol 'broker'" },
        { "[failure f]\nkind = broker-kill\ntarget = hare\n", "unknown [broker] 'hare'" },
    };
    assert_wrong(HEAD RABBIT, rows, G_N_ELEMENTS(rows));
    static const Wrong of_amqp10[] = {
        { "[amqp-queue rabbit.r]\nexclusive = yes\n", "exclusive: not supported if 'protocol' is amqp-1.0" },
        { "[consumer c]\nprocesses = a\nfrom = rabbit.q\nack = uow\n", "ack: 'uow' is not supported if 'protocol' is amqp-1.0" },
        { "[consumer c]\nprocesses = a\nfrom = rabbit.q\npriority = 1\n", "priority: not supported if 'protocol' is amqp-1.0" },
    };
    assert_wrong(HEAD QPID, of_amqp10, G_N_ELEMENTS(of_amqp10));
}

static void run_and_compare(const char *text, const Expected *expected)
{
    assert_reported(HEAD RABBIT, text, expected);
}

/* The results over AMQP 0-9-1 and over AMQP 1.0 are the same. */
static void compare_both(const char *text, const Expected *expected)
{
    run_and_compare(text, expected);
    assert_reported(HEAD QPID, text, expected);
}

static void exchanges_route_to_queues(void)
{
    compare_both("[exchange rabbit.h]\ntype = headers\nalternate = rabbit.f\n[exchange rabbit.f]\ntype = fanout\n"
                    "[amqp-queue rabbit.red]\n[amqp-queue rabbit.rest]\n"
                    "[binding all]\nsource = rabbit.h\ndestination = rabbit.red\nheaders = colour:red, size:big\n"
                    "[binding none]\nsource = rabbit.f\ndestination = rabbit.x\n"
                    "[binding own]\nsource = rabbit.x\ndestination = rabbit.rest\nkey = k\n"
                    "[producer red]\nprocesses = a\nto = rabbit.h\nkeys = k\nheaders = size:big, colour:red, x:y\n"
                    "count = 7\n"
                    "[producer blue]\nprocesses = a\nto = rabbit.h\nkeys = k\nheaders = size:big, colour:blue\n"
                    "count = 5\n"
                    "[producer own]\nprocesses = a\nto = rabbit\nkeys = q\ncount = 3\n"
                    "[consumer c]\nprocesses = w\nfrom = rabbit.q\n",
                    (Expected[]){ { "amqp_queued[rabbit.red]", 7 }, { "amqp_queued[rabbit.rest]", 5 },
                                  { "amqp_delivered[rabbit.q]", 3 }, { "amqp_published", 15 }, { "amqp_dropped", 0 },
                                  { "amqp_depth_max[rabbit.red]", 7 }, { "amqp_connections[rabbit.h]", 2 },
                                  { NULL, 0 } });
}

static void every_mode_receives_every_message(void)
{
    static const char *const modes[] = { "mode = get\n", "mode = poll\npoll = 50 ms\n", "mode = push\n",
                                         "mode = notify\n" };
    static const char *const acks[] = { "ack = auto\n", "ack = manual\n", "ack = uow\n" };
    for (size_t m = 0; m < G_N_ELEMENTS(modes); m++) {
        for (size_t a = 0; a < G_N_ELEMENTS(acks); a++) {
            g_autofree char *text = g_strconcat("[producer p]\nprocesses = a\nto = rabbit\nkeys = q\ncount = 10\n"
                                                "arrivals = 100 ms\n[consumer c]\nprocesses = w\nfrom = rabbit.q\n",
                                                modes[m], acks[a], NULL);
            bool transacts = strstr(acks[a], "uow");
            (transacts ? run_and_compare : compare_both)(text, (Expected[]){
                { "consumer_taken", 10 }, { "amqp_delivered[rabbit.q]", 10 }, { "amqp_in_flight", 0 }, { NULL, 0 } });
        }
    }
}

static void rejected_messages_are_dropped_or_redelivered(void)
{
    compare_both("[producer p]\nprocesses = a\nto = rabbit\nkeys = q\ncount = 10\narrivals = 100 ms\n"
                    "[consumer c]\nprocesses = w\nfrom = rabbit.q\nmode = push\nack = manual\nreject-rate = 1\n",
                    (Expected[]){ { "amqp_dropped_rejected", 10 }, { "consumer_rejected", 10 }, { NULL, 0 } });
    compare_both("[producer p]\nprocesses = a\nto = rabbit\nkeys = q\ncount = 100\narrivals = 10 ms\n"
                    "[consumer c]\nprocesses = w\nfrom = rabbit.q\nmode = push\nack = manual\n"
                    "reject-rate = 0.5\nrequeue = yes\n",
                    (Expected[]){ { "amqp_delivered[rabbit.q]", 100 }, { "amqp_dropped", 0 }, { NULL, 0 } });
}

/* After the broker restarts, the consumer declares the transient queue again, and the producer the exchange. */
static void transient_objects_are_declared_again(void)
{
    run_and_compare("[exchange rabbit.t]\ndurable = no\n[amqp-queue rabbit.t]\ndurable = no\n"
                    "[binding b]\nsource = rabbit.t\ndestination = rabbit.t\nkey = k\n"
                    "[producer p]\nprocesses = a\nto = rabbit.t\nkeys = k\ncount = 15\narrivals = 1 s\n"
                    "resend-unconfirmed = yes\n"
                    "[consumer c]\nprocesses = w[0]\nfrom = rabbit.t\nmode = push\nack = manual\n"
                    "[failure f]\nkind = broker-stop\ntarget = rabbit\nat = 4500 ms\nuntil = 4600 ms\n",
                    (Expected[]){ { "producer_sent", 15 }, { "amqp_connections", 2 },
                                  { "amqp_delivered[rabbit.t]", 15 }, { NULL, 0 } });
}

/* The consumer is down from 4.95 to 5.95 s and declares the queue again at about 6.01 s. */
static void an_exclusive_queue_ends_with_its_consumer(void)
{
    run_and_compare("[exchange rabbit.f]\ntype = fanout\n[amqp-queue rabbit.mine]\nexclusive = yes\n"
                    "[binding b]\nsource = rabbit.f\ndestination = rabbit.mine\n"
                    "[producer p]\nprocesses = a\nto = rabbit.f\ncount = 100\narrivals = 100 ms\nstart = 1 s\n"
                    "[consumer c]\nprocesses = w[0]\nfrom = rabbit.mine\nmode = push\n"
                    "[failure f]\nkind = process-crash\ntarget = w[0]\nat = 4950 ms\n",
                    (Expected[]){ { "amqp_published", 100 }, { "amqp_dropped_unroutable", 11 },
                                  { "amqp_delivered[rabbit.mine]", 89 }, { NULL, 0 } });
}

static void a_restarted_producer_sends_the_remaining_messages(void)
{
    compare_both("[producer p]\nprocesses = w[1]\nto = rabbit\nkeys = q\ncount = 100\n"
                    "arrivals = 100 ms\npersistent = yes\n"
                    "confirm = yes\n[failure f]\nkind = process-crash\ntarget = w[1]\nat = 4950 ms\n",
                    (Expected[]){ { "amqp_queued[rabbit.q]", 100 }, { "amqp_confirmed", 100 },
                                  { "amqp_connections", 2 }, { NULL, 0 } });
}

/* An unroutable message is returned and then confirmed in AMQP 0-9-1, but released in AMQP 1.0. */
static void returned_and_rejected_messages_are_counted(void)
{
    static const char text[] = "[amqp-queue rabbit.two]\nmax-length = 2\noverflow = reject-publish\n"
                               "[producer p]\nprocesses = a\nto = rabbit\nkeys = two\ncount = 5\nconfirm = yes\n"
                               "[producer q]\nprocesses = a\nto = rabbit.x\nkeys = nowhere\ncount = 5\n"
                               "confirm = yes\nmandatory = yes\n";
    compare_both(text, (Expected[]){ { "amqp_confirmed[rabbit]", 2 }, { "amqp_refused[rabbit]", 3 },
                                     { "amqp_dropped_maxlen", 3 }, { "amqp_returned[rabbit.x]", 5 }, { NULL, 0 } });
    run_and_compare(text, (Expected[]){ { "amqp_confirmed[rabbit.x]", 5 }, { NULL, 0 } });
    assert_reported(HEAD QPID, text, (Expected[]){ { "amqp_refused[rabbit.x]", 5 }, { NULL, 0 } });
}

static void all_hosts_crash_and_recover(void)
{
    compare_both("[producer p]\nprocesses = w[1]\nto = rabbit\nkeys = q\ncount = 100\n"
                    "arrivals = 100 ms\npersistent = yes\n"
                    "resend-unconfirmed = yes\n"
                    "[consumer c]\nprocesses = w[0]\nfrom = rabbit.q\nmode = push\nack = manual\n"
                    "[failure f]\nkind = crash\nnodes = 0..4\nat = 4950 ms\nrecover-after = 1 s\n",
                    (Expected[]){ { "amqp_delivered[rabbit.q]", 100 }, { "amqp_connections", 2 }, { NULL, 0 } });
}

/* The reply to a request arrives after the link is repaired, so no message is lost. */
static void a_consumer_waits_for_a_late_reply(void)
{
    run_and_compare("[producer p]\nprocesses = a\nto = rabbit\nkeys = q\ncount = 100\narrivals = 10 ms\n"
                    "[consumer c]\nprocesses = w[0]\nfrom = rabbit.q\nmode = poll(50 ms)\n"
                    "[failure f]\nkind = link-down\ntarget = 0-2\nat = 500 ms\nuntil = 12 s\n",
                    (Expected[]){ { "consumer_taken", 100 }, { "amqp_dropped", 0 }, { NULL, 0 } });
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/amqp/errors are reported", errors_are_reported);
    g_test_add_func("/amqp/exchanges route to queues", exchanges_route_to_queues);
    g_test_add_func("/amqp/every mode receives every message", every_mode_receives_every_message);
    g_test_add_func("/amqp/rejected messages are dropped or redelivered", rejected_messages_are_dropped_or_redelivered);
    g_test_add_func("/amqp/transient objects are declared again", transient_objects_are_declared_again);
    g_test_add_func("/amqp/an exclusive queue ends with its consumer", an_exclusive_queue_ends_with_its_consumer);
    g_test_add_func("/amqp/a restarted producer sends the remaining messages",
                    a_restarted_producer_sends_the_remaining_messages);
    g_test_add_func("/amqp/returned and rejected messages are counted", returned_and_rejected_messages_are_counted);
    g_test_add_func("/amqp/all hosts crash and recover", all_hosts_crash_and_recover);
    g_test_add_func("/amqp/a consumer waits for a late reply", a_consumer_waits_for_a_late_reply);
    return g_test_run();
}
