/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/latex.h"

#include <stdbool.h>
#include <string.h>

#include "report/format/table.h"

typedef struct {
    gunichar character;
    const char *latex;
} Spelling;

/* Characters that have a special meaning in LaTeX, or that its default fonts have under another name. */
static const Spelling in_text[] = {
    { 0xa0, "~" },
    { '\\', "\\textbackslash{}" },
    { '{', "\\{" },
    { '}', "\\}" },
    { '$', "\\$" },
    { '&', "\\&" },
    { '#', "\\#" },
    { '%', "\\%" },
    { '_', "\\_" },
    { '^', "\\textasciicircum{}" },
    { '~', "\\textasciitilde{}" },
    { '<', "\\textless{}" },
    { '>', "\\textgreater{}" },
    { '|', "\\textbar{}" },
    { '`', "\\textasciigrave{}" },
    { '"', "{\\ttfamily\\symbol{34}}" },
    { U'…', "\\ldots{}" },
    { U'–', "--" },
    { U'—', "---" },
    { U'“', "``" },
    { U'”', "''" },
    { U'„', ",," },
    { U'‘', "`" },
    { U'’', "'" },
    { U'§', "\\S{}" },
    { U'°', "\\ensuremath{^\\circ}" },
    { U'²', "\\ensuremath{^2}" },
    { U'³', "\\ensuremath{^3}" },
    { U'½', "1/2" },
    { U'€', "EUR" },
    { U'ı', "\\i{}" },
    { U'¿', "?`" },
    { U'¡', "!`" },
    { 0xad, "" },     /* soft hyphen */
    { 0x200c, "{}" }, /* zero-width non-joiner */
    { 0x200d, "" },   /* zero-width joiner */
};

static const Spelling in_math[] = {
    { U'±', "\\pm" },         { U'−', "-" },           { U'×', "\\times" },
    { U'→', "\\rightarrow" }, { U'←', "\\leftarrow" }, { U'↔', "\\leftrightarrow" },
    { U'↑', "\\uparrow" },    { U'↓', "\\downarrow" }, { U'≥', "\\geq" },
    { U'≤', "\\leq" },        { U'≠', "\\neq" },       { U'≈', "\\approx" },
    { U'µ', "\\mu" },         { U'·', "\\cdot" },      { U'•', "\\bullet" },
    { U'∞', "\\infty" },      { U'✓', "\\surd" },      { U'✗', "\\times" },
    { U'«', "\\ll" },         { U'»', "\\gg" },        { U'÷', "\\div" },
    { U'√', "\\surd" },       { U'†', "\\dagger" },
};

/* From α and from Α, in the order of Unicode. */
static const char *const small_greek[] = {
    "\\alpha", "\\beta",   "\\gamma",   "\\delta",  "\\varepsilon", "\\zeta", "\\eta",   "\\theta", "\\iota",
    "\\kappa", "\\lambda", "\\mu",      "\\nu",     "\\xi",         "o",      "\\pi",    "\\rho",   "\\varsigma",
    "\\sigma", "\\tau",    "\\upsilon", "\\varphi", "\\chi",        "\\psi",  "\\omega",
};
static const char *const capital_greek[] = {
    "A",    "B", "\\Gamma", "\\Delta", "E",       "Z",       "H", "\\Theta",   "I",     "K", "\\Lambda", "M",       "N",
    "\\Xi", "O", "\\Pi",    "P",       "\\Sigma", "\\Sigma", "T", "\\Upsilon", "\\Phi", "X", "\\Psi",    "\\Omega",
};

enum { OGONEK = 0x328 }; /* the default font encoding lacks it, and gets a cedilla instead */

/* Combining accents that all font encodings of LaTeX have. */
static const Spelling accents[] = {
    { 0x300, "\\`" }, { 0x301, "\\'" }, { 0x302, "\\^" },  { 0x303, "\\~" }, { 0x304, "\\=" },
    { 0x306, "\\u" }, { 0x307, "\\." }, { 0x308, "\\\"" }, { 0x30a, "\\r" }, { 0x30b, "\\H" },
    { 0x30c, "\\v" }, { 0x323, "\\d" }, { 0x326, "\\c" },  { 0x327, "\\c" }, { 0x328, "\\c" },
};

