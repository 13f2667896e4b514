/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/old_defaults.h"

#include <string.h>

#include "experiment/database/database.h"

/* The defaults of the versions that did not store them, as far as the present ones differ.  What such a version has
 * derived from the scenario is stored, and wins. */
static const struct {
    const char *table; /* the section, and the kind if the key belongs to one */
    const char *key;
    const char *value;
    const char *until; /* the last version with this default, or without the key; NULL: all that stored no defaults */
} old_defaults[] = {
    { "scenario", "replications", "10", NULL },
    { "scenario", "ties", "by-number", NULL },
    { "network", "crashed-nodes", "reset", NULL },
    { "network matrix", "diagonal", "ignore", NULL },
    { "overlay", "join", "0 s", "0.7.0" },
    { "overlay file", "numbers", "position", NULL },
    { "overlay narada", "neighbor-timeout", "30 s", NULL },
    { "overlay narada", "ping", "10 s", NULL },
    { "overlay narada", "suspect-busy", "yes", "2.0.0" },
    { "overlay narada", "ways", "known", NULL },
    { "overlay nice", "heartbeat", "5 s", NULL },
    { "overlay nice", "suspect-busy", "yes", NULL },
    { "protocol", "over-congestion", "none", NULL },
    { "protocol gossipsub", "p3-weight", "-0.25", NULL },
    { "protocol gossipsub", "p3b-weight", "-0.25", NULL },
    { "protocol mesh-pull", "announce", "immediate", NULL },
    { "protocol mesh-pull", "requests", "5", NULL },
    { "protocol mesh-pull", "suspect-busy", "yes", NULL },
    { "protocol scribe", "heartbeat", "10 s", NULL },
    { "protocol scribe", "suspect-busy", "yes", NULL },
    { "protocol splitstream", "heartbeat", "10 s", NULL },
    { "protocol splitstream", "suspect-busy", "yes", NULL },
    { "protocol tree", "new-root", "no", NULL },
    { "protocol tree", "recover-last", "no", NULL },
    { "protocol tree", "suspect-busy", "yes", NULL },
    { "protocol tree-mesh", "new-root", "no", NULL },
    { "protocol tree-mesh", "suspect-busy", "yes", NULL },
};

StoredValues *database_values(sqlite3 *db)
{
    g_autofree char *version = database_version(db);
    g_autofree char *derived = database_meta(db, META_DERIVED);
    g_autofree char *fallbacks = database_meta(db, META_FALLBACKS);
    StoredValues *stored = stored_values_new(derived, fallbacks, g_strcmp0(version, BANYAN_VERSION) == 0);

    for (size_t i = 0; i < G_N_ELEMENTS(old_defaults); i++) {
        const char *until = old_defaults[i].until;
        if (until ? !version || strverscmp(version, until) <= 0 : !fallbacks)
            stored_values_set(stored, old_defaults[i].table, old_defaults[i].key, old_defaults[i].value);
    }

    if (!version || strverscmp(version, "2.0.0") <= 0)
        stored_values_set_abrupt_end(stored);
    return stored;
}
