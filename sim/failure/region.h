/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the check of a scenario needs to know about the failure `region`. */
#pragma once
#include "core/variant.h"

/* Returns the value of the key `place`; NULL if it is not set, or if the failure is of another kind. */
const char *region_place(const Variant *kind, const void *config);