static const char *spelling_of(const Spelling *table, size_t count, gunichar character)
{
    for (size_t i = 0; i < count; i++)
        if (table[i].character == character)
            return table[i].latex;
    return NULL;
}

static const char *math_of(gunichar character)
{
    if (character >= U'α' && character <= U'ω')
        return small_greek[character - U'α'];
    if (character >= U'Α' && character <= U'Ω')
        return capital_greek[character - U'Α'];
    return spelling_of(in_math, G_N_ELEMENTS(in_math), character);
}

/* True for letters that LaTeX reads as UTF-8 in every font encoding. */
static bool is_usual(gunichar character)
{
    bool is_latin_1 = character >= U'À' && character <= U'ÿ' && !g_utf8_strchr("ÐÞðþ", -1, character);
    return character < 0x80 || is_latin_1 || g_utf8_strchr("ŁłŒœ", -1, character);
}

static void append_character(GString *out, gunichar character)
{
    const char *text = spelling_of(in_text, G_N_ELEMENTS(in_text), character), *math = math_of(character), *accent;
    gunichar base, mark;

    if (text)
        g_string_append(out, text);
    else if (math)
        g_string_append_printf(out, "\\ensuremath{%s}", math);
    else if (is_usual(character))
        g_string_append_unichar(out, character);
    else if (g_unichar_decompose(character, &base, &mark) && g_unichar_get_script(base) != G_UNICODE_SCRIPT_CYRILLIC &&
             (accent = spelling_of(accents, G_N_ELEMENTS(accents), mark))) {
        g_autoptr(GString) letter = g_string_new("");
        append_character(letter, base);
        if (mark == OGONEK)
            g_string_append_printf(out, "\\ifcsname\\csname f@encoding\\endcsname\\string\\k\\endcsname\\k{%s}\\else",
                                   letter->str);
        g_string_append_printf(out, "%s{%s}%s", accent, letter->str, mark == OGONEK ? "\\fi{}" : "");
    } else {
        g_string_append(out, "\\ifdefined\\Umathcode ");
        g_string_append_unichar(out, character);
        g_string_append_printf(out, "\\else{[}U+%04X{]}\\fi{}", character);
    }
}

static bool is_one_of(gunichar character, const char *set)
{
    return character && g_utf8_strchr(set, -1, character);
}

/* True if TeX would join two characters into another one, such as the hyphens of "--seed" into a dash. */
static bool forms_ligature(gunichar first, gunichar second)
{
    return (first == '-' && second == '-') || (is_one_of(first, "'’") && is_one_of(second, "'’”")) ||
           (is_one_of(first, "!?‘") && is_one_of(second, "‘“"));
}

enum {
    LONG_WORD = 28,  /* characters; more may not fit into a column beside a label */
    BREAK_EVERY = 8, /* the distance between the breaks in the rest of such a word */
};

void latex_append(GString *out, const char *text, LatexUse use)
{
    g_autofree char *composed = g_utf8_normalize(text, -1, G_NORMALIZE_NFC);

    /* After \\ and \item, these characters would belong to the command. */
    if (*text == '[' || *text == '*')
        g_string_append(out, "{}");

    guint length = 0; /* of the word so far */
    for (const char *c = composed ? composed : ""; *c; c = g_utf8_next_char(c)) {
        length = *c == ' ' ? 0 : length + 1;
        if (use != LATEX_LABEL && length >= LONG_WORD && (length - LONG_WORD) % BREAK_EVERY == 0)
            g_string_append(out, "\\penalty500{}");

        if (use == LATEX_CODE && *c == '\'')
            g_string_append(out, "\\textquotesingle{}");
        else if (use == LATEX_CODE && *c == '_')
            g_string_append(out, "\\symbol{95}"); /* \_ may be a rule, which cannot be copied */
        else if (use == LATEX_CODE && *c == ' ' && c[1] == ' ')
            g_string_append_c(out, '~');
        else
            append_character(out, g_utf8_get_char(c));

        if (forms_ligature(g_utf8_get_char(c), g_utf8_get_char(g_utf8_next_char(c))))
            g_string_append(out, "{}");
    }
}

