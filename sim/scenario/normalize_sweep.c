/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The usual spelling of the list or range of a key of [sweep], and warnings about those that have two readings. */
#include <string.h>

#include "core/arrivals.h"
#include "core/declared.h"
#include "core/fault.h"
#include "core/spelling.h"
#include "core/warning.h"
#include "scenario/normalize.h"

#define warn(context, ...) \
    faults_add(faults_warnings((context)->faults), (context)->line, (context)->title, (context)->key, __VA_ARGS__)

/* True if the item is a number without a unit; then sets *value. */
static bool is_bare(const char *item, double *value)
{
    Numeral numeral;
    if (!numeral_read(item, &numeral) || *numeral.rest)
        return false;
    *value = g_ascii_strtod(numeral.plain, NULL);
    return true;
}

/* True if the item is a number that is refused without a unit. */
static bool needs_unit(const ValueContext *context, const char *item)
{
    double value;
    if (!is_bare(item, &value) || context_unit(context) == UNIT_NONE)
        return false;
    bool counts = context->param->type == PARAM_MEMBERS || context->param->type == PARAM_AMOUNT;
    if (counts && !item[strspn(item, "0123456789")])
        return false;
    return context_unit(context) != UNIT_SHARE || value > 1;
}

/* Returns the kind of unit that the bare numbers among the items have, as in "10, 20 /s". */
static Unit unit_of_items(const ValueContext *context, char *const *items)
{
    for (char *const *item = items; *item && key_is(context->param, KEY_TAKES_RATE); item++)
        if (arrivals_text_is_rate(*item))
            return UNIT_RATE;
    return context_unit(context);
}

/* Warns about a bare number next to percentages, such as the 1 in "0, 1, 5 %". */
static void warn_of_shares(const ValueContext *context, char *const *items)
{
    const char *bare = NULL;
    bool percent = false;
    double value = 0;
    for (char *const *item = items; *item; item++) {
        percent = percent || g_str_has_suffix(*item, "%");
        if (!bare && is_bare(*item, &value) && value > 0)
            bare = *item;
    }
    if (!bare || !percent)
        return;

    value = g_ascii_strtod(bare, NULL);
    if (context->param->type == PARAM_AMOUNT)
        warn(context, "%s has no unit and is not read as %s %%; write all values with %%, or none", bare, bare);
    else if (context->param->type == PARAM_MEMBERS && !strchr(bare, '.'))
        warn(context,
             "%s has no unit and is read as %s nodes, not as %s %%; write '%s %%' for a share, or write all values "
             "as numbers of nodes",
             bare, bare, bare, bare);
    else
        warn(context, "%s has no unit and is read as %.10g %%, not as %s %%; write '%.10g %%' or '%s %%'", bare,
             value * 100, bare, value * 100, bare);
}

/* In "0.25, 0.5, 1", the last value is not a share. */
static void note_one_node(const ValueContext *context, char *const *items)
{
    bool has_fraction = false;
    double value;
    for (char *const *item = items; *item; item++)
        has_fraction = has_fraction || (is_bare(*item, &value) && value > 0 && value < 1);

    if (has_fraction && context->param->type == PARAM_MEMBERS && g_strv_contains((const char *const *)items, "1"))
        faults_add(faults_notes(context->faults), context->line, context->title, context->key,
                   "1 is read as one node, but the fractions are shares; write 1.0 for all nodes");
}

/* Rewrites each item.  Returns true if one has changed. */
static bool rewrite_items(const ValueContext *context, char **items)
{
    bool changed = false;
    for (char **item = items; *item; item++) {
        g_autofree char *given = *item;
        *item = normalize_value(context, given);
        changed = changed || strcmp(given, *item) != 0;
    }
    return changed;
}

