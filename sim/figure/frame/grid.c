/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/frame/grid.h"

#include "core/compare.h"
#include "core/each.h"

#define WIDTH_MIN 19.0          /* least width of a panel, mm */
#define ALIGNED 11.5            /* least room for the numbers left of aligned panels, mm */
#define HEIGHT_MIN 11.0         /* least height of a panel, mm */
#define LABELLED_WIDTH_MIN 32.0 /* least width of a panel with several curves or a long title, mm */
#define PANEL_GAP 4.5           /* least distance between panels, mm */
#define SAME_HEIGHT 0.015       /* of the y axis; lines that are closer than this look like one */

/* Layout; lengths are in mm. */
#define FRAME_TEXTS_HEIGHT 24    /* estimate for the texts above and below the panels */
#define END_LABELS_HEIGHT_MAX 52 /* taller labels at the ends of curves become a legend */
#define END_LABELS_PANEL_MIN 30  /* so do labels that leave a panel less than this width */
#define RIGHT_MARGIN 0.3         /* beside the last tick label */
#define ALIGNED_RIGHT 4          /* minimum right margin of aligned panels */

#define ANNOTATION_GAP 2       /* between two annotations */
#define OVERHANG 2             /* of an annotation beyond the panel */
#define OVERHANG_AT_LABELS 1.5 /* the same next to labels at the ends of curves */
#define ANNOTATION_ROOM 2.2    /* extra height for annotations above a panel without a title */
#define ANNOTATION_OFFSET 3.1  /* from the middle of an annotation to the panel */

#define STACK_GAP 0.8  /* below a stacked panel */
#define TITLE_GAP 1.4  /* above and below the title of a panel */
#define HEADROOM_MIN 3 /* above a panel */

#define MULTI_ASPECT 0.85 /* default height of one of several panels, relative to its width */
#define MULTI_HEIGHT_MIN 16
#define MULTI_ROW_HEIGHT_MAX 24
#define ONE_ROW_HEIGHT_MAX 40
#define SINGLE_ASPECT 0.3 /* default height of a single panel, relative to the paper's width */
#define SINGLE_HEIGHT_MIN 39
#define SINGLE_HEIGHT_MAX 51

typedef struct {
    PlotSheet *sheet;
    const Grid *grid;
    guint across, down;
    bool at_ends;                    /* the names stand at the ends of the curves, not in a legend */
    bool guides_at_ends;             /* so do the names of the horizontal guides */
    GArray *ends;                    /* array of FrameName: all that stands to the right of the panels */
    double left, gap, width, height; /* of the panels */
    double over;                     /* height of what stands above each panel */
} GridLayout;

/* The name of a failure or a vertical guide, above the first panel. */
typedef struct {
    double at;
    const char *text;
    int colour;
} Annotation;

static const GridPanel *panel_at(const Grid *grid, guint i)
{
    return &g_array_index(grid->panels, GridPanel, i);
}

guint grid_across(guint count, double most)
{
    guint across = (guint)CLAMP(most, 1, MAX(count, 1)), down = (count + across - 1) / across;
    return down ? MAX((count + down - 1) / down, 1) : 1;
}

/* True if two curves of a panel end at the same height.  Only their dashes and marks then tell them apart. */
static bool ends_meet(const Grid *grid, const GArray *names)
{
    for (guint a = 0; a < names->len; a++) {
        for (guint b = 0; b < a; b++) {
            const FrameName *one = &g_array_index(names, FrameName, a);
            const FrameName *other = &g_array_index(names, FrameName, b);
            double distance = fabs(axis_share(grid->y, one->end) - axis_share(grid->y, other->end));
            if (one->panel == other->panel && distance < SAME_HEIGHT)
                return true;
        }
    }
    return false;
}

/* True if all curves end in the last panel, and the panels and the names fit next to each other. */
static bool ends_fit(const GridLayout *layout)
{
    const Grid *grid = layout->grid;
    for (guint i = 0; i < grid->names->len; i++)
        if (isnan(g_array_index(grid->names, FrameName, i).end))
            return false;

    const PlotSheet *sheet = layout->sheet;
    double room = sheet->width - layout->left - frame_ends_width(sheet, grid->names);
    double highest = sheet->height > 0 ? sheet->height - FRAME_TEXTS_HEIGHT : END_LABELS_HEIGHT_MAX;
    return grid->names->len && room / grid->panels->len >= END_LABELS_PANEL_MIN &&
           frame_ends_height(sheet, grid->names) <= highest;
}

