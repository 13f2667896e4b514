/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "failure/span.h"

#include "failure/built_in.h"

void span_resolve(const Keys *keys, SimTime at, const Distribution *recover_after, SimTime *until)
{
    failure_check_span(keys, at, *until);
    if (recover_after->kind == LAW_ABSENT)
        return;

    failure_check_one(keys, "until recover-after", NULL);
    *until = failure_later(at, (SimTime)fmin(recover_after->a, 0x1p62));
}

void span_common_check(void *config, const Keys *keys)
{
    SpanCommon *span = config;
    failure_check_selection(keys, FAILURE_DRAWS, true);
    span_resolve(keys, span->common.at, &span->recover_after, &span->common.until);
}
