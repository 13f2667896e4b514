/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/model_use.h"

#include <string.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "registry.h"
#include "scenario/ini.h"
#include "scenario/metrics.h"

/* `name` is NULL for any section of the model. */
static bool has_section(const Ini *settings, const Model *model, const char *name)
{
    FOR_SECTIONS (section, settings->sections) {
        for (const Variant *const *kind = model->sections; *kind; kind++)
            if (strcmp(section->kind, (*kind)->name) == 0 && (!name || g_strcmp0(section->name, name) == 0))
                return true;
    }
    return false;
}

/* Returns NULL if the metric belongs to no communication model. */
static const Model *model_of_metric(const char *metric)
{
    g_autofree char *base = measure_base(metric);
    return measure_is_built_in(base) ? metric_model(base) : NULL;
}

bool model_owns_metric(const char *metric)
{
    return model_of_metric(metric) != NULL;
}

bool model_is_unused(const Samples *samples, RowId row, const char *metric)
{
    const Model *model = model_of_metric(metric);
    if (!model)
        return false;

    g_autofree char *base = measure_base(metric);
    const char *bracket = metric_of_model(base) ? strchr(metric, '[') : NULL;
    g_autofree char *section = bracket ? g_strndup(bracket + 1, strcspn(bracket + 1, "]")) : NULL;

    /* The metrics that all senders share are declared by one model, with what they need. */
    bool is_shared = metric_text(metric_find(base), METRIC_NEEDS) != NULL;
    for (guint i = 0; models[i]; i++)
        if ((is_shared || models[i] == model) && has_section(settings_of(samples, row), models[i], section))
            return false;
    return true;
}

bool row_has_carrier(const Samples *samples, RowId row)
{
    const char *over = settings_value(settings_of(samples, row), "protocol", "over");
    return over && !g_str_equal(over, "datagram") && !g_str_equal(over, "connection") &&
           samples_value(samples, row, "packet_bytes") > 0;
}

bool cost_omits_traffic(const Samples *samples, RowId row, const char *metric)
{
    return metric_is(measure_find(metric), METRIC_IN_COST_WINDOW) && row_has_carrier(samples, row);
}
