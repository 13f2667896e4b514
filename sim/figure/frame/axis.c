/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/frame/axis.h"

#include <float.h>
#include <math.h>
#include <string.h>

#include "core/each.h"
#include "figure/frame/frame.h"
#include "report/stored/query.h"

#define GAP 2.0             /* smallest distance between the texts of two ticks, mm */
#define EDGE_TOLERANCE 1e-6 /* of an axis; a value at its end stays inside despite rounding errors */
#define FULL_SHARE 100.001  /* 100 % with a rounding error */
#define NARROW_AXIS 35.0    /* mm, as in a summary with four panels */
enum { MOST_TICKS = 7, MOST_KEY_TICKS = 11 };
enum { MOST_STEPS = 6 }; /* between round ends; a low panel could label only each second, and would miss the last */

static bool key_ticks(GArray *ticks, const PlotAxis *axis, double length, bool horizontal);

void extent_add(Extent *extent, double value)
{
    if (!isfinite(value))
        return;

    extent->least = fmin(extent->least, value);
    extent->most = fmax(extent->most, value);
    if (value > 0)
        extent->least_positive = fmin(extent->least_positive, value);
}

/* ---- title and unit ---- */

/* Returns the size of a unit such as "ms" in the base unit of its kind, which is stored in *kind; NaN if unknown. */
static double unit_size(const char *name, Unit *kind)
{
    g_autofree char *one = g_strconcat("1 ", strcmp(name, "µs") == 0 ? "us" : name, NULL);
    double size;
    for (*kind = UNIT_TIME; *name && *kind <= UNIT_SHARE; (*kind)++)
        if (parse_quantity(one, *kind, &size, NULL))
            return size;
    *kind = UNIT_NONE;
    return NAN;
}

/* If the user's label ends with a unit, as in "delay (s)" or "delay in s", converts the axis to this unit. */
static void take_label(PlotAxis *axis, const char *label)
{
    g_auto(GStrv) words = g_strsplit_set(label, " ()[],", -1);
    Unit kind, other;
    double size = unit_size(axis->scale.unit, &kind);

    axis->title = label;
    axis->unit_at_tick = *axis->scale.unit && !(axis->is_share && strchr(label, '%'));
    for (guint i = g_strv_length(words); i-- > 0 && axis->unit_at_tick;) {
        double wanted = unit_size(words[i], &other);
        if (kind != UNIT_NONE && other == kind)
            axis->scale = (Scale){ .factor = axis->scale.factor * size / wanted, .unit = g_intern_string(words[i]) };
        axis->unit_at_tick = strcmp(words[i], axis->scale.unit) != 0;
        if (*words[i])
            break;
    }
}

/* Returns the user's label without the unit at its end. */
static const char *noun_of_label(const char *label, const char *unit)
{
    static const char *const forms[][2] = { { " (", ")" }, { " [", "]" }, { " in ", "" }, { ", ", "" } };
    for (size_t i = 0; i < G_N_ELEMENTS(forms) && *unit; i++) {
        g_autofree char *ending = g_strconcat(forms[i][0], unit, forms[i][1], NULL);
        if (g_str_has_suffix(label, ending))
            return intern_taken(g_strndup(label, strlen(label) - strlen(ending)));
    }
    return label;
}

void axis_rename(PlotAxis *axis, const char *noun)
{
    g_autofree char *title = *axis->scale.unit ? g_strdup_printf("%s (%s)", noun, axis->scale.unit) : g_strdup(noun);
    axis->noun = axis_noun_or(axis, g_intern_string(noun));
    if (!axis->wish.label)
        axis->title = g_intern_string(title);
}

const char *axis_noun_or(const PlotAxis *axis, const char *words)
{
    const char *label = axis->wish.label;
    return label && *label ? noun_of_label(label, axis->scale.unit) : words;
}

void axis_name_scale(PlotAxis *axis)
{
    bool is_chosen = axis->wish.label && (axis->wish.scale == AXIS_LOG || axis->wish.of_misses);
    if (axis->log && !is_chosen)
        axis->title = intern_taken(g_strconcat(axis->title, ", log\u00a0scale", NULL));
}

PlotAxis axis_new(const char *noun, Scale scale, const AxisWish *wish)
{
    PlotAxis axis = { .scale = scale, .is_share = strcmp(scale.unit, "%") == 0, .wish = *wish };
    axis.missed = wish->is_complement;
    if (wish->label)
        take_label(&axis, wish->label);
    axis_rename(&axis, noun);
    return axis;
}

