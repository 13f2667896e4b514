/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/changes.h"

#include "experiment/database/history.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"

static bool has_setting(const Ini *settings, HistorySetting wanted)
{
    for (guint i = 0; i < settings->sections->len; i++) {
        const Section *section = settings->sections->pdata[i];
        const Entry *entry = section_entry(section, wanted.key);
        if (entry && (!wanted.section || g_str_equal(section->kind, wanted.section)) &&
            (!wanted.value || g_strcmp0(entry->value, wanted.value) == 0))
            return true;
    }
    return false;
}

static bool any_row_uses(const void *results, HistorySetting wanted)
{
    const Samples *samples = results;
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            if (has_setting(settings_of(samples, v, p), wanted))
                return true;
    return false;
}

char **changes_since_run(const Samples *samples)
{
    return history_notes(samples->db, any_row_uses, samples);
}
