/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/xml.h"

#include <string.h>

#include "core/strv.h"

enum { ELEMENTS_MOST = 20000000 };          /* 20 million elements need about 3 GB of memory */

/* An element whose end tag has not been read yet. */
typedef struct {
    XmlElement *element;
    gsize start;                /* position in Parser.content at which the text of the element starts */
    bool is_limited;            /* it is on the path of Parser.nesting */
    bool has_top;               /* it has a child with the name XmlNesting.top */
} Open;

typedef struct {
    Xml *xml;
    Text *text;
    GArray *open;               /* array of Open: from the root to the current element */
    GString *content;           /* the texts of all open elements, one after the other */
    XmlElement **link;          /* the pointer that will point to the next element */
    const XmlNesting *nesting;  /* can be NULL */
} Parser;

static const char *without_prefix(const char *name)
{
    const char *colon = strchr(name, ':');
    return colon ? colon + 1 : name;
}

/* Follows the limited path to the element that was just opened. */
static void check_nesting(Parser *parser, GError **error)
{
    const XmlNesting *nesting = parser->nesting;
    guint depth = parser->open->len - 1;
    Open *child = &g_array_index(parser->open, Open, depth);
    if (depth == 0) {
        child->is_limited = true;
        return;
    }

    Open *parent = child - 1;
    const char *repeated = depth % 2 ? nesting->inner : nesting->outer;
    const char *expected = depth == 1 ? nesting->top : repeated;
    if (!parent->is_limited || parent->has_top || strcmp(child->element->name, expected) != 0)
        return;

    child->is_limited = true;
    parent->has_top = strcmp(expected, nesting->top) == 0;
    if ((depth - 1) / 2 > nesting->most)
        text_fault(parser->text, SIM_ERROR_SYNTAX, error, "%s", nesting->message);
}

static void start(GMarkupParseContext *context, const char *name, const char **names, const char **values,
                  gpointer data, GError **error)
{
    Parser *parser = data;
    Xml *xml = parser->xml;
    guint count = g_strv_length((char **)names);
    if (xml->elements->len == ELEMENTS_MOST) {
        text_fault(parser->text, SIM_ERROR_RANGE, error, "more than 20000000 XML elements; use a smaller file");
        return;
    }
    XmlElement *element = g_malloc0(sizeof *element + (2 * (gsize)count + 1) * sizeof(char *));
    g_ptr_array_add(xml->elements, element);
    element->name = g_string_chunk_insert_const(xml->strings, without_prefix(name));
    element->line = parser->text->line;
    for (guint i = 0; i < count; i++) {
        element->attributes[2 * i] = g_string_chunk_insert_const(xml->strings, without_prefix(names[i]));
        element->attributes[2 * i + 1] = g_string_chunk_insert_const(xml->strings, values[i]);
    }
    if (parser->open->len) *parser->link = element;
    else xml->root = element;
    parser->link = &element->first;
    g_array_append_vals(parser->open, &(Open){ .element = element, .start = parser->content->len }, 1);
    if (parser->nesting)
        check_nesting(parser, error);
}

static void end(GMarkupParseContext *context, const char *name, gpointer data, GError **error)
{
    Parser *parser = data;
    Open open = g_array_index(parser->open, Open, parser->open->len - 1);
    g_array_set_size(parser->open, parser->open->len - 1);
    char *content = g_strstrip(parser->content->str + open.start);
    open.element->text = g_string_chunk_insert_const(parser->xml->strings, content);
    g_string_truncate(parser->content, open.start);
    parser->link = &open.element->next;
}

static void text_part(GMarkupParseContext *context, const char *part, gsize length, gpointer data, GError **error)
{
    g_string_append_len(((Parser *)data)->content, part, (gssize)length);
}

static void passthrough(GMarkupParseContext *context, const char *part, gsize length, gpointer data, GError **error)
{
    const Parser *parser = data;
    bool doctype = length > 9 && strncmp(part, "<!DOCTYPE", 9) == 0;
    if (doctype && g_strstr_len(part, (gssize)length, "<!ENTITY"))
        text_fault(parser->text, SIM_ERROR_SYNTAX, error,
                   "entity declarations are not supported; replace each &name; by the text that it stands for");
}

/* Passes the text to the parser line by line, so that `text->line` always has the line number of the current tag. */
static bool feed_lines(Text *text, GMarkupParseContext *context, GError **error)
{
    const char *last = text->data + text->size;
    text->line = 0;
    for (const char *p = text->data; p < last;) {
        gssize length = (gssize)strcspn(p, "\n");
        text->line++;
        if (!g_markup_parse_context_parse(context, p, length, error)) return false;
        p += length;
        if (p < last && !g_markup_parse_context_parse(context, p++, 1, error)) return false;
    }
    return g_markup_parse_context_end_parse(context, error);
}

/* Converts the text to UTF-8 from the encoding in its first line, because GLib's parser reads only UTF-8. */
static bool convert(Text *text, GError **error)
{
    const char *at = g_strstr_len(text->data, 200, "encoding=");
    if (!g_str_has_prefix(text->data, "<?xml") || !at || g_utf8_validate(text->data, (gssize)text->size, NULL))
        return true;
    g_autofree char *encoding = g_strndup(at + 10, strcspn(at + 10, "\"'?>"));
    char *converted = g_convert(text->data, (gssize)text->size, "UTF-8", encoding, NULL, &text->size, NULL);
    if (!converted)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "the text does not have the encoding '%s'; save it as UTF-8",
                          encoding);
    string_reset(&text->data, converted);
    return true;
}

bool xml_parse(Xml *xml, Text *text, const XmlNesting *nesting, GError **error)
{
    static const GMarkupParser calls = { start, end, text_part, passthrough, NULL };
    *xml = (Xml){ .elements = g_ptr_array_new_with_free_func(g_free), .strings = g_string_chunk_new(4096) };
    g_autoptr(GArray) open = g_array_new(FALSE, FALSE, sizeof(Open));
    g_autoptr(GString) content = g_string_new(NULL);
    Parser parser = { .xml = xml, .text = text, .open = open, .content = content, .nesting = nesting };
    g_autoptr(GError) reason = NULL;
    g_autoptr(GMarkupParseContext) context =
        g_markup_parse_context_new(&calls, G_MARKUP_TREAT_CDATA_AS_TEXT, &parser, NULL);
    if (!convert(text, error)) return false;
    if (feed_lines(text, context, &reason))
        return xml->root || text_fault(text, SIM_ERROR_SYNTAX, error, "invalid XML: no element found");
    if (reason->domain == SIM_ERROR) return g_propagate_error(error, g_steal_pointer(&reason)), false;
    /* Remove the position from the parser's message, because text_fault() adds the line number. */
    const char *what = g_str_has_prefix(reason->message, "Error on line") ? strstr(reason->message, ": ") : NULL;
    return text_fault(text, SIM_ERROR_SYNTAX, error, "invalid XML: %s", what ? what + 2 : reason->message);
}

void xml_clear(Xml *xml)
{
    g_ptr_array_unref(xml->elements);
    g_string_chunk_free(xml->strings);
}

const char *xml_attribute(const XmlElement *element, const char *name)
{
    for (char *const *at = element->attributes; *at; at += 2)
        if (strcmp(*at, name) == 0) return at[1];
    return NULL;
}

const XmlElement *xml_named(const XmlElement *element, const char *name)
{
    while (element && strcmp(element->name, name) != 0) element = element->next;
    return element;
}

const XmlElement *xml_child(const XmlElement *parent, const char *name)
{
    return parent ? xml_named(parent->first, name) : NULL;
}
