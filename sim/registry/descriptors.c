/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "registry/descriptors.h"

#include <string.h>

#include "core/declared.h"
#include "core/error.h"
#include "core/preset.h"
#include "protocol/fail.h"
#include "registry.h"
#include "registry/plugins.h"

typedef enum {
    OF_NETWORK,
    OF_OVERLAY,
    OF_PROTOCOL,
    OF_WORKLOAD,
    OF_FAILURE,
    OF_METRIC,
} DescriptorType;

static const size_t sizes[] = { sizeof(Network),  sizeof(Overlay), sizeof(Protocol),
                                sizeof(Workload), sizeof(Failure), sizeof(Metric) };

typedef struct Adopted {
    union {
        Variant variant;
        Network network;
        Overlay overlay;
        Protocol protocol;
        Workload workload;
        Failure failure;
        Metric metric;
    } copy;
    LiveOverlay live; /* the copy of Overlay.live */
    Protocol *chosen; /* for a result of work(): what the plug-in gave, to recognize it again; else NULL */
    struct Adopted *next;
} Adopted;

static Adopted *adopted;
G_LOCK_DEFINE_STATIC(adopted);

/* Returns a table in which no text is NULL. */
static const MetricName *names_completed(const MetricName *names)
{
    size_t count = 0;
    bool complete = true;
    for (; names && names[count].name; count++)
        complete = complete && names[count].unit && names[count].label && names[count].help;
    if (complete)
        return names;

    MetricName *copy = g_new0(MetricName, count + 1);
    for (size_t i = 0; i < count; i++) {
        copy[i] = names[i];
        if (!copy[i].unit)
            copy[i].unit = "1";
        if (!copy[i].help)
            copy[i].help = copy[i].label ? copy[i].label : "a metric of a plug-in";
        if (!copy[i].label)
            copy[i].label = copy[i].name;
    }
    return copy;
}

/* Returns a table in which every key has a help text. */
static const Param *params_completed(const Param *params)
{
    size_t count = 0;
    bool complete = true;
    for (; params && params[count].type; count++)
        complete = complete && params[count].help;
    if (complete)
        return params;

    Param *copy = g_memdup2(params, (count + 1) * sizeof *params);
    for (size_t i = 0; i < count; i++)
        if (!copy[i].help)
            copy[i].help = "a key of a plug-in";
    if (presets_of(params))
        presets_add(copy, presets_of(params));
    return copy;
}

static double no_control(const void *config, double nodes, double seconds)
{
    return 0;
}

static void no_timer(Node *self, uint32_t tag)
{
    node_fail(self, "a timer has expired, but the plug-in has no function timer(); add it");
}

/* Stores a copy of the draft, with defaults for its missing members.  The caller holds the lock. */
static Adopted *store_with_defaults(const Adopted *draft, DescriptorType shape)
{
    Adopted *kept = g_memdup2(draft, sizeof *draft);
    Variant *variant = &kept->copy.variant;
    if (!variant->summary || !*variant->summary)
        variant->summary = "from a plug-in";
    variant->params = params_completed(variant->params);

    if (shape == OF_OVERLAY && kept->copy.overlay.live)
        kept->copy.overlay.live = &kept->live;
    if (!kept->live.control)
        kept->live.control = no_control;
    if (!kept->live.timer)
        kept->live.timer = no_timer;
    kept->live.counters = names_completed(kept->live.counters);

    if (shape == OF_METRIC)
        kept->copy.metric.names = names_completed(kept->copy.metric.names);
    if (shape == OF_PROTOCOL) {
        if (!kept->copy.protocol.timer)
            kept->copy.protocol.timer = no_timer;
        kept->copy.protocol.counters = names_completed(kept->copy.protocol.counters);
        kept->copy.protocol.values = names_completed(kept->copy.protocol.values);
    }

    kept->next = adopted;
    adopted = kept;
    return kept;
}

