/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Documents include figures by name, so a new label must not rename a file.  Declare METRIC_FILE_NAME with it. */
#include "figure/plot_parts.h"

static void released_names_stay(void)
{
    g_autofree char *text = NULL;
    g_assert_true(g_file_get_contents("tests/figure/cases/file-names.tsv", &text, NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(g_strchomp(text), "\n", -1);
    g_assert_cmpuint(g_strv_length(lines), >, 200);

    g_autoptr(GPtrArray) stored = g_ptr_array_new();
    g_ptr_array_add(stored, "all_messages_per_delivery");
    Samples samples = { .metrics = stored };

    for (char **line = lines + 1; *line; line++) {
        g_auto(GStrv) fields = g_strsplit(*line, "\t", 2);
        g_autofree char *name = plot_file_name(&samples, fields[0], "");
        g_assert_cmpstr(name, ==, fields[1]);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/file_names/released_names_stay", released_names_stay);
    return g_test_run();
}
