/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Makes one kind of a plug-in's protocol and its base, with the keys, metrics and declarations of both. */
#include "core/about.h"
#include "core/declared.h"
#include "core/error.h"
#include "core/memory.h"
#include "core/phrase.h"
#include "core/preset.h"
#include "protocol/extension/extension_private.h"
#include "protocol/measured.h"

static GSList *all_bases;                               /* list of Extensible */
static GSList *declared_extensions, *joined_extensions; /* lists of Extension; they grow only while plug-ins load */
G_LOCK_DEFINE_STATIC(versions);

void extensible_add(const Variant *kind, const Extensible *const *bases, size_t count)
{
    g_assert(count == 1 && kind->config_size <= BASE_BYTES_MOST);
    all_bases = g_slist_append(all_bases, (gpointer)*bases);
}

const Extensible *extensible_at(unsigned i)
{
    return g_slist_nth_data(all_bases, i);
}

void extension_declare(const Protocol *protocol, const char *base, const ExtensionRules *rules)
{
    Extension *extension = g_new(Extension, 1);
    *extension = (Extension){ .given = protocol, .own = *protocol, .rules = *rules, .base_name = base };
    declared_extensions = g_slist_prepend(declared_extensions, extension);
}

void extension_declare_checked(const Protocol *protocol, const char *base, const ExtensionRules *rules)
{
    extension_declare(protocol, base, rules);
    ((Extension *)declared_extensions->data)->checks_itself = true;
}

static const Extension *extension_named(const char *name)
{
    for (const GSList *item = joined_extensions; item; item = item->next) {
        const Extension *extension = item->data;
        if (g_strcmp0(extension->own.variant.name, name) == 0)
            return extension;
    }
    g_assert_not_reached();
}

/* ---- the configuration ---- */

static void check(void *data, const Keys *keys)
{
    JoinedData *config = data;
    const Extension *extension = config->extension = extension_named(keys_value(keys, "kind"));
    const Variant *base = &extension->base->protocol->variant, *own = &extension->own.variant;
    bool has_rules = extension->rules.forward || extension->rules.duplicate;
    G_STRUCT_MEMBER(bool, config, extension->base->has_rules) = has_rules;

    if (base->check)
        base->check(config, keys);
    if (has_rules && extension->base->check_rules)
        extension->base->check_rules(config, keys);
    if (own->check)
        own->check(config->own, keys);
}

static void clear(void *data)
{
    JoinedData *config = data;
    if (config->extension && config->extension->own.variant.clear)
        config->extension->own.variant.clear(config->own);
}

void extension_refuse_key(const Keys *keys, const char *key, const char *reason, const char *remedy)
{
    keys_fault(keys, key, "'%s' is not supported with the rules forward() and duplicate() of '%s', because %s; %s",
               keys_value(keys, key), keys_value(keys, "kind"), reason, remedy);
}

/* ---- questions about a kind ---- */

static const Extension *extension_of(const Variant *kind)
{
    return kind && kind->check == check ? extension_named(kind->name) : NULL;
}

const Variant *extension_base(const Variant *kind)
{
    const Extension *extension = extension_of(kind);
    return extension ? &extension->base->protocol->variant : kind;
}

const Variant *extension_acts_as(const Variant *kind)
{
    const Extension *extension = extension_of(kind);
    return extension && extension->is_empty ? extension_base(kind) : kind;
}

const Extensible *extensible_of(const Variant *kind)
{
    for (const GSList *item = all_bases; item; item = item->next)
        if (&((const Extensible *)item->data)->protocol->variant == extension_base(kind))
            return item->data;
    return NULL;
}

bool extension_needs_checks(const Variant *kind)
{
    const Extension *extension = extension_of(kind);
    return extension && !extension->checks_itself && !extension->is_empty;
}

bool extension_inherits_key(const Variant *kind, const char *key)
{
    return kind_is_extension(kind) && params_find(extension_base(kind)->params, key);
}

static bool is_base_metric(const Extensible *base, const char *name)
{
    return metric_in_table(base->counters, name) || metric_in_table(base->protocol->values, name);
}

bool extension_inherits_metric(const Variant *kind, const char *metric)
{
    return kind_is_extension(kind) && is_base_metric(extensible_of(kind), metric);
}

/* ---- what a plug-in must not have ---- */

static bool own_keys_check(const Variant *own, const Extensible *base, GError **error)
{
    for (const Param *key = own->params; key && key->type; key++) {
        if (key->name && params_find(base->protocol->variant.params, key->name))
            return error_set(error, SIM_ERROR_RANGE, "%s has the key '%s'; give yours another name", base->title,
                             key->name);
        if (key->offset >= own->config_size)
            return error_set(error, SIM_ERROR_RANGE, "its keys have no room; set .config_size = sizeof(Config)");
    }
    return true;
}

