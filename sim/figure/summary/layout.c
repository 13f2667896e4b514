/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places the panels of the figure `summary`: side by side, or stacked in one column.  Lengths are in mm. */
#include "figure/summary/chart.h"

#define CURVES_HEIGHT 35.0 /* of a panel with curves */
#define STACKED_HEIGHT 28.0
#define ROW_HEIGHT 5.5 /* of a row, if the page has room for it */
#define GAP 2.5        /* between a panel and a text beside or above it */

static bool is_stacked(const SummaryChart *chart)
{
    return chart->sheet->width <= PLOT_ONE_COLUMN;
}

static const char *name_of(const SummaryChart *chart, const PlotCell *cell)
{
    return chart->roles->names->pdata[cell->curve];
}

static int look_of(const SummaryChart *chart, const PlotCell *cell)
{
    Paint paint = paint_of_variant(chart->samples, cell->variant);
    return frame_look(chart->sheet, &paint, 0);
}

/* Writes the data of cell `i`.  `place` is its x value on a curve, or the height of its row. */
static void write_value(const SummaryChart *chart, const SummaryPanel *panel, guint i, double place)
{
    const PlotCell *cell = plot_cell(chart->roles, i);
    const PanelValue *value = &panel->values[i];
    const char *name = name_of(chart, cell);
    g_autofree char *point = sweep_label(chart->samples, cell->point, G_MAXUINT, G_MAXUINT);

    plot_sheet_row(chart->sheet, "snnnnnsssss", *name ? name : "-", place, value->mean, value->low, value->high,
                   (double)value->hollow, value->text, panel->axis.scale.unit, panel->metric,
                   samples_variant(chart->samples, cell->variant), point);
}

/* Writes the title of a panel, and returns the height of the tallest title, so that all panels are aligned. */
static double write_title(const SummaryChart *chart, const SummaryPanel *panel, const FrameBox *area)
{
    double height =
        frame_text(chart->sheet, area->left, area->top, area->width, FRAME_LEFT, FRAME_INK, panel->axis.title);
    for (int p = 0; p < SUMMARY_PANELS && !is_stacked(chart); p++)
        height = fmax(height, frame_height(chart->panels[p].axis.title, area->width));
    return height;
}

static double widest_tick(const PlotAxis *axis, double length, bool horizontal)
{
    g_autoptr(GArray) ticks = axis_ticks(axis, length, horizontal);
    return axis_widest(ticks);
}

/* ---- curves ---- */

/* Returns the index after the last cell of the curve that begins with cell `first`. */
static guint curve_end(const PlotRoles *roles, guint first)
{
    guint end = first;
    while (end < roles->cells->len && plot_cell(roles, end)->curve == plot_cell(roles, first)->curve)
        end++;
    return end;
}

static double write_legend(const SummaryChart *chart, double top)
{
    g_autoptr(GArray) names = g_array_new(FALSE, FALSE, sizeof(FrameName));
    for (guint i = 0; i < chart->roles->cells->len; i = curve_end(chart->roles, i)) {
        const PlotCell *cell = plot_cell(chart->roles, i);
        FrameName name = { .text = name_of(chart, cell), .look = look_of(chart, cell) };
        if (*name.text)
            g_array_append_val(names, name);
    }
    return names->len ? frame_legend(chart->sheet, names, top, true, true) + GAP : 0;
}

static void write_curve(const SummaryChart *chart, const SummaryPanel *panel, guint first)
{
    guint end = curve_end(chart->roles, first);
    bool started = false;
    for (guint i = first; i < end; i++) {
        const PlotCell *cell = plot_cell(chart->roles, i);
        if (isnan(panel->values[i].mean))
            continue;

        if (!started)
            frame_block(chart->sheet, look_of(chart, cell), false);
        else if (isnan(panel->values[i - 1].mean))
            g_string_append_c(chart->sheet->data, '\n'); /* interrupts the line */
        started = true;
        write_value(chart, panel, i, sweep_value(chart->samples, cell->point, (guint)chart->key)->at);
    }
}

