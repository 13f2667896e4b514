/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Looks up sections by their headings, such as "failure storm".  Each function returns NULL if there is no such section,
 * key or value. */
#pragma once

typedef struct Ini Ini; /* scenario/ini.h */

const struct IniSection *settings_section(const Ini *settings, const char *title);
const struct IniEntry *settings_entry(const Ini *settings, const char *title, const char *key);
const char *settings_value(const Ini *settings, const char *title, const char *key);
