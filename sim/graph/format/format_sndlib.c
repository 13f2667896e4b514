/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads networks from the library SNDlib, as XML or as plain text.  Source: S. Orlowski, R. Wessäly, M. Pióro, A.
 * Tomaszewski, "SNDlib 1.0: survivable network design library", Networks 55(3), 2010. */
#include <string.h>

#include "core/xml.h"
#include "graph/format/draft.h"

/* Names of the four attributes of a link, in the order in which a plain text file lists them. */
static const char *const columns[] = { "capacity", "capacity_cost", "routing_cost", "setup_cost" };

static bool add_node(Draft *draft, const char *id, const char *x, const char *y, bool geographic)
{
    if (!draft_named_node(draft, id)) return false;
    draft_text(draft, true, geographic ? "longitude" : "x", x);
    draft_text(draft, true, geographic ? "latitude" : "y", y);
    return true;
}

static const char *child_text(const XmlElement *parent, const char *name)
{
    const XmlElement *child = xml_child(parent, name);
    return child ? child->text : NULL;
}

static bool read_xml(Draft *draft, const XmlElement *root)
{
    static const char *const names[] = { "capacity", "cost", "routingCost", "setupCost" };
    const XmlElement *structure = xml_child(root, "networkStructure"), *nodes = xml_child(structure, "nodes");
    bool geographic = nodes && g_strcmp0(xml_attribute(nodes, "coordinatesType"), "geographical") == 0;
    if (!nodes) return draft_fault(draft, "no <networkStructure> with <nodes> found");
    for (const XmlElement *e = xml_child(nodes, "node"); e; e = xml_named(e->next, "node")) {
        const XmlElement *place = xml_child(e, "coordinates");
        draft->text->line = e->line;
        if (!add_node(draft, xml_attribute(e, "id"), child_text(place, "x"), child_text(place, "y"), geographic))
            return false;
    }
    for (const XmlElement *e = xml_child(xml_child(structure, "links"), "link"); e; e = xml_named(e->next, "link")) {
        const char *from = child_text(e, "source"), *to = child_text(e, "target");
        draft->text->line = e->line;
        if (!draft_named_link(draft, from, to)) return false;
        for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
            draft_text(draft, false, columns[i], child_text(i < 2 ? xml_child(e, "preInstalledModule") : e, names[i]));
    }
    return true;
}

/* Reads a node such as "Berlin ( 13.48 52.52 )". */
static bool read_node(Draft *draft, char **fields, unsigned count)
{
    if (count < 5 || strcmp(fields[1], "(") != 0) return draft_fault(draft, "wrong node; write 'NAME ( X Y )'");
    return add_node(draft, fields[0], fields[2], fields[3], true);
}

/* Reads a link such as "L1 ( Berlin Hamburg ) 0.00 0.00 0.00 0.00 ( 155.00 133.00 )". */
static bool read_link(Draft *draft, char **fields, unsigned count)
{
    if (count < 5 || strcmp(fields[1], "(") != 0)
        return draft_fault(draft, "wrong link; write 'NAME ( SOURCE TARGET )'");
    if (!draft_named_link(draft, fields[2], fields[3])) return false;
    for (unsigned i = 0; i < G_N_ELEMENTS(columns) && i + 5 < count && *fields[i + 5] != '('; i++)
        draft_text(draft, false, columns[i], fields[i + 5]);
    return true;
}

static bool read_native(Draft *draft)
{
    enum { OTHER, NODES, LINKS } section = OTHER;
    char *fields[9];
    for (char *line; (line = text_data_line(draft->text)); ) {
        if (*line == '?') continue;
        unsigned count = text_fields(line, fields, G_N_ELEMENTS(fields));
        if (count == 2 && strcmp(fields[1], "(") == 0)
            section = strcmp(fields[0], "NODES") == 0 ? NODES : strcmp(fields[0], "LINKS") == 0 ? LINKS : OTHER;
        else if (*fields[0] == ')') section = OTHER;
        else if (section == NODES && !read_node(draft, fields, count)) return false;
        else if (section == LINKS && !read_link(draft, fields, count)) return false;
    }
    return true;
}

bool format_sndlib(Draft *draft)
{
    if (draft->text->data[strspn(draft->text->data, " \t\r\n")] != '<') return read_native(draft);
    g_auto(Xml) xml = { 0 };
    return xml_parse(&xml, draft->text, NULL, draft->error) && read_xml(draft, xml.root);
}