static bool own_check(const Extension *extension, GError **error)
{
    const Protocol *own = &extension->own;
    const Extensible *base = extension->base;
    if (own->publish)
        return error_set(error, SIM_ERROR_RANGE, "%s has publish(); remove yours, and use the rule forward()",
                         base->title);
    if (own->work || own->values)
        return error_set(error, SIM_ERROR_RANGE, "work() and `values` are not supported; remove them");
    if (extension->rules.pushes_anywhere && base->has_seen)
        return error_set(error, SIM_ERROR_RANGE, "%s sends only to neighbors; remove pushes_anywhere", base->title);

    for (const MetricName *counter = own->counters; counter && counter->name; counter++)
        if (is_base_metric(base, counter->name))
            return error_set(error, SIM_ERROR_RANGE, "%s has the metric '%s'; give your counter another name",
                             base->title, counter->name);

    const MessageKind *kind;
    for (unsigned i = 0; (kind = declared_message_kind(extension->given, i)); i++)
        if (message_kind_number(kind) < base->first_kind)
            return error_set(error, SIM_ERROR_RANGE,
                             "MESSAGE_KINDS: the kind %u of '%s' is reserved; number your kinds from EXTENSION_KINDS "
                             "(%d) on",
                             message_kind_number(kind), kind->name, EXTENSION_KINDS);
    return own_keys_check(&own->variant, base, error);
}

/* ---- the versions, which are never freed ---- */

/* Only the kind itself needs the declarations, and only while plug-ins load may they grow. */
static const MetricName *counters_join(const MetricName *base, const MetricName *own, bool with_declarations)
{
    uint32_t base_count = protocol_metrics_count(base), count = base_count + protocol_metrics_count(own);
    MetricName *names = g_new0(MetricName, count + 1);
    for (uint32_t i = 0; i < count; i++) {
        const MetricName *original = i < base_count ? &base[i] : &own[i - base_count];
        names[i] = *original;
        if (with_declarations)
            declared_copy(&names[i], original);
    }
    return names;
}

/* The registry tells versions apart by their bytes.  Each has its own table of counters, so no two are equal. */
static void version_add_own(Version *version, bool is_general)
{
    const size_t unit = _Alignof(max_align_t);
    const Protocol *base = version->base, *own = &version->extension->own;
    Protocol *joined = &version->joined;
    g_assert(base->shared_size <= BASE_BYTES_MOST);

    version->dispatch_offset = size_round_up(base->state_size, unit);
    version->own_offset = size_round_up(version->dispatch_offset + sizeof(Dispatch), unit);
    version->first_counter = protocol_metrics_count(base->counters);
    joined->state_size = size_round_up(version->own_offset + own->state_size, unit);
    joined->shared_size = sizeof(JoinedData) + own->shared_size;
    joined->counters = counters_join(base->counters, own->counters, is_general);
    joined->measures = own->measures;

    joined->fixed_overlay |= own->fixed_overlay;
    joined->detects |= own->detects;
    joined->routed = own->routed;
    joined->paths = own->paths;
    joined->clustered = own->clustered;
    joined->publishes = own->publishes;
    joined->one_thread = own->one_thread;
    joined->restores = own->restores;
    joined->forward = own->forward;

    joined->once &= !version->extension->rules.duplicate;
    joined->announcements = 0;
    joined->fetch = NULL;
    extension_set_events(version, is_general);
}

static Version *version_new(const Extension *extension, const Protocol *base)
{
    Version *version = g_new(Version, 1);
    *version = (Version){ .joined = *base, .base = base, .extension = extension };
    if (!extension->is_empty)
        version_add_own(version, base == extension->base->protocol);
    return version;
}

const Version *extension_version_for(const JoinedData *config)
{
    const Extension *extension = config->extension;
    const Protocol *named = extension->base->protocol, *base = named->work ? named->work(config) : NULL;
    if (!base)
        return NULL;

    GPtrArray *versions = extension->versions;
    guint at = 0;
    G_LOCK(versions);
    while (at < versions->len && ((const Version *)versions->pdata[at])->base != base)
        at++;
    if (at == versions->len)
        g_ptr_array_add(versions, version_new(extension, base));
    const Version *version = versions->pdata[at];
    G_UNLOCK(versions);
    return version;
}

/* An extension that overrides nothing runs as the base itself. */
static const Protocol *work(const void *data)
{
    const JoinedData *config = data;
    if (!config->extension)
        return NULL;

    const Version *version = extension_version_for(config);
    if (config->extension->is_empty)
        return version ? version->base : config->extension->base->protocol;
    return version ? &version->joined : NULL;
}

/* ---- the joined kind, which is never freed ---- */

