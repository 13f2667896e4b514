/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/error.h"
#include "core/fault.h"
#include "core/suggest.h"
#include "scenario/formula.h"
#include "scenario/look.h"
#include "scenario/make.h"
#include "scenario/metrics.h"
#include "scenario/plot_at.h"
#include "scenario/quantity.h"
#include "scenario/sweep.h"

typedef struct {
    char *y, *x, *at, *title, *format, *of;     /* NULL: not set */
    char *curves, *panels, *variants, *size, *marks, *formula, *nodes;
    char *x_label, *y_label, *x_range, *y_range;
    int x_scale, y_scale;
    SimTime from, until;                        /* -1: not set */
    bool transport, caption;
    char *label, *color;                        /* keys of [variant] */
    char **names;                               /* no key: the metrics of `y` */
    bool bars;                                  /* no key: `y` has bars() */
} Config;

const Param plot_params[] = {
    { "y", PARAM_TEXT, FIELD(y), "", 0, 0,
      "metric on the y axis, or a comma-separated list; bars(METRIC) draws bars, stacked if the metric has components; "
      "misses(METRIC) is 100 % minus a share, also inside bars()", NULL },
    { "x", PARAM_TEXT, FIELD(x), "", 0, 0,
      "x axis: one or two keys of [sweep]; the name of a metric; cdf, ccdf, histogram, box or rank of a quantity, such "
      "as cdf(latency), or of a metric over the runs, such as histogram(runs(delivery_ratio)); "
      "or one of the words 'time', 'depth', 'variant', 'section', 'difference', 'overlay', 'sequence'", NULL },
    { "curves", PARAM_TEXT, FIELD(curves), "", 0, 0,
      "variable that distinguishes the curves: 'variant', a key of [sweep], or 'sets' of nodes; default: the variants",
      NULL },
    { "panels", PARAM_TEXT, FIELD(panels), "", 0, 0,
      "variable that distinguishes the panels, which share their axes: 'variant', a key of [sweep], or 'sets' of "
      "nodes; default: all remaining variables", NULL },
    { "at", PARAM_TEXT, FIELD(at), "", 0, 0,
      "fixed values for the remaining swept keys, such as 20 % or overlay.nodes = 50; default: all values if `x` is a "
      "key, otherwise the point at which the variants differ most", NULL },
    { "variants", PARAM_TEXT, FIELD(variants), "", 0, 0, "variants to draw, in this order; default: all", NULL },
    { "marks", PARAM_TEXT, FIELD(marks), "auto", 0, 0,
      "reference lines: auto (failures, the deadline, goals of [expect], limits), no, or labels with values, as in "
      "'auto, goal 400 ms'; a label that ends with 'at' marks the x axis", NULL },
    { "formula", PARAM_TEXT, FIELD(formula), "", 0, 0,
      "dashed curves, each with an optional label, as in 'theory: 0.9 ^ (x - 1), 50 ms * log2(x)'; use numbers, x, "
      "+ - * / ^, brackets, exp, ln, log2, log10 and sqrt; shares count as fractions, and times as seconds", NULL },
    { "x-label", PARAM_TEXT, FIELD(x_label), "", 0, 0,
      "label of the x axis; in a figure with rows, such as bars(), it stands above their names", NULL },
    { "y-label", PARAM_TEXT, FIELD(y_label), "", 0, 0,
      "label of the y axis, printed above it; in a figure with rows, that of the values, printed below them; for metrics "
      "with different units, a label or auto for each; put a label that contains a comma in quotes", NULL },
    { "x-range", PARAM_TEXT, FIELD(x_range), "", 0, 0, "range of the x axis, such as 0 ms .. 500 ms", NULL },
    { "y-range", PARAM_TEXT, FIELD(y_range), "", 0, 0,
      "range of the y axis, such as 90 % .. 100 %; for metrics with different units, a range or auto for each", NULL },
    { "x-scale", PARAM_CHOICE, FIELD(x_scale), "auto", 0, 0, "scale of the x axis", "auto|linear|log" },
    { "y-scale", PARAM_CHOICE, FIELD(y_scale), "auto", 0, 0,
      "scale of the y axis; misses: 100 % minus a share such as the delivery ratio, on a logarithmic axis",
      "auto|linear|log|misses" },
    { "size", PARAM_TEXT, FIELD(size), "", 0, 0,
      "printed width and height, such as 120 x 60 mm; or only the width, such as 3.3 in or 2 columns", NULL },
    { "caption", PARAM_BOOL, FIELD(caption), "no", 0, 0,
      "yes: draw the caption below the figure; it is always written to NAME.caption.md and NAME.caption.tex", NULL },
    { "title", PARAM_TEXT, FIELD(title), "", 0, 0,
      "text above the figure; yes: the title of the scenario; default: no title", NULL },
    { "of", PARAM_TEXT, FIELD(of), "", 0, 0,
      "if `x` is sequence: variant to draw; default: the first variant", NULL },
    { "nodes", PARAM_TEXT, FIELD(nodes), "", 0, 0,
      "if `x` is sequence: 2 to 8 nodes to draw, in this order; default: four nodes around the first failure", NULL },
    { "from", PARAM_DURATION, FIELD(from), "", 0, 0, "if `x` is sequence: start of the time range", NULL },
    { "until", PARAM_DURATION, FIELD(until), "", 0, 0, "if `x` is sequence: end of the time range", NULL },
    { "transport", PARAM_BOOL, FIELD(transport), "no", 0, 0,
      "if `x` is sequence: also draw the packets that only set up, acknowledge or close connections", NULL },
    { "format", PARAM_TEXT, FIELD(format), "", 0, 0, "file format: svg, pdf, png or tex", NULL },
    PARAM_END
};

