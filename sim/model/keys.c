/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/keys.h"

#include <math.h>
#include <string.h>

#include "core/memory.h"
#include "core/units.h"

typedef struct { char *name; double up_to; } Key;       /* up_to: sum of the weights of this and all earlier keys */

static void key_clear(gpointer key) { g_free(((Key *)key)->name); }

static void add(GArray *choice, char *name, double weight)
{
    Key key = { name, weight + (choice->len ? g_array_index(choice, Key, choice->len - 1).up_to : 0) };
    g_array_append_val(choice, key);
}

static char *read_zipf(const char *text, GArray *choice)
{
    g_autofree char *inner = g_strndup(text + 5, strcspn(text + 5, ")"));
    g_auto(GStrv) list = parse_list(inner);
    double count, exponent;
    if (g_strv_length(list) != 2 || !parse_number(list[0], &count, NULL) || !parse_number(list[1], &exponent, NULL) ||
        count < 1 || count > 1e6 || exponent < 0)
        return g_strdup_printf("invalid distribution '%s'; write for example 'zipf(100, 1.1)'", text);
    for (uint32_t i = 1; i <= (uint32_t)count; i++) add(choice, g_strdup_printf("k%u", i), pow(i, -exponent));
    return NULL;
}

char *key_choice_read(const char *text, GArray **out)
{
    g_autoptr(GArray) choice = g_array_new(FALSE, FALSE, sizeof(Key));
    g_array_set_clear_func(choice, key_clear);
    bool zipf = g_str_has_prefix(text, "zipf(");
    char *wrong = zipf ? read_zipf(text, choice) : NULL;
    if (wrong) return wrong;
    g_auto(GStrv) list = parse_list(zipf ? "" : text);
    for (char **item = list; *item; item++) {
        double weight = 1;
        char *colon = strrchr(*item, ':');
        if (colon && (!parse_number(colon + 1, &weight, NULL) || !(weight > 0)))
            return g_strdup_printf("invalid weight in '%s'; write NAME:WEIGHT with a weight above 0", *item);
        add(choice, g_strndup(*item, colon ? (size_t)(colon - *item) : strlen(*item)), weight);
    }
    if (!choice->len) return g_strdup("empty list; write NAME:WEIGHT, … or zipf(COUNT, EXPONENT)");
    *out = g_steal_pointer(&choice);
    return NULL;
}

const char *key_choice_draw(const GArray *choice, Random *random)
{
    if (!choice) return NULL;
    const Key *keys = &g_array_index(choice, Key, 0);
    double at = random_unit(random) * keys[choice->len - 1].up_to;
    return keys[list_place(keys, choice->len - 1, up_to, at)].name;
}