static const Param *params_join(const Protocol *own, const Param *of_base)
{
    static const KeyFact may_differ = { "", KEY_MAY_DIFFER, NULL };
    g_autoptr(GPtrArray) originals = g_ptr_array_new();
    for (const Param *key = own->variant.params; key && key->type; key++)
        g_ptr_array_add(originals, (gpointer)key);

    guint own_count = originals->len;
    for (const Param *key = of_base; key->type; key++)
        g_ptr_array_add(originals, (gpointer)key);

    Param *params = g_new0(Param, originals->len + 1);
    for (guint i = 0; i < originals->len; i++) {
        params[i] = *(const Param *)originals->pdata[i];
        params[i].offset += i < own_count ? offsetof(JoinedData, own) : 0;
        declared_copy(&params[i], originals->pdata[i]);

        /* The joined kind has work(), which must not keep node sets from changing the plug-in's keys. */
        if (i < own_count && !own->prepare && !key_is(&params[i], KEY_MAY_NOT_DIFFER))
            declared_add(DECLARED_FACT, &params[i], &may_differ);
    }

    if (presets_of(of_base))
        presets_add(params, presets_of(of_base));
    return params;
}

/* The name and the summary are the user's text, so they must not use the syntax of phrases. */
static const char *phrase_make(const Variant *own, const Extensible *base)
{
    bool has_summary = own->summary && *own->summary;
    g_autofree char *summary = has_summary ? g_strdup_printf(DETAIL(" (%s)"), own->summary) : g_strdup("");
    char *phrase = g_strdup_printf("%s, changed by the plug-in \"%s\"%s", base->title, own->name, summary);
    g_strdelimit(phrase, ";|", ',');
    g_strdelimit(phrase, "{[", '(');
    return g_strdelimit(phrase, "}]", ')');
}

static bool keeps_trait(const Extension *extension, Trait trait)
{
    if (trait == TRAIT_LEARNS_NOTHING || trait == TRAIT_ANY_ARRIVAL_ORDER)
        return extension->is_empty;
    if (trait == TRAIT_KEEPS_TO_LINKS || trait == TRAIT_FOLLOWS_ARROWS)
        return !extension->rules.pushes_anywhere;
    return true;
}

static void declarations_join(const Variant *kind, const Extension *extension)
{
    const Extensible *base = extension->base;
    declared_add(DECLARED_PHRASE, kind, phrase_make(kind, base)); /* the first phrase counts */

    const void *row;
    for (DeclarationKind sort = 0; sort < DECLARED_SORTS; sort++)
        for (unsigned i = 0; (row = declared_row(sort, base->protocol, i)); i++)
            if (sort != DECLARED_TRAIT || keeps_trait(extension, ((const KindTrait *)row)->trait))
                declared_add(sort, kind, row);

    declared_copy(kind, base); /* the kinds of message that only a rule causes */
    declared_copy(kind, extension->given);
}

static bool overrides_nothing(const Extension *extension)
{
    const Protocol *own = &extension->own;
    const ExtensionRules *rules = &extension->rules;
    bool has_rules = rules->forward || rules->duplicate || rules->pushes_anywhere;
    bool has_events = own->prepare || own->start || own->receive || own->timer || own->neighbor_up ||
                      own->neighbor_down || own->stop || own->at_end;
    return !has_rules && !has_events && !protocol_metrics_count(own->counters) && !own->measures;
}

static Extension *extension_find(const Variant *given)
{
    for (const GSList *item = declared_extensions; item; item = item->next) {
        Extension *extension = item->data;
        if (&extension->given->variant == given)
            return extension;
    }
    return NULL;
}

static const Extensible *base_named(const char *name)
{
    for (const GSList *item = all_bases; item; item = item->next)
        if (g_strcmp0(((const Extensible *)item->data)->protocol->variant.name, name) == 0)
            return item->data;
    return NULL;
}

const Variant *extension_join(const Variant *given, GError **error)
{
    Extension *extension = extension_find(given);
    if (!extension || !given->name)
        return given;

    const Extensible *base = extension->base = base_named(extension->base_name);
    if (!base) {
        error_set(error, SIM_ERROR_UNKNOWN,
                  "the protocol '%s' extends an unknown base; use flood, gossip, tree, plumtree or gossipsub",
                  given->name);
        return NULL;
    }
    if (!own_check(extension, error)) {
        g_prefix_error(error, "the protocol '%s' extends %s: ", given->name, base->title);
        return NULL;
    }

    extension->is_empty = overrides_nothing(extension);
    extension->versions = g_ptr_array_new();
    Version *general = version_new(extension, base->protocol);
    general->joined.work = work;
    extension->general = general;
    joined_extensions = g_slist_append(joined_extensions, extension);

    Variant *kind = &general->joined.variant;
    *kind = *given;
    kind->params = params_join(&extension->own, base->protocol->variant.params);
    kind->config_size = sizeof(JoinedData) + given->config_size;
    kind->check = check;
    kind->clear = clear;
    declarations_join(kind, extension);
    return kind;
}
