/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Remarks about single sections, such as failures, links and groups, of which a scenario can have thousands. */
#pragma once
#include "world/features/notes.h"

enum { SECTION_REMARKS_MOST = 20 };

/* Like run_remark(), but does nothing if the run has many remarks already. */
#define section_remark(world, ...) \
    ((world)->result->remarks->len < SECTION_REMARKS_MOST ? run_remark(world, __VA_ARGS__) : (void)0)