const Param variant_params[] = {
    { "label", PARAM_TEXT, FIELD(label), "", 0, 0, "name of the variant in figures and reports; default: NAME", NULL },
    { "color", PARAM_TEXT, FIELD(color), "", 0, 0,
      "colour of the variant in figures and reports, such as #d95f02 or teal", NULL },
    PARAM_END
};

static void check_choice(const Keys *keys, const char *key, const char *text, const char *const *names)
{
    if (g_strv_contains(names, text)) return;
    g_autofree char *hint = suggest(text, names);
    keys_fault(keys, key, "unknown value '%s'%s", text, hint);
}

static void check_quantity(const Keys *keys, const char *name)
{
    g_auto(GStrv) quantities = quantity_names();
    if (g_strv_contains((const char *const *)quantities, name))
        return;

    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (char **quantity = quantities; *quantity; quantity++)
        g_ptr_array_add(names, *quantity);

    g_autofree char *hint = metric_hint(name, names);
    keys_fault(keys, "x", "unknown value '%s'%s", name, hint);
}

/* False if `x` alone says what the figure shows, as cdf(latency) does. */
static bool draws_y(const Config *plot)
{
    g_autofree char *inner = NULL, *function = plot->x ? parse_call(plot->x, &inner) : NULL;
    return !function && g_strcmp0(plot->x, "overlay") != 0 && g_strcmp0(plot->x, "sequence") != 0;
}

/* True if `x` is the variant, the section, the depth or one swept key. */
static bool has_rows(const Config *plot)
{
    const char *x = plot->x ? plot->x : "variant";
    return draws_y(plot) && !g_str_equal(x, "time") && !g_str_equal(x, "difference") && !strchr(x, ',') &&
           !metric_find(x);
}

/* Metrics with several axes get the layout of the summary, which also draws those that have no value for a set. */
static bool is_like_summary(const Config *plot)
{
    if (!has_rows(plot) || plot->bars || g_strcmp0(plot->x, "section") == 0 || g_strcmp0(plot->x, "depth") == 0)
        return false;

    guint misses = look_misses(plot->y);
    const MetricName *first = metric_find(plot->names[0]);
    for (guint i = 1; plot->names[i]; i++) {
        const MetricName *other = metric_find(plot->names[i]);
        if (!first || !other || !g_str_equal(first->unit, other->unit) ||
            g_strcmp0(metric_per(first), metric_per(other)) != 0 || (misses & 1) != (misses >> MIN(i, 31) & 1))
            return true;
    }
    return false;
}

