/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `verify`: runs a scenario in the simulator and on sockets, and shows both results side by side. */
#include <string.h>
#include <unistd.h>

#include "cli/plugin.h"
#include "cli/print.h"
#include "cli/simulate.h"
#include "core/duration.h"
#include "core/error_pass.h"
#include "core/line_map.h"
#include "core/strv.h"
#include "experiment/settings.h"
#include "experiment/version.h"
#include "experiment/workers/budget.h"
#include "report/format/table.h"
#include "report/verification.h"
#include "scenario/defaults/defaults.h"
#include "scenario/ini.h"
#include "world/real/remote.h"
#include "world/world.h"

#define MEASURED "-measured"
#define USUAL_RUNS "scenario.replications=5"

static char **sets, *replications, *directory, *address;
static gboolean fresh, update;
static PrintOrder order;

static const GOptionEntry options[] = {
    SET_OPTION(sets),
    { "replications", 0, 0, G_OPTION_ARG_STRING, &replications, "number of runs of each variant (default: 5)", "N" },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &directory,
      "directory for the results (default: results/<scenario>-verify)", "DIR" },
    PRINT_OPTIONS(order),
    FRESH_OPTION(fresh),
    UPDATE_OPTION(update),
    { "listen", 0, 0, G_OPTION_ARG_STRING, &address,
      "run the nodes on other machines, where `banyan agent` connects to this address", "ADDRESS:PORT[/KEY]" },
    FORCE_OPTION,
    PLUGIN_OPTION,
    { 0 }
};

static void line_comment_out(GString *text, int line)
{
    gsize at = 0;
    for (; line > 1 && at < text->len; at++)
        line -= text->str[at] == '\n';
    g_string_insert(text, (gssize)at, "# ");
}

/* Returns the text of the scenario with each variant in the simulator, and a copy of it on sockets.  Changes nothing if
 * a variant already sets `run-on`. */
static char *with_measured_variants(const char *bytes, gsize length, const char *path)
{
    GString *added = g_string_new("\n");
    Faults *faults = faults_new(path);
    g_autoptr(Ini) text = ini_parse(bytes, length, faults);
    bool any = false, own = false;
    const Entry *run_on = text ? ini_entry(text, "scenario", NULL, "run-on") : NULL;
    for (guint i = 0; text && i < text->sections->len; i++) {
        const Section *section = text->sections->pdata[i];
        if (strcmp(section->kind, "variant") != 0 || !section->name) continue;
        any = true;
        own |= section_entry(section, "scenario.run-on") != NULL;
        g_string_append_printf(added, "[variant %s" MEASURED "]\nscenario.run-on = sockets\n", section->name);
        FOR_ITEMS (const Entry, entry, section->entries)
            g_string_append_printf(added, "%s = %s\n", entry->key, entry->value);
    }
    if (!any) g_string_assign(added, "\n[variant simulated]\n[variant measured]\nscenario.run-on = sockets\n");
    faults_free(faults);                        /* ignore errors here: plan_parse() reports them */
    if (own) g_string_truncate(added, 0);
    g_string_prepend_len(added, bytes, (gssize)length);
    if (!own && run_on && strcmp(run_on->value, "sockets") == 0) line_comment_out(added, run_on->line);
    return g_string_free(added, FALSE);
}

static void override_add(char ***overrides, const char *setting)
{
    guint count = g_strv_length(*overrides);
    *overrides = g_renew(char *, *overrides, count + 2);
    (*overrides)[count] = g_strdup(setting);
    (*overrides)[count + 1] = NULL;
}

/* Errors in the added variants cite lines that the file does not have.  This looks for them in the file itself, and
 * replaces *error if it finds any. */
static void errors_relocate(const char *path, char *const *overrides, GError **error)
{
    g_auto(GStrv) on_sockets = g_strdupv((char **)overrides);
    override_add(&on_sockets, "scenario.run-on=sockets");

    GError *located = NULL;
    plan_free(plan_read(path, (const char *const *)on_sockets, &located));
    (void)error_pass_on(&located, error);
}

