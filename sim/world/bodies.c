/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/bodies.h"

void bodies_grow(Bodies *bodies)
{
    uint32_t size = bodies->size ? 2 * bodies->size : 1024;
    if (bodies->replaced && bodies->list) {
        Body *longer = g_new(Body, size);
        memcpy(longer, bodies->list, bodies->size * sizeof *longer);
        g_ptr_array_add(bodies->replaced, bodies->list);
        bodies->list = longer;
    } else {
        bodies->list = g_renew(Body, bodies->list, size);
    }
    for (uint32_t i = size; i > bodies->size; i--) {
        bodies->list[i - 1].copies = 0;
        bodies->list[i - 1].message.data = NULL;
        bodies->list[i - 1].next_free = bodies->free;
        bodies->free = i;
    }
    bodies->size = size;
}

void bodies_clear(Bodies *bodies)
{
    for (uint32_t i = 0; i < bodies->size; i++) g_free((void *)bodies->list[i].message.data);
    g_free(bodies->list);
    g_clear_pointer(&bodies->replaced, g_ptr_array_unref);
}
