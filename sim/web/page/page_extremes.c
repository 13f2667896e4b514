/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences on the depth and the length of the damage in a figure over time.  The tables have only means. */
#include <math.h>

#include "core/duration.h"
#include "web/page/page_private.h"

enum {
    MAX_VALUES = 8, /* more make a sentence hard to read */
    MAX_WIDTHS = 3, /* likewise, if each comes with a time */
};

static void write_width(Passage *passage, double width)
{
    if (isinf(width)) {
        passage_text(passage, " (at least half as many until the end)");
    } else if (width > 0) {
        double digit = pow(10, floor(log10(width)) - 1); /* the steps allow no more than two */
        g_autofree char *time = duration_text(digit * round(width / digit));
        passage_text(passage, " (at least half as many for about %s)", time);
    }
}

void page_state_extremes(Passage *passage, const ReportFigure *figure)
{
    const GArray *extremes = figure->sheet->extremes;
    if (figure->entry->rank == PLOT_FURTHER || !extremes->len || extremes->len > MAX_VALUES)
        return;

    bool follows_failure = false;
    for (guint i = 0; i < extremes->len; i++)
        follows_failure |= g_array_index(extremes, PlotExtreme, i).follows_failure;

    bool are_peaks = figure->entry->make == plot_interruption;
    passage_next_sentence(passage);
    if (are_peaks)
        passage_text(passage, "At its peak, the share of affected receivers is ");
    else
        passage_text(passage, "At its lowest%s, the delivery ratio is ", follows_failure ? " from the failure on" : "");

    bool has_mixed = false;
    for (guint i = 0; i < extremes->len; i++) {
        const PlotExtreme *extreme = &g_array_index(extremes, PlotExtreme, i);
        has_mixed |= extreme->is_mixed;
        if (i > 0)
            passage_text(passage, i + 1 < extremes->len ? ", " : " and ");

        g_autofree char *share = value_text(extreme->share, measure_scale("delivery_ratio", 1));
        passage_text(passage, "%s\u00a0%%", share);
        if (*extreme->name) {
            passage_text(passage, " for ");
            passage_emphasis(passage, extreme->name);
        }
        if (extremes->len <= MAX_WIDTHS)
            write_width(passage, extreme->width);
    }
    passage_text(passage, ".");
    if (has_mixed)
        passage_text(passage, " This includes the step in which the failure begins, whose publications can also miss "
                              "receivers that fail while a copy is in flight.");
    passage_next_paragraph(passage);
}
