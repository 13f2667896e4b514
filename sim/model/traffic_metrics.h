/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics of producers and consumers, and those of the account, which all senders have (model/completion.h). */
#pragma once
#include "core/metric_name.h"

extern const MetricName traffic_metrics[];
