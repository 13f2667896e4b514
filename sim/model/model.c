/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Functions that several models use. */
#include "model/model.h"

#include <string.h>

#include "ipc/host/stoppage.h"

const char *name_own(const char *name)
{
    const char *point = strchr(name, '.');
    return point && point[1] && point > name ? point + 1 : NULL;
}

char *name_owner(const char *name) { return g_strndup(name, strcspn(name, ".")); }

void address_read(const char *text, const Keys *keys, NodeId *node, uint32_t *port)
{
    *node = NODE_NONE;
    if (!text) return;
    char *end = (char *)text;
    guint64 host = NODE_NONE, number = 0;
    if (*end == 'n' && g_ascii_isdigit(end[1])) host = g_ascii_strtoull(end + 1, &end, 10);
    if (*end == ':' && g_ascii_isdigit(end[1])) number = g_ascii_strtoull(end + 1, &end, 10);
    if (*end || host >= NODE_NONE || number < 1 || number > 65535) {
        keys_fault(keys, "address", "invalid address '%s'; write nNODE:PORT, for example n0:%u", text, *port);
        return;
    }
    *node = (NodeId)host;
    *port = (uint32_t)number;
}

void headers_check(const Keys *keys, const char *headers)
{
    g_auto(GStrv) list = parse_list(headers ? headers : "");
    for (char **header = list; *header; header++)
        if (!strchr(*header, ':')) keys_fault(keys, "headers", "invalid header '%s'; write KEY:VALUE", *header);
}

void model_note_route(ModelCheck *check, int route, const char *kind, const char *name, int its_route)
{
    if (route != its_route)
        model_note(check, route ? "route" : NULL,
                   "[%s %s] has another route, so only one direction uses the overlay; set route = overlay in both", kind,
                   name);
}

SimTime model_failure_end(const char *value)
{
    gint64 until;
    return g_ascii_string_to_signed(value, 10, 0, SIM_NEVER, &until, NULL) ? until : SIM_NEVER;
}

typedef struct { Stoppage *stoppage; IpcCall call; void *object; } Switch;

static void switch_off(void *subject, const char *value)
{
    const Switch *off = subject;
    stoppage_add(off->stoppage, model_failure_end(value));
    off->call(off->object);
}

static void switch_on(void *subject, const char *value)
{
    const Switch *on = subject;
    if (stoppage_lift(on->stoppage, model_failure_end(value)))
        on->call(on->object);
}

void model_switches(ModelScope *scope, void *object, ModelSwitch start, const ModelSwitch *stops)
{
    const char *name = model_section(scope)->name;
    Switch *on = model_new0(scope, Switch);
    *on = (Switch){ model_new0(scope, Stoppage), start.call, object };
    model_control(scope, start.kind, name, switch_on, on);

    for (const ModelSwitch *stop = stops; stop->kind; stop++) {
        Switch *off = model_new0(scope, Switch);
        *off = (Switch){ on->stoppage, stop->call, object };
        model_control(scope, stop->kind, name, switch_off, off);
    }
}

Random model_process_random(ModelScope *scope, uint32_t i) { return random_keyed(random_bits(model_random(scope)), i); }

static void histogram_free(gpointer histogram)
{
    histogram_clear(histogram);
    g_free(histogram);
}

Histogram *model_histogram(ModelScope *scope)
{
    return ipc_adopt(model_ipc(scope), g_new0(Histogram, 1), histogram_free);
}

void model_mean_ms(ModelScope *scope, const char *metric, const Histogram *times)
{
    model_ratio(scope, metric, (double)times->sum / SIM_MS, (double)times->count);
}

void model_quantile_ms(ModelScope *scope, const char *metric, const Histogram *times, double share)
{
    if (times->count) model_own(scope, metric, histogram_quantile(times, share) / SIM_MS);
}
