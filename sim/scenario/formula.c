/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A recursive-descent parser, and a stack machine for its output.
 *
 *     sum     = product { ("+" | "-") product }
 *     product = signed { ("*" | "/") signed }
 *     signed  = ("+" | "-") signed | operand [ "^" signed ]
 *     operand = NUMBER [ UNIT ] | "x" | [ FUNCTION ] "(" sum ")" */
#include "scenario/formula.h"

#include <math.h>
#include <string.h>

#include "core/each.h"
#include "core/error.h"
#include "core/spelling.h"
#include "core/table/title_unit.h"
#include "core/units.h"

typedef enum { OP_NUMBER, OP_X, OP_NEGATE, OP_CALL, OP_ADD, OP_SUBTRACT, OP_MULTIPLY, OP_DIVIDE, OP_POWER } Opcode;

typedef struct {
    const char *name;
    double (*apply)(double);
    bool has_pole; /* at 0 */
} Function;

typedef struct {
    Opcode code;
    double number;
    const Function *function;
} Operation;

static const Function functions[] = {
    { "exp", exp, false },    { "ln", log, true },     { "log2", log2, true },
    { "log10", log10, true }, { "sqrt", sqrt, false },
};

/* ---- one expression ---- */

typedef struct {
    const char *at;  /* the next character; after a fault, its place */
    const char *end; /* of the entry: a comma, or the end of the text */
    int nesting;
    GArray *postfix;
    GError **error;
} Parser;

/* Skips blanks, and returns the next byte; 0 at the end of the entry. */
static char peek(Parser *parser)
{
    while (parser->at < parser->end && blank_length(parser->at))
        parser->at += blank_length(parser->at);
    return parser->at < parser->end ? *parser->at : '\0';
}

static bool emit(Parser *parser, Operation operation)
{
    g_array_append_val(parser->postfix, operation);
    return true;
}

/* Returns the letters and digits at the present place.  Free them. */
static char *next_word(const Parser *parser)
{
    const char *end = parser->at;
    while (g_unichar_isalnum(g_utf8_get_char(end)) || *end == '_')
        end = g_utf8_next_char(end);
    return g_strndup(parser->at, (gsize)(end - parser->at));
}

static bool fail_at_character(const Parser *parser)
{
    g_autofree char *character = g_utf8_substring(parser->at, 0, 1);
    g_autofree char *shown = error_text(character);
    return error_set(parser->error, SIM_ERROR_SYNTAX, "unexpected '%s'; use numbers, x, + - * / ^ and round brackets",
                     shown);
}

/* Converts a number to a fraction or to seconds, if a unit follows it. */
static double take_unit(Parser *parser, double number)
{
    if (peek(parser) == '%') {
        parser->at++;
        return number / 100;
    }

    g_autofree char *word = next_word(parser);
    double ns = unit_size_of(g_str_equal(word, "µs") ? "us" : word, UNIT_TIME);
    if (ns == 0)
        return number;

    parser->at += strlen(word);
    return number * ns / SIM_S;
}

static bool parse_constant(Parser *parser)
{
    const char *end = parser->at + strspn(parser->at, G_CSET_DIGITS ".");
    if (g_ascii_tolower(*end) == 'e') {
        const char *exponent = end + 1 + (end[1] == '-' || end[1] == '+');
        if (g_ascii_isdigit(*exponent))
            end = exponent + strspn(exponent, G_CSET_DIGITS);
    }

    g_autofree char *digits = g_strndup(parser->at, (gsize)(end - parser->at));
    double number;
    if (!parse_number(digits, &number, NULL))
        return error_set(parser->error, SIM_ERROR_SYNTAX, "'%s' is not a finite number; write for example 0.9 or 1e-3",
                         digits);

    parser->at = end;
    return emit(parser, (Operation){ OP_NUMBER, .number = take_unit(parser, number) });
}

/* Reports what follows a complete sum in place of its end. */
static bool fail_after_sum(Parser *parser)
{
    if (peek(parser) == ')')
        return error_set(parser->error, SIM_ERROR_SYNTAX, "')' closes no bracket; remove it, or add '('");

    g_autofree char *word = next_word(parser);
    if (!*word && peek(parser) != '(')
        return fail_at_character(parser);
    return error_set(parser->error, SIM_ERROR_SYNTAX,
                     "operator missing before '%s'; write a product as 2 * x; a number can have %% or a unit of time",
                     *word ? word : "(");
}

static bool parse_sum(Parser *parser);

