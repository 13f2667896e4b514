/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "web/live/live_private.h"

#include <string.h>

#include "core/temporary.h"
#include "experiment/experiment.h"
#include "report/format/measure.h"

enum { MOST_FAILURES = 50 };

static bool is_failure(const Section *section) { return strcmp(section->kind, "failure") == 0; }

char *live_talk_text(const LiveWorld *world)
{
    GString *out = g_string_new(LIVE_TEXT_HEAD);
    FOR_SECTIONS (section, world->text->sections)
        live_text_write(out, section, strcmp(section->kind, "scenario") == 0 ? "replications = 1\n" : "");
    return g_string_free(out, FALSE);
}

bool live_talk_fail(Ini *text, const char *kind, const char *target, double at, GError **error)
{
    static const char *const kinds[] = { "process-crash", "host-crash", "link-down", NULL };
    bool plain = kind && target && g_strv_contains(kinds, kind) && !strpbrk(target, "\n\r=") && *target;
    if (!plain)
        return error_set(error, SIM_ERROR_UNKNOWN, "cannot add this failure; choose a process, host or link");

    for (guint number = 1; number <= MOST_FAILURES; number++) {
        g_autofree char *name = g_strdup_printf("live-%u", number);
        if (ini_section(text, section_kind("failure"), name))
            continue;

        g_autofree char *time = digits_format("%.10g ms", at);
        live_text_add(text, "failure", name, "kind", kind);
        live_text_add(text, "failure", name, "target", target);
        live_text_add(text, "failure", name, "at", time);
        return true;
    }
    return error_set(error, SIM_ERROR_RANGE, "the page adds at most %d failures; remove one", MOST_FAILURES);
}

static void remove_keys(const Section *section, const char *prefix)
{
    for (guint k = section->entries->len; k-- > 0;)
        if (g_str_has_prefix(entry_at(section, k)->key, prefix))
            g_array_remove_index(section->entries, k);
}

void live_talk_restore(Ini *text, const char *name, double after)
{
    g_autofree char *time = digits_format("%.10g ms", after), *path = g_strdup_printf("failure.%s.", name);
    FOR_SECTIONS (section, text->sections) {
        const char *prefix = is_failure(section) && g_strcmp0(section->name, name) == 0 ? "" : path;
        g_autofree char *kind = g_strconcat(prefix, "kind", NULL), *until = g_strconcat(prefix, "until", NULL);
        g_autofree char *length = g_strconcat(prefix, "recover-after", NULL);

        remove_keys(section, until);
        remove_keys(section, length);
        if (section_entry(section, kind))
            live_text_add(text, section->kind, section->name, length, time);
    }
}

void live_talk_remove(Ini *text, const char *name)
{
    g_autofree char *prefix = g_strconcat("failure.", name, ".", NULL); /* without a name, it ends here */
    for (guint i = text->sections->len; i-- > 0;) {
        const Section *section = text->sections->pdata[i];
        remove_keys(section, prefix);
        if (is_failure(section) && (!name || g_strcmp0(section->name, name) == 0))
            g_ptr_array_remove_index(text->sections, i);
    }
}

char *live_talk_look(const LiveWorld *world, GError **error)
{
    g_autofree char *text = live_talk_text(world);
    g_autoptr(Plan) plan = plan_parse(text, strlen(text), world->path, NULL, error);
    g_autoptr(TemporaryDirectory) directory = plan ? temporary_directory_new(error) : NULL;
    if (!directory) return NULL;
    const Experiment experiment = { .plan = plan, .directory = directory, .workers = 1 };
    g_auto(Outcome) outcome = { 0 };
    return experiment_run(&experiment, &outcome, error) ? live_answer_talk(world, plan, directory, error) : NULL;
}
