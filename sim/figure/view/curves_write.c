/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns curves into the data and the layout of a figure. */
#include <math.h>

#include "core/each.h"
#include "figure/view/curves.h"
#include "figure/view/formulas.h"

#define SMALL_STEP 0.012      /* a share of the length of an axis that is about as wide as a line */
#define PART_HEIGHT 27.0      /* of the panel in a figure with several parts, mm */
#define NEAR_END 0.85         /* a curve that ends before this share of the x axis is too far from a name beside it */
#define KEYED_NAME_SHARE 0.25 /* of the paper's width; longer names such as "fanout: 3" go into a legend */

enum { MOST_MARKED = 15 };  /* a curve shows symbols at its points only up to this number of points */
enum { HOLLOW_COLUMN = 7 }; /* of the data; a sweep has its words before it */
enum { STEPS_NONE, STEPS_HISTOGRAM, STEPS_STAIRS }; /* the values of `steps` for the gnuplot scripts */

#define WIDTH_STEP 0.7 /* pt; each metric has a line this much wider than the previous one */

typedef struct {
    const PlotCurves *chart;
    PlotSheet *sheet;
    Grid grid;
    bool stairs; /* the line goes right and then up from point to point */
    bool gaps;   /* values are missing */
    bool hollow; /* some points are */
} CurveWriter;

static bool is_drawn(const PlotCurves *chart, const PlotCurvePoint *point)
{
    return isfinite(point->x) && isfinite(point->value) && !(chart->x.log && !chart->x.zero && point->x <= 0) &&
           !(chart->y.log && !chart->y.zero && point->value <= 0);
}

static bool has_points(const PlotCurves *chart, const PlotCurve *curve)
{
    for (guint i = 0; i < curve->points->len; i++)
        if (is_drawn(chart, curve_at(curve, i)))
            return true;
    return false;
}

/* True if a curve has a step that a reader could see.  Smaller steps are drawn as a slope, which keeps its dashes. */
static bool has_visible_steps(const PlotCurves *chart)
{
    FOR_POINTERS (const PlotCurve, curve, chart->curves) {
        for (guint i = 1; i < curve->points->len; i++) {
            const PlotCurvePoint *a = curve_at(curve, i - 1), *b = curve_at(curve, i);
            double f = chart->x.scale.factor;
            if (fabs(axis_share(&chart->y, b->value) - axis_share(&chart->y, a->value)) > SMALL_STEP &&
                axis_share(&chart->x, b->x * f) - axis_share(&chart->x, a->x * f) > SMALL_STEP)
                return true;
        }
    }
    return false;
}

static void write_row(const CurveWriter *writer, const PlotCurve *curve, const PlotCurvePoint *point)
{
    const PlotCurves *chart = writer->chart;
    const char *name = chart->roles->names->pdata[curve->cell->curve];
    double f = chart->y.scale.factor, y = point->value * f;
    double lowest = chart->y.log && !chart->y.zero ? chart->y.low : -INFINITY;
    double high = chart->y.is_share && chart->y.high <= 100 && y <= 100 ? fmin(point->high * f, 100) : point->high * f;
    double x = point->x * chart->x.scale.factor, low = fmax(point->low * f, fmin(lowest, y));

    const char *title = chart->roles->titles->pdata[curve->cell->panel];
    const double *numbers = curve->numbers;
    if (!*name)
        name = "-";
    if (chart->kind == CURVES_SWEEP)
        plot_sheet_row(writer->sheet, "snnnnssn", name, x, y, low, high, title, point->printed, (double)point->hollow);
    else if (chart->kind == CURVES_TIME || chart->kind == CURVES_TRADEOFF)
        plot_sheet_row(writer->sheet, "snnnnsn", name, x, y, low, high, title, (double)point->hollow);
    else
        plot_sheet_row(writer->sheet, chart->numbers ? "snnnnsnnns" : "snnnns", name, x, y, low, high, title,
                       numbers[0], numbers[1], numbers[2], curve->printed);
}

