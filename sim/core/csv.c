/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/csv.h"

#include <string.h>

/* Returns the next line that is neither blank nor a comment, or NULL after the last.  Updates `text->line`. */
static char *find_line(Text *text, char separator)
{
    for (char *p = text->next, *end; p && *p; p = end ? end + 1 : NULL) {
        end = strchr(p, '\n');
        const char *start = p + strspn(p, " \t\r");
        text->line++;
        if (*start && !strchr("\n#", *start) && !(separator == ' ' && *start == '%')) return p;
    }
    return text->next = NULL;
}

/* True if all commas in the line are decimal commas and do not separate columns, as in "a b 1,5". */
static bool has_decimal_commas(const char *line, const char *end)
{
    unsigned blanks = 0;
    for (const char *p = line; p < end; p++) {
        blanks += g_ascii_isspace(*p) && !g_ascii_isspace(p[1]) && p + 1 < end;
        if (*p == ',' && (blanks < 2 || !g_ascii_isdigit(p[-1]) || !g_ascii_isdigit(p[1]))) return false;
    }
    return true;
}

static char find_separator(const char *line)
{
    static const char separators[] = "\t;|,";
    const char *end = line, *found = separators + 4;
    for (bool quoted = false; *end && (quoted || *end != '\n'); end++) {
        if (*end == '"') quoted = !quoted;
        const char *separator = quoted ? NULL : strchr(separators, *end);
        if (separator && separator < found) found = separator;
    }
    return !*found || (*found == ',' && has_decimal_commas(line, end)) ? ' ' : *found;
}

void csv_start(Csv *table, Text *text)
{
    Text ahead = *text;
    *table = (Csv){ .text = text, .separator = ',', .fields = g_ptr_array_new() };
    char *line = find_line(&ahead, ',');
    /* A file for Excel can begin with a line such as "sep=;", which sets the separator of the columns. */
    if (line && g_ascii_strncasecmp(line, "sep=", 4) == 0 && line[4]) {
        table->separator = line[4];
        text->line = ahead.line;
        text->next = strchr(line, '\n') ? strchr(line, '\n') + 1 : NULL;
    } else if (line) {
        table->separator = find_separator(line);
    }
}

void csv_clear(Csv *table)
{
    g_ptr_array_unref(table->fields);
}

/* Returns the quoted field at *at without its quotes, and sets *at to the text after it.  Returns NULL and sets
 * *error if the closing quote is missing. */
static char *take_quoted(Csv *table, char **at, GError **error)
{
    char *field = *at + 1, *out = field, *in = field;
    for (unsigned line = table->text->line; *in != '"' || in[1] == '"'; *out++ = *in++) {
        if (!*in) {
            table->text->line = line;
            return text_fault(table->text, SIM_ERROR_SYNTAX, error, "closing quote missing"), NULL;
        }
        if (*in == '"') in++;
        if (*in == '\n') table->text->line++;
    }
    *at = in + 1;
    *out = '\0';
    return field;
}

/* The end of the field at `p`: a separator, the end of the line or of the text. */
static char *find_end(const Csv *table, char *p)
{
    const char stops[] = { '\n', table->separator, table->separator == ' ' ? '\t' : '\0', '\0' };
    return p + strcspn(p, stops);
}

bool csv_next(Csv *table, GError **error)
{
    Text *text = table->text;
    g_ptr_array_set_size(table->fields, 0);
    for (char *p = find_line(text, table->separator), *field, stop = ' '; p; p++) {
        while (*p == ' ' || *p == '\r' || (*p == '\t' && table->separator != '\t')) p++;
        if (table->separator == ' ' && (!*p || *p == '\n')) stop = *p, field = NULL;
        else if (*p == '"') {
            if (!(field = take_quoted(table, &p, error))) return false;
            p = find_end(table, p);
            stop = *p;
        } else {
            field = p;
            p = find_end(table, p);
            stop = *p;
            *p = '\0';
            g_strchomp(field);
        }
        if (field) g_ptr_array_add(table->fields, field);
        if (stop && stop != '\n') continue;
        text->next = stop ? p + 1 : NULL;
        break;
    }
    return true;
}

bool csv_check_width(const Csv *table, guint width, GError **error)
{
    guint count = table->fields->len;
    return count == width ||
           text_fault(table->text, SIM_ERROR_SYNTAX, error,
                      "this line has %u field%s, but the first line has %u; use the same number in all lines", count,
                      count == 1 ? "" : "s", width);
}

bool csv_is_number(const Csv *table, const char *field, double *out)
{
    char point[64];
    const char *comma = strchr(field, ',');
    if (!comma) return text_is_number(field, out);
    /* In a comma-separated file, reject a quoted number such as "1,234": it could mean 1.234 or 1234. */
    if (strlen(field) >= sizeof point || (table->separator == ',' && strlen(comma) == 4)) return false;
    g_strlcpy(point, field, sizeof point);
    point[comma - field] = '.';
    return text_is_number(point, out);
}

bool csv_number(Csv *table, const char *field, const char *what, double *out, GError **error)
{
    unsigned *seen = strchr(field, ',') ? &table->commas : strchr(field, '.') ? &table->points : NULL;
    if (!csv_is_number(table, field, out))
        return text_fault(table->text, SIM_ERROR_SYNTAX, error, "%s '%s' is not a finite number", what, field);
    if (seen && !*seen) *seen = table->text->line;
    if (!table->commas || !table->points) return true;
    bool comma = seen == &table->commas;
    return text_fault(table->text, SIM_ERROR_SYNTAX, error,
                      "this number has a decimal %s, but line %u has a decimal %s; use the same character in the whole "
                      "file", comma ? "comma" : "point", comma ? table->points : table->commas,
                      comma ? "point" : "comma");
}