static bool parse_brackets(Parser *parser)
{
    const char *open = parser->at;
    if (parser->nesting == FORMULA_NESTING_MAX)
        return error_set(parser->error, SIM_ERROR_RANGE, "brackets are nested too deeply; use at most %d levels",
                         FORMULA_NESTING_MAX);

    parser->at++;
    parser->nesting++;
    if (!parse_sum(parser))
        return false;

    if (!peek(parser)) {
        parser->at = open;
        return error_set(parser->error, SIM_ERROR_SYNTAX, "'(' is not closed; add ')'");
    }
    if (peek(parser) != ')')
        return fail_after_sum(parser);

    parser->at++;
    parser->nesting--;
    return true;
}

static bool parse_name(Parser *parser, const char *name)
{
    if (g_str_equal(name, "x")) {
        parser->at++;
        return emit(parser, (Operation){ .code = OP_X });
    }

    for (const Function *function = functions; function < functions + G_N_ELEMENTS(functions); function++) {
        if (!g_str_equal(name, function->name))
            continue;

        parser->at += strlen(name);
        if (peek(parser) != '(')
            return error_set(parser->error, SIM_ERROR_SYNTAX, "'(' missing after '%s'; write %s(x)", name, name);
        return parse_brackets(parser) && emit(parser, (Operation){ OP_CALL, .function = function });
    }
    return error_set(parser->error, SIM_ERROR_UNKNOWN,
                     "unknown name '%s'; use x, exp, ln, log2, log10 or sqrt, and end a label with ':'", name);
}

static bool parse_operand(Parser *parser)
{
    char next = peek(parser);
    if (g_ascii_isdigit(next) || next == '.')
        return parse_constant(parser);
    if (next == '(')
        return parse_brackets(parser);
    if (next == '*' && parser->postfix->len && parser->at[-1] == '*')
        return error_set(parser->error, SIM_ERROR_SYNTAX, "'**' is not an operator; write a power as x ^ 2");
    if (!next || strchr("*/^)", next))
        return error_set(parser->error, SIM_ERROR_SYNTAX, "value missing; add a number or x");

    g_autofree char *name = next_word(parser);
    return *name ? parse_name(parser, name) : fail_at_character(parser);
}

/* As in mathematics, -x ^ 2 is -(x ^ 2), and 2 ^ 3 ^ 2 is 2 ^ 9. */
static bool parse_signed(Parser *parser)
{
    char sign = peek(parser);
    if (sign == '+' || sign == '-') {
        parser->at++;
        return parse_signed(parser) && (sign == '+' || emit(parser, (Operation){ .code = OP_NEGATE }));
    }

    if (!parse_operand(parser))
        return false;
    if (peek(parser) != '^')
        return true;

    parser->at++;
    return parse_signed(parser) && emit(parser, (Operation){ .code = OP_POWER });
}

static bool parse_product(Parser *parser)
{
    if (!parse_signed(parser))
        return false;

    while (peek(parser) == '*' || peek(parser) == '/') {
        Opcode code = *parser->at++ == '*' ? OP_MULTIPLY : OP_DIVIDE;
        if (!parse_signed(parser))
            return false;
        emit(parser, (Operation){ .code = code });
    }
    return true;
}

static bool parse_sum(Parser *parser)
{
    if (!parse_product(parser))
        return false;

    while (peek(parser) == '+' || peek(parser) == '-') {
        Opcode code = *parser->at++ == '+' ? OP_ADD : OP_SUBTRACT;
        if (!parse_product(parser))
            return false;
        emit(parser, (Operation){ .code = code });
    }
    return true;
}

/* ---- the list ---- */

static void formula_free(gpointer data)
{
    Formula *formula = data;
    g_free(formula->label);
    g_free(formula->text);
    g_array_unref(formula->postfix);
    g_free(formula);
}

/* Returns the first comma outside brackets and quotes, or else the end of the text. */
static const char *entry_end(const char *start)
{
    const char *at = start;
    for (int nesting = 0; *at && (*at != ',' || nesting > 0); at++) {
        bool is_inch_mark = at > start && g_ascii_isdigit(at[-1]);
        if (*at == '"' && !is_inch_mark && strchr(at + 1, '"'))
            at = strchr(at + 1, '"');
        nesting += (*at == '(') - (*at == ')');
    }
    return at;
}

static void take_label(Parser *parser, Formula *formula)
{
    const char *colon = g_strrstr_len(parser->at, parser->end - parser->at, ":");
    if (!colon)
        return;

    g_autofree char *written = g_strstrip(g_strndup(parser->at, (gsize)(colon - parser->at)));
    g_autofree char *label = quotes_removed(written);
    if (*label)
        formula->label = g_steal_pointer(&label);
    parser->at = colon + 1;
}

