/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The counts of a supplier follow the holders and the request of a missing publication. */
#include "protocol/wants.h"

enum { FIRST = 3, SECOND = 5 };

static void a_dropped_holder_offers_nothing(void)
{
    Wants wants = { 0 };
    Want want = { .asked = NODE_NONE };
    want_holder_add(&wants, &want, FIRST);
    want_holder_add(&wants, &want, SECOND);

    want_holder_drop(&wants, &want, FIRST);
    g_assert_cmpuint(wants_supplier(&wants, FIRST).offers, ==, 0);
    g_assert_cmpuint(wants_supplier(&wants, SECOND).offers, ==, 1);

    g_free(want.holders);
    wants_stop(&wants);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/wants/a_dropped_holder_offers_nothing", a_dropped_holder_offers_nothing);
    return g_test_run();
}