/* Writes the points of a curve, and returns the last value; NaN if the curve does not come near the end of the axis. */
static double write_points(CurveWriter *writer, const PlotCurve *curve, int look)
{
    const PlotCurves *chart = writer->chart;
    PlotSheet *sheet = writer->sheet;
    GridPoint drawn = { .block = sheet->blocks, .look = look, .colour = FRAME_SOFT };
    int name_colour = chart->roles->names->len > 1 ? look : FRAME_SOFT;
    bool is_rounded = chart->kind == CURVES_TIME && !chart->x.wish.range_key;
    double near_end = NEAR_END * (is_rounded ? axis_share(&chart->x, chart->x.data.most) : 1);
    double last = NAN;
    for (guint i = 0; i < curve->points->len; i++) {
        const PlotCurvePoint *point = curve_at(curve, i);
        writer->gaps |= !isfinite(point->value);
        if (!is_drawn(chart, point)) {
            drawn.joined = false;
            continue;
        }

        if (!drawn.joined && !sheet->block_empty)
            g_string_append_c(sheet->data, '\n'); /* interrupts the line */
        write_row(writer, curve, point);
        writer->hollow |= point->hollow;

        drawn.x = point->x * chart->x.scale.factor;
        drawn.mark = drawn.x_bound = drawn.y_bound = 0;
        if (writer->stairs && drawn.joined)
            g_array_append_val(writer->grid.points, drawn);

        drawn.y = point->value * chart->y.scale.factor;
        bool is_alone = !drawn.joined && (i + 1 == curve->points->len || !is_drawn(chart, point + 1));
        drawn.bar = is_alone && chart->kind == CURVES_SWEEP ? look : 0;
        drawn.interval.least = point->low * chart->y.scale.factor;
        drawn.interval.most = point->high * chart->y.scale.factor;
        drawn.text = point->name;
        drawn.is_value = point->is_value;
        drawn.ring = point->ring;
        drawn.colour = point->ring ? FRAME_INK : name_colour;
        drawn.mark = point->mark ? look : 0;
        drawn.x_bound = point->x_bound ? look : 0;
        drawn.y_bound = point->y_bound ? look : 0;
        g_array_append_val(writer->grid.points, drawn);
        writer->grid.lines |= drawn.joined;
        drawn.joined = true;

        double share = axis_share(&chart->x, drawn.x);
        if (share <= 1 + 1e-9 && (share >= near_end || writer->grid.column))
            last = drawn.y;
    }
    return last;
}

static void add_panel(CurveWriter *writer, guint c, int look)
{
    const PlotCurves *chart = writer->chart;
    const PlotCell *cell = ((const PlotCurve *)chart->curves->pdata[c])->cell;
    const PlotRoles *roles = chart->roles;
    GArray *panels = writer->grid.panels;
    guint block = writer->sheet->blocks;
    if (!chart->split && c && ((const PlotCurve *)chart->curves->pdata[c - 1])->cell->panel == cell->panel) {
        g_array_index(panels, GridPanel, panels->len - 1).last = block;
        return;
    }

    const char *title = chart->split ? intern_taken(plot_picture_name(roles, cell)) : roles->titles->pdata[cell->panel];
    bool coloured = chart->split || (roles->panels_are_variants && !roles->curves_are_keys);
    GridPanel panel = { title, coloured ? look : FRAME_INK, block, block };
    g_array_append_val(panels, panel);
}

/* The width of the line of a cell if it tells the metrics apart, pt; else 0. */
static double width_of(const PlotRoles *roles, const PlotCell *cell)
{
    return roles->curves_are_metrics ? WIDTH_STEP + WIDTH_STEP * cell->curve : 0;
}

static void write_curve(CurveWriter *writer, guint c)
{
    const PlotCurves *chart = writer->chart;
    const PlotRoles *roles = chart->roles;
    const PlotCurve *curve = chart->curves->pdata[c];
    const PlotCell *cell = curve->cell;

    Paint paint = plot_cell_paint(chart->samples, roles, cell);
    int look = frame_look(writer->sheet, &paint, width_of(roles, cell));
    frame_block(writer->sheet, look, !has_points(chart, curve));
    double last = write_points(writer, curve, look);
    add_panel(writer, c, look);

    if (chart->table)
        g_array_index(chart->table, GridRow, c + 1).look = look;

    if (!has_points(chart, curve))
        return;

    bool ends = writer->grid.column || (cell->panel + 1 == roles->titles->len && chart->kind != CURVES_TRADEOFF);
    ends &= !*roles->by || frame_width(cell->label) <= KEYED_NAME_SHARE * writer->sheet->width;
    FrameName name = { plot_curve_label(roles, cell), look, ends ? last : NAN, cell->panel };
    if (roles->curves_are_metrics && roles->panels_are_variants && !writer->grid.column) {
        Paint grey = { .own = true, .line = "#59626d", .name = "#59626d" };
        name.look = frame_look(writer->sheet, &grey, width_of(roles, cell));
    }
    g_array_index(writer->grid.names, FrameName, writer->grid.column ? c : cell->curve) = name;
}

