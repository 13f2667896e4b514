/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Subclasses of the built-in protocols, such as banyan.Tree. */
#pragma once
#include "python/run.h"

extern PyTypeObject router_type, mesh_router_type;

/* What a class overrides. */
typedef struct {
    const char *base; /* the name of the built-in protocol; NULL: it extends none */
    int has_hooks, forwards, sees_duplicates, pushes_anywhere;
} ClassOverrides;

/* Gives each of these classes an attribute for each key.  Returns false after an exception. */
bool router_prepare(const ExtensionAccess *access);

/* Declares the protocol of a class, which must be complete, as an extension. */
void router_define(UserClass *definition, const ClassOverrides *overrides);
