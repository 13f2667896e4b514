/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/notice.h"

static void notice_free(gpointer data)
{
    ResultNotice *notice = data;
    g_free(notice->text);
    g_free(notice->advice);
    g_free(notice->prose);
    g_free(notice);
}

GPtrArray *notices_new(void)
{
    return g_ptr_array_new_with_free_func(notice_free);
}

ResultNotice *notices_add(GPtrArray *notices, NoticeKind kind, const char *format, ...)
{
    ResultNotice *notice = g_new(ResultNotice, 1);
    va_list values;
    va_start(values, format);
    *notice = (ResultNotice){ .kind = kind, .mark = "", .text = g_strdup_vprintf(format, values) };
    va_end(values);

    g_ptr_array_add(notices, notice);
    return notice;
}

ResultNotice *notices_find(const GPtrArray *notices, const char *mark, const char *text)
{
    for (guint i = 0; i < notices->len; i++) {
        ResultNotice *notice = notices->pdata[i];
        if (g_str_equal(notice->mark, mark) && g_str_equal(notice->text, text))
            return notice;
    }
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

void notices_merge(GPtrArray *footnotes, const GPtrArray *more)
{
    for (guint i = 0; i < more->len; i++) {
        const ResultNotice *notice = more->pdata[i];
        ResultNotice *copy = notices_add_footnote(footnotes, notice->mark, notice->text);
        if (!copy->advice)
            copy->advice = g_strdup(notice->advice);
    }
}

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
