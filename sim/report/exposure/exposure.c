/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/exposure/exposure.h"

#include <string.h>

#include "report/exposure/chance.h"
#include "report/exposure/limits.h"
#include "report/exposure/drawn_values.h"

/* Returns the total of `base` for the same workload, group or set as `metric`, or else for the whole run. */
static SampleSums total_of_part(const RunSet *runs, const char *base, const char *metric)
{
    SampleSums of_part = runs_total(runs, measure_of_same_part(base, metric));
    return of_part.count ? of_part : runs_total(runs, base);
}

/* ---- lasting damage ---- */

/* True if one draw at the start of a run can harm a receiver until its end. */
static bool can_last(const RunSet *runs, unsigned chance)
{
    if (chance & CHANCE_DECIDES || (chance & CHANCE_VICTIMS && !(chance & CHANCE_REPAIR)))
        return true;

    bool keeps_changing_paths = chance & CHANCE_CHURN && runs_send_control(runs);
    if (chance & CHANCE_HAZARD && chance & (CHANCE_PATHS | CHANCE_LAYOUT | CHANCE_REPAIR))
        return !keeps_changing_paths;
    return chance & CHANCE_FAILURE && chance & CHANCE_LAYOUT && !(chance & CHANCE_CHURN);
}

static bool is_sampled(const RunSet *runs, unsigned chance)
{
    bool few_were_hit = chance & CHANCE_FAILURE && runs->harmed < MIN(runs->count, FEWEST_EVENTS);
    return !few_were_hit && !can_last(runs, chance);
}

static bool loses_all(const Ini *setting)
{
    FOR_SECTIONS (section, setting->sections)
        if (is_section(section, "link") && section_entry(section, "loss"))
            return false;
    return value_constant(settings_value(setting, "network", "loss")) == 1;
}

/* ---- a source that is cut off ---- */

/* True for a generated, static mesh in which no node has a special place. */
static bool is_uniform_mesh(const Ini *setting)
{
    const Variant *kind = setting_overlay(setting);
    if (!is_built_in(kind) || kind_trait_row(kind, TRAIT_NO_CHOICE_OF_TREE))
        return false;

    const Overlay *overlay = (const Overlay *)kind;
    bool favors_first_node = kind_always_has(kind, TRAIT_GROWS_BY_NUMBER) && !has_random_ties(setting);
    return !overlay->live && !overlay->from_file && !overlay->from_mesh && !favors_first_node;
}

/* True if the section lets a receiver miss a publication for a reason that does not threaten a whole run's source. */
static bool has_other_misses(const RunSet *runs, const Section *section)
{
    unsigned chance = chance_of_section(runs, section);
    if (is_section(section, "failure")) {
        bool is_scattered = kind_always_has(written_kind(section), TRAIT_STOPS_VICTIMS) && chance != CHANCE_FAILURE;
        return chance != CHANCE_NONE && !is_scattered;
    }
    if (is_section(section, "workload"))
        return !isfinite(value_constant(written_or_default(section, "source"))) &&
               !has_value(section, "source", "random(1)");
    if (is_section(section, "overlay"))
        return chance_of_keys(runs, section) & CHANCE_HAZARD;
    return chance & CHANCE_HAZARD;
}

/* True if a receiver is missed only when chance cuts it off, and the same can happen to the source. */
static bool source_shares_risk(const RunSet *runs, Forwarding forwarding)
{
    const Ini *setting = runs->setting;
    const Variant *protocol = written_kind(settings_section(setting, "protocol"));
    bool finds_any_path = is_built_in(protocol) && follows_overlay(protocol) &&
                          kind_always_has(protocol, TRAIT_KEEPS_TO_LINKS) && forwarding == FORWARDING_CERTAIN;
    if (!finds_any_path || !is_uniform_mesh(setting))
        return false;

    for (guint i = 0; i < setting->sections->len; i++)
        if (has_other_misses(runs, setting->sections->pdata[i]))
            return false;
    return true;
}

/* Returns the deliveries missed per run, without those that a receiver's own crash has cost. */
static double missed_while_up(const RunSet *runs)
{
    double due = runs_total(runs, runs->counts_late ? "first_copies" : "deliveries").mean /
                 runs_total(runs, runs->counts_late ? "arrival_ratio" : "delivery_ratio").mean;
    double late = runs->counts_late ? runs_total(runs, "late_ratio").mean : 0;
    double missed = due * (1 - runs_total(runs, "delivery_ratio_stayed").mean - late);
    return isfinite(missed) ? fmax(missed, 0) : 0;
}

/* ---- what a far limit has changed in the stored tables ---- */

/* True if the section loses copies, which chance may spare a whole run. */
static bool loses_copies(const RunSet *runs, const Section *section)
{
    return (is_section(section, "network") || is_section(section, "link")) && written_value(section, "loss") &&
           value_constant(written_value(section, "loss")) != 0 &&
           !has_value(settings_section(runs->setting, "protocol"), "over", "connection");
}

