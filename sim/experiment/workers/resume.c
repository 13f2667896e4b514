/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/resume.h"

#include <glib.h>

static const char *advice = "repeat the command to continue";
static const char *elsewhere = "choose another directory with -o";

void resume_without_fresh(void)
{
    advice = "repeat the command without --fresh to continue";
}

const char *resume_advice(void)
{
    return advice;
}

void resume_set_elsewhere(const char *text)
{
    elsewhere = g_intern_string(text);
}

const char *resume_elsewhere(void)
{
    return elsewhere;
}
