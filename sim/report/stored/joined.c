/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/joined.h"

#include "experiment/database/database.h"
#include "scenario/inputs.h"

char **joined_paths(sqlite3 *db)
{
    g_autofree char *files = database_meta(db, "files");
    return files ? g_strsplit(files, "\n", -1) : NULL;
}

void joined_name_lines(sqlite3 *db, Faults *faults)
{
    g_auto(GStrv) paths = joined_paths(db);
    g_autofree char *text = paths ? database_meta(db, "scenario") : NULL;
    if (!text)
        return;

    g_autofree char *directory = g_path_get_dirname(sqlite3_db_filename(db, "main"));
    g_autofree char *file = g_build_filename(directory, JOINED_FILE, NULL);
    g_autofree char *current = g_get_current_dir();
    g_autoptr(LineMap) map = line_map_new();
    line_map_add_variant(map, inputs_name(file, current));

    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (int line = 1; lines[line - 1]; line++)
        line_map_add(map, line, NULL, (LineOrigin){ .line = line });
    faults_set_line_map(faults, map);
}