static Plan *read_plan(const char *path, char *const *overrides, GError **error)
{
    g_autofree char *bytes = NULL;
    gsize length;
    g_autoptr(LineMap) map = NULL;
    if (!plan_file_read(path, &bytes, &length, &map, error)) return NULL;
    g_autofree char *whole = with_measured_variants(bytes, length, path);
    Plan *plan = plan_parse_with(faults_new_mapped(path, map), whole, strlen(whole), path,
                                 (const char *const *)overrides, error);
    if (!plan && strlen(whole) > length) errors_relocate(path, overrides, error);
    return plan;
}

/* Sockets count the costs of the whole run, and send even large packets without simulated connections.  So the
 * simulator must too.  Adds these settings to *overrides if necessary. */
static Plan *read_comparable_plan(const char *path, char ***overrides, GError **error)
{
    g_autoptr(Plan) plan = read_plan(path, *overrides, error);
    bool has_window = false;
    bool has_connections = false;
    for (guint i = 0; plan && plan->scenarios[i]; i++) {
        has_window |= plan->scenarios[i]->settings.cost_window == COST_WINDOW_STREAM;
        has_connections |= scenario_supplied(plan->scenarios[i], "protocol", NULL, "over") != NULL;
    }
    if (!has_window && !has_connections) return g_steal_pointer(&plan);

    if (has_window) override_add(overrides, "scenario.cost-window=run");
    if (has_connections) override_add(overrides, "protocol.over=datagram");
    return read_plan(path, *overrides, error);
}

static bool is_measured(const Plan *plan, guint variant)
{
    return plan->scenarios[variant * plan->point_count]->settings.run_on == RUN_ON_SOCKETS;
}

/* Returns the pairs of variants to compare.  A variant "NAME-measured" is compared with the simulated variant "NAME".
 * Other variants on sockets are compared with all simulated variants. */
static GArray *pairs_of(const Plan *plan)
{
    GArray *pairs = g_array_new(FALSE, FALSE, sizeof(VerificationPair));
    for (guint m = 0; m < plan->variant_count; m++) {
        bool named = g_str_has_suffix(plan->variants[m], MEASURED);
        g_autofree char *name = g_strdup(plan->variants[m]);
        if (named) name[strlen(name) - strlen(MEASURED)] = '\0';
        for (guint s = 0; is_measured(plan, m) && s < plan->variant_count; s++)
            if (!is_measured(plan, s) && (!named || strcmp(plan->variants[s], name) == 0))
                g_array_append_vals(pairs, &(VerificationPair){ s, m }, 1);
    }
    return pairs;
}

/* Prints how long the runs on sockets will take, because they take place in real time. */
static void announce(const Plan *plan)
{
    double seconds = 0;
    for (guint i = 0; i < plan->variant_count * plan->point_count; i++)
        if (is_measured(plan, i / plan->point_count) && plan->scenarios[i]->end > 0)
            seconds += world_seconds(plan->scenarios[i]) * plan->replications;
    g_autofree char *text = duration_text(seconds), *clean = table_clean(text);
    if (seconds > 0) g_printerr("note: the runs on sockets take place in real time, %s in total\n", clean);
}

/* Listens, and prints the command that starts an agent on another machine. */
static bool invite(const Plan *plan, const Meeting *meeting, const char *const *overrides, GError **error)
{
    g_auto(GStrv) parts = g_strsplit(address, "/", 2);
    uint32_t agents = 1;
    for (guint i = 0; i < plan->variant_count * plan->point_count; i++)
        if (is_measured(plan, i / plan->point_count)) agents = plan->scenarios[i]->settings.agents;
    if (!remote_expect(meeting, plan, overrides, error)) return false;
    g_printerr("note: waiting for %u agents; start each with: banyan agent %s/%" G_GINT64_MODIFIER "x\n", agents,
               parts[0], meeting->key);
    return true;
}

