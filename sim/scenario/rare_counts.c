/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/rare_counts.h"

#include <string.h>

#include "ipc/host/drops.h"
#include "registry.h"

/* Returns what can stand between the model and the section in the name of a rare count.  The stored view `outcome` lists
 * these, so a further one needs a new schema. */
static char **rare_outcomes(void)
{
    g_autoptr(GStrvBuilder) outcomes = g_strv_builder_new();
    g_strv_builder_add(outcomes, "returned");
    g_strv_builder_add(outcomes, "expired");
    g_strv_builder_add(outcomes, "dead_lettered");

    for (int reason = 0; reason < IPC_DROP_REASONS; reason++) {
        g_autofree char *name = g_strconcat("dropped_", ipc_drop_names[reason], NULL);
        g_strv_builder_add(outcomes, g_strdelimit(name, "-", '_'));
    }
    return g_strv_builder_end(outcomes);
}

char *rare_count_companion(const char *metric)
{
    const char *section = metric + strcspn(metric, "[");
    for (guint i = 0; models[i]; i++) {
        const char *books = models[i]->books;
        if (!books || !g_str_has_prefix(metric, books) || metric[strlen(books)] != '_')
            continue;

        const char *start = metric + strlen(books) + 1;
        g_autofree char *outcome = g_strndup(start, (gsize)(section - start));
        g_auto(GStrv) rare = rare_outcomes();
        if (g_strv_contains((const char *const *)rare, outcome))
            return g_strconcat(books, "_dropped", section, NULL);
    }
    return NULL;
}

#define MODEL "substr(name, 1, instr(name, '_'))"
#define BRACKET "instr(name || '[', '[')"

char *rare_count_companion_sql(void)
{
    g_autoptr(GString) books = g_string_new("");
    for (guint i = 0; models[i]; i++)
        if (models[i]->books)
            g_string_append_printf(books, "%s'%s_'", books->len ? ", " : "", models[i]->books);

    g_auto(GStrv) rare = rare_outcomes();
    g_autofree char *outcomes = g_strjoinv("', '", rare);
    return g_strdup_printf("CASE WHEN " MODEL " IN (%s) AND substr(substr(name, 1, " BRACKET
                           " - 1), instr(name, '_') + 1) "
                           "IN ('%s') THEN " MODEL " || 'dropped' || substr(name, " BRACKET ") END",
                           books->str, outcomes);
}
