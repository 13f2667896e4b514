/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/joined.h"

#include "experiment/database/database.h"
#include "scenario/inputs.h"
#include "scenario/place.h"

char **joined_paths(sqlite3 *db)
{
    g_autofree char *files = database_meta(db, "files");

    /* A line break that no absolute path follows is part of a name. */
    return files ? g_regex_split_simple("\n(?=/)", files, G_REGEX_RAW, 0) : NULL;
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

    g_autofree char *set = database_meta(db, "overrides");
    g_auto(GStrv) overrides = g_strsplit(set ? set : "", "\n", -1);
    join_map_lines(map, text, (const char *const *)overrides);
    faults_set_line_map(faults, map);
}

void joined_read_origins(sqlite3 *db, Layers *layers)
{
    g_autofree char *origins = database_meta(db, "origins");
    layers_set_origins(layers, origins);
}
