/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns the keys and values of a scenario into plain words. */
#include <string.h>

#include "core/phrase.h"
#include "core/strv.h"
#include "protocol/extensible.h"
#include "registry.h"
#include "registry/plugins.h"
#include "report/setup/setup_private.h"
#include "report/stored/sweep_title.h"
#include "report/exposure/written.h"

/* ---- keys ---- */

/* Returns the section that a key such as protocol.fanout of a node set belongs to, or NULL, and shortens the key. */
static const Section *owning_section(const Ini *settings, const Section *section, const char **key)
{
    const char *dot = strchr(*key, '.');
    if (!dot || !section_borrows(section->type))
        return section;

    g_autofree char *title = g_strndup(*key, (gsize)(dot - *key));
    *key = dot + 1;
    return settings_section(settings, title);
}

static const Param *mesh_param(const Section *section, const Variant *kind, const char *key)
{
    if (!g_str_equal(section->kind, "overlay") || !((const Overlay *)kind)->from_mesh)
        return NULL;

    const Entry *entry = section_entry(section, "mesh");
    const Variant *mesh = kind_named("overlay", entry ? entry->value : params_find(overlay_params, "mesh")->fallback);
    return mesh ? params_find(mesh->params, key) : NULL;
}

const Param *setting_param(const Ini *settings, const Section *section, const char *key, bool of_plugins)
{
    section = owning_section(settings, section, &key);
    if (!section)
        return NULL;

    const Variant *kind = written_kind(section);
    const Param *own = kind ? params_find(kind->params, key) : NULL;
    if (own)
        return of_plugins || !registry_is_added(kind) || extension_inherits_key(kind, key) ? own : NULL;

    const Param *common = params_find(section->type->params, key);
    return common || !kind ? common : mesh_param(section, kind, key);
}

static char **help_clauses(const Param *param)
{
    g_autoptr(GString) help = g_string_new(param->help);
    g_string_replace(help, "`", "", 0);
    g_string_replace(help, ".  ", "; ", 0);
    return g_strsplit(help->str, "; ", -1);
}

/* Returns the rest of a clause that begins with "VALUE: "; else NULL. */
static const char *after_value(const char *clause, const char *value)
{
    if (!g_str_has_prefix(clause, value) || !g_str_has_prefix(clause + strlen(value), ": "))
        return NULL;
    return clause + strlen(value) + strlen(": ");
}

char *key_meaning(const Param *param)
{
    g_auto(GStrv) clauses = help_clauses(param);
    if (!*clauses)
        return NULL;

    g_auto(GStrv) choices = g_strsplit(param->type == PARAM_CHOICE ? param->choices : "yes|no", "|", -1);
    for (char **choice = choices; *choice; choice++)
        if (after_value(*clauses, *choice))
            return NULL;

    /* After a colon, these types list the forms of their values; the others define a term. */
    bool lists_forms = param->type == PARAM_CHOICE || param->type == PARAM_TEXT;
    g_auto(GStrv) parts = g_strsplit(*clauses, ": ", 2);
    if (!parts[0] || !parts[1] || lists_forms)
        return g_strdup(parts[0]);
    return g_strdup_printf("%s (%s)", parts[0], parts[1]);
}

char *value_meaning(const Param *param, const char *value)
{
    g_auto(GStrv) clauses = help_clauses(param);
    for (char **clause = clauses; *clause; clause++)
        if (after_value(*clause, value))
            return g_strdup(after_value(*clause, value));
    return NULL;
}

char *setting_words(const Ini *settings, const Section *section, const char *key, const char *value)
{
    const Param *param = setting_param(settings, section, key, false);
    section = owning_section(settings, section, &key);
    if (!param)
        return g_strconcat(key, ": ", value, NULL);

    const char *term = key_term(section->kind, settings_value(settings, section->title, "kind"), key);
    g_autofree char *meaning = term && param->type != PARAM_NODES ? g_strdup(term) : key_meaning(param);
    g_autofree char *special = value_meaning(param, value);
    if (special && (!meaning || param->type == PARAM_BOOL))
        return g_steal_pointer(&special);

    bool is_on;
    if (meaning && param->type == PARAM_BOOL && parse_bool(value, &is_on, NULL))
        return g_strconcat(is_on ? "" : "switched off: ", meaning, NULL);
    return g_strconcat(meaning ? meaning : key, ": ", special ? special : value, NULL);
}

