/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gives the ends of the links of `link-cut` the forms that failure/link_cut.c reads. */
#include <string.h>

#include "core/error.h"
#include "core/spelling.h"
#include "core/name_list.h"
#include "core/strv.h"
#include "failure/failure.h"
#include "failure/link_cut.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"

typedef struct {
    const Making *making;
    const Keys *keys;
    const char *key;
    bool has_failed; /* an error is reported */
} Rewrite;

/* Returns NULL if a name is unknown.  Only an unknown number is an error, because names can contain hyphens. */
static char *numbers_of(Rewrite *rewrite, const char *text)
{
    if (!rewrite->making->names)
        return g_strdup(text);

    g_autoptr(GError) error = NULL;
    char *numbers = names_try_replace(rewrite->making->names, text, &error);
    if (g_error_matches(error, SIM_ERROR, SIM_ERROR_RANGE)) {
        keys_fault(rewrite->keys, rewrite->key, "%s", error->message);
        rewrite->has_failed = true;
    }
    return numbers;
}

/* The same for a list in parentheses, which names_replace() would leave as it is. */
static char *numbers_of_list(Rewrite *rewrite, const char *text)
{
    g_autofree char *items = g_str_has_suffix(text, ")") ? g_strndup(text + 1, strlen(text) - 2) : NULL;
    g_autofree char *numbers = items ? numbers_of(rewrite, items) : NULL;
    return numbers ? g_strconcat("(", numbers, ")", NULL) : NULL;
}

/* Returns NULL if the text is no end of a link. */
static char *end_replace(Rewrite *rewrite, const char *text)
{
    g_autofree char *places = places_as_set(text);
    if (places)
        return g_steal_pointer(&places);

    g_autofree char *conditions = call_arguments(text, "where");
    if (conditions && !link_next_hyphen(text)) {
        g_autofree char *list = where_replace(rewrite->making, rewrite->keys, rewrite->key, text, true, false);
        rewrite->has_failed |= !list;
        return list ? g_strconcat("(", list, ")", NULL) : NULL;
    }

    g_autofree char *numbers = *text == '(' ? numbers_of_list(rewrite, text) : numbers_of(rewrite, text);
    g_auto(Nodes) end = { 0 };
    return numbers && link_end_read(numbers, &end) ? g_steal_pointer(&numbers) : NULL;
}

char *selector_named(const Making *making, const char *word)
{
    g_autoptr(GPtrArray) places = making->scenario->latency.config ? scenario_place_names(making->scenario) : NULL;
    if (places && g_ptr_array_find_with_equal_func(places, word, g_str_equal, NULL))
        return g_strdup_printf("place(%s)", word);
    if (ini_section(making->setting, section_kind("nodes"), word))
        return g_strdup_printf("nodes(%s)", word);
    if (ini_section(making->setting, section_kind("group"), word))
        return g_strdup_printf("members(%s)", word);
    return NULL;
}

/* Returns the end that the user probably means; or NULL. */
static char *end_meant(Rewrite *rewrite, const char *word)
{
    g_autofree char *end = end_replace(rewrite, word);
    return end ? g_strdup(word) : selector_named(rewrite->making, word);
}

/* Converts both ends at the first hyphen at which that succeeds; NULL if there is none. */
static char *ends_convert(Rewrite *rewrite, const char *link, char *(*convert)(Rewrite *, const char *))
{
    for (const char *at = link_next_hyphen(link); at && !rewrite->has_failed; at = link_next_hyphen(at + 1)) {
        g_autofree char *left = g_strstrip(g_strndup(link, (gsize)(at - link)));
        g_autofree char *right = g_strstrip(g_strdup(at + strlen(link_separator(at))));
        g_autofree char *first = convert(rewrite, left);
        g_autofree char *second = first ? convert(rewrite, right) : NULL;
        if (second)
            return g_strconcat(first, link_separator(at), second, NULL);
    }
    return NULL;
}

static char *link_replace(Rewrite *rewrite, const char *link)
{
    g_autofree char *pair = numbers_of(rewrite, link);
    if (pair && failure_link_read(pair, &(NodeId){ 0 }, &(NodeId){ 0 }))
        return g_steal_pointer(&pair);

    g_autofree char *bare = quotes_removed(link);
    char *sets = ends_convert(rewrite, bare, end_replace);
    if (sets || rewrite->has_failed)
        return sets;

    g_autofree char *meant = ends_convert(rewrite, bare, end_meant);
    if (meant)
        keys_fault(rewrite->keys, rewrite->key, "'%s' is not a link between two nodes; write %s", link, meant);
    else
        keys_fault(rewrite->keys, rewrite->key, "'%s' is not a link; " LINK_FORMS, link);
    rewrite->has_failed = true;
    return NULL;
}

char *links_replace(const Making *making, const Keys *keys, const char *key)
{
    Rewrite rewrite = { making, keys, key, false };
    g_auto(GStrv) links = split_unquoted(keys_value(keys, key), ',');
    for (char **link = links; *link; link++) {
        if (!**link)
            continue; /* link-cut reports it */

        char *replaced = link_replace(&rewrite, *link);
        if (!replaced)
            return NULL;

        string_reset(link, replaced);
    }
    return g_strjoinv(", ", links);
}
