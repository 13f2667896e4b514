/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the separator of a table, and splits its lines into cells. */
#include "core/table/split.h"

#include <string.h>

enum { SAMPLE_LINES = 40 }; /* enough for the data to outnumber the captions above it */
enum { BLANK_RUN = 2 };     /* a pseudo-character for the separator "two or more blanks" */

typedef struct {
    const char *p;
    char separator;
    unsigned line;
    bool started;         /* a line with cells has been found */
    bool ignore_brackets; /* a bracket in this line is not closed, so brackets have no effect */
    bool unclosed;        /* a quote is not closed */
    const char *comment;  /* the text after the last # above the first line with cells; or NULL */
    unsigned comment_line;
} Cursor;

typedef struct {
    const char *start, *end;
    bool quoted;
} Field;

/* True for a line such as |---|:--:| in Markdown, or +----+ in the output of a database. */
static bool is_ruler(const char *line)
{
    size_t length = strspn(line, "-=+|: \t\r");
    return (!line[length] || line[length] == '\n') &&
           (g_strstr_len(line, (gssize)length, "---") || g_strstr_len(line, (gssize)length, "===") ||
            g_strstr_len(line, (gssize)length, "|-") || g_strstr_len(line, (gssize)length, ":-"));
}

static bool is_comment(const Cursor *c, const char *start)
{
    if (*start == '%')
        return c->separator == ' ' || start[1] == ' ' || start[1] == '%';
    if (*start == '`')
        return g_str_has_prefix(start, "```");
    if (*start != '#')
        return false;

    bool index_title = !c->started && (start[1] == ',' || start[1] == ';') && g_ascii_isalpha(start[2]);
    static const char *const errors[] = { "#N/A", "#DIV/0!", "#VALUE!", "#REF!", "#NUM!", "#NAME?" }; /* of a formula */
    for (size_t i = 0; i < G_N_ELEMENTS(errors); i++)
        if (g_str_has_prefix(start, errors[i]))
            return false;
    return !index_title;
}

/* Moves to the next line with cells.  False at the end of the text. */
static bool next_line(Cursor *c)
{
    while (*c->p) {
        const char *start = c->p;
        while (*start == ' ' || *start == '\t' || *start == '\r')
            start++;

        c->line++;
        c->ignore_brackets = false;
        if (*start && *start != '\n' && !is_comment(c, start) && !(strchr("-=+|:", *start) && is_ruler(start))) {
            c->started = true;
            return true;
        }

        if (*start == '#' && !c->started) {
            c->comment = start + strspn(start, "# \t");
            c->comment_line = c->line;
        }
        c->p = start + strcspn(start, "\n");
        c->p += *c->p == '\n';
    }
    return false;
}

/* Returns the bracket that closes the one at `p` in the same line; or `p`. */
static const char *closing_bracket(Cursor *c, const char *p)
{
    unsigned depth = 0;
    for (const char *q = p; !c->ignore_brackets && *q && *q != '\n'; q++) {
        depth += *q == '(' || *q == '{';
        if ((*q == ')' || *q == '}') && !--depth)
            return q;
    }
    c->ignore_brackets = true;
    return p;
}

static const char *field_end(Cursor *c, const char *p)
{
    char separator = c->separator == BLANK_RUN ? '\t' : c->separator;
    bool blanks = separator == ' ' || c->separator == BLANK_RUN, brackets = separator == ',' || separator == ' ';
    for (; *p && *p != '\n' && *p != separator; p++) {
        if (blanks && (*p == '\t' || *p == '\r' || (*p == ' ' && p[1] == ' ')))
            break;
        if (brackets && (*p == '(' || *p == '{'))
            p = closing_bracket(c, p);
    }
    return p;
}

/* Between blanks, "5 ms", "delay (ms)" and "2024-03-25 12:00" are one cell each.  True if `next` is such a second
 * part. */
static bool continues_field(const Field *field, const char *next)
{
    enum { DATE_LENGTH = sizeof "2024-03-25" - 1 };
    char word[12];
    if (g_ascii_isdigit(*next) && field->end - field->start != DATE_LENGTH)
        return false;

    size_t length = strcspn(next, " \t\r\n");
    bool number = g_ascii_isdigit(field->end[-1]),
         bracketed = length > 2 && strchr("([", *next) && strchr(")]", next[length - 1]);
    if (g_ascii_isdigit(*next))
        return number && length > 4 && next[2] == ':' &&
               (field->start[4] == '-' || field->start[2] == '.' || field->start[2] == '/');
    if (length >= sizeof word || (!number && !bracketed))
        return false;

    g_snprintf(word, sizeof word, "%.*s", (int)length - 2 * bracketed, next + bracketed);
    if (bracketed)
        return unit_is_known(word);
    return g_ascii_isdigit(*field->start) &&
           (strcmp(word, "ms") == 0 || strcmp(word, "µs") == 0 || strcmp(word, "%") == 0 || strcmp(word, "UTC") == 0 ||
            unit_spelled(word, UNIT_BANDWIDTH));
}

