/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The time of a failure, for the tables on it. */
#include "report/setup/setup_private.h"
#include "report/stored/row_facts.h"

/* When the first and the last publication during the failure were due, in all rows. */
typedef struct {
    Range first, last;
    bool reaches_end; /* of the stream */
    bool is_common;   /* all rows have the same period, with several publications */
    bool are_several; /* the failures of a run have different periods */
} FailurePeriod;

static FailurePeriod period_of(const Samples *samples)
{
    FailurePeriod period = { .first = RANGE_EMPTY, .last = RANGE_EMPTY, .reaches_end = true };
    FOR_ROWS (row, samples) {
        const RowFacts *facts = row_facts(samples, row.variant, row.point);
        if (facts->periods_differ)
            return (FailurePeriod){ .are_several = true };

        range_add(&period.first, facts->during.first);
        range_add(&period.last, facts->during.last);
        period.reaches_end &= !(facts->during.last < facts->stream.last);
    }

    period.is_common = period.first.min == period.first.max && period.last.min == period.last.max &&
                       period.first.min != period.last.min;
    return period;
}

const char *failure_period_words(const Samples *samples)
{
    FailurePeriod period = period_of(samples);
    if (!period.is_common || !period.reaches_end)
        return "during the failure";

    g_auto(Description) words = description_new(samples, NULL, NULL);
    phrase_instant(&words, "from ", period.first);
    g_string_append(words.text, " on");
    return g_intern_string(words.text->str);
}

const char *failure_table_title(const Samples *samples)
{
    static const char title[] = "Results for the publications sent during the failure";
    FailurePeriod period = period_of(samples);
    if (!period.is_common)
        return period.are_several ? "Results for the publications sent during the failures" : title;

    g_auto(Description) words = description_new(samples, NULL, NULL);
    if (period.reaches_end) {
        g_string_append_printf(words.text, "Results for the publications sent after the failure began (%s)",
                               failure_period_words(samples));
    } else {
        g_string_append(words.text, title);
        phrase_instant(&words, " (the first at ", period.first);
        phrase_instant(&words, ", the last at ", period.last);
        g_string_append_c(words.text, ')');
    }
    return g_intern_string(words.text->str);
}
