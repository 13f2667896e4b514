/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_gnuplot.h"

#include <dlfcn.h>
#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "core/error.h"
#include "core/file_write.h"
#include "core/temporary.h"
#include "experiment/outputs.h"
#include "figure/glyphs.h"
#include "figure/png.h"
#include "report/format/latex.h"

const char *plot_script_text(const char *name)
{
    for (const PlotScript *script = plot_scripts; script->name; script++)
        if (strcmp(script->name, name) == 0) return script->text;
    g_assert_not_reached();
}

#define HOW_TO_INSTALL "Debian, Ubuntu: apt install gnuplot-nox; Fedora: dnf install gnuplot; without root: " \
                       "conda install -c conda-forge gnuplot"

/* Returns the path of a program that was installed together with GLib, as in a wheel or an environment of conda. */
static char *beside_glib(const char *name)
{
    Dl_info glib;
    if (!dladdr(glib_check_version(0, 0, 0), &glib)) return NULL;       /* a text that lies in GLib */
    g_autofree char *libraries = g_path_get_dirname(glib.dli_fname);
    return g_build_filename(libraries, "..", "bin", name, NULL);
}

/* Returns the gnuplot in PATH, or else the one beside GLib; or NULL.  A wheel prefers its own, because that of the
 * system may be old, except for GIF, which its own lacks.  Free the result. */
static char *find_gnuplot(bool for_gif)
{
    g_autofree char *beside = beside_glib("gnuplot"), *of_wheel = beside_glib("libbanyan.so");
    g_autofree char *own = beside ? g_find_program_in_path(beside) : NULL;
    bool prefer_own = own && !for_gif && g_file_test(of_wheel, G_FILE_TEST_EXISTS);
    char *program = prefer_own ? NULL : g_find_program_in_path("gnuplot");
    return program ? program : g_steal_pointer(&own);
}

/* Returns the environment for a gnuplot.  The locale has UTF-8, because gnuplot 6 otherwise warns that it cannot write a
 * degree sign.  The gnuplot of a wheel uses the font that the wheel has.  Free it with g_strfreev(). */
static char **environment_for(const char *program)
{
    char **environment = g_environ_setenv(g_get_environ(), "LC_ALL", "C.UTF-8", TRUE);
    g_autofree char *own = beside_glib("gnuplot"), *fonts = beside_glib("../fonts/fonts.conf");
    if (g_strcmp0(program, own) != 0 || !g_file_test(fonts, G_FILE_TEST_EXISTS)) return environment;
    return g_environ_setenv(environment, "FONTCONFIG_FILE", fonts, TRUE);
}

bool plot_gnuplot_ready(GError **error)
{
    g_autofree char *program = find_gnuplot(false);
    return program || error_set(error, SIM_ERROR_MACHINE, "gnuplot not found; install it (" HOW_TO_INSTALL ")");
}

/* A directory that files are written to. */
typedef struct {
    const char *directory;
    const char *prefix;         /* of all names: "" or "data/" */
    bool keeps_edits;           /* false for temporary files */
} Target;

/* If `name` is a symbolic link, replaces the link, not its target. */
static bool save(Target to, const char *name, OutputKind kind, const char *bytes, gssize length, GError **error)
{
    g_autofree char *relative = g_strconcat(to.prefix, name, NULL);
    if (to.keeps_edits) return output_write(to.directory, relative, kind, bytes, length, error);

    g_autofree char *path = g_build_filename(to.directory, relative, NULL);
    return file_write(path, bytes, length, error);
}

static bool save_script(Target to, const char *name, GError **error)
{
    return save(to, name, OUTPUT_TEXT, plot_script_text(name), -1, error);
}

static bool save_table(Target to, const char *figure, const char *ending, const GString *table, GError **error)
{
    g_autofree char *name = g_strconcat(figure, ending, NULL);
    return save(to, name, OUTPUT_DRAWING, table->str, (gssize)table->len, error);
}

/* Writes the files that gnuplot reads: the scripts, the data and the labels. */
static bool save_input(const PlotSheet *sheet, const char *style, Target to, const char *name, GError **error)
{
    g_autofree char *own = NULL;
    g_autoptr(GError) why = NULL;
    if (style && !g_file_get_contents(style, &own, NULL, &why))
        return error_set(error, SIM_ERROR_FILE, "%s", why->message);

    bool framed = !sheet->layout->len || (save_script(to, "frame.gp", error) && save_script(to, "curves.gp", error) &&
                                          save_table(to, name, ".layout.tsv", sheet->layout, error));
    return framed && save(to, "style.gp", OUTPUT_TEXT, own ? own : plot_script_text("style.gp"), -1, error) &&
           save_script(to, sheet->script, error) && save_table(to, name, ".tsv", sheet->data, error) &&
           save_table(to, name, ".labels.tsv", sheet->labels, error);
}