/* Reads one field and the separator after it.  True if the line has more fields. */
static bool next_field(Cursor *c, Field *field)
{
    const char *p = c->p;
    while (*p == ' ' || *p == '\r' || (*p == '\t' && c->separator != '\t'))
        p++;

    *field = (Field){ .start = p + (*p == '"'), .quoted = *p == '"' };
    if (field->quoted) {
        for (p++; *p && (*p != '"' || p[1] == '"'); p += 1 + (*p == '"'))
            c->line += *p == '\n';
        c->unclosed = !*p;
        field->end = p;
        p = field_end(c, p + !c->unclosed);
    } else {
        field->end = p = field_end(c, p);
    }

    bool more = *p && *p != '\n';
    if (c->separator == ' ' || c->separator == BLANK_RUN) {
        if (!field->quoted && p > field->start && *p == ' ' && (guchar)p[1] > ' ' && continues_field(field, p + 1))
            field->end = p = field_end(c, p + 1);
        while (*p == ' ' || *p == '\t' || *p == '\r')
            p++;
        if (*p == '#' && p[1] == ' ')
            p += strcspn(p, "\n");
        more = *p && *p != '\n';
        c->p = p + (*p == '\n');
    } else {
        c->p = p + (*p != '\0');
    }
    return more;
}

/* True if all commas in the line are decimal commas between blanks, as in "a b 1,5" and "1,5 2,5". */
static bool has_decimal_commas(const char *line)
{
    unsigned blanks = 0, commas = 0, early = 0, in_word = 0;
    for (const char *p = line; *p && *p != '\n'; p++) {
        if (g_ascii_isspace(*p) && p[1] && !g_ascii_isspace(p[1])) {
            blanks++;
            in_word = 0;
        }
        if (*p != ',')
            continue;

        if (p == line || !g_ascii_isdigit(p[-1]) || !g_ascii_isdigit(p[1]) || in_word++)
            return false;
        commas++;
        early += blanks < 2;
    }

    return !early || (commas > 1 && strspn(line, "0123456789,+- \t\r") == strcspn(line, "\n"));
}

/* How the first lines of a text look with one separator. */
typedef struct {
    unsigned lines;              /* lines that have a filled cell */
    unsigned split;              /* lines that have several */
    unsigned marked;             /* lines that have the separator, if only at their end */
    unsigned decimal;            /* those in which it could also be a decimal comma */
    unsigned first, least, most; /* cells in the first line, and in the others */
    bool last;                   /* the last line has several filled cells */
    bool cuts_cell;              /* it cuts a quoted cell that another separator would keep whole */
} SeparatorTrial;

/* True for a field such as a;"b, in which a quote opens after another separator, and stays open. */
static bool opens_other_cell(const Field *field)
{
    bool is_open = false;
    for (const char *p = field->start + 1; !field->quoted && p < field->end; p++)
        if (*p == '"')
            is_open = !is_open && strchr("\t;|,", p[-1]);
    return is_open;
}

static SeparatorTrial try_separator(const char *text, char separator)
{
    SeparatorTrial trial = { .least = G_MAXUINT };
    Cursor c = { .p = text, .separator = separator };
    while (trial.lines < SAMPLE_LINES && next_line(&c)) {
        const char *line = c.p;
        gssize length = (gssize)strcspn(line, "\n");
        unsigned count = 0, filled = 0;
        Field field;
        for (bool more = true; more; count++) {
            more = next_field(&c, &field);
            filled += field.end > field.start && *field.start != '\r';
            trial.cuts_cell |= opens_other_cell(&field);
        }

        if (*line == '%' || strspn(line, ",;|\t\r \"") == (size_t)length)
            continue;
        bool decimal = separator == ',' && has_decimal_commas(line);
        if (decimal)
            filled = 1;
        if (separator == '\t' && (g_strstr_len(line, length, ",\t") || g_strstr_len(line, length, ";\t")))
            filled = 1;
        if (separator == ' ' && g_strstr_len(line, length, ", "))
            count = 0;

        if (!trial.lines++)
            trial.first = count;
        else {
            trial.least = MIN(trial.least, count);
            trial.most = MAX(trial.most, count);
        }
        trial.marked += count > 1;
        trial.decimal += count > 1 && decimal;
        trial.last = filled > 1;
        trial.split += trial.last;
    }
    return trial;
}

