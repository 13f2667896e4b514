/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Records the printed size in a PNG, which gnuplot does not do. */
#pragma once
#include <glib.h>

/* Adds a chunk pHYs (RFC 2083), so that the image is `width` mm wide.  An image that has one stays as it is. */
void png_set_width(GString *png, double width);
