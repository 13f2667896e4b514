/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part that a kind of section plays in the description of a set-up.  It stands below the kind, with its phrase:
 *
 *     KIND_ROLE(producer, { ROLE_SENDER, "message" })
 *     KIND_PHRASE(producer, "{processes} sends to \"{to}\"")
 *
 * The phrases are those of core/phrase.h, but KEY_CONTRASTS are printed if any variant writes their key.  A swept key
 * drops its phrase, so a KIND_PHRASE has no amounts. */
#pragma once
#include "core/phrase.h"

typedef enum { ROLE_PROCESS, ROLE_SENDER, ROLE_VIA, ROLE_RECEIVER, ROLE_COUNT } MessagingRole;

typedef struct {
    MessagingRole role;
    const char *item; /* what a sender sends, in the singular; else NULL */
} KindRole;

#define KIND_ROLE(kind, ...) FACTS_DECLARE(KindRole, kind_role_add, &(kind).variant, __VA_ARGS__)

/* The KEY_CONTRASTS of MODEL_ROUTE. */
#define ROUTE_CONTRASTS(params) \
    KEY_CONTRASTS(params, { "route", "along the overlay", "route = overlay" }, { "route", "direct route", NULL })

void kind_role_add(const Variant *kind, const KindRole *rows, size_t count);

/* Returns the role of a keyword such as "producer"; NULL if it belongs to no communication model. */
const KindRole *section_role(const char *keyword);