/* An arrow says that the curve ends above or below the panel. */
static FrameName with_arrow(const Grid *grid, FrameName name)
{
    static const char *const arrows[] = { "\u00a0↓", "", "\u00a0↑" };
    name.text = intern_taken(g_strconcat(name.text, arrows[axis_side(grid->y, name.end) + 1], NULL));
    return name;
}

/* Chooses what stands to the right of the panels. */
static void choose_ends(GridLayout *layout)
{
    const Grid *grid = layout->grid;
    guint last = grid->panels->len - 1;
    if (grid->column)
        layout->at_ends = last > 0 || !ends_meet(grid, grid->names);
    else
        layout->at_ends = !grid->aligned && ends_fit(layout) && !ends_meet(grid, grid->names);
    layout->guides_at_ends = !grid->named_points && !grid->aligned && (layout->at_ends || last == 0);

    for (guint i = 0; layout->at_ends && i < grid->names->len; i++) {
        FrameName name = with_arrow(grid, g_array_index(grid->names, FrameName, i));
        g_array_append_val(layout->ends, name);
    }
    FOR_ITEMS (const FrameGuide, guide, grid->guides)
        for (guint panel = grid->column ? 0 : last; layout->guides_at_ends && panel <= last && !guide->vertical;
             panel++) {
            FrameName name = { guide->text, FRAME_INK, guide->at, panel };
            g_array_append_val(layout->ends, name);
        }
}

/* Returns the names to the right of a panel (an array of FrameName). */
static GArray *ends_of(const GridLayout *layout, guint panel)
{
    GArray *names = g_array_new(FALSE, FALSE, sizeof(FrameName));
    FOR_ITEMS (const FrameName, name, layout->ends)
        if (name->panel == panel && !isnan(name->end))
            g_array_append_vals(names, name, 1);
    return names;
}

/* Chooses the number of panels in a row, and their width. */
static void divide_width(GridLayout *layout)
{
    const Grid *grid = layout->grid;
    double paper = layout->sheet->width, least = WIDTH_MIN;
    for (guint i = 0; i < grid->panels->len; i++)
        least = fmax(least, fmin(frame_width(panel_at(grid, i)->title), LABELLED_WIDTH_MIN));
    if (grid->names->len)
        least = fmax(least, LABELLED_WIDTH_MIN);

    if (grid->column)
        layout->across = 1;
    else if (layout->at_ends)
        layout->across = MAX(grid->panels->len, 1);
    else
        layout->across = grid_across(grid->panels->len, (paper - layout->left + FRAME_TICK_GAP) / (least + PANEL_GAP));
    layout->down = (grid->panels->len + layout->across - 1) / layout->across;

    layout->gap = PANEL_GAP;
    for (int pass = 0; pass < 4; pass++) { /* the texts at the ends of an axis need room beside it */
        double right =
            layout->ends->len ? frame_ends_width(layout->sheet, layout->ends) : layout->gap / 2 + RIGHT_MARGIN;
        if (grid->aligned)
            right = fmax(right, ALIGNED_RIGHT);
        layout->left = fmax(layout->left, layout->gap / 2);
        layout->width = (paper - layout->left - right + layout->gap) / layout->across - layout->gap;

        double needed = axis_widest_tick(grid->x, layout->width, true) + 1;
        if (needed <= layout->gap)
            break;
        layout->gap = needed;
    }
}

/* Returns the names of the failures and of the vertical guides, from left to right (an array of Annotation). */
static GArray *annotations_of(const Grid *grid)
{
    GArray *annotations = g_array_new(FALSE, FALSE, sizeof(Annotation));
    for (guint i = 0; grid->failures && i < grid->failures->len; i++) {
        const GridFailure *failure = &g_array_index(grid->failures, GridFailure, i);
        g_array_append_vals(annotations,
                            &(Annotation){ (failure->from + failure->until) / 2, failure->text, FRAME_DOWN }, 1);
    }

    FOR_ITEMS (const FrameGuide, guide, grid->guides)
        if (guide->vertical)
            g_array_append_vals(annotations, &(Annotation){ guide->at, guide->text, FRAME_INK }, 1);

    g_array_sort(annotations, compare_doubles); /* by `at`, the first member */
    return annotations;
}

