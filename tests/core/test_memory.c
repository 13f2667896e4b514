/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Large arrays are zeroed, also when the memory was used before. */
#include "core/memory.h"

#include <glib.h>
#include <stdint.h>
#include <string.h>

static void arrays_of_every_size_are_zeroed_and_writable(void)
{
    static const size_t rows[][2] = { { 0, 8 }, { 8, 0 }, { 1, 1 }, { 100, 24 }, { (1 << 20) - 1, 1 },
                                      { 0, 64 }, { 3, 64 }, { 1 << 20, 1 }, { 1 << 20, 5 } };
    for (size_t r = 0; r < G_N_ELEMENTS(rows); r++)
        for (int again = 0; again < 3; again++) {
            size_t bytes = rows[r][0] * rows[r][1];
            unsigned char *memory = big_new(rows[r][0], rows[r][1]);
            g_assert_nonnull(memory);
            for (size_t i = 0; i < bytes; i++) g_assert_cmpuint(memory[i], ==, 0);
            if (bytes) memset(memory, 0xff, bytes);
            big_free(memory, rows[r][0], rows[r][1]);
        }
    big_free(NULL, 10, 10);
}

static void large_arrays_are_page_aligned(void)
{
    void *memory = big_new(1 << 21, 1);
    g_assert_cmpuint((uintptr_t)memory % 4096, ==, 0);
    big_free(memory, 1 << 21, 1);
}

static void small_arrays_of_whole_cache_lines_are_aligned(void)
{
    void *arrays[16];           /* all exist at the same time, so that they have different addresses */
    for (size_t size = CACHE_LINE; size <= 3 * CACHE_LINE; size += CACHE_LINE) {
        for (size_t i = 0; i < G_N_ELEMENTS(arrays); i++) {
            arrays[i] = big_new(i + 1, size);
            g_assert_cmpuint((uintptr_t)arrays[i] % CACHE_LINE, ==, 0);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(arrays); i++) big_free(arrays[i], i + 1, size);
    }
}

static void an_impossible_size_ends_the_process_with_a_message(void)
{
    if (g_test_subprocess()) {
        big_new(SIZE_MAX / 2, 16);
        return;
    }
    g_test_trap_subprocess(NULL, 0, 0);
    g_test_trap_assert_failed();
    g_test_trap_assert_stderr("*items of 16 bytes are too many*");
}

static void missing_memory_ends_the_process_with_a_message(void)
{
    if (g_test_subprocess()) {
        big_new((size_t)1 << 56, 1);
        return;
    }
    g_test_trap_subprocess(NULL, 0, 0);
    g_test_trap_assert_failed();
    g_test_trap_assert_stderr("*not enough memory for 72057594037927936 bytes*");
}

static void binary_search_finds_the_first_item_that_is_not_lower(void)
{
    struct { uint32_t value; } list[40];
    for (uint32_t i = 0; i < 40; i++) list[i].value = i / 2 * 3 + 1;        /* 1, 1, 4, 4, 7, … */
    for (uint32_t count = 0; count <= 40; count++)
        for (uint32_t wanted = 0; wanted < 64; wanted++) {
            uint32_t lower = 0;
            while (lower < count && list[lower].value < wanted) lower++;
            g_assert_cmpuint(list_place(list, count, value, wanted), ==, lower);
        }
}

#define CASE(name) g_test_add_func("/memory/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(arrays_of_every_size_are_zeroed_and_writable);
    CASE(large_arrays_are_page_aligned);
    CASE(small_arrays_of_whole_cache_lines_are_aligned);
    CASE(an_impossible_size_ends_the_process_with_a_message);
    CASE(missing_memory_ends_the_process_with_a_message);
    CASE(binary_search_finds_the_first_item_that_is_not_lower);
    return g_test_run();
}
