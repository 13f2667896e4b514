/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/coordinates.h"

#include <string.h>

#include "core/xml.h"

static bool read_lines(Text *text, GArray *points, GError **error)
{
    for (char *line, *fields[2]; (line = text_data_line(text)); ) {
        Coordinates point;
        unsigned count = text_fields(g_strdelimit(line, ",;", ' '), fields, 2);
        if (count != 2)
            return text_fault(text, SIM_ERROR_SYNTAX, error, "%u field%s; write 'x y'", count, count == 1 ? "" : "s");
        if (!text_number(text, fields[0], "coordinate", &point.x, error) ||
            !text_number(text, fields[1], "coordinate", &point.y, error)) return false;
        g_array_append_val(points, point);
    }
    return true;
}

/* Reads the XML format of the simulator OverSim: a <nodelist> in which each <node> has two elements <coord>. */
static bool read_xml(Text *text, GArray *points, GError **error)
{
    g_auto(Xml) xml = { 0 };
    if (!xml_parse(&xml, text, error)) return false;
    text->line = xml.root->line;
    if (strcmp(xml.root->name, "nodelist") != 0)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "<%s> instead of <nodelist>; use a node list of OverSim",
                          xml.root->name);
    if (g_strcmp0(xml_attribute(xml.root, "dimensions"), "2") != 0)
        return text_fault(text, SIM_ERROR_SYNTAX, error,
                          "wrong number of dimensions; use a list with dimensions=\"2\"");
    for (const XmlElement *node = xml_child(xml.root, "node"); node; node = xml_named(node->next, "node")) {
        Coordinates point;
        unsigned count = 0;
        for (const XmlElement *e = xml_child(node, "coord"); e; e = xml_named(e->next, "coord"), count++) {
            text->line = e->line;
            if (!text_number(text, e->text, "coordinate", count ? &point.y : &point.x, error)) return false;
        }
        text->line = node->line;
        if (count != 2) return text_fault(text, SIM_ERROR_SYNTAX, error, "a node with %u coordinates; use 2", count);
        g_array_append_val(points, point);
    }
    return true;
}

GArray *coordinates_load(const char *path, GError **error)
{
    g_auto(Text) text = { 0 };
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(Coordinates));
    if (!text_open(&text, path, error) || !text_check_encoding(&text, error)) return NULL;
    bool is_xml = text.data[strspn(text.data, " \t\r\n")] == '<';
    if (!(is_xml ? read_xml(&text, points, error) : read_lines(&text, points, error))) return NULL;
    if (!points->len) return text_fault(&text, SIM_ERROR_TOPOLOGY, error, "no coordinates found"), NULL;
    return g_steal_pointer(&points);
}
