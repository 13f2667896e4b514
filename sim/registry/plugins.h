/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What plug-ins have added to the registry. */
#pragma once
#include "core/metric_name.h"
#include "core/variant.h"

/* Checks the version of a library that dlopen() has opened, and adds its kinds to the registry.  On failure, returns
 * false and sets *error. */
bool registry_add_plugin(void *library, GError **error);

/* Adds one kind of a library whose version has been checked, such as a protocol if `section` is "protocol". */
bool registry_add_kind(void *library, const char *section, const Variant *given, GError **error);

/* descriptors.c: true if the kind comes from a plug-in. */
bool registry_is_added(const Variant *variant);

/* The same, but false for a protocol that extends a built-in one and overrides nothing. */
bool registry_has_own_code(const Variant *kind);

/* Returns the address of `symbol`, a table or function, in the first plug-in that exports it; NULL if none does. */
const void *registry_table(const char *symbol);

/* Returns the metric with this name that a Metric of a plug-in declares, or NULL.  It hides a built-in metric. */
const MetricName *registry_added_metric(const char *name);
