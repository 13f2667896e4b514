/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/view/front.h"

#include <math.h>
#include <string.h>

#include "core/each.h"
#include "figure/view/formulas.h"
#include "figure/view/view.h"
#include "report/stored/headline.h"

#define HOLLOW_MEANS "delivery ratio below 99\u00a0%"
#define DELIVERY_RATIO_MIN 0.99 /* a variant that reaches a smaller share of the nodes is hollow */
#define OUTLIER_RATIO 5.0       /* the greatest value lies beyond the axis if it is so many times the next one */
#define LOG_SCALE_RATIO 8.0     /* an axis is logarithmic if its values differ by more than this factor */
#define EQUAL 1e-9              /* relative difference of values that count as equal */
#define HEIGHT 52.0             /* of the panel, mm */

/* The axes extend beyond the values by these factors, to leave room for names. */
#define LINEAR_MARGIN 1.08
#define LOG_MARGIN_LOW 1.3
#define LOG_MARGIN_HIGH 1.25
#define OUTLIER_MARGIN 1.45

typedef struct {
    const char *name;
    Estimate x, y; /* in the units of the database */
    bool hollow;   /* it fails in another way, and is on the front only if all are hollow */
    bool winner;
    Paint paint;
    const char *why_partial; /* as view_why_partial(); it is drawn hollow too, but may be on the front */
    bool is_on_front;
} FrontPoint;

typedef struct {
    Samples *samples;
    const PlotAsk *ask;
    PlotSheet *sheet;
    GArray *points; /* array of FrontPoint with both values, the best x first */
    double sign[2]; /* for x and y: 1 if lower values are better, else -1 */
    bool all_hollow;
    bool has_tie; /* a point has left the front because of a tie */
    PlotAxis x, y;
    GArray *guides; /* array of FrameGuide */
    GArray *drawn;  /* array of GridPoint */
} Front;

static double sign_of(const char *metric)
{
    return measure_better(metric) == BETTER_HIGHER ? -1 : 1;
}

/* -1 if `a` is better than `b`, 1 if it is worse, and 0 if they are equal. */
static int compare(double a, double b, double sign)
{
    if (fabs(a - b) <= EQUAL * fabs(b))
        return 0;
    return sign * a < sign * b ? -1 : 1;
}

static int by_x(gconstpointer a, gconstpointer b, gpointer sign)
{
    return compare(((const FrontPoint *)a)->x.value, ((const FrontPoint *)b)->x.value, *(double *)sign);
}

static bool competes(const Front *front, const FrontPoint *point)
{
    return !point->hollow || front->all_hollow;
}

static bool dominates(const Front *front, const FrontPoint *a, const FrontPoint *b)
{
    int x = compare(a->x.value, b->x.value, front->sign[0]);
    int y = compare(a->y.value, b->y.value, front->sign[1]);
    return x <= 0 && y <= 0 && x + y < 0;
}

static bool has_interval(const Estimate *mean)
{
    return mean->low < mean->high && !mean->cut;
}

/* The distance from a mean to a value, as a multiple of the part of its interval on that side. */
static double distance_from(const Estimate *mean, double value)
{
    double end = value < mean->value ? mean->low : mean->high;
    return has_interval(mean) && end != mean->value ? (value - mean->value) / (end - mean->value) : INFINITY;
}

/* At most 1 if each mean lies within the interval of the other. */
static double separation(const Estimate *a, const Estimate *b)
{
    return fmax(distance_from(a, b->value), distance_from(b, a->value));
}

/* Each of the points leads on one axis.  True if the lead of `b` is within the intervals, and that of `a` is clearer. */
static bool wins_tie(const Front *front, const FrontPoint *a, const FrontPoint *b)
{
    double x = separation(&a->x, &b->x), y = separation(&a->y, &b->y);
    bool a_leads_in_x = compare(a->x.value, b->x.value, front->sign[0]) < 0;
    return a_leads_in_x ? y <= 1 && y < x : x <= 1 && x < y;
}

/* Ties are not transitive.  Only a point that is still on the front can win one, so the front is never empty. */
static void find_front(Front *front)
{
    FOR_ITEMS (FrontPoint, point, front->points) {
        point->is_on_front = competes(front, point);
        FOR_ITEMS (const FrontPoint, other, front->points)
            point->is_on_front &= !(competes(front, other) && dominates(front, other, point));
    }

    FOR_ITEMS (FrontPoint, point, front->points) {
        FOR_ITEMS (const FrontPoint, other, front->points) {
            if (point->is_on_front && other->is_on_front && wins_tie(front, other, point)) {
                point->is_on_front = false;
                front->has_tie = true;
            }
        }
    }
}