PlotAxis axis_of_metric(const char *name, double most, const AxisWish *wish)
{
    g_autofree char *noun = wish->is_complement ? axis_misses_noun(name) : measure_noun(name);
    return axis_new(noun, measure_scale(name, most), wish);
}

PlotAxis axis_of_key(const SweepKey *key, const AxisWish *wish)
{
    bool whole = true;
    for (guint i = 0; i < key->count; i++)
        whole = whole && key->values[i].at == round(key->values[i].at);

    Scale scale = { .factor = 1, .unit = key->unit, .whole = whole };
    bool is_mean = key->numeric && strchr(key->values[0].raw, '('); /* a distribution stands at its mean */
    bool says_mean = g_str_has_prefix(key->title, "mean ");
    g_autofree char *noun = g_strconcat(is_mean && !says_mean ? "mean " : "", key->title, NULL);
    PlotAxis axis = axis_new(noun, scale, wish);
    axis.key = key;
    return axis;
}

/* ---- range ---- */

double axis_step(double range)
{
    double power = pow(10, floor(log10(range / 5))), factor = range / 5 / power;

    /* Round to the nearest of 1, 2, 5 and 10. */
    if (factor < 1.5)
        return power;
    if (factor < 3.5)
        return power * 2;
    return power * (factor < 7.5 ? 5 : 10);
}

double axis_round_down(double value)
{
    double power = pow(10, floor(log10(value) + 1e-9)), factor = value / power + 1e-9;
    if (factor < 2)
        return power;
    return power * (factor < 5 ? 2 : 5);
}

/* The factor that converts numbers without a unit, up to this magnitude, to the unit of the axis. */
static double unitless_factor(const PlotAxis *axis, double magnitude)
{
    if (!axis->is_share)
        return axis->scale.factor;
    return magnitude <= 1 ? 100 : 1;
}

double axis_value(const PlotAxis *axis, double value, Unit unit)
{
    Unit kind;
    double size = unit_size(axis->scale.unit, &kind);
    if (unit != UNIT_NONE)
        return unit == kind ? value / size : NAN;
    return value * unitless_factor(axis, fabs(value));
}

/* Numbers without a unit have the unit in the name of the metric.  Shares may be written as 0.9 or as 90. */
static void take_range(PlotAxis *axis, Samples *samples)
{
    const LookRange *range = &axis->wish.range;
    Unit kind;
    double factor = 1 / unit_size(axis->scale.unit, &kind);
    if (range->unit == UNIT_NONE) {
        factor = unitless_factor(axis, fmax(fabs(range->low), range->high));
    } else if (range->unit != kind) {
        query_fail(samples, SIM_ERROR_RANGE, "%s: the unit does not suit the axis '%s'; use its unit, or none",
                   axis->wish.range_key, axis->title);
        return;
    }

    axis->low = range->low * factor;
    axis->high = range->high * factor;
    axis->log = axis->log && axis->low > 0;
}

void axis_span(PlotAxis *axis, double low, double high, bool log, const Extent *values, PlotSheet *sheet,
               Samples *samples)
{
    axis->log = axis->wish.scale == AXIS_AUTO ? log : axis->wish.scale == AXIS_LOG;
    if (axis->log && !(low > 0 && log)) {
        bool any = values->least_positive > 0;
        low = any ? pow(10, floor(log10(values->least_positive))) : 1;
        high = any ? pow(10, ceil(log10(values->most))) : 10;
        if (high > 100 * low && values->most <= high / 5) /* the last decade would be nearly empty */
            high /= 5;
    }

    axis->data = *values;
    axis->low = isfinite(low) ? low : 0;
    double default_high = axis->log ? 10 * axis->low : axis->low + 1;
    axis->high = high > axis->low && isfinite(high) ? high : default_high;
    if (axis->wish.range_key)
        take_range(axis, samples);
    if (!sheet)
        return;

    double slack = EDGE_TOLERANCE * (axis->log ? axis->low : axis->high - axis->low);
    if (axis->log && values->least <= 0)
        plot_sheet_note(sheet, "Values of 0 or less are not drawn, because the axis '%s' is logarithmic.", axis->title);
    double least = axis->log ? values->least_positive : values->least;
    if (axis->wish.range_key && (least < axis->low - slack || values->most > axis->high + slack)) {
        plot_sheet_number(sheet, "clipped", 1);
        plot_sheet_note(sheet, "Some values or intervals are outside the range of the axis '%s'.", axis->title);
    }
}