/* Writes the annotations above the first panel, right of its title.  Returns false if they do not fit.  If `write` is
 * false, only checks this. */
static bool write_annotations(const GridLayout *layout, const GArray *annotations, double y, bool write)
{
    const Grid *grid = layout->grid;
    const char *title = panel_at(grid, 0)->title;
    double taken = layout->left + (*title ? frame_width(title) : -ANNOTATION_GAP);
    FOR_ITEMS (const Annotation, annotation, annotations) {
        double half = frame_width(annotation->text) / 2, share = axis_share(grid->x, annotation->at);
        double last = layout->left + layout->width + (layout->ends->len ? OVERHANG_AT_LABELS : OVERHANG) - half;
        double middle = fmin(fmax(layout->left + share * layout->width, layout->left + half), last);
        if (middle - half < taken + ANNOTATION_GAP - 1e-6 || share < 0 || share > 1)
            return false;

        taken = middle + half;
        if (write)
            frame_word(layout->sheet, middle, y, FRAME_CENTER, annotation->colour, annotation->text);
    }
    return true;
}

/* Writes the legend of the curves and guides that have no name next to them, and returns its height. */
static double write_legend(const GridLayout *layout, double top, bool annotated)
{
    const Grid *grid = layout->grid;
    g_autoptr(GArray) names = g_array_new(FALSE, FALSE, sizeof(FrameName));
    if (!layout->at_ends)
        g_array_append_vals(names, grid->names->data, grid->names->len);
    FOR_ITEMS (const FrameGuide, guide, grid->guides) {
        FrameName name = { .text = guide->text, .look = guide->floor ? FRAME_SOFT : FRAME_DASHED };
        if (guide->vertical ? !annotated : !layout->guides_at_ends && !grid->named_points)
            g_array_append_val(names, name);
    }

    g_autoptr(GString) texts = g_string_new("");
    for (guint i = 0; i < names->len; i++)
        g_string_append_printf(texts, "%s\n", g_array_index(names, FrameName, i).text);

    const char *above = layout->sheet->legend;
    layout->sheet->legend = g_intern_string(texts->str);
    if (!names->len || layout->sheet->legend == above)
        return 0;
    return 1 + frame_legend(layout->sheet, names, top + 1, grid->lines || layout->sheet->has_formulas, grid->marks);
}

/* Writes all that stands above the panels, and returns its height. */
static double write_head(const GridLayout *layout)
{
    const Grid *grid = layout->grid;
    PlotSheet *sheet = layout->sheet;
    g_autoptr(GArray) annotations = annotations_of(grid);
    bool all_shared = true;
    for (guint i = 0; grid->failures && i < grid->failures->len; i++)
        all_shared &= g_array_index(grid->failures, GridFailure, i).is_shared;
    bool annotated =
        all_shared && annotations->len && layout->across == 1 && write_annotations(layout, annotations, 0, false);

    double top = frame_head(sheet, grid->y->title, grid->where);
    top += write_legend(layout, top, annotated);
    if (annotated) {
        top += layout->over < FRAME_LINE + 1 ? ANNOTATION_ROOM : 0;
        write_annotations(layout, annotations, top + layout->over - ANNOTATION_OFFSET, true);
    }
    if (annotated || !grid->failures || !grid->failures->len)
        return top;

    g_autoptr(GString) list = g_string_new("red: ");
    g_autoptr(GHashTable) listed = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < grid->failures->len; i++) {
        const GridFailure *failure = &g_array_index(grid->failures, GridFailure, i);
        bool follows = i && failure->from > failure[-1].from && (failure->is_common || failure[-1].is_common);
        const char *separator = all_shared && follows ? ", then " : "; ";
        if (i && !failure->is_shared && !failure[-1].is_shared && failure->curve != failure[-1].curve)
            separator = "; or ";
        if (g_hash_table_add(listed, (gpointer)failure->text) || all_shared)
            g_string_append_printf(list, "%s%s", i ? separator : "", failure->text);
    }
    return top + frame_text(sheet, FRAME_EDGE, top, sheet->width - 2 * FRAME_EDGE, FRAME_LEFT, FRAME_DOWN, list->str);
}

static void write_ends(const GridLayout *layout, GArray *names, const FrameBox *box)
{
    bool need_samples = ends_meet(layout->grid, names);
    FOR_ITEMS (FrameName, name, names)
        name->end = box->top + box->height * (1 - CLAMP(axis_share(layout->grid->y, name->end), 0, 1));
    frame_ends(layout->sheet, names, box, need_samples);
}

