/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the readers of inventories share. */
#pragma once
#include "core/owner.h"
#include "core/table/members.h"
#include "dataset/inventory/inventory.h"

#define GROUP_TITLE "group"

/* Something that encloses hosts and passes values on to them: an object of the file, or a group of Ansible. */
typedef struct {
    const char *title;   /* the column that tells such groups apart; NULL if the scope is no group */
    const char *name;    /* of the group */
    GPtrArray *parents;  /* Scope */
    GPtrArray *defaults; /* JsonObject; all their members are inherited */
    JsonObject *object;  /* its scalars are inherited, except for its name; may be NULL */
    guint index;         /* in HostInventory.scopes */
    guint depth;         /* the value of the deepest scope wins, */
    gint64 priority;     /* then that with the highest priority, then that with the last name */
} Scope;

/* One mention of a host. */
typedef struct {
    const char *label; /* its key or name; NULL for an object in a list */
    JsonNode *value;   /* its object, a scalar, or NULL */
    Scope *scope;      /* may be NULL */
    unsigned line;     /* 0 in JSON and YAML */
    JsonNode *port;    /* from a name such as a:2222 in Ansible; may be NULL */
} Listing;

typedef struct {
    Owner *owner; /* of all that the readers need until the table is made */
    Text *text;
    GError **error;
    RowOrigin *origin;
    const char *chosen; /* the argument `rows`; may be NULL */
    GArray *listings;   /* Listing */
    GPtrArray *scopes;  /* Scope */
    GPtrArray *nodes;   /* owns each JsonNode that a listing or scope refers to */
    GStringChunk *strings;
    GPtrArray *notes; /* owns them */
    bool is_ansible;  /* a host can be in several groups, and an object replaces an inherited one as a whole */
} HostInventory;

#define inventory_fault(inventory, ...) text_fault((inventory)->text, SIM_ERROR_SYNTAX, (inventory)->error, __VA_ARGS__)

void inventory_note(HostInventory *inventory, const char *format, ...) G_GNUC_PRINTF(2, 3);
Scope *inventory_scope(HostInventory *inventory);

/* Returns a scalar as a text that lives as long as the inventory; NULL for other values. */
const char *inventory_text(HostInventory *inventory, JsonNode *value);

/* Returns the name that an object gives itself in a member such as "host" or "id"; or NULL. */
const char *inventory_own_name(HostInventory *inventory, JsonObject *object);

/* Adds the listings of a document.  If it has columns or lists as rows, adds none and sets *table to them. */
bool inventory_find_rows(HostInventory *inventory, JsonNode *root, JsonNode **table);

/* Ansible writes a text that one of its plug-ins has computed as {"__ansible_unsafe": TEXT}.  Replaces these. */
void ansible_unwrap_texts(JsonNode *node);

bool ansible_is_document(JsonNode *root);
bool ansible_is_ini(const Text *text);

/* These functions add the listings.  The first adds none if `rows` chooses something other than groups. */
bool ansible_read_document(HostInventory *inventory, JsonNode *root);
bool ansible_read_ini(HostInventory *inventory);

/* The rack maps of Cassandra and Slurm need no listings. */
bool rack_map_is(const Text *text);
bool rack_map_read(HostInventory *inventory, Sheet *sheet);

/* Like sheet_of_cells(), for a sheet that has opened its file. */
void inventory_replace_text(Sheet *sheet, const GPtrArray *cells, guint width, const unsigned *lines);

/* Makes the table of the listings. */
bool inventory_fill(HostInventory *inventory, Sheet *sheet);

/* ---- JSON ---- */

static inline bool is_scalar(JsonNode *node)
{
    return node && JSON_NODE_HOLDS_VALUE(node);
}

/* True if the key is one of the words, which are separated by |.  Case and punctuation do not count. */
bool key_is_among(const char *key, const char *words);
