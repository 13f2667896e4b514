/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/notice.h"

static void notice_free(gpointer data)
{
    ResultNotice *notice = data;
    g_free(notice->text);
    g_free(notice->advice);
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
    *notice = (ResultNotice){ kind, "", g_strdup_vprintf(format, values), NULL };
    va_end(values);

    g_ptr_array_add(notices, notice);
    return notice;
}

char *notice_line(const ResultNotice *notice)
{
    if (notice->kind != NOTICE_WARNING && notice->kind != NOTICE_NOTE)
        return g_strconcat(notice->mark, *notice->mark ? " " : "", notice->text, NULL);
    return g_strconcat(notice->kind == NOTICE_WARNING ? "warning: " : "note: ", notice->text, NULL);
}

char *notice_with_advice(const ResultNotice *notice)
{
    return g_strjoin(" ", notice->text, notice->advice, NULL);
}
