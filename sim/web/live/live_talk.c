/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "web/live/live_private.h"

#include <string.h>

#include "core/temporary.h"
#include "experiment/experiment.h"
#include "web/page/page.h"

enum { MOST_FAILURES = 50 };

static bool is_failure(const Section *section) { return strcmp(section->kind, "failure") == 0; }

char *live_talk_text(const LiveWorld *world)
{
    GString *out = g_string_new(LIVE_TEXT_HEAD);
    const GPtrArray *sections = world->text->sections;
    for (int last = 0; last < 2; last++)        /* write the [failure] sections last */
        for (guint i = 0; i < sections->len; i++) {
            const Section *section = sections->pdata[i];
            const char *more = strcmp(section->kind, "scenario") == 0 ? "replications = 1\n" : "";
            if (is_failure(section) == last) live_text_write(out, section, more);
        }
    return g_string_free(out, FALSE);
}

static Plan *plan_of(const LiveWorld *world, GError **error)
{
    g_autofree char *text = live_talk_text(world);
    return plan_parse(text, strlen(text), world->path, NULL, error);
}

bool live_talk_fail(LiveWorld *world, const char *kind, const char *target, double at, GError **error)
{
    static const char *const kinds[] = { "process-crash", "host-crash", "link-down", NULL };
    bool plain = kind && target && g_strv_contains(kinds, kind) && !strpbrk(target, "\n\r=") && *target;
    GPtrArray *sections = world->text->sections;
    guint number = 1;
    for (guint i = 0; i < sections->len; i++) number += is_failure(sections->pdata[i]);
    if (!plain || number > MOST_FAILURES)
        return error_set(error, SIM_ERROR_UNKNOWN, "cannot add this failure; choose a process, host or link");
    g_autofree char *name = g_strdup_printf("live-%u", number), *time = g_strdup_printf("%.0f ms", at);
    const Section described = ini_describe(world->text, "failure", name, 0);
    GArray *entries = ini_add(world->text, &described)->entries;
    live_text_add(world->text, entries, "kind", kind);
    live_text_add(world->text, entries, "target", target);
    live_text_add(world->text, entries, "at", time);
    g_autoptr(Plan) plan = plan_of(world, error);
    if (!plan) g_ptr_array_remove_index(sections, sections->len - 1);
    return plan != NULL;
}

void live_talk_clear(LiveWorld *world)
{
    for (guint i = world->text->sections->len; i-- > 0;) {
        const Section *section = world->text->sections->pdata[i];
        for (guint k = section->entries->len; k-- > 0;)
            if (g_str_has_prefix(g_array_index(section->entries, Entry, k).key, "failure."))
                g_array_remove_index(section->entries, k);
        if (is_failure(section)) g_ptr_array_remove_index(world->text->sections, i);
    }
}

/* ---- running ---- */

static char *charts_of(const LiveWorld *world, const Plan *plan, const char *directory, GError **error)
{
    g_autoptr(Samples) samples = samples_read(directory, SAMPLES_ALL, error);
    if (!samples) return NULL;
    const GPtrArray *sections = world->text->sections;
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ say: %s, title: %s, without: %s, nodes: %d", "talk", plan->title, world->left_out, world->nodes);
    live_add_numbers(json, world);
    json_add(json, "variants: [");
    for (guint i = 0; i < plan->variant_count; i++) json_add(json, "%s", plan->variants[i]);
    json_add(json, "], processes: [");
    for (guint i = 0; i < sections->len; i++) {
        const Section *section = sections->pdata[i];
        if (strcmp(section->kind, "process") == 0) json_add(json, "%s", section->name);
    }
    json_add(json, "]");
    page_charts(json, samples);
    json_add(json, "}");
    g_autofree char *text = json_end(json);
    if (!samples->error) return g_steal_pointer(&text);
    return g_propagate_error(error, g_steal_pointer(&samples->error)), NULL;
}

char *live_talk_look(const LiveWorld *world, GError **error)
{
    g_autoptr(Plan) plan = plan_of(world, error);
    char *directory = plan ? temporary_directory_new(error) : NULL;
    if (!directory) return NULL;
    const Experiment experiment = { .plan = plan, .directory = directory, .workers = 1 };
    Outcome outcome = { 0 };
    char *json = experiment_run(&experiment, &outcome, error) ? charts_of(world, plan, directory, error) : NULL;
    outcome_clear(&outcome);
    temporary_directory_free(directory);
    return json;
}
