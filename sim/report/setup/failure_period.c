/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The time of a failure, for the tables on it. */
#include "report/setup/setup_private.h"
#include "report/stored/row_facts.h"

const char *failure_table_title(const Samples *samples)
{
    static const char title[] = "Results for the publications sent during the failure";
    Range first = RANGE_EMPTY, last = RANGE_EMPTY;
    bool reaches_end = true;
    for (guint i = 0; i < row_count(samples); i++) {
        const RowFacts *facts = row_facts(samples, i % samples->variants->len, i / samples->variants->len);
        if (facts->periods_differ)
            return "Results for the publications sent during the failures";

        range_add(&first, facts->during.first);
        range_add(&last, facts->during.last);
        reaches_end &= !(facts->during.last < facts->stream.last);
    }
    if (first.min != first.max || last.min != last.max || first.min == last.min)
        return title;

    g_auto(Description) words = description_new(samples, NULL, NULL);
    if (reaches_end) {
        phrase_instant(&words, "Results for the publications sent after the failure began (from ", first);
        g_string_append(words.text, " on)");
    } else {
        g_string_append(words.text, title);
        phrase_instant(&words, " (the first at ", first);
        phrase_instant(&words, ", the last at ", last);
        g_string_append_c(words.text, ')');
    }
    return g_intern_string(words.text->str);
}