/* The value above which points lie beyond the y axis. */
static double ceiling_of(const Front *front)
{
    enum { LEAST_POINTS = 5 };
    double most = 0, next = 0;
    const FrontPoint *greatest = NULL;
    FOR_ITEMS (const FrontPoint, point, front->points) {
        next = fmax(next, fmin(point->y.value, most));
        if (point->y.value > most) {
            most = point->y.value;
            greatest = point;
        }
    }

    bool cut = front->points->len >= LEAST_POINTS && next > 0 && most > OUTLIER_RATIO * next && !greatest->is_on_front;
    return cut && !front->ask->y_axis.range_key && front->ask->y_axis.scale != AXIS_LOG ? next : INFINITY;
}

/* Returns `usual`, or less if the values are so close together that it would leave much of the axis empty. */
static double log_margin(const Extent *values, double usual)
{
    const double share = 0.12, least = 1.02; /* of the span of the values; the smallest factor */
    return fmin(fmax(pow(values->most / values->least_positive, share), least), usual);
}

static void fit_axis(Front *front, bool vertical, double ceiling)
{
    const PlotAsk *ask = front->ask;
    const char *metric = vertical ? ask->y : ask->x;
    PlotAxis *axis = vertical ? &front->y : &front->x;
    Extent means = EXTENT_EMPTY, all = EXTENT_EMPTY;
    for (int pass = 0; pass < 2; pass++) { /* the first finds the unit */
        double f = pass ? axis->scale.factor : 1;
        means = all = EXTENT_EMPTY;
        FOR_ITEMS (const FrontPoint, point, front->points) {
            const Estimate *mean = vertical ? &point->y : &point->x;
            if (mean->value > ceiling)
                continue;

            extent_add(&means, f * mean->value);
            extent_add(&all, f * mean->value);
            if (!(mean->value > 0) || isnan(mean->low))
                continue;
            extent_add(&all, f * fmax(mean->low, mean->value / 2));
            extent_add(&all, f * fmin(mean->high, mean->value * 2));
        }

        if (!pass)
            *axis = view_metric_axis(front->samples, ask, metric, means.most, vertical ? &ask->y_axis : &ask->x_axis);
    }

    double least = all.least; /* a line below the values must not make the axis logarithmic, which would crowd them */
    marks_add(front->guides, front->samples, ask, metric, axis, !vertical, &all);

    bool wide =
        all.least > 0 && all.most > (vertical ? LOG_SCALE_RATIO : 3 * LOG_SCALE_RATIO) * least && !axis->is_share;
    bool log = axis->wish.scale == AXIS_AUTO ? wide : axis->wish.scale == AXIS_LOG;
    if (vertical && front->x.title && !isfinite(ceiling))
        formulas_extend(ask, &front->x, front->x.data, axis, log, &all);

    double below = log_margin(&all, LOG_MARGIN_LOW), room = log ? log_margin(&all, LOG_MARGIN_HIGH) : LINEAR_MARGIN;
    if (isfinite(ceiling))
        room = OUTLIER_MARGIN;
    if (axis->is_share && !log)
        axis_fit_marks(axis, &means, &all, false, front->sheet, front->samples);
    else
        axis_span(axis, log ? all.least_positive / below : fmin(LINEAR_MARGIN * all.least, 0), room * all.most, log,
                  &all, front->sheet, front->samples);
    if (!axis->is_share && !log && !isfinite(ceiling))
        axis_round_ends(axis);
    axis_name_scale(axis);
}

static void add_line(Front *front, double x0, double y0, double x1, double y1)
{
    GridPoint ends[] = { { .x = x0, .y = y0, .block = 1 }, { .x = x1, .y = y1, .block = 1, .joined = true } };
    g_array_append_vals(front->drawn, ends, 2);
}

/* The ends of an interval in the unit of the axis, within it. */
static void ends_of(const PlotAxis *axis, const Estimate *mean, double ends[2])
{
    double f = axis->scale.factor, value = mean->value * f;
    ends[0] = isnan(mean->low) || mean->cut ? value : fmin(fmax(mean->low * f, axis->low), value);
    ends[1] = isnan(mean->high) || mean->cut ? value : fmax(fmin(mean->high * f, axis->high), value);
}

/* Returns what shows the intervals of these points, for view_statistics(). */
static const char *interval_shape(const FrontPoint *points, guint count)
{
    for (guint i = 0; i < count; i++)
        if (has_interval(&points[i].x) || has_interval(&points[i].y))
            return "lines";
    return NULL;
}

