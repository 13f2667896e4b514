/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The objects and lists of a document in preorder, each with what it could be a collection of. */
#pragma once
#include "dataset/inventory/inventory_private.h"

#define TOP_KEY "." /* stands for the whole document in the argument `rows` */

typedef enum {
    FORM_OTHER,
    FORM_OBJECTS,   /* a list of objects, or keys with an object or null each */
    FORM_NAMES,     /* a list with scalars, and perhaps objects */
    FORM_ADDRESSES, /* keys with an IP address each */
    FORM_SCALARS,   /* keys with other scalars */
    FORM_MIXED,     /* keys with objects, and others with scalars */
} Form;

typedef struct JsonPlace {
    JsonNode *node;
    const char *key;          /* NULL for the document, and in a list */
    struct JsonPlace *parent; /* NULL for the document */
    struct JsonPlace *end;    /* the place after all that this one contains */
    guint depth;
    Form form;
    guint count;  /* of its entries */
    Scope *scope; /* NULL until an entry needs it */
} JsonPlace;

static inline bool is_collection(const JsonPlace *place)
{
    return place->form == FORM_OBJECTS || place->form == FORM_NAMES || place->form == FORM_ADDRESSES;
}

/* Returns the place of the document, which the others follow; free it.  Leaves out `vars` and `defaults`. */
JsonPlace *outline_new(JsonNode *root);

/* Adds the names of the entries to a set.  False if one is missing, or is already in `names` or `outer`, which may be
 * NULL. */
bool place_add_names(HostInventory *inventory, const JsonPlace *place, GHashTable *names, GHashTable *outer);

/* contents.c: if the entries of a collection look like groups, appends the collections within them to `found`. */
void place_find_contents(HostInventory *inventory, JsonPlace *place, GPtrArray *found);

/* Adds a listing for each entry.  With `is_group`, the key of the collection is a group of its own. */
void place_list(HostInventory *inventory, JsonPlace *place, bool is_group);

/* Returns the nearest key at or above a place; TOP_KEY if there is none. */
const char *place_key(const JsonPlace *place);

/* True if `path` is the key of the place, or the end of its path, as in spec.hosts.  Case does not count. */
bool place_has_path(const JsonPlace *place, const char *path);
