/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The set-up on a screen, as far as the scenario tells it without any stored runs. */
#pragma once
#include "report/document/document.h"
#include "scenario/plan.h"

#define PLAN_ALL_POINTS UINT32_MAX

/* Adds the title with the number of nodes. */
void plan_fields_scenario(Document *document, const Plan *plan, uint32_t point);

/* Adds that field and the rest of the set-up at one sweep point, in the words of `run`. */
void plan_fields_setup(Document *document, const Plan *plan, uint32_t point);

/* Adds the [expect] sections. */
void plan_fields_goals(Document *document, const Plan *plan);
