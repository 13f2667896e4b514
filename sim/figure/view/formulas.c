/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/view/formulas.h"

#include <math.h>

#include "core/compare.h"
#include "scenario/formula.h"

enum { SEGMENTS = 200 };  /* of a curve across the whole axis */
enum { BISECTIONS = 20 }; /* find the place where a curve begins or ends */

#define GROWTH 3.0      /* a linear axis grows by at most this factor to show a formula */
#define LOG_GROWTH 10.0 /* the same for a logarithmic one */
#define MARGIN 0.03     /* of the x axis; a curve ends with the data if they leave no more than this free */
#define NEAR_END 0.97   /* of the x axis; a curve that ends earlier is named in a legend */

/* ---- units ---- */

/* The unit in which formulas count the values of an axis. */
typedef struct {
    double shown;      /* one of it, in the unit of the axis */
    const char *words; /* follow "x" in the caption; NULL: it is a plain number */
} BaseUnit;

static BaseUnit base_unit(const PlotAxis *axis)
{
    static const struct {
        Unit unit;
        double size;
        const char *words;
    } units[] = {
        { UNIT_TIME, SIM_S, "in seconds" }, { UNIT_SHARE, 1, "as a fraction" }, { UNIT_SIZE, 1, "in bytes" },
        { UNIT_BANDWIDTH, 1, "in bit/s" },  { UNIT_RATE, 1, "per second" },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(units); i++) {
        double shown = axis_value(axis, units[i].size, units[i].unit);
        if (!isnan(shown))
            return (BaseUnit){ shown, units[i].words };
    }
    return (BaseUnit){ axis->scale.factor, NULL };
}

/* A formula between two axes.  The functions on it take and return values in the units of these. */
typedef struct {
    const Formula *formula;
    const PlotAxis *x, *y;
    double x_unit, y_unit;
} Trace;

static Trace trace_new(const Formula *formula, const PlotAxis *x, const PlotAxis *y)
{
    return (Trace){ formula, x, y, base_unit(x).shown, base_unit(y).shown };
}

/* As for `marks`, only misses() makes the misses the subject of a formula. */
static double trace_value(const Trace *trace, double x)
{
    double value = formula_value(trace->formula, x / trace->x_unit);
    bool is_converted = trace->y->missed && !trace->y->wish.is_complement;
    return trace->y_unit * (is_converted ? 1 - value : value);
}

static bool trace_connects(const Trace *trace, double from, double to)
{
    return formula_connects(trace->formula, from / trace->x_unit, to / trace->x_unit);
}

/* Returns NULL if this part of the figure has none.  Free the array. */
static GPtrArray *formulas_of(const PlotAsk *ask)
{
    return ask->formulas && !ask->above ? formulas_parse(ask->formulas, NULL, NULL) : NULL;
}

/* ---- the y axis ---- */

/* The extent of the values; it is infinite if the formula has a pole. */
static Extent trace_extent(const Trace *trace, Extent along)
{
    Extent extent = EXTENT_EMPTY;
    double before = NAN;
    for (int i = 0; i <= SEGMENTS; i++) {
        double x = along.least + (along.most - along.least) * i / SEGMENTS;
        double value = trace_value(trace, x);
        if (!isnan(before) && !isnan(value) && !trace_connects(trace, before, x))
            return (Extent){ -INFINITY, INFINITY, 0 };

        extent_add(&extent, value);
        before = isnan(value) ? before : x;
    }
    return extent;
}

/* The ends to which an axis may grow. */
static Extent growth_limits(const PlotAxis *y, bool is_log, Extent data)
{
    Extent limits = { .least = fmin(GROWTH * data.least, 0), .most = data.most > 0 ? GROWTH * data.most : INFINITY };
    if (is_log)
        limits = (Extent){ .least = data.least_positive / LOG_GROWTH, .most = LOG_GROWTH * data.most };
    if (y->is_share && data.most <= 100)
        limits.most = 100;
    return limits;
}

