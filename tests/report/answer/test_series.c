/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The axis and the series of invented sweeps. */
#include "report/answer/answered.h"

#define POINT(variant, keys) "; row " #variant " {" keys "}; messages: 1;"
#define NODES(count) "\"overlay.nodes\": " #count
#define OF(fanout) "\"protocol.fanout\": " #fanout
#define LOSS(share) "\"network.loss\": " #share
#define KIND(kind) "\"overlay.kind\": \"" #kind "\""
#define CRASHED(failure, count) "\"failure." #failure ".count\": " #count
#define BOTH(one, other) POINT(a, one "," other)
#define GRID(variant, a1, a2, b1, b2) \
    POINT(variant, a1 "," b1) POINT(variant, a1 "," b2) POINT(variant, a2 "," b1) POINT(variant, a2 "," b2)
#define ZIP(keys) "[protocol]; kind = gossip; [overlay]; kind = complete; [sweep]; zip = yes;" keys ";"

/* Gives the range of the axis with its role, and then the names of the rivals under each condition. */
static void describe(Samples *samples, GString *out)
{
    g_autoptr(Study) study = study_new(samples);
    g_autofree char *range = study->axis ? study_axis_range(study) : g_strdup("no axis");
    g_string_append_printf(out, "%s%s", range, study->axis_is_design ? " (design)" : "");

    for (guint c = 0; c < study->rivals->len; c++) {
        const GPtrArray *rivals = study->rivals->pdata[c];
        for (guint s = 0; s < rivals->len; s++)
            g_string_append_printf(out, "%s%s", s ? " vs " : " | ", ((const Series *)rivals->pdata[s])->name);
    }
}

static void the_axis_is_the_plotted_or_the_first_numeric_key(void)
{
    static const Described rows[] = {
        { GOSSIP GRID(a, OF(1), OF(2), NODES(4), NODES(5)), "fanout from 1 to 2 (design) | nodes = 4 | nodes = 5" },
        { GOSSIP PLOT(overlay.nodes, messages) GRID(a, OF(1), OF(2), NODES(4), NODES(5)),
          "nodes from 4 to 5 | fanout = 1 vs fanout = 2" },
        { GOSSIP PLOT(time, messages) GRID(a, OF(1), OF(2), NODES(4), NODES(5)), "fanout from *" },
        { PLOT(overlay.kind, messages) GRID(a, KIND(ring), KIND(star), NODES(4), NODES(5)), "nodes from 4 to 5 *" },
        { BOTH(OF(1), NODES(4)) BOTH(OF(1), NODES(5)), "nodes from 4 to 5 | " },
        { POINT(a, NODES(4)), "no axis | " },
        { BOTH(OF(1), NODES(4)) BOTH(OF(1), NODES(5)) BOTH(OF(2), NODES(4)), "no axis *" },
        { POINT(a, NODES(6)) POINT(a, NODES(5)) POINT(a, NODES(4)), "nodes from 4 to 6 | " },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void only_designs_under_one_condition_are_rivals(void)
{
#define FLOOD_AND_GOSSIP \
    "[variant a]; protocol.kind = flood; [variant b]; protocol.kind = gossip; [sweep]; protocol.fanout = 1, 2;"
    static const Described rows[] = {
        { GRID(a, NODES(4), NODES(5), LOSS(0), LOSS(0.1)) GRID(b, NODES(4), NODES(5), LOSS(0), LOSS(0.1)),
          "* | a with no messages lost vs b with no messages lost | a with 10 % * vs b with 10 % *" },
        { GOSSIP GRID(a, NODES(4), NODES(5), OF(1), OF(2)) GRID(b, NODES(4), NODES(5), OF(1), OF(2)),
          "* | a, fanout = 1 vs b, fanout = 1 vs a, fanout = 2 vs b, fanout = 2" },
        { FLOOD_AND_GOSSIP GRID(a, NODES(4), NODES(5), OF(1), OF(2)) GRID(b, NODES(4), NODES(5), OF(1), OF(2)),
          "nodes from 4 to 5 | a vs b, fanout = 1 vs b, fanout = 2" },
        { POINT(a, "\"case\": \"calm\"") POINT(a, "\"case\": \"storm\""), "no axis | case calm | case storm" },
        { "[variant a]; [variant b]; failure.f.kind = crash; [sweep]; failure.f.count = 1, 2" GRID(
              a, NODES(4), NODES(5), CRASHED(f, 1), CRASHED(f, 2))
              GRID(b, NODES(4), NODES(5), CRASHED(f, 1), CRASHED(f, 2)),
          "* | a with * = 1 vs b with * = 1 | a with * = 2 vs b with * = 2" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void zipped_keys_are_one_axis_if_they_rise_together(void)
{
#define WITH_NODES ZIP("protocol.fanout = 1, 2; overlay.nodes = 4, 5")
#define FAILURES(f, g) \
    "[failure f]; kind = crash; [failure g]; kind = crash;" ZIP("failure.f.count = " f "; failure.g.count = " g)
    static const Described rows[] = {
        { WITH_NODES BOTH(OF(1), NODES(4)) BOTH(OF(2), NODES(5)), "fanout / nodes from 1 / 4 to 2 / 5 | " },
        { GOSSIP "network.loss = 0, 0.1; overlay.nodes = 4, 5; zip = network.loss, overlay.nodes" GRID(
              a, OF(1), OF(2), LOSS(0) "," NODES(4), LOSS(0.1) "," NODES(5)),
          "fanout from 1 to 2 (design) | *nodes = 4 | *nodes = 5" },
        { WITH_NODES BOTH(OF(4), NODES(4)) BOTH(OF(4.5), NODES(5)), "fanout / nodes from 4 to 4.5 / 5 | " },
        { WITH_NODES BOTH(OF(1), NODES(4)) BOTH(OF(2), NODES(4)), "fanout from 1 to 2* | " },
        { WITH_NODES BOTH(OF(1), NODES(5)) BOTH(OF(2), NODES(4)),
          "no axis | fanout = 1 and nodes = 5 | fanout = 2 and nodes = 4" },
        { ZIP("protocol.fanout = 1, 2; overlay.kind = ring, star") BOTH(OF(1), KIND(ring)) BOTH(OF(2), KIND(star)),
          "no axis | fanout = 1 and overlay = ring vs fanout = 2 and overlay = star" },
        { FAILURES("2, 0", "0, 3") BOTH(CRASHED(f, 2), CRASHED(g, 0)) BOTH(CRASHED(f, 0), CRASHED(g, 3)), "!*0*" },
        { FAILURES("2, 0", "1, 3") BOTH(CRASHED(f, 2), CRASHED(g, 1)) BOTH(CRASHED(f, 0), CRASHED(g, 3)), "*0*" },
        { FAILURES("0, 2, 0", "0, 0, 3") BOTH(CRASHED(f, 0), CRASHED(g, 0)) BOTH(CRASHED(f, 2), CRASHED(g, 0))
              BOTH(CRASHED(f, 0), CRASHED(g, 3)),
          "no axis | * f = 0 and * g = 0 | nodes crashed in g = 3 | nodes crashed in f = 2" },
        { WITH_NODES GRID(a, "\"case\": \"calm\"", "\"case\": \"storm\"", OF(1) "," NODES(4), OF(2) "," NODES(5)),
          "fanout / nodes from 1 / 4 to 2 / 5 | case calm | case storm" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

#define CASE(name) g_test_add_func("/series/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_axis_is_the_plotted_or_the_first_numeric_key);
    CASE(only_designs_under_one_condition_are_rivals);
    CASE(zipped_keys_are_one_axis_if_they_rise_together);
    return g_test_run();
}
