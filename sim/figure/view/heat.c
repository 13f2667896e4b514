/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a metric over two swept keys as a heat map with its values, in a panel per variant. */
#include <math.h>

#include "core/each.h"
#include "figure/font.h"
#include "figure/view/view.h"

#define GAP 4.0            /* distance between panels, mm */
#define WIDE_INTERVAL 0.05 /* a confidence interval that reaches further from a share gets a question mark */
#define HIGHEST 150.0      /* greatest height of a panel, mm */
#define DARK_FROM 0.55     /* of the colour scale; darker cells need white text */

/* Layout; lengths are in mm. */
#define TICK_OVERHANG 0.5 /* of a tick label beyond the middle between two panels */
#define X_TICK_OFFSET 2.6 /* from a panel to the middle of the labels below it */
#define TITLE_GAP 0.8     /* from a title to its panel */
#define TITLE_PADDING 1.8 /* above and below a title together */
#define HEADROOM_MIN 1.5  /* above a panel */
#define CELL_PADDING 0.8  /* both sides of a number together */
#define CELL_HEIGHT 7.0
#define PANEL_WIDTH_MIN 24
#define PANEL_HEIGHT_MIN 8

/* Shares get classes, so that 90, 99 and 99.9 % differ. */
static const double class_starts[] = { 0, 50, 90, 99, 99.9 };
static const FrameSwatch classes[] = { { "below 50", 0xeef2f9 },
                                       { "from 50", 0xc3d3ec },
                                       { "from 90", 0x84a7d9 },
                                       { "from 99", 0x3768b3 },
                                       { "from 99.9", 0x1a3a70 } };

typedef struct {
    Samples *samples;
    PlotRoles *roles;
    const SweepKey *x, *y;
    bool classes;             /* shares have one of a few colours */
    bool has_wide;            /* some cells have a wide confidence interval */
    PlotAxis value;           /* the colours */
    double text;              /* width of the widest text in a cell or below it, mm */
    guint x_stride, y_stride; /* texts stand only in every so many columns and rows */
} Heat;

static double mean_of(const Heat *heat, const PlotCell *cell)
{
    return axis_estimate(&heat->value, plot_cell_mean(heat->samples, heat->roles, cell)).value;
}

static guint class_of(double share)
{
    guint index = 0;
    while (index + 1 < G_N_ELEMENTS(classes) && share >= class_starts[index + 1] - 1e-9)
        index++;
    return index;
}

static bool has_wide_interval(const Heat *heat, const PlotCell *cell)
{
    const char *metric = plot_cell_name(cell, heat->roles->metrics[cell->y]);
    Estimate mean = cell_judge(heat->samples, cell->row, metric).estimate;
    return heat->value.is_share && mean.least < mean.most &&
           fmax(mean.value - mean.low, mean.high - mean.value) > WIDE_INTERVAL;
}

/* Free the text. */
static char *text_of(const Heat *heat, const PlotCell *cell)
{
    Estimate mean = axis_estimate(&heat->value, plot_cell_mean(heat->samples, heat->roles, cell));
    g_autofree char *number = view_number_on(&heat->value, &mean);
    bool is_partial = view_why_partial(heat->samples, cell, heat->roles->metrics[cell->y]);
    return g_strconcat(number, is_partial ? "*" : "", has_wide_interval(heat, cell) ? "?" : "", NULL);
}

static double widest_tick(const SweepKey *key)
{
    double widest = 0;
    for (guint i = 0; i < key->count; i++) {
        g_autofree char *text = sweep_tick(key, &key->values[i]);
        widest = fmax(widest, frame_width(text));
    }
    return widest;
}

static void write_ticks(PlotSheet *sheet, const Heat *heat, const FrameBox *box, bool left)
{
    for (guint i = 0; i < heat->x->count; i += heat->x_stride) {
        g_autofree char *text = sweep_tick(heat->x, &heat->x->values[i]);
        double half = frame_width(text) / 2, x = box->left + box->width * (i + 0.5) / heat->x->count;
        if (x - half >= 0 && x + half <= fmin(sheet->width, box->left + box->width + GAP / 2 + TICK_OVERHANG))
            frame_word(sheet, x, box->top + box->height + X_TICK_OFFSET, FRAME_CENTER, FRAME_SOFT, text);
    }

    for (guint i = 0; left && i < heat->y->count; i += heat->y_stride) {
        g_autofree char *text = sweep_tick(heat->y, &heat->y->values[i]);
        frame_word(sheet, box->left - FRAME_TICK_GAP, box->top + box->height * (1 - (i + 0.5) / heat->y->count),
                   FRAME_RIGHT, FRAME_SOFT, text);
    }
}

