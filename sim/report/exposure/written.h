/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the merged sections of a scenario with the help of what their kinds declare.  It opens no data file. */
#pragma once
#include "core/declared.h"
#include "model/role.h"
#include "scenario/ini.h"

/* Finds a kind, such as "crash" for the section "failure"; NULL if `name` is NULL or unknown. */
const Variant *kind_named(const char *section, const char *name);

/* Returns the kind of a section such as [failure NAME]; NULL if `section` is NULL, or its plug-in is not loaded. */
const Variant *written_kind(const Section *section);

/* Returns the written value, or else the default; "" if there is neither. */
const char *written_or_default(const Section *section, const char *key);

static inline bool has_value(const Section *section, const char *key, const char *value)
{
    return g_ascii_strcasecmp(written_or_default(section, key), value) == 0;
}

/* Returns the number of sections that have this role. */
guint written_count_role(const Ini *settings, MessagingRole role);