/* Rewrites "FROM .. TO step STEP".  Returns NULL if the text is no range. */
static char *normalize_range(const ValueContext *context, const char *text)
{
    g_autoptr(GRegex) range =
        g_regex_new("^(.*?)\\s*(\\.\\.\\.?|\\sto\\s)\\s*(.*?),?\\s*(step|factor)\\s*(.*)$", G_REGEX_CASELESS, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    if (!g_regex_match(range, text, 0, &match))
        return NULL;

    g_auto(GStrv) groups = g_match_info_fetch_all(match);
    g_autofree char *word = g_ascii_strdown(groups[4], -1);
    bool step = strcmp(word, "step") == 0, point = groups[2][2] == '.';
    if (point && g_ascii_isdigit(*groups[3]) && strstr(text, "...")[3] != ' ' && context_unit(context) == UNIT_SHARE)
        return g_strdup(text); /* "0...5" is a range from 0 to .5 */

    g_auto(GStrv) parts = g_strdupv((char *[]){ groups[1], groups[3], step ? groups[5] : NULL, NULL });
    bool refused = needs_unit(context, parts[0]) || needs_unit(context, parts[1]) ||
                   (step && context_unit(context) != UNIT_SHARE && needs_unit(context, parts[2]));
    if (refused)
        list_fill_units(parts, unit_of_items(context, parts));
    bool changed = rewrite_items(context, parts);
    warn_of_shares(context, parts);

    if (!refused && !changed && strcmp(groups[2], "..") == 0 && strcmp(word, groups[4]) == 0 && !strchr(text, ','))
        return g_strdup(text);
    return g_strdup_printf("%s .. %s %s %s", parts[0], parts[1], word,
                           step ? parts[2] : g_strdelimit(groups[5], ",", '.'));
}

/* A fanout or a mean degree counts copies or links, although it may have a fraction. */
static bool key_counts(const Param *key)
{
    return key->type == PARAM_COUNT || (key->type == PARAM_NUMBER && key_is(key, KEY_REDUNDANCY));
}

/* Rewrites "FROM .. TO" of a key that counts.  Returns NULL for other keys and texts. */
static char *normalize_count_range(const ValueContext *context, const char *text)
{
    if (!key_counts(context->param) || !g_regex_match_simple("^\\d\\w*\\s*\\.\\.\\s*\\d\\w*$", text, 0, 0))
        return NULL;

    g_autofree char *stepped = g_strconcat(text, " step 1", NULL);
    return normalize_range(context, stepped);
}

/* Returns the first item of `loose` that is one number with a comma, such as 0,5 % or 1,000; NULL if the commas between
 * digits are rather those of a list, as in 2,4,8 and 100,200. */
static const char *comma_number(const ValueContext *context, char *const *loose)
{
    Unit unit = unit_of_items(context, loose);
    const char *found = NULL;
    for (char *const *item = loose; *item; item++) {
        Numeral numeral;
        const char *comma = strchr(*item, ',');
        if (!comma)
            continue;
        if (!numeral_read(*item, &numeral) || (*numeral.rest && !unit_spelled(numeral.rest, unit)))
            return NULL;

        bool whole = context->param->type == PARAM_COUNT || context->param->type == PARAM_WHOLE;
        bool thousands = numeral.doubtful || numeral.mark != ',';
        if (whole && !thousands)
            return NULL;
        if (thousands && !loose[1] && !strstr(*item, ",0") && (comma - *item == 3 || !numeral.doubtful))
            return NULL;
        if (!found)
            found = *item;
    }
    return found;
}

static void warn_of_comma(const ValueContext *context, const char *item)
{
    Numeral numeral;
    numeral_read(item, &numeral);
    if (numeral.doubtful)
        numeral_as_thousands(&numeral);

    g_autoptr(GString) list = g_string_new(item);
    g_string_replace(list, ",", ", ", 0);
    const char *blank = *numeral.rest ? " " : "";
    warn(context, "the comma in '%s' is read as the end of a value; write '%s' for several values, or '%s%s%s' for one",
         item, list->str, numeral.plain, blank, numeral.rest);
}

/* True if the list is invalid as written: an item lacks its unit, or is repeated although `repeats` is false. */
static bool is_refused(const ValueContext *context, char *const *items, bool repeats)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (char *const *item = items; *item; item++)
        if (needs_unit(context, *item) || (!g_hash_table_add(seen, *item) && !repeats))
            return true;
    return false;
}

/* Normalizes a list of numbers.  A comma between digits separates values, unless the list has semicolons or would be
 * invalid that way. */
static char *normalize_numbers(const ValueContext *context, const char *text, bool repeats)
{
    g_auto(GStrv) items = parse_list(text), loose = list_split_loosely(text);
    const char *comma = comma_number(context, loose);
    bool semicolons = strchr(text, ';') && !strchr(text, '('),
         refused = semicolons || is_refused(context, items, repeats);
    bool split_loosely = semicolons || (refused && comma && (loose[1] || strstr(comma, ",0")));
    char **chosen = split_loosely ? loose : items;
    if (comma && !split_loosely)
        warn_of_comma(context, comma);

    bool lacks_units = false;
    for (char **item = chosen; *item; item++)
        lacks_units = lacks_units || needs_unit(context, *item);
    if (lacks_units)
        list_fill_units(chosen, unit_of_items(context, chosen));

    bool changed = rewrite_items(context, chosen);
    if (!comma || split_loosely)
        warn_of_shares(context, chosen);
    note_one_node(context, chosen);
    return refused || changed ? g_strjoinv(", ", chosen) : g_strdup(text);
}

char *normalize_sweep(const ValueContext *context, const char *text, bool repeats)
{
    ParamType type = context->param->type;
    bool texts =
        (type == PARAM_TEXT && !context->kinds && !context->latency) || type == PARAM_FILE || type == PARAM_NODES;
    if (texts)
        return g_strdup(text);

    /* Arguments can be paths, and members can have names; there every character counts. */
    bool exact = g_str_has_suffix(text, ")") || (type == PARAM_MEMBERS && !g_ascii_isdigit(*text));
    g_autofree char *copy = exact ? g_strdup(text) : normalize_punctuation(text);
    char *plain = copy, *last = copy + strlen(copy) - (*copy != '\0');
    if ((*plain == '[' && *last == ']') || (*plain == '{' && *last == '}')) {
        *last = '\0';
        plain++;
    } else if (*last == ',' && last > plain)
        *last = '\0';
    g_strstrip(plain);

    char *range = context_is_numeric(context) && !strchr(plain, '(') ? normalize_range(context, plain) : NULL;
    if (!range)
        range = normalize_count_range(context, plain);
    if (range)
        return range;
    if (context_is_numeric(context))
        return normalize_numbers(context, plain, repeats);

    g_auto(GStrv) items = parse_list(plain);
    return rewrite_items(context, items) ? g_strjoinv(", ", items) : g_strdup(plain);
}