/* The height from the bottom of a panel to what stands above the next one.  A column has numbers only at its foot. */
static double space_below(const Grid *grid)
{
    return grid->column ? STACK_GAP : FRAME_TICKS - 1;
}

static bool write_panels(const GridLayout *layout, double top)
{
    const Grid *grid = layout->grid;
    PlotSheet *sheet = layout->sheet;

    g_autoptr(GArray) x_ticks = axis_ticks(grid->x, layout->width, true);
    g_autoptr(GArray) y_ticks = axis_ticks(grid->y, layout->height, false);
    PlotAxis x = *grid->x;
    x.zero = false; /* the label `xzero`, or else the data, has the place of 0 on this axis */
    frame_axis(sheet, 'x', &x, x_ticks);
    frame_axis(sheet, 'y', grid->y, y_ticks);

    FrameBox box = { .width = layout->width, .height = layout->height };
    bool complete = true;
    for (guint i = 0; i < grid->panels->len; i++) {
        const GridPanel *panel = panel_at(grid, i);
        guint row = i / layout->across, column = i % layout->across;
        box.left = layout->left + column * (layout->width + layout->gap);
        box.top = top + layout->over + row * (layout->over + layout->height + space_below(grid));

        frame_panel(sheet, &box, panel->first, panel->last);
        frame_text(sheet, box.left, box.top - TITLE_GAP - frame_height(panel->title, box.width), box.width, FRAME_LEFT,
                   panel->colour, panel->title);

        frame_guides(sheet, &box, grid->x, grid->y, grid->guides);

        g_autoptr(GArray) ends = ends_of(layout, i);
        if (!grid_fill_panel(sheet, grid, panel, &box, ends))
            complete = false;

        if (!grid->column || i + 1 == grid->panels->len)
            frame_x_ticks(sheet, &box, grid->x, x_ticks);
        if (!column)
            frame_y_ticks(sheet, &box, grid->y, y_ticks);
        write_ends(layout, ends, &box);
    }
    return complete;
}

/* Chooses the height of the panels, when the rest of the figure is `rest` high. */
static double panel_height(const GridLayout *layout, double rest)
{
    const Grid *grid = layout->grid;
    double usual = CLAMP(MULTI_ASPECT * layout->width, MULTI_HEIGHT_MIN,
                         layout->down > 1 ? MULTI_ROW_HEIGHT_MAX : ONE_ROW_HEIGHT_MAX),
           least = HEIGHT_MIN;
    if (grid->panels->len == 1)
        usual = grid->height > 0 ? grid->height
                                 : CLAMP(SINGLE_ASPECT * layout->sheet->width, SINGLE_HEIGHT_MIN, SINGLE_HEIGHT_MAX);

    for (guint i = 0; i < grid->panels->len; i++) {
        g_autoptr(GArray) names = ends_of(layout, i);
        least = fmax(least, frame_ends_height(layout->sheet, names) - 1);
    }
    return frame_share_height(layout->sheet, rest, layout->down, usual, least);
}

bool grid_place(PlotSheet *sheet, const Grid *grid)
{
    g_autoptr(GArray) ends = g_array_new(FALSE, FALSE, sizeof(FrameName));
    GridLayout layout = { .sheet = sheet, .grid = grid, .over = HEADROOM_MIN, .ends = ends };

    layout.left = FRAME_EDGE + axis_numbers_width(grid->y, HEIGHT_MIN) + FRAME_TICK_GAP;
    if (grid->aligned)
        layout.left = fmax(layout.left, ALIGNED);

    choose_ends(&layout);
    divide_width(&layout);
    for (guint i = 0; i < grid->panels->len; i++)
        layout.over = fmax(layout.over, frame_height(panel_at(grid, i)->title, layout.width) + 2 * TITLE_GAP);

    double top = write_head(&layout);
    double around = top + layout.down * (layout.over + space_below(grid)) + FRAME_TICKS - space_below(grid);
    layout.height = panel_height(&layout, around + frame_foot_height(sheet, grid->x->title));

    bool complete = write_panels(&layout, top);

    double center = layout.left + (layout.across * (layout.width + layout.gap) - layout.gap) / 2;
    frame_foot(sheet, grid->x->title, center, around + layout.down * layout.height);

    return complete;
}
