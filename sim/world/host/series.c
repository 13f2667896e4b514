/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/host/series.h"

#include "ipc/rpc/rpc.h"
#include "world/host/models.h"
#include "world/origin.h"

enum { MAX_OBJECTS = 8 }; /* so many accounts, and so many sections per metric, have a series of their own */

/* The series to which a reading adds.  The result owns the names, which are made at the first reading. */
typedef struct {
    const char *total;
    const char *own; /* may be NULL */
} SeriesNames;

typedef struct {
    SeriesSource source;
    SeriesNames names;
    bool has_own_series;
    double previous; /* the reading of a counter at the last sample */
} Probe;

struct ModelSeries {
    GArray *probes;   /* Probe */
    GArray *accounts; /* SeriesNames, by the index of the account */
    SimTime sampled;  /* scenario time of the last sample */
};

ModelSeries *model_series_new(const World *world)
{
    ModelSeries *series = world_new(world, ModelSeries, 1);
    series->probes = world_array_new(world, Probe);
    series->accounts = world_own(world, g_array_new(FALSE, TRUE, sizeof(SeriesNames)));
    return series;
}

void model_series_add(ModelSeries *series, const SeriesSource *source)
{
    guint earlier = 0;
    bool has_namesake = false;
    for (guint i = 0; i < series->probes->len && earlier < MAX_OBJECTS; i++) {
        const SeriesSource *other = &g_array_index(series->probes, Probe, i).source;
        if (!g_str_equal(other->metric, source->metric))
            continue;

        earlier++;
        has_namesake |= g_str_equal(other->section, source->section);
    }

    Probe probe = { .source = *source, .has_own_series = earlier < MAX_OBJECTS || has_namesake };
    g_array_append_val(series->probes, probe);
}

/* `object` may be NULL. */
static SeriesNames names_of(World *world, const char *metric, const char *object)
{
    g_autofree char *own = object ? g_strdup_printf("%s[%s]", metric, object) : NULL;
    return (SeriesNames){ result_text(world->result, metric), result_text(world->result, own) };
}

/* Adds to the point of the series `name` that this sample has among the rows from `first` on. */
static void point_add(World *world, guint first, const char *name, double value)
{
    GArray *rows = world->result->series;
    SeriesRow row = { name, scenario_seconds(world, world->now), 0 };
    guint i = first;
    while (i < rows->len && g_array_index(rows, SeriesRow, i).name != row.name)
        i++;

    if (i == rows->len)
        g_array_append_val(rows, row);
    g_array_index(rows, SeriesRow, i).value += value;
}

static void points_add(World *world, guint first, const SeriesNames *names, double value)
{
    point_add(world, first, names->total, value);
    if (names->own)
        point_add(world, first, names->own, value);
}

static void accounts_sample(World *world, guint first)
{
    Ipc *ipc = world->models->ipc;
    GArray *all_names = g_array_set_size(world->models->series->accounts, ipc_account_count(ipc));
    double waiting = 0, balance = 0;
    for (unsigned i = 0, count = all_names->len; i < count; i++) {
        const Account *account = ipc_account_at(ipc, i);
        bool is_of_calls = g_str_equal(account->model, RPC_ACCOUNTS);
        balance += (double)account_balance(account);
        waiting = is_of_calls ? waiting + (double)rpc_calls_of(ipc, account->object).open : balance;

        /* There can be thousands of accounts, so those that only add to the same total do so together. */
        if (i >= MAX_OBJECTS && i + 1 < count && g_str_equal(account->model, ipc_account_at(ipc, i + 1)->model))
            continue;

        SeriesNames *names = &g_array_index(all_names, SeriesNames, i);
        if (!names->total) {
            g_autofree char *metric = g_strdelimit(g_strconcat(account->model, "_queued", NULL), "-", '_');
            *names = names_of(world, metric, i < MAX_OBJECTS ? account->object : NULL);
        }

        points_add(world, first, names, waiting);
        if (is_of_calls) /* these accounts also have the replies, whose calls are still open */
            point_add(world, first, result_text(world->result, "rpc_replies_in_flight"), balance - waiting);
        waiting = balance = 0;
    }
}

static void probe_sample(World *world, guint first, Probe *probe, SimTime step)
{
    const SeriesSource *source = &probe->source;
    double reading = source->read(source->subject);
    double value = reading;
    if (source->kind == MODEL_COUNTER) {
        if (!step)
            return;

        value = (reading - probe->previous) * SIM_S / (double)step;
        probe->previous = reading;
    }

    if (!probe->names.total)
        probe->names = names_of(world, source->metric, probe->has_own_series ? source->section : NULL);
    points_add(world, first, &probe->names, value);
}

void models_sample(World *world)
{
    ModelSeries *series = world->models->series;
    SimTime now = scenario_time(world, world->now);
    guint first = world->result->series->len;

    accounts_sample(world, first);
    for (guint i = 0; i < series->probes->len; i++)
        probe_sample(world, first, &g_array_index(series->probes, Probe, i), now - series->sampled);
    series->sampled = now;
}
