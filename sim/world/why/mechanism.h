/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Classifies the misses of one watched run by mechanism.  It needs no trial, and looks only at copies, links and
 * failures, so it works for every protocol.  docs/details/why.md has the whole rule. */
#pragma once
#include "world/why/ablation.h"

/* Also fills `marks`, unless it is NULL. */
Mechanisms mechanisms_classify(const Ablation *ablation, const MissMarks *marks);

/* True if a cause can lead to the mechanism by which a run misses most deliveries, during the failure if it has any. */
bool mechanisms_suggest(const Mechanisms *mechanisms, int cause);
