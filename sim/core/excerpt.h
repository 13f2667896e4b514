/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shortens a text for a message, without cutting a character of UTF-8 in half. */
#pragma once
#include <string.h>

/* Returns the length of the whole characters within the first `most` bytes. */
static inline int excerpt_length(const char *text, size_t most)
{
    size_t length = strnlen(text, most);
    while (length && (text[length] & 0xc0) == 0x80)
        length--;
    return (int)length;
}

/* The two arguments for "%.*s". */
#define EXCERPT(text, most) excerpt_length(text, most), (text)
