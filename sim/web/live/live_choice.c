/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The overlays, protocols and networks that viewers can choose without typing. */
#include <string.h>

#include "overlay/overlay.h"
#include "report/exposure/written.h"
#include "web/live/live_private.h"

/* Values for keys that have no default, but that some kinds of overlays or protocols need. */
static const struct { const char *key, *value; } usual[] = {
    { "arity", "3" }, { "core", "10 %" }, { "degree", "6" }, { "edges", "3" }, { "rewiring", "10 %" }, { "trees", "3" },
};

#define USUAL_MESH "random-regular" /* for the trees that select links of a mesh */

static const char *const losses[] = { "0 %", "1 %", "5 %", "10 %", "20 %", NULL };
static const char *const latencies[] = { "50 ms", "uniform(10 ms, 100 ms)", "exponential(50 ms)", NULL };

static const char *usual_value(const char *key)
{
    for (size_t i = 0; i < G_N_ELEMENTS(usual); i++)
        if (strcmp(usual[i].key, key) == 0) return usual[i].value;
    return NULL;
}

/* True if viewers can choose this kind of overlay or protocol: each of its keys has a default, or is in `usual`.
 * A tree that follows the upload bandwidths needs the rate of a stream, and the page sends single publications. */
static bool is_ready(const char *section, const Variant *variant)
{
    if (strcmp(section, "overlay") == 0 && ((const Overlay *)variant)->upload_per_child)
        return false;

    for (const Param *p = variant->params; p && p->type; p++)
        if (!p->fallback && !usual_value(p->name)) return false;
    return true;
}

/* The value of a key of [network], if all variants have the same. */
static const char *network_value(const LiveWorld *world, const Plan *plan, const char *key, const char *fallback)
{
    g_autofree char *path = g_strconcat("network.", key, NULL);
    const char *shared = live_text_value(world, "network", NULL, key, fallback);
    const char *first = live_text_value(world, "variant", plan->variants[0], path, shared);
    for (uint32_t v = 1; v < plan->variant_count; v++)
        if (!g_str_equal(first, live_text_value(world, "variant", plan->variants[v], path, shared)))
            return "by variant";
    return first;
}

static void add_menu(LiveWorld *world, const char *variant, const char *section, const char *key, const char *value)
{
    LiveMenu menu = { g_intern_string(variant), section, key, g_intern_string(value), g_intern_string(value) };
    g_array_append_val(world->menus, menu);
}

void live_menus_make(LiveWorld *world, const Plan *plan)
{
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        add_menu(world, plan->variants[v], "overlay", "kind", plan->scenarios[v]->overlay.variant->name);
        add_menu(world, plan->variants[v], "protocol", "kind", plan->scenarios[v]->protocol.variant->name);
    }
    add_menu(world, NULL, "network", "latency", network_value(world, plan, "latency", "default"));
    add_menu(world, NULL, "network", "loss", network_value(world, plan, "loss", "0 %"));
}

static bool offers(const LiveMenu *menu, const char *value)
{
    if (g_str_equal(value, menu->own)) return true;
    if (!menu->variant) return g_strv_contains(g_str_equal(menu->key, "loss") ? losses : latencies, value);

    const Variant *kind = kind_named(menu->section, value);
    return kind && is_ready(menu->section, kind);
}

static bool concerns(const LiveMenu *menu, const char *variant)
{
    return !menu->variant || g_strcmp0(menu->variant, variant) == 0;
}

LiveMenu *live_menu_offering(const LiveWorld *world, const char *variant, const char *section, const char *key,
                             const char *value)
{
    FOR_ITEMS (LiveMenu, menu, world->menus)
        if (concerns(menu, variant) && g_strcmp0(menu->section, section) == 0 && g_strcmp0(menu->key, key) == 0)
            return value && offers(menu, value) ? menu : NULL;
    return NULL;
}

static void add_usual_values(GPtrArray *texts, const char *section, const Variant *kind)
{
    for (const Param *p = kind->params; p && p->type; p++)
        if (!p->fallback)
            g_ptr_array_add(texts, g_strdup_printf("%s.%s=%s", section, p->name, usual_value(p->name)));

    if (strcmp(section, "overlay") == 0 && ((const Overlay *)kind)->from_mesh) {
        g_ptr_array_add(texts, g_strdup("overlay.mesh=" USUAL_MESH));
        add_usual_values(texts, section, kind_named(section, USUAL_MESH));
    }
}

/* True if the variant has no overlay of its own, because its protocol assumes a complete one. */
static bool lacks_overlay(const Ini *text, const char *variant)
{
    return !ini_entry(text, "overlay", NULL, "kind") && !ini_entry(text, "variant", variant, "overlay.kind");
}

/* Returns a copy of `text` with the chosen value, and with the keys that a new kind needs. */
static Ini *with_choice(const LiveWorld *world, const Ini *text, const LiveMenu *menu)
{
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(texts, g_strdup_printf("%s.%s=%s", menu->section, menu->key, menu->chosen));
    if (menu->variant)
        add_usual_values(texts, menu->section, kind_named(menu->section, menu->chosen));

    if (g_str_equal(menu->section, "overlay"))          /* a file may have given the size */
        g_ptr_array_add(texts, g_strdup_printf("overlay.nodes=%u", world->nodes));
    else if (menu->variant && lacks_overlay(text, menu->variant))
        g_ptr_array_add(texts, g_strdup("overlay.kind=complete"));

    g_ptr_array_add(texts, NULL);
    return live_text_with(text, menu->variant, (char **)texts->pdata);
}

Ini *live_menus_apply(const LiveWorld *world)
{
    Ini *text = live_text_with(world->own_text, NULL, NULL);
    FOR_ITEMS (const LiveMenu, menu, world->menus) {
        if (menu->chosen == menu->own) continue;

        g_autoptr(Ini) before = text;
        text = with_choice(world, before, menu);
    }
    return text;
}

void live_menus_write(JsonBuilder *json, const LiveWorld *world, const char *variant, bool own)
{
    json_add(json, "%k {", own ? "own" : "setting");
    FOR_ITEMS (const LiveMenu, menu, world->menus)
        if (concerns(menu, variant))
            json_add(json, "%k %s", menu->variant ? menu->section : menu->key, own ? menu->own : menu->chosen);
    json_add(json, "}");
}

static void write_kinds(JsonBuilder *json, const char *section)
{
    const Category *category = category_of(section);
    for (guint i = 0; category->variants[i]; i++)
        if (is_ready(section, category->variants[i])) json_add(json, "%s", category->variants[i]->name);
}

void live_choices_write(JsonBuilder *json)
{
    json_add(json, "{ overlay: [");
    write_kinds(json, "overlay");
    json_add(json, "], protocol: [");
    write_kinds(json, "protocol");
    json_add(json, "], loss: [");
    for (size_t i = 0; losses[i]; i++) json_add(json, "%s", losses[i]);
    json_add(json, "], latency: [");
    for (size_t i = 0; latencies[i]; i++) json_add(json, "%s", latencies[i]);
    json_add(json, "]}");
}
