/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of WhyMemo that only the ablation uses. */
#pragma once
#include "world/why/ablation.h"

/* The real run that why_prepare() has done.  memo_take_real() returns NULL, and frees it, if it is another run. */
void memo_add_real(WhyMemo *memo, Ablation *ablation);
Ablation *memo_take_real(WhyMemo *memo, const WhyRun *run);

/* These belong to the publications of the question. */
void memo_add_mechanisms(const WhyRun *run, const WhyQuestion *question, const Mechanisms *mechanisms);

/* Returns a text that is equal for runs with equal settings, whether these are written or supplied.  drain = auto
 * counts as its first try.  Free the text. */
char *memo_settings(const Edited *edited, uint64_t seed);

/* The findings of trials, under any key.  Large ones are kept only while there is room. */
void memo_add_findings(WhyMemo *memo, const char *key, GByteArray *findings);
GByteArray *memo_findings(const WhyMemo *memo, const char *key);
