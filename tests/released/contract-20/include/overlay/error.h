/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a static overlay refuses to be built. */
#pragma once
#include <glib.h>

/* Sets *error in build(), if the keys or the data do not give an overlay.  The exit status is that of wrong input. */
void overlay_error(GError **error, const char *format, ...) G_GNUC_PRINTF(2, 3);