/* Checks that runs have the values of a metric that the figure needs: over time, for sets, or for sections. */
static void check_values(const Keys *keys, const char *key, const Config *plot, const char *name)
{
    bool in_time = g_strcmp0(plot->x, "time") == 0;
    g_autofree char *no_series = in_time ? plot_lacks_series(name, plot->names[1] != NULL) : NULL;
    g_autofree char *of_set = g_strconcat(name, "[nodes.NAME]", NULL);
    g_autofree char *no_series_of_set = in_time ? plot_lacks_series(of_set, false) : NULL;
    bool has_sets = !strchr(name, '[') && metric_find(of_set) && !no_series_of_set;
    bool needs_sets = g_strcmp0(plot->curves, "sets") == 0 || g_strcmp0(plot->panels, "sets") == 0;

    if (no_series)
        keys_fault(keys, key, "%s", no_series);
    else if (needs_sets && !has_sets && !(in_time && g_str_equal(name, "interruption_ms")) && !is_like_summary(plot))
        keys_fault(keys, key, "'%s' has no value for each set of nodes; remove 'sets', or use another metric", name);
    else if (g_strcmp0(plot->x, "section") == 0 && strchr(name, '['))
        keys_fault(keys, key, "x = section shows all parts of a metric; remove the brackets from '%s'", name);
}

/* Checks the key `y`, which names metrics.  If x = time, it can also name other series, such as `available`.  If
 * x = overlay, it can also be the value that colours the nodes: state, latency or degree. */
static void check_y(const Keys *keys, const Config *plot)
{
    enum { MOST = 8 };
    static const char *const colours[] = { "state", "latency", "degree", NULL };
    if (!plot->y || (g_strcmp0(plot->x, "overlay") == 0 && g_strv_contains(colours, plot->y))) return;
    bool in_time = g_strcmp0(plot->x, "time") == 0, drawing = !draws_y(plot);
    char **names = plot->names;
    guint count = g_strv_length(names);
    guint misses = look_misses(plot->y);
    for (guint i = 0; i < MIN(count, MOST); i++) {
        bool of_misses = misses >> i & 1;
        bool is_series = in_time && quantity_is_only_series(names[i]);
        if (is_series && of_misses && quantity_is_of_interruption(names[i]))
            keys_fault(keys, "y", "'%s' is a share that should be 0; remove misses()", names[i]);
        else if (!is_series || of_misses)
            plot_check_metric(keys, "y", is_series ? quantity_series(names[i]).like : names[i], of_misses);

        if (!drawing && (is_series || metric_find(names[i]))) check_values(keys, "y", plot, names[i]);
        for (guint k = 0; k < i; k++)
            if (g_str_equal(names[k], names[i]) && (misses >> k & 1) == of_misses)
                keys_fault(keys, "y", "'%s' is listed twice; remove one", names[i]);
    }
    if (!count || count > MOST) keys_fault(keys, "y", "%u metrics are listed; use 1 to %d", count, MOST);
    else if (plot->bars && !has_rows(plot))
        keys_conflict(keys, "x", keys, "y", "bars need variant, section or one key of [sweep] as 'x'; remove 'x'");
    else if (count > 1 && drawing) keys_fault(keys, "y", "a list has no effect with x = %s; remove it", plot->x);
    else if (drawing) keys_note(keys, "y", "has no effect with x = %s; remove it%s", plot->x,
                                strcmp(plot->x, "overlay") == 0 ? ", or use state, latency or degree" : "");
    else if (plot->bars && (g_strcmp0(keys_value(keys, "x-scale"), "log") == 0 ||
                            g_strcmp0(keys_value(keys, "y-scale"), "log") == 0))
        keys_fault(keys, "y", "bars begin at 0, which a logarithmic axis cannot show; remove bars() or the scale");
}

static void check_x(const Keys *keys, const Config *plot, const Plan *plan)
{
    static const char *const others[] = {
        "time", "depth", "variant", "section", "difference", "overlay", "sequence", "cdf(latency)"
    };
    if (!plot->x) return;
    g_autofree char *inner = NULL, *function = parse_call(plot->x, &inner);
    g_autofree char *of_runs = function ? look_metric_of_runs(inner, &(bool){ false }) : NULL;
    if (of_runs && metric_find(of_runs)) check_values(keys, "x", plot, of_runs);
    if (function && plot_check_runs(keys, function, inner))
        return;
    if (function) {                     /* a distribution such as cdf(latency) */
        check_choice(keys, "x", function, look_forms);
        check_quantity(keys, inner);
        return;
    }
    g_auto(GStrv) grid = parse_list(plot->x);
    if (g_strv_length(grid) == 2 && axis_index(plan->axes, grid[0]) >= 0 && axis_index(plan->axes, grid[1]) >= 0)
        return;
    if (metric_find(plot->x)) return;

    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (uint32_t i = 0; i < plan->axis_count; i++) g_ptr_array_add(names, plan->axes[i].key);
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++) g_ptr_array_add(names, (gpointer)others[i]);
    if (g_ptr_array_find_with_equal_func(names, plot->x, g_str_equal, NULL)) return;
    if (g_str_equal(plot->x, "sets")) {
        keys_fault(keys, "x", "'sets' is not an x axis; write curves = sets");
        return;
    }

    g_ptr_array_add(names, "a metric such as bytes_per_byte");
    g_autofree char *hint = suggest_from(plot->x, names);
    keys_fault(keys, "x", "unknown x axis '%s'%s", plot->x, hint);
}

