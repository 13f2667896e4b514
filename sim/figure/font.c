/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/font.h"

#include <string.h>

/* Widths of the characters ' ' to '~' in 1/1000 of the font size.  Each is the greatest width of this character in
 * DejaVu Sans, Liberation Sans and Inter. */
static const unsigned short regular[] = {
    318, 401, 460, 838, 638, 950, 780, 275, 390, 390, 500, 838, 318, 460, 318, 357, 636, 636, 636, 636, 642, 636, 636,
    636, 636, 636, 337, 337, 838, 838, 838, 556, 1015, 684, 686, 727, 770, 667, 611, 778, 752, 295, 543, 667, 562,
    889, 753, 787, 667, 787, 722, 667, 642, 741, 684, 989, 685, 667, 685, 390, 357, 390, 838, 556, 500, 613, 635, 558,
    635, 615, 361, 635, 634, 278, 278, 579, 278, 974, 634, 612, 635, 635, 411, 523, 392, 634, 592, 818, 592, 592, 541,
    636, 337, 636, 838,
};
static const unsigned short bold[] = {
    348, 456, 521, 838, 696, 1002, 872, 306, 457, 457, 543, 838, 380, 466, 380, 379, 696, 696, 696, 696, 696, 696,
    696, 696, 696, 696, 400, 400, 838, 838, 838, 611, 1000, 774, 762, 744, 830, 683, 683, 821, 837, 372, 561, 775,
    637, 995, 837, 850, 733, 850, 770, 720, 682, 812, 774, 1103, 771, 724, 725, 457, 379, 457, 838, 556, 500, 675,
    716, 593, 716, 678, 435, 716, 712, 343, 343, 665, 343, 1042, 712, 687, 716, 716, 493, 595, 478, 712, 652, 924,
    645, 652, 582, 712, 365, 712, 838,
};

/* Widths of characters outside ASCII that differ from the usual width. */
static const struct { gunichar character; unsigned short regular, bold; } others[] = {
    { U'…', 1000, 1000 }, { U'→', 1000, 1000 }, { U'↑', 838, 838 }, { U'×', 838, 838 }, { U'±', 838, 838 },
    { 0x2212, 838, 838 },       /* minus sign */
    { 0x2013, 556, 556 },       /* en dash */
    { 0xa0, 318, 348 },         /* no-break space */
};

enum { USUAL = 700, USUAL_BOLD = 750, WIDE = 1050 };

static unsigned width_of(gunichar character, bool is_bold)
{
    if (character >= ' ' && character <= '~') return (is_bold ? bold : regular)[character - ' '];
    if (g_unichar_iszerowidth(character)) return 0;
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        if (others[i].character == character) return is_bold ? others[i].bold : others[i].regular;
    return g_unichar_iswide(character) ? WIDE : is_bold ? USUAL_BOLD : USUAL;
}

double font_width(const char *text, double size, bool is_bold)
{
    double width = 0;
    for (const char *c = text; *c; c = g_utf8_next_char(c)) width += width_of(g_utf8_get_char(c), is_bold);
    return width * size / 1000;
}

char *font_printable(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *out = g_string_new(NULL);
    for (const char *c = valid; *c; c = g_utf8_next_char(c)) {
        gunichar character = g_utf8_get_char(c);
        bool is_control = character < ' ' || (character >= 0x7f && character < 0xa0);
        bool is_none = (character & 0xfffe) == 0xfffe || (character >= 0xfdd0 && character < 0xfdf0);
        g_string_append_unichar(out, is_control ? ' ' : is_none ? 0xfffd : character);
    }
    return g_string_free(out, FALSE);
}

/* Returns the number at the end of a name, such as "#7", "[3]" or " 12".  Similar names often differ only in this
 * number.  Returns "" if the name does not end with a number. */
static const char *number_at_end(const char *text)
{
    const char *end = text + strlen(text), *start = end;
    if (start > text && start[-1] == ']') start--;
    while (start > text && g_ascii_isdigit(start[-1])) start--;
    bool has_digits = g_ascii_isdigit(*start);
    while (has_digits && start > text && strchr("[# ", start[-1])) start--;
    return has_digits && end - start <= 8 && start > text ? start : end;
}

char *font_shorten(const char *text, double room, double size, bool is_bold)
{
    if (font_width(text, size, is_bold) <= room) return g_strdup(text);
    const char *number = number_at_end(text);
    double left = room - font_width(number, size, is_bold) - font_width("…", size, is_bold);
    const char *cut = text;
    for (double width = 0; cut < number; cut = g_utf8_next_char(cut)) {
        width += width_of(g_utf8_get_char(cut), is_bold) * size / 1000;
        if (width > left) break;
    }
    g_autofree char *start = g_strndup(text, (gsize)(cut - text));
    return g_strconcat(g_strchomp(start), "…", number, NULL);
}

/* Returns the end of the first line of a word that is wider than `room`: after a hyphen if possible. */
static const char *word_break(const char *word, double room, double size)
{
    const char *end = word, *hyphen = NULL;
    for (double width = 0; *end; end = g_utf8_next_char(end)) {
        width += width_of(g_utf8_get_char(end), false) * size / 1000;
        if (width > room && end > word) break;
        if (strchr("-_./(", *end) && end > word) hyphen = end + 1;
    }
    return hyphen ? hyphen : end;
}

/* A blank, unless it stands between a number and its unit. */
#define LINE_BREAK "(?<![0-9])[ \t\n]|[ \t\n](?!(?:%|/s|(?:n|u|µ|m)?s|min|h|[kMG]?i?(?:B|bit))(?![0-9A-Za-z]))"

char **font_wrap(const char *text, double room, double size)
{
    g_auto(GStrv) words = g_regex_split_simple(LINE_BREAK, text, G_REGEX_RAW, 0);
    g_autoptr(GStrvBuilder) lines = g_strv_builder_new();
    g_autoptr(GString) line = g_string_new(NULL);
    for (guint i = 0; words[i]; i++) {
        if (!*words[i]) continue;
        g_autofree char *longer = g_strconcat(line->str, line->len ? " " : "", words[i], NULL);
        if (line->len && font_width(longer, size, false) > room) {
            g_strv_builder_add(lines, line->str);
            g_string_assign(line, words[i]);
        } else g_string_assign(line, longer);
        while (font_width(line->str, size, false) > room) {
            gssize length = word_break(line->str, room, size) - line->str;
            g_autofree char *start = g_strndup(line->str, (gsize)length);
            g_strv_builder_add(lines, start);
            g_string_erase(line, 0, length);
            if (!line->len) break;
        }
    }
    if (line->len) g_strv_builder_add(lines, line->str);
    return g_strv_builder_end(lines);
}
