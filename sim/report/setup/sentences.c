/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/setup/sentences.h"

#include <string.h>

enum { MAX_VALUE_LENGTH = 60 }; /* of a longer value, only the part that differs is shown */

/* Appends a clause if it is about some of `keys`, and moves those that it tells to `taken`. */
static void add_clause(Description *own, const Section *section, const Clause *clause, GPtrArray *keys,
                       GPtrArray *taken)
{
    g_auto(GStrv) names = g_strsplit(clause->keys, " ", -1);
    gsize start = own->text->len;
    for (char **name = names; *name; name++) {
        guint index;
        if (!g_ptr_array_find_with_equal_func(keys, *name, g_str_equal, &index) ||
            description_ignores(own, section->title, *name) ||
            strlen(section_entry(section, *name)->value) > MAX_VALUE_LENGTH)
            continue;

        if (own->text->len == start)
            clause->add(own, section, *name);
        if (own->text->len > start && description_has_told(own, section->title, *name))
            g_ptr_array_add(taken, g_ptr_array_steal_index(keys, index));
    }

    if (!taken->len)
        g_string_truncate(own->text, start);
}

/* A clause begins with a blank if it continues its subject, and otherwise with a comma or semicolon. */
static char *sentence_text(const char *subject, const char *clauses)
{
    if (*clauses == ' ')
        return g_strconcat(subject, clauses, NULL);
    return g_strconcat(subject, *subject ? ": " : "", clauses + strlen("; "), NULL);
}

/* Adds one sentence with the clauses from `first` to before `end`, unless they tell none of the keys. */
static void add_sentence(GPtrArray *sentences, Description *own, const Section *section, const char *subject,
                         const Clause *first, const Clause *end, GPtrArray *keys)
{
    g_autoptr(GPtrArray) taken = g_ptr_array_new();
    g_string_truncate(own->text, 0);
    for (const Clause *clause = first; clause != end && clause->keys; clause++)
        add_clause(own, section, clause, keys, taken);
    if (!taken->len)
        return;

    Sentence *sentence = owner_alloc(own->owner, Sentence, 1);
    sentence->text = owner_take(own->owner, sentence_text(subject, own->text->str));
    sentence->keys = owner_take(own->owner, g_steal_pointer(&taken));
    g_ptr_array_add(sentences, sentence);
}

static void add_wording(GPtrArray *sentences, Description *own, const Section *section, const SectionWording *wording,
                        GPtrArray *keys)
{
    g_string_truncate(own->text, 0);
    if (!wording->add_subject) {
        for (const Clause *clause = wording->clauses; clause->keys; clause++)
            add_sentence(sentences, own, section, "", clause, clause + 1, keys);
    } else if (wording->add_subject(own, section)) {
        g_autofree char *subject = g_strdup(own->text->str);
        add_sentence(sentences, own, section, subject, wording->clauses, NULL, keys);
    }
}

GPtrArray *sentences_take_keys(Description *own, const Section *section, GPtrArray *keys)
{
    static const SectionWording *const wordings[] = {
        &scenario_wording, &overlay_wording, &own_workload_wording, &count_wording,    &workload_wording,
        &audience_wording, &group_wording,   &network_wording,      &node_set_wording, &link_wording,
    };
    for (guint i = keys->len; i-- > 0;)
        if (description_has_told(own, section->title, keys->pdata[i]))
            g_ptr_array_remove_index(keys, i);

    GPtrArray *sentences = g_ptr_array_new();
    for (size_t i = 0; i < G_N_ELEMENTS(wordings); i++)
        if (g_str_equal(wordings[i]->type, section->kind))
            add_wording(sentences, own, section, wordings[i], keys);
    return sentences;
}
