/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words for swept values, and for stretches of the axis. */
#include "report/answer/series.h"
#include "report/format/layout.h"
#include "report/stored/sweep_mean.h"
#include "scenario/cases.h"

enum { SHORTEST_INNER_RANGE = 3 };

/* ---- sweep points ---- */

static char *key_phrase(const Samples *samples, guint point, guint key)
{
    const SweepKey *swept = sweep_key(samples, key);
    const SweepValue *value = sweep_value(samples, point, key);
    if (value->unit == UNIT_SHARE)
        return sweep_phrase_of(samples, point, key);
    if (g_str_equal(swept->key, CASE_KEY))
        return g_strconcat(CASE_KEY NO_BREAK, value->text, NULL);

    g_autofree char *heading = sweep_column_heading(swept);
    return g_strconcat(heading, NO_BREAK "=" NO_BREAK, sweep_prose_text(swept, value), NULL);
}

/* Zipped keys often switch on one failure per point, and the zeros of the others say nothing. */
static bool is_idle(const Samples *samples, guint point, guint key)
{
    if (sweep_value_is_filler(samples, point, key))
        return true;

    for (guint k = 0; sweep_value(samples, point, key)->value == 0 && k < samples->keys->len; k++)
        if (sweep_together(samples, key, k) && sweep_key(samples, k)->values[0].value == 0 &&
            sweep_value(samples, point, k)->value > 0)
            return true;
    return false;
}

char *study_phrase(const Samples *samples, guint point, const bool *selected)
{
    g_autoptr(GPtrArray) phrases = g_ptr_array_new_with_free_func(g_free);
    for (guint key = 0; key < samples->keys->len; key++)
        if (selected[key] && !is_idle(samples, point, key))
            g_ptr_array_add(phrases, key_phrase(samples, point, key));

    g_autofree char *list = layout_list(phrases);
    return table_clean_unbroken(list);
}

char *study_row_phrase(const Samples *samples, RowId row)
{
    g_autofree bool *varies = g_new0(bool, samples->keys->len + 1);
    for (guint key = 0; key < samples->keys->len; key++)
        varies[key] = sweep_key(samples, key)->count > 1;
    return study_phrase(samples, row.point, varies);
}

/* ---- the axis ---- */

bool study_has_on_axis(const Study *study, guint key)
{
    const SweepKey *swept = sweep_key(study->samples, key);
    return study->axis && (swept == study->axis || (swept->zipped && study->axis->zipped && swept->count > 1));
}

/* Zipped keys give "3 / 2", or only "3" if their values are equal. */
static char *axis_value(const Study *study, RowId row)
{
    const Samples *samples = study->samples;
    const char *own = sweep_prose_text(study->axis, &study->axis->values[study->axis->places[row.point]]);
    g_autoptr(GString) text = g_string_new("");
    bool are_equal = true;
    for (guint key = 0; key < samples->keys->len; key++) {
        if (!study_has_on_axis(study, key))
            continue;

        const char *value = sweep_prose_text(sweep_key(samples, key), sweep_value(samples, row.point, key));
        g_string_append_printf(text, "%s%s", text->len ? NO_BREAK "/" NO_BREAK : "", value);
        are_equal &= g_str_equal(value, own);
    }
    return table_clean_unbroken(are_equal ? own : text->str);
}

char *study_axis_heading(const Study *study)
{
    GString *text = g_string_new("");
    for (guint key = 0; key < study->samples->keys->len; key++) {
        g_autofree char *heading = sweep_column_heading(sweep_key(study->samples, key));
        if (study_has_on_axis(study, key))
            g_string_append_printf(text, "%s%s", text->len ? " / " : "", heading);
    }
    return g_string_free(text, FALSE);
}

char *study_axis_range(const Study *study)
{
    const Series *series = study->series->pdata[0];
    g_autofree char *heading = study_axis_heading(study);
    g_autofree char *first = axis_value(study, series_row(series, 0));
    g_autofree char *last = axis_value(study, series_row(series, series->rows->len - 1));
    return g_strdup_printf("%s from %s to %s", heading, first, last);
}