/* True if a failure can cost a source its publications, other than by a delay. */
static bool may_silence_source(const Section *section)
{
    const Variant *kind = written_kind(section);
    return is_section(section, "failure") && !kind_always_has(kind, TRAIT_DELAYS) &&
           !kind_always_has(kind, TRAIT_STOPS_VICTIMS) && !kind_always_has(kind, TRAIT_OWN_SESSIONS);
}

/* A run records the risks of any deadline, and of any drawn failure.  This leaves out those that can cost nothing. */
static Risks risks_of_runs(const RunSet *runs, const GArray *rows, unsigned chance)
{
    bool has_deadline = settings_value(runs->setting, "scenario", "deadline") != NULL;
    bool is_near = has_deadline && !deadline_is_far(runs);
    bool keeps_spared = is_near || chance & CHANCE_CHURN;
    bool keeps_source = is_near || !has_deadline;
    FOR_SECTIONS (section, runs->setting->sections) {
        bool may_cut_off = is_section(section, "failure") && (!section_only_delays(section) || chance & CHANCE_EXTENT);
        keeps_spared |= loses_copies(runs, section) || (may_cut_off && chance & CHANCE_TARGETS);
        keeps_source |= may_silence_source(section);
    }

    Risks risks = { 0 };
    for (guint i = 0; rows && i < rows->len; i++) {
        RiskRow row = g_array_index(rows, RiskRow, i);
        bool keeps_paths = row.tries > 0 || keeps_spared;
        row.behind = keeps_paths ? row.behind : NAN;
        row.source_loss = keeps_source ? row.source_loss : NAN;
        if (keeps_paths || !isnan(row.source_loss))
            risks_add(&risks, &row);
    }
    return risks;
}

/* True if the section gives one of these keys another value than its default. */
static bool changes_any(const Section *section, const char *const *keys)
{
    for (const char *const *key = keys; *key; key++) {
        const Param *param = section_param(section, *key);
        if (param && written_value(section, *key) && !value_is_default(param, written_value(section, *key)))
            return true;
    }
    return false;
}

/* True if the protocol only forwards datagrams, and keeps no state that the order of arrivals could change. */
static bool only_forwards(const RunSet *runs, const Section *protocol)
{
    static const char *const stateful_keys[] = { "forget-after", "join", "over", "prune", "recover", "repair", NULL };
    return !changes_any(protocol, stateful_keys) && kind_trait_row(written_kind(protocol), TRAIT_ANY_ARRIVAL_ORDER) &&
           !runs_send_control(runs);
}

/* In a mesh, the order of arrivals decides which duplicates are sent.  They matter after a delay or a short outage. */
static bool duplicates_may_matter(const RunSet *runs, const Section *failure)
{
    double round_trip = 2 * runs_total(runs, "latency_max_ms").max * SIM_MS;
    bool is_short = value_constant(written_value(failure, "recover-after")) <= round_trip;
    return !overlay_is_one_tree(runs->setting) && (is_short || kind_always_has(written_kind(failure), TRAIT_DELAYS));
}

/* True if the order of simultaneous messages can matter in a queue, even if each node hears only one neighbor. */
static bool mixes_messages(const Section *section)
{
    static const char *const keys[] = {
        "processing", "send-processing", "site-download", "site-upload", "via-root", NULL,
    };
    return changes_any(section, keys) || g_strcmp0(written_value(section, "sharing"), "equal") == 0;
}

/* With one source in one tree, each queue holds the copies of a single sender. */
static bool queues_keep_order(const Ini *setting)
{
    const char *source = NULL;
    FOR_SECTIONS (section, setting->sections) {
        if (section->type && mixes_messages(section))
            return false;
        if (!is_section(section, "workload"))
            continue;

        if (source && !has_value(section, "source", source))
            return false;
        source = written_or_default(section, "source");
    }
    return isfinite(value_constant(source)) && overlay_is_one_tree(setting);
}

static bool may_depend_on_seed(const RunSet *runs, const Section *section)
{
    unsigned chance = chance_of_section(runs, section) & ~(unsigned)(CHANCE_IGNORED | CHANCE_SET);
    if (is_section(section, "protocol"))
        return chance & ~(unsigned)CHANCE_PATHS || !only_forwards(runs, section);
    if (is_section(section, "failure"))
        return chance != CHANCE_NONE && (chance != CHANCE_FAILURE || duplicates_may_matter(runs, section));
    return chance != CHANCE_NONE || (has_queues(runs, section) && !queues_keep_order(runs->setting));
}

/* With a limit, a run does not call itself deterministic (world/observe/measure/determinism.c); before 1.7.0, nor with
 * an unused random node set.  True if nothing else stands against it. */
