/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/layout.h"

#include <string.h>

#include "core/strv.h"
#include "report/format/table.h"

/* Characters that mark where a colour starts, where bold text starts, and where the colour or the bold text ends.  They
 * are from the private use area of Unicode. */
enum { MARK_FIRST = 0xe000, COLORS = 12, MARK_BOLD = MARK_FIRST + COLORS, MARK_END };

/* The colours of the variants, as numbers in the 256-colour palette of terminals.  They are like those in figures
 * (plots/style.gp).  Only the dark blue of the fifth variant is lighter here, so that it is readable on a dark
 * terminal. */
static const int palette[COLORS] = { 25, 36, 97, 102, 60, 100, 132, 74, 66, 28, 91, 142 };

static bool is_mark(gunichar c) { return c >= MARK_FIRST && c <= MARK_END; }

static guint character_width(gunichar c)
{
    if (g_unichar_iszerowidth(c) || is_mark(c))
        return 0;
    return g_unichar_iswide(c) ? 2 : 1;
}

guint layout_width(const char *text)
{
    guint width = 0;
    for (; *text; text = g_utf8_next_char(text))
        width += character_width(g_utf8_get_char(text));
    return width;
}

/* Returns the end of the text that does not fit into `width` columns, which may be "".  One character always fits. */
static char *layout_overflow(char *text, guint width)
{
    for (guint used = 0; *text; text = g_utf8_next_char(text)) {
        guint next = character_width(g_utf8_get_char(text));
        if (used && next && used + next > width)
            break;
        used += next;
    }
    return text;
}

guint layout_widest(const GPtrArray *texts)
{
    guint width = 0;
    for (guint i = 0; i < texts->len; i++) width = MAX(width, layout_width(texts->pdata[i]));
    return width;
}

void layout_pad(GString *out, const char *text, guint width, bool left)
{
    int space = MAX((int)width - (int)layout_width(text), 0);
    g_string_append_printf(out, "%*s%s%*s", left ? 0 : space, "", text, left ? space : 0, "");
}

void layout_end_line(GString *out)
{
    while (g_str_has_suffix(out->str, " ")) g_string_truncate(out, out->len - 1);
    g_string_append_c(out, '\n');
}

GPtrArray *layout_wrap(const char *text, guint width)
{
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) line = g_string_new("");
    for (char **word = words; *word; word++) {
        if (!**word) continue;

        bool is_break = g_str_equal(*word, LINE_BREAK);
        if (line->len && (is_break || layout_width(line->str) + 1 + layout_width(*word) > width)) {
            g_ptr_array_add(lines, g_strdup(line->str));
            g_string_truncate(line, 0);
        }
        if (!is_break)
            g_string_append_printf(line, "%s%s", line->len ? " " : "", *word);
    }
    if (line->len) g_ptr_array_add(lines, g_strdup(line->str));
    return lines;
}

/* Returns the part of a line that moves to the next one; "" if all of it fits. */
static char *rest_of_word(char *line, guint width)
{
    char *rest = layout_overflow(line, width);
    char *hyphen = *rest ? g_strrstr_len(line, rest - line, "-") : NULL;
    return hyphen ? hyphen + 1 : rest;
}

static void end_colors(GPtrArray *lines)
{
    gunichar current = MARK_END;
    for (guint i = 0; i < lines->len; i++) {
        g_autofree char *text = lines->pdata[i];
        GString *line = g_string_new(text);
        if (current != MARK_END)
            g_string_prepend_unichar(line, current);

        for (const char *at = text; *at; at = g_utf8_next_char(at))
            if (is_mark(g_utf8_get_char(at)))
                current = g_utf8_get_char(at);

        if (current != MARK_END)
            g_string_append_unichar(line, MARK_END);
        lines->pdata[i] = g_string_free(line, FALSE);
    }
}

GPtrArray *layout_wrap_cell(const char *text, guint width)
{
    GPtrArray *lines = layout_wrap(text, width);
    for (guint i = 0; i < lines->len; i++) {
        char *rest = rest_of_word(lines->pdata[i], width);
        if (*rest) {
            g_ptr_array_insert(lines, (int)i + 1, g_strdup(rest));
            *rest = '\0';
        }
    }

    end_colors(lines);
    return lines;
}

void layout_paragraph(GString *out, const char *text, guint width)
{
    g_autoptr(GPtrArray) lines = layout_wrap(text, width);
    for (guint i = 0; i < lines->len; i++) g_string_append_printf(out, "%s\n", (char *)lines->pdata[i]);
}

char *layout_list(const GPtrArray *texts) { return strings_join(texts, ", ", " and "); }

char *layout_shell(const char *text)
{
    static const char plain[] = G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_-+.,/:@%=";
    if (*text && *text != '=' && !text[strspn(text, plain)]) return g_strdup(text);
    bool printable = g_utf8_validate(text, -1, NULL);
    for (const char *at = text; printable && *at; at = g_utf8_next_char(at))
        printable = g_unichar_isprint(g_utf8_get_char(at));
    if (printable) return g_shell_quote(text);
    GString *out = g_string_new("$'");
    for (const char *at = text; *at; at++)
        g_string_append_printf(out, strchr(plain, *at) ? "%c" : "\\%03o", (unsigned char)*at);
    return g_string_free(g_string_append_c(out, '\''), FALSE);
}

char *layout_shell_path(const char *path)
{
    g_autofree char *relative = g_strconcat(*path == '-' ? "./" : "", path, NULL);
    return layout_shell(relative);
}

static char *mark(const char *text, gunichar begin)
{
    GString *out = g_string_new("");
    g_string_append_unichar(out, begin);
    g_string_append(out, text);
    g_string_append_unichar(out, MARK_END);
    return g_string_free(out, FALSE);
}

char *layout_variant(const char *text, guint variant)
{
    g_autofree char *clean = table_clean(text);
    return mark(clean, MARK_FIRST + variant % COLORS);
}

char *layout_bold(const char *text) { return mark(text, MARK_BOLD); }

char *layout_print(const char *text, bool colored)
{
    GString *out = g_string_new("");
    for (; *text; text = g_utf8_next_char(text)) {
        gunichar c = g_utf8_get_char(text);
        if (c == 0xa0) g_string_append_c(out, ' ');
        else if (!is_mark(c)) g_string_append_unichar(out, c);
        else if (!colored) continue;
        else if (c == MARK_END) g_string_append(out, "\033[0m");
        else if (c == MARK_BOLD) g_string_append(out, "\033[1m");
        else g_string_append_printf(out, "\033[38;5;%dm", palette[c - MARK_FIRST]);
    }
    return g_string_free(out, FALSE);
}

char *layout_without_marks(const char *text)
{
    GString *out = g_string_new("");
    for (; *text; text = g_utf8_next_char(text))
        if (!is_mark(g_utf8_get_char(text)))
            g_string_append_unichar(out, g_utf8_get_char(text));
    return g_string_free(out, FALSE);
}

char *layout_replace(const char *text, const char *old, const char *new)
{
    GString *out = g_string_new(text);
    g_string_replace(out, old, new, 0);
    return g_string_free(out, FALSE);
}

char *layout_prose(const char *text)
{
    g_autofree char *joined = layout_replace(text, " %", NO_BREAK "%");
    return table_clean_unbroken(joined);
}
