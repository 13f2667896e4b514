/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which violation of a guarantee is the example.  Node 0 has made the publications a, b, c, … at 0, 1, 2, … s.  The logs
 * of the other nodes have a character for each second from 11 s on: a delivery, "." for none, or "!" for a restart.
 * A capital means that this node makes the publication, in place of node 0. */
#include "world/observe/guarantee/guarantees.h"
#include "world/observe/staged.h"

enum { RECEIVERS = 5 };

typedef struct {
    const char *logs[RECEIVERS];
    double count, time_s;
    NodeId node;
    const char *numbers; /* all that the text has */
} Row;

static void publish(World *world, NodeId source, int index)
{
    world->publications[index].public.source = source;
    guarantees_published(world, &world->publications[index]);
}

static void invent_log(World *world, NodeId node, const char *log)
{
    for (int i = 0; log && log[i]; i++) {
        world->now = (11 + i) * SIM_S;
        if (log[i] == '!')
            guarantees_restart(world, node);
        else if (g_ascii_isupper(log[i]))
            publish(world, node, log[i] - 'A');
        else if (log[i] != '.')
            guarantees_delivered(world, &world->publications[log[i] - 'a'], node);
    }
}

static void check_example(const ViolationRow *example, const Row *row)
{
    g_autoptr(GRegex) words = g_regex_new("\\D+", 0, 0, NULL);
    g_autofree char *numbers = g_regex_replace_literal(words, example->text, -1, 0, " ", 0, NULL);
    g_assert_cmpstr(g_strstrip(numbers), ==, row->numbers);
    g_assert_cmpfloat(example->time_s, ==, row->time_s);
    g_assert_cmpuint(example->node, ==, row->node);
}

static void check(const char *metric, const Row *rows, size_t count)
{
    for (const Row *row = rows; row < rows + count; row++) {
        g_test_message("row %td", row - rows);
        g_autoptr(World) world = staged_new("overlay.nodes = 6", "[record];guarantees = yes");
        for (NodeId v = 1; v <= RECEIVERS; v++)
            invent_log(world, v, row->logs[v - 1]);
        for (uint32_t i = 0; i < world->publication_count; i++) {
            world->now = i * SIM_S;
            if (world->publications[i].public.source == 0)
                guarantees_published(world, &world->publications[i]);
        }
        guarantees_report(world);

        g_assert_cmpfloat(metric_value(world->result, metric), ==, row->count);
        const GArray *examples = world->result->violations;
        for (guint i = 0; i < examples->len; i++)
            if (g_str_equal(g_array_index(examples, ViolationRow, i).metric, metric))
                check_example(&g_array_index(examples, ViolationRow, i), row);
    }
}

/* A step has a node, and two publications with their times. */
static void the_earliest_opposite_orders_or_a_shortest_cycle(void)
{
    static const Row rows[] = {
        { { "ab", "b!a" }, .count = 0 },
        { { "ab", "ba", "ab", "ba" }, 2, 12, 1, "2 1 11 0 12 1 0 11 1 12" },
        { { "Ca..b", "ba", "ac" }, 2, 15, 1, "2 1 11 0 12 1 0 12 1 15" },
        { { "..ab", ".ba", "ab" }, 2, 13, 2, "3 0 11 1 12 2 1 12 0 13" },
        { { "acb", "b..a", "c.a" }, 3, 13, 3, "1 0 11 2 12 3 2 11 0 13" },
        { { "acb", "bc.a" }, 3, 14, 2, "1 0 11 1 13 2 1 11 0 14" },
        { { "b!a", "a!b", "..ab", "...ba" }, 2, 15, 4, "3 0 13 1 14 4 1 14 0 15" },
        { { ".ab", "ab", "ab", "..bc", "ca" }, 3, 14, 4, "2 0 11 1 12 4 1 13 2 14 5 2 11 0 12" },
        { { "db", ".ab", "bc", "ca", "ae" }, 3, 13, 2, "2 0 12 1 13 3 1 11 2 12 4 2 11 0 12" },
        { { "ab", "bc", "cd", "da" }, 4, 12, 4, "1 0 11 1 12 2 1 11 2 12 3 2 11 3 12 4 3 11 0 12" },
        { { "ab", "bc", "cd", "de", "ea" }, 5, 12, 5, "1 0 11 1 12 2 1 11 2 12 3 2 11 3 12 4 3 11 4 12 5" },
    };
    check("total_order_violations", rows, G_N_ELEMENTS(rows));
}

/* The time, the node, both publications, the late delivery, the source, and the times of publishing. */
static void the_earliest_delivery_without_its_predecessor(void)
{
    static const Row rows[] = {
        { { "..ba", "ac.b", "ac" }, 3, 12, 2, "12 2 2 1 14 0 1 2" },
        { { "abd" }, 1, 13, 1, "13 1 3 2 0 2 3" },
    };
    check("fifo_violations", rows, G_N_ELEMENTS(rows));
}

/* The node that misses, the publication with its source and time, and the earliest delivery. */
static void the_first_publication_that_a_node_misses(void)
{
    static const Row rows[] = {
        { { "a.bc", "ab", "ab", "a", "a" }, 2, 12, 4, "4 1 0 1 2 12" },
    };
    check("agreement_violations", rows, G_N_ELEMENTS(rows));
}

#define CASE(name) g_test_add_func("/examples/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_earliest_opposite_orders_or_a_shortest_cycle);
    CASE(the_earliest_delivery_without_its_predecessor);
    CASE(the_first_publication_that_a_node_misses);
    return g_test_run();
}
