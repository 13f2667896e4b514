/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the scenario of stored results again, with its input files. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Returns NULL and sets *error if the input files or plug-ins are missing or have changed. */
Plan *stored_plan(Samples *samples, GError **error);
