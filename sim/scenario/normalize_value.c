/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Normalizes the spelling of one value.  Throughout, `text` is the value as written, `plain` is the result of
 * normalize_punctuation(), and `inner` is the text between the parentheses of a call. */
#include <math.h>
#include <string.h>

#include "core/arrivals.h"
#include "core/declared.h"
#include "core/spelling.h"
#include "core/strv.h"
#include "core/warning.h"
#include "failure/link_cut.h"
#include "scenario/normalize.h"

Unit context_unit(const ValueContext *context)
{
    if (context->latency)
        return UNIT_TIME;

    switch (context->param->type) {
    case PARAM_DURATION:
    case PARAM_DURATION_LAW:
        return UNIT_TIME;
    case PARAM_SIZE:
    case PARAM_SIZE_LAW:
        return UNIT_SIZE;
    case PARAM_BANDWIDTH_LAW:
        return UNIT_BANDWIDTH;
    case PARAM_RATE:
        return UNIT_RATE;
    case PARAM_SHARE:
    case PARAM_LOSS:
    case PARAM_MEMBERS:
    case PARAM_AMOUNT:
        return UNIT_SHARE;
    default:
        return UNIT_NONE;
    }
}

static bool is_whole(const ValueContext *context)
{
    return context->param->type == PARAM_COUNT || context->param->type == PARAM_WHOLE;
}

bool context_is_numeric(const ValueContext *context)
{
    return context_unit(context) != UNIT_NONE || is_whole(context) || context->param->type == PARAM_NUMBER;
}

/* True if `at` lies in a name between brackets, as in bytes[nodes.a;b] or nodes(a;b). */
static bool is_in_name(const char *text, const char *at)
{
    const char *before = at;
    while (before > text && !strchr("[]() \t", before[-1]))
        before--;
    char after = at[strcspn(at, "[]() \t")];
    return before > text && ((before[-1] == '[' && after == ']') || (before[-1] == '(' && after == ')'));
}

char *normalize_punctuation(const char *text)
{
    g_autoptr(GString) out = g_string_new(NULL);
    for (const char *p = text; *p;) {
        size_t blank = (guchar)*p < 0x80 ? 0 : blank_length(p);
        bool apart = p > text && g_ascii_isspace(p[-1]), listed = g_ascii_isdigit(p[1 + strspn(p + 1, " ")]);
        if ((*p == ';' && !listed && !is_in_name(text, p)) || (apart && g_str_has_prefix(p, "//")))
            break;

        if (blank) {
            g_string_append_c(out, ' ');
            p += blank;
        } else if (g_str_has_prefix(p, "…")) {
            g_string_append(out, "..");
            p += strlen("…");
        } else if (g_str_has_prefix(p, "‑")) {
            g_string_append_c(out, '-');
            p += strlen("‑");
        } else
            g_string_append_c(out, *p++);
    }

    g_autofree char *bare = quotes_removed(g_strstrip(out->str));
    return g_strdup(*g_strstrip(bare) ? bare : text);
}

char **list_split_loosely(const char *text)
{
    g_autofree char *copy = g_strdup(text);
    bool semicolons = strchr(text, ';') != NULL;

    /* \1 stands for a comma within a number while the list is split. */
    for (char *p = copy; *p; p++)
        if (*p == ';')
            *p = ',';
        else if (*p == ',' && p > copy && g_ascii_isdigit(p[-1]) && g_ascii_isdigit(p[1]) &&
                 (semicolons || !strchr(text, '(')))
            *p = '\1';

    char **items = parse_list(copy);
    for (char **item = items; *item; item++)
        g_strdelimit(*item, "\1", ',');
    return items;
}

void list_fill_units(char **items, Unit unit)
{
    Numeral numeral;
    const char *name = NULL;
    guint count = g_strv_length(items);
    for (guint i = 0; i < count; i++)
        if (numeral_read(items[i], &numeral) && unit_spelled(numeral.rest, unit))
            name = unit_spelled(numeral.rest, unit);

    for (guint i = count; name && i-- > 0;) {
        if (!numeral_read(items[i], &numeral))
            continue;
        if (unit_spelled(numeral.rest, unit))
            name = unit_spelled(numeral.rest, unit);
        if (*numeral.rest)
            continue;
        string_reset(&items[i], g_strjoin(" ", items[i], name, NULL));
    }
}

/* Reports a number such as 1,500, and chooses one of its readings to avoid further errors. */
static void report_ambiguous(const ValueContext *context, const char *text, Numeral *numeral)
{
    g_autofree char *small = format_number(g_ascii_strtod(numeral->plain, NULL));
    numeral_as_thousands(numeral);
    faults_add(context->faults, context->line, context->title, context->key, "'%s' is ambiguous; write %s or %s", text,
               numeral->plain, small);
}