/* Draws a panel with its texts into `area`, and returns the height that it needs. */
static double place_curves(const SummaryChart *chart, const SummaryPanel *panel, const FrameBox *area)
{
    PlotSheet *sheet = chart->sheet;
    FrameBox box = { .top = area->top + write_title(chart, panel, area) + GAP,
                     .height = is_stacked(chart) ? STACKED_HEIGHT : CURVES_HEIGHT };
    double overhang = widest_tick(&chart->x, area->width, true) / 2;
    double margin = overhang;
    for (int p = 0; p < SUMMARY_PANELS; p++)
        margin = fmax(margin, widest_tick(&chart->panels[p].axis, box.height, false) + GAP / 2 + FRAME_EDGE);
    box.left = area->left + margin;
    box.width = area->width - margin - overhang;

    g_autoptr(GArray) x_ticks = axis_ticks(&chart->x, box.width, true);
    g_autoptr(GArray) y_ticks = axis_ticks(&panel->axis, box.height, false);
    frame_axis(sheet, 'x', &chart->x, x_ticks);
    frame_axis(sheet, 'y', &panel->axis, y_ticks);
    frame_x_ticks(sheet, &box, &chart->x, x_ticks);
    frame_y_ticks(sheet, &box, &panel->axis, y_ticks);

    guint first_block = sheet->blocks + 1;
    for (guint i = 0; i < chart->roles->cells->len; i = curve_end(chart->roles, i))
        write_curve(chart, panel, i);
    frame_panel(sheet, &box, first_block, sheet->blocks);

    double bottom = box.top + box.height + FRAME_TICKS;
    if (!is_stacked(chart) || panel == &chart->panels[SUMMARY_PANELS - 1])
        bottom +=
            frame_text(sheet, box.left + box.width / 2, bottom, box.width, FRAME_CENTER, FRAME_INK, chart->x.title);
    return bottom - area->top;
}

/* ---- rows ---- */

/* The heading above cell `i` if it begins a group of rows; otherwise "". */
static const char *heading_above(const PlotRoles *roles, guint i)
{
    guint group = plot_cell(roles, i)->panel;
    return i && plot_cell(roles, i - 1)->panel == group ? "" : roles->titles->pdata[group];
}

/* The width of the column with the names of the rows.  Long names are wrapped. */
static double names_width(const SummaryChart *chart)
{
    double widest = 0;
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        widest = fmax(widest, frame_width(name_of(chart, plot_cell(chart->roles, i))));
        widest = fmax(widest, frame_width(heading_above(chart->roles, i)));
    }
    return fmin(widest, chart->sheet->width * (is_stacked(chart) ? 0.42 : 0.25));
}

/* Sets the distance from the top of a panel to the middle of each row, and returns the height of the panel. */
static double measure_rows(const SummaryChart *chart, double *middles)
{
    enum { SPACIOUS = 6 }; /* more rows stand closer, so that three stacked panels fit on a page */
    const PlotRoles *roles = chart->roles;
    double padding = roles->cells->len <= SPACIOUS ? ROW_HEIGHT - FRAME_LINE : 0.4;
    double room = names_width(chart);

    double height = 0;
    for (guint i = 0; i < roles->cells->len; i++) {
        double row = fmax(frame_height(name_of(chart, plot_cell(roles, i)), room), FRAME_LINE) + padding;
        if (*heading_above(roles, i))
            height += frame_height(heading_above(roles, i), room) + FRAME_EDGE;
        middles[i] = height + row / 2;
        height += row;
    }
    return height;
}

static void write_names(const SummaryChart *chart, double top, const double *middles)
{
    double room = names_width(chart);
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(chart->roles, i);
        const char *heading = heading_above(chart->roles, i);
        double y = top + middles[i] - frame_height(name_of(chart, cell), room) / 2;

        frame_text(chart->sheet, FRAME_EDGE + room, y, room, FRAME_RIGHT, look_of(chart, cell), name_of(chart, cell));
        y -= frame_height(heading, room) + FRAME_EDGE / 2;
        frame_text(chart->sheet, FRAME_EDGE + room, y, room, FRAME_RIGHT, FRAME_INK, heading);
    }
}

