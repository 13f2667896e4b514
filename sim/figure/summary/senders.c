/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One value for a caller and a producer describes neither, so figures of the account show each sender alone. */
#include "core/each.h"
#include "figure/summary/chart.h"
#include "report/stored/account.h"

static GPtrArray *senders_of_curve(const PlotRoles *roles, guint first, guint end)
{
    GPtrArray *all = g_ptr_array_new();
    for (guint i = first; i < end; i++) {
        const PlotCell *cell = plot_cell(roles, i);
        g_autoptr(GPtrArray) senders = account_senders(roles->samples, cell->row);
        FOR_POINTERS (const char, sender, senders)
            intern_add_once(all, sender);
    }

    if (!all->len)
        g_ptr_array_add(all, NULL);
    return all;
}

static char *name_with_sender(const char *curve, const char *sender)
{
    return g_strconcat(curve, *curve && sender ? ": " : "", sender, NULL);
}

/* Returns the index of the name in `names`, to which it is added if it is new.  `sender` may be NULL. */
static guint curve_named(GPtrArray *names, const char *curve, const char *sender)
{
    g_autofree char *name = name_with_sender(curve, sender);
    guint index;
    if (g_ptr_array_find_with_equal_func(names, name, g_str_equal, &index))
        return index;

    g_ptr_array_add(names, g_steal_pointer(&name));
    return names->len - 1;
}

void roles_split_by_sender(PlotRoles *roles, PlotSheet *sheet, guint max_curves, guint max_cells)
{
    GArray *cells = owner_array(roles->owner, PlotCell);
    GPtrArray *names = owner_pointers_with(roles->owner, g_free);
    for (guint first = 0, end; first < roles->cells->len; first = end) {
        end = plot_curve_end(roles, first);
        g_autoptr(GPtrArray) senders = senders_of_curve(roles, first, end);
        for (guint s = 0; s < senders->len; s++) {
            guint curve = curve_named(names, roles->names->pdata[plot_cell(roles, first)->curve], senders->pdata[s]);
            for (guint i = first; i < end; i++) {
                PlotCell cell = *plot_cell(roles, i);
                cell.label = intern_taken(name_with_sender(cell.label, senders->pdata[s]));
                cell.curve = curve;
                cell.set = account_metric("", senders->pdata[s]);
                g_array_append_val(cells, cell);
            }
        }
    }

    if (cells->len == roles->cells->len)
        return;
    if (names->len > max_curves || cells->len > max_cells) {
        const char *pooling = account_pooling(roles->samples);
        if (pooling)
            plot_sheet_remark(sheet, "%s", pooling);
        return;
    }

    roles->cells = cells;
    roles->names = names;
    roles->curves_are_keys = true;
}
