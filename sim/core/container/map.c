/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/container/map.h"

#include "core/memory.h"

static void map_grow(Map *map)
{
    enum { SIZE_FIRST = 4 };
    Map larger = { .size = MAX(2 * map->size, SIZE_FIRST), .count = map->count };
    larger.slots = big_new(larger.size, sizeof(MapSlot));
    for (uint32_t i = 0; i < map->size; i++)
        if (map->slots[i].value)
            *map_slot(&larger, map->slots[i].key) = map->slots[i];

    map_clear(map);
    *map = larger;
}

void map_set(Map *map, uint64_t key, void *value)
{
    if (map->count >= map->size / 4 * 3)
        map_grow(map);

    MapSlot *slot = map_slot(map, key);
    map->count += !slot->value;
    *slot = (MapSlot){ key, value };
}

void map_remove(Map *map, uint64_t key)
{
    uint32_t mask = map->size - 1, hole = (uint32_t)(map_slot(map, key) - map->slots);

    /* Moves back each later entry whose search would now stop at the hole. */
    for (uint32_t at = (hole + 1) & mask; map->slots[at].value; at = (at + 1) & mask) {
        if (((at - map_home(map, map->slots[at].key)) & mask) < ((at - hole) & mask))
            continue;
        map->slots[hole] = map->slots[at];
        hole = at;
    }

    map->slots[hole].value = NULL;
    map->count--;
}

void map_clear(Map *map)
{
    big_free(map->slots, map->size, sizeof(MapSlot));
    *map = (Map){ 0 };
}
