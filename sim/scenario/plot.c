/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/suggest.h"
#include "scenario/make.h"
#include "scenario/metrics.h"

typedef struct {
    char *y, *x, *at, *title, *format, *of;     /* NULL: not set */
    SimTime from, until;                        /* -1: not set */
    bool transport;
} Config;

const Param plot_params[] = {
    { "y", PARAM_TEXT, FIELD(y), "", 0, 0, "metric on the y axis", NULL },
    { "x", PARAM_TEXT, FIELD(x), "", 0, 0,
      "x axis: one or two keys of [sweep]; the name of a metric; a distribution such as cdf(latency); or one of the "
      "words 'time', 'variant', 'section', 'difference', 'overlay', 'sequence'", NULL },
    { "at", PARAM_TEXT, FIELD(at), "", 0, 0,
      "point of the sweep that the figure of a distribution or overlay shows, such as 20 %; default: the point "
      "at which the variants differ most", NULL },
    { "title", PARAM_TEXT, FIELD(title), "", 0, 0,
      "text above the figure; yes: the title of the scenario; default: no title", NULL },
    { "of", PARAM_TEXT, FIELD(of), "", 0, 0,
      "if `x` is sequence: variant to draw; default: the first variant", NULL },
    { "from", PARAM_DURATION, FIELD(from), "", 0, 0, "if `x` is sequence: start of the time range", NULL },
    { "until", PARAM_DURATION, FIELD(until), "", 0, 0, "if `x` is sequence: end of the time range", NULL },
    { "transport", PARAM_BOOL, FIELD(transport), "no", 0, 0,
      "if `x` is sequence: also draw the packets that only set up, acknowledge or close connections", NULL },
    { "format", PARAM_TEXT, FIELD(format), "", 0, 0, "file format: svg, pdf, png or tex", NULL },
    PARAM_END
};

static void check_choice(const Keys *keys, const char *key, const char *text, const char *const *names)
{
    if (g_strv_contains(names, text)) return;
    g_autofree char *hint = suggest(text, names);
    keys_fault(keys, key, "unknown value '%s'%s", text, hint);
}

/* Checks the key `y`, which names a metric.  If x = time, `y` can also be `available`.  If x = overlay, `y`
 * can also be the value that colours the nodes: state, latency or degree. */
static void check_y(const Keys *keys, const Config *plot)
{
    bool in_time = g_strcmp0(plot->x, "time") == 0 && g_strcmp0(plot->y, "available") == 0;
    static const char *const colours[] = { "state", "latency", "degree", NULL };
    bool of_overlay = g_strcmp0(plot->x, "overlay") == 0 && plot->y && g_strv_contains(colours, plot->y);
    if (plot->y && !in_time && !of_overlay) metric_check(keys, "y", plot->y);
}

static void check_x(const Keys *keys, const Config *plot, const Plan *plan)
{
    static const char *const others[] = {
        "time", "variant", "section", "difference", "overlay", "sequence", "cdf(latency)"
    };
    static const char *const functions[] = { "cdf", "ccdf", "histogram", "box", NULL };
    static const char *const histograms[] = { "latency", "hops", "degree", "load", NULL };
    if (!plot->x) return;
    g_autofree char *inner = NULL, *function = parse_call(plot->x, &inner);
    if (function) {                     /* a distribution such as cdf(latency) */
        check_choice(keys, "x", function, functions);
        check_choice(keys, "x", inner, histograms);
        return;
    }
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (uint32_t i = 0; i < plan->axis_count; i++) g_ptr_array_add(names, plan->axes[i].key);
    g_auto(GStrv) grid = parse_list(plot->x);
    if (g_strv_length(grid) == 2 && g_ptr_array_find_with_equal_func(names, grid[0], g_str_equal, NULL) &&
        g_ptr_array_find_with_equal_func(names, grid[1], g_str_equal, NULL)) return;
    if (metric_find(plot->x)) return;
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++) g_ptr_array_add(names, (gpointer)others[i]);
    if (g_ptr_array_find_with_equal_func(names, plot->x, g_str_equal, NULL)) return;
    g_autofree char *hint = suggest_from(plot->x, names);
    keys_fault(keys, "x", "unknown x axis '%s'%s", plot->x, hint);
}

/* Checks the keys that select a point of the sweep, or a part of a message-sequence chart. */
static void check_part(const Keys *keys, const Config *plot, const Plan *plan)
{
    static const char *const parts[] = { "of", "from", "until", "transport" };
    bool sequence = g_strcmp0(plot->x, "sequence") == 0;
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        if (!sequence && keys_given(keys, parts[i]))
            keys_fault(keys, parts[i], "only supported if 'x' is sequence; remove it");
    if (plot->at && !plan->axis_count) keys_fault(keys, "at", "this scenario has no [sweep]; remove it");
    if (sequence && plot->of) check_choice(keys, "of", plot->of, (const char *const *)plan->variants);
    if (sequence && plot->until >= 0 && plot->until <= plot->from)
        keys_conflict(keys, "from", keys, "until", "'until' must be later than 'from'");
}

void plot_check(const Section *section, const Plan *plan, Faults *faults)
{
    static const char *const formats[] = { "svg", "pdf", "png", "tex", NULL };
    Keys *keys = section_keys(section, faults, ".");
    Config plot = { 0 };
    params_fill(plot_params, keys, &plot);
    check_y(keys, &plot);
    check_x(keys, &plot, plan);
    check_part(keys, &plot, plan);
    if (plot.format) check_choice(keys, "format", plot.format, formats);
    params_clear(plot_params, &plot);
    keys_free(keys);
}