static void write_cells(PlotSheet *sheet, const Heat *heat, const FrameBox *box, guint panel)
{
    int look = 0;
    FOR_ITEMS (const PlotCell, cell, heat->roles->cells) {
        if (cell->panel != panel)
            continue;

        Paint paint = paint_of_variant(heat->samples, cell->row.variant);
        if (!look) {
            look = frame_look(sheet, &paint, 0);
            frame_block(sheet, look, false);
        }

        guint x = heat->x->places[cell->row.point], y = heat->y->places[cell->row.point];
        double mean = mean_of(heat, cell), shown = mean * heat->value.scale.factor;
        g_autofree char *text = text_of(heat, cell);
        if (!isnan(mean))
            plot_sheet_row(sheet, "nnnsss", x + 1.0, y + 1.0, shown, text, heat->x->values[x].mark,
                           heat->y->values[y].mark);
        if (x % heat->x_stride || y % heat->y_stride)
            continue;

        bool dark = heat->classes ? class_of(shown) > 2 : axis_share(&heat->value, shown) > DARK_FROM;
        frame_word(sheet, box->left + box->width * (x + 0.5) / heat->x->count,
                   box->top + box->height * (1 - (y + 0.5) / heat->y->count), FRAME_CENTER,
                   dark ? FRAME_WHITE : FRAME_INK, text);
    }

    const char *title = heat->roles->titles->pdata[panel];
    frame_text(sheet, box->left, box->top - TITLE_GAP - frame_height(title, box->width), box->width, FRAME_LEFT,
               heat->roles->panels_are_variants ? look : FRAME_INK, title);
    frame_panel(sheet, box, sheet->blocks, sheet->blocks);
}

/* Centres the label on the panels, or moves it down so that it stays below `ceiling`. */
static void write_y_label(PlotSheet *sheet, const char *label, double ceiling, double top, double bottom)
{
    g_autofree char *text = font_shorten(label, bottom + FRAME_TICKS + 1 - ceiling, PLOT_FONT, false);
    double middle = fmax((top + bottom) / 2, ceiling + frame_width(text) / 2);
    frame_upright(sheet, FRAME_EDGE + FRAME_LINE / 2, middle, text);
}

static void place(PlotSheet *sheet, Heat *heat, const PlotAsk *ask)
{
    const PlotRoles *roles = heat->roles;
    guint panels = roles->titles->len;
    const char *y_label = ask->y_axis.label ? ask->y_axis.label : axis_of_key(heat->y, &(AxisWish){ 0 }).title;

    double left = FRAME_EDGE + FRAME_LINE + 1 + widest_tick(heat->y) + FRAME_TICK_GAP,
           needed = fmax((heat->text + CELL_PADDING) * heat->x->count, PANEL_WIDTH_MIN);
    if (!(ask->width > 0) && panels * (needed + GAP) - GAP + left > PLOT_ONE_COLUMN - 1)
        sheet->width = PLOT_TWO_COLUMNS;

    double room = sheet->width - left - FRAME_EDGE + GAP, over = HEADROOM_MIN;
    guint across = grid_across(panels, room / (needed + GAP)), down = (panels + across - 1) / across;
    FrameBox box = { .width = room / across - GAP };
    heat->x_stride = (guint)fmax(ceil((heat->text + CELL_PADDING) * heat->x->count / box.width - 1e-6), 1);

    for (guint i = 0; i < panels; i++)
        over = fmax(over, frame_height(roles->titles->pdata[i], box.width) + TITLE_PADDING);
    const char *x_label = ask->x_axis.label ? ask->x_axis.label : axis_of_key(heat->x, &(AxisWish){ 0 }).title;
    double top = frame_head(sheet, heat->value.title, roles->where);
    double ceiling = top + TITLE_GAP;
    if (heat->classes)
        top += 1 + frame_swatches(sheet, classes, G_N_ELEMENTS(classes), left, sheet->width - FRAME_EDGE, top + 1);

    double rest = top + down * (over + FRAME_TICKS) + frame_foot_height(sheet, x_label);
    double usual =
        fmax(CELL_HEIGHT * heat->y->count, (ceiling + frame_width(y_label) - top) / down - over - FRAME_TICKS);
    box.height = frame_share_height(sheet, rest, down, fmin(usual, HIGHEST), PANEL_HEIGHT_MIN);
    heat->y_stride = (guint)fmax(ceil(FRAME_LINE * heat->y->count / box.height - 1e-6), 1);
    if (heat->x_stride * heat->y_stride > 1)
        plot_sheet_explain(sheet, "Numbers that do not fit their cells are omitted.");

    for (guint i = 0; i < panels; i++) {
        guint row = i / across;
        box.left = left + i % across * (box.width + GAP);
        box.top = top + over + row * (over + box.height + FRAME_TICKS);
        write_cells(sheet, heat, &box, i);
        write_ticks(sheet, heat, &box, i % across == 0);
    }

    plot_sheet_end_block(sheet);

    double height = down * (over + box.height + FRAME_TICKS) - over - FRAME_TICKS;
    write_y_label(sheet, y_label, ceiling, top + over, top + over + height);
    frame_foot(sheet, x_label, (left + sheet->width) / 2, top + down * (over + box.height + FRAME_TICKS));
}

