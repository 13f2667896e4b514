/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of ratios.c that needs no run. */
#pragma once
#include "scenario/own/own.h"
#include "world/result.h"

/* Appends the rows of a section [metric] to the metrics of a result.  Only `per = second` needs `seconds`. */
void ratio_divide_metrics(RunResult *result, const Ratio *ratio, double seconds);
