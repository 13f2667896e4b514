/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plug-ins that were written before core/facts.h keep their estimates, limits and warnings. */
#pragma once
#include "core/variant.h"

/* If no key of a kind from a plug-in has a fact, declares those that Banyan 0.3 concluded from their names. */
void undeclared_complete(const char *section, const Variant *kind);
