/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A loop over the items of a GPtrArray. */
#pragma once
#include <glib.h>

/* Runs the next statement for each `const Type *item` of the array, which must not contain NULL.  The outer loop only
 * declares the index. */
#define FOR_POINTERS(Type, item, array) \
    for (guint item##_at = 0, item##_once = 1; item##_once; item##_once = 0) \
        for (const Type *item; item##_at < (array)->len && (item = (array)->pdata[item##_at]); item##_at++)
