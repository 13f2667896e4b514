/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a metric over two swept keys as coloured cells with their values, in a panel per variant. */
#include <math.h>

#include "report/figure/plot_parts.h"

#define GAP 4.0                 /* distance between panels, mm */
#define HIGHEST 150.0           /* greatest height of a panel, mm */

typedef struct {
    Samples *samples;
    PlotRoles *roles;
    const SweepKey *x, *y;
    guint metric;
    PlotAxis value;             /* the colours */
    int places;                 /* decimal places of shares that are close to each other; 0: as few as possible */
    double text;                /* width of the widest text in a cell or below it, mm */
    guint x_stride, y_stride;   /* texts stand only in every so many columns and rows */
} Heat;

static double mean_of(const Heat *heat, const PlotCell *cell)
{
    return samples_mean(heat->samples, cell->variant, cell->point, heat->metric).value;
}

/* Shortens numbers near 0 and 100 % to "<1" and ">99", because the cells are small.  Free the text. */
static char *text_of(const Heat *heat, double mean)
{
    double shown = mean * heat->value.scale.factor;
    g_autofree char *interval = NULL;
    if (heat->places)
        return measure_aligned(&(Estimate){ .value = mean, .low = NAN, .high = NAN }, heat->value.scale, heat->places,
                               &interval);
    bool nearly = heat->value.is_share && ((shown > 99 && shown < 100) || (shown > 0 && shown < 1));
    return nearly ? g_strdup(shown > 50 ? ">99" : "<1") : measure_number(mean, heat->value.scale);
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
        if (x - half >= 0 && x + half <= fmin(sheet->width, box->left + box->width + GAP / 2 + 0.5))
            frame_word(sheet, x, box->top + box->height + 2.6, FRAME_CENTER, FRAME_SOFT, text);
    }
    for (guint i = 0; left && i < heat->y->count; i += heat->y_stride) {
        g_autofree char *text = sweep_tick(heat->y, &heat->y->values[i]);
        frame_word(sheet, box->left - 1.5, box->top + box->height * (1 - (i + 0.5) / heat->y->count), FRAME_RIGHT,
                   FRAME_SOFT, text);
    }
}

static void write_cells(PlotSheet *sheet, const Heat *heat, const FrameBox *box, guint panel)
{
    int look = 0;
    for (guint i = 0; i < heat->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(heat->roles, i);
        if (cell->panel != panel) continue;
        Paint paint = paint_of_variant(heat->samples, cell->variant);
        if (!look) frame_block(sheet, look = frame_look(sheet, &paint), false);
        guint x = heat->x->places[cell->point], y = heat->y->places[cell->point];
        double mean = mean_of(heat, cell), shown = mean * heat->value.scale.factor;
        g_autofree char *text = text_of(heat, mean);
        if (!isnan(mean)) plot_sheet_row(sheet, "nnns", x + 1.0, y + 1.0, shown, text);
        if (x % heat->x_stride || y % heat->y_stride) continue;
        frame_word(sheet, box->left + box->width * (x + 0.5) / heat->x->count,
                   box->top + box->height * (1 - (y + 0.5) / heat->y->count), FRAME_CENTER,
                   axis_share(&heat->value, shown) > 0.55 ? FRAME_WHITE : FRAME_INK, text);
    }
    const char *title = heat->roles->titles->pdata[panel];
    frame_text(sheet, box->left, box->top - 0.8 - frame_height(title, box->width), box->width, FRAME_LEFT,
               heat->roles->panels_are_variants ? look : FRAME_INK, title);
    frame_panel(sheet, box, panel + 1, panel + 1);
}

