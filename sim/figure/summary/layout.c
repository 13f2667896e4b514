/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places a panel for each metric: side by side, or stacked in one column.  Lengths are in mm. */
#include "core/each.h"
#include "figure/summary/chart.h"
#include "figure/view/formulas.h"

#define CURVES_HEIGHT 35.0 /* of a panel with curves */
#define STACKED_HEIGHT 28.0
#define GROUPS_HEIGHT 90.0 /* of the panels of all groups together, so that the caption fits on the page too */
#define MIN_CURVES_HEIGHT 14.0
#define MIN_PANEL_WIDTH 30.0 /* with its tick labels */
#define ROW_HEIGHT 5.5       /* of a row, if the page has room for it */
#define MIN_ROW_PADDING 0.4
#define GAP 2.5 /* between a panel and a text beside or above it */

#define TITLE_OVERHANG 9.0  /* of the title of an x axis, below the labels of the y axis */
#define MIN_AXIS_WIDTH 24.0 /* of each x axis, if a panel has several */

enum { MAX_ACROSS = 3 };

/* The panels of one line of the figure. */
typedef struct {
    guint first, end;           /* indices of SummaryChart.panels */
    guint first_cell, end_cell; /* the cells that they show */
    double height;              /* of each panel, without its texts */
    bool has_x_title;
} PanelLine;

static bool is_narrow(const SummaryChart *chart)
{
    return chart->sheet->width <= PLOT_ONE_COLUMN;
}

static const char *name_of(const SummaryChart *chart, const PlotCell *cell)
{
    return chart->roles->names->pdata[cell->curve];
}

static int look_of(const SummaryChart *chart, const PlotCell *cell)
{
    Paint paint = chart->has_curves ? plot_cell_paint(chart->samples, chart->roles, cell)
                                    : paint_of_variant(chart->samples, cell->row.variant);
    return frame_look(chart->sheet, &paint, 0);
}

/* Writes the data of cell `i`.  `place` is its x value on a curve, or the height of its row. */
static void write_value(const SummaryChart *chart, const SummaryPanel *panel, guint i, double place)
{
    const PlotCell *cell = plot_cell(chart->roles, i);
    const PanelValue *value = &panel->values[i];
    const char *name = name_of(chart, cell);
    g_autofree char *point = sweep_label(chart->samples, cell->row.point, G_MAXUINT, G_MAXUINT);
    const char *metric = plot_cell_name(cell, panel->metric);
    g_autofree char *shown = g_strdup_printf(panel->axis.missed ? "misses(%s)" : "%s", metric);

    plot_sheet_row(chart->sheet, "snnnnnsssss", *name ? name : "-", place, value->mean, value->low, value->high,
                   (double)value->hollow, value->text + strspn(value->text, "<>"), panel->axis.scale.unit, shown,
                   samples_variant(chart->samples, cell->row.variant), point);
}

/* Writes the title of a panel, and returns the height of the tallest title, so that all panels are aligned. */
static double write_title(const SummaryChart *chart, const PanelLine *line, const SummaryPanel *panel,
                          const FrameBox *area)
{
    /* If it needs two lines anyway, the second one gets more than a unit. */
    const char *title = panel->axis.title;
    double shorter = 0.9 * area->width;
    double room = frame_height(title, shorter) > frame_height(title, area->width) ? area->width : shorter;

    double height = frame_text(chart->sheet, area->left, area->top, room, FRAME_LEFT, FRAME_INK, title);
    for (guint p = line->first; p < line->end; p++)
        height = fmax(height, frame_height(chart->panels[p].axis.title, area->width));
    return height;
}

/* A panel without values has no scale. */
static GArray *value_ticks(const SummaryPanel *panel, double length, bool horizontal)
{
    if (!panel->is_empty)
        return axis_ticks(&panel->axis, length, horizontal);

    /* Without any tick, gnuplot would choose grid lines itself. */
    AxisTick unlabelled = { .at = panel->axis.low };
    return g_array_append_val(g_array_new(FALSE, FALSE, sizeof(AxisTick)), unlabelled);
}

static bool is_on_axis(const PlotAxis *axis, double value)
{
    return axis_share(axis, value) >= 0 && axis_share(axis, value) <= 1;
}