/* The bytes that a value of this type needs in a configuration; 0 for an unknown type. */
static size_t value_size(ParamType type)
{
    switch (type) {
    case PARAM_COUNT:
        return sizeof(uint32_t);
    case PARAM_WHOLE:
    case PARAM_SIZE:
    case PARAM_DURATION:
        return sizeof(uint64_t);
    case PARAM_NUMBER:
    case PARAM_SHARE:
    case PARAM_RATE:
        return sizeof(double);
    case PARAM_BOOL:
        return sizeof(bool);
    case PARAM_TEXT:
    case PARAM_FILE:
        return sizeof(char *);
    case PARAM_CHOICE:
        return sizeof(int);
    case PARAM_NODES:
    case PARAM_MEMBERS:
        return sizeof(Nodes);
    case PARAM_LOSS:
        return sizeof(Loss);
    case PARAM_AMOUNT:
        return sizeof(Amount);
    case PARAM_DURATION_LAW:
    case PARAM_SIZE_LAW:
    case PARAM_BANDWIDTH_LAW:
        return sizeof(Distribution);
    case PARAM_END_TYPE:
        break;
    }
    return 0;
}

static bool default_check(const Variant *variant, const Param *param, GError **error)
{
    if (!param->fallback || param->type == PARAM_FILE)
        return true;
    if (g_strv_contains((const char *const[]){ "", "off", "unlimited", NULL }, param->fallback))
        return true;

    g_autofree void *config = g_malloc0(variant->config_size);
    bool valid = param_read(param, param->fallback, ".", config, error);
    params_clear((const Param[]){ *param, PARAM_END }, config);
    if (!valid)
        g_prefix_error(error, "has a wrong default for the key '%s': ", param->name);
    return valid;
}

/* A field that is too small lets its key overwrite the next one. */
static bool overlap_check(const Variant *variant, const Param *key, GError **error)
{
    size_t size = value_size(key->type);
    for (const Param *next = variant->params; next->type; next++)
        if (next->offset > key->offset && next->offset < key->offset + size)
            return error_set(error, SIM_ERROR_RANGE,
                             "has the keys '%s' and '%s', which overwrite each other; give the field of '%s' the C "
                             "type of its key, with %zu bytes (core/param.h)",
                             key->name, next->name, key->name, size);
    return true;
}

static bool params_check(const Variant *variant, GError **error)
{
    for (const Param *p = variant->params; p && p->type; p++) {
        size_t size = value_size(p->type);
        if (!p->name || !*p->name || !size)
            return error_set(error, SIM_ERROR_RANGE, "has a key without a name or type; end `params` with PARAM_END");
        if (size > variant->config_size || p->offset > variant->config_size - size)
            return error_set(error, SIM_ERROR_RANGE,
                             "has no room for the key '%s'; set .config_size = sizeof(Config), "
                             "and give the field the C type of the key (core/param.h)",
                             p->name);
        if (p->type == PARAM_CHOICE && !p->choices)
            return error_set(error, SIM_ERROR_RANGE, "has no `choices` for the key '%s'", p->name);
        if (!overlap_check(variant, p, error) || !default_check(variant, p, error))
            return false;
    }
    return true;
}

const char *descriptor_protocol_lacks(const Protocol *protocol)
{
    if (!protocol->publish)
        return "has no publish()";
    if (!protocol->receive)
        return "has no receive()";
    if (protocol->values && protocol->values->name && !protocol->value)
        return "has `values` but no value()";
    return NULL;
}

static const char *network_lacks(const Network *network)
{
    if (!network->latency)
        return "has no latency()";
    if (network->path && !network->links)
        return "has path() but no links()";
    if (network->path && !network->degree)
        return "has path() but no degree()";
    if (network->path && !network->places)
        return "has path() but no places()";
    return NULL;
}

static const char *overlay_lacks(const Overlay *overlay, const LiveOverlay *live)
{
    if (!overlay->live)
        return overlay->build || overlay->parent ? NULL : "has no build(), parent() or `live`";
    if (!live->start)
        return "has no start() in `live`";
    if (!live->receive)
        return "has no receive() in `live`";
    return NULL;
}