/* Like save_input(), without the characters that gnuplot cannot draw into `image`.  The fonts of SVG and TeX are those
 * of the reader. */
static bool save_drawable(const PlotSheet *sheet, const char *style, const char *work, const char *image,
                          GError **error)
{
    if (!g_str_has_suffix(image, ".png") && !g_str_has_suffix(image, ".pdf"))
        return save_input(sheet, style, (Target){ work, "", false }, "drawing", error);

    g_autofree char *program = find_gnuplot(false);
    g_auto(GStrv) environment = environment_for(program);
    GlyphProbe probe = { program, work, environment };
    g_autoptr(GString) layout = glyphs_replace_missing(&probe, sheet->layout);
    g_autoptr(GString) labels = glyphs_replace_missing(&probe, sheet->labels);
    g_autoptr(GString) data = glyphs_replace_missing(&probe, sheet->data);

    PlotSheet drawable = { .script = sheet->script, .data = data, .labels = labels, .layout = layout };
    return save_input(&drawable, style, (Target){ work, "", false }, "drawing", error);
}

/* Runs gnuplot.  The option -d makes it ignore the start-up files of the system and the user. */
static bool run(const PlotSheet *sheet, const char *directory, const char *image, GError **error)
{
    g_autofree char *output = NULL, *program = find_gnuplot(g_str_has_suffix(image, ".gif"));
    char *columns = sheet->width > 100 ? "2" : "1";
    char *command[] = { program, "-d", "-c", (char *)sheet->script, "drawing.tsv", (char *)image, columns, NULL };
    g_auto(GStrv) environment = environment_for(program);
    g_autoptr(GError) why = NULL;
    int status = 0;
    if (!g_spawn_sync(directory, command, environment, G_SPAWN_SEARCH_PATH | G_SPAWN_STDOUT_TO_DEV_NULL, NULL, NULL,
                      NULL, &output, &status, &why) || !g_spawn_check_exit_status(status, &why)) {
        if (output && strstr(output, "unknown or ambiguous terminal type"))
            return error_set(error, SIM_ERROR_MACHINE, "the format %s needs a complete gnuplot; use --format svg, or "
                             "install one (" HOW_TO_INSTALL ")", strrchr(image, '.') + 1);
        return error_set(error, SIM_ERROR_MACHINE, "gnuplot could not draw %s: %s%s%s", image, why->message,
                         output && *output ? "\n" : "", output ? g_strchomp(output) : "");
    }
    bool is_film = g_str_has_suffix(g_strstrip(output), "frames in animation sequence") && !strchr(output, '\n');
    if (*output && !is_film) g_printerr("gnuplot on %s: %s\n", image, output);
    return true;
}

/* Changes the LaTeX code of `image`, so that it finds its graphic from any directory. */
static void make_relocatable(GString *tex, const char *image)
{
    g_autofree char *graphic = g_strdup_printf("{./%.*s}", (int)(strlen(image) - strlen(".tex")), image);
    g_autofree char *beside = g_strconcat("{\\banyandir ", graphic + strlen("{./"), NULL);
    g_string_replace(tex, graphic, beside, 0);
    g_string_replace(tex, "\\begingroup\n", "\\begingroup\n" LATEX_DEFINE_DIRECTORY, 1);
}

/* gnuplot does not notice that the disk is full, so look for the mark that ends each format. */
static bool is_complete(const char *image, const char *bytes, gsize length)
{
    enum { TAIL = 32 };
    static const char *const marks[][2] = {
        { ".svg", "</svg>" }, { ".pdf", "%%EOF" }, { ".png", "IEND" }, { ".gif", ";" }, { ".tex", "\\endgroup" },
    };
    gsize tail = MIN(length, TAIL);
    for (size_t i = 0; i < G_N_ELEMENTS(marks); i++)
        if (g_str_has_suffix(image, marks[i][0]))
            return memmem(bytes + length - tail, tail, marks[i][1], strlen(marks[i][1])) != NULL;
    return true;
}

