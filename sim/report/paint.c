/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/paint.h"

#include <math.h>

#define LIGHTEST 125.0 /* greatest brightness of a text on white, from 0 to 255 */

/* page/base.css has the same colours, and plots/style.gp the first eight. */
static const uint32_t colours[PAINTS][2] = {
    { 0x2b5fae, 0x23528f }, { 0x12a08f, 0x08756a }, { 0x8a63b8, 0x6c469b }, { 0x8b5e3c, 0x6f4a2e },
    { 0x1d2f4f, 0x1d2f4f }, { 0x7f8c1d, 0x5d6812 }, { 0xc0589a, 0x9a3c78 }, { 0x4fa9d8, 0x1f6f9c },
    { 0x6b7785, 0x4f5a66 }, { 0x2f7d32, 0x256528 }, { 0x5a1f7a, 0x5a1f7a }, { 0xbfa42c, 0x7d6a14 },
};

static Paint paint_with(guint number, uint32_t line, uint32_t name)
{
    Paint paint = { .number = number };
    g_snprintf(paint.line, sizeof paint.line, "#%06x", line);
    g_snprintf(paint.name, sizeof paint.name, "#%06x", name);
    return paint;
}

Paint paint_of(guint number)
{
    return paint_with(number, colours[number % PAINTS][0], colours[number % PAINTS][1]);
}

Paint paint_of_variant(const Samples *samples, guint variant)
{
    uint32_t rgb;
    if (!samples_color(samples, variant, &rgb))
        return paint_of(variant);

    /* Darkens the colour for text, by its luma (ITU-R BT.601). */
    double red = rgb >> 16, green = rgb >> 8 & 255, blue = rgb & 255;
    double shade = fmin(1, LIGHTEST / (0.299 * red + 0.587 * green + 0.114 * blue + 1));
    Paint paint = paint_with(variant, rgb,
                             (uint32_t)(red * shade) << 16 | (uint32_t)(green * shade) << 8 | (uint32_t)(blue * shade));
    paint.own = true;
    return paint;
}
