/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of `explain` that searches values and descriptions for a word. */
#include "cli/words.h"

#include <string.h>

#include "core/synonym.h"
#include "scenario/metrics.h"

typedef struct {
    const char *word;
    bool inside;           /* true if it may also begin in the middle of a word */
    GPtrArray *by_synonym; /* lines for the entries that declare the word */
    GPtrArray *by_name;    /* lines for matches in names and values */
    GPtrArray *by_text;    /* lines for matches in descriptions */
} Finder;

static bool contains(const Finder *finder, const char *text)
{
    return text_mentions(text, finder->word, finder->inside);
}

/* Returns the list to which an entry belongs; NULL if it does not match. */
static GPtrArray *list_for(const Finder *finder, const char *name, bool synonym, const char *values, const char *text)
{
    if (strcmp(name, finder->word) == 0)
        return NULL;
    if (synonym || synonyms_contain(name, finder->word))
        return finder->by_synonym;
    if (contains(finder, name) || contains(finder, values))
        return finder->by_name;
    return contains(finder, text) ? finder->by_text : NULL;
}

/* `kind` is NULL for the keys of the section itself. */
static void find_keys(const Finder *finder, const char *section, const char *kind, const Param *params)
{
    g_autofree char *owner = kind ? g_strdup_printf("the %s %s", section, kind) : g_strdup_printf("[%s]", section);
    for (const Param *p = params; p && p->type; p++) {
        bool synonym = key_has_synonym(section, kind, p->name, finder->word);
        GPtrArray *list = list_for(finder, p->name, synonym, p->choices, p->help);
        if (!list)
            continue;
        g_autofree char *values = p->choices ? param_type_text(p) : NULL;
        g_ptr_array_add(list, g_strdup_printf("%s%s%s, a key of %s: %s", p->name, values ? " = " : "",
                                              values ? values : "", owner, p->help));
    }
}

static void find_kind(const Finder *finder, const char *section, const Variant *kind)
{
    const char *const texts[][2] = { { "", kind->summary },
                                     { "note: ", kind->note },
                                     { "not simulated: ", kind->omits },
                                     { "source: ", kind->source } };
    bool synonym = kind_has_synonym(section, kind->name, finder->word);
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        GPtrArray *list = list_for(finder, kind->name, synonym, NULL, texts[i][1]);
        if (!list)
            continue;
        g_ptr_array_add(list, g_strdup_printf("%s (%s): %s%s", kind->name, section, texts[i][0], texts[i][1]));
        break;
    }

    find_keys(finder, section, kind->name, kind->params);
}

static void find_section(const Finder *finder, const SectionKind *kind)
{
    GPtrArray *list = list_for(finder, kind->name, synonyms_contain(kind->synonyms, finder->word), NULL, kind->summary);
    if (list) {
        g_ptr_array_add(list, g_strdup_printf("[%s]: %s", kind->name, kind->summary));
        return;
    }

    const Variant *of_model = NULL;
    list = model_of(kind->name, &of_model) ? list_for(finder, kind->name, false, NULL, of_model->omits) : NULL;
    if (list)
        g_ptr_array_add(list, g_strdup_printf("[%s]: not simulated: %s", kind->name, of_model->omits));
}

static void find_metric(const Finder *finder, const MetricName *metric)
{
    bool synonym = metric_has_synonym(metric->name, finder->word);
    GPtrArray *list = list_for(finder, metric->name, synonym, metric->label, metric->help);
    if (list)
        g_ptr_array_add(list == finder->by_name ? finder->by_text : list,
                        g_strdup_printf("%s, a metric: %s", metric->name, metric->help));
}

/* Only a word that nothing else declares gets the advice that it would get as an unknown key. */
static void find_advice(const Finder *finder)
{
    if (finder->by_synonym->len || finder->by_name->len)
        return;

    const char *previous = "";
    for (const WordAdvice *row = word_advice; row->words; row++) {
        if (!synonyms_contain(row->words, finder->word) || g_str_equal(row->advice, previous))
            continue;

        g_ptr_array_add(finder->by_synonym, g_strdup_printf("in [%s]%s%s: %s", row->section, row->kinds ? " for " : "",
                                                            row->kinds ? row->kinds : "", row->advice));
        previous = row->advice;
    }
}

static void find_all(const Finder *finder)
{
    for (const SectionKind *kind = section_kinds(); kind->name; kind++) {
        find_section(finder, kind);
        find_keys(finder, kind->name, NULL, kind->params);
    }

    for (const Category *category = categories; category->name; category++) {
        if (strcmp(category->section, "metric") == 0)
            continue;
        for (guint i = 0; category->variants[i]; i++)
            find_kind(finder, category->section, category->variants[i]);
    }

    g_autoptr(GPtrArray) declared = metrics_declared(false);
    for (guint i = 0; i < declared->len; i++)
        find_metric(finder, declared->pdata[i]);
    for (const char *const *example = metric_examples; *example; example++)
        if (!g_str_has_prefix(*example, finder->word) || (*example)[strlen(finder->word)] != '(')
            find_metric(finder, metric_find(*example));

    for (guint i = 0; models[i]; i++)
        for (const MetricName *m = models[i]->metrics; m && m->name; m++)
            find_metric(finder, m);
}

GPtrArray *explain_search(const char *word)
{
    enum { SHORTEST = 2, SHORTEST_INSIDE = 4 };
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    size_t length = strlen(word);
    if (length < SHORTEST)
        return lines;

    Finder finder = { .word = word,
                      .by_synonym = lines,
                      .by_name = g_ptr_array_new_with_free_func(g_free),
                      .by_text = g_ptr_array_new_with_free_func(g_free) };
    find_all(&finder);
    find_advice(&finder);
    if (!lines->len && !finder.by_name->len && !finder.by_text->len && length >= SHORTEST_INSIDE) {
        finder.inside = true;
        find_all(&finder);
    }

    g_ptr_array_extend_and_steal(lines, finder.by_name);
    g_ptr_array_extend_and_steal(lines, finder.by_text);
    return lines;
}
