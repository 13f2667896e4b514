/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part that a kind of section plays in the description of a set-up.  It stands below the kind, with its phrase:
 *
 *     KIND_ROLE(producer, { ROLE_SENDER, "message", "producer" })
 *     KIND_PHRASE(producer, "{processes} sends to \"{to}\"")
 *
 * The phrases are those of core/phrase.h, but KEY_CONTRASTS are printed if any variant writes their key.
 * {KEY>SECTION>OTHER} stands for the key OTHER of the [SECTION] whose name is the value of KEY. */
#pragma once
#include "core/phrase.h"

/* A sender lists the processes that start the traffic in its key `processes`. */
typedef enum { ROLE_PROCESS, ROLE_SENDER, ROLE_VIA, ROLE_RECEIVER, ROLE_COUNT } MessagingRole;

typedef struct {
    MessagingRole role;
    const char *item; /* what a sender sends, in the singular; else NULL */
    const char *noun; /* stands for the name of the only sender or receiver; NULL for other roles */
} KindRole;

#define KIND_ROLE(kind, ...) FACTS_DECLARE(KindRole, kind_role_add, &(kind).variant, __VA_ARGS__)

void kind_role_add(const Variant *kind, const KindRole *rows, size_t count);

/* Returns the role of a keyword such as "producer"; NULL if it belongs to no communication model. */
const KindRole *section_role(const char *keyword);
