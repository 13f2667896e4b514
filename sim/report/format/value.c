/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/value.h"

#include <math.h>

#include "report/format/layout.h"

#define NOISE 1e-6      /* floating-point error of a mean, in units of its last printed digit */
#define EQUAL_RUNS 1e-9 /* relative width of an interval that comes from such errors alone */

/* Beyond these limits, an exponent is shorter. */
#define PLAIN_MIN 1e-5
#define PLAIN_MAX 1e12

enum {
    SIGNIFICANT_DIGITS = 3,
    MAX_EXTRA_PLACES = 6, /* added to tell a number from 0 */
};

typedef enum { ROUND_DOWN, ROUND_NEAREST, ROUND_UP } Direction;

/* ---- decimal places; all values are in the unit of their column ---- */

static bool is_percentage(Scale scale)
{
    return g_str_equal(scale.unit, "%");
}

static double rounded(double value, int places, Direction direction)
{
    double factor = pow(10, places);
    double digits = value * factor;
    if (!isfinite(digits))
        return value;

    if (direction == ROUND_DOWN)
        return floor(digits + NOISE) / factor;
    if (direction == ROUND_UP)
        return ceil(digits - NOISE) / factor;
    return round(digits + copysign(NOISE, digits)) / factor;
}

/* Adds places until a value no longer looks like 0, unless it is too small for that. */
static int places_to_show(double value, int places, Direction direction)
{
    for (int more = places; more <= places + MAX_EXTRA_PLACES; more++)
        if (rounded(fabs(value), more, direction) > 0)
            return more;
    return places;
}

/* True if rounding to so many places would let a percentage reach a common target that it misses. */
static bool crosses_target(double percent, int places)
{
    static const double targets[] = { 50, 90, 95, 99, 99.9, 100 };
    for (size_t i = 0; i < G_N_ELEMENTS(targets); i++) {
        double shortfall = (targets[i] - percent) * pow(10, places);
        if (shortfall > NOISE && shortfall <= 0.5 + NOISE)
            return true;
    }
    return false;
}

static int usual_percent_places(double percent)
{
    return rounded(percent, 1, ROUND_UP) == 100 && rounded(percent, 1, ROUND_DOWN) < 100 ? 2 : 1;
}

static int places_of(double value, Scale scale)
{
    const double carry = 0.9995; /* from here on, three digits round up to the next power of ten */
    if (!isfinite(value))
        return 0;

    if (is_percentage(scale)) {
        int places = places_to_show(value, usual_percent_places(value), ROUND_NEAREST);
        return crosses_target(value, places) ? places + 1 : places;
    }

    if (value == 0 || (scale.whole && value == round(value) && fabs(value) < PLAIN_MAX))
        return 0;

    int places = SIGNIFICANT_DIGITS - 1 - (int)floor(log10(fabs(value) / carry));
    return fabs(value) < PLAIN_MAX ? MAX(places, scale.whole ? 1 : 0) : places;
}

static Direction direction_of(double value, Scale scale)
{
    return is_percentage(scale) && crosses_target(value, places_of(value, scale)) ? ROUND_DOWN : ROUND_NEAREST;
}

/* ---- texts ---- */

/* `plus` precedes a positive number. */
static char *number_text(double value, int places, Direction direction, const char *plus)
{
    if (isnan(value))
        return g_strdup("–");

    double size = fabs(rounded(value, places, direction));
    bool has_exponent = size != 0 && (size < PLAIN_MIN || size >= PLAIN_MAX);
    g_autofree char *digits = has_exponent ? digits_format("%.2e", size) : digits_fixed(size, MAX(places, 0));
    g_autofree char *grouped = digits_grouped(digits);

    const char *sign = value < 0 ? "−" : plus;
    return g_strconcat(size == 0 ? "" : sign, grouped, NULL);
}

char *value_text(double value, Scale scale)
{
    value *= scale.factor;
    return number_text(value, places_of(value, scale), direction_of(value, scale), "");
}

double value_as_printed(double value, Scale scale)
{
    value *= scale.factor;
    return rounded(value, places_of(value, scale), direction_of(value, scale)) / scale.factor;
}

char *value_brief(double value, Scale scale)
{
    double shown = value_as_printed(value, scale) * scale.factor;
    int places = places_of(value * scale.factor, scale);
    while (places > 0 && rounded(shown, places - 1, ROUND_DOWN) == rounded(shown, places - 1, ROUND_UP))
        places--;
    return number_text(shown, places, ROUND_NEAREST, "");
}

char *value_with_unit(const char *number, Scale scale)
{
    return g_strconcat(number, *scale.unit ? NO_BREAK : "", scale.unit, NULL);
}

