/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/error.h"

#include <string.h>

#include "core/excerpt.h"

G_DEFINE_QUARK(sim-error-quark, sim_error)

bool error_set(GError **error, SimError code, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_propagate_error(error, g_error_new_valist(SIM_ERROR, (int)code, format, args));
    va_end(args);
    return false;
}

int sim_error_status(const GError *error)
{
    if (error->domain != SIM_ERROR) return error->domain == G_OPTION_ERROR ? 2 : 1;
    switch (error->code) {
    case SIM_ERROR_DISK:
    case SIM_ERROR_MACHINE:     return 1;
    case SIM_ERROR_EXPECTATION: return 3;
    case SIM_ERROR_INTERRUPTED: return 130;
    default:                    return 2;
    }
}

/* True for invisible characters that can change what a terminal shows, such as control characters. */
static bool is_hidden(gunichar c)
{
    return c < 0x20 || (c >= 0x7f && c < 0xa0) || c == 0xad || (c >= 0x200b && c <= 0x200f) ||
           (c >= 0x2028 && c <= 0x202e) || (c >= 0x2060 && c <= 0x206f) || c == 0xfeff;
}

char *error_text(const char *text)
{
    enum { HEAD = 700, TAIL = 200 };            /* a long text is cut to its first HEAD and last TAIL bytes */
    size_t length = strlen(text);
    g_autofree char *cut = NULL;
    if (length > HEAD + TAIL)
        cut = g_strdup_printf("%.*s…%s", EXCERPT(text, HEAD), text + excerpt_length(text, length - TAIL));

    g_autofree char *valid = g_utf8_make_valid(cut ? cut : text, -1);
    GString *all = g_string_new(NULL);
    for (const char *p = valid; *p; p = g_utf8_next_char(p)) {
        gunichar c = g_utf8_get_char(p);
        if (c == '\n') g_string_append(all, "\\n");
        else if (is_hidden(c)) g_string_append_printf(all, "\\x%02x", c);
        else g_string_append_unichar(all, c);
    }
    return g_string_free(all, FALSE);
}
