/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/timer_order.h"

#include "core/duration.h"

/* Returns "1 s" or "1 s by default".  Free it. */
static char *value_text(const Keys *keys, KeyTime timer)
{
    g_autofree char *value = duration_setting(timer.value);
    return g_strconcat(value, keys_given(keys, timer.key) ? "" : " by default", NULL);
}

void timers_check_order(const Keys *keys, KeyTime longer, KeyTime shorter, const char *otherwise)
{
    if (longer.value > shorter.value)
        return;

    g_autofree char *own = value_text(keys, longer);
    g_autofree char *other = value_text(keys, shorter);
    keys_fault(keys, longer.key,
               "%s must be longer than '%s', which is %s; otherwise %s.  Set a shorter '%s' or a longer '%s'", own,
               shorter.key, other, otherwise, shorter.key, longer.key);
}
