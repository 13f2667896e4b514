/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the results have stored about the keys of each variant.  settings.c reads it. */
#pragma once
#include "report/stored/settings.h"
#include "scenario/effect/phrases.h"

/* Returns NULL if the results have stored none. */
const VariantPhrases *variant_phrases(const Samples *samples, guint variant);

/* True if a written key has no effect in a variant.  Results before 1.3.0 have not stored this. */
bool variant_ignores(const Samples *samples, guint variant, const char *section, const char *key);

/* Like settings_of(), but without these keys. */
const Ini *settings_in_effect(const Samples *samples, RowId row);
