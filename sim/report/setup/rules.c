/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rules under which rows compete, and which can differ although no key says so: the transport. */
#include "core/defaults.h"
#include "report/format/layout.h"
#include "report/setup/setup_private.h"
#include "report/stored/model_use.h"
#include "report/exposure/written.h"
#include "report/traffic.h"

enum { MAX_NAMED = 3 }; /* sweep values in one line */

/* Under churn, a few copies go to former neighbors, and so as datagrams.  That is no other rule. */
#define SHARE_OF_ALL 0.99

/* A set has the bit of each. */
typedef enum { BY_DATAGRAMS = 1, BY_BOTH = 2, BY_CONNECTIONS = 4 } Transport;

/* It is measured, because some overlays use connections only for some messages.  Returns 0 if it was not. */
static guint transport_of(const Description *setup, guint i)
{
    const RowId *row = description_row(setup, i);
    Estimate share = samples_named(setup->samples, *row, "connection_share");
    /* Results without phrases are older than this metric, so there it is a plug-in's, even if that is not loaded. */
    if (!share.count || !measure_is_built_in("connection_share") || !variant_phrases(setup->samples, row->variant))
        return 0;
    if (share.most == 0)
        return BY_DATAGRAMS;
    return share.value >= SHARE_OF_ALL ? BY_CONNECTIONS : BY_BOTH;
}

/* The transports of every `stride`th row from `first` on. */
static guint transports_of(const Description *setup, guint first, guint stride)
{
    guint all = 0;
    for (guint i = first; i < setup->rows->len; i += stride)
        all |= transport_of(setup, i);
    return all;
}

/* Lists the values of a swept key at which a variant uses connections; NULL if this key does not decide it. */
static char *values_with_connections(const Description *setup, guint place, guint k)
{
    const SweepKey *key = sweep_key(setup->samples, k);
    g_autofree guint *at_value = g_new0(guint, key->count);
    for (guint i = place; i < setup->rows->len; i += setup->variants)
        at_value[key->places[description_row(setup, i)->point]] |= transport_of(setup, i);

    g_autoptr(GPtrArray) values = g_ptr_array_new();
    for (guint i = 0; i < key->count; i++) {
        if (at_value[i] > BY_DATAGRAMS && at_value[i] & BY_DATAGRAMS)
            return NULL;
        if (at_value[i] > BY_DATAGRAMS)
            g_ptr_array_add(values, key->values[i].text);
    }
    return values->len <= MAX_NAMED ? layout_list(values) : NULL;
}

static char *swept_transport_text(const Description *setup, guint place)
{
    for (guint k = 0; k < setup->samples->keys->len; k++) {
        g_autofree char *values = values_with_connections(setup, place, k);
        if (values)
            return g_strdup_printf("over connections only with %s %s", sweep_key(setup->samples, k)->heading, values);
    }
    return g_strdup("over connections at some sweep points");
}

static bool has_supplied_connections(const Description *setup, guint i)
{
    const Entry *over = settings_entry(description_settings(setup, i), "protocol", "over");
    return over && over->layer == LAYER_SUPPLIED && g_str_equal(over->value, "connection");
}

/* Only connections that are written, or chosen for large publications, have headers. */
static bool pays_headers(const Description *setup, guint i)
{
    return transport_of(setup, i) > BY_DATAGRAMS &&
           traffic_segment_bytes(setup->samples, *description_row(setup, i)) > 0;
}

static bool any_pays_headers(const Description *setup, guint first, guint stride)
{
    for (guint i = first; i < setup->rows->len; i += stride)
        if (pays_headers(setup, i))
            return true;
    return false;
}

/* A reader would expect these to travel over connections. */
static bool has_large_packets(const Description *setup)
{
    FOR_ITEMS (const RowId, row, setup->rows) {
        double bytes = samples_value(setup->samples, *row, "payload_bytes");
        if (bytes > LARGE_PACKET * samples_value(setup->samples, *row, "payload_messages"))
            return true;
    }
    return false;
}

void description_find_transports(Description *setup)
{
    KeyValues over = description_values(setup, "protocol", "over");
    setup->transports = transports_of(setup, 0, 1);
    setup->sweeps_transport = over.varies && sweep_find(setup->samples, "protocol.over") >= 0;
    setup->names_datagrams = setup->transports == BY_DATAGRAMS && (over.text || has_large_packets(setup));
}

