/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of the set-up that a caption needs: the number of nodes, what fails, and the deadline. */
#include "report/format/layout.h"
#include "report/format/table.h"
#include "report/setup/setup_private.h"
#include "scenario/look.h"

enum {
    MAX_SHARED = 4,    /* further failures of all variants are only counted */
    MAX_DIFFERING = 2, /* more failures of only some variants are given as ranges */
    MAX_NAMED = 3,     /* more variants with such a failure are only counted */
};

typedef struct {
    const char *sentence; /* interned */
    GPtrArray *variants;  /* their labels (const char *) */
} CaptionFailure;

static void failure_clear(gpointer failure)
{
    g_ptr_array_unref(((CaptionFailure *)failure)->variants);
}

/* The name of a failure does not matter, but a variant can have two equal ones. */
static CaptionFailure *find_or_add(GArray *distinct, const char *label, const char *sentence)
{
    for (guint i = 0; i < distinct->len; i++) {
        CaptionFailure *failure = &g_array_index(distinct, CaptionFailure, i);
        if (g_str_equal(failure->sentence, sentence) && !g_ptr_array_find(failure->variants, label, NULL))
            return failure;
    }

    CaptionFailure failure = { g_intern_string(sentence), g_ptr_array_new() };
    g_array_append_val(distinct, failure);
    return &g_array_index(distinct, CaptionFailure, distinct->len - 1);
}

/* Returns each distinct CaptionFailure. */
static GArray *failures_of(const Description *setup)
{
    GArray *distinct = g_array_new(FALSE, FALSE, sizeof(CaptionFailure));
    g_array_set_clear_func(distinct, failure_clear);

    for (guint place = 0; place < setup->variants; place++) {
        g_auto(Description) own = description_of_variant(setup, place);
        const char *label = samples_label(setup->samples, description_row(setup, place)->variant);
        for (guint i = 0; i < own.sections->len; i++) {
            const Section *section = own.sections->pdata[i];
            g_autofree char *sentence = failure_sentence(&own, section);
            if (sentence)
                g_ptr_array_add(find_or_add(distinct, label, sentence)->variants, (gpointer)label);
        }
    }
    return distinct;
}

static void add_failure(Description *setup, const CaptionFailure *failure)
{
    phrase_value(setup, "; ", failure->sentence);
    if (failure->variants->len == setup->variants)
        return;

    g_autofree char *list = layout_list(failure->variants);
    g_autofree char *names = table_clean(list);
    if (failure->variants->len <= MAX_NAMED)
        g_string_append_printf(setup->text, " (in %s)", names);
    else
        g_string_append_printf(setup->text, " (in %u of the variants)", failure->variants->len);
}

static void add_further(Description *setup, guint count)
{
    phrase_count(setup, "; and ", (Range){ count, count }, "further failure");
}

static bool is_in_all(const Description *setup, const GArray *distinct, const char *sentence)
{
    for (guint i = 0; i < distinct->len; i++) {
        const CaptionFailure *failure = &g_array_index(distinct, CaptionFailure, i);
        if (failure->variants->len == setup->variants && g_str_equal(failure->sentence, sentence))
            return true;
    }
    return false;
}

/* Describes each section of a failure once for all variants that have it, as in "10 % to 30 % of the nodes crash". */
static void add_differing(Description *setup, const GArray *distinct)
{
    g_autoptr(GHashTable) titles = g_hash_table_new(g_str_hash, g_str_equal);
    guint count = 0;
    for (guint place = 0; place < setup->variants; place++) {
        g_auto(Description) own = description_of_variant(setup, place);
        for (guint i = 0; i < own.sections->len; i++) {
            const Section *section = own.sections->pdata[i];
            if (!g_hash_table_add(titles, (gpointer)g_intern_string(section->title)))
                continue;

            g_autofree char *sentence = failure_sentence(setup, section);
            if (sentence && !is_in_all(setup, distinct, sentence) && count++ < MAX_SHARED)
                phrase_value(setup, count == 1 ? "; depending on the variant, " : "; ", sentence);
        }
    }
    if (count > MAX_SHARED)
        add_further(setup, count - MAX_SHARED);
}

static void add_failures(Description *setup)
{
    g_autoptr(GArray) distinct = failures_of(setup);
    guint differing = 0;
    for (guint i = 0; i < distinct->len; i++)
        differing += g_array_index(distinct, CaptionFailure, i).variants->len < setup->variants;

    guint shared = 0;
    for (guint i = 0; i < distinct->len; i++) {
        const CaptionFailure *failure = &g_array_index(distinct, CaptionFailure, i);
        bool is_shared = failure->variants->len == setup->variants;
        shared += is_shared;
        if (is_shared ? shared <= MAX_SHARED : differing <= MAX_DIFFERING)
            add_failure(setup, failure);
    }

    if (shared > MAX_SHARED)
        add_further(setup, shared - MAX_SHARED);
    if (differing > MAX_DIFFERING)
        add_differing(setup, distinct);
    if (!distinct->len)
        g_string_append(setup->text, "; no node fails");
}

/* False if a row has a model of loss, such as gilbert-elliott. */
static bool losses_are_shares(const Description *setup)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const char *text = settings_value(description_settings(setup, i), "network", "loss");
        if (text && !look_value(text, &(double){ 0 }, &(Unit){ UNIT_NONE }))
            return false;
    }
    return true;
}

static void add_loss(Description *setup)
{
    KeyValues loss = description_values(setup, "network", "loss");
    if (!loss.text || loss.percent.max == 0)
        return;

    gsize start = setup->text->len;
    phrase_amount(setup, "; loss ", "network", "loss");
    if (setup->text->len > start)
        return;

    char most[G_ASCII_DTOSTR_BUF_SIZE];
    if (losses_are_shares(setup))
        g_string_append_printf(setup->text, "; loss up to %s" NO_BREAK "%%",
                               g_ascii_formatd(most, sizeof most, "%.6g", loss.percent.max));
    else
        phrase_key(setup, "; loss ", "network", "loss");
}

char *setup_caption(const Samples *samples, const GArray *variants, const GArray *points)
{
    g_auto(Description) setup = description_new(samples, variants, points);
    Range nodes = RANGE_EMPTY;
    for (guint i = 0; i < setup.rows->len; i++) {
        const RowId *row = description_row(&setup, i);
        range_add(&nodes, timelines_cached(samples)[row_index(samples, row->variant, row->point)].nodes);
    }
    phrase_count(&setup, "The network has ", nodes, "node");
    if (!setup.text->len)
        g_string_append(setup.text, "The number of nodes is not recorded");

    add_loss(&setup);
    add_failures(&setup);
    phrase_key(&setup, "; deadline ", "scenario", "deadline");
    return g_strconcat(setup.text->str, ".", NULL);
}
