/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The findings of `why` are those of the plain path, also if uplinks work in advance and events go node by node. */
#include "analysis/replay.h"
#include "analysis/why/why_picture.h"
#include "core/engine.h"
#include "core/plain.h"
#include "analysis/why/stacked_bars.h"
#include "run_text.h"
#include "world/why/tracer.h"

#define NETWORK(more) "[network]\nlatency = uniform(20 ms, 60 ms)\n" more
#define SLOW_UPLINKS NETWORK("upload = 400 kbit/s\nloss = 10 %\n")
#define FLOOD "[overlay]\nkind = random-regular\ndegree = 6\nnodes = 40\n[protocol]\nkind = flood\n"
#define STREAM(drain) \
    "[scenario]\ndrain = " drain "\n[workload w]\nkind = publish\nsize = 2 kB\npublications = 6\ninterval = 100 ms\n"
/* So many events that a time bucket has several for one receiver. */
#define BUSY_FLOOD \
    "[scenario]\ndrain = 1 s\n[overlay]\nkind = random-regular\ndegree = 20\nnodes = 100\n[protocol]\nkind = flood\n" \
    "[workload w]\nkind = publish\npublications = 8\ninterval = 1 ms\n"
#define SPLIT(name, at, until) "[failure " name "]\nkind = partition\nfraction = 40 %\nat = " at "\nuntil = " until "\n"

static const struct {
    const char *name, *text;
} cases[] = {
    { "partition", NETWORK("") BUSY_FLOOD SPLIT("f", "0 s", "1 h") },
    { "cut-links", NETWORK("") BUSY_FLOOD "[failure f]\nkind = link-cut\nfraction = 90 %\n" },
    { "overlapping-partitions",
      SLOW_UPLINKS FLOOD STREAM("3 s") SPLIT("f", "0.1 s", "2 s") SPLIT("g", "0.3 s", "1 s") },
    { "drops-after-the-end", SLOW_UPLINKS FLOOD STREAM("10 ms") SPLIT("f", "0.3 s", "0.8 s") },
    /* The hub has queued all copies at the end, and the partition will drop each of the last ones. */
    { "only-drops-are-left",
      NETWORK("upload = 100 kbit/s\n") "[overlay]\nkind = star\nnodes = 11\n[protocol]\nkind = flood\n" STREAM(
          "10 ms") "[failure f]\nkind = partition\nnodes = 0\nat = 0.3 s\n" },
    /* The same with a queue of 320 s, which outlasts the wait for copies that no node needs. */
    { "only-late-drops-are-left",
      NETWORK("upload = 3 kbit/s\n") "[overlay]\nkind = star\nnodes = 11\n[protocol]\nkind = flood\n" STREAM(
          "10 ms") "[failure f]\nkind = partition\nnodes = 0\nat = 0 s\n" },
    { "batches", SLOW_UPLINKS "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 20\n"
                              "[protocol]\nkind = managed-flood\nbatch = 250 ms\n" STREAM("10 ms") },
    { "retransmissions", SLOW_UPLINKS "[overlay]\nkind = hyparview\nnodes = 20\n[protocol]\nkind = plumtree\n" STREAM(
                             "1 s") "start = 3 s\n[failure f]\nkind = crash\nfraction = 20 %\nat = 3.2 s\n" },
};

static void slowest_append(GString *text, const Slowest *slowest)
{
    g_string_append_printf(text, "latency %.0f, hops %g, parts", slowest->latency, slowest->hops);
    for (TimePart part = 0; part < TIME_PARTS; part++)
        g_string_append_printf(text, " %.0f", slowest->parts[part]);
    g_string_append_c(text, '\n');
}

static char *findings_text(const Why *why)
{
    GString *text = g_string_new("");
    for (MissKind kind = 0; kind < MISS_KINDS; kind++)
        g_string_append_printf(text, "%s %" G_GUINT64_FORMAT "\n", miss_kind_name(kind), why->mechanisms.missed[kind]);

    for (int i = 0; i < (int)why->suspects->len; i++) {
        const Suspect *suspect = why_suspect(why, i);
        g_string_append_printf(text, "%s drops %" G_GUINT64_FORMAT ", charged %" G_GUINT64_FORMAT "\n", suspect->name,
                               suspect->drops, suspect->missed);
    }

    for (guint i = 0; i < why->culprits->len; i++) {
        const Culprit *culprit = &g_array_index(why->culprits, Culprit, i);
        g_string_append_printf(text, "%s at %u, %u: %" G_GUINT64_FORMAT "\n", cause_name(culprit->cause), culprit->node,
                               culprit->other, culprit->missed);
    }

    if (why->late)
        slowest_append(text, &why->late->slowest);
    return g_string_free(text, FALSE);
}

