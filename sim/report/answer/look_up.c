/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/look_up.h"

#include "report/answer/answer.h"

bool look_up_metric(Samples *samples, const char *name, GArray *found)
{
    if (choice_add_named(samples, name, found))
        return true;

    samples_add_zeros(samples, name);
    return choice_add_named(samples, name, found);
}