/* Writes the text beside a symbol, and returns its height. */
static double write_explanation(PlotSheet *sheet, const FrameBox *area, double top, const char *text)
{
    const double indent = 3.5;
    if (FRAME_SMALL * frame_width(text) > area->width - indent)
        return frame_text(sheet, area->left + indent, top, area->width - indent, FRAME_LEFT, FRAME_SOFT, text);

    frame_small(sheet, area->left + indent, top + FRAME_LINE / 2, FRAME_LEFT, FRAME_SOFT, text);
    return FRAME_LINE;
}

/* Explains hollow marks and arrows below the last panel of their metric.  Returns the height of these lines. */
static double write_symbols(const SummaryChart *chart, const PanelLine *line, const SummaryPanel *panel,
                            const FrameBox *area, double top)
{
    const double radius = 0.7;
    bool has_hollow = false, has_bound = false;
    bool is_last = line->end_cell == chart->roles->cells->len;
    for (guint i = 0; is_last && i < line->end_cell; i++) {
        has_hollow |= panel->values[i].hollow;
        has_bound |= panel->values[i].bound;
    }

    double height = 0;
    if (has_hollow) {
        g_autofree char *text = g_strconcat("hollow: ", panel->hollow_means, NULL);
        frame_mark(chart->sheet, area->left + 2 * radius, top + FRAME_LINE / 2, FRAME_SOFT);
        height += write_explanation(chart->sheet, area, top, text);
    }
    if (has_bound) {
        double start = area->left - radius + (panel->axis.missed ? FRAME_BOUND : 0);
        frame_bound_on(chart->sheet, &panel->axis, start, top + height + FRAME_LINE / 2, false, FRAME_SOFT);
        height +=
            write_explanation(chart->sheet, area, top + height, panel->axis.missed ? "upper bound" : "lower bound");
    }
    return height;
}

/* ---- curves ---- */

/* Returns the index after the last cell of the group that has cell `first`. */
static guint group_end(const PlotRoles *roles, guint first)
{
    guint end = first;
    while (end < roles->cells->len && plot_cell(roles, end)->panel == plot_cell(roles, first)->panel)
        end++;
    return end;
}

/* Returns the index after the last cell of the curve that begins with cell `first`. */
static guint curve_end(const PlotRoles *roles, guint first)
{
    guint end = first, limit = plot_curve_end(roles, first);
    while (end < limit && plot_cell(roles, end)->x == plot_cell(roles, first)->x)
        end++;
    return end;
}

static void write_curve(const SummaryChart *chart, const SummaryPanel *panel, const FrameBox *box, guint first)
{
    guint end = curve_end(chart->roles, first);
    const PlotAxis *axis = &chart->x[plot_cell(chart->roles, first)->x];
    int look = 0;
    for (guint i = first; i < end; i++) {
        const PlotCell *cell = plot_cell(chart->roles, i);
        if (isnan(panel->values[i].mean))
            continue;

        if (!look) {
            look = look_of(chart, cell);
            frame_block(chart->sheet, look, false);
        } else if (isnan(panel->values[i - 1].mean)) {
            g_string_append_c(chart->sheet->data, '\n'); /* interrupts the line */
        }

        double x = axis->key->values[axis->key->places[cell->row.point]].at * axis->scale.factor;
        double y = panel->values[i].mean;
        write_value(chart, panel, i, x);
        const PanelValue *value = &panel->values[i];
        if ((i == first || isnan(value[-1].mean)) && (i + 1 == end || isnan(value[1].mean)))
            frame_error_bar(chart->sheet, box, &panel->axis, frame_x(box, axis, x),
                            (Extent){ .least = value->low, .most = value->high }, look);
        if (panel->values[i].bound && is_on_axis(axis, x) && is_on_axis(&panel->axis, y))
            frame_bound_on(chart->sheet, &panel->axis, frame_x(box, axis, x), frame_y(box, &panel->axis, y), true,
                           look);
    }
}

