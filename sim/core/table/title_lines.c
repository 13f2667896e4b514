/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/title_lines.h"

#include <string.h>

#include "core/table/from_yaml.h"

enum { SEARCH_LINES = 20, MAX_LINE_BYTES = 10000 };

/* True for JSON whose first value goes on in the next line. */
static bool opens_bracket(const char *line)
{
    unsigned depth = 0;
    for (const char *p = line; (*line == '{' || *line == '[') && *p; p++) {
        depth += *p == '{' || *p == '[';
        depth -= depth && (*p == '}' || *p == ']');
    }
    return depth > 0;
}

static char **cells_of(const char *line)
{
    char **cells = g_strsplit_set(line, ",;\t|", -1);
    for (char **cell = cells; *cell; cell++)
        g_strstrip(g_strdelimit(*cell, "\"", ' '));
    return cells;
}

static void blank_out(char *start, const char *end)
{
    for (char *p = start; p < end; p++)
        if (*p != '\n')
            *p = ' ';
}

unsigned text_skip_titles(Text *text, HeaderTest *test)
{
    if (text_is_yaml(text))
        return 0;

    unsigned widest = 0;
    char *next = text->data;
    for (unsigned number = 1; *next && number <= SEARCH_LINES; number++) {
        const char *start = next;
        size_t length = strcspn(start, "\n");
        next += length + (start[length] == '\n');
        if (length > MAX_LINE_BYTES)
            return 0;

        g_autofree char *line = g_strstrip(g_strndup(start, length));
        if (strchr("#%", *line)) /* also finds the end of an empty line */
            continue;
        if (opens_bracket(line) || g_ascii_strncasecmp(line + (*line == '"'), "sep=", strlen("sep=")) == 0)
            return 0;

        g_auto(GStrv) cells = cells_of(line);
        HeaderVerdict verdict = *line == '[' || strpbrk(line, "={") ? HEADER_NO : test(cells, widest);
        if (verdict == HEADER_YES && widest) {
            blank_out(text->data, start);
            return number;
        }
        if (verdict != HEADER_NO)
            return 0;
        widest = MAX(widest, g_strv_length(cells));
    }
    return 0;
}
