/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Binary search with any condition.  For an array that is sorted by one member, list_place() is faster. */
#pragma once
#include <stdint.h>

/* Returns the first index in [begin, end) at which `is_before` is false; `end` if there is none.  `is_before` is an
 * expression of the variable `index`.  Once it is false, it must stay false for all later indices. */
#define binary_search(index, begin, end, is_before) \
    ({ \
        uint32_t low_ = (begin); \
        for (uint32_t high_ = (end); low_ < high_;) { \
            uint32_t index = low_ + (high_ - low_) / 2; \
            if (is_before) \
                low_ = index + 1; \
            else \
                high_ = index; \
        } \
        low_; \
    })