/* A mark without a partner stays straight, and so does an apostrophe within a word. */
static void pair_marks(gunichar *text, gunichar straight, gunichar opening, gunichar closing)
{
    g_autoptr(GPtrArray) unclosed = g_ptr_array_new();
    bool begins_word = true;
    for (gunichar *c = text; *c; c++) {
        if (*c != straight) {
            begins_word = g_unichar_isspace(*c) || is_one_of(*c, "([“");
            continue;
        }

        bool before_word = g_unichar_isalnum(c[1]);
        if (begins_word ? c[1] && !g_unichar_isspace(c[1]) : before_word && !g_unichar_isalnum(c[-1])) {
            g_ptr_array_add(unclosed, c);
        } else if (unclosed->len && !before_word) {
            gunichar *partner = g_ptr_array_steal_index(unclosed, unclosed->len - 1);
            *partner = opening;
            *c = closing;
        }
    }
}

char *latex_pair_quotes(const char *text)
{
    g_autofree gunichar *characters = g_utf8_to_ucs4_fast(text, -1, NULL);
    pair_marks(characters, '"', U'“', U'”');
    pair_marks(characters, '\'', U'‘', U'’');
    return g_ucs4_to_utf8(characters, -1, NULL, NULL, NULL);
}

static char *safe_in_label(const char *name)
{
    return g_strcanon(g_strdup(name), G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS, '-');
}

static char *label_once(const char *label)
{
    return g_strdup_printf("\\ifcsname banyan %s\\endcsname\\else\\label{%s}"
                           "\\expandafter\\gdef\\csname banyan %s\\endcsname{}\\fi",
                           label, label, label);
}

char *latex_figure_labels(const char *stem, const char *name)
{
    g_autofree char *study = safe_in_label(stem);
    g_autofree char *full = g_strdup_printf("fig:%s-%s", study, name), *brief = g_strconcat("fig:", name, NULL);
    g_autofree char *first = label_once(full), *second = label_once(brief);
    return g_strconcat(first, "\n", second, NULL);
}

char *latex_table_label(const char *stem, const char *name)
{
    g_autofree char *both = g_strconcat(stem, *name ? "-" : "", name, NULL);
    g_autofree char *safe = safe_in_label(both);
    g_autofree char *label = g_strconcat("tab:", safe, NULL);
    return label_once(label);
}

/* True if `stop` points to the full stop of an abbreviation that rarely ends a sentence. */
static bool ends_abbreviation(const char *text, const char *stop)
{
    static const char *const known[] = { "vs.", "e.g.", "i.e.", "cf.", "approx.", "fig.", "eq.", NULL };
    const char *start = stop;
    while (start > text && start[-1] != ' ' && start[-1] != '(')
        start--;

    g_autofree char *word = g_ascii_strdown(start, stop + 1 - start);
    return g_strv_contains(known, word);
}

/* Returns the length of the first sentence.  A stop before a small letter, within quotation marks or after an
 * abbreviation does not end it, as in "Tree vs. GossipSub". */
static size_t first_sentence_length(const char *text)
{
    bool is_quoted = false;
    for (const char *c = text; *c; c++) {
        is_quoted ^= *c == '"';
        if (is_quoted || !strchr(".?!", *c) || c[1] != ' ' || ends_abbreviation(text, c))
            continue;

        const char *next = c + 1 + strspn(c + 1, " ");
        if (!g_unichar_islower(g_utf8_get_char(next)))
            return (size_t)(c + 1 - text);
    }
    return strlen(text);
}

char *latex_figure_caption(const char *text, const char *whole)
{
    g_autofree char *sentence = g_strndup(text, first_sentence_length(text));
    g_autofree char *brief = table_markup(sentence, TABLE_LATEX);
    return g_strdup_printf("\\caption[{%s}]{%s}", brief, whole);
}