/* Runs count only the deliveries by depth. */
static void check_depth(const Keys *keys, const Config *plot)
{
    char **names = plot->names;
    if (!look_is_depth(plot->x) || !*names)
        return;

    if (plot->bars || names[1] || strchr(*names, '[') || !metric_is_reach(metric_find(*names)))
        keys_fault(keys, "y", "'%s' is not supported with x = depth; use delivery_ratio or misses(delivery_ratio)",
                   plot->y);
}

/* Returns the column, from 1, of a place in the value of a key.  Without a line, the column counts in the value. */
static glong column_of(const Keys *keys, const char *key, const Plan *plan, gsize offset)
{
    const char *value = keys_value(keys, key);
    g_auto(GStrv) lines = g_strsplit(plan->text, "\n", -1);
    guint number = (guint)keys_line(keys, key);
    const char *line = number && number <= g_strv_length(lines) ? lines[number - 1] : "";
    const char *start = strstr(line + strcspn(line, "=:"), value);
    return 1 + (start ? g_utf8_strlen(line, start - line) : 0) + g_utf8_strlen(value, (gssize)offset);
}

static void check_formula(const Keys *keys, const Config *plot, const Plan *plan)
{
    if (!plot->formula)
        return;

    gsize offset;
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) formulas = formulas_parse(plot->formula, &offset, &error);
    if (!formulas)
        keys_fault(keys, "formula", "column %ld: %s", column_of(keys, "formula", plan, offset), error->message);

    g_autofree char *boxed = look_argument(plot->x ? plot->x : "", look_forms[LOOK_BOX]);
    if (plot->bars || boxed)
        keys_fault(keys, "formula", "has no effect with %s; remove it", plot->bars ? "bars()" : "box()");
    else if (!plot->x && !plan->axis_count)
        keys_fault(keys, "formula", "needs an x axis with numbers; set 'x' to depth, time or a metric, or add a [sweep]");
}

/* Checks the keys that select a point of the sweep, or a part of a message-sequence chart. */
static void check_part(const Keys *keys, const Config *plot, const Plan *plan)
{
    static const char *const parts[] = { "of", "nodes", "from", "until", "transport" };
    bool sequence = g_strcmp0(plot->x, "sequence") == 0;
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        if (!sequence && keys_given(keys, parts[i]))
            keys_fault(keys, parts[i], "only supported if 'x' is sequence; remove it");
    if (plot->at) plot_at_check(keys, plot->at, plan);
    if (sequence && plot->of) check_choice(keys, "of", plot->of, (const char *const *)plan->variants);
    if (sequence && plot->until >= 0 && plot->until <= plot->from)
        keys_conflict(keys, "from", keys, "until", "'until' must be later than 'from'");
}

