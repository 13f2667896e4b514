/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/words.h"

#include <math.h>
#include <string.h>

#include "core/condition.h"
#include "core/defaults.h"
#include "core/formatted.h"
#include "core/suggest.h"
#include "core/synonym.h"
#include "report/format/table.h"

const ValueForm node_set_forms[] = {
    { "3", "3", "one node" },
    { "10..19", "10..19", "all nodes from 10 to 19; separate several ranges with commas" },
    { "all", "all", "all nodes" },
    { "random", "random(5)", "5 distinct nodes, drawn at random for each run" },
    { "members", "members(GROUP)", "the members of [group GROUP]" },
    { "nodes", "nodes(NAME)", "the members of [nodes NAME]; nodes(others): the nodes in no such section" },
    { "where", "where(COLUMN = VALUE, …)",
      "the nodes whose row in the node table meets all conditions; a|b: either value; a final `*` matches any text" },
    { NULL, NULL, NULL },
};

char *words_range(const Param *param)
{
    const double endless = 9e17;                /* 28 years in ns; longer limits are not worth showing */
    Param shown = *param;
    if (param->type == PARAM_DURATION && param->max >= endless) shown.max = INFINITY;
    return param_range_text(&shown);
}

char *words_condition(const Param *param)
{
    if (!key_condition(param, 0)) return NULL;
    GString *all = g_string_new(NULL);
    for (unsigned i = 0; key_condition(param, i); i++) {
        g_autofree char *text = key_condition_text(key_condition(param, i));
        g_string_append_printf(all, "%s%s", i ? ", and if " : "", text);
    }
    return g_string_free(all, FALSE);
}

char *words_value(const Param *param)
{
    g_autofree char *type = param_type_text(param), *range = words_range(param);
    GString *text = g_string_new(type);
    if (range) g_string_append_printf(text, ", %s", range);
    g_autofree char *usual = key_default_text(param);
    if (!usual) g_string_append(text, "; required");
    else if (*usual) g_string_append_printf(text, "; default %s", usual);
    return g_string_free(text, FALSE);
}

char *words_usage(const Command *command)
{
    return g_strdup_printf("banyan %s %s", command->name, command->usage);
}

char *words_option(const GOptionEntry *option)
{
    GString *text = g_string_new(NULL);
    if (option->short_name) g_string_append_printf(text, "-%c, ", option->short_name);
    g_string_append_printf(text, "--%s", option->long_name);
    if (option->arg_description) g_string_append_printf(text, "=%s", option->arg_description);
    return g_string_free(text, FALSE);
}

static char *command_hint(const char *word, const GPtrArray *names)
{
    for (guint i = 0; commands[i]; i++)
        if (commands[i]->synonyms && synonyms_contain(commands[i]->synonyms, word))
            return g_strdup_printf("; did you mean '%s'? (%s)", commands[i]->name, commands[i]->summary);

    if (g_regex_match_simple("[.]ini$", word, G_REGEX_CASELESS | G_REGEX_RAW, 0))
        return g_strdup_printf("; did you mean 'banyan run %s'?", word);
    return suggest_from(word, names);
}

const Command *words_command(const char *name, GError **error)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; commands[i]; i++) {
        if (strcmp(commands[i]->name, name) == 0) return commands[i];
        g_ptr_array_add(names, (gpointer)commands[i]->name);
    }
    g_autofree char *hint = command_hint(name, names);
    return error_set(error, SIM_ERROR_UNKNOWN, "unknown command '%s'%s", name, hint), NULL;
}

guint words_columns = G_MAXUINT;

void words_print(guint indent, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);
    indent = MIN(indent, words_columns / 2);
    char *line = text;
    for (guint room = words_columns; g_utf8_strlen(line, -1) > room; room = words_columns - indent) {
        char *first = line + strspn(line, " "), *end = g_utf8_offset_to_pointer(line, room);
        while (end > first && *end != ' ') end--;
        if (end <= first) break;                /* do not break a word that is longer than a line */
        g_print("%.*s\n%*s", (int)(end - line), line, (int)indent, "");
        line = end + strspn(end, " ");
    }
    g_print("%s\n", line);
}

void words_row(int width, const char *name, const char *text)
{
    const TableColumn columns[] = { { .align = 'l', .gap = 2, .width = (guint)width }, { .gap = 2 } };
    g_autofree char *line = table_line(columns, (const char *[]){ name, text, NULL });
    words_print((guint)width + 4, "%s", line);
}

const ExitStatus exit_statuses[] = {
    { "0", "success" },
    { "1", "system error: disk, memory or a killed worker process" },
    { "2", "invalid input: scenario, options or files; with --strict, also a warning" },
    { "3", "an expectation of the scenario failed, or a search found nothing that meets it" },
    { "130", "stopped by Ctrl-C; finished runs are kept" },
    { NULL, NULL }
};
