/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The lines across a figure: the deadline, goals, limits, and those that the scenario names. */
#include <string.h>

#include "figure/view/view.h"
#include "report/goal/condition.h"
#include "report/goal/time_goal.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"

#define GROWTH 1.5 /* an axis grows by at most this factor to show a line that nobody has asked for */

enum { MOST_GOALS = 2 }; /* more expectations on a metric are checks of its values, not goals */

typedef struct {
    GArray *guides;
    Samples *samples;
    const PlotAsk *ask;
    const PlotAxis *axis;
    bool vertical;
} GuideBuilder;

GArray *marks_new(void)
{
    return g_array_new(FALSE, FALSE, sizeof(FrameGuide));
}

static GArray *written_marks(const PlotAsk *ask, bool *automatic)
{
    GArray *marks = look_marks(ask->marks ? ask->marks : "auto", automatic, NULL);
    return marks ? marks : g_array_new(FALSE, FALSE, sizeof(LookMark));
}

bool marks_are_automatic(const PlotAsk *ask)
{
    bool automatic;
    g_array_unref(written_marks(ask, &automatic));
    return automatic;
}

static const char *text_of(const char *name, const char *value)
{
    g_autofree char *words = g_strconcat(" ", name, " ", NULL);
    g_autofree char *wanted = g_strconcat(" ", value, " ", NULL);
    if (strstr(words, wanted)) /* as in "99 % on time" */
        return g_intern_string(name);

    return intern_taken(g_strconcat(name, *name ? ": " : "", value, NULL));
}

/* Moves the line of a share to its misses, and names both. */
static void convert_to_misses(FrameGuide *guide)
{
    guide->at = 100 - guide->at;

    g_autofree char *missed = digits_number(guide->at);
    guide->text = intern_taken(g_strdup_printf("%s (%s\u00a0%%\u00a0missed)", guide->text, missed));
}

/* Adds a line, unless there is one with its text or at its place. */
static void add(const GuideBuilder *marking, FrameGuide guide)
{
    guide.vertical = marking->vertical;
    bool is_of_misses = guide.written && marking->axis->wish.is_complement;
    if (marking->axis->missed && !is_of_misses)
        convert_to_misses(&guide);

    FOR_ITEMS (const FrameGuide, other, marking->guides) {
        bool same_place = other->vertical == guide.vertical && fabs(other->at - guide.at) <= 1e-9 * fabs(guide.at);
        if (other->text == guide.text || (guide.written && other->written == guide.written) || same_place)
            return;
    }

    if (isfinite(guide.at))
        g_array_append_val(marking->guides, guide);
}

static void add_deadline(const GuideBuilder *marking)
{
    const char *deadline = plot_shared(marking->samples, marking->ask, "scenario", "deadline");
    SimTime time;
    if (deadline && parse_duration(deadline, &time, NULL))
        add(marking, (FrameGuide){ .at = axis_value(marking->axis, (double)time, UNIT_TIME),
                                   .word = "deadline",
                                   .text = text_of("deadline", deadline),
                                   .about = "Later copies are misses for the delivery ratio." });
}

/* True if misses decide a goal on a percentile, so that some time lies on the wrong side of its line. */
static bool time_contradicts_verdict(const Expect *goal, const Samples *samples)
{
    FOR_ROWS (row, samples) {
        GoalCondition condition = expectation_in_row(goal, samples, row);
        if (condition.is_of_share && condition_needs_share(goal, &condition))
            return true;
    }
    return false;
}

/* Reads an [expect] that judges the metric against a bound, for all variants and sweep points. */
static bool read_goal(const GuideBuilder *marking, const Section *section, const char *metric, FrameGuide *guide)
{
    static const struct {
        const char *name, *words;
        ExpectOp op;
    } bounds[] = { { "ge", "at least ", EXPECT_GE },
                   { "gt", "above ", EXPECT_GT },
                   { "le", "at most ", EXPECT_LE },
                   { "lt", "below ", EXPECT_LT } };
    const char *of = written_value(section, "metric");
    const char *op = written_value(section, "op");
    const char *text = written_value(section, "value");

    double value;
    Unit unit;
    if (!of || !text || !look_value(text, &value, &unit) || written_value(section, "of") ||
        written_value(section, "where") || written_value(section, "against"))
        return false;

    const PlotAxis *axis = marking->axis;
    bool plain = unit == UNIT_NONE || unit == UNIT_SHARE;
    for (size_t i = 0; i < G_N_ELEMENTS(bounds); i++) {
        Expect goal = { .metric = (char *)of, .op = bounds[i].op };
        if (g_strcmp0(written_value(section, "period"), "whole-stream") == 0)
            goal.period = PERIOD_WHOLE_STREAM;
        if (g_strcmp0(op, bounds[i].name) != 0 || g_strcmp0(goal_judged_metric(&goal, marking->samples), metric) != 0)
            continue;

        goal.value = unit == UNIT_TIME ? value / SIM_MS : value;
        if (goal_limits_percentile(&goal) && time_contradicts_verdict(&goal, marking->samples))
            return false;

        g_autofree char *number = unit == UNIT_NONE ? measure_value(metric, value) : g_strdup(text);
        g_autofree char *bound = g_strconcat(bounds[i].words, number, NULL);
        *guide = (FrameGuide){ .at = plain ? value * axis->scale.factor : axis_value(axis, value, unit),
                               .word = "goal",
                               .text = text_of("goal", bound) };
        return value != 0 && !(axis->is_share && value == 1); /* these are the ends of the axis */
    }
    return false;
}