#define MAX_WHOLE 1e15       /* a double holds 15 decimal digits exactly */
#define WHOLE_TOLERANCE 1e-6 /* absorbs the rounding error of products such as 1.1k */

/* Returns the multiplier of a suffix such as the k of 10k; 1 for any other text. */
static double suffix_multiplier(const char *suffix)
{
    if (strcmp(suffix, "k") == 0 || strcmp(suffix, "K") == 0)
        return 1e3;
    if (strcmp(suffix, "M") == 0 || strcmp(suffix, "million") == 0)
        return 1e6;
    return 1;
}

/* Rewrites a number without a unit, such as 10k, 1e3, 1,000 or 0,5. */
static char *normalize_number(const ValueContext *context, const char *text, bool whole)
{
    Numeral numeral;
    double value;
    if (!numeral_read(text, &numeral) || (whole ? !text[strspn(text, "0123456789")] : parse_number(text, &value, NULL)))
        return g_strdup(text);

    double factor = suffix_multiplier(numeral.rest);
    if (factor == 1 && *numeral.rest)
        return g_strdup(text);

    if (numeral.doubtful && factor == 1 && whole && numeral.mark == ',')
        numeral_as_thousands(&numeral);
    else if (numeral.doubtful && (factor == 1 || numeral.mark == ','))
        report_ambiguous(context, text, &numeral);

    value = g_ascii_strtod(numeral.plain, NULL) * factor;
    bool is_no_count = signbit(value) || value >= MAX_WHOLE || fabs(value - round(value)) > WHOLE_TOLERANCE;
    if (!isfinite(value) || (whole && is_no_count))
        return g_strdup(text);
    return format_number(whole ? round(value) : value);
}

/* Warns about a size such as "1.500 B", whose point was probably meant as a thousands separator. */
static void warn_of_bytes(const ValueContext *context, const char *text, const Numeral *numeral)
{
    double bytes;
    if (!numeral->doubtful || !parse_quantity(text, UNIT_SIZE, &bytes, NULL) || strcmp(numeral->rest, "B") != 0)
        return;

    Numeral whole = *numeral;
    numeral_as_thousands(&whole);
    faults_add(faults_warnings(context->faults), context->line, context->title, context->key,
               "'%s' is read as %.0f B, not as "
               "%s B; write a whole number of bytes, without a point",
               text, round(bytes), whole.plain);
}

static char *normalize_quantity(const ValueContext *context, const char *text, Unit unit)
{
    Numeral numeral;
    double value;
    if (unit == UNIT_NONE)
        return normalize_number(context, text, false);
    if (!numeral_read(text, &numeral))
        return g_strdup(text);

    const char *name = *numeral.rest ? unit_spelled(numeral.rest, unit) : "";
    if (!name)
        return g_strdup(text);
    if (strcmp(name, numeral.rest) == 0 && parse_quantity(text, unit, &value, NULL)) {
        if (unit == UNIT_SIZE)
            warn_of_bytes(context, text, &numeral);
        return g_strdup(text);
    }

    if (numeral.doubtful && numeral.mark == ',') {
        bool bytes = unit == UNIT_SIZE && strcmp(name, "B") == 0;
        if (bytes)
            numeral_as_thousands(&numeral);
        else if (unit != UNIT_SHARE)
            report_ambiguous(context, text, &numeral);
    }
    return g_strchomp(g_strjoin(" ", numeral.plain, name, NULL));
}

/* Returns yes or no for the words that mean them; else NULL. */
static const char *yes_or_no(const char *word)
{
    static const char *const yes[] = { "yes", "true", "on", "y", "1", "enabled", NULL };
    static const char *const no[] = { "no", "false", "off", "n", "0", "disabled", NULL };
    if (g_strv_contains(yes, word))
        return "yes";
    return g_strv_contains(no, word) ? "no" : NULL;
}

/* Returns a call with these arguments; `text` if nothing has changed.  Free the result. */
static char *call_of(const char *text, const char *name, char **arguments)
{
    g_autofree char *inner = NULL, *old = parse_call(text, &inner), *all = g_strjoinv(", ", arguments);
    g_auto(GStrv) before = parse_list(old ? inner : "");
    bool same =
        old && strcmp(old, name) == 0 && g_strv_equal((const char *const *)before, (const char *const *)arguments);
    return same ? g_strdup(text) : g_strdup_printf("%s(%s)", name, all);
}

