/* SPDX-License-Identifier: GPL-3.0-or-later */
/* With `precision`, each row gets as many runs as it needs. */
#pragma once
#include "report/stored/samples.h"
#include "report/stored/settings.h"

static inline bool samples_have_precision(const Samples *samples)
{
    const char *precision = settings_of_experiment(samples, "precision");
    return precision && g_ascii_strcasecmp(precision, "off") != 0;
}
