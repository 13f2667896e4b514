/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/declared.h"
#include "registry.h"
#include "scenario/effect/effects.h"

char *protocols_with_trait(Trait trait)
{
    g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);
    guint unconditional = 0;

    for (guint p = 0; protocols[p]; p++) {
        const Variant *kind = &protocols[p]->variant;
        const KindTrait *row;
        for (unsigned i = 0; (row = kind_trait(kind, i)); i++) {
            if (row->trait == trait && row->when)
                g_ptr_array_add(items, g_strdup_printf("%s with %s", kind->name, row->when));
            else if (row->trait == trait)
                g_ptr_array_insert(items, (gint)unconditional++, g_strdup(kind->name));
        }
    }

    GString *text = g_string_new(NULL);
    for (guint i = 0; i < items->len; i++) {
        if (i > 0)
            g_string_append(text, i + 1 < items->len ? ", " : ", or ");
        g_string_append(text, items->pdata[i]);
    }
    return g_string_free(text, FALSE);
}
