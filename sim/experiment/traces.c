/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/traces.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "core/error.h"
#include "core/file_write.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"

char *trace_name(const Plan *plan, uint64_t id)
{
    const Scenario *scenario = plan->scenarios[(id - 1) % numbering_groups(plan)];
    if (!scenario || !scenario->record.trace)
        return NULL;

    g_autofree char *absolute = g_canonicalize_filename(scenario->record.trace, "/");
    const char *file = absolute + 1; /* without "./" */

    /* Only a single run can have the plain name, so that no two runs share a file. */
    if (id == 1 && numbering_groups(plan) * numbering_replications(plan) == 1 && !output_is_export(file))
        return g_strdup(file);

    const char *dot = strrchr(file, '.');
    if (!dot || strchr(dot, '/'))
        dot = file + strlen(file);

    RunKey key = numbering_key_of_id(plan, id);
    return g_strdup_printf("%.*s-%s-%u-%u%s", (int)(dot - file), file, key.variant,
                           (uint32_t)((id - 1) % plan->point_count), key.replication, dot);
}

char *trace_prepare(const char *directory, const char *name, GError **error)
{
    for (const char *slash = strchr(name, '/'); slash; slash = strchr(slash + 1, '/')) {
        g_autofree char *below = g_strdup_printf("%s/%.*s", directory, (int)(slash - name), name);
        (void)g_mkdir(below, 0777); /* after a failure, the run cannot open the file, and says so */
        if (g_file_test(below, G_FILE_TEST_IS_SYMLINK)) {
            error_set(error, SIM_ERROR_FILE, "%s is a symbolic link; remove it, or change `trace`", below);
            return NULL;
        }
    }

    return g_build_filename(directory, name, NULL);
}

/* ---- traces for pipes and descriptors ---- */

char *trace_buffer(const char *directory, const Scenario *scenario, const char *target)
{
    /* A worker has only the standard streams.  With `drain = auto`, each try overwrites the trace of the one before. */
    bool is_closed = file_inherited_descriptor(target) > STDERR_FILENO;
    if (!is_closed && !(scenario->settings.drain_is_auto && file_is_stream(target)))
        return NULL;

    g_autofree char *path = g_build_filename(directory, "trace", NULL);
    return file_unfinished_path(path);
}

bool trace_forward(const char *buffer, const char *target, GError **error)
{
    if (!g_file_test(buffer, G_FILE_TEST_EXISTS))
        return true;

    g_autoptr(GError) failure = NULL;
    g_autoptr(GMappedFile) trace = g_mapped_file_new(buffer, FALSE, &failure);
    (void)unlink(buffer);
    if (!trace)
        return error_set(error, SIM_ERROR_MACHINE, "cannot read the trace: %s", failure->message);
    return file_write_stream(target, g_mapped_file_get_contents(trace), g_mapped_file_get_length(trace), true, error);
}
