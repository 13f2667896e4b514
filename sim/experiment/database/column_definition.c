/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/column_definition.h"

#include <glib.h>
#include <stdbool.h>
#include <string.h>

/* Returns the end of the quotation or comment that starts at `text`; else that of its first byte.  A doubled quote
 * reads as two quotations. */
static const char *token_end(const char *text)
{
    static const char *const delimiters[][2] = { { "'", "'" }, { "\"", "\"" }, { "`", "`" },
                                                 { "[", "]" }, { "--", "\n" }, { "/*", "*/" } };

    for (size_t i = 0; i < G_N_ELEMENTS(delimiters); i++) {
        size_t length = strlen(delimiters[i][0]);
        if (strncmp(text, delimiters[i][0], length) != 0)
            continue;

        const char *closing = strstr(text + length, delimiters[i][1]);
        return closing ? closing + strlen(delimiters[i][1]) : text + strlen(text);
    }
    return text + 1;
}

char *column_definition(const char *create_table, int position)
{
    g_autoptr(GString) definition = g_string_new("");
    int depth = 0;
    int column = 0;

    for (const char *token = create_table; *token; token = token_end(token)) {
        bool ends_column = depth == 1 && (*token == ',' || *token == ')');
        if (ends_column && column == position)
            return g_strdup(definition->str);

        bool is_comment = strncmp(token, "--", 2) == 0 || strncmp(token, "/*", 2) == 0;
        if (ends_column)
            column++;
        else if (depth > 0 && column == position)
            g_string_append_len(definition, is_comment ? " " : token, is_comment ? 1 : token_end(token) - token);

        depth += (*token == '(') - (*token == ')');
    }
    return NULL;
}

char *sql_identifier(const char *name)
{
    g_autoptr(GString) escaped = g_string_new(name);
    g_string_replace(escaped, "\"", "\"\"", 0);
    return g_strconcat("\"", escaped->str, "\"", NULL);
}
