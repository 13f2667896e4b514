/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/name_list.h"

static char *const cities[] = { "Oslo", "Riga", "Bad-Ems", "New York", "Washington, DC", "7", "Twin", "Twin", "n3" };

static void expect(const char *text, const char *numbers)
{
    g_autoptr(Names) names = names_new(cities, G_N_ELEMENTS(cities));
    g_autoptr(GError) error = NULL;
    g_autofree char *found = names_replace(names, text, &error);
    g_assert_no_error(error);
    g_assert_cmpstr(found, ==, numbers);
}

static void fail(const char *text, const char *message)
{
    g_autoptr(Names) names = names_new(cities, G_N_ELEMENTS(cities));
    g_autoptr(GError) error = NULL;
    g_assert_null(names_replace(names, text, &error));
    g_assert_cmpstr(error->message, ==, message);
}

static void node_names_become_node_numbers(void)
{
    expect("Riga", "1");
    expect("Oslo, Riga, 4", "0, 1, 4");
    expect("New York", "3");
    expect("\"Washington, DC\", Oslo", "4, 0");
}

static void a_number_is_a_node_number_even_if_it_is_also_a_name(void)
{
    expect("7", "7");
    expect("0..5", "0..5");
}

static void links_and_ranges_can_have_names_with_hyphens(void)
{
    expect("Oslo..Riga", "0..1");
    expect("Oslo-Riga", "0-1");
    expect("Oslo-Bad-Ems", "0-2");
    expect("Bad-Ems-Oslo", "2-0");
    expect("Bad-Ems-4", "2-4");
}

static void words_that_are_not_node_names_stay(void)
{
    expect("all", "all");
    expect("random-up", "random-up");
    expect("members(g)", "members(g)");
    expect("10%", "10%");
    expect("random(3, 5)", "random(3, 5)");
    expect("n12", "n12");
}

static void unknown_and_repeated_names_are_errors(void)
{
    fail("Osla", "unknown node 'Osla'; did you mean 'Oslo'?");
    fail("Riga, Paris", "unknown node 'Paris'; use one of: Oslo, Riga, Bad-Ems, New York, Washington, DC, 7, Twin, "
                        "Twin, n3");
    fail("Twin", "'Twin' is the name of several nodes; use a node number");
    fail("Twin-Twin", "'Twin' is the name of several nodes; use a node number");
}

/* A hint compares the word with all names. */
static void only_an_error_that_is_printed_has_a_hint(void)
{
    g_autoptr(Names) names = names_new(cities, G_N_ELEMENTS(cities));
    g_autoptr(GError) error = NULL;
    g_assert_null(names_try_replace(names, "Rigga", &error));
    g_assert_cmpstr(error->message, ==, "unknown node 'Rigga'");
    fail("Rigga", "unknown node 'Rigga'; did you mean 'Riga'?");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/names/" #name, name)
    CASE(node_names_become_node_numbers);
    CASE(a_number_is_a_node_number_even_if_it_is_also_a_name);
    CASE(links_and_ranges_can_have_names_with_hyphens);
    CASE(words_that_are_not_node_names_stay);
    CASE(unknown_and_repeated_names_are_errors);
    CASE(only_an_error_that_is_printed_has_a_hint);
    return g_test_run();
}
