/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether the random choices of a protocol can stop a publication beside its source (docs/details/statistics.md). */
#include <math.h>

#include "protocol/extensible.h"
#include "report/exposure/chance.h"
#include "report/exposure/drawn_values.h"
#include "report/exposure/written.h"

/* The nodes that share their values of the protocol's keys. */
typedef struct {
    const Variant *kind;
    const Section *protocol;
    const Section *set; /* a section [nodes]; NULL: the nodes outside all sets */
    bool has_sites;
    bool is_complete;   /* all nodes are neighbors */
    bool may_be_narrow; /* the overlay is a tree or a file, so a single neighbor can be the source's only way out */
} Relays;

/* Returns NULL if the protocol lacks the key. */
static const char *value_of(const Relays *relays, const char *key)
{
    const Param *param = params_find(relays->kind->params, key);
    if (!param)
        return NULL;

    g_autofree char *path = g_strconcat("protocol.", key, NULL);
    return written_value_or(relays->set, path, written_value_or(relays->protocol, key, param->fallback));
}

static bool has_choice(const Relays *relays, const char *key, const char *choice)
{
    const char *text = value_of(relays, key);
    return text && g_ascii_strcasecmp(text, choice) == 0;
}

static Forwarding forwarding_of_flood(const Relays *relays)
{
    double probability = value_constant(value_of(relays, "forward-probability"));
    if (!(probability > 0 && probability < 1))
        return FORWARDING_CERTAIN;
    return relays->may_be_narrow ? FORWARDING_TO_FEW : FORWARDING_BY_CHANCE;
}

/* True if so many copies within a site can all stay there, because the nodes prefer their own site. */
static bool may_stay_at_site(const Relays *relays, double copies)
{
    double other_sites = value_constant(value_of(relays, "other-sites"));
    return relays->has_sites && !isnan(other_sites) && pow(1 - other_sites, copies) > RARELY_STOPPED;
}

static Forwarding forwarding_of_gossip(const Relays *relays)
{
    bool repeats = has_choice(relays, "infect", "forever");
    double rounds = repeats ? value_constant(value_of(relays, "rounds")) : 1;
    if (!has_choice(relays, "mode", "push") || !isfinite(rounds))
        return FORWARDING_CERTAIN;

    /* Unless the receivers are distinct, one copy may go to the same neighbor as another. */
    bool is_distinct = true;
    (void)parse_bool(value_of(relays, "distinct"), &is_distinct, NULL);
    double fanout = floor(value_constant(value_of(relays, "fanout")));
    double copies = fanout * rounds - (!is_distinct || rounds > 1);

    /* A site with fewer nodes than these has to contact other sites. */
    double senders_at_site = is_distinct ? fanout + 1 : 2;
    if (may_stay_at_site(relays, senders_at_site * fanout * rounds))
        return FORWARDING_TO_FEW;

    /* With two copies, three nodes can send only to each other, which is likely enough if they have few neighbors. */
    return copies < (relays->is_complete ? 2 : 3) ? FORWARDING_TO_FEW : FORWARDING_TO_SOME;
}

static Forwarding forwarding_of_rumour(const Relays *relays)
{
    bool may_stop_at_once = has_choice(relays, "stop", "coin") || value_constant(value_of(relays, "k")) < 2;
    return may_stop_at_once ? FORWARDING_TO_FEW : FORWARDING_TO_SOME;
}

static Forwarding forwarding_of(const Relays *relays)
{
    if (g_str_equal(relays->kind->name, "flood"))
        return forwarding_of_flood(relays);
    if (g_str_equal(relays->kind->name, "gossip"))
        return forwarding_of_gossip(relays);
    if (g_str_equal(relays->kind->name, "rumour"))
        return forwarding_of_rumour(relays);
    return FORWARDING_CERTAIN;
}

Forwarding forwarding_of_setting(const Ini *setting, const Variant *overlay)
{
    const Section *protocol = settings_section(setting, "protocol");
    bool is_file = overlay && ((const Overlay *)overlay)->from_file;
    bool is_by_site = false;
    (void)parse_bool(written_or_default(settings_section(setting, "overlay"), "by-site"), &is_by_site, NULL);

    Relays relays = { .kind = extension_base(written_kind(protocol)),
                      .protocol = protocol,
                      .has_sites = written_value(settings_section(setting, "network"), "sites") != NULL,
                      .is_complete = kind_trait_row(overlay, TRAIT_ALL_LINKED) && !is_by_site,
                      .may_be_narrow = is_file || kind_always_has(overlay, TRAIT_NO_CHOICE_OF_TREE) };
    if (!is_built_in(relays.kind))
        return FORWARDING_CERTAIN;

    Forwarding worst = forwarding_of(&relays);
    for (guint i = 0; i < setting->sections->len; i++) {
        relays.set = setting->sections->pdata[i];
        Forwarding own = section_borrows(relays.set->type) ? forwarding_of(&relays) : FORWARDING_CERTAIN;
        worst = MAX(worst, own);
    }
    return worst;
}