void study_add_lines(Document *document, const Study *study, const char *title, const GPtrArray *texts)
{
    g_assert(texts->len == study->series->len);
    if (texts->len == 1) {
        document_paragraph(document, "%s: %s.", title, (const char *)texts->pdata[0]);
        return;
    }

    document_lead_in(document, "%s:", title);
    for (guint s = 0; s < texts->len; s++)
        document_item(document, ((const Series *)study->series->pdata[s])->name, texts->pdata[s]);
}

/* ---- places ---- */

/* The first number without a unit follows the name of its key. */
static char *place_text(SeriesText *out, guint index)
{
    const SweepKey *axis = out->study->axis;
    g_autofree char *value = axis_value(out->study, series_row(out->series, index));
    if (out->names_axis || axis->values[0].unit != UNIT_NONE || sweep_has_means(axis) || axis->zipped)
        return g_steal_pointer(&value);

    out->names_axis = true;
    bool is_property = g_str_equal(axis->heading, axis->name) && !g_str_equal(axis->key, "overlay.nodes");
    return g_strconcat(axis->heading, is_property ? NO_BREAK : NO_BREAK "=" NO_BREAK, value, NULL);
}

static char *range_text(SeriesText *out, guint first, guint last)
{
    bool is_descending = out->study->is_descending;
    bool reaches_end = last + 1 == out->series->rows->len;
    if (first == 0 && reaches_end)
        return g_strdup("throughout");

    g_autofree char *border = place_text(out, first == 0 ? last : first);
    if (first == 0)
        return g_strconcat(is_descending ? "down to " : "up to ", border, NULL);
    if (reaches_end)
        return g_strconcat("from ", border, is_descending ? " down" : " on", NULL);

    g_autofree char *end = place_text(out, last);
    return g_strconcat("from ", border, " to ", end, NULL);
}

void series_append_places(SeriesText *out, const bool *chosen)
{
    if (!out->study->axis)
        return;

    guint count = out->series->rows->len;
    g_autoptr(GPtrArray) places = g_ptr_array_new_with_free_func(g_free);
    const char *preposition = "at ";
    for (guint i = 0; i < count; i++) {
        guint end = i;
        while (end < count && chosen[end])
            end++;

        if (end - i >= (i == 0 || end == count ? 2 : SHORTEST_INNER_RANGE)) {
            g_ptr_array_add(places, range_text(out, i, end - 1));
            preposition = "at ";
            i = end;
        } else if (end > i) {
            g_autofree char *value = place_text(out, i);
            g_ptr_array_add(places, g_strconcat(preposition, value, NULL));
            preposition = "";
        }
    }

    g_autofree char *list = layout_list(places);
    g_string_append_printf(out->text, " %s", list);
}

void series_append_stretch(SeriesText *out, guint first, guint end)
{
    g_autofree bool *chosen = g_new0(bool, out->series->rows->len);
    for (guint i = first; i < end; i++)
        chosen[i] = true;
    series_append_places(out, chosen);
}

void series_append_remark(SeriesText *out, guint first, guint end, const bool *chosen, const char *words)
{
    bool is_needed = false;
    for (guint i = first; i < end; i++)
        is_needed |= chosen[i];
    if (!is_needed)
        return;

    g_string_append_printf(out->text, "; %s", words);
    if (end - first > 1)
        series_append_places(out, chosen);
}

static void append_remark_if(SeriesText *out, guint first, guint end, RowPredicate *holds, const char *words)
{
    g_autofree bool *chosen = g_new0(bool, out->series->rows->len);
    for (guint i = first; i < end; i++)
        chosen[i] = holds(out->study->samples, series_row(out->series, i));
    series_append_remark(out, first, end, chosen, words);
}

void series_append_overload(SeriesText *out, guint first, guint end)
{
    append_remark_if(out, first, end, row_is_overloaded, "overloaded");
    append_remark_if(out, first, end, work_keeps_growing, "falling behind");
}