static bool has_marks(const CurveWriter *writer)
{
    const PlotCurves *chart = writer->chart;
    bool few = true;
    for (guint c = 0; c < chart->curves->len; c++)
        few &= ((PlotCurve *)chart->curves->pdata[c])->points->len <= MOST_MARKED;
    return chart->kind == CURVES_TRADEOFF || (chart->kind == CURVES_SWEEP && (few || writer->gaps));
}

bool curves_finish(PlotCurves *chart, PlotSheet *sheet)
{
    g_autoptr(GArray) panels = g_array_new(FALSE, FALSE, sizeof(GridPanel));
    g_autoptr(GArray) names = g_array_new(FALSE, TRUE, sizeof(FrameName));
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(GridPoint));

    const char *of_roles = chart->roles->where;
    const char *separator = *of_roles ? "; " : "";
    g_autofree char *heading =
        chart->heading ? g_strconcat(chart->heading, separator, of_roles, NULL) : g_strdup(of_roles);

    CurveWriter writer = { chart, sheet, .stairs = chart->kind == CURVES_SPREAD && has_visible_steps(chart),
                           .grid = { .x = &chart->x,
                                     .y = &chart->y,
                                     .where = heading,
                                     .panels = panels,
                                     .names = names,
                                     .failures = chart->failures,
                                     .guides = chart->guides,
                                     .points = points,
                                     .table = chart->table,
                                     .column = curves_in_column(chart),
                                     .named_points = chart->kind == CURVES_TRADEOFF,
                                     .point_key = chart->point_key,
                                     .aligned = chart->ask->stacked,
                                     .height = chart->ask->stacked ? PART_HEIGHT : 0 } };

    g_array_set_size(names, writer.grid.column ? chart->curves->len : chart->roles->names->len);
    for (guint c = 0; c < chart->curves->len; c++)
        write_curve(&writer, c);
    plot_sheet_end_block(sheet);

    for (guint i = names->len; i-- > 0;) {
        const char *text = g_array_index(names, FrameName, i).text;
        if (chart->split || !text || !*text)
            g_array_remove_index(names, i);
    }

    formulas_draw(sheet, chart->ask, &chart->x, &chart->y, panels->len, names);

    writer.grid.marks = has_marks(&writer);
    plot_sheet_number(sheet, "marked", writer.grid.marks);
    if (writer.hollow)
        plot_sheet_number(sheet, "hollow", chart->kind == CURVES_SWEEP ? HOLLOW_COLUMN + 1 : HOLLOW_COLUMN);
    plot_sheet_number(sheet, "bands", curves_have_bands(chart));
    int steps = writer.stairs ? STEPS_STAIRS : STEPS_NONE;
    plot_sheet_number(sheet, "steps", chart->kind == CURVES_HISTOGRAM ? STEPS_HISTOGRAM : steps);

    if (writer.gaps)
        plot_sheet_explain(sheet, "A curve is missing where no run has a value.");
    g_autofree char *with_key = g_strconcat(heading, *heading ? "; " : "", "grey: other curves", NULL);
    if (chart->split && chart->kind != CURVES_HISTOGRAM)
        writer.grid.where = with_key;

    marks_finish(chart->guides, chart->ask, &chart->x, &chart->y, sheet);
    axis_name_scale(&chart->x);
    axis_name_scale(&chart->y);
    bool complete = grid_place(sheet, &writer.grid);
    if (!complete && !chart->table)
        plot_sheet_explain(sheet, "Labels that would overlap are omitted.");
    return complete;
}