static void replace_auto(char **overrides)
{
    for (char **line = overrides; *line; line++)
        if (settings_override_key((const char *const[]){ *line, NULL }, "replications") &&
            g_regex_match_simple("=\\s*auto\\s*$", *line, G_REGEX_CASELESS, 0))
            string_reset(line, g_strdup(USUAL_RUNS));
}

static bool run(char **arguments, GError **error)
{
    Meeting meeting = { .version = BANYAN_VERSION };
    if (!print_check(&order, error)) return false;
    if (address && !meeting_parse(address, true, &meeting, error)) return false;
    if (!plugins_load(error)) return false;
    g_auto(GStrv) overrides = overrides_new(USUAL_RUNS, sets, NULL, replications);
    replace_auto(overrides);
    g_autoptr(Plan) plan = read_comparable_plan(arguments[0], &overrides, error);
    if (!plan) return false;
    g_autoptr(GArray) pairs = pairs_of(plan);
    if (!pairs->len)
        g_printerr("note: no variant on sockets has a simulated one to compare with, so the runs are only stored; "
                   "remove run-on from the variants, the sweep and --set\n");
    g_autofree char *place = directory ? g_strdup(directory) : g_strconcat("results/", plan->stem, "-verify", NULL);
    Experiment experiment = { .plan = plan, .directory = place, .overrides = (const char *const *)overrides,
                              .plugins = (const char *const *)plugin_paths, .fresh = fresh, .update = update,
                              .progress = isatty(STDERR_FILENO), .adds_variants = true };
    announce(plan);
    if (address && !invite(plan, &meeting, (const char *const *)overrides, error)) return false;
    g_autoptr(Samples) samples = simulate_to_samples(&experiment, error);
    if (!samples) return false;
    g_autoptr(GArray) chosen = NULL;
    if ((order.metrics || order.all) && !(chosen = print_metrics(samples, &order, error))) return false;
    if (print_is_data(&order)) {
        g_autoptr(GArray) findings = verification_list(DIFFERENCE_OF_MEANS, samples, pairs, chosen);
        g_autoptr(GArray) pooled = verification_list(DIFFERENCE_REPORTED, samples, pairs, chosen);
        print_findings(samples, findings, pooled, NULL, &order);
        return true;
    }
    g_autoptr(Document) document = verification_document(samples, pairs, chosen);
    print_document(document, &order, samples, FORM_TEXT);
    return true;
}

const Command command_verify = {
    .name = "verify",
    .task = TASK_MACHINES,
    .leads = true,
    .example = "first.ini --set overlay.nodes=20",
    .usage = "SCENARIO [--set section.key=value]... [options]",
    .summary = "run a scenario in the simulator and on real sockets, and compare",
    .details = "On sockets, the nodes run in several processes and exchange UDP datagrams in real time.  For TCP, add "
               "--set scenario.transport=tcp.  Only the clock and the transport differ from the simulator; all other "
               "code is the same.  If the machine delays messages too much, the table marks the measurement as "
               "unreliable.  Both sides count the costs of the whole run (cost-window = run), and send large packets "
               "without slow start (over = datagram).\n\n"
               "Not supported on sockets: bandwidth in [network], processing times, communication models, erasure codes, "
               "warm-up, synchronous rounds, forget-after, over = connection, node sets, measures, guarantees, and "
               "results per node or message kind.\n\n"
               "With --listen, the nodes run in agent processes on other machines.  `scenario.agents` sets the number "
               "of agents.  Start each with the command that is printed, or choose a key (hexadecimal digits) and use "
               "a launcher: `srun banyan agent ADDRESS:PORT/KEY`.  The agents exit after the last run.\n\n"
               "The command copies each variant of the scenario and sets run-on = sockets in the copy.  You can also "
               "write such variants yourself; then `banyan run` runs them too.",
    .options = options, .least = 1, .most = 1, .run = run,
};