/* True if each line that starts with a digit is one quantity, and the header above has no separator. */
static bool has_one_column(const char *text)
{
    Cursor c = { .p = text, .separator = '\n' };
    bool header_split = false;
    unsigned numbers = 0;
    for (unsigned i = 0; i < SAMPLE_LINES && next_line(&c); i++) {
        Field field;
        next_field(&c, &field);
        g_autofree char *copy = g_strndup(field.start, (gsize)(field.end - field.start));
        const char *line = blanks_trim(copy);

        if (field.quoted && !c.unclosed && !strchr("\n", field.end[1 + strspn(field.end + 1, " \r")]))
            return false;
        if (cell_is_quantity(line))
            numbers++;
        else if (g_ascii_isdigit(*line) && strpbrk(line, ",;\t|"))
            return false;
        else if (!numbers)
            header_split = strpbrk(line, ",;\t|") != NULL;
    }
    return numbers && !header_split;
}

/* True if the header lacks the separator, and the lines of quoted cells count as lines of the table. */
static bool is_misled(const SeparatorTrial *trial)
{
    return trial->cuts_cell && trial->first == 1;
}

/* Guesses the separator from the first lines: the punctuation that splits the most lines, or else blanks.  Returns '\n'
 * for a single column.  `least` is the minimum number of columns that the caller needs. */
static char find_separator(const char *text, guint least)
{
    if (least == 1 && has_one_column(text))
        return '\n';

    SeparatorTrial blanks = try_separator(text, ' '), best = { 0 };
    bool even = blanks.least == blanks.most, whole = even && blanks.first == blanks.most && blanks.first > 1;

    char found = ' ';
    for (const char *separator = "\t;|,"; *separator; separator++) {
        SeparatorTrial trial = try_separator(text, *separator);

        /* "25 Mar 2024,7" has two cells, unless other punctuation or a header without commas explains the lines. */
        if (2 * best.split > best.lines || (whole && trial.first == 1))
            trial.marked -= trial.decimal;

        if (least == 1 && !trial.split && 2 * trial.marked > trial.lines)
            return *separator;

        bool is_better = trial.split > best.split;
        if (is_misled(&trial) != is_misled(&best) && MAX(trial.first, best.first) > 1)
            is_better = is_misled(&best);
        if (is_better) {
            best = trial;
            found = *separator;
        }
    }

    if (found != ' ' && !(whole && best.first == 1 && found != '\t') &&
        (2 * best.split >= best.lines || (best.last && best.split > 1) || least == 1 || best.first > 1))
        return found;

    SeparatorTrial wide = try_separator(text, BLANK_RUN);
    return !whole && wide.most > 1 && wide.least == wide.most && (!even || wide.first == wide.most) ? BLANK_RUN : ' ';
}

/* A file for Excel can begin with a line such as "sep=;".  Returns this separator and skips the line; or returns 0. */
static char declared_separator(Cursor *c)
{
    Cursor ahead = *c;
    if (!next_line(&ahead))
        return '\0';

    const char *line = ahead.p + (*ahead.p == '"');
    if (g_ascii_strncasecmp(line, "sep=", 4) != 0 || !line[4] || line[4] == '\n' || (guchar)line[4] >= 0x80)
        return '\0';

    c->line = ahead.line;
    c->p = line + strcspn(line, "\n");
    c->p += *c->p == '\n';
    return line[4];
}

char sheet_separator(const Text *text, guint least)
{
    Cursor c = { .p = text->next ? text->next : "" };
    char separator = declared_separator(&c) ?: find_separator(c.p, least);
    return separator == BLANK_RUN ? ' ' : separator;
}

/* Ends the field with a NUL, removes its double quotes and blanks, and returns its start. */
static char *cut_field(const Field *field, char separator)
{
    char *start = (char *)field->start, *end = (char *)field->end;
    if (field->quoted) {
        end = start;
        for (const char *p = start; p < field->end; p += 1 + (*p == '"'))
            *end++ = *p;
    }
    *end = '\0';

    if (end > start && (*start <= ' ' || (guchar)*start >= 0x80 || end[-1] <= ' ' || (guchar)end[-1] >= 0x80))
        start = blanks_trim(start);
    if (separator != '|')
        return start;

    size_t marks = strspn(start, "*`"), length = strlen(start); /* bold text and code in Markdown */
    if (!marks || length <= 2 * marks || strspn(start + length - marks, "*`") != marks)
        return start;
    start[length - marks] = '\0';
    return start + marks;
}

