/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Embeds the SVG files of `banyan plot` in the page, and gives its own charts the same colours. */
#include <string.h>

#include "report/paint.h"
#include "web/page/page_private.h"

/* Returns the data of a figure in Base64, for save.js; of a drawing, only its first block.  Free it. */
static char *data_of(const PlotSheet *sheet)
{
    const char *table = sheet->data->str, *shapes = sheet->svg ? strstr(table, "\n\n") : NULL;
    return g_base64_encode((const guchar *)table, shapes ? (gsize)(shapes + 1 - table) : sheet->data->len);
}

/* Appends an image of gnuplot in an element of this class, and returns its width.  Leaves out its titles, which a
 * browser shows as tooltips, and makes the names of its marks unique. */
static double append_image(GString *out, const char *file, const char *class, guint number)
{
    g_autofree char *svg = NULL;
    const char *start = g_file_get_contents(file, &svg, NULL, NULL) ? strstr(svg, "<svg") : NULL;
    if (!start)
        return 0;

    /* Without G_REGEX_RAW, each match checks that all the rest of the file is UTF-8. */
    g_autoptr(GRegex) titles = g_regex_new("<(title|desc)>[^<]*</\\1>|(?<=<g) id=\"[^\"]*\"", G_REGEX_RAW, 0, NULL);
    g_autoptr(GRegex) names = g_regex_new("(?: id=['\"]|href=['\"]#|url\\(#)(?=[^<>]*>)", G_REGEX_RAW, 0, NULL);
    g_autofree char *bare = g_regex_replace_literal(titles, start + strlen("<svg"), -1, 0, "", 0, NULL);
    g_autofree char *prefix = g_strdup_printf("\\g<0>%s-%u-", class, number);
    g_autofree char *plain = bare ? g_regex_replace(names, bare, -1, 0, prefix, 0, NULL) : NULL;

    const char *box = strstr(start, "viewBox=\"0 0 ");
    double width = box ? g_ascii_strtod(box + strlen("viewBox=\"0 0 "), NULL) : 0;
    const char *font = memmem(start, strcspn(start, ">"), "font-family", strlen("font-family"));
    g_string_append_printf(out,
                           "<div class=\"%s\"><svg%s role=\"img\" aria-labelledby=\"" DOCUMENT_CAPTION_ID "\"%s</div>",
                           class, font ? "" : " font-family=\"Arial\"", number, plain ? plain : "></svg>");
    return width;
}

char *page_image(const ReportFigure *figure, const ReportFigure *narrow, guint number)
{
    const double pixels_per_unit = 1.4;
    g_autoptr(GString) images = g_string_new("");
    double width = append_image(images, figure->entry->path, narrow ? "wide" : "only", number);
    if (narrow)
        append_image(images, narrow->entry->path, "narrow", number);

    g_autofree char *data = data_of(figure->sheet);
    return g_strdup_printf("<div class=\"image\" style=\"width:%.0fpx\" data-table=\"%s\">%s</div>\n",
                           pixels_per_unit * width, data, images->str);
}

char *page_colours(const Samples *samples)
{
    GString *style = g_string_new("");
    for (guint v = 0; v < samples->variants->len; v++) {
        Paint paint = paint_of_variant(samples, v);
        if (paint.own)
            g_string_append_printf(style,
                                   ".v%u { --c: color-mix(in srgb, %s, #ffffff var(--lighter)); "
                                   "--t: color-mix(in srgb, %s, #ffffff var(--lighter)); }\n",
                                   v, paint.line, paint.name);
        else if (v >= PAINTS)
            g_string_append_printf(style, ".v%u { --c: var(--v%u); --t: var(--v%u-ink); }\n", v, v % PAINTS,
                                   v % PAINTS);
    }
    return g_string_free(style, FALSE);
}
