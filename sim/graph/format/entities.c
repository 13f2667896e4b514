/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/entities.h"

#include <glib.h>
#include <stdbool.h>
#include <string.h>

/* The names of the characters 160 to 255 in ISO 8859-1. */
static const char *const latin1[] = {
    "nbsp", "iexcl", "cent", "pound", "curren", "yen", "brvbar", "sect", "uml", "copy", "ordf", "laquo", "not", "shy",
    "reg", "macr", "deg", "plusmn", "sup2", "sup3", "acute", "micro", "para", "middot", "cedil", "sup1", "ordm",
    "raquo", "frac14", "frac12", "frac34", "iquest", "Agrave", "Aacute", "Acirc", "Atilde", "Auml", "Aring", "AElig",
    "Ccedil", "Egrave", "Eacute", "Ecirc", "Euml", "Igrave", "Iacute", "Icirc", "Iuml", "ETH", "Ntilde", "Ograve",
    "Oacute", "Ocirc", "Otilde", "Ouml", "times", "Oslash", "Ugrave", "Uacute", "Ucirc", "Uuml", "Yacute", "THORN",
    "szlig", "agrave", "aacute", "acirc", "atilde", "auml", "aring", "aelig", "ccedil", "egrave", "eacute", "ecirc",
    "euml", "igrave", "iacute", "icirc", "iuml", "eth", "ntilde", "ograve", "oacute", "ocirc", "otilde", "ouml",
    "divide", "oslash", "ugrave", "uacute", "ucirc", "uuml", "yacute", "thorn", "yuml"
};
G_STATIC_ASSERT(G_N_ELEMENTS(latin1) == 96);

/* Returns the character of an entity, or 0 if it is unknown.  `name` is the entity without & and ;, such as "lt". */
static gunichar character(const char *name)
{
    static const struct { const char *name; gunichar c; } others[] = {
        { "quot", '"' }, { "amp", '&' }, { "apos", '\'' }, { "lt", '<' }, { "gt", '>' }
    };
    if (*name == '#') {
        bool hexadecimal = name[1] == 'x' || name[1] == 'X';
        const char *digits = name + 1 + hexadecimal;
        char *end;
        guint64 c = g_ascii_strtoull(digits, &end, hexadecimal ? 16 : 10);
        return *end || !g_ascii_isxdigit(*digits) || c > 0x10ffff || !g_unichar_validate((gunichar)c) ? 0 : (gunichar)c;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        if (strcmp(others[i].name, name) == 0) return others[i].c;
    for (guint i = 0; i < G_N_ELEMENTS(latin1); i++)
        if (strcmp(latin1[i], name) == 0) return 160 + i;
    return 0;
}

char *entities_decode(char *text)
{
    char *out = text;
    for (char *in = text; *in; ) {
        char name[12] = "";
        size_t length = *in == '&' ? strcspn(in + 1, "; &") : 0;
        if (length && length < sizeof name && in[1 + length] == ';') memcpy(name, in + 1, length);
        gunichar c = *name ? character(name) : 0;
        /* Replace the entity in place: its character never needs more bytes than the entity. */
        if (c) out += g_unichar_to_utf8(c, out), in += length + 2;
        else *out++ = *in++;
    }
    *out = '\0';
    return text;
}

char *entities_encode(const char *text)
{
    GString *out = g_string_new(NULL);
    for (const char *p = text; *p; p = g_utf8_next_char(p)) {
        gunichar c = g_utf8_get_char(p);
        if (c == '"') g_string_append(out, "&quot;");
        else if (c == '&') g_string_append(out, "&amp;");
        else if (c < 0x80) g_string_append_c(out, (char)c);
        else g_string_append_printf(out, "&#%u;", c);
    }
    return g_string_free(out, FALSE);
}
