/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/comment.h"

#include <string.h>

#include "scenario/ini.h"

static void block_clear(gpointer block) { g_string_free(((CommentBlock *)block)->text, TRUE); }

GArray *comment_blocks(const char *scenario)
{
    g_auto(GStrv) lines = g_strsplit(scenario, "\n", -1);
    GArray *blocks = g_array_new(FALSE, FALSE, sizeof(CommentBlock));
    g_array_set_clear_func(blocks, block_clear);
    CommentBlock open = { 0 };
    for (guint i = 0; lines[i] && *g_strchug(lines[i]) != '['; i++) {
        const char *text = g_strchomp(lines[i]) + strspn(lines[i], "#;/");
        bool is_table = g_str_has_prefix(text, "   ");
        if (*text == ' ') text++;
        if (!*text) open.text = NULL;
        else if (open.text && is_table == open.is_table && !g_str_has_prefix(text, "Expect"))
            g_string_append_printf(open.text, "%s%s", is_table ? "\n" : " ", text);
        else {
            open = (CommentBlock){ g_string_new(text), is_table };
            g_array_append_val(blocks, open);
        }
    }
    return blocks;
}

char *comment_question(const char *scenario)
{
    g_autoptr(GArray) blocks = comment_blocks(scenario);
    const CommentBlock *first = blocks->len ? &g_array_index(blocks, CommentBlock, 0) : NULL;
    return g_strdup(first && !first->is_table && !g_str_has_prefix(first->text->str, "Expect") ? first->text->str : "");
}

/* Returns the start of the line before `line`. */
static const char *line_before(const char *scenario, const char *line)
{
    for (line--; line > scenario && line[-1] != '\n';) line--;
    return line;
}

/* True if the line is the title of this section, in any spelling. */
static bool opens(const char *line, const char *section)
{
    if (line[strspn(line, " \t")] != '[') return false;
    Faults *ignored = faults_new("");
    g_autoptr(Ini) file = ini_parse(line, strcspn(line, "\n"), ignored);
    faults_free(ignored);
    return file && file->sections->len && strcmp(((const Section *)file->sections->pdata[0])->title, section) == 0;
}

char *comment_above(const char *scenario, const char *section)
{
    const char *name = strchr(section, ' ') ? strchr(section, ' ') + 1 : section;
    GString *text = g_string_new(NULL);
    const char *line = NULL;
    for (const char *at = scenario; !line && *name && (at = strstr(at, name)); at++) {
        if (at[strlen(name) + strspn(at + strlen(name), " \t")] != ']') continue;
        line = line_before(scenario, at + 1);
        if (!opens(line, section)) line = NULL;
    }
    while (line && line > scenario) {
        line = line_before(scenario, line);
        g_autofree char *words = g_strstrip(g_strndup(line, strcspn(line, "\n")));
        if (*words != '#') break;
        g_string_prepend(text, g_strchug(words + 1));
        g_string_prepend_c(text, ' ');
    }
    return g_strstrip(g_string_free(text, FALSE));
}
