/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/unmeasured.h"

#include <string.h>

#include "core/error.h"
#include "core/metric_text.h"
#include "report/stored/model_use.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "report/stored/vintage.h"
#include "scenario/ini.h"
#include "scenario/metrics.h"
#include "scenario/own/time_metrics.h"

/* The first cause that applies is the reason. */
typedef enum { LACKS_SECTION, LACKS_PROTOCOL, LACKS_WORKLOAD, LACKS_RELEASE, LACKS_SETTING } Lack;

static bool is_of_other_protocols(const Ini *settings, const char *metric)
{
    g_autofree char *list = metric_protocols(metric);
    if (!list)
        return false;

    g_auto(GStrv) owners = parse_list(list);
    const char *kind = settings_value(settings, "protocol", "kind");
    return !kind || !g_strv_contains((const char *const *)owners, kind);
}

static Lack lack_of(const Samples *samples, RowId row, const char *metric)
{
    g_autofree char *base = measure_base(metric);
    const Ini *settings = settings_of(samples, row);
    bool declares_needs = metric_text(measure_find(base), METRIC_NEEDS) != NULL;
    if (!declares_needs && model_is_unused(samples, row, metric))
        return LACKS_SECTION;
    if (is_of_other_protocols(settings, base))
        return LACKS_PROTOCOL;

    bool may_be_of_work = model_owns_metric(metric) || time_metric_find(metric);
    bool is_of_publications = !declares_needs && measure_is_built_in(base) && !may_be_of_work;
    if (is_of_publications && !ini_has_kind(settings, "workload"))
        return LACKS_WORKLOAD;
    return results_lack(samples, SINCE_THIS_RELEASE) ? LACKS_RELEASE : LACKS_SETTING;
}

static char *lack_text(Lack lack, const char *metric)
{
    g_autofree char *base = measure_base(metric);
    g_autofree char *owners = metric_protocols(base);
    const char *needs = metric_text(measure_find(base), METRIC_NEEDS);

    switch (lack) {
    case LACKS_SECTION:
        return g_strdup("it belongs to a communication model or a section that is not used");
    case LACKS_PROTOCOL:
        return g_strdup_printf("it needs another kind in [protocol]: %s", owners);
    case LACKS_WORKLOAD:
        return g_strdup("it needs publications, from a section [workload NAME] with kind = publish");
    case LACKS_RELEASE:
        return g_strconcat(needs ? "it needs " : "", needs ? needs : "", needs ? ", and " : "",
                           "an earlier version may not have measured it, so repeat the runs with --update", NULL);
    case LACKS_SETTING:
        break;
    }

    if (needs)
        return g_strconcat("it needs ", needs, NULL);
    if (!g_str_equal(base, metric))
        return g_strdup("its section has nothing to count, as in a set without nodes");
    return g_strdup_printf("'banyan explain %s' says what it measures", base);
}

char *unmeasured_reason(const Samples *samples, RowId row, const char *metric)
{
    return lack_text(lack_of(samples, row, metric), metric);
}

char *unmeasured_message(const Samples *samples, const char *metric)
{
    Lack least = LACKS_SECTION;
    FOR_ROWS (row, samples) {
        Lack lack = least < LACKS_RELEASE ? lack_of(samples, row, metric) : least;
        least = MAX(least, lack);
    }

    g_autofree char *name = error_text(metric);
    g_autofree char *reason = lack_text(least, name);
    return g_strdup_printf("no run has a value of '%s'; %s", name, reason);
}