/* ---- values ---- */

/* {1} is the first argument, and {0} all of them. */
static const struct {
    const char *function, *words;
} calls[] = {
    { "constant", "{1}" },
    { "exponential", "{1} on average" },
    { "normal", "around {1} (normal distribution, deviation {2})" },
    { "lognormal", "around {1} (log-normal distribution, sigma {2})" },
    { "pareto", "at least {1} (Pareto distribution, shape {2})" },
    { "weibull", "a random value (Weibull distribution, scale {1}, shape {2})" },
    { "gamma", "{1} on average (gamma distribution, shape {2})" },
    { "empirical", "a random value from {1}" },
    { "gilbert-elliott", "{4} in bursts and {3} otherwise (per message, a burst begins with probability {1} and ends "
                         "with {2})" },
    { "column", "from \"{1}\" in the node table" },
    { "table", "{1}" },
    { "random", "a random choice of {1} of the nodes" },
    { "nodes", "the nodes of \"{0}\"" },
    { "members", "the members of \"{0}\"" },
    { "heaviest", "the heaviest {1} of the nodes" },
    { "place", "the nodes at {0}" },
    { "where", "the nodes with {0}" },
};

/* Writes 10ms as 10 ms. */
static char *with_spaced_units(const char *value)
{
    static GRegex *quantity;
    if (!quantity)
        quantity =
            g_regex_new("(?<![^ (,])([0-9.]+)([num]?s|min|h|%|[kKMG]?i?B|[kMG]?bit/s)(?![^ ),])", G_REGEX_RAW, 0, NULL);
    return g_regex_replace(quantity, value, -1, 0, "\\1 \\2", 0, NULL);
}

/* An argument is written with its name, or at the position of its key. */
static char *network_argument(const Param *params, char **arguments, const char *key)
{
    const Param *param = params_find(params, key);
    g_autofree char *value = g_strdup(param->fallback);
    for (int i = 0; arguments[i]; i++) {
        g_auto(GStrv) sides = g_strsplit(arguments[i], "=", 2);
        bool is_named = sides[0] && sides[1] && params_find(params, g_strstrip(sides[0]));
        if (is_named ? !g_str_equal(sides[0], key) : i != param - params)
            continue;

        string_reset(&value, g_strstrip(g_strdup(is_named ? sides[1] : arguments[i])));
    }
    return value && param->type == PARAM_FILE ? g_path_get_basename(value) : g_steal_pointer(&value);
}

static char *numbered_argument(char **arguments, guint number)
{
    if (number == 0)
        return g_strjoinv(", ", arguments);
    return number <= g_strv_length(arguments) ? g_strdup(arguments[number - 1]) : NULL;
}

/* `params` is NULL if the placeholders are numbers.  Returns NULL if an argument is missing. */
static char *fill_arguments(const char *words, char **arguments, const Param *params)
{
    g_auto(GStrv) pieces = phrase_split(words);
    for (guint i = 1; i < g_strv_length(pieces); i += 2) {
        char *argument = params ? network_argument(params, arguments, pieces[i])
                                : numbered_argument(arguments, (guint)g_ascii_digit_value(*pieces[i]));
        if (!argument)
            return NULL;

        string_reset(&pieces[i], argument);
    }
    return g_strjoinv("", pieces);
}

/* Returns NULL unless the text is a call that has words. */
static char *call_words(const char *text)
{
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text, &inner);
    if (!function)
        return NULL;

    g_auto(GStrv) arguments = parse_list(inner);
    if (g_str_equal(function, "uniform") && g_strv_length(arguments) == 2)
        return range_words(arguments[0], arguments[1]);

    const Variant *network = category_find(category_of("network"), function, NULL);
    if (network && kind_phrase(network))
        return fill_arguments(kind_phrase(network), arguments, network->params);

    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++)
        if (g_str_equal(calls[i].function, function))
            return fill_arguments(calls[i].words, arguments, NULL);
    return NULL;
}

char *value_words(const char *written)
{
    if (!written)
        return NULL;

    g_autofree char *value = with_spaced_units(written);
    if (!strchr(value, '('))
        return g_steal_pointer(&value);

    g_auto(GStrv) items = parse_list(value);
    for (char **item = items; *item; item++) {
        char *words = call_words(*item);
        if (!words)
            continue;

        string_reset(item, words);
    }
    return g_strjoinv(", ", items);
}
