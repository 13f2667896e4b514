/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/store_limit.h"

#include "experiment/database/sql.h"
#include "report/exposure/written.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "scenario/effect/effects.h"
#include "world/observe/measure/histogram_names.h"

const Param *catch_up_limit(const Samples *samples, RowId row)
{
    static const char sql[] = "SELECT 1 FROM run WHERE " QUERY_ROW " AND EXISTS "
                              "(SELECT 1 FROM histogram WHERE histogram.run = run.id AND name = ?4)";
    bool has_open_gaps = samples_value(samples, row, "caught_up_ratio") < 1;
    const Section *protocol = settings_section(settings_of(samples, row), "protocol");
    const Variant *kind = has_open_gaps && protocol ? written_kind(protocol) : NULL;
    const Param *store = kind ? kind_key_with(kind, KEY_STORES) : NULL;

    g_autoptr(sqlite3_stmt) found = store ? query_of_row(samples, row, sql, HISTOGRAM_STORE_OUTLASTED) : NULL;
    return sql_next(found) ? store : NULL;
}