static Why *why_of(const Plan *plan, WhyScope scope, WhyParts parts)
{
    g_autoptr(GError) error = NULL;
    WhyQuestion question = { NODE_NONE, PUBLICATION_NONE, .scope = scope, .parts = parts };
    Why *why = replay_why(&(WhyRun){ .plan = plan }, &question, NULL, &error);
    g_assert_no_error(error);
    return why;
}

static void shortcuts_change_no_finding(gconstpointer text)
{
    g_autoptr(Plan) plan = plan_text(text);
    plain_path = true;
    g_autoptr(Why) plain = why_of(plan, WHY_LATENCY, PARTS_OF_NO_CAUSE);
    plain_path = false;
    engine_node_order_from = 0;
    g_autoptr(Why) fast = why_of(plan, WHY_LATENCY, PARTS_OF_NO_CAUSE);

    g_autofree char *expected = findings_text(plain);
    g_autofree char *found = findings_text(fast);
    g_assert_cmpuint(plain->missed, >, 0);
    g_assert_cmpstr(found, ==, expected);
}

/* Both drops are reported after the node has got the publication at time 10, but only one came too late to do harm. */
static void a_drop_counts_by_its_time(void)
{
    Reception reception = { .time = 10, .handed = true };
    PublicationTrace watched = { .receptions = &reception };
    g_autoptr(Owner) owner = owner_new();
    Tracer tracer = { .owner = owner, .nodes = 1, .memory = 1000, .drops = owner_array(owner, DropRecord) };

    tracer_record_drop(&tracer, &watched, 0, &(DropRecord){ .first = 11, .time = 11, .cause = DROP_PARTITION });
    tracer_record_drop(&tracer, &watched, 0, &(DropRecord){ .first = 9, .time = 9, .cause = DROP_LOSS });

    const DropRecord *first = tracer_drop(&tracer, &watched, 0, NULL);
    g_assert_nonnull(first);
    g_assert_cmpint(first->cause, ==, DROP_LOSS);
    g_assert_null(tracer_drop(&tracer, &watched, 0, first));
}

static bool draws_cause(const Plan *plan, const Why *why)
{
    g_autoptr(Canvas) canvas = canvas_new(BARS_WIDTH);
    double height = why_draw_times(canvas, why, &(WhyRun){ .plan = plan }, NULL, 0, 0);
    g_autoptr(PlotSheet) sheet = canvas_sheet(canvas, height);
    return strstr(sheet->svg, "cause removed") != NULL;
}

/* The hub of a star needs 8 ms for each of 10 copies.  Without that limit, only the latency of 20 ms is left. */
static void the_first_cause_has_the_parts_of_its_trial(void)
{
    g_autoptr(Plan) plan =
        plan_text("[network]\nlatency = 20 ms\nupload = 1 Mbit/s\n[overlay]\nkind = star\nnodes = 11\n"
                  "[protocol]\nkind = flood\n[workload w]\nkind = publish\nsize = 1 kB\n");
    for (WhyParts parts = PARTS_OF_NO_CAUSE; parts <= PARTS_OF_ALL_CAUSES; parts++) {
        g_autoptr(Why) why = why_of(plan, WHY_LATENCY, parts);
        const Slowest *slowest = &why->late->slowest;
        g_assert_cmpfloat(slowest->latency, ==, 100 * SIM_MS);
        g_assert_cmpfloat(slowest->parts[TIME_UPLOAD], ==, 72 * SIM_MS);
        g_assert_cmpfloat(slowest->parts[TIME_SENDING], ==, 8 * SIM_MS);

        g_assert_cmpuint(why->late->causes->len, >, 0);
        const Slowest *without = &g_array_index(why->late->causes, LateCause, 0).without;
        g_assert_cmpfloat(without->latency, ==, 20 * SIM_MS);
        g_assert_cmpfloat(without->parts[TIME_TRAVELLING], ==, parts == PARTS_OF_NO_CAUSE ? 0 : 20 * SIM_MS);
        g_assert_cmpint(draws_cause(plan, why), ==, parts != PARTS_OF_NO_CAUSE); /* an empty bar would say 0 ms */
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *path = g_strconcat("/why/order/", cases[i].name, NULL);
        g_test_add_data_func(path, cases[i].text, shortcuts_change_no_finding);
    }
    g_test_add_func("/why/order/parts", the_first_cause_has_the_parts_of_its_trial);
    g_test_add_func("/why/order/time of a drop", a_drop_counts_by_its_time);
    return g_test_run();
}
