/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/literal.h"

#include <json-glib/json-glib.h>
#include <string.h>

#define BLANKS " \t\r\n"
#define OPENING "[{("
#define CLOSING "]})"

/* Returns the quote that closes the one at `p`; or `p`. */
static const char *closing_quote(const char *p)
{
    for (const char *q = p + 1; *q; q += 1 + (*q == '\\' && q[1]))
        if (*q == *p)
            return q;
    return p;
}

/* The apostrophe in O'Hare is no quote.  Python puts u before some strings, and b before bytes. */
static bool opens_quote(const char *text, const char *p)
{
    if (*p != '"' && *p != '\'')
        return false;

    const char *start = p - (p > text && strchr("ub", p[-1]));
    return start == text || strchr(BLANKS OPENING ",;:|", start[-1]);
}

/* Also raises *deepest to the deepest level of brackets on the way. */
static const char *scan(const char *text, const char *separators, unsigned *deepest)
{
    unsigned depth = 0;
    const char *p = text;
    for (; *p; p++) {
        if (g_ascii_isalnum(*p))
            continue;
        if (!depth && strchr(separators, *p))
            break;

        if (*p == '[' || *p == '{' || *p == '(')
            depth++;
        else if (*p == ']' || *p == '}' || *p == ')')
            depth -= depth > 0;
        else if (opens_quote(text, p))
            p = closing_quote(p);
        *deepest = MAX(*deepest, depth);
    }
    return p;
}

const char *literal_end(const char *text, const char *separators)
{
    unsigned deepest = 0;
    return scan(text, separators, &deepest);
}

unsigned literal_depth(const char *text)
{
    unsigned deepest = 0;
    (void)scan(text, "", &deepest);
    return deepest;
}

static bool ends_with_its_bracket(const char *open)
{
    const char *close = literal_end(open + 1, CLOSING);
    return *close == CLOSING[strchr(OPENING, *open) - OPENING] && !close[1];
}

/* Returns the value in a text such as np.int64(1), frozenset({1}) or array([1], dtype=int8); else the text.  Free it. */
static char *without_type(const char *literal)
{
    g_autofree char *text = g_strstrip(g_strdup(literal));
    if (g_str_equal(text, "set()") || g_str_equal(text, "frozenset()"))
        return g_strdup("{}");

    char *open = text + strspn(text, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._");
    if (open == text || *open != '(' || !ends_with_its_bracket(open))
        return g_steal_pointer(&text);

    bool has_type = g_str_has_prefix(text, "np.") || g_str_has_prefix(text, "Decimal(") || strchr("[{", open[1]);
    return has_type ? g_strndup(open + 1, (gsize)(literal_end(open + 1, ",)") - open - 1)) : g_steal_pointer(&text);
}

static char *without_quotes(const char *quoted)
{
    g_autoptr(JsonNode) json = *quoted == '"' && strchr(quoted, '\\') ? json_from_string(quoted, NULL) : NULL;
    if (json)
        return g_utf8_make_valid(json_node_get_string(json), -1);

    GString *text = g_string_new(NULL);
    for (const char *p = quoted + 1; p[1]; p++) {
        p += *p == '\\' && strchr("\\'\"", p[1]);
        g_string_append_c(text, *p);
    }
    return g_string_free(text, FALSE);
}

char *literal_text(const char *literal)
{
    g_autofree char *text = without_type(literal);
    const char *quote = text + (*text == 'u'); /* as Python 2 marks its strings */
    bool is_quoted = opens_quote(quote, quote) && quote[1] && closing_quote(quote) == text + strlen(text) - 1;
    return is_quoted ? without_quotes(quote) : g_steal_pointer(&text);
}

char *literal_inside(const char *literal, char *bracket)
{
    g_autofree char *text = strpbrk(literal, OPENING) ? without_type(literal) : NULL;
    if (!text || !*text || !strchr(OPENING, *text) || !ends_with_its_bracket(text))
        return NULL;

    /* A tuple with one item has a comma too, so (unknown) is none. */
    g_autofree char *inside = g_strstrip(g_strndup(text + 1, strlen(text) - 2));
    if (*text == '(' && *inside && !*literal_end(inside, ","))
        return NULL;

    *bracket = *text;
    return g_steal_pointer(&inside);
}

/* PostgreSQL writes an address such as host:80 without quotes, and without a blank. */
const char *literal_colon(const char *text)
{
    const char *colon = literal_end(text, ":,");
    return *colon == ':' && colon > text && (colon[1] == ' ' || strchr("'\"", colon[-1])) ? colon : NULL;
}

bool literal_is_null(const char *literal)
{
    static const char *const words[] = { "NULL", "null", "None", "nan", "NaN", "<NA>", NULL };
    g_autofree char *text = without_type(literal);
    return g_strv_contains(words, text);
}