/* Returns the x axes (guint) on which the line has cells. */
static GArray *axes_of(const SummaryChart *chart, const PanelLine *line)
{
    GArray *axes = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint x = 0; x < chart->roles->x_keys->len; x++) {
        bool is_used = false;
        for (guint i = line->first_cell; i < line->end_cell; i++)
            is_used |= plot_cell(chart->roles, i)->x == x;
        if (is_used)
            g_array_append_val(axes, x);
    }
    return axes;
}

/* Draws the curves over one x axis into `box`.  Returns where the texts below it end. */
static double place_axis(const SummaryChart *chart, const PanelLine *line, const SummaryPanel *panel, guint x,
                         const FrameBox *box, const GArray *y_ticks)
{
    PlotSheet *sheet = chart->sheet;
    const PlotAxis *axis = &chart->x[x];
    g_autoptr(GArray) x_ticks = axis_ticks(axis, box->width, true);
    PlotAxis drawn = *axis;
    drawn.zero = false; /* the label `xzero` has the place of 0 on this axis */
    frame_axis(sheet, 'x', &drawn, x_ticks);
    frame_axis(sheet, 'y', &panel->axis, y_ticks);
    frame_x_ticks(sheet, box, axis, x_ticks);
    frame_guides(sheet, box, axis, &panel->axis, panel->guides);
    if (x == 0)
        frame_guides(sheet, box, axis, &panel->axis, chart->x_guides);
    if (panel->is_empty)
        frame_text(sheet, box->left + box->width / 2, box->top + box->height / 2, box->width, FRAME_CENTER, FRAME_SOFT,
                   "no value");
    if (x == 0 && panel == chart->panels)
        formulas_draw(sheet, chart->ask, axis, &panel->axis, 1, NULL);

    guint first_block = sheet->blocks + 1;
    for (guint i = line->first_cell; i < line->end_cell; i = curve_end(chart->roles, i))
        if (plot_cell(chart->roles, i)->x == x)
            write_curve(chart, panel, box, i);
    frame_panel(sheet, box, first_block, sheet->blocks);

    double bottom = box->top + box->height + FRAME_TICKS;
    /* A title that is a little too long extends to the left, so that its unit does not get a line of its own. */
    double excess = frame_width(axis->title) - box->width;
    double extra =
        chart->roles->x_keys->len == 1 && excess > 0 && excess < fmin(TITLE_OVERHANG, box->left - 2 * FRAME_EDGE)
            ? excess + FRAME_EDGE
            : 0;
    if (line->has_x_title)
        bottom += frame_text(sheet, box->left + (box->width - extra) / 2, bottom, box->width + extra, FRAME_CENTER,
                             FRAME_INK, axis->title);
    return bottom;
}

/* The distance between the titles and the panels of a line.  The arrow of a lower bound can rise above its panel. */
static double title_gap(const SummaryChart *chart, const PanelLine *line)
{
    double gap = GAP;
    for (guint p = line->first; p < line->end; p++) {
        const SummaryPanel *panel = &chart->panels[p];
        for (guint i = line->first_cell; i < line->end_cell; i++) {
            const PanelValue *value = &panel->values[i];
            if (value->bound && is_on_axis(&panel->axis, value->mean))
                gap = fmax(gap, FRAME_BOUND - MIN_CURVES_HEIGHT * (1 - axis_share(&panel->axis, value->mean)));
        }
    }
    return gap;
}

/* Draws a panel with its texts into `area`, and returns the height that it needs.  Its x axes share one y axis. */
static double place_curves(const SummaryChart *chart, const PanelLine *line, const SummaryPanel *panel,
                           const FrameBox *area)
{
    g_autoptr(GArray) axes = axes_of(chart, line);
    FrameBox box = { .top = area->top + write_title(chart, line, panel, area) + title_gap(chart, line),
                     .height = line->height };
    double overhang = 0;
    for (guint x = 0; x < chart->roles->x_keys->len; x++)
        overhang = fmax(overhang, axis_widest_tick(&chart->x[x], area->width, true) / 2);

    double margin = overhang, between = 2 * overhang + GAP;
    for (guint p = 0; p < chart->panel_count; p++)
        margin = fmax(margin, axis_widest_tick(&chart->panels[p].axis, box.height, false) + GAP / 2 + FRAME_EDGE);
    box.left = area->left + margin;
    box.width = (area->width - margin - overhang + between) / axes->len - between;

    g_autoptr(GArray) y_ticks = value_ticks(panel, box.height, false);
    frame_y_ticks(chart->sheet, &box, &panel->axis, y_ticks);

    double bottom = 0;
    for (guint i = 0; i < axes->len; i++) {
        bottom = fmax(bottom, place_axis(chart, line, panel, g_array_index(axes, guint, i), &box, y_ticks));
        box.left += box.width + between;
    }
    return bottom + write_symbols(chart, line, panel, area, bottom) - area->top;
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
    return fmin(widest, chart->sheet->width * (is_narrow(chart) ? 0.42 : 0.25));
}

