/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/coordinates.h"

#include <math.h>
#include <string.h>

#include "core/spelling.h"
#include "core/table/sheet.h"
#include "core/table/title_unit.h"
#include "core/xml.h"

static bool is_separator(char c) { return c == ' ' || c == ',' || c == ';' || c == '\t'; }

/* If each line has two numbers, any mix of blanks, commas and semicolons can separate them.  Makes these blanks. */
static void unify_separators(Text *text)
{
    if (!strpbrk(text->data, ",;\t")) return;
    unsigned numbers = 0;
    bool inside = false;
    for (const char *p = text->data; ; p++) {
        if (*p == '#' && !numbers) p += strcspn(p, "\n");
        bool part = g_ascii_isdigit(*p) || *p == '.' || *p == '-' || *p == '+' || *p == 'e' || *p == 'E';
        numbers += part && !inside;
        inside = part;
        if (*p && *p != '\n') {
            if (!part && !is_separator(*p) && *p != '\r') return;
            continue;
        }
        if (numbers && numbers != 2) return;
        if (!*p) break;
        numbers = 0;
    }
    for (char *p = text->data; *p; p++)
        if (is_separator(*p)) *p = ' ';
}

/* Returns the size of a unit of time in ms; 1 for NULL. */
static double unit_ms(const char *unit)
{
    double ns = unit_size_of(unit, UNIT_TIME);
    return ns > 0 ? ns / SIM_MS : 1;
}

static bool read_coordinate(Sheet *table, guint row, guint column, double scale, double *ms, GError **error)
{
    const char *rest;
    if (!sheet_numeral(table, row, column, ms, &rest, error)) return false;
    if (isnan(*ms) || (*rest && !unit_spelled(rest, UNIT_TIME)))
        return sheet_number(table, row, column, "coordinate", ms, error);

    *ms *= *rest ? unit_ms(unit_spelled(rest, UNIT_TIME)) : scale;
    return true;
}

/* Sets the size in ms of a bare number on each axis.  A unit in only one title holds for both. */
static void find_scales(Sheet *table, const guint axes[2], const char **unit, double scales[2])
{
    const char *titled[2] = { NULL, NULL };
    for (int i = 0; i < 2 && table->titles; i++) {
        g_autofree char *title = g_ascii_strdown(axes[i] < table->width ? table->titles[axes[i]] : "", -1);
        if (*unit) sheet_note_unit(table, title, UNIT_TIME, unit_size_of(*unit, UNIT_TIME));
        else titled[i] = title_unit(title, UNIT_TIME);  /* in X_US, US is no country */
    }

    if (!*unit) *unit = titled[0] ? titled[0] : titled[1];
    for (int i = 0; i < 2; i++) scales[i] = unit_ms(titled[i] ? titled[i] : *unit);
}

static bool read_lines(const char *source, Text *text, const char **unit, GArray *points, GError **error)
{
    static const SheetColumn wanted[] = {
        { "name", "name|node|id|label|host|peer|city", true, NULL },
        { "x coordinate", "x|xcoord|posx|xpos|coordx|longitude|lon|lng", false, NULL },
        { "y coordinate", "y|ycoord|posy|ypos|coordy|" LATITUDE_TITLES, false, NULL },
    };
    g_auto(Sheet) table = { .ignored = "z|height" };
    guint at[3];
    unify_separators(text);
    table_source_parse(&table.source, source);
    if (!sheet_read(&table, text, 2, error) || !sheet_columns(&table, wanted, 3, at, error)) {
        sheet_blame_geojson(&table, error);
        return false;
    }

    for (guint c = 0; table.titles && c < table.width; c++)
        if ((c == at[1] || c == at[2]) && title_match(table.titles[c], LATITUDE_TITLES))
            return sheet_fault(&table, SHEET_NONE, SIM_ERROR_SYNTAX, error, "'%s' is in degrees, not in ms; use "
                               "latency = cities(FILE)", table.titles[c]);

    double scales[2];
    find_scales(&table, at + 1, unit, scales);
    for (guint row = 0; row < table.rows; row++) {
        Coordinates point = { 0 };
        guint count = sheet_count(&table, row);
        bool more = !table.titles && !table.source.keys->len &&
                    (table.width > 3 || (table.width == 3 && cell_is_quantity(sheet_cell(&table, 0, 0))));
        if (more || count < table.needed || !sheet_check_row(&table, row, 0, NULL))
            return sheet_fault(&table, row, SIM_ERROR_SYNTAX, error, "%u field%s; write 'x y'%s", count,
                               count == 1 ? "" : "s", more ? ", or add a header with the titles x and y" : "");
        if (!read_coordinate(&table, row, at[1], scales[0], &point.x, error) ||
            !read_coordinate(&table, row, at[2], scales[1], &point.y, error)) return false;
        if (at[0] < table.width) point.name = sheet_name(&table, row, at[0]);
        g_array_append_val(points, point);
    }
    sheet_tell(&table);
    return true;
}

/* Reads the XML format of the simulator OverSim: a <nodelist> in which each <node> has two elements <coord>. */
static bool read_xml(Text *text, double scale, GArray *points, GError **error)
{
    g_auto(Xml) xml = { 0 };
    if (!xml_parse(&xml, text, NULL, error)) return false;
    text->line = xml.root->line;
    if (strcmp(xml.root->name, "nodelist") != 0)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "<%s> instead of <nodelist>; use a node list of OverSim",
                          xml.root->name);
    if (g_strcmp0(xml_attribute(xml.root, "dimensions"), "2") != 0)
        return text_fault(text, SIM_ERROR_SYNTAX, error,
                          "wrong number of dimensions; use a list with dimensions=\"2\"");
    for (const XmlElement *node = xml_child(xml.root, "node"); node; node = xml_named(node->next, "node")) {
        Coordinates point = { 0 };
        unsigned count = 0;
        for (const XmlElement *e = xml_child(node, "coord"); e; e = xml_named(e->next, "coord"), count++) {
            text->line = e->line;
            if (!text_number(text, e->text, "coordinate", count ? &point.y : &point.x, error)) return false;
        }
        text->line = node->line;
        if (count != 2) return text_fault(text, SIM_ERROR_SYNTAX, error, "a node with %u coordinates; use 2", count);
        point.x *= scale;
        point.y *= scale;
        g_array_append_val(points, point);
    }
    return true;
}

static void point_clear(gpointer point) { g_free(((Coordinates *)point)->name); }

GArray *coordinates_load(const char *path, GError **error)
{
    const char *unit = NULL;
    return coordinates_load_in(path, &unit, error);
}

GArray *coordinates_load_in(const char *path, const char **unit, GError **error)
{
    g_auto(Text) text = { 0 };
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(Coordinates));
    g_array_set_clear_func(points, point_clear);
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, path);
    if (!text_open(&text, source.path, error)) return NULL;
    bool is_xml = text.data[strspn(text.data, " \t\r\n")] == '<';
    if (is_xml && source.keys->len)
        return text_fault(&text, SIM_ERROR_SYNTAX, error, "XML has no columns to choose; remove x and y"), NULL;
    if (!(is_xml ? read_xml(&text, unit_ms(*unit), points, error) : read_lines(path, &text, unit, points, error)))
        return NULL;
    if (!points->len) return text_fault(&text, SIM_ERROR_TOPOLOGY, error, "no coordinates found"), NULL;
    return g_steal_pointer(&points);
}
