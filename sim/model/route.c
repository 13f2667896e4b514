/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/route.h"

#include "core/phrase.h"

static const KeyPhrase contrasts[] = {
    { "route", "along the overlay", "route = overlay" },
    { "route", "directly, not along the overlay", NULL },
};

void route_keys_add(const Param *params, const char *const *keys, size_t count)
{
    g_assert(count == 1);
    declared_for_keys(DECLARED_ROUTE, params, *keys, *keys);
    key_contrasts_add(params, contrasts, G_N_ELEMENTS(contrasts));
}

bool key_chooses_route(const Param *param)
{
    return declared_row(DECLARED_ROUTE, param, 0) != NULL;
}

bool route_follows_overlay(const Variant *kind, const void *config)
{
    for (const Param *param = kind->params; param && param->type; param++)
        if (key_chooses_route(param))
            return *(const int *)((const char *)config + param->offset) != 0;
    return false;
}
