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

bool live_choice_is_offered(const char *section, const char *key, const char *value)
{
    if (!section || !key || !value) return false;
    if (strcmp(key, "kind") == 0 && (strcmp(section, "overlay") == 0 || strcmp(section, "protocol") == 0)) {
        const Variant *kind = kind_named(section, value);
        return kind && is_ready(section, kind);
    }
    if (strcmp(section, "network") != 0) return false;
    return (strcmp(key, "loss") == 0 && g_strv_contains(losses, value)) ||
           (strcmp(key, "latency") == 0 && g_strv_contains(latencies, value));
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

char **live_choice_overrides(const LiveWorld *world, const char *section, const char *key, const char *value)
{
    GPtrArray *texts = g_ptr_array_new();
    g_ptr_array_add(texts, g_strdup_printf("%s.%s=%s", section, key, value));
    const Variant *kind = strcmp(key, "kind") == 0 ? kind_named(section, value) : NULL;
    if (kind)
        add_usual_values(texts, section, kind);
    if (strcmp(section, "overlay") == 0)        /* a file may have given the size */
        g_ptr_array_add(texts, g_strdup_printf("overlay.nodes=%u", world->nodes));
    g_ptr_array_add(texts, NULL);
    return (char **)g_ptr_array_free(texts, FALSE);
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