void formulas_extend(const PlotAsk *ask, const PlotAxis *x, Extent along, const PlotAxis *y, bool is_log,
                     Extent *values)
{
    g_autoptr(GPtrArray) formulas = formulas_of(ask);
    if (!formulas || y->wish.range_key)
        return;

    Extent limits = growth_limits(y, is_log, *values);
    for (guint i = 0; i < formulas->len; i++) {
        Trace trace = trace_new(formulas->pdata[i], x, y);
        Extent own = trace_extent(&trace, along);
        double least = is_log ? own.least_positive : own.least;
        if (least >= limits.least && least <= limits.most)
            extent_add(values, least);
        if (own.most >= limits.least && own.most <= limits.most)
            extent_add(values, own.most);
    }
}

/* ---- the points ---- */

/* The part of the x axis that formulas cover.  Its margins would have values such as -1 % of the nodes. */
static Extent domain_of(const PlotAxis *x)
{
    Extent domain = { .least = x->low, .most = x->high };
    double first = x->log ? x->data.least_positive : x->data.least;
    if (x->wish.range_key || !(first < x->data.most))
        return domain;

    if (x->zero || fabs(axis_share(x, first)) <= MARGIN)
        domain.least = fmax(first, x->low);
    if (axis_share(x, x->data.most) >= 1 - MARGIN)
        domain.most = fmin(x->data.most, x->high);
    return domain;
}

/* Returns the places (double) at which formulas are evaluated, in ascending order.  They include those of the data, if
 * these are swept values or few whole numbers. */
static GArray *places_on(const PlotAxis *x)
{
    GArray *places = g_array_new(FALSE, FALSE, sizeof(double));
    Extent domain = domain_of(x);
    for (int i = 0; i < SEGMENTS; i++) {
        double share = (double)i / SEGMENTS;
        double place = x->log ? domain.least * pow(domain.most / domain.least, share)
                              : domain.least + (domain.most - domain.least) * share;
        g_array_append_val(places, place);
    }
    g_array_append_val(places, domain.most);

    for (guint i = 0; x->key && i < x->key->count; i++) {
        double place = x->key->values[i].at * x->scale.factor;
        if (!axis_side(x, place))
            g_array_append_val(places, place);
    }

    bool has_few_numbers = x->scale.whole && domain.most - domain.least <= SEGMENTS;
    for (int i = 0; has_few_numbers && i <= floor(domain.most) - ceil(domain.least); i++)
        g_array_append_vals(places, &(double){ ceil(domain.least) + i }, 1);

    g_array_sort(places, compare_doubles);
    return places;
}

static bool is_visible(const Trace *trace, double x)
{
    double value = trace_value(trace, x);
    return isfinite(value) && !(trace->y->log && value < 0) && !axis_side(trace->y, value);
}

/* True if a line may lead from the visible place `from` to `to`. */
static bool reaches(const Trace *trace, double from, double to)
{
    return is_visible(trace, to) && trace_connects(trace, from, to);
}

/* Returns how far the curve goes on from the visible place `from` towards `to`, which it does not reach. */
static double last_reached(const Trace *trace, double from, double to)
{
    for (int i = 0; i < BISECTIONS; i++) {
        double middle = (from + to) / 2;
        if (reaches(trace, from, middle))
            from = middle;
        else
            to = middle;
    }
    return from;
}

typedef struct {
    PlotSheet *sheet;
    const Trace *trace;
    const char *name;
    double last;     /* the place of the last point; NaN: there is none */
    guint undefined; /* segments at both ends of which the formula has no value */
} Pen;

static void write_point(Pen *pen, double x)
{
    if (x == pen->last)
        return;

    double y = trace_value(pen->trace, x);
    plot_sheet_row(pen->sheet, "snnnn", pen->name, x, y, y, y);
    pen->last = x;
}

/* Writes the curve between two neighboring places.  The point at `from` is written already, if it is visible. */
static void write_segment(Pen *pen, double from, double to)
{
    const Trace *trace = pen->trace;
    pen->undefined += from < to && isnan(trace_value(trace, from)) && isnan(trace_value(trace, to));
    if (is_visible(trace, from) && reaches(trace, from, to)) {
        write_point(pen, to);
        return;
    }

    if (is_visible(trace, from))
        write_point(pen, last_reached(trace, from, to));
    if (!is_visible(trace, to))
        return;

    if (!pen->sheet->block_empty)
        g_string_append_c(pen->sheet->data, '\n'); /* interrupts the line */
    write_point(pen, last_reached(trace, to, from));
    write_point(pen, to);
}

