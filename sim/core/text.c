/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/text.h"

#include <math.h>
#include <string.h>

#include "core/file.h"
#include "core/formatted.h"

/* Sets *error to a syntax error in the line that contains the byte at `byte`.  Returns false. */
static bool wrong_byte(const Text *text, const char *byte, const char *what, GError **error)
{
    Text at = { .file = text->file, .line = 1 };
    for (const char *p = text->data; p < byte; p++) at.line += *p == '\n';
    return text_fault(&at, SIM_ERROR_SYNTAX, error, "%s", what);
}

static bool check_bytes(const Text *text, GError **error)
{
    if (strspn(text->data, " \t\r\n") == text->size)
        return error_set(error, SIM_ERROR_FILE, "%s: the file is empty", text->file);
    const char *nul = memchr(text->data, '\0', text->size);
    return !nul || wrong_byte(text, nul, TEXT_NOT_UTF8, error);
}

const char *text_mend(Text *text)
{
    for (char *p = text->data; (p = strchr(p, '\r')); ) {
        size_t count = strspn(p, "\r");
        if (p[count] != '\n') memset(p, '\n', count);
        p += count;
    }

    const char *end;
    return g_utf8_validate_len(text->data, text->size, &end) ? NULL : end;
}

static bool check_encoding(Text *text, GError **error)
{
    /* If an XML file declares another encoding, its parser converts the text. */
    const char *declared = g_str_has_prefix(text->data, "<?xml") ? g_strstr_len(text->data, 200, "encoding=") : NULL;
    if (declared && declared[9] && g_ascii_strncasecmp(declared + 10, "utf", 3) != 0) return true;
    const char *wrong = text_mend(text);
    return !wrong || wrong_byte(text, wrong, TEXT_NOT_UTF8, error);
}

bool text_open(Text *text, const char *path, GError **error)
{
    if (g_str_has_prefix(path, "table(/"))
        return error_set(error, SIM_ERROR_FILE, "table(…) cannot choose the columns of this file; remove it");
    *text = (Text){ .file = g_strdup(path) };
    if (!file_read(path, &text->data, &text->size, error) || !check_bytes(text, error) ||
        !check_encoding(text, error)) {
        text_clear(text);
        return false;
    }
    text->next = text->data;
    return true;
}

void text_clear(Text *text)
{
    g_free(text->file);
    g_free(text->data);
    *text = (Text){ 0 };
}

char *text_filled_line(Text *text)
{
    while (text->next && text->next != text->data + text->size) {
        char *line = text->next, *end = line + strcspn(line, "\n");
        text->line++;
        text->next = *end ? end + 1 : NULL;
        if (end > line && end[-1] == '\r') end--;
        *end = '\0';
        if (line[strspn(line, " \t\r")]) return line;
    }
    return NULL;
}

char *text_data_line(Text *text)
{
    char *line;
    do line = text_filled_line(text);
    while (line && (*g_strstrip(line) == '#' || !*line));       /* a line with only a form feed is empty now */
    return line;
}

unsigned text_fields(char *line, char **fields, unsigned room)
{
    unsigned count = 0;
    for (char *p = line + strspn(line, " \t\r"); *p; p += strspn(p, " \t\r")) {
        if (count < room) fields[count] = p;
        count++;
        p += strcspn(p, " \t\r");
        if (*p) *p++ = '\0';
    }
    return count;
}

bool text_fault(const Text *text, SimError code, GError **error, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    g_autofree char *message = g_strdup_printf("%s:%u: %s", text->file, text->line, what);
    g_autofree char *shown = error_text(message);
    return error_set(error, code, "%s", shown);
}

bool text_count(const Text *text, const char *field, const char *what, uint64_t most, uint64_t *out, GError **error)
{
    uint64_t value = 0;
    const char *p = field;
    for (; g_ascii_isdigit(*p); p++) {
        uint64_t digit = (uint64_t)(*p - '0');
        if (digit > most || value > (most - digit) / 10)
            return text_fault(text, SIM_ERROR_RANGE, error, "%s '%s' is out of range; use at most %" G_GUINT64_FORMAT,
                              what, field, most);
        value = value * 10 + digit;
    }
    if (*p || p == field)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "%s '%s' is not a whole number", what, field);
    *out = value;
    return true;
}

bool text_is_number(const char *field, double *out)
{
    /* Reject hexadecimal numbers, "inf" and "nan", which g_ascii_strtod() accepts. */
    if (!*field || strspn(field, "0123456789+-.eE") != strlen(field)) return false;
    char *end;
    double value = g_ascii_strtod(field, &end);
    if (*end || !isfinite(value)) return false;
    *out = value;
    return true;
}

bool text_number(const Text *text, const char *field, const char *what, double *out, GError **error)
{
    if (text_is_number(field, out)) return true;
    return text_fault(text, SIM_ERROR_SYNTAX, error, "%s '%s' is not a finite number", what, field);
}

void error_append(GError **error, const char *remark)
{
    if (!error || !*error || !remark) return;
    g_autofree char *old = (*error)->message;
    (*error)->message = g_strconcat(old, "; ", remark, NULL);
}
