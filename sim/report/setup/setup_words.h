/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns the keys and values of a scenario into plain words.  Free the texts. */
#pragma once
#include "scenario/ini.h"

/* Returns the description of a key of a section of `settings`; NULL if it is unknown.  The keys of a plug-in count only
 * with `of_plugins`, because it need not be loaded when the results are read. */
const Param *setting_param(const Ini *settings, const Section *section, const char *key, bool of_plugins);

/* A help text says what a key does, and then has a clause "VALUE: …" for each special value.  These two return the
 * parts, or NULL if the help lacks them. */
char *key_meaning(const Param *param);
char *value_meaning(const Param *param, const char *value);

/* Writes "uniform(1ms, 9ms)" as "1-9 ms".  Returns NULL if `written` is NULL. */
char *value_words(const char *written);

/* Returns, for example, "bytes added to each message: 40 B".  `value` is printed as it is. */
char *setting_words(const Ini *settings, const Section *section, const char *key, const char *value);