char *transport_text(const Description *setup, guint place)
{
    if (setup->sweeps_transport)
        return NULL;

    guint own = transports_of(setup, place, setup->variants);
    if (own == BY_DATAGRAMS) {
        /* Beside rows with connections, the footnote says it. */
        const Ini *settings = settings_of_variant(setup->samples, description_row(setup, place)->variant);
        const Entry *over = settings_entry(settings, "protocol", "over");
        bool is_own_key = over && over->layer == LAYER_VARIANT;
        return setup->names_datagrams || is_own_key ? g_strdup("over datagrams") : NULL;
    }

    if (own & BY_DATAGRAMS)
        return swept_transport_text(setup, place);

    if (own && !any_pays_headers(setup, place, setup->variants) && any_pays_headers(setup, 0, 1))
        return g_strdup_printf("%s connections without the headers that over" NO_BREAK "=" NO_BREAK "connection adds",
                               own == BY_CONNECTIONS ? "over" : "partly over");

    /* A user who has not chosen the transport may not know what it does. */
    bool is_chosen = !has_supplied_connections(setup, place);
    if (own == BY_CONNECTIONS)
        return g_strdup(setup->is_brief && is_chosen ? "over connections"
                                                     : "over connections, which resend lost messages");
    return own ? g_strdup("messages go partly over connections") : NULL;
}

bool transports_are_connections(const Description *setup)
{
    return setup->transports == BY_CONNECTIONS;
}

/* The key decides only if the transport was not measured. */
static bool have_same_transport(const Description *setup, guint a, guint b)
{
    if (transport_of(setup, a) && transport_of(setup, b))
        return transport_of(setup, a) == transport_of(setup, b);

    const Section *first = settings_section(description_settings(setup, a), "protocol");
    const Section *second = settings_section(description_settings(setup, b), "protocol");
    return !first || !second || g_str_equal(written_or_default(first, "over"), written_or_default(second, "over"));
}

bool setup_transports_differ(const Samples *samples, const GArray *rows)
{
    const Description setup = { .samples = samples, .rows = (GArray *)rows };
    bool differ = false;
    for (guint i = 1; i < rows->len; i++)
        differ |= !have_same_transport(&setup, 0, i);
    return differ;
}

bool setup_headers_differ(const Samples *samples, const GArray *rows)
{
    const Description setup = { .samples = samples, .rows = (GArray *)rows };
    for (guint i = 0; i < rows->len; i++)
        if (transport_of(&setup, i) > BY_DATAGRAMS && !pays_headers(&setup, i))
            return any_pays_headers(&setup, 0, 1);
    return false;
}

/* Names the rows with a communication model, such as `"tree" and some rows of "mesh"`.  Free the text. */
static char *carried_rows_text(const Description *setup)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint place = 0; place < setup->variants; place++) {
        guint passed = 0;
        for (guint i = place; i < setup->rows->len; i += setup->variants)
            passed += row_has_carrier(setup->samples, *description_row(setup, i));

        g_autofree char *name = phrase_unbroken(samples_label(setup->samples, description_row(setup, place)->variant));
        g_autofree char *label = g_strdup_printf("\"%s\"", name);
        if (passed * setup->variants == setup->rows->len)
            g_ptr_array_add(names, g_steal_pointer(&label));
        else if (passed && setup->variants == 1)
            g_ptr_array_add(names, g_strdup("some rows"));
        else if (passed)
            g_ptr_array_add(names, g_strconcat("some rows of ", label, NULL));
    }
    return layout_list(names);
}

static bool has_lost_messages(const Description *setup)
{
    static const char *const losses[] = { "dropped_loss", "dropped_link_cut", "dropped_partition" };
    FOR_ITEMS (const RowId, row, setup->rows)
        for (size_t k = 0; k < G_N_ELEMENTS(losses); k++)
            if (samples_value(setup->samples, *row, losses[k]) > 0)
                return true;
    return false;
}

/* The set-up names the rows with connections. */
static void explain_transport(const Description *setup, GPtrArray *footnotes)
{
    bool has_several = (setup->transports & (setup->transports - 1)) != 0;
    if (has_several && has_lost_messages(setup))
        (void)notices_add(footnotes, NOTICE_FOOTNOTE, "Connections resend lost messages, and datagrams do not.");
}

/* The measured transports leave out a communication model. */
static void explain_carriers(const Description *setup, GPtrArray *footnotes)
{
    guint carried = 0;
    for (guint i = 0; i < setup->rows->len; i++)
        carried += row_has_carrier(setup->samples, *description_row(setup, i));
    if (!carried)
        return;

    g_autofree char *rows = carried < setup->rows->len ? carried_rows_text(setup) : g_strdup("each row");
    ResultNotice *footnote =
        notices_add(footnotes, NOTICE_FOOTNOTE,
                    "The cost of %s lacks the headers and retransmissions of the communication model.", rows);
    footnote->advice = g_strdup("To see all its bytes, add --metric" NO_BREAK "packet_bytes.");
}

void notes_on_rules(const Samples *samples, GPtrArray *footnotes)
{
    g_auto(Description) setup = description_new(samples, NULL, NULL);
    explain_transport(&setup, footnotes);
    explain_carriers(&setup, footnotes);
    explain_unfair_settings(&setup, footnotes);
}
