/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/changes.h"

#include "experiment/database/history.h"
#include "report/stored/settings.h"

static bool any_row_uses(const void *results, HistoryTest *test, const void *data)
{
    const Samples *samples = results;
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            if (test(settings_of(samples, v, p), data))
                return true;
    return false;
}

char **changes_since_run(const Samples *samples)
{
    return history_notes(samples->db, any_row_uses, samples);
}