static void write_point(Front *front, const FrontPoint *point, double ceiling)
{
    double x = point->x.value * front->x.scale.factor, y = point->y.value * front->y.scale.factor, across[2], up[2];
    bool best = point->is_on_front, beyond = point->y.value > ceiling;
    ends_of(&front->x, &point->x, across);
    ends_of(&front->y, &point->y, up);
    if (beyond)
        up[0] = up[1] = y;

    double shown = beyond ? front->y.high : y, x_share = axis_share(&front->x, x),
           y_share = axis_share(&front->y, shown);
    if (!(x_share >= 0 && x_share <= 1 + EQUAL && y_share >= 0 && y_share <= 1 + EQUAL))
        return;

    int look = frame_look(front->sheet, &point->paint, 0);
    plot_sheet_row(front->sheet, "snnnnnnnnn", point->name, x, y, up[0], up[1], across[0], across[1], (double)best,
                   (double)(point->hollow || point->why_partial), (double)look);

    const char *value = view_quantity(front->ask->y, &(Estimate){ .value = point->y.value });
    g_autofree char *name = beyond ? g_strconcat(point->name, ": ", value, " ↑", NULL) : g_strdup(point->name);
    if (beyond)
        plot_sheet_explain(front->sheet, "The mark of %s lies beyond the axis.", point->name);
    else
        add_line(front, x, up[0], x, up[1]);
    add_line(front, across[0], shown, across[1], shown);

    if (point->winner)
        plot_front_explain_winner(front->sheet, point->name);
    GridPoint mark = { x,
                       shown,
                       g_intern_string(name),
                       .block = 1,
                       .ring = point->winner,
                       .colour = look,
                       .x_bound = point->x.cut ? look : 0,
                       .y_bound = point->y.cut && !beyond ? look : 0 };
    g_array_append_val(front->drawn, mark);
}

static void add_corner(Front *front, GridPoint *last, double x, double y)
{
    GridPoint corner = { .x = CLAMP(x, front->x.low, front->x.high),
                         .y = CLAMP(y, front->y.low, front->y.high),
                         .block = 1,
                         .joined = last->block };
    plot_sheet_row(front->sheet, "snn", "-", corner.x, corner.y);
    g_array_append_val(front->drawn, corner);
    *last = corner;
}

/* Draws the steps between the points of the front, from the worst y to the worst x. */
static void write_stairs(Front *front)
{
    GridPoint last = { .y = front->sign[1] * INFINITY };
    FOR_ITEMS (const FrontPoint, point, front->points) {
        if (!point->is_on_front)
            continue;
        add_corner(front, &last, point->x.value * front->x.scale.factor, last.y);
        add_corner(front, &last, last.x, point->y.value * front->y.scale.factor);
    }
    add_corner(front, &last, front->sign[0] * INFINITY, last.y);
}

static PlotSheet *draw(Front *front, const char *where, bool *named)
{
    PlotSheet *sheet = front->sheet;
    double ceiling = ceiling_of(front);
    fit_axis(front, true, ceiling);
    fit_axis(front, false, INFINITY);
    if (front->ask->formulas) /* they need the x axis, but marks go to the y axis first */
        fit_axis(front, true, ceiling);

    g_autofree char *first = g_strdup_printf(
        "%c%s versus %s%s%s. The grey steps join the marks that no other beats on both axes (Pareto front).%s%s",
        g_ascii_toupper(*front->y.noun), front->y.noun + 1, front->x.noun, *where ? "; " : "", where,
        front->has_tie ? " A lead within the intervals counts as a tie." : "", sheet->key->len ? " " : "");
    g_string_prepend(sheet->key, first);

    sheet->topic = intern_taken(g_strdup_printf("%s versus %s", front->y.noun, front->x.noun));

    bool hollow = false, bound = false;
    frame_block(sheet, FRAME_SOFT, false);
    FOR_ITEMS (const FrontPoint, point, front->points) {
        write_point(front, point, ceiling);
        hollow |= point->hollow;
        if (point->why_partial)
            view_remark_partial(sheet, PARTIAL_HOLLOW, point->why_partial);
        bound |= point->x.cut || point->y.cut;
    }

    frame_block(sheet, FRAME_SOFT, false);
    write_stairs(front);
    plot_sheet_remark(sheet, "Grey steps: the best trade-offs (Pareto front).");

    if (hollow && !front->all_hollow)
        plot_sheet_explain(sheet, "The front leaves out the marks with a %s.", HOLLOW_MEANS);
    if (hollow)
        view_remark_partial(sheet, PARTIAL_HOLLOW, HOLLOW_MEANS);
    if (bound)
        plot_sheet_remark(sheet, "Arrow: lower bound.");

    marks_finish(front->guides, front->ask, &front->x, &front->y, sheet);

    g_autoptr(GArray) panels = g_array_new(FALSE, FALSE, sizeof(GridPanel));
    g_autoptr(GArray) names = g_array_new(FALSE, FALSE, sizeof(FrameName));
    g_array_append_vals(panels, &(GridPanel){ "", FRAME_INK, 1, 2 }, 1);
    formulas_draw(sheet, front->ask, &front->x, &front->y, 1, names);
    Grid grid = { .x = &front->x,
                  .y = &front->y,
                  .where = where,
                  .panels = panels,
                  .names = names,
                  .guides = front->guides,
                  .points = front->drawn,
                  .named_points = true,
                  .height = HEIGHT };

    *named = grid_place(sheet, &grid);
    return sheet;
}