/* The highest or lowest value that the axis shows.  The top of a logarithmic range that the user has chosen counts too. */
static double data_end(const PlotAxis *axis, bool high)
{
    if (high && axis->log && axis->wish.range_key)
        return axis->high;

    double least = axis->log && !axis->zero ? axis->data.least_positive : axis->data.least;
    return fmax(fmin(high ? axis->data.most : least, axis->high), axis->low);
}

void axis_round_ends(PlotAxis *axis)
{
    if (axis->wish.range_key || isnan(axis->data.most))
        return;

    double least = data_end(axis, false);
    double most = data_end(axis, true);
    if (axis->log) {
        axis->low = axis->zero ? axis->low : fmin(axis->low, axis_round_down(least));
        axis->high = fmax(axis->high, 1 / axis_round_down(1 / most));
        return;
    }

    double step = fmax(axis_step(axis->high - axis->low), axis->scale.whole ? 1 : 0);
    axis->low = fmin(axis->low, step * floor(least / step + EDGE_TOLERANCE));
    axis->high = fmax(axis->high, step * ceil(most / step - EDGE_TOLERANCE));
}

void axis_fit(PlotAxis *axis, const Extent *values, bool prefers_log, PlotSheet *sheet, Samples *samples)
{
    double low = 0, high = 100;
    bool is_share = axis->is_share && !(values->least < 0) && !(values->most > FULL_SHARE);
    if (!is_share) {
        low = fmin(values->least, 0);
        high = fmax(values->most, 0);
        double step = fmax(axis_step(high > low ? high - low : 1), axis->scale.whole ? 1 : 0);
        if (high - low > MOST_STEPS * step)
            step = axis_round_down(2.5 * step); /* the next of 1, 2 and 5 */
        low = floor(low / step) * step;
        high = fmax(ceil(high / step - 1e-9) * step, low + step);
    }

    bool log = !is_share && prefers_log && values->least > 0 && !axis->wish.range_key;
    axis_span(axis, low, high, log, values, sheet, samples);
}

static void fit_key_from_zero(PlotAxis *axis, const Extent *values, PlotSheet *sheet, Samples *samples)
{
    double room = fmax(cbrt(values->most / values->least_positive), 2); /* a quarter of the axis */
    axis_span(axis, values->least_positive / room, values->most, true, values, NULL, samples);
    plot_sheet_number(sheet, "xzero", axis->low);
    plot_sheet_explain(sheet, "The x axis is logarithmic, with 0 at its left end.");
}

void axis_fit_key(PlotAxis *axis, const Extent *values, PlotSheet *sheet, Samples *samples)
{
    const double margin = 0.02; /* keeps the first marks away from the numbers of the y axis */
    bool log = axis->wish.scale == AXIS_LOG || (axis->wish.scale == AXIS_AUTO && axis->key->logarithmic);
    if (log && axis->wish.scale == AXIS_AUTO && values->least == 0)
        log = axis->zero = values->most > 0 && !axis->wish.range_key;
    if (axis->zero) {
        fit_key_from_zero(axis, values, sheet, samples);
        return;
    }

    double first = log ? values->least_positive : values->least;
    double last = values->most;

    if (last > first) {
        first = log ? first / pow(last / first, margin) : first - margin * (last - first);
    } else {
        first = log ? first / 2 : first - 1;
        last = log ? last * 2 : last + 1;
    }
    axis_span(axis, first, last, log, values, sheet, samples);

    /* Values that are too many or too close for a tick each leave the axis to round numbers. */
    g_autoptr(GArray) ticks = g_array_new(FALSE, FALSE, sizeof(AxisTick));
    if (!axis->log && !key_ticks(ticks, axis, NARROW_AXIS, true))
        axis_round_ends(axis);
}

double axis_share(const PlotAxis *axis, double value)
{
    if (!axis->log)
        return (value - axis->low) / (axis->high - axis->low);
    if (value > 0)
        return log(value / axis->low) / log(axis->high / axis->low);
    return axis->zero ? 0 : -1;
}

int axis_side(const PlotAxis *axis, double value)
{
    double share = axis_share(axis, value);
    return (share > 1 + EDGE_TOLERANCE) - (share < -EDGE_TOLERANCE);
}