static void check_roles(const Keys *keys, const Config *plot, const Plan *plan)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    g_ptr_array_add(names, "variant");
    g_ptr_array_add(names, "sets");
    for (uint32_t i = 0; i < plan->axis_count; i++) g_ptr_array_add(names, plan->axes[i].key);
    g_ptr_array_add(names, NULL);
    g_auto(GStrv) on_x = parse_list(plot->x ? plot->x : "");
    const char *const roles[][2] = { { "curves", plot->curves }, { "panels", plot->panels } };
    for (size_t i = 0; i < G_N_ELEMENTS(roles); i++) {
        if (!roles[i][1]) continue;
        check_choice(keys, roles[i][0], roles[i][1], (const char *const *)names->pdata);
        if (strcmp(roles[i][1], "sets") == 0 && (g_strcmp0(plot->x, "overlay") == 0 || look_is_depth(plot->x)))
            keys_fault(keys, roles[i][0], "x = %s shows all nodes together; remove it", plot->x);
        bool twice = i && g_strcmp0(plot->curves, plot->panels) == 0;
        if (twice || (strcmp(roles[i][1], "variant") != 0 && g_strv_contains((const char *const *)on_x, roles[i][1])))
            keys_fault(keys, roles[i][0], "'%s' already has the role '%s'; remove one of them", roles[i][1],
                       twice ? "curves" : "x");
    }
    g_auto(GStrv) chosen = parse_list(plot->variants ? plot->variants : "");
    for (guint i = 0; chosen[i]; i++) {
        check_choice(keys, "variants", chosen[i], (const char *const *)plan->variants);
        if (g_strv_contains((const char *const *)chosen + i + 1, chosen[i]))
            keys_fault(keys, "variants", "'%s' is listed twice; remove one", chosen[i]);
    }
    if (g_strcmp0(plot->x, "difference") == 0 && (*chosen ? !chosen[1] : plan->variant_count < 2))
        keys_fault(keys, "x", "a difference needs two variants, and this figure has one; use x = variant");
}

/* Reports keys that cannot change this kind of figure. */
static void check_useless(const Keys *keys, const Config *plot)
{
    static const struct { const char *x, *keys; } useless[] = {
        { "sequence", "curves, panels, variants, x-label, y-label, x-range, y-range, x-scale, y-scale, marks, formula" },
        { "overlay", "curves, x-label, y-label, x-range, y-range, x-scale, y-scale, marks, formula" },
        { "section", "curves, formula" }, { "difference", "curves, formula" }, { "variant", "formula" },
        { ",", "curves, x-range, x-scale, y-scale, marks, formula" },
    };
    const char *x = !plot->x ? "" : strchr(plot->x, ',') ? "," : plot->x;
    for (size_t i = 0; i < G_N_ELEMENTS(useless); i++) {
        g_auto(GStrv) names = parse_list(strcmp(useless[i].x, x) == 0 ? useless[i].keys : "");
        for (char **name = names; *name; name++) {
            bool of_sets = g_strcmp0(keys_value(keys, *name), "sets") == 0 && strcmp(x, "sequence") != 0;
            if (keys_given(keys, *name) && !of_sets)
                keys_fault(keys, *name, "has no effect with x = %s; remove it", plot->x);
        }
    }
}

/* `scale` is the value of the axis's key for that, and `name` the metric on the axis; both may be NULL. */
static void check_range(const Keys *keys, const char *key, const char *text, const char *scale, const char *name)
{
    /* Over time, the interruption is a share of the receivers. */
    const MetricName *metric = name ? metric_find(name) : NULL;
    bool is_strip = metric && g_strcmp0(keys_value(keys, "x"), "time") == 0 && quantity_is_of_interruption(name);
    const char *symbol = is_strip ? "%" : metric ? metric->unit : "";
    g_autofree char *one = g_strconcat("1 ", symbol, NULL);
    double size;
    Unit unit;
    bool has_unit = look_value(one, &size, &unit) && (unit == UNIT_TIME || unit == UNIT_SHARE);

    g_autoptr(GError) error = NULL;
    LookRange range;
    if (!look_range(text, &range, &error)) keys_fault(keys, key, "%s", error->message);
    else if (range.low <= 0 && g_strcmp0(scale, "log") == 0)
        keys_fault(keys, key, "a logarithmic axis cannot show 0; start above 0, or remove '%c-scale'", *key);
    else if (has_unit && range.unit != UNIT_NONE && range.unit != unit)
        keys_fault(keys, key, "the unit does not suit '%s'; use %s, or none", name, symbol);
}

/* `y-range` is one range, or has an entry for each metric. */
static void check_y_ranges(const Keys *keys, const Config *plot, const char *name)
{
    enum { SUMMARY_METRICS = 3 };
    g_auto(GStrv) ranges = look_ranges(plot->y_range);
    guint named = draws_y(plot) ? g_strv_length(plot->names) : 0;
    guint count = !plot->y && g_strcmp0(name, "summary") == 0 ? SUMMARY_METRICS : MAX(named, 1);
    if (ranges[1] && g_strv_length(ranges) != count)
        keys_fault(keys, "y-range", "%u ranges for %u metric%s; write one range, or a range or auto for each metric",
                   g_strv_length(ranges), count, count > 1 ? "s" : "");

    const char *scale = ranges[1] ? NULL : keys_value(keys, "y-scale");
    bool is_paired = g_strv_length(ranges) == named; /* one range for several metrics applies to those that it suits */
    for (guint i = 0; ranges[i]; i++)
        if (!ranges[1] || strcmp(ranges[i], "auto") != 0)
            check_range(keys, "y-range", ranges[i], scale, is_paired ? plot->names[i] : NULL);
}

