/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Classifies the misses of one watched run by mechanism.  It needs no trial, and looks only at copies, links and
 * failures, so it works for every protocol.  docs/details/why.md has the whole rule. */
#pragma once
#include "world/why/ablation.h"

/* `no_path` may be NULL.  Otherwise it is like WhyTrial.missed, and gets the misses of MISS_NO_PATH if the links never
 * change. */
Mechanisms mechanisms_classify(const Ablation *ablation, uint64_t *no_path);