/* ---- ticks ---- */

static AxisTick *tick_at(const GArray *ticks, guint i)
{
    return &g_array_index(ticks, AxisTick, i);
}

static AxisTick tick_of(const PlotAxis *axis, double at)
{
    AxisTick tick = { .at = axis->zero ? fmax(at, axis->low) : at };
    char digits[G_ASCII_DTOSTR_BUF_SIZE];
    g_ascii_formatd(digits, sizeof digits, "%.10g", fabs(at));
    g_snprintf(tick.text, sizeof tick.text, "%s%s", at < 0 ? "−" : "", digits);
    return tick;
}

static void add_tick(GArray *ticks, const PlotAxis *axis, double at)
{
    AxisTick tick = tick_of(axis, at);
    if (isfinite(at) && axis_side(axis, at) == 0)
        g_array_append_val(ticks, tick);
}

static bool are_apart(const AxisTick *a, const AxisTick *b, const PlotAxis *axis, double length, bool horizontal)
{
    double needed = horizontal ? (frame_width(a->text) + frame_width(b->text)) / 2 + GAP : FRAME_LINE + GAP / 2;
    return fabs(axis_share(axis, b->at) - axis_share(axis, a->at)) * length >= needed;
}

/* The number with the fewest digits between an end of the data and that of the axis.  A swept value stays exact. */
static double end_number(const PlotAxis *axis, bool high)
{
    double end = data_end(axis, high);
    if (axis->key && !axis->wish.range_key)
        return end;

    int first = (int)ceil(log10(fmax(fabs(axis->low), fabs(axis->high))));
    for (int i = 0; i < 2 * DBL_DIG; i++) {
        int power = first - i / 2;
        double step = pow(10, power) / (1 + i % 2);
        double number = step * (high ? ceil(end / step - 1e-9) : floor(end / step + 1e-9));
        if (axis_side(axis, number) == 0)
            return number;
    }
    return end;
}

/* Adds a tick at or beyond an end of the data if there is none.  It replaces the ticks that it would touch. */
static void add_end_tick(GArray *ticks, const PlotAxis *axis, bool high, double length, bool horizontal)
{
    double outermost = tick_at(ticks, high ? ticks->len - 1 : 0)->at;
    double beyond = axis_share(axis, data_end(axis, high)) - axis_share(axis, outermost);
    if ((high ? beyond : -beyond) <= EDGE_TOLERANCE)
        return;

    AxisTick end = tick_of(axis, end_number(axis, high));
    while (ticks->len > 1 && !are_apart(tick_at(ticks, high ? ticks->len - 1 : 0), &end, axis, length, horizontal))
        g_array_remove_index(ticks, high ? ticks->len - 1 : 0);
    g_array_insert_val(ticks, high ? ticks->len : 0, end);
}

static void add_end_ticks(GArray *ticks, const PlotAxis *axis, double length, bool horizontal)
{
    if (!ticks->len || isnan(axis->data.most))
        return;

    add_end_tick(ticks, axis, true, length, horizontal);
    add_end_tick(ticks, axis, false, length, horizontal);
}

/* Adds the unit if it is needed.  Returns true if no texts touch; otherwise removes all ticks. */
static bool ticks_accept(GArray *ticks, const PlotAxis *axis, double length, bool horizontal)
{
    if (ticks->len && axis->unit_at_tick) {
        AxisTick *last = tick_at(ticks, ticks->len - 1);
        g_strlcat(last->text, " ", sizeof last->text);
        g_strlcat(last->text, axis->scale.unit, sizeof last->text);
    }

    bool fits = ticks->len > 0;
    for (guint i = 1; i < ticks->len && fits; i++)
        fits = are_apart(tick_at(ticks, i - 1), tick_at(ticks, i), axis, length, horizontal);
    if (!fits)
        g_array_set_size(ticks, 0);
    return fits;
}

/* Tries ticks at the values of the swept key.  Returns false if this does not apply or they do not fit. */
static bool key_ticks(GArray *ticks, const PlotAxis *axis, double length, bool horizontal)
{
    const SweepKey *key = axis->key;
    if (!key || axis->wish.range_key)
        return false;

    guint stride = (key->count - 1) / MOST_KEY_TICKS + 1, longest = axis->log && key->logarithmic ? key->count / 2 : 1;
    for (; stride <= longest; stride++) {
        for (guint i = 0; i < key->count; i += stride)
            add_tick(ticks, axis, key->values[i].at * axis->scale.factor);
        add_end_ticks(ticks, axis, length, horizontal);
        if (ticks_accept(ticks, axis, length, horizontal))
            return true;
    }
    return false;
}

