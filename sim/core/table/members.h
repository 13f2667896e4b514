/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The members of an object in JSON, or the elements of a list, in the order of the file. */
#pragma once
#include "core/table/json.h"

typedef struct {
    const char *key; /* NULL in a list */
    JsonNode *value;
} JsonMember;

typedef struct {
    JsonMember *at; /* it has room for one more */
    guint count;
} JsonMembers;

/* These functions accept NULL.  Values other than objects and lists have no members. */
JsonMembers members_of(JsonNode *node);
JsonMembers members_of_object(JsonObject *object);

static inline void members_clear(JsonMembers *members)
{
    g_clear_pointer(&members->at, g_free);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(JsonMembers, members_clear)

/* Runs the next statement for each `const JsonMember *member`, and then frees `members`.  The outer loop has only one
 * round, so `break` works as usual. */
#define FOR_MEMBERS(member, members) \
    for (g_auto(JsonMembers) member##_all = (members); member##_all.at; members_clear(&member##_all)) \
        for (const JsonMember *member = member##_all.at; member < member##_all.at + member##_all.count; member++)