static bool parse_entry(Parser *parser, Formula *formula)
{
    (void)peek(parser);
    if (g_utf8_strlen(parser->at, parser->end - parser->at) > FORMULA_LENGTH_MAX)
        return error_set(parser->error, SIM_ERROR_RANGE, "the formula is too long; use at most %d characters",
                         FORMULA_LENGTH_MAX);

    take_label(parser, formula);
    formula->text = g_strstrip(g_strndup(parser->at, (gsize)(parser->end - parser->at)));
    parser->postfix = formula->postfix;
    if (!parse_sum(parser))
        return false;
    if (peek(parser))
        return fail_after_sum(parser);

    /* "0,9 ^ x" would silently give two curves. */
    if (*parser->end == ',' && g_ascii_isdigit(parser->end[-1]) && g_ascii_isdigit(parser->end[1]))
        return error_set(parser->error, SIM_ERROR_SYNTAX,
                         "comma within a number; write 0.9 or 1000, or put a blank between two formulas");
    return true;
}

static bool parse_entries(Parser *parser, GPtrArray *formulas)
{
    while (formulas->len < FORMULAS_MAX) {
        Formula *formula = g_new0(Formula, 1);
        formula->postfix = g_array_new(FALSE, FALSE, sizeof(Operation));
        g_ptr_array_add(formulas, formula);

        parser->end = entry_end(parser->at);
        if (!parse_entry(parser, formula))
            return false;
        if (!*parser->end)
            return true;
        parser->at = parser->end + 1;
    }
    return error_set(parser->error, SIM_ERROR_RANGE, "too many formulas; use at most %d", FORMULAS_MAX);
}

GPtrArray *formulas_parse(const char *text, gsize *offset, GError **error)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1); /* stored results can have any bytes */
    g_autoptr(GPtrArray) formulas = g_ptr_array_new_with_free_func(formula_free);
    Parser parser = { .at = valid, .error = error };
    if (parse_entries(&parser, formulas))
        return g_steal_pointer(&formulas);

    if (offset)
        *offset = MIN((gsize)(parser.at - valid), strlen(text));
    return NULL;
}

/* ---- evaluation ---- */

/* The values of a subexpression at the two ends of an interval. */
typedef struct {
    double a, b;
    bool has_zero; /* it is known to be 0 at them or between them */
} Values;

static const Values undefined = { NAN, NAN, false };

static Values apply_unary(const Operation *operation, Values value)
{
    if (operation->code == OP_NEGATE)
        return (Values){ -value.a, -value.b, value.has_zero };

    const Function *function = operation->function;
    if (function->has_pole && value.has_zero)
        return undefined;
    return (Values){ function->apply(value.a), function->apply(value.b), value.has_zero && function->apply(0) == 0 };
}

static Values apply_binary(Opcode code, Values left, Values right)
{
    switch (code) {
    case OP_ADD:
        return (Values){ left.a + right.a, left.b + right.b, false };
    case OP_SUBTRACT:
        return (Values){ left.a - right.a, left.b - right.b, false };
    case OP_MULTIPLY:
        return (Values){ left.a * right.a, left.b * right.b, left.has_zero || right.has_zero };
    case OP_DIVIDE:
        return right.has_zero ? undefined : (Values){ left.a / right.a, left.b / right.b, left.has_zero };
    default:
        g_assert(code == OP_POWER);
        if (left.has_zero && right.a < 0)
            return undefined;
        return (Values){ pow(left.a, right.a), pow(left.b, right.b), left.has_zero && right.a > 0 };
    }
}

static Values evaluate(const Formula *formula, double a, double b)
{
    Values stack[FORMULA_LENGTH_MAX] = { 0 };
    guint height = 0;
    FOR_ITEMS (const Operation, operation, formula->postfix) {
        Values result;
        if (operation->code == OP_NUMBER) {
            result = (Values){ operation->number, operation->number, false };
        } else if (operation->code == OP_X) {
            result = (Values){ a, b, false };
        } else if (operation->code == OP_NEGATE || operation->code == OP_CALL) {
            g_assert(height >= 1);
            height--;
            result = apply_unary(operation, stack[height]);
        } else {
            g_assert(height >= 2);
            height -= 2;
            result = apply_binary(operation->code, stack[height], stack[height + 1]);
        }

        if (isnan(result.a) || isnan(result.b))
            return undefined;
        result.has_zero |= fmin(result.a, result.b) <= 0 && fmax(result.a, result.b) >= 0;
        stack[height++] = result;
    }

    g_assert(height == 1);
    return isfinite(stack[0].a) && isfinite(stack[0].b) ? stack[0] : undefined;
}

double formula_value(const Formula *formula, double x)
{
    return evaluate(formula, x, x).a;
}

bool formula_connects(const Formula *formula, double a, double b)
{
    return !isnan(evaluate(formula, a, b).a);
}
