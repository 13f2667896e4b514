/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/png.h"

#include <math.h>
#include <string.h>

enum { WIDTH_OFFSET = 16, HEADER_LENGTH = 33 }; /* the signature and the chunk IHDR, in bytes */
enum { PHYS_LENGTH = 9, UNIT_METRE = 1 };

#define MM_PER_INCH 25.4
#define CRC_POLYNOMIAL 0xedb88320U

static guint32 crc32_of(const char *bytes, gsize length)
{
    guint32 crc = G_MAXUINT32;
    for (gsize i = 0; i < length; i++) {
        crc ^= (guchar)bytes[i];
        for (int bit = 0; bit < CHAR_BIT; bit++)
            crc = crc & 1 ? crc >> 1 ^ CRC_POLYNOMIAL : crc >> 1;
    }
    return ~crc;
}

static void append_word(GString *chunk, guint32 value)
{
    guint32 big_endian = GUINT32_TO_BE(value);
    g_string_append_len(chunk, (const char *)&big_endian, sizeof big_endian);
}

void png_set_width(GString *png, double width)
{
    const char *image_data = memmem(png->str, png->len, "IDAT", strlen("IDAT"));
    gsize preamble = image_data ? (gsize)(image_data - png->str) : 0;
    if (preamble < HEADER_LENGTH || memmem(png->str, preamble, "pHYs", strlen("pHYs")))
        return;

    /* gnuplot truncates the number of pixels, but publishers ask for 300 per inch, and not for 299.9. */
    guint32 pixels;
    memcpy(&pixels, png->str + WIDTH_OFFSET, sizeof pixels);
    double per_inch = round((GUINT32_FROM_BE(pixels) + 0.5) * MM_PER_INCH / width);
    guint32 per_metre = (guint32)lround(1000 * per_inch / MM_PER_INCH);

    g_autoptr(GString) chunk = g_string_new("");
    append_word(chunk, PHYS_LENGTH);
    g_string_append(chunk, "pHYs");
    append_word(chunk, per_metre);
    append_word(chunk, per_metre);
    g_string_append_c(chunk, UNIT_METRE);
    append_word(chunk, crc32_of(chunk->str + sizeof(guint32), chunk->len - sizeof(guint32)));
    g_string_insert_len(png, HEADER_LENGTH, chunk->str, (gssize)chunk->len);
}