static void add_goals(const GuideBuilder *marking, const char *metric)
{
    g_autoptr(GPtrArray) sections = settings_sections(settings_file(marking->samples), "expect");
    g_autoptr(GArray) goals = marks_new();
    FOR_SECTIONS (section, sections) {
        FrameGuide guide;
        if (section->name && read_goal(marking, section, metric, &guide))
            g_array_append_val(goals, guide);
    }

    for (guint i = 0; i < goals->len && goals->len <= MOST_GOALS; i++)
        add(marking, g_array_index(goals, FrameGuide, i));
}

static void add_value(const GuideBuilder *marking, const PlotLine *line, bool asked)
{
    g_autofree char *value = measure_value(line->metric, line->value);
    const char *text = marking->axis->key ? line->name : text_of(line->name, value);
    add(marking, (FrameGuide){ .at = line->value * marking->axis->scale.factor,
                               .floor = line->floor,
                               .asked = asked,
                               .word = line->name,
                               .text = text });
}

static void add_automatic(const GuideBuilder *marking, const char *metric)
{
    g_autofree char *base = measure_base(metric);
    const Quantity *quantity = quantity_of_metric(base);
    if (metric_is_delivery_latency(measure_find(metric)))
        add_deadline(marking);
    if (quantity && quantity->limit > 0)
        add_value(marking, &(PlotLine){ metric, quantity->limit, "limit", false }, false);

    /* A distribution has the unit of a metric, but its values are not those that a goal is about. */
    if (marking->ask->make != plot_distribution && marking->ask->make != plot_box && marking->ask->make != plot_rank)
        add_goals(marking, metric);
}

void marks_add(GArray *guides, Samples *samples, const PlotAsk *ask, const char *list, const PlotAxis *axis,
               bool vertical, Extent *values)
{
    GuideBuilder marking = { guides, samples, ask, axis, vertical };
    bool automatic;
    g_autoptr(GArray) marks = written_marks(ask, &automatic);
    g_auto(GStrv) names = parse_list(list);

    FOR_ITEMS (const LookMark, mark, marks) {
        if (vertical || !mark->on_x)
            add(&marking, (FrameGuide){ .at = axis_value(axis, mark->value, mark->unit),
                                        .floor = mark->floor,
                                        .asked = true,
                                        .word = *mark->name ? mark->name : mark->written,
                                        .text = text_of(mark->name, mark->written),
                                        .written = text_of(mark->name, mark->written) });
    }

    for (char **metric = names; *metric; metric++) {
        if (automatic)
            add_automatic(&marking, *metric);
        for (const PlotLine *line = ask->lines; line && line->metric; line++)
            if (strcmp(line->metric, *metric) == 0)
                add_value(&marking, line, true);
    }

    if (values)
        marks_extend(guides, axis, vertical, values);
}

void marks_extend(const GArray *guides, const PlotAxis *axis, bool vertical, Extent *values)
{
    if (axis->wish.range_key)
        return;

    const Extent data = *values;
    FOR_ITEMS (const FrameGuide, guide, guides) {
        bool near_all = axis->is_share && !axis->missed && data.most <= 100;
        bool above = guide->at <= GROWTH * data.most || (near_all && data.most > 40);
        bool below = near_all ? 100 - guide->at <= GROWTH * fmax(100 - data.least, 5) : guide->at >= data.least / 10;
        if (guide->vertical == vertical && (guide->asked || (above && below)))
            extent_add(values, guide->at);
    }
}

void marks_warn_unused(const GArray *guides, const PlotAsk *ask, PlotSheet *sheet)
{
    bool automatic;
    g_autoptr(GArray) marks = written_marks(ask, &automatic);
    FOR_ITEMS (const LookMark, mark, marks) {
        bool used = false;
        FOR_ITEMS (const FrameGuide, guide, guides)
            used |= guide->written == text_of(mark->name, mark->written);

        if (!used)
            plot_sheet_advise(sheet,
                              "marks: '%s' is not drawn, because its unit suits no axis or another line has its "
                              "place",
                              text_of(mark->name, mark->written));
    }
}

void marks_finish(GArray *guides, const PlotAsk *ask, const PlotAxis *x, const PlotAxis *y, PlotSheet *sheet)
{
    if (!ask->stacked)
        marks_warn_unused(guides, ask, sheet);

    for (guint i = 0; i < guides->len;) {
        const FrameGuide *guide = &g_array_index(guides, FrameGuide, i);
        double share = axis_share(guide->vertical ? x : y, guide->at);
        bool inside = share >= -1e-9 && share <= 1 + 1e-9;
        const char *style = guide->floor ? " (grey line)" : " (dashed line)";
        if (inside || guide->asked || guide->about)
            plot_sheet_explain(sheet, "%c%s%s.", g_ascii_toupper(*guide->text), guide->text + 1,
                               inside ? style : " (outside the axis)");
        if (guide->about)
            plot_sheet_explain(sheet, "%s", guide->about);

        if (inside)
            i++;
        else
            g_array_remove_index(guides, i);
    }
}