static void write_points(Pen *pen, const GArray *places)
{
    const double *place = &g_array_index(places, double, 0);
    if (is_visible(pen->trace, place[0]))
        write_point(pen, place[0]);
    for (guint i = 1; i < places->len; i++)
        write_segment(pen, place[i - 1], place[i]);
}

/* ---- the figure ---- */

static FrameName name_of(PlotSheet *sheet, const Formula *formula, guint number)
{
    static const guint dashes[FORMULAS_MAX] = { 5, 3, 2, 6, 1, 7 }; /* of paints; 0 is solid */
    return (FrameName){ .text = g_intern_string(formula->label ? formula->label : formula->text),
                        .look = frame_thin_look(sheet, dashes[number]),
                        .end = NAN };
}

void formulas_name(PlotSheet *sheet, const PlotAsk *ask, GArray *names)
{
    g_autoptr(GPtrArray) formulas = formulas_of(ask);
    for (guint i = 0; formulas && i < formulas->len; i++) {
        FrameName name = name_of(sheet, formulas->pdata[i], i);
        g_array_append_val(names, name);
    }
}

static void quote(PlotSheet *sheet, const GPtrArray *formulas, const PlotAxis *x)
{
    g_autoptr(GString) text = g_string_new(formulas->len > 1 ? "Dashed black curves: " : "Dashed black curve: ");
    for (guint i = 0; i < formulas->len; i++) {
        const Formula *formula = formulas->pdata[i];
        g_string_append(text, i ? "; " : "");
        if (formula->label)
            g_string_append_printf(text, "%s = ", formula->label);
        g_string_append(text, formula->text);
    }

    if (base_unit(x).words)
        g_string_append_printf(text, ", with x %s", base_unit(x).words);
    plot_sheet_explain(sheet, "%s.", text->str);
}

static void explain_absence(PlotSheet *sheet, const Trace *trace, const char *name)
{
    if (isnan(trace_extent(trace, domain_of(trace->x)).most)) {
        plot_sheet_note(sheet, "The formula '%s' is undefined on the whole x axis.", name);
        return;
    }

    plot_sheet_explain(sheet, "The formula '%s' lies outside the y axis.", name);
    plot_sheet_advise(
        sheet,
        "formula: '%s' lies outside the y axis; write shares as 0.9 or 90 %%, and times as 0.05 or 50 ms, "
        "or set y-range",
        name);
}

void formulas_draw(PlotSheet *sheet, const PlotAsk *ask, const PlotAxis *x, const PlotAxis *y, guint panels,
                   GArray *names)
{
    g_autoptr(GPtrArray) formulas = formulas_of(ask);
    if (!formulas)
        return;

    sheet->has_formulas = true;
    quote(sheet, formulas, x);

    g_autoptr(GArray) places = places_on(x);
    for (guint i = 0; i < formulas->len; i++) {
        FrameName name = name_of(sheet, formulas->pdata[i], i);
        Trace trace = trace_new(formulas->pdata[i], x, y);
        Pen pen = { sheet, &trace, name.text, NAN, 0 };
        frame_block(sheet, name.look, true);
        write_points(&pen, places);
        if (isnan(pen.last)) {
            explain_absence(sheet, &trace, name.text);
            continue;
        }

        if (pen.undefined)
            plot_sheet_note(sheet, "The formula '%s' has no points where it is undefined or overflows.", name.text);

        frame_formula(sheet, name.look, panels);
        name.panel = panels - 1;
        if (axis_share(x, pen.last) >= NEAR_END)
            name.end = trace_value(&trace, pen.last);
        if (names)
            g_array_append_val(names, name);
    }

    plot_sheet_end_block(sheet);
}

void formulas_advise(PlotSheet *sheet, const PlotAsk *ask)
{
    if (!ask->formulas)
        return;

    if (!sheet->has_formulas)
        plot_sheet_advise(sheet, "formula has no effect, because the x axis has no numbers; remove it, or set 'x'");
    else if (!*ask->y || plot_has_several_axes(ask))
        plot_sheet_advise(sheet, "formula applies only to the first metric; give another metric a [plot] of its own");
}