static PlotSheet *front_of(Samples *samples, const PlotAsk *ask, const FrontPoint *points, guint count,
                           const char *where, bool *named)
{
    g_autoptr(GArray) known = g_array_new(FALSE, FALSE, sizeof(FrontPoint)), guides = marks_new();
    g_autoptr(GArray) drawn = g_array_new(FALSE, FALSE, sizeof(GridPoint));
    g_autoptr(GString) missing = g_string_new("");
    Front front = { samples,
                    ask,
                    .points = known,
                    .sign = { sign_of(ask->x), sign_of(ask->y) },
                    .all_hollow = true,
                    .guides = guides,
                    .drawn = drawn };

    for (const FrontPoint *point = points; point < points + count; point++) {
        bool has_values = isfinite(point->x.value) && isfinite(point->y.value);
        if (has_values) {
            g_array_append_vals(known, point, 1);
            front.all_hollow &= point->hollow;
        } else
            g_string_append_printf(missing, "%s%s", missing->len ? ", " : "", point->name);
    }
    if (!known->len) {
        query_fail(samples, SIM_ERROR_RESULT, "no run has values of both '%s' and '%s'", ask->x, ask->y);
        return NULL;
    }

    g_array_sort_with_data(known, by_x, front.sign);
    find_front(&front);
    front.sheet = plot_sheet_new("front.gp", view_width(ask, false), ask->height,
                                 "name\tx\ty\tlow\thigh\tlow x\thigh x\ton the front\thollow\tlook");
    if (missing->len)
        plot_sheet_note(front.sheet, "Without a value: %s.", missing->str);
    return draw(&front, where, named);
}

const PlotCell *plot_front_winner(Samples *samples, const PlotRoles *roles)
{
    g_autofree char *name = database_meta(samples->db, FRONT_WINNER);
    for (guint i = 0; name && i < roles->cells->len; i++)
        if (strcmp(samples_variant(samples, plot_cell(roles, i)->row.variant), name) == 0)
            return plot_cell(roles, i);
    return NULL;
}

void plot_front_explain_winner(PlotSheet *sheet, const char *name)
{
    plot_sheet_explain(sheet, "The ring marks %s, the best choice for the goal.", name);
    plot_sheet_remark(sheet, "Ring: the best choice for the goal.");
}

bool plot_front_suits(const PlotAsk *ask, const PlotRoles *roles)
{
    return roles->cells->len > 1 && !roles->has_sets && !ask->misses && measure_better(ask->x) != BETTER_NEITHER &&
           measure_better(ask->y) != BETTER_NEITHER;
}

static bool is_delivery_ratio(const char *metric)
{
    return metric_is_reach(measure_find(metric)) || g_str_equal(metric, HEADLINE_WORST) ||
           g_str_equal(metric, HEADLINE_OF_FAILURE) || g_str_equal(metric, HEADLINE_DURING);
}

PlotSheet *plot_front_of_roles(Samples *samples, const PlotAsk *ask, const PlotRoles *roles, bool *named)
{
    g_autofree FrontPoint *points = g_new(FrontPoint, roles->cells->len);
    bool shows_reach = is_delivery_ratio(ask->x) || is_delivery_ratio(ask->y);
    const PlotCell *winner = plot_front_winner(samples, roles);
    bool may_be_hollow = !shows_reach && !winner; /* all variants that `choose` stores meet the user's own goal */

    for (guint i = 0; i < roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(roles, i);
        double reached = samples_named(samples, cell->row, "delivery_ratio").value;
        const char *why_partial = view_why_partial(samples, cell, ask->y);
        points[i] = (FrontPoint){ cell->label,
                                  plot_cell_judge(samples, cell, ask->x).estimate,
                                  plot_cell_mean(samples, roles, cell),
                                  may_be_hollow && reached < DELIVERY_RATIO_MIN,
                                  cell == winner,
                                  plot_cell_paint(samples, roles, cell),
                                  why_partial ? why_partial : view_why_partial(samples, cell, ask->x),
                                  .is_on_front = false };
    }

    PlotSheet *sheet = front_of(samples, ask, points, roles->cells->len, roles->where, named);
    if (!sheet)
        return NULL;

    plot_roles_tell(roles, sheet);
    view_caveat(sheet, roles, ask->x);
    view_caveat(sheet, roles, ask->y);
    view_row_caveats(sheet, roles, (const char *const[]){ ask->x, ask->y, NULL });
    view_statistics(sheet, view_runs(roles, ask->y), interval_shape(points, roles->cells->len));
    return sheet;
}