/* Splits a text of the form "Name (inner)".  Returns the usual spelling of the name, or NULL for another text. */
static char *split_call(const char *text, char **inner)
{
    const char *open = strchr(text, '(');
    if (!open || !g_str_has_suffix(text, ")") || !g_ascii_isalpha(*text))
        return NULL;
    g_autofree char *name = g_strndup(text, (gsize)(open - text));
    *inner = g_strstrip(g_strndup(open + 1, strlen(open) - 2));
    return typed_word(name);
}

static char *normalize_choice(const ValueContext *context, const char *text)
{
    g_auto(GStrv) choices = g_strsplit(context->param->choices, "|", -1);
    g_autofree char *inner = NULL, *name = split_call(text, &inner), *word = typed_word(text);
    const char *others[] = { word, yes_or_no(word), unit_spelled(text, UNIT_TIME) };
    for (char **choice = choices; *choice; choice++)
        (*choice)[strcspn(*choice, "(")] = '\0';

    if (g_strv_contains((const char *const *)choices, text))
        return g_strdup(text);
    if (name && g_strv_contains((const char *const *)choices, name))
        return g_str_has_prefix(text, name) && text[strlen(name)] == '(' ? g_strdup(text)
                                                                         : g_strdup_printf("%s(%s)", name, inner);

    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        for (char **choice = choices; others[i] && *choice; choice++)
            if (g_ascii_strcasecmp(*choice, others[i]) == 0)
                return g_strdup(*choice);
    return g_strdup(text);
}

/* Rewrites a distribution or a model of loss. */
static char *normalize_distribution(const ValueContext *context, const char *text, const char *name, const char *inner)
{
    g_auto(GStrv) arguments = parse_list(inner);
    bool loss = context_unit(context) == UNIT_SHARE,
         all_have_unit = strcmp(name, "uniform") == 0 || strcmp(name, "normal") == 0;
    guint expected = strcmp(name, "constant") == 0 || strcmp(name, "exponential") == 0 ? 1 : 2;
    if (strcmp(name, "empirical") == 0)
        return g_str_has_prefix(text, name) ? g_strdup(text) : g_strdup_printf("%s(%s)", name, inner);

    if (strchr(inner, ';') || (!loss && g_strv_length(arguments) > expected)) {
        g_auto(GStrv) loose = list_split_loosely(inner);
        if (loss || g_strv_length(loose) == expected) {
            g_strfreev(arguments);
            arguments = g_steal_pointer(&loose);
        }
    }

    if (all_have_unit)
        list_fill_units(arguments, context_unit(context));
    for (guint i = 0; arguments[i]; i++) {
        g_autofree char *given = arguments[i];
        arguments[i] =
            normalize_quantity(context, given, !i || all_have_unit || loss ? context_unit(context) : UNIT_NONE);
    }
    return call_of(text, name, arguments);
}

/* Rewrites a network with its arguments, such as matrix(FILE, ms, missing = drop). */
static char *normalize_network(const ValueContext *context, const char *text, const Variant *network, const char *inner)
{
    g_auto(GStrv) arguments = parse_list(inner);
    const Param *positional = network->params;
    for (guint i = 0; arguments[i]; i++) {
        const char *given = arguments[i], *equals = strchr(given, '=');
        g_autofree char *key = equals ? g_strndup(given, (gsize)(equals - given)) : NULL;
        g_autofree char *canonical = key ? typed_word(key) : NULL;
        const Param *named = canonical ? params_find(network->params, canonical) : NULL;

        ValueContext argument = *context;
        argument.latency = false;
        argument.param = named;
        if (!equals && positional && positional->type)
            argument.param = positional++;
        if (!argument.param)
            continue;

        const char *old = named ? equals + 1 + strspn(equals + 1, " \t") : given;
        g_autofree char *value =
            argument.param->type == PARAM_TEXT ? quotes_removed(old) : normalize_value(&argument, old);
        if (strcmp(value, old) == 0 && (!named || strcmp(g_strstrip(key), canonical) == 0))
            continue;

        string_reset(&arguments[i], named ? g_strdup_printf("%s = %s", canonical, value) : g_strdup(value));
    }
    return call_of(text, network->name, arguments);
}

/* Returns the kind with this name in any spelling, or NULL. */
static const Variant *find_kind(const Category *kinds, const char *name)
{
    g_autofree char *word = typed_word(name);
    const Variant *found = category_find(kinds, name, NULL) ?: category_find(kinds, word, NULL);
    if (!found && kinds == category_of("overlay") && strcmp(word, "full-mesh") == 0)
        return category_find(kinds, "complete", NULL);
    return found;
}