/* Chooses the colours. */
static void fit_values(Heat *heat, const PlotAsk *ask, PlotSheet *sheet)
{
    const PlotRoles *roles = heat->roles;
    Extent raw = EXTENT_EMPTY;
    for (guint i = 0; i < roles->cells->len; i++)
        extent_add(&raw, plot_cell_mean(heat->samples, roles, plot_cell(roles, i)).value);

    AxisWish wish = { .range_key = ask->y_axis.range_key,
                      .range = ask->y_axis.range,
                      .is_complement = ask->y_axis.is_complement };
    PlotAxis *value = &heat->value;
    *value = view_axis(heat->samples, ask, roles, raw.most, &wish);

    Extent shown = EXTENT_EMPTY;
    for (guint i = 0; i < roles->cells->len; i++)
        extent_add(&shown, value->scale.factor * mean_of(heat, plot_cell(roles, i)));
    if (value->is_share)
        axis_fit_marks(value, &shown, &shown, false, NULL, heat->samples);
    else
        axis_span(value, shown.least, shown.most, false, &shown, NULL, heat->samples);

    heat->classes = value->is_share && !value->missed && measure_better(ask->y) == BETTER_HIGHER && !wish.range_key &&
                    !ask->stacked && class_of(shown.most) > MAX(class_of(shown.least), 1);

    for (guint i = 0; heat->classes && i < G_N_ELEMENTS(classes); i++) {
        plot_sheet_number(sheet, "class", class_starts[i]);
        plot_sheet_number(sheet, "shade", classes[i].rgb);
    }
    for (guint i = 0; i < roles->titles->len; i++) {
        plot_sheet_number(sheet, "cmin", value->low);
        plot_sheet_number(sheet, "cmax", value->high);
    }
}

PlotSheet *plot_heat(Samples *samples, const PlotAsk *ask)
{
    g_auto(GStrv) keys = parse_list(ask->x);
    guint a = (guint)sweep_find(samples, keys[0]), b = (guint)sweep_find(samples, keys[1]);

    /* Show the key with more values on the x axis, because this axis is longer; labels keep the order of `x`. */
    bool swap = sweep_key(samples, a)->count < sweep_key(samples, b)->count && !ask->x_axis.label && !ask->y_axis.label;
    RoleRules rules = { .x = { swap ? b : a, swap ? a : b },
                        .x_count = 2,
                        .all = true,
                        .no_curves = true,
                        .of_metrics = true,
                        .most_curves = 1,
                        .most_panels = PLOT_MOST_PANELS,
                        .most_parts = PLOT_MOST_PANELS };
    g_autoptr(PlotRoles) roles = view_has_metrics(samples, ask) ? plot_roles(samples, ask, &rules) : NULL;
    if (!roles)
        return NULL;

    Heat heat = {
        .samples = samples, .roles = roles, .x = sweep_key(samples, rules.x[0]), .y = sweep_key(samples, rules.x[1])
    };
    PlotSheet *sheet = view_sheet(
        ask, plot_sheet_new("heat.gp", view_width(ask, false), ask->height, "x\ty\tvalue\twords\tkey of x\tkey of y"));

    fit_values(&heat, ask, sheet);
    heat.text = widest_tick(heat.x);
    for (guint i = 0; i < roles->cells->len; i++) {
        g_autofree char *text = text_of(&heat, plot_cell(roles, i));
        heat.text = fmax(heat.text, frame_width(text));
        view_mark_partial(sheet, PARTIAL_STAR, samples, plot_cell(roles, i), ask->y);
        heat.has_wide |= has_wide_interval(&heat, plot_cell(roles, i));
    }

    frame_axis(sheet, 'x', &(PlotAxis){ .low = 0.5, .high = heat.x->count + 0.5 }, NULL);
    frame_axis(sheet, 'y', &(PlotAxis){ .low = 0.5, .high = heat.y->count + 0.5 }, NULL);

    PlotAxis across = axis_of_key(heat.x, &ask->x_axis);
    PlotAxis upwards = axis_of_key(heat.y, &ask->y_axis);
    g_autofree char *both =
        g_strdup_printf("%s and %s", axis_noun_or(&across, heat.x->title), axis_noun_or(&upwards, heat.y->title));
    view_describe(sheet, heat.value.noun, both, roles, heat.value.missed ? NULL : ask->y);
    view_explain_stream(sheet, roles);
    view_caveat(sheet, roles, ask->y);
    view_remark_departures(sheet, PARTIAL_STAR, roles, ask->y);
    view_statistics(sheet, view_runs(roles, ask->y), NULL);
    if (heat.has_wide) {
        plot_sheet_explain(
            sheet,
            "A question mark means that the 95\u00a0%% confidence interval reaches over 5 percentage points from the mean.");
        plot_sheet_remark(sheet, "?\u00a0The confidence interval is wide.");
    }

    place(sheet, &heat, ask);
    return sheet;
}
