/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The list of pages, and the files. */
#include "cli/reference/reference.h"

#include <errno.h>
#include <string.h>

#include "cli/words.h"
#include "core/error.h"
#include "core/file_write.h"

void reference_text(GString *page, const char *text, const char *after)
{
    bool code = false;
    for (const char *c = text; *c; c++) {
        if (*c == '`')
            code = !code && strchr(c + 1, '`');
        bool link = *c == '(' && c > text && c[-1] == ']';
        if (*c == '|' || (!code && (link || strchr("<*\\", *c))))
            g_string_append_c(page, '\\');
        g_string_append_c(page, *c == '\n' ? ' ' : *c);
    }
    g_string_append(page, after);
}

void reference_item(GString *page, const char *label, const char *text)
{
    if (!text)
        return;
    g_string_append_printf(page, "- %s: ", label);
    reference_text(page, text, "\n");
}

static void add_sections(GString *page, const char *heading, bool of_models)
{
    g_string_append_printf(page, "\n## %s\n\n| section | content |\n|---|---|\n", heading);
    for (const SectionKind *section = section_kinds(); section->name; section++) {
        if ((section->model != NULL) != of_models)
            continue;
        g_string_append_printf(page, "| [`[%s%s]`](%s.md) | ", section->name, section->named ? " NAME" : "",
                               section->name);
        reference_text(page, section->summary, " |\n");
    }
}

static void add_forms(GString *page, const char *heading, const ValueForm *forms)
{
    g_string_append_printf(page, "\n## %s\n\n| value | meaning |\n|---|---|\n", heading);
    for (const ValueForm *form = forms; form->name; form++) {
        g_string_append_printf(page, "| `%s` | ", form->form);
        reference_text(page, form->help, " |\n");
    }
}

static void add_index(GString *page)
{
    g_string_append(page, "# Reference\n\n"
                          "All sections of a scenario with their kinds and keys, [all metrics](metrics.md), and [all "
                          "commands](commands.md).  `banyan explain NAME` prints individual entries.\n");
    add_sections(page, "Multicast and experiments", false);
    add_sections(page, "Communication between processes", true);
    add_forms(page, "Distributions", distribution_forms);
    add_forms(page, "Sets of nodes", node_set_forms);
}

static bool page_write(const char *directory, const char *name, GString *page, GError **error)
{
    g_autofree char *path = g_strdup_printf("%s/%s.md", directory, name);
    g_string_append(page, "\n"
                          "---\n"
                          "`banyan help --reference DIRECTORY` generates this page from the tables in the source.");
    g_string_append(page, strcmp(name, "README") == 0 ? "\n" : "  [All pages](README.md)\n");
    bool written = file_write(path, page->str, -1, error);
    g_string_truncate(page, 0);
    return written;
}

bool reference_write(const char *directory, GError **error)
{
    if (g_mkdir_with_parents(directory, 0777) != 0)
        return error_set(error, SIM_ERROR_FILE, "--reference: cannot create '%s': %s; use another directory", directory,
                         g_strerror(errno));

    g_autoptr(GString) page = g_string_new(NULL);
    for (const SectionKind *section = section_kinds(); section->name; section++) {
        reference_section(page, section);
        if (!page_write(directory, section->name, page, error))
            return false;
    }

    reference_metrics(page);
    if (!page_write(directory, "metrics", page, error))
        return false;
    reference_commands(page);
    if (!page_write(directory, "commands", page, error))
        return false;
    add_index(page);
    return page_write(directory, "README", page, error);
}
