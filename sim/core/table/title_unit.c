/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/title_unit.h"

#include <string.h>

double unit_size_of(const char *unit, Unit kind)
{
    g_autofree char *one = g_strconcat("1 ", unit, NULL);
    double size;
    return unit && parse_quantity(one, kind, &size, NULL) ? size : 0;
}

/* Replaces full-width brackets and the like.  Free the text. */
static char *title_normalized(const char *title)
{
    return g_utf8_validate(title, -1, NULL) ? g_utf8_normalize(title, -1, G_NORMALIZE_NFKC) : g_strdup(title);
}

char *title_in_usual_case(const char *title)
{
    g_autofree char *plain = title_normalized(title);
    return strpbrk(plain, G_CSET_a_2_z) ? g_strdup(plain) : g_ascii_strdown(plain, -1);
}

char *title_unit_conflict(const char *title, Unit kind, double used_size)
{
    g_autofree char *usual = kind == UNIT_TIME ? title_in_usual_case(title) : title_normalized(title);
    const char *unit = used_size > 0 ? title_unit(usual, kind) : NULL;
    double size = unit_size_of(unit, kind);
    return size > 0 && size != used_size ? g_strdup_printf(TITLE_UNIT_CONFLICT, title, unit) : NULL;
}

void sheet_note_unit(Sheet *table, const char *title, Unit kind, double used_size)
{
    g_autofree char *note = title_unit_conflict(title, kind, used_size);
    if (note)
        sheet_note(table, "%s", note);
}

char *title_bits_note(const char *title, Unit kind)
{
    const char *unit = kind == UNIT_BANDWIDTH && strstr(title, "BPS") ? title_unit(title, kind) : NULL;
    if (!unit || !strstr(unit, "bit"))
        return NULL;
    return g_strdup_printf("the title '%s' is read as %s; for bytes, write Bps in place of BPS", title, unit);
}
