/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys of the access link in a section [nodes NAME]. */
#include "core/declared.h"
#include "scenario/sets/sets_private.h"

static void refuse(const Keys *keys, const char *key)
{
    g_autoptr(GString) allowed = g_string_new(NULL);
    for (const Param *p = network_params; p->type; p++)
        if (key_is(p, KEY_MAY_DIFFER))
            g_string_append_printf(allowed, "%s%s", allowed->len ? ", " : "", p->name);
    keys_fault(keys, key, "must be the same for all nodes; write it in [network]; a set can have its own %s",
               allowed->str);
}

void set_link_fill(NodeSet *set, const Keys *keys)
{
    set->network_keys = g_array_new(TRUE, TRUE, sizeof(Param));
    const char *key;
    for (unsigned i = 0; (key = keys_name(keys, i)); i++) {
        const char *own = key_of_section(key, "network");
        const Param *param = own ? params_find(network_params, own) : NULL;
        if (param && !key_is(param, KEY_MAY_DIFFER))
            refuse(keys, key);
        if (!param || !key_is(param, KEY_MAY_DIFFER))
            continue;

        Param as_written[] = { *param, PARAM_END };
        as_written[0].name = key;
        params_fill(as_written, keys, &set->network);
        g_array_append_vals(set->network_keys, param, 1);
        if (param->type == PARAM_BANDWIDTH_LAW)
            fits_rate(keys, key, (const void *)((const char *)&set->network + param->offset));
    }
}

static const void *own_value(const NodeSet *set, size_t field)
{
    for (guint i = 0; i < set->network_keys->len; i++)
        if (g_array_index(set->network_keys, Param, i).offset == field)
            return (const char *)&set->network + field;
    return NULL;
}

const void *sets_link_value(const NodeSets *sets, uint64_t in, size_t field)
{
    const void *value = NULL;
    for (uint32_t s = sets->count; !value && s-- > 0;)
        if (in >> s & 1)
            value = own_value(&sets->list[s], field);
    return value;
}

const void *scenario_link_value(const Scenario *scenario, size_t field, guint i)
{
    for (uint32_t s = scenario->sets ? scenario->sets->count : 0; s-- > 0;) {
        const NodeSet *set = &scenario->sets->list[s];
        const void *value = own_value(set, field);
        uint32_t size = value ? set->size : 0;
        if (size && !i--)
            return value;
        if (size && size == scenario->nodes)
            return NULL;
    }
    return i ? NULL : (const char *)&scenario->network + field;
}

bool scenario_link_is_set(const Scenario *scenario, size_t field)
{
    const Distribution *law;
    for (guint i = 0; (law = scenario_link_value(scenario, field, i)); i++)
        if (law->kind != LAW_ABSENT && (law->kind != LAW_CONSTANT || law->a != 0))
            return true;
    return false;
}