static char *normalize_latency(const ValueContext *context, const char *text, const char *plain)
{
    /* The arguments can be paths, in which every character counts. */
    bool call = g_ascii_isalpha(*text) && g_str_has_suffix(text, ")") && !strstr(text, ") ;") && !strstr(text, ") //");
    const char *whole = call ? text : plain;
    g_autofree char *inner = NULL, *name = split_call(whole, &inner), *own = g_strndup(whole, strcspn(whole, "( "));

    const Variant *network = name ? category_find(category_of("network"), own, NULL) : NULL;
    if (!network)
        network = find_kind(category_of("network"), name ? name : whole);
    if (network)
        return name ? normalize_network(context, whole, network, inner) : g_strdup(network->name);
    return name ? normalize_distribution(context, whole, name, inner) : normalize_quantity(context, plain, UNIT_TIME);
}

/* Nodes can have any name, so a text is rewritten only if it then selects nodes without names. */
static char *normalize_nodes(const ValueContext *context, const char *text, const char *plain)
{
    g_auto(Nodes) nodes = { 0 };
    Numeral numeral;
    bool members = context->param->type == PARAM_MEMBERS;
    if (members ? nodes_parse_members(text, &nodes, NULL) : nodes_parse(text, &nodes, NULL))
        return g_strdup(text);

    g_autofree char *inner = NULL, *name = split_call(plain, &inner), *canonical = NULL;
    if (name)
        canonical = g_strdup_printf("%s(%s)", name, inner);
    else if (!members || !numeral_read(plain, &numeral))
        canonical = g_strdup(plain);
    else if (unit_spelled(numeral.rest, UNIT_SHARE) || (numeral.mark && !*numeral.rest))
        canonical = normalize_quantity(context, plain, UNIT_SHARE);
    else
        canonical = normalize_number(context, plain, true);

    if (members ? nodes_parse_members(canonical, &nodes, NULL) : nodes_parse(canonical, &nodes, NULL))
        return g_steal_pointer(&canonical);

    /* [nodes] reads these forms itself.  Their arguments can be titles or names, so a usual spelling stays. */
    static const char *const of_sets[] = { "each", "heaviest", "place", NULL };
    if (members && name && g_strv_contains(of_sets, name) && !g_str_has_prefix(text, name))
        return g_steal_pointer(&canonical);

    /* where() is resolved later, when the node table is known. */
    g_autofree char *lower = g_ascii_strdown(plain, -1);
    if (*text != *plain && strstr(lower, "where(") && strchr(plain, '='))
        return g_strdup(plain);

    const char *comment = strstr(text, " ; ");
    return comment && *text != '"' ? g_strndup(text, (gsize)(comment - text)) : g_strdup(text);
}

char *normalize_value(const ValueContext *context, const char *text)
{
    const Param *param = context->param;
    g_autofree char *plain = normalize_punctuation(text), *word = typed_word(plain), *inner = NULL;
    if (context->latency)
        return normalize_latency(context, text, plain);
    if (context->kinds)
        return g_strdup(find_kind(context->kinds, plain) ? find_kind(context->kinds, plain)->name : plain);

    if (link_cut_is_links(param) || (param->type == PARAM_TEXT && param->name && strcmp(param->name, "group") == 0))
        return quotes_removed(text);
    if (param == params_find(network_params, "sites"))
        return g_steal_pointer(&plain);
    if (param->type == PARAM_TEXT || param->type == PARAM_FILE)
        return g_strdup(text);
    if (param->type == PARAM_BOOL)
        return g_strdup(yes_or_no(word) ? yes_or_no(word) : plain);
    if (param->type == PARAM_CHOICE)
        return normalize_choice(context, plain);
    if (param->type == PARAM_NODES || param->type == PARAM_MEMBERS)
        return normalize_nodes(context, text, plain);

    if (strcmp(word, "off") == 0 || strcmp(word, "unlimited") == 0 || strcmp(word, "auto") == 0)
        return g_strdup(word);
    if (g_strcmp0(param->fallback, "off") == 0 && g_ascii_isalpha(*word) &&
        (g_strcmp0(yes_or_no(word), "no") == 0 || strcmp(word, "none") == 0))
        return g_strdup("off");

    if (is_whole(context) || (param->type == PARAM_AMOUNT && !strchr(plain, '%')))
        return normalize_number(context, plain, true);
    bool names_data =
        g_str_has_prefix(text, "empirical") || g_str_has_prefix(text, "column") || g_str_has_prefix(text, "link");
    if (names_data && g_str_has_suffix(text, ")"))
        return g_strdup(text);

    if (key_is(param, KEY_TAKES_RATE) && arrivals_text_is_rate(plain))
        return normalize_quantity(context, plain, UNIT_RATE);

    g_autofree char *name = split_call(plain, &inner);
    return name ? normalize_distribution(context, plain, name, inner)
                : normalize_quantity(context, plain, context_unit(context));
}