static void check_look(const Keys *keys, const Config *plot, const char *name)
{
    g_autoptr(GError) error = NULL;
    double width, height;
    if (plot->x_range) check_range(keys, "x-range", plot->x_range, keys_value(keys, "x-scale"), NULL);
    if (plot->y_range) check_y_ranges(keys, plot, name);
    if (plot->size && !look_size(plot->size, &width, &height, &error)) keys_fault(keys, "size", "%s", error->message);
    g_clear_error(&error);
    bool automatic;
    g_autoptr(GArray) marks = look_marks(plot->marks ? plot->marks : "", &automatic, &error);
    if (!marks) keys_fault(keys, "marks", "%s", error->message);
}

/* A metric of a plug-in or of a [metric] section may be unknown here. */
static bool can_have_misses(char **names)
{
    for (char **name = names; *name; name++) {
        const MetricName *metric = metric_find(*name);
        if (!metric || (g_str_equal(metric->unit, "%") && metric->better == BETTER_HIGHER))
            return true;
    }
    return !*names;
}

static void check_misses(const Keys *keys, const Config *plot, const char *name)
{
    if (g_strcmp0(keys_value(keys, "y-scale"), "misses") != 0)
        return;

    bool is_summary = !plot->y && g_strcmp0(name, "summary") == 0;
    bool has_other_x = plot->x && (g_str_equal(plot->x, "time") || g_str_equal(plot->x, "difference") ||
                                   strchr(plot->x, '('));

    if (plot->bars && can_have_misses(plot->names))
        keys_fault(keys, "y-scale", "misses is logarithmic, but bars begin at 0; remove it, and write "
                   "y = bars(misses(METRIC))");
    else if (is_summary || !can_have_misses(plot->names))
        keys_fault(keys, "y-scale", "misses needs a figure of a share that should be 100 %%; write y = delivery_ratio, "
                   "or remove 'y-scale'");
    else if (has_other_x)
        keys_fault(keys, "y-scale", "misses is not supported with x = %s; use a swept key or variant, or "
                   "remove it and write misses(METRIC)", plot->x);
    else if (plot->y_range && g_strv_length(plot->names) < 2)
        keys_fault(keys, "y-range", "has no effect with y-scale = misses, which chooses its own range; remove it");
}

void plot_check(const Section *section, const Plan *plan, Faults *faults)
{
    static const char *const formats[] = { "svg", "pdf", "png", "tex", NULL };
    g_autoptr(Keys) keys = section_keys(section, faults, ".");
    Config plot = { 0 };
    params_fill(plot_params, keys, &plot);
    plot.names = look_metrics(plot.y ? plot.y : "", &plot.bars);
    check_y(keys, &plot);
    check_x(keys, &plot, plan);
    check_depth(keys, &plot);
    check_formula(keys, &plot, plan);
    check_part(keys, &plot, plan);
    check_roles(keys, &plot, plan);
    check_useless(keys, &plot);
    check_look(keys, &plot, section->name);
    check_misses(keys, &plot, section->name);
    if (plot.format) check_choice(keys, "format", plot.format, formats);
    g_strfreev(plot.names);
    params_clear(plot_params, &plot);
}

bool variant_look_check(const Section *section, const Entry *entry, Faults *faults)
{
    g_autoptr(GError) error = NULL;
    uint32_t rgb;
    if (strcmp(entry->key, "colour") == 0)
        error_set(&error, SIM_ERROR_UNKNOWN, "unknown key; did you mean 'color'?");
    else if (!params_find(variant_params, entry->key)) return false;
    else if (strcmp(entry->key, "color") == 0 && *entry->value) (void)look_color(entry->value, &rgb, &error);
    if (error) faults_add(faults, entry->line, section->title, entry->key, "%s", error->message);
    return true;
}
