/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The title and the first paragraph of a report.  If the scenario has none, they describe what it declares. */
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/comment.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "report/stored/work.h"
#include "scenario/ini.h"
#include "web/page/page_private.h"

enum { MAX_TITLE_VARIANTS = 3, MAX_TITLE_KEYS = 2, MAX_LISTED_VALUES = 6 };

static bool is_multicast(const Samples *samples)
{
    return headline_has(samples, "delivery_ratio") || headline_is_absent(samples);
}

static const char *subject_of(const Samples *samples)
{
    if (is_multicast(samples))
        return "Multicast";
    if (!work_is_measured(samples))
        return "Simulation";
    return g_strcmp0(account_shared_item(samples, NULL), "call") == 0 ? "Remote calls" : "Messaging";
}

char *page_title(const Samples *samples)
{
    if (settings_of_experiment(samples, "title") || !g_str_equal(samples->title, samples->stem))
        return g_strdup(samples->title);

    GString *title = g_string_new(subject_of(samples));
    if (ini_has_kind(settings_shared(samples, NULL), "failure"))
        g_string_append(title, " with failures");

    guint variants = samples->variants->len;
    if (variants > MAX_TITLE_VARIANTS) {
        g_string_append_printf(title, ": a comparison of %u variants", variants);
    } else if (variants > 1) {
        for (guint v = 0; v < variants; v++)
            g_string_append_printf(title, "%s%s", v ? " versus " : ": ", samples_label(samples, v));
    } else if (samples->points->len > 1 && samples->keys->len <= MAX_TITLE_KEYS) {
        for (guint k = 0; k < samples->keys->len; k++)
            g_string_append_printf(title, "%s the %s", k ? " and" : ": effect of", sweep_key(samples, k)->title);
    } else {
        g_string_append_printf(title, ": results of \"%s\"", samples->stem);
    }
    return g_string_free(title, FALSE);
}

void page_list_labels(Passage *passage, const GPtrArray *labels)
{
    for (guint i = 0; i < labels->len; i++) {
        if (i > 0)
            passage_text(passage, i + 1 < labels->len ? ", " : " and ");
        passage_emphasis(passage, labels->pdata[i]);
    }
}

/* Tables have the heading of a key, but the scenario and some sentences have its name. */
static void describe_key(Passage *passage, const SweepKey *key)
{
    passage_text(passage, " The parameter ");
    passage_emphasis(passage, key->heading);
    if (!g_str_equal(key->heading, key->name))
        passage_text(passage, " (\"%s\" in the scenario)", key->name);
    if (key->count > MAX_LISTED_VALUES) {
        passage_text(passage, " takes %u values.", key->count);
        return;
    }

    g_autoptr(GPtrArray) values = g_ptr_array_new();
    for (guint i = 0; i < key->count; i++)
        g_ptr_array_add(values, key->values[i].text);

    g_autofree char *list = layout_list(values);
    passage_text(passage, " takes the value%s %s.", key->count > 1 ? "s" : "", list);
}

void page_add_question(const Page *page)
{
    const Samples *samples = page->samples;
    g_autofree char *question = comment_question(samples->text);
    if (*question) {
        document_paragraph(page->document, "%s", question);
        return;
    }
    if (!is_multicast(samples) && !work_is_measured(samples))
        return;

    Passage *passage = document_passage(page->document);
    passage_text(passage, "This simulation study asks %s.",
                 is_multicast(samples) ? "how reliably, how fast and at what cost data reaches its receivers"
                                       : "how much of the planned work is completed, and how long it takes");
    if (samples->variants->len > MAX_STATED_VARIANTS) {
        passage_text(passage, " It compares %u variants.", samples->variants->len);
    } else if (samples->variants->len > 1) {
        passage_text(passage, " It compares ");
        page_list_labels(passage, samples->labels);
        passage_text(passage, ".");
    }

    for (guint k = 0; samples->keys->len <= MAX_TITLE_KEYS && k < samples->keys->len; k++)
        describe_key(passage, sweep_key(samples, k));
}
