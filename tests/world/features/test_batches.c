/* SPDX-License-Identifier: GPL-3.0-or-later */
/* node_send_batch() and node_fail().  All expected values are computed by hand. */
#include "protocol/batch.h"
#include "protocol/fail.h"
#include "run_text.h"
#include "world/features/batches.h"
#include "world/world_private.h"

enum { COUNT = 3, KIND = 7, WORD = 99, SIZE = 250 };

static const char data[] = "odd!"; /* five bytes, so that the list behind it is not aligned */
static NodeId fails_at = NODE_NONE;
static int received;

static void send_on(Node *self, NodeId except, const BatchItem *items)
{
    Message message = message_list(KIND, WORD, SIZE, data, sizeof data);
    for (uint32_t i = 0; i < node_degree(self); i++)
        if (node_neighbor(self, i) != except)
            node_send_batch(self, node_neighbor(self, i), &message, items, COUNT);
}

/* The source sends all publications with the last one.  From then on only the batches hold them. */
static void publish(Node *self, const Message *message)
{
    node_hold(self, message->publication);
    if (message->publication + 1 < COUNT)
        return;
    g_assert_true(node_publication_exists(self, COUNT - 1) && !node_publication_exists(self, COUNT));
    send_on(self, NODE_NONE, (const BatchItem[COUNT]){ { 0, 0 }, { 1, 0 }, { 2, 10 } });
    for (uint32_t i = 0; i < COUNT; i++)
        node_release(self, i);
}

/* On real sockets, a batch can name a publication that its receiver does not know. */
static void check_unknown_publication(const Node *self, const Message *batch)
{
    World world = { .publications = self->world->publications, .publication_count = COUNT };
    g_assert_cmpint(batch_published(&world, batch), ==, 2 * SIM_S);
    world.publication_count--;
    g_assert_cmpint(batch_published(&world, batch), ==, -1);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    BatchItem items[COUNT];
    bool first = false;
    g_atomic_int_inc(&received);
    g_assert_true(message->kind == KIND && message->word == WORD && batch_length(message) == COUNT);
    g_assert_cmpmem(message->data, batch_data_size(message), data, sizeof data);
    check_unknown_publication(self, message);
    for (uint32_t i = 0; i < COUNT; i++) {
        Message item = batch_item(self, message, i);
        items[i] = (BatchItem){ item.publication, item.hops };
        first = node_deliver(self, &item);
    }
    if (first)
        send_on(self, from, items);
    if (node_id(self) == fails_at)
        node_fail(self, "%d is %s", 1, "wrong");
}

static const Protocol batches = { .variant = { .name = "batches" }, .publish = publish, .receive = receive };

#define RING(nodes) \
    "[scenario]\nsettle = 0 s\n" \
    "[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = " #nodes "\n[protocol]\nkind = batches\n" \
    "[workload w]\nkind = publish\npublications = 3\nsize = 100 B\n"

static void a_batch_is_one_message_with_several_copies(void)
{
    static const struct {
        const char *name;
        double value;
    } expected[] = {
        { "messages", 6 },
        { "payload_messages", 6 },
        { "arrived", 6 },
        { "bytes", 6 * SIZE },
        { "messages[workload.w]", 6 },
        { "bytes[workload.w]", 6 * SIZE },
        { "deliveries", 12 },
        { "duplicates", 6 },
        { "redundancy", 0.5 },
        { "messages_per_delivery", 0.5 },
        { "hops_max", 12 },
        { "latency_max_ms", 2020 },
        { "copies_per_delivery", 1.5 },
    };
    g_autoptr(RunResult) result = run_text(RING(5), 0);
    for (size_t i = 0; i < G_N_ELEMENTS(expected); i++) {
        g_test_message("%s", expected[i].name);
        g_assert_cmpfloat(metric_value(result, expected[i].name), ==, expected[i].value);
    }
}

static void a_free_rider_withholds_batches(void)
{
    g_autoptr(RunResult) result = run_text(RING(5) "[failure f]\nkind = free-rider\nnodes = 0, 1, 4\n", 0);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 6);
    g_assert_cmpfloat(metric_value(result, "messages[workload.w]"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "bytes[workload.w]"), ==, 2 * SIZE);
}

static void threads_carry_batches(void)
{
    g_autoptr(RunResult) one = run_threads(RING(601), 0, 1), two = run_threads(RING(601), 0, 2);
    g_autofree char *rows_one = result_rows(one), *rows_two = result_rows(two);
    g_assert_null(two->one_thread);
    g_assert_cmpfloat(metric_value(two, "deliveries"), ==, 1800);
    g_assert_cmpstr(rows_one, ==, rows_two);
}

static void node_fail_ends_the_run(void)
{
    g_autoptr(Plan) plan = plan_text(RING(601));
    fails_at = 599;
    for (uint32_t threads = 2; threads > 0; threads--) {
        g_autoptr(GError) error = NULL;
        received = 0;
        g_assert_null(world_run(plan->scenarios[0], 1, &(Recording){ .threads = threads }, &error));
        g_assert_cmpstr(error->message, ==, "node 599 at 2.02 s: 1 is wrong");
    }
    g_assert_cmpint(received, ==, 4);
    fails_at = NODE_NONE;
}

#define CASE(name) g_test_add_func("/batches/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_assert_true(registry_add("protocol", &batches.variant, NULL));
    CASE(a_batch_is_one_message_with_several_copies);
    CASE(a_free_rider_withholds_batches);
    CASE(threads_carry_batches);
    CASE(node_fail_ends_the_run);
    return g_test_run();
}
