/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A character is missing if gnuplot draws it exactly like a code point that no font has.  Only gnuplot itself can tell,
 * because it may have other libraries and fonts than this process. */
#include "figure/glyphs.h"

#include "experiment/outputs.h"
#include "figure/plot_gnuplot.h"

#define UNASSIGNED "\U0003FFFD"

static GHashTable *tested, *missing; /* sets of gunichar; the fonts do not change while Banyan runs */

/* False for Latin-1 and our own punctuation, so that most figures need no probe; and for invisible characters. */
static bool may_be_missing(gunichar character)
{
    return character > 0xff && !g_utf8_strchr("–−…", -1, character) && g_unichar_type(character) != G_UNICODE_FORMAT;
}

/* Returns the image that glyphs.gp has drawn of its word `number`, counted from 1; NULL if there is none. */
static GBytes *read_image(const GlyphProbe *probe, guint number)
{
    g_autofree char *path = g_strdup_printf("%s/glyph-%u.png", probe->directory, number);
    char *bytes;
    gsize length;
    return g_file_get_contents(path, &bytes, &length, NULL) ? g_bytes_new_take(bytes, length) : NULL;
}

/* Draws UNASSIGNED, and then each of the characters (gunichar). */
static bool draw_images(const GlyphProbe *probe, const GArray *characters)
{
    g_autoptr(GString) words = g_string_new(UNASSIGNED);
    for (guint i = 0; i < characters->len; i++)
        g_string_append_unichar(g_string_append_c(words, ' '), g_array_index(characters, gunichar, i));

    char *command[] = { (char *)probe->program, "-d", "-c", "glyphs.gp", words->str, NULL };
    GSpawnFlags quiet = G_SPAWN_STDOUT_TO_DEV_NULL | G_SPAWN_STDERR_TO_DEV_NULL;
    int status;
    return output_write(probe->directory, "glyphs.gp", OUTPUT_TEXT, plot_script_text("glyphs.gp"), -1, NULL) &&
           g_spawn_sync(probe->directory, command, probe->environment, quiet, NULL, NULL, NULL, NULL, &status, NULL) &&
           g_spawn_check_exit_status(status, NULL);
}

/* If gnuplot fails here, it also fails for the figure, which reports the error. */
static void find_missing(const GlyphProbe *probe, const GArray *characters)
{
    g_autoptr(GBytes) no_glyph = draw_images(probe, characters) ? read_image(probe, 1) : NULL;
    g_autoptr(GString) list = g_string_new("");
    for (guint i = 0; no_glyph && i < characters->len; i++) {
        gunichar character = g_array_index(characters, gunichar, i);
        g_autoptr(GBytes) image = read_image(probe, i + 2);
        if (!image || !g_bytes_equal(image, no_glyph))
            continue;

        g_hash_table_add(missing, GUINT_TO_POINTER(character));
        g_string_append(list, list->len ? ", " : "");
        g_string_append_printf(g_string_append_unichar(list, character), " (U+%04X)", character);
    }

    if (list->len)
        g_printerr("note: no installed font has %s, so PNG and PDF figures show '?' instead; install such a font, or "
                   "use the format svg\n",
                   list->str);
}

GString *glyphs_replace_missing(const GlyphProbe *probe, const GString *text)
{
    if (!tested) {
        tested = g_hash_table_new(NULL, NULL);
        missing = g_hash_table_new(NULL, NULL);
    }

    g_autoptr(GArray) untested = g_array_new(FALSE, FALSE, sizeof(gunichar));
    for (const char *c = text->str; *c; c = g_utf8_next_char(c)) {
        gunichar character = g_utf8_get_char(c);
        if (may_be_missing(character) && g_hash_table_add(tested, GUINT_TO_POINTER(character)))
            g_array_append_val(untested, character);
    }
    if (untested->len)
        find_missing(probe, untested);

    GString *drawable = g_string_sized_new(text->len);
    for (const char *c = text->str; *c; c = g_utf8_next_char(c)) {
        gunichar character = g_utf8_get_char(c);
        g_string_append_unichar(drawable,
                                g_hash_table_contains(missing, GUINT_TO_POINTER(character)) ? '?' : character);
    }
    return drawable;
}