static void place(PlotSheet *sheet, Heat *heat, const PlotAsk *ask)
{
    const PlotRoles *roles = heat->roles;
    guint panels = roles->titles->len;
    double left = FRAME_EDGE + widest_tick(heat->y) + 1.5, needed = fmax((heat->text + 0.8) * heat->x->count, 24);
    if (!(ask->width > 0) && panels * (needed + GAP) - GAP + left > PLOT_ONE_COLUMN - 1)
        sheet->width = PLOT_TWO_COLUMNS;
    double room = sheet->width - left - FRAME_EDGE + GAP, over = 1.5;
    guint across = grid_across(panels, room / (needed + GAP)), down = (panels + across - 1) / across;
    FrameBox box = { .width = room / across - GAP };
    heat->x_stride = (guint)fmax(ceil((heat->text + 0.8) * heat->x->count / box.width - 1e-6), 1);
    for (guint i = 0; i < panels; i++) over = fmax(over, frame_height(roles->titles->pdata[i], box.width) + 1.8);
    g_autofree char *marks = g_strconcat("in the cells: ", heat->value.title, *roles->where ? "; " : "",
                                         roles->where, NULL);
    const char *x_label = ask->x_axis.label ? ask->x_axis.label : heat->x->label;
    double top = frame_head(sheet, ask->y_axis.label ? ask->y_axis.label : heat->y->label, marks);
    double rest = top + down * (over + FRAME_TICKS) + frame_foot_height(sheet, x_label);
    box.height = frame_share_height(sheet, rest, down, fmin(6.0 * heat->y->count, HIGHEST), 8);
    heat->y_stride = (guint)fmax(ceil(FRAME_LINE * heat->y->count / box.height - 1e-6), 1);
    if (heat->x_stride * heat->y_stride > 1) plot_sheet_explain(sheet, "Only some cells have room for their number.");
    for (guint i = 0; i < panels; i++) {
        guint row = i / across;
        box.left = left + i % across * (box.width + GAP);
        box.top = top + over + row * (over + box.height + FRAME_TICKS);
        write_cells(sheet, heat, &box, i);
        write_ticks(sheet, heat, &box, i % across == 0);
    }
    if (sheet->block_empty) g_string_append(sheet->data, "NaN\n");
    frame_foot(sheet, x_label, (left + sheet->width) / 2, top + down * (over + box.height + FRAME_TICKS));
}

PlotSheet *plot_heat(Samples *samples, const PlotAsk *ask)
{
    g_auto(GStrv) keys = parse_list(ask->x);
    guint a = (guint)sweep_find(samples, keys[0]), b = (guint)sweep_find(samples, keys[1]);
    /* Show the key with more values on the x axis, because this axis is longer; labels keep the order of `x`. */
    bool swap = sweep_key(samples, a)->count < sweep_key(samples, b)->count && !ask->x_axis.label && !ask->y_axis.label;
    RoleRules rules = { .x = { swap ? b : a, swap ? a : b }, .x_count = 2, .all = true, .no_curves = true,
                        .most_curves = 1, .most_panels = PLOT_MOST_PANELS, .most_parts = PLOT_MOST_PANELS };
    int metric = plot_metric(samples, ask->y);
    g_autoptr(PlotRoles) roles = metric < 0 ? NULL : plot_roles(samples, ask, &rules);
    if (!roles) return NULL;
    Heat heat = { .samples = samples, .roles = roles, .x = sweep_key(samples, rules.x[0]),
                  .y = sweep_key(samples, rules.x[1]), .metric = (guint)metric };
    Extent raw = EXTENT_EMPTY;
    for (guint i = 0; i < roles->cells->len; i++) extent_add(&raw, mean_of(&heat, plot_cell(roles, i)));
    heat.value = axis_of_metric(ask->y, raw.most, &(AxisWish){ .range_key = ask->y_axis.range_key,
                                                               .range = ask->y_axis.range });
    PlotSheet *sheet = plot_sheet_new("heat.gp", ask->width > 0 ? ask->width : PLOT_ONE_COLUMN, ask->height,
                                      "x\ty\tvalue\twords");
    double f = heat.value.scale.factor;
    Extent shown = { raw.least * f, raw.most * f, raw.least_positive * f };
    if (heat.value.is_share) axis_fit_marks(&heat.value, &shown, &shown, false, NULL, samples);
    else axis_span(&heat.value, shown.least, shown.most, false, &shown, NULL, samples);
    heat.places = axis_places(&heat.value);
    heat.text = widest_tick(heat.x);
    for (guint i = 0; i < roles->cells->len; i++) {
        g_autofree char *text = text_of(&heat, mean_of(&heat, plot_cell(roles, i)));
        heat.text = fmax(heat.text, frame_width(text));
    }
    plot_sheet_number(sheet, "cmin", heat.value.low);
    plot_sheet_number(sheet, "cmax", heat.value.high);
    frame_axis(sheet, 'x', &(PlotAxis){ .low = 0.5, .high = heat.x->count + 0.5 }, NULL);
    frame_axis(sheet, 'y', &(PlotAxis){ .low = 0.5, .high = heat.y->count + 0.5 }, NULL);
    g_autofree char *both = g_strdup_printf("%s and %s", heat.x->label, heat.y->label);
    plot_explain(sheet, samples, ask->y, "Cell", NULL);
    plot_describe(sheet, heat.value.title, both, roles);
    place(sheet, &heat, ask);
    return sheet;
}