/* Writes the ticks from 1000 on as 1k, 10k, 1M and so on. */
static void abbreviate(GArray *ticks)
{
    static const char prefixes[] = "kMGT";
    FOR_ITEMS (AxisTick, tick, ticks) {
        double value = tick->at;
        for (const char *prefix = prefixes; *prefix && value >= 999.5 && fmod(round(value), 1000) == 0; prefix++) {
            value /= 1000;
            g_snprintf(tick->text, sizeof tick->text, "%.0f%c", value, *prefix);
        }
    }
}

/* Gives the decades between the labelled ticks a grid line, so that the axis still looks logarithmic. */
static void add_unlabelled_decades(GArray *ticks, const PlotAxis *axis, double length)
{
    const double min_spacing = 2; /* mm */
    if (length / log10(axis->high / axis->low) < min_spacing)
        return;

    guint i = 0;
    for (int power = (int)ceil(log10(axis->low) + (axis->zero ? 1e-9 : -1e-9)); power <= log10(axis->high) + 1e-9;
         power++) {
        AxisTick decade = { .at = pow(10, power) };
        while (i < ticks->len && tick_at(ticks, i)->at < decade.at)
            i++;
        if (i == ticks->len || tick_at(ticks, i)->at > decade.at)
            g_array_insert_val(ticks, i, decade);
    }
}

/* Returns the lowest power of ten to label.  On a long or low axis, the first ones would touch the label of 0. */
static int first_decade(const PlotAxis *axis, double length, bool horizontal)
{
    int power = (int)floor(log10(axis->low));
    if (!axis->zero)
        return power;

    while (++power + 1 <= log10(axis->high)) {
        AxisTick tried = tick_of(axis, pow(10, power));
        if (are_apart(&(AxisTick){ axis->low, "0" }, &tried, axis, length, horizontal))
            break;
    }
    return power;
}

/* Adds a tick at every `stride` decades from `first` on; with stride 0, at 1, 2 and 5 in each decade. */
static void add_decades(GArray *ticks, const PlotAxis *axis, int first, int stride)
{
    if (axis->zero)
        g_array_append_vals(ticks, &(AxisTick){ axis->low, "0" }, 1);

    int last = (int)ceil(log10(axis->high));
    for (int power = first; power <= last; power += MAX(stride, 1)) {
        add_tick(ticks, axis, pow(10, power));
        if (!stride) {
            add_tick(ticks, axis, 2 * pow(10, power));
            add_tick(ticks, axis, 5 * pow(10, power));
        }
    }
}

/* Tries ticks at 1, 2 and 5 in each decade (for up to two decades), then at each decade, each second, and so on.  Large
 * numbers are abbreviated before a decade loses its label. */
static bool log_ticks(GArray *ticks, const PlotAxis *axis, double length, bool horizontal)
{
    if (!axis->log || axis->high < 5 * axis->low)
        return false;

    int decades = (int)(ceil(log10(axis->high)) - floor(log10(axis->low)));
    for (int stride = axis->high <= 101 * axis->low && !axis->zero ? 0 : 1; stride <= decades; stride++)
        for (int brief = 0; brief <= (stride && horizontal && !axis->zero); brief++) {
            add_decades(ticks, axis, first_decade(axis, length, horizontal), stride);
            add_end_ticks(ticks, axis, length, horizontal);
            if (brief)
                abbreviate(ticks);
            if (!ticks_accept(ticks, axis, length, horizontal))
                continue;

            add_unlabelled_decades(ticks, axis, length);
            return true;
        }
    return false;
}

static bool step_ticks(GArray *ticks, const PlotAxis *axis, double length, bool horizontal)
{
    long steps = axis->step > 0 ? lround((axis->high - axis->low) / axis->step) : 0;
    for (long stride = 1; stride <= steps; stride++) {
        for (long k = 0; k <= steps && steps % stride == 0; k += stride)
            add_tick(ticks, axis, axis->low + (double)k * axis->step);
        if (ticks_accept(ticks, axis, length, horizontal))
            return true;
    }
    return false;
}