static const char *missing_member(const Adopted *draft, DescriptorType shape)
{
    switch (shape) {
    case OF_NETWORK:
        return network_lacks(&draft->copy.network);
    case OF_OVERLAY:
        return overlay_lacks(&draft->copy.overlay, &draft->live);
    /* With work(), the configuration decides which functions are used; the scenario checks those. */
    case OF_PROTOCOL:
        return draft->copy.protocol.work ? NULL : descriptor_protocol_lacks(&draft->copy.protocol);
    case OF_WORKLOAD:
        return draft->copy.workload.plan ? NULL : "has no plan()";
    case OF_FAILURE:
        return draft->copy.failure.plan ? NULL : "has no plan()";
    default:
        return draft->copy.metric.names ? NULL : "has no `names`";
    }
}

static void copy_metric_declarations(const MetricName *copy, const MetricName *given)
{
    for (size_t i = 0; given && given[i].name; i++)
        declared_copy(&copy[i], &given[i]);
}

/* Declarations belong to addresses, and store_with_defaults() may have copied the kind and its tables. */
static void copy_declarations(const Adopted *kept, const Adopted *draft, const Variant *given, DescriptorType shape)
{
    declared_copy(&kept->copy.variant, given);
    for (size_t i = 0; given->params && given->params[i].type; i++)
        declared_copy(&kept->copy.variant.params[i], &given->params[i]);

    if (shape == OF_METRIC)
        copy_metric_declarations(kept->copy.metric.names, draft->copy.metric.names);
    if (shape != OF_PROTOCOL)
        return;
    copy_metric_declarations(kept->copy.protocol.counters, draft->copy.protocol.counters);
    copy_metric_declarations(kept->copy.protocol.values, draft->copy.protocol.values);
}

const Variant *descriptor_adopt(const char *section, const Variant *given, GError **error)
{
    DescriptorType shape = (DescriptorType)(category_of(section) - categories); /* both have the same order */
    Adopted draft;
    memset(&draft, 0, sizeof draft);
    memcpy(&draft.copy, given, sizes[shape]);
    if (shape == OF_OVERLAY && draft.copy.overlay.live)
        draft.live = *draft.copy.overlay.live;

    if (!given->name || !*given->name) {
        error_set(error, SIM_ERROR_RANGE, "a %s has no name", section);
        return NULL;
    }
    const char *missing = missing_member(&draft, shape);
    if (missing)
        error_set(error, SIM_ERROR_RANGE, "%s; see %s/%s.h", missing, section, section);
    if (missing || !params_check(given, error)) {
        g_prefix_error(error, "the %s '%s' ", section, given->name);
        return NULL;
    }

    G_LOCK(adopted);
    const Adopted *kept = store_with_defaults(&draft, shape);
    copy_declarations(kept, &draft, given, shape);
    G_UNLOCK(adopted);
    return &kept->copy.variant;
}

bool registry_is_added(const Variant *variant)
{
    G_LOCK(adopted);
    const Adopted *entry = adopted;
    while (entry && &entry->copy.variant != variant)
        entry = entry->next;
    G_UNLOCK(adopted);
    return entry != NULL;
}

const Protocol *descriptor_work(const Protocol *named, const void *config)
{
    const Protocol *given = named->work ? named->work(config) : NULL;
    if (!given)
        return named;
    if (!registry_has_own_code(&named->variant))
        return given;

    Adopted draft;
    memset(&draft, 0, sizeof draft);
    memcpy(&draft.copy, given, sizeof *given);

    /* Compare the bytes and not the address: work() may fill one static struct for each configuration in turn. */
    G_LOCK(adopted);
    Adopted *entry = adopted;
    while (entry && !(entry->chosen && memcmp((void *)entry->chosen, (void *)&draft.copy, sizeof(Protocol)) == 0))
        entry = entry->next;
    if (!entry) {
        entry = store_with_defaults(&draft, OF_PROTOCOL);
        entry->chosen = g_memdup2(&draft.copy, sizeof(Protocol));
    }
    G_UNLOCK(adopted);
    return &entry->copy.protocol;
}
