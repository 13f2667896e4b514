/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Fails a test case with a message, and lets it continue.  GLib 2.68 has no function for that. */
#pragma once
#include <glib.h>

#define test_fail_printf(...) (g_test_message(__VA_ARGS__), g_test_fail())
