/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/resume.h"

static const char *advice = "repeat the command to continue";

void resume_without_fresh(void)
{
    advice = "repeat the command without --fresh to continue";
}

const char *resume_advice(void)
{
    return advice;
}