/* Copies the file `image` from the directory `from`, with the new name `name`. */
static bool publish(const PlotSheet *sheet, const char *from, const char *image, Target to, const char *name,
                    GError **error)
{
    g_autofree char *path = g_build_filename(from, image, NULL), *bytes = NULL;
    gsize length = 0;
    g_autoptr(GError) why = NULL;
    if (!g_file_get_contents(path, &bytes, &length, &why))
        return error_set(error, SIM_ERROR_MACHINE, "gnuplot drew nothing: %s", why->message);
    if (!is_complete(image, bytes, length))
        return error_set(error, SIM_ERROR_DISK, "%s: gnuplot could not write the whole image; free some space in %s",
                         name, g_get_tmp_dir());

    g_autoptr(GString) content = g_string_new_len(bytes, (gssize)length);
    if (g_str_has_suffix(image, ".tex"))
        make_relocatable(content, image);
    if (g_str_has_suffix(image, ".png"))
        png_set_width(content, sheet->width);
    return save(to, name, OUTPUT_DRAWING, content->str, (gssize)content->len, error);
}

/* Copies the frames NAME-001.svg, NAME-002.svg, … that film.gp draws next to NAME.svg. */
static bool publish_frames(const PlotSheet *sheet, const char *from, const char *image, Target to, GError **error)
{
    const char *ending = strrchr(image, '.');
    for (unsigned frame = 1;; frame++) {
        g_autofree char *name = g_strdup_printf("%.*s-%03u%s", (int)(ending - image), image, frame, ending);
        g_autofree char *path = g_build_filename(from, name, NULL);
        if (!g_file_test(path, G_FILE_TEST_EXISTS)) return true;
        if (!publish(sheet, from, name, to, name, error)) return false;
    }
}

/* Draws the file `image` in a temporary directory and moves it to the target, where it gets the name `name`. */
static bool draw(const PlotSheet *sheet, const char *style, const char *image, Target to, const char *name,
                 GError **error)
{
    if (sheet->svg && g_str_has_suffix(image, ".svg")) return save(to, name, OUTPUT_DRAWING, sheet->svg, -1, error);
    g_autoptr(TemporaryDirectory) work = plot_gnuplot_ready(error) ? temporary_directory_new(error) : NULL;
    if (!work) return false;
    bool done = save_drawable(sheet, style, work, image, error) && run(sheet, work, image, error) &&
                publish(sheet, work, image, to, name, error) && publish_frames(sheet, work, image, to, error);
    if (done && g_str_has_suffix(image, ".tex")) {
        g_autofree char *included = g_strdup_printf("%.*s.pdf", (int)strlen(image) - 4, image);
        done = publish(sheet, work, included, to, included, error);
    }
    return done;
}

static bool make_directories(const char *directory, const char *data, GError **error)
{
    if (g_mkdir_with_parents(directory, 0777) || (g_mkdir(data, 0777) && errno != EEXIST))
        return error_set(error, file_error_code(errno), "%s: %s", data, g_strerror(errno));
    if (!g_file_test(data, G_FILE_TEST_IS_SYMLINK)) return true;
    return error_set(error, SIM_ERROR_FILE, "%s is a symbolic link; remove it, or use -o DIR", data);
}

char *plot_gnuplot_image(const char *name, const char *format)
{
    return g_strdup_printf("%s%s.%s", name, strcmp(format, "tex") == 0 ? "-tex" : "", format);
}

bool plot_gnuplot_draw(const PlotSheet *sheet, const char *directory, const char *style, const char *name,
                       const char *format, GPtrArray *drawn, GError **error)
{
    g_autofree char *data = g_build_filename(directory, "data", NULL);
    g_autofree char *image = plot_gnuplot_image(name, format);
    if (!make_directories(directory, data, error) ||
        !save_input(sheet, style, (Target){ directory, "data/", true }, name, error) ||
        !draw(sheet, style, image, (Target){ directory, "", true }, image, error)) return false;
    g_ptr_array_add(drawn, g_build_filename(directory, image, NULL));
    return true;
}

bool plot_gnuplot_save(const PlotSheet *sheet, const char *file, GError **error)
{
    g_autofree char *directory = g_path_get_dirname(file), *base = g_path_get_basename(file);
    g_autofree char *image = g_strconcat("drawing", strrchr(base, '.'), NULL);
    return draw(sheet, NULL, image, (Target){ directory, "", true }, base, error);
}
