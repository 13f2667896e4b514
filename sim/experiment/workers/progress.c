/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/progress.h"

#include <glib.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "core/duration.h"

enum { BAR = 24, DRAW_US = 100000 };
#define LEAST_FOR_GUESS 0.05            /* the part of one run from which the time left is shown */

Progress progress_start(uint64_t total, uint64_t finished, bool shown)
{
    const char *no_color = g_getenv("NO_COLOR"), *terminal = g_getenv("TERM");
    return (Progress){ .total = total, .finished = finished, .before = finished, .started = g_get_monotonic_time(),
                       .shown = shown, .colored = !(no_color && *no_color) && terminal && strcmp(terminal, "dumb") };
}

/* Appends the speed, for example "4.1 M events/s". */
static void append_speed(GString *text, double speed)
{
    static const char *const prefixes[] = { "", " k", " M", " G" };
    size_t step = 0;
    for (; speed >= 1000 && step + 1 < G_N_ELEMENTS(prefixes); step++) speed /= 1000;
    g_string_append_printf(text, "  %.*f%s events/s", speed < 10 ? 1 : 0, speed, prefixes[step]);
}

/* Appends the remaining time, for example "2 h 5 min left". */
static void append_left(GString *text, double seconds)
{
    g_autofree char *time = duration_plain(round(seconds));
    g_string_append_printf(text, "  %s left", time);
}

char *progress_text(const Progress *progress, double elapsed_s)
{
    double done = MIN((double)progress->finished + progress->under_way, (double)progress->total);
    double share = progress->total ? done / (double)progress->total : 1, now = done - (double)progress->before;
    int full = (int)(share * BAR);
    GString *text = g_string_new("[");
    for (int i = 0; i < BAR; i++) g_string_append_c(text, i < full ? '#' : '.');
    g_string_append_printf(text, "] %3d %%  %" G_GUINT64_FORMAT "/%" G_GUINT64_FORMAT " runs", (int)(share * 100),
                           progress->finished, progress->total);
    if (progress->step) g_string_append_printf(text, "  %s", progress->step);
    else if (progress->events && elapsed_s > 0) append_speed(text, (double)progress->events / elapsed_s);
    if (now >= LEAST_FOR_GUESS && elapsed_s > 0 && !progress->may_grow)
        append_left(text, elapsed_s / now * ((double)progress->total - done));
    return g_string_free(text, FALSE);
}

void progress_wipe(Progress *progress)
{
    if (!progress->width) return;
    fprintf(stderr, "\r%*s\r", progress->width, "");
    progress->width = 0;
}

void progress_draw(Progress *progress)
{
    gint64 now = g_get_monotonic_time();
    if (!progress->shown || now - progress->drawn < DRAW_US) return;
    g_autofree char *text = progress_text(progress, (double)(now - progress->started) / 1e6);
    int width = (int)strlen(text), bar = BAR + 2, rest = MAX(width, progress->width) - bar;
    fprintf(stderr, "\r%s%.*s%s%-*s", progress->colored ? "\033[32m" : "", bar, text,
            progress->colored ? "\033[0m" : "", rest, text + bar);
    progress->width = width;
    progress->drawn = now;
}
