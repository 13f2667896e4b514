/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/notice.h"

#include "core/each.h"
#include "core/formatted.h"
#include "core/intern.h"
#include "core/strv.h"
#include "report/format/layout.h"

static void notice_free(gpointer data)
{
    ResultNotice *notice = data;
    g_free(notice->text);
    g_free(notice->advice);
    g_free(notice->prose);
    g_clear_pointer(&notice->columns, g_ptr_array_unref);
    g_free(notice);
}

GPtrArray *notices_new(void)
{
    return g_ptr_array_new_with_free_func(notice_free);
}

ResultNotice *notices_add(GPtrArray *notices, NoticeKind kind, const char *format, ...)
{
    ResultNotice *notice = g_new(ResultNotice, 1);
    *notice = (ResultNotice){ .kind = kind, .mark = "", .text = formatted_arguments(format) };

    g_ptr_array_add(notices, notice);
    return notice;
}

void notices_advise(GPtrArray *footnotes, const char *text, const char *advice, ...)
{
    notices_add(footnotes, NOTICE_FOOTNOTE, "%s", text)->advice = formatted_arguments(advice);
}

ResultNotice *notices_find(const GPtrArray *notices, const char *mark, const char *text)
{
    FOR_POINTERS (ResultNotice, notice, notices)
        if (g_str_equal(notice->mark, mark) && g_str_equal(notice->text, text))
            return notice;
    return NULL;
}

ResultNotice *notices_add_footnote(GPtrArray *footnotes, const char *mark, const char *text)
{
    ResultNotice *footnote = notices_find(footnotes, mark, text);
    if (footnote)
        return footnote;

    guint place = footnotes->len;
    while (*mark && place && !*((const ResultNotice *)footnotes->pdata[place - 1])->mark)
        place--;

    footnote = g_new(ResultNotice, 1);
    *footnote = (ResultNotice){ .kind = NOTICE_FOOTNOTE, .mark = g_intern_string(mark), .text = g_strdup(text) };
    g_ptr_array_insert(footnotes, (gint)place, footnote);
    return footnote;
}

static guint column_count(const ResultNotice *footnote)
{
    return footnote->columns ? footnote->columns->len : 0;
}

void notice_add_column(ResultNotice *footnote, const char *heading)
{
    if (!footnote->columns)
        footnote->columns = g_ptr_array_new();

    intern_add_once(footnote->columns, heading);
}

void notices_merge(GPtrArray *footnotes, const GPtrArray *more)
{
    FOR_POINTERS (const ResultNotice, notice, more) {
        ResultNotice *copy = notices_add_footnote(footnotes, notice->mark, notice->text);
        if (!copy->advice)
            copy->advice = g_strdup(notice->advice);
        for (guint c = 0; c < column_count(notice); c++)
            notice_add_column(copy, notice->columns->pdata[c]);
    }
}

/* ---- a mark with several meanings ---- */

static bool share_mark(const ResultNotice *one, const ResultNotice *other)
{
    return one != other && *one->mark && g_str_equal(one->mark, other->mark);
}

static bool have_same_columns(const ResultNotice *one, const ResultNotice *other)
{
    if (column_count(one) != column_count(other))
        return false;

    for (guint c = 0; c < column_count(one); c++)
        if (!g_ptr_array_find(other->columns, one->columns->pdata[c], NULL))
            return false;
    return true;
}

static void join_later_footnotes(GPtrArray *footnotes, guint index)
{
    ResultNotice *first = footnotes->pdata[index];
    for (guint i = index + 1; i < footnotes->len; i++) {
        const ResultNotice *later = footnotes->pdata[i];
        if (!share_mark(first, later) || !have_same_columns(first, later))
            continue;

        string_reset(&first->text, g_strjoin(" ", first->text, later->text, NULL));
        g_ptr_array_remove_index(footnotes, i--);
    }
}

static void name_columns(ResultNotice *footnote)
{
    enum { MAX_NAMED = 6 };
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint c = 0; c < MIN(footnote->columns->len, MAX_NAMED); c++)
        g_ptr_array_add(names, g_strdup_printf("\"%s\"", (char *)footnote->columns->pdata[c]));
    if (footnote->columns->len > MAX_NAMED)
        g_ptr_array_add(names, g_strdup_printf("%u more", footnote->columns->len - MAX_NAMED));

    g_autofree char *list = layout_list(names);
    g_autofree char *sentence = footnote->text;
    footnote->text = g_strdup_printf("In %s, %c%s", list, g_ascii_tolower(*sentence), sentence + 1);
}

void notices_tell_apart(GPtrArray *footnotes)
{
    for (guint i = 0; i < footnotes->len; i++)
        join_later_footnotes(footnotes, i);

    for (guint i = 0; i < footnotes->len; i++) {
        bool is_ambiguous = false;
        for (guint k = 0; k < footnotes->len; k++)
            is_ambiguous |= share_mark(footnotes->pdata[i], footnotes->pdata[k]);
        if (is_ambiguous && column_count(footnotes->pdata[i]))
            name_columns(footnotes->pdata[i]);
    }
}

/* ---- text ---- */

char *notice_line(const ResultNotice *notice)
{
    if (notice->kind != NOTICE_WARNING && notice->kind != NOTICE_NOTE)
        return g_strconcat(notice->mark, *notice->mark ? " " : "", notice->text, NULL);
    return g_strconcat(notice->kind == NOTICE_WARNING ? "warning: " : "note: ", notice->text, NULL);
}

char *notice_with_advice(const ResultNotice *notice)
{
    /* Advice that begins with a semicolon continues the last sentence. */
    if (notice->advice && *notice->advice == ';')
        return g_strdup_printf("%.*s%s", (int)strlen(notice->text) - 1, notice->text, notice->advice);
    return g_strjoin(" ", notice->text, notice->advice, NULL);
}