/* Returns the height of a panel.  Sets the distance from its top to the middle of each row, unless `middles` is NULL. */
static double measure_rows(const SummaryChart *chart, double padding, double *middles)
{
    const PlotRoles *roles = chart->roles;
    double room = names_width(chart);

    double height = 0;
    for (guint i = 0; i < roles->cells->len; i++) {
        double row = fmax(frame_height(name_of(chart, plot_cell(roles, i)), room), FRAME_LINE) + padding;
        if (*heading_above(roles, i))
            height += frame_height(heading_above(roles, i), room) + FRAME_EDGE;
        if (middles)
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

/* The width of the numbers right of a panel.  It is the same for all panels.  Words in place of a number can use
 * their empty row, unless a reference line could cross them. */
static double numbers_width(const SummaryChart *chart)
{
    double widest = 0;
    for (guint p = 0; p < chart->panel_count; p++)
        for (guint i = 0; i < chart->roles->cells->len; i++)
            if (!isnan(chart->panels[p].values[i].mean) || chart->panels[p].guides->len)
                widest = fmax(widest, frame_width(chart->panels[p].values[i].text));
    return widest;
}

/* Like place_curves(), with a row for each cell. */
static double place_rows(const SummaryChart *chart, const PanelLine *line, const SummaryPanel *panel,
                         const FrameBox *area)
{
    PlotSheet *sheet = chart->sheet;
    g_autofree double *middles = g_new0(double, chart->roles->cells->len);
    double padding = (line->height - measure_rows(chart, 0, NULL)) / chart->roles->cells->len;
    FrameBox box = { .left = area->left,
                     .top = area->top + write_title(chart, line, panel, area) + GAP / 2,
                     .width = area->width - numbers_width(chart) - GAP,
                     .height = measure_rows(chart, padding, middles) };
    if (panel == &chart->panels[line->first])
        write_names(chart, box.top, middles);

    g_autoptr(GArray) ticks = value_ticks(panel, box.width, true);
    frame_axis(sheet, 'x', &panel->axis, ticks);
    frame_axis(sheet, 'y', &(PlotAxis){ .high = box.height }, NULL);
    frame_x_ticks(sheet, &box, &panel->axis, ticks);
    frame_guides(sheet, &box, &panel->axis, NULL, panel->guides);

    guint first_block = sheet->blocks + 1;
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        frame_word(sheet, area->left + area->width, box.top + middles[i], FRAME_RIGHT, FRAME_INK,
                   panel->values[i].text);
        if (isnan(panel->values[i].mean))
            continue;

        int look = look_of(chart, plot_cell(chart->roles, i));
        frame_block(sheet, look, false);
        write_value(chart, panel, i, box.height - middles[i]);
        if (panel->values[i].bound && is_on_axis(&panel->axis, panel->values[i].mean))
            frame_bound_on(sheet, &panel->axis, frame_x(&box, &panel->axis, panel->values[i].mean),
                           box.top + middles[i], false, look);
    }
    frame_panel(sheet, &box, first_block, sheet->blocks);

    double bottom = box.top + box.height + FRAME_TICKS;
    return bottom + write_symbols(chart, line, panel, area, bottom) - area->top;
}

/* ---- the legend ---- */

/* Adds an entry unless the legend has it.  Its text is interned. */
static void add_entry(GArray *entries, FrameName entry)
{
    for (guint i = 0; i < entries->len; i++)
        if (g_array_index(entries, FrameName, i).text == entry.text)
            return;
    g_array_append_val(entries, entry);
}

static void add_guide_entries(GArray *entries, const GArray *guides)
{
    FOR_ITEMS (const FrameGuide, guide, guides)
        add_entry(entries, (FrameName){ .text = guide->text, .look = guide->floor ? FRAME_SOFT : FRAME_DASHED });
}

static double write_legend(const SummaryChart *chart, double top)
{
    g_autoptr(GArray) entries = g_array_new(FALSE, FALSE, sizeof(FrameName));
    g_autoptr(GHashTable) named = g_hash_table_new(NULL, NULL);
    for (guint i = 0; chart->has_curves && i < chart->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(chart->roles, i);
        if (!*name_of(chart, cell) || !g_hash_table_add(named, GUINT_TO_POINTER(cell->curve)))
            continue;

        FrameName entry = { .text = plot_curve_label(chart->roles, cell), .look = look_of(chart, cell) };
        g_array_append_val(entries, entry);
    }

    g_autoptr(GArray) symbols = g_array_new(FALSE, FALSE, sizeof(FrameName));
    if (chart->has_curves)
        formulas_name(chart->sheet, chart->ask, symbols);
    add_guide_entries(symbols, chart->x_guides);
    for (guint p = 0; p < chart->panel_count; p++)
        add_guide_entries(symbols, chart->panels[p].guides);

    /* In a legend of several lines, the long texts of the symbols would widen the columns of all names. */
    if (frame_legend_width(entries) + frame_legend_width(symbols) <= chart->sheet->width - 2 * FRAME_EDGE) {
        g_array_append_vals(entries, symbols->data, symbols->len);
        g_array_set_size(symbols, 0);
    }

    double height = frame_legend(chart->sheet, entries, top, true, true);
    height += frame_legend(chart->sheet, symbols, top + height, true, true);
    return height > 0 ? height + GAP : 0;
}

/* ---- the whole figure ---- */

/* Where the first panel of a line begins. */
static double left_margin(const SummaryChart *chart)
{
    if (chart->has_curves)
        return FRAME_EDGE;

    double overhang = axis_widest_tick(&chart->panels->axis, chart->sheet->width, true) / 2;
    return FRAME_EDGE + fmax(names_width(chart) + GAP, overhang);
}

/* In one column, panels stand below each other, unless those of several groups would not fit on a page. */
static guint across_in_column(const SummaryChart *chart)
{
    enum { MAX_LINES = 6 };
    guint groups = chart->roles->titles->len;
    if (!chart->has_curves || groups <= 1 || chart->roles->x_keys->len > 1 || chart->sheet->width < PLOT_ONE_COLUMN)
        return 1;

    guint lines = MAX(MAX_LINES / groups, 1);
    return MIN((chart->panel_count + lines - 1) / lines, MAX_ACROSS);
}

static guint panels_across(const SummaryChart *chart)
{
    if (is_narrow(chart))
        return across_in_column(chart);

    /* A fourth panel must not double the lines of a figure that is short of height. */
    bool has_groups = chart->has_curves && chart->roles->titles->len > 1;
    double least = has_groups ? MIN_PANEL_WIDTH * MAX_ACROSS / (MAX_ACROSS + 1) : MIN_PANEL_WIDTH;

    double narrowest = fmax(least, chart->has_curves ? MIN_AXIS_WIDTH * chart->roles->x_keys->len : 0);
    double fitting = fmax(floor((chart->sheet->width - left_margin(chart)) / narrowest), 1);
    return grid_across(chart->panel_count, fmin(fitting, MAX_ACROSS + has_groups));
}

/* Draws a line of panels from `top` downwards, and returns its height. */
static double place_line(const SummaryChart *chart, const PanelLine *line, double top)
{
    double gap = chart->has_curves ? GAP : 2 * GAP;
    FrameBox area = { .left = left_margin(chart), .top = top };
    area.width = (chart->sheet->width - FRAME_EDGE - area.left + gap) / panels_across(chart) - gap;

    double height = 0;
    for (guint p = line->first; p < line->end; p++) {
        height = fmax(height, (chart->has_curves ? place_curves : place_rows)(chart, line, &chart->panels[p], &area));
        area.left += area.width + gap;
    }
    return height;
}

/* Writes what stands above the panels, and returns where it ends. */
static double write_head(const SummaryChart *chart)
{
    const char *where = chart->roles->where;
    const char *of_rows = chart->ask->x_axis.label ? chart->ask->x_axis.label : chart->roles->by;
    bool names_rows = !chart->has_curves && *of_rows;

    double top = names_rows ? frame_head(chart->sheet, of_rows, where) : frame_head(chart->sheet, where, "");
    if (names_rows || *where)
        top += GAP / 2;
    return top + write_legend(chart, top);
}

/* Draws all panels with this height; each group of curves gets its own.  Returns where they end, and counts their
 * lines in *lines. */
static double place_all(const SummaryChart *chart, double panel_height, guint *lines)
{
    const PlotRoles *roles = chart->roles;
    guint across = panels_across(chart);
    double top = write_head(chart);

    *lines = 0;
    for (PanelLine line = { .height = panel_height }; line.end_cell < roles->cells->len;) {
        line.first_cell = line.end_cell;
        line.end_cell = chart->has_curves ? group_end(roles, line.first_cell) : roles->cells->len;
        if (chart->has_curves)
            top += frame_text(chart->sheet, FRAME_EDGE, top, chart->sheet->width - 2 * FRAME_EDGE, FRAME_LEFT,
                              FRAME_SOFT, heading_above(roles, line.first_cell));

        for (line.first = 0; line.first < chart->panel_count; line.first = line.end) {
            line.end = MIN(line.first + across, chart->panel_count);
            bool is_repeated_below = line.end_cell < roles->cells->len && roles->x_keys->len == 1;
            bool is_short_of_height = across == 1 || roles->titles->len > 1;
            line.has_x_title = !is_repeated_below && (!is_short_of_height || line.end == chart->panel_count);
            top += place_line(chart, &line, top) + GAP / 2;
            ++*lines;
        }
    }
    return top - GAP / 2;
}

static double usual_height(const SummaryChart *chart)
{
    enum { SPACIOUS = 6 }; /* more rows stand closer, so that three stacked panels fit on a page */
    if (chart->has_curves && chart->roles->titles->len > 1)
        return CLAMP(GROUPS_HEIGHT / chart->roles->titles->len, MIN_CURVES_HEIGHT, STACKED_HEIGHT);
    if (chart->has_curves)
        return panels_across(chart) < chart->panel_count ? STACKED_HEIGHT : CURVES_HEIGHT;
    return measure_rows(chart, chart->roles->cells->len <= SPACIOUS ? ROW_HEIGHT - FRAME_LINE : MIN_ROW_PADDING, NULL);
}

/* The height of the panels that gives the figure its size.  A draft measures the texts around them. */
static double fitted_height(const SummaryChart *chart)
{
    g_autoptr(PlotSheet) scratch = plot_sheet_new("", chart->sheet->width, 0, "");
    SummaryChart draft = *chart;
    draft.sheet = scratch;

    guint lines;
    double usual = usual_height(chart);
    double total = place_all(&draft, usual, &lines) + frame_foot_height(chart->sheet, "");
    double texts = total - lines * usual;
    double on_page = fmin(usual, (FRAME_HIGHEST - texts) / lines);

    double minimum = chart->has_curves ? MIN_CURVES_HEIGHT : measure_rows(chart, MIN_ROW_PADDING, NULL);
    return frame_share_height(chart->sheet, texts, lines, on_page, minimum);
}

void summary_chart_place(const SummaryChart *chart)
{
    PlotSheet *sheet = chart->sheet;
    plot_sheet_number(sheet, "parts", 1);
    plot_sheet_number(sheet, "rows", !chart->has_curves);
    plot_sheet_number(sheet, "bands", chart->has_curves);

    guint lines;
    double bottom = place_all(chart, fitted_height(chart), &lines);
    frame_foot(sheet, "", 0, bottom);
    if (bottom > FRAME_HIGHEST && sheet->height == 0)
        plot_sheet_advise(sheet, "the figure is taller than a page; %s",
                          is_narrow(chart) ? "use --columns 2" : "select less with 'variants' or 'at' in [plot]");
}
