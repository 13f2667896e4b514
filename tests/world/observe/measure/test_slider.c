/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sliding window gives the same results in whatever order the publications are evaluated. */
#include "world/observe/measure/slider.h"
#include "world/observe/staged.h"

enum { SECONDS = 40, MEMBERS = 10 };

/* The numbers fall with time here, because those of a run need not follow it. */
static uint32_t publication_due_at(uint32_t second)
{
    return SECONDS - second;
}

/* Five publications in mid-stream reach half of the members, and the last five have no receiver. */
static void evaluate(Slider *slider, uint32_t second)
{
    static const SparseHistogram no_latency[2];
    PublicationOutcome outcome = { .members = MEMBERS, .latency = no_latency };
    outcome.expected = second < SECONDS - 5 ? MEMBERS : 0;
    outcome.delivered = second >= 15 && second < 20 ? MEMBERS / 2 : outcome.expected;

    slider_begin(slider, publication_due_at(second), second * SIM_S);
    slider_add(slider, 0, &outcome);
    slider_end(slider);
}

/* A stride has no common divisor with SECONDS, so it visits each second once.  The last one goes backwards. */
static void the_order_of_evaluation_does_not_matter(void)
{
    static const uint32_t strides[] = { 1, 7, SECONDS - 1 };
    g_autoptr(World) world = staged_new("", NULL);
    for (size_t s = 0; s < G_N_ELEMENTS(strides); s++) {
        Slider *slider = slider_new(world, 10 * SIM_S, 1, 0, NULL);
        for (uint32_t second = 0; second < SECONDS; second++)
            slider_expect(slider, second * SIM_S);
        for (uint32_t turn = 1; turn <= SECONDS; turn++)
            evaluate(slider, turn * strides[s] % SECONDS);
        slider_finish(slider);

        WorstWindows worst = { 0 };
        slider_read(slider, 0, &worst);
        g_assert_cmpfloat(worst.lossiest.reached, ==, (5 * 0.5 + 5) / 10);
        g_assert_cmpuint(slider_last_unserved(slider, 0), ==, publication_due_at(SECONDS - 1));
        histogram_clear(&worst.slowest);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/slider/the_order_of_evaluation_does_not_matter", the_order_of_evaluation_does_not_matter);
    return g_test_run();
}