static bool is_deterministic_otherwise(const RunSet *runs)
{
    const Ini *setting = runs->setting;
    const char *latency = settings_value(setting, "network", "latency");
    if (!settings_section(setting, "protocol") || !latency ||
        !(isfinite(value_constant(latency)) || value_is_looked_up(latency)))
        return false;

    for (guint i = 0; i < setting->sections->len; i++)
        if (may_depend_on_seed(runs, setting->sections->pdata[i]))
            return false;
    return true;
}

/* ---- the exposure ---- */

/* True if copies travel over several paths, so that they overtake a slow node. */
static bool takes_fastest_path(const Ini *setting)
{
    const Variant *protocol = written_kind(settings_section(setting, "protocol"));
    if (!follows_overlay(protocol) || overlay_is_one_tree(setting))
        return false;

    /* A protocol that needs a tree uses only one path of a mesh, but all trees that the overlay gives. */
    return kind_always_has(protocol, TRAIT_KEEPS_TO_LINKS) ||
           (kind_always_has(setting_overlay(setting), TRAIT_NO_CHOICE_OF_TREE) &&
            !has_extra_links(settings_section(setting, "overlay")));
}

/* True if calls or messages go straight to their receivers, and no latency that chance may draw makes them all late.
 * Where a loss or a failure explains the slowest calls, the median shows the latency. */
static bool any_path_serves(const RunSet *runs, unsigned chance)
{
    bool tail_is_damage = chance & (CHANCE_LOSS | CHANCE_FAILURE);
    return !(chance & CHANCE_RELAYS) && (timeouts_are_far(runs) || (tail_is_damage && servers_are_idle(runs)));
}

Exposure exposure_of_runs(const RunSet *runs, const GArray *risks)
{
    unsigned chance = chance_of_setting(runs);
    const Variant *overlay = setting_overlay(runs->setting);
    Forwarding forwarding = forwarding_of_setting(runs->setting, overlay);

    bool has_failures = chance & CHANCE_FAILURE;
    bool has_hazard = has_failures || chance & CHANCE_HAZARD;
    bool draws_paths = chance & (CHANCE_PATHS | CHANCE_LAYOUT | CHANCE_REPAIR | CHANCE_JITTER);
    bool decides = chance & (CHANCE_DECIDES | CHANCE_STATE | CHANCE_CHURN | CHANCE_VICTIMS);
    bool may_cut_off = decides || chance & (CHANCE_LAYOUT | CHANCE_HAZARD);

    /* A failure of named nodes is a risk only if chance decides which links of a site it hits. */
    Risks of_runs = risks_of_runs(runs, risks, chance);
    bool is_by_site = has_value(settings_section(runs->setting, "overlay"), "by-site", "yes");
    bool may_lose_site = is_by_site && has_failures && of_runs.runs > 0;
    return (Exposure){
        .risks = of_runs,
        .cut_off_deliveries = source_shares_risk(runs, forwarding) ? missed_while_up(runs) : 0,
        .forwarding = forwarding,
        .has_failures = has_failures,
        .has_fixed_failures = has_failures && !may_cut_off,
        .has_random_damage = chance & CHANCE_DAMAGE || may_lose_site,
        .has_random_set = chance & CHANCE_SET,
        .repairs = chance & CHANCE_REPAIR,
        .draw_decides_run = decides || (draws_paths && has_hazard && !any_path_serves(runs, chance)),
        .may_hit_relay =
            chance & CHANCE_TARGETS || (may_lose_site && of_runs.behind >= 1) ||
            (has_failures && chance & CHANCE_RELAYS && (decides || draws_paths || chance & CHANCE_PER_ITEM)),
        .may_delay_many = chance & CHANCE_EXTENT || (chance & CHANCE_DELAYS && !takes_fastest_path(runs->setting)),
        .may_lack_move = chance & CHANCE_MOVES,
        .is_sampled = is_sampled(runs, chance),
        .may_have_bottleneck = !kind_always_has(overlay, TRAIT_ONE_COMPONENT),
        .loses_all = loses_all(runs->setting),
        .is_deterministic = runs->is_deterministic || (chance & CHANCE_IGNORED && is_deterministic_otherwise(runs)),
    };
}

static bool draws_members(const RunSet *runs)
{
    FOR_SECTIONS (section, runs->setting->sections)
        if (is_section(section, "nodes") && chance_of_keys(runs, section) & CHANCE_DECIDES)
            return true;
    return false;
}

Exposure exposure_of_metric(Exposure exposure, const RunSet *runs, const char *metric)
{
    double deliveries = total_of_part(runs, "delivery_ratio", metric).denominator;
    exposure.receivers = deliveries / fmax(total_of_part(runs, "publications", metric).value, 1);

    /* For the metrics of a random set, the draw of its members decides the whole run. */
    if (exposure.has_random_set && strstr(metric, "[nodes.")) {
        exposure.draw_decides_run = true;
        exposure.has_fixed_failures = false;
        exposure.is_sampled = false;
        exposure.is_deterministic = runs->is_deterministic && !draws_members(runs);
    }
    return exposure;
}
