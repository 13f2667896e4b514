/* SPDX-License-Identifier: GPL-3.0-or-later */
/* XML documents in memory.
 *
 * Malicious files do no harm: GLib's parser opens no other files, and it supports only the
 * five predefined entities, so a short text cannot expand to a very long one.
 */
#pragma once
#include "core/text.h"

typedef struct XmlElement XmlElement;
struct XmlElement {
    const char *name;           /* name of the element, without namespace prefix */
    const char *text;           /* text directly inside the element, without blanks around it; never NULL */
    XmlElement *first;          /* first child */
    XmlElement *next;           /* next element with the same parent */
    unsigned line;              /* line in which the start tag ends */
    char *attributes[];         /* name and value of each attribute, then NULL; names have no namespace prefix */
};

/* An XML document.  xml_clear() frees all its elements and texts. */
typedef struct {
    XmlElement *root;
    GPtrArray *elements;
    GStringChunk *strings;
} Xml;

/* A limit for the path ROOT/top/outer/inner/outer/inner/….  Of siblings with the name `top`, only the first counts. */
typedef struct {
    const char *top, *outer, *inner;
    unsigned most; /* repetitions of outer/inner */
    const char *message;
} XmlNesting;

/* Parses the whole text; returns false and sets *error (SIM_ERROR_SYNTAX) for invalid XML, for declarations of
 * entities, and at the first element beyond `nesting`, which may be NULL.  Call xml_clear() in all cases. */
bool xml_parse(Xml *xml, Text *text, const XmlNesting *nesting, GError **error);
void xml_clear(Xml *xml);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Xml, xml_clear)

/* The value of an attribute, or NULL. */
const char *xml_attribute(const XmlElement *element, const char *name);

/* Returns the first element with this name among `element` and its next siblings, or NULL. */
const XmlElement *xml_named(const XmlElement *element, const char *name);

/* Returns the first child with this name, or NULL.  `parent` can be NULL. */
const XmlElement *xml_child(const XmlElement *parent, const char *name);
