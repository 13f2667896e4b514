/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/vintage.h"

#include <string.h>

#include "experiment/database/database.h"
#include "experiment/version.h"

static const char *const first_releases[] = {
    [SINCE_DEGREES_OF_LIVING] = "0.4", [SINCE_INTERRUPTION] = "1.4.0", [SINCE_SAMPLED_COUNTS] = "1.7.0",
    [SINCE_SKIPPED_MISSED] = "2.1.0",  [SINCE_WORK_DRAIN] = "2.1.0",   [SINCE_CATCH_UP] = "2.1.0",
    [SINCE_CURVE] = "2.3.0",           [SINCE_LATE_COPIES] = "2.3.0",  [SINCE_THIS_RELEASE] = BANYAN_VERSION,
};

guint vintage_read(sqlite3 *db)
{
    g_autofree char *version = database_meta(db, "version");
    guint lacks = 0;
    for (guint feature = 0; version && feature < G_N_ELEMENTS(first_releases); feature++)
        if (strverscmp(version, first_releases[feature]) < 0)
            lacks |= 1U << feature;
    return lacks;
}
