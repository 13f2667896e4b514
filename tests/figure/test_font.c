/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lines are as long as their room allows.  A room is given as a text that fills it. */
#include "figure/font.h"

#define SIZE 3.0

static void wraps(const char *text, const char *room, const char *wanted)
{
    g_auto(GStrv) lines = font_wrap(text, font_width(room, SIZE, false) * (1 + 1e-9), SIZE);
    g_autofree char *joined = g_strjoinv("|", lines);
    g_assert_cmpstr(joined, ==, wanted);
}

static void words_fill_a_line(void)
{
    wraps("00 00 00 00 00", "00 00", "00 00|00 00|00");
    wraps("00 00", "0000", "00|00");
}

static void long_words_are_broken(void)
{
    wraps("0000000000", "0000", "0000|0000|00");
    wraps("00-00000", "00000", "00-|00000");
}

static void units_stay_with_their_numbers(void)
{
    wraps("00 00 ms", "00 00 m", "00|00 ms");
    wraps("00 00 %", "00 00", "00|00 %");
    wraps("00 00 so", "00 00", "00 00|so");
}

#define CASE(name) g_test_add_func("/font/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(words_fill_a_line);
    CASE(long_words_are_broken);
    CASE(units_stay_with_their_numbers);
    return g_test_run();
}
