/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Other names by which people know a kind.  A scenario cannot use them, but the error names the kind.  They stand below
 * the kind, separated by blanks:
 *
 *     KIND_SYNONYMS(overlay_chain, "line path") */
#pragma once
#include "core/variant.h"

#define KIND_SYNONYMS(kind, names) \
    static __attribute__((constructor)) void kind##_synonyms_add(void) \
    { \
        kind_synonyms_add(&(kind).variant, names); \
    }

void kind_synonyms_add(const Variant *kind, const char *names);

/* True if `name` is a synonym of the kind.  Ignores case, and the difference between "-", "_" and " ". */
bool kind_has_synonym(const Variant *kind, const char *name);