/* A spreadsheet that has read a CSV file into one column saves each line as one quoted cell.  Removes these quotes. */
static void unwrap_lines(char *text)
{
    unsigned lines = 0;
    for (Cursor c = { .p = text, .separator = '\n' }; next_line(&c); lines++) {
        Field field;
        next_field(&c, &field);
        size_t length = (size_t)(field.end - field.start);
        if (!field.quoted || c.unclosed || !strchr("\r\n", field.end[1]) || memchr(field.start, '\n', length) ||
            strcspn(field.start, ",;\t") >= length)
            return;
    }
    if (lines < 2)
        return;

    char *out = text;
    bool inside = false;
    for (const char *p = text; *p; p++)
        if (*p != '"')
            *out++ = *p;
        else if (inside && p[1] == '"')
            *out++ = *p++;
        else
            inside = !inside;
    *out = '\0';
}

static guint count_fields(const char *line, char separator)
{
    Cursor c = { .p = line, .separator = separator };
    Field field;
    guint count = 1;
    while (next_field(&c, &field))
        count++;
    return c.unclosed ? 0 : count;
}

/* Fills table->comment if a usual separator gives the comment as many cells as the first row has. */
static void split_comment(Sheet *table, const Cursor *end)
{
    char *line = (char *)end->comment;
    line[strcspn(line, "\n")] = '\0';

    guint count = g_array_index(table->written, SheetRow, 0).count;
    const char separators[] = { ',', end->separator, ' ', '\0' };
    const char *separator = separators;
    while (*separator && count_fields(line, *separator) != count)
        separator++;
    if (!*separator)
        return;

    table->comment = (SheetRow){ table->cells->len, count, end->comment_line };
    Cursor c = { .p = line, .separator = *separator };
    for (guint i = 0; i < count; i++) {
        Field field;
        next_field(&c, &field);
        guint32 offset = (guint32)(cut_field(&field, c.separator) - table->text->data);
        g_array_append_val(table->cells, offset);
    }
}

/* In Markdown, each table begins with its titles and a ruler, after a line without a bar. */
static bool check_one_table(Text *text, Cursor c, GError **error)
{
    unsigned first = 0, rows = 0; /* the line of the first table; the rows and rulers since the last other line */
    for (const char *end; *c.p; c.p = end + (*end == '\n'), c.line++) {
        end = c.p + strcspn(c.p, "\n");
        bool is_rule = is_ruler(c.p), ends_titles = is_rule && rows == 1;
        if (ends_titles && first) {
            text->line = c.line;
            return text_fault(text, SIM_ERROR_SYNTAX, error,
                              "the file has several tables, one here and one in line %u; keep only one", first);
        }

        first = ends_titles ? c.line : first;
        rows = is_rule ? rows + ends_titles : memchr(c.p, '|', (size_t)(end - c.p)) ? rows + 1 : 0;
    }
    return true;
}

bool sheet_split(Sheet *table, guint least, GError **error)
{
    Text *text = table->text;
    if (text->next && least > 1)
        unwrap_lines(text->next);

    Cursor c = { .p = text->next ? text->next : "", .line = text->line };
    c.separator = declared_separator(&c) ?: find_separator(c.p, least);
    table->separator = c.separator == BLANK_RUN ? ' ' : c.separator;
    if (c.separator == '|' && !check_one_table(text, c, error))
        return false;

    for (guint32 used = 0; next_line(&c);) {
        SheetRow row = { used, 0, c.line };
        for (bool more = true; more; row.count++) {
            Field field;
            text->line = c.line;
            more = next_field(&c, &field);
            if (c.unclosed)
                return text_fault(text, SIM_ERROR_SYNTAX, error, "closing quote missing");

            if (used == table->cells->len)
                g_array_set_size(table->cells, used + used / 2 + 64);
            g_array_index(table->cells, guint32, used++) = (guint32)(cut_field(&field, c.separator) - text->data);
        }
        g_array_append_val(table->written, row);
    }

    if (c.comment && table->written->len)
        split_comment(table, &c);

    text->line = MAX(c.line, 1);
    text->next = NULL;
    return true;
}
