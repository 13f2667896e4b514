/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/comment.h"

#include <string.h>

#include "core/fault.h"
#include "scenario/ini.h"

/* The shipped scenarios state their expected results below the question, after "Expect:" or "Expect (SOURCE):". */
static bool begins_expectation(const char *text)
{
    return g_str_has_prefix(text, "Expect:") || g_str_has_prefix(text, "Expect (");
}

char *comment_question(const char *scenario)
{
    g_auto(GStrv) lines = g_strsplit(scenario, "\n", -1);
    GString *question = g_string_new("");
    for (guint i = 0; lines[i] && *g_strchug(lines[i]) != '['; i++) {
        g_strdelimit(lines[i], "\t", ' ');
        const char *text = g_strchomp(lines[i]) + strspn(lines[i], "#;/");
        bool is_indented = g_str_has_prefix(text, "   ");
        text += strspn(text, " ");
        if (question->len && (!*text || is_indented || begins_expectation(text)))
            break;

        g_string_append_printf(question, "%s%s", question->len ? " " : "", text);
    }
    return g_string_free(question, FALSE);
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
    g_autoptr(Faults) ignored = faults_new("");
    g_autoptr(Ini) file = ini_parse(line, strcspn(line, "\n"), ignored);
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