/* The width of the numbers right of a panel.  It is the same for all panels. */
static double numbers_width(const SummaryChart *chart)
{
    double widest = 0;
    for (int p = 0; p < SUMMARY_PANELS; p++)
        for (guint i = 0; i < chart->roles->cells->len; i++)
            widest = fmax(widest, frame_width(chart->panels[p].values[i].text));
    return widest;
}

/* Like place_curves(), with a row for each cell. */
static double place_rows(const SummaryChart *chart, const SummaryPanel *panel, const FrameBox *area)
{
    PlotSheet *sheet = chart->sheet;
    g_autofree double *middles = g_new0(double, chart->roles->cells->len);
    FrameBox box = { .left = area->left,
                     .top = area->top + write_title(chart, panel, area) + GAP / 2,
                     .width = area->width - numbers_width(chart) - GAP,
                     .height = measure_rows(chart, middles) };
    if (is_stacked(chart) || panel == chart->panels)
        write_names(chart, box.top, middles);

    g_autoptr(GArray) ticks = axis_ticks(&panel->axis, box.width, true);
    frame_axis(sheet, 'x', &panel->axis, ticks);
    frame_axis(sheet, 'y', &(PlotAxis){ .high = box.height }, NULL);
    frame_x_ticks(sheet, &box, &panel->axis, ticks);

    guint first_block = sheet->blocks + 1;
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        frame_word(sheet, area->left + area->width, box.top + middles[i], FRAME_RIGHT, FRAME_INK,
                   panel->values[i].text);
        if (isnan(panel->values[i].mean))
            continue;

        frame_block(sheet, look_of(chart, plot_cell(chart->roles, i)), false);
        write_value(chart, panel, i, box.height - middles[i]);
    }
    frame_panel(sheet, &box, first_block, sheet->blocks);
    return box.top + box.height + FRAME_TICKS - area->top;
}

/* ---- the whole figure ---- */

/* Writes what stands above the panels, and returns the area of the first panel, without a height. */
static FrameBox write_head(const SummaryChart *chart, double gap)
{
    g_autofree char *heading = plot_roles_heading(chart->roles);
    FrameBox area = { .left = FRAME_EDGE, .top = frame_head(chart->sheet, heading, "") + (*heading ? GAP / 2 : 0) };
    if (chart->has_curves) {
        area.top += write_legend(chart, area.top);
    } else {
        double overhang = widest_tick(&chart->panels[PANEL_DELIVERY].axis, chart->sheet->width, true) / 2;
        area.left += fmax(names_width(chart) + GAP, overhang);
    }

    area.width = chart->sheet->width - FRAME_EDGE - area.left;
    if (!is_stacked(chart))
        area.width = (area.width + gap) / SUMMARY_PANELS - gap;
    return area;
}

void summary_chart_place(const SummaryChart *chart)
{
    PlotSheet *sheet = chart->sheet;
    plot_sheet_number(sheet, "parts", 1);
    plot_sheet_number(sheet, "rows", !chart->has_curves);

    double gap = chart->has_curves ? GAP : 2 * GAP;
    FrameBox area = write_head(chart, gap);
    double bottom = 0;
    for (int p = 0; p < SUMMARY_PANELS; p++) {
        const SummaryPanel *panel = &chart->panels[p];
        bottom = area.top + (chart->has_curves ? place_curves(chart, panel, &area) : place_rows(chart, panel, &area));
        if (is_stacked(chart))
            area.top = bottom + GAP / 2;
        else
            area.left += area.width + gap;
    }

    frame_foot(sheet, "", 0, bottom);
    if (is_stacked(chart) && bottom > FRAME_HIGHEST)
        plot_sheet_advise(sheet, "in one column, the figure is taller than a page; use --columns 2");
}