static bool encloses_data(const PlotAxis *axis, double first, double last)
{
    if (isnan(axis->data.most))
        return true;
    return axis_share(axis, first) <= axis_share(axis, data_end(axis, false)) + EDGE_TOLERANCE &&
           axis_share(axis, last) >= axis_share(axis, data_end(axis, true)) - EDGE_TOLERANCE;
}

static bool suits_unit(const PlotAxis *axis, double step)
{
    return !axis->scale.whole || axis->high - axis->low < 1 || (step > 0.5 && fabs(step - round(step)) < 1e-9);
}

/* Tries ticks at the multiples of a step.  The steps are the `factors`, from 1 to below 10, times a power of ten. */
static bool multiple_ticks(GArray *ticks, const PlotAxis *axis, const double *factors, double length, bool horizontal)
{
    double range = axis->high - axis->low;
    for (int shift = -1; shift <= 0; shift++) {
        for (const double *factor = factors; *factor; factor++) {
            double step = *factor * pow(10, floor(log10(range)) + shift);
            if (range / step > MOST_TICKS + 0.5 || !suits_unit(axis, step))
                continue;

            double first = ceil(axis->low / step - 1e-6);
            for (int k = 0; k <= MOST_TICKS + 1; k++)
                add_tick(ticks, axis, (first + k) * step);

            bool is_scale =
                ticks->len > 2 && encloses_data(axis, tick_at(ticks, 0)->at, tick_at(ticks, ticks->len - 1)->at);
            if (is_scale && ticks_accept(ticks, axis, length, horizontal))
                return true;
            g_array_set_size(ticks, 0);
        }
    }
    return false;
}

static bool has_few_digits(double value, int digits)
{
    double scaled = value / pow(10, floor(log10(value)) + 1 - digits);
    return fabs(scaled - round(scaled)) < 1e-6;
}

/* Tries ticks that divide the span from `first` to `last` into equal parts of a short number. */
static bool dividing_ticks(GArray *ticks, const PlotAxis *axis, double first, double last, double length,
                           bool horizontal)
{
    enum { MOST_PARTS = 4 };
    for (int parts = MOST_PARTS; parts > 1 && last > first; parts--) {
        double step = (last - first) / parts;
        if (!has_few_digits(step, parts == 2 ? 3 : 2) || !suits_unit(axis, step))
            continue;

        for (int k = 0; k <= parts; k++)
            add_tick(ticks, axis, fabs(first + k * step) < EDGE_TOLERANCE * step ? 0 : first + k * step);
        if (ticks_accept(ticks, axis, length, horizontal))
            return true;
    }
    return false;
}

/* Tries three or more ticks at equal distances, the roundest numbers first. */
static bool even_ticks(GArray *ticks, const PlotAxis *axis, double length, bool horizontal)
{
    static const double usual[] = { 1, 2, 5, 0 };
    static const double others[] = { 1.5, 2.5, 3, 4, 6, 8, 0 };
    return multiple_ticks(ticks, axis, usual, length, horizontal) ||
           multiple_ticks(ticks, axis, others, length, horizontal) ||
           dividing_ticks(ticks, axis, end_number(axis, false), end_number(axis, true), length, horizontal);
}

GArray *axis_ticks(const PlotAxis *axis, double length, bool horizontal)
{
    GArray *ticks = g_array_new(FALSE, FALSE, sizeof(AxisTick));
    if (key_ticks(ticks, axis, length, horizontal) || log_ticks(ticks, axis, length, horizontal) ||
        step_ticks(ticks, axis, length, horizontal) || even_ticks(ticks, axis, length, horizontal))
        return ticks;

    add_tick(ticks, axis, end_number(axis, false));
    add_tick(ticks, axis, end_number(axis, true));
    if (!ticks_accept(ticks, axis, length, horizontal))
        add_tick(ticks, axis, end_number(axis, true));
    return ticks;
}

double axis_widest_tick(const PlotAxis *axis, double length, bool horizontal)
{
    g_autoptr(GArray) ticks = axis_ticks(axis, length, horizontal);
    double widest = 0;
    for (guint i = 0; i < ticks->len; i++)
        widest = fmax(widest, frame_width(tick_at(ticks, i)->text));
    return widest;
}

double axis_numbers_width(const PlotAxis *axis, double least_height)
{
    double widest = axis_widest_tick(axis, least_height, false);
    for (int height = FRAME_LONG_AXIS; height > least_height; height = height * 9 / 10)
        widest = fmax(widest, axis_widest_tick(axis, height, false));
    return widest;
}
