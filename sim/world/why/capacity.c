/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/capacity.h"

#include <math.h>

#include "core/declared.h"
#include "scenario/sets/sets.h"

double capacity_amount(const Param *param, const void *field)
{
    switch (param->type) {
    case PARAM_COUNT:
        return *(const uint32_t *)field == PARAM_NO_COUNT ? INFINITY : *(const uint32_t *)field * 1.0;
    case PARAM_WHOLE:
    case PARAM_SIZE:
        return *(const uint64_t *)field == UINT64_MAX ? INFINITY : (double)*(const uint64_t *)field;
    case PARAM_DURATION:
        return *(const SimTime *)field < 0 ? INFINITY : (double)*(const SimTime *)field;
    case PARAM_SHARE:
        return *(const double *)field;
    default:
        return NAN;
    }
}

/* True if a capacity applies, and is not yet as large as `lift`.  A lift of 0 stands for no limit. */
static bool can_lift(const Subject *subject, const Param *param, const char *lift)
{
    if (!setting_applies(subject, param))
        return false;

    double now = capacity_amount(param, subject_setting(subject, param->name).field);
    if (isnan(now))
        return true;

    uint64_t field = 0;
    Param alone = *param;
    alone.offset = 0;
    if (!param_read(&alone, lift, ".", &field, NULL))
        return false;
    double lifted = capacity_amount(param, &field);
    return lifted == 0 ? now != 0 : now < lifted;
}

bool capacity_can_be_lifted(Subject *subject, const Param *param, const char *lift)
{
    if (subject->params == network_params && key_is(param, KEY_MAY_DIFFER) && param->type == PARAM_COUNT) {
        const uint32_t *count;
        for (guint i = 0; (count = scenario_link_value(subject->scenario, param->offset, i)); i++)
            if (*count != PARAM_NO_COUNT)
                return true;
    }

    if (subject->part != &subject->scenario->protocol)
        return can_lift(subject, param, lift);
    for (guint i = 0; (subject->part = scenario_protocol_part(subject->scenario, i)); i++)
        if (can_lift(subject, param, lift))
            return true;
    return false;
}
