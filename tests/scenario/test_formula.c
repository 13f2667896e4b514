/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The grammar, limits and poles of the key `formula`.  figure/test_formulas.py checks the drawn curves. */
#include <math.h>
#include <string.h>

#include "scenario/formula.h"

static GPtrArray *parsed(const char *text)
{
    g_autoptr(GError) error = NULL;
    g_test_message("%s", text);
    GPtrArray *formulas = formulas_parse(text, NULL, &error);
    g_assert_no_error(error);
    return formulas;
}

static void values_follow_the_usual_rules(void)
{
    static const struct {
        const char *text;
        double at_3;
    } rows[] = {
        { "1 + 2 * x", 7 },
        { "10 - x - 2", 5 },
        { "36 / x / 2", 6 },
        { "-x ^ 2", -9 },
        { "2 ^ x ^ 2", 512 },
        { "2 ^ -x", 0.125 },
        { "(1 + 2) * +x", 9 },
        { "1 - -x", 4 },
        { "10 % * x", 0.3 },
        { "150%", 1.5 },
        { "50ms * x", 0.15 },
        { "2 min + 1 h + 1 s", 3721 },
        { "5 µs / 1 ns", 5e3 },
        { "1.5e3 + .5E-1", 1500.05 },
        { "log2(8) * log10(100)", 6 },
        { "ln(exp(x)) + sqrt(16)", 7 },
        { "1 - 1 / (1 + exp(1000 * x))", 1 }, /* a step overflows */
        { "1\u00a0+\tx", 4 },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GPtrArray) formulas = parsed(rows[i].text);
        g_assert_cmpfloat_with_epsilon(formula_value(formulas->pdata[0], 3), rows[i].at_3, 1e-9);
    }
}

static void each_entry_may_have_a_label(void)
{
    g_autoptr(GPtrArray) formulas = parsed("n (a, b): x, 2 * x,\"1, 2: go\" : 3");
    g_assert_cmpuint(formulas->len, ==, 3);

    Formula **formula = (Formula **)formulas->pdata;
    g_assert_cmpstr(formula[0]->label, ==, "n (a, b)");
    g_assert_null(formula[1]->label);
    g_assert_cmpstr(formula[1]->text, ==, "2 * x");
    g_assert_cmpstr(formula[2]->label, ==, "1, 2: go");
}

static void inch_marks_are_no_quotes(void)
{
    g_autoptr(GPtrArray) formulas = parsed("19\" rack: x, 21\" rack: 2 * x");
    g_assert_cmpuint(formulas->len, ==, 2);
    g_assert_cmpstr(((Formula *)formulas->pdata[0])->label, ==, "19\" rack");
    g_assert_cmpstr(((Formula *)formulas->pdata[1])->label, ==, "21\" rack");

    g_autoptr(GPtrArray) quoted = parsed("model \"a, b\": x");
    g_assert_cmpuint(quoted->len, ==, 1);
    g_assert_cmpstr(((Formula *)quoted->pdata[0])->label, ==, "model \"a, b\"");
}

static void assert_refused(const char *text, gsize place, const char *words)
{
    g_autoptr(GError) error = NULL;
    gsize offset = G_MAXSIZE;
    g_assert_null(formulas_parse(text, &offset, &error));
    g_test_message("%s: %s", text, error->message);
    g_assert_cmpuint(offset, ==, place);
    g_assert_nonnull(strstr(error->message, words));
}

static void a_fault_has_its_place(void)
{
    assert_refused("1 + sin(x)", 4, "'sin'");
    assert_refused("a: 1, b: 2x", 10, "operator missing");
    assert_refused("5 kB", 2, "unit of time");
    assert_refused("2 * (x + 1", 4, "not closed");
    assert_refused("x + 1)", 5, "closes no");
    assert_refused("x +", 3, "value missing");
    assert_refused("x,", 2, "value missing");
    assert_refused("theory:", 7, "value missing");
    assert_refused("x ** 2", 3, "^");
    assert_refused("ln x", 3, "ln(x)");
    assert_refused("ln(x, 2)", 4, "','");
    assert_refused("1.2.3", 0, "number");
    assert_refused("1e999", 0, "finite");
    assert_refused("0,9 ^ x", 1, "0.9");
    assert_refused("x × 2", 2, "'×'");
    assert_refused("1, 2, 3, 4, 5, 6, 7", 17, "at most 6");
}

static char *nested(gsize levels)
{
    g_autofree char *opening = g_strnfill(levels, '(');
    g_autofree char *closing = g_strnfill(levels, ')');
    return g_strconcat(opening, "x", closing, NULL);
}

static void the_limits_are_the_stated_ones(void)
{
    g_autofree char *deepest = nested(20), *too_deep = nested(21);
    g_ptr_array_unref(parsed(deepest));
    assert_refused(too_deep, 20, "at most 20");

    g_autofree char *signs = g_strnfill(199, '-');
    g_autofree char *longest = g_strconcat(signs, "x", NULL), *too_long = g_strconcat(signs, "+x", NULL);
    g_autoptr(GPtrArray) formulas = parsed(longest);
    g_assert_cmpfloat(formula_value(formulas->pdata[0], 2), ==, -2);
    assert_refused(too_long, 0, "at most 200");
}

static void a_curve_does_not_cross_a_pole(void)
{
    static const struct {
        const char *text;
        bool connects; /* from 2 to 3 */
    } rows[] = {
        { "1 / (x - 2.5)", false },   { "1 / (x - 2.5) ^ 2", false },
        { "(x - 2.5) ^ -2", false },  { "ln((x - 2.5) * (x - 2.5))", false },
        { "sqrt(x - 2.5)", false },   { "1 / (1 / (x - 2))", false },
        { "(x - 2.5) / x", true },    { "(x - 2.5) ^ 2", true },
        { "1 / exp(x - 2.5)", true }, { "1 / ((x - 2.5) ^ 2 + 1)", true },
        { "exp(300 * x)", false },    { "1 / exp(300 * x)", true },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GPtrArray) formulas = parsed(rows[i].text);
        g_assert_cmpint(formula_connects(formulas->pdata[0], 2, 3), ==, rows[i].connects);
    }
}

#define CASE(name) g_test_add_func("/formula/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(values_follow_the_usual_rules);
    CASE(each_entry_may_have_a_label);
    CASE(inch_marks_are_no_quotes);
    CASE(a_fault_has_its_place);
    CASE(the_limits_are_the_stated_ones);
    CASE(a_curve_does_not_cross_a_pole);
    return g_test_run();
}
