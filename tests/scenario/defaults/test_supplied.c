/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values that rules supply in a plan, in its edits and in its variations. */
#include "scenario/effect/variation.h"
#include "scenario/given.h"

#define LARGE WHOLE "size = 1 MB\n"

static void large_packets_get_connections_unless_they_are_redundant(void)
{
    static const struct {
        const char *text;
        bool connects;
    } rows[] = {
        { WHOLE "size = 14480 B\n", false },         { WHOLE "size = 14481 B\n", true },
        { LARGE "packets = 100\n", false },          { LARGE "packets = 6\n", true },
        { LARGE "packets = 6\nneeded = 6\n", true }, { LARGE "packets = 6\nneeded = 5\n", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(Plan) plan = given_good(rows[i].text);
        g_test_message("%s", rows[i].text);
        g_assert_cmpint(plan->scenarios[0]->protocol_settings.over == OVER_CONNECTION, ==, rows[i].connects);
    }
}

/* Returns the value that the variations of a scenario try for a key.  Free it. */
static char *tried_value(const char *text, const char *key)
{
    g_autoptr(Plan) plan = given_good(text);
    g_autoptr(Variations) variations = variations_new(plan, 0, NULL);
    for (guint i = 0; i < variations->list->len; i++) {
        const Variation *variation = variations->list->pdata[i];
        if (g_str_equal(variation->key, key) && variation->of[0].scenario)
            return g_strdup(variation->of[0].to);
    }
    return NULL;
}

static void a_supplied_transport_is_varied(void)
{
    g_autofree char *of_large = tried_value(LARGE, "protocol.over");
    g_assert_cmpstr(of_large, ==, "datagram");

    g_autofree char *of_small = tried_value(WHOLE, "protocol.over");
    g_assert_cmpstr(of_small, ==, "connection");
}

/* The defaults of [scenario] also apply if it is not written. */
static void an_edit_has_only_the_written_sections(void)
{
    g_autoptr(Plan) plan = given_good(WHOLE);
    g_autoptr(Edited) edited = plan_edit(plan, 0, 0, &(Edit){ "network", NULL, "loss", "1 %", false }, 1);
    g_assert_nonnull(edited->scenario);
    g_assert_cmpuint(edited->setting->sections->len, ==, 4);
}

#define CASE(name) g_test_add_func("/supplied/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(large_packets_get_connections_unless_they_are_redundant);
    CASE(a_supplied_transport_is_varied);
    CASE(an_edit_has_only_the_written_sections);
    int status = g_test_run();
    given_remove();
    return status;
}
