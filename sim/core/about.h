/* SPDX-License-Identifier: GPL-3.0-or-later */
/* With cost-window = stream, a control message that names no publication is background, like a heartbeat: it counts
 * only while the stream lasts.  Mark the kinds that are sent because of publications, such as lists of announcements or
 * requests, and acknowledgements:
 *
 *     MESSAGE_KINDS(protocol_mine, { DATA, "publication" }, { LIST | ABOUT_PUBLICATIONS, "list" })
 *
 * The mark is no part of Message.kind.  Do not mark a kind that idle nodes send, too. */
#pragma once
#include "core/message_kinds.h"

enum { ABOUT_PUBLICATIONS = 1 << 16 };

/* Returns the value of Message.kind that a declaration names. */
static inline unsigned message_kind_number(const MessageKind *declared)
{
    return declared->kind & ~(unsigned)ABOUT_PUBLICATIONS;
}
