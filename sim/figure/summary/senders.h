/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One value for a caller and a producer describes neither, so figures of the account show each sender alone. */
#pragma once
#include "figure/plot_roles.h"

/* If some cell has several senders, gives each sender its own curve or row.  If that would exceed one of the limits, the
 * sheet only gets a remark. */
void roles_split_by_sender(PlotRoles *roles, PlotSheet *sheet, guint max_curves, guint max_cells);
