/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Loops over the arrays of GLib, for code that does not need the index.  `Type` can begin with const, and `array` is
 * evaluated in each round.  The outer loop of each macro only declares the index, so `break` works as usual. */
#pragma once
#include <glib.h>

/* clang-format off */

/* Runs the next statement for each `Type *item` of a GPtrArray, also for NULL. */
#define FOR_POINTERS(Type, item, array) \
    for (guint item##_i_ = 0, item##_once_ = 1; item##_once_; item##_once_ = 0) \
        for (Type *item; item##_i_ < (array)->len && (item = (array)->pdata[item##_i_], 1); item##_i_++)

/* Runs the next statement for each element of a GArray of Type.  `item` points to the element. */
#define FOR_ITEMS(Type, item, array) \
    for (guint item##_i_ = 0, item##_once_ = 1; item##_once_; item##_once_ = 0) \
        for (Type *item; item##_i_ < (array)->len && (item = &g_array_index(array, Type, item##_i_), 1); item##_i_++)
/* clang-format on */