static char *end_text(double end, const Estimate *mean, Scale scale, Direction direction)
{
    scale.whole = false;
    int places = places_of(mean->value != 0 ? mean->value : mean->high, scale);
    if (is_percentage(scale))
        places = places_to_show(mean->value, usual_percent_places(end), ROUND_NEAREST);

    double shown = rounded(end, places, direction);
    bool is_limit = shown == 0 || (is_percentage(scale) && shown == 100);
    return number_text(shown, is_limit ? 0 : places, ROUND_NEAREST, "");
}

static bool has_interval(const Estimate *estimate)
{
    return estimate->count > 1 && isfinite(estimate->high - estimate->low);
}

/* `noise` is in the unit of `scale`, like the ends.  A pooled percentile can have equal ends although its runs differ. */
static bool has_equal_runs(const Estimate *estimate, Scale scale, double noise)
{
    bool runs_differ = (estimate->most - estimate->least) * scale.factor > noise;
    return estimate->high - estimate->low <= noise && !runs_differ;
}

static char *interval_text(const Estimate *mean, Scale scale)
{
    if (mean->exact)
        return g_strdup(INTERVAL_EXACT);
    if (!has_interval(mean))
        return NULL;
    if (has_equal_runs(mean, scale, EQUAL_RUNS * fabs(mean->value)))
        return g_strdup(INTERVAL_EQUAL_RUNS);

    /* Student's interval can reach below 0, although no time or count does. */
    bool is_signed = mean->least < 0 || mean->value < 0;
    g_autofree char *low = end_text(is_signed ? mean->low : fmax(mean->low, 0), mean, scale, ROUND_DOWN);
    g_autofree char *high = end_text(mean->high, mean, scale, ROUND_UP);
    return g_strconcat(low, " to ", high, NULL);
}

CellText value_cell(const Estimate *estimate, Scale scale, const char *mark)
{
    Estimate mean = digits_scaled(*estimate, scale.factor);
    if (!mean.cut)
        return (CellText){ value_text(estimate->value, scale), mark, interval_text(&mean, scale), false };

    g_autofree char *bound = number_text(mean.value, places_of(mean.value, scale), ROUND_DOWN, "");
    return (CellText){ .value = g_strconcat(">", bound, NULL), .mark = mark };
}

CellText value_missing(const char *reason)
{
    return (CellText){ .value = g_strdup(reason), .mark = "", .is_empty = true };
}

CellText value_difference(const Estimate *difference, double value, double base, Scale scale)
{
    Estimate change = digits_scaled(*difference, scale.factor);
    double noise = EQUAL_RUNS * fmax(fabs(value), fabs(base)) * scale.factor;
    int places = MAX(places_of(value * scale.factor, scale), places_of(base * scale.factor, scale));

    if (!has_interval(&change) || has_equal_runs(&change, scale, noise)) {
        places = fabs(change.value) <= noise ? 0 : places_to_show(change.value, places, ROUND_NEAREST);
        return (CellText){ .value = number_text(change.value, places, ROUND_NEAREST, "+"),
                           .mark = "",
                           .interval = has_interval(&change) ? g_strdup(INTERVAL_EQUAL_RUNS) : NULL };
    }

    double distance_from_zero = fmax(change.low, -change.high);
    if (distance_from_zero > 0)
        places = places_to_show(distance_from_zero, places, ROUND_DOWN);

    g_autofree char *low = number_text(change.low, places, ROUND_DOWN, "+");
    g_autofree char *high = number_text(change.high, places, ROUND_UP, "+");
    return (CellText){ .value = number_text(change.value, places, ROUND_NEAREST, "+"),
                       .mark = "",
                       .interval = g_strconcat(low, " to ", high, NULL) };
}

void cell_text_clear(CellText *cell)
{
    g_clear_pointer(&cell->value, g_free);
    g_clear_pointer(&cell->interval, g_free);
}

char *value_joined_interval(const char *interval, bool is_below)
{
    GString *text = g_string_new(g_str_equal(interval, INTERVAL_EQUAL_RUNS) ? "in all runs" : interval);
    if (!is_below)
        g_string_append_c(g_string_prepend_c(text, '('), ')');
    else if (!strstr(interval, "−")) /* a dash would look like a further sign */
        g_string_replace(text, " to ", "–", 1);
    return g_string_free(text, FALSE);
}

void table_add_value(Table *table, const CellText *cell, bool has_interval_column)
{
    table_add_marked(table, cell->value, cell->mark);
    if (has_interval_column)
        table_add(table, cell->interval ? cell->interval : "");
}
