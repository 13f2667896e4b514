/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/rare_counts.h"

#include <string.h>

#include "ipc/host/drops.h"
#include "registry.h"

/* `what` is the part of the name between the model and the section. */
static bool is_rare(const char *what)
{
    static const char *const outcomes[] = { "returned", "expired", "dead_lettered", NULL };
    for (int reason = 0; reason < IPC_DROP_REASONS; reason++) {
        g_autofree char *name = g_strdelimit(g_strconcat("dropped_", ipc_drop_names[reason], NULL), "-", '_');
        if (strcmp(what, name) == 0)
            return true;
    }
    return g_strv_contains(outcomes, what);
}

int rare_count_companion(const Samples *samples, guint metric)
{
    const char *name = samples_metric(samples, metric);
    const char *section = name + strcspn(name, "[");
    for (guint i = 0; models[i]; i++) {
        const char *books = models[i]->books;
        if (!books || !g_str_has_prefix(name, books) || name[strlen(books)] != '_')
            continue;

        const char *start = name + strlen(books) + 1;
        g_autofree char *what = g_strndup(start, (gsize)(section - start));
        g_autofree char *total = g_strconcat(books, "_dropped", section, NULL);
        if (is_rare(what))
            return samples_find(samples->metrics, total);
    }
    return -1;
}
