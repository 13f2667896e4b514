/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/cities.h"

#include <math.h>
#include <string.h>

#include "core/table/cell_lists.h"
#include "dataset/weights.h"

enum { NAME, LATITUDE, LONGITUDE, WEIGHT, COLUMNS };

static const SheetColumn wanted[COLUMNS] = {
    { "name", PLACE_NAME_TITLES, true, NULL },
    { "latitude", LATITUDE_TITLES "|y", false, NULL },
    { "longitude", "longitude|lon|lng|long|länge|längengrad|longitud|x", false, NULL },
    { "weight", WEIGHT_TITLES, true, title_rank_place_weight },
};

/* Reads degrees, also as 59.9° N and 59°54′36″N.  `sides` has the letters of the positive and the negative side. */
static bool read_degrees(Sheet *table, guint row, guint column, const char *sides, double *out, GError **error)
{
    const char *rest, *what = wanted[*sides == 'N' ? LATITUDE : LONGITUDE].what;
    if (!sheet_numeral(table, row, column, out, &rest, error))
        return false;
    if (isnan(*out) || !*rest)
        return sheet_number(table, row, column, what, out, error);

    /* Minutes and seconds of arc. */
    for (int part = 60;; part *= 60) {
        rest += strspn(rest, "°º′″’”'\" ");
        if (!g_ascii_isdigit(*rest) || part > 3600)
            break;
        *out += copysign(g_ascii_strtod(rest, (char **)&rest) / part, *out);
    }

    if (*rest == sides[1])
        *out = -fabs(*out);
    return !*rest || (strchr(sides, *rest) && !rest[1]) ||
           sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "%s '%s' is not a number; write degrees, such as 59.91",
                       what, sheet_cell(table, row, column));
}

static bool read_town(Sheet *table, guint row, const guint *at, Town *town, GError **error)
{
    town->weight = 1;
    if (!sheet_check_row(table, row, table->titles ? table->needed : table->width, error) ||
        !read_degrees(table, row, at[LATITUDE], "NS", &town->latitude, error) ||
        !read_degrees(table, row, at[LONGITUDE], "EW", &town->longitude, error))
        return false;

    if (fabs(town->latitude) > 90 || fabs(town->longitude) > 180)
        return sheet_fault(table, row, SIM_ERROR_RANGE, error,
                           "'%s, %g, %g' is out of range; use latitude -90 to 90 "
                           "and longitude -180 to 180",
                           sheet_cell(table, row, at[NAME]), town->latitude, town->longitude);

    return at[WEIGHT] >= table->width || weight_read(table, row, at[WEIGHT], &town->weight, error);
}

/* Fallback if no column has place names: takes the best column of other names, such as those of validators. */
static void find_other_names(Sheet *table, guint *at)
{
    int best_rank = 0;
    for (guint c = 0; c < table->width; c++) {
        int rank = title_match(table->titles[c], NAME_TITLES);
        if (rank > best_rank && c != at[LATITUDE] && c != at[LONGITUDE] && c != at[WEIGHT]) {
            best_rank = rank;
            at[NAME] = c;
        }
    }
    if (best_rank)
        sheet_role(table, "name", at[NAME]);
}

static bool lacks_coordinates(const Sheet *table, guint row, const guint *at)
{
    return cell_is_missing(sheet_cell(table, row, at[LATITUDE])) ||
           cell_is_missing(sheet_cell(table, row, at[LONGITUDE]));
}

static void town_clear(gpointer town)
{
    g_free(((Town *)town)->name);
}

static int rank_weight_without_peers(const char *title)
{
    return title_means_peers(title) ? 0 : title_rank_place_weight(title);
}

static bool open_table(Sheet *table, const char *path, guint *at, GError **error)
{
    if (!sheet_open(table, path, 2, error) || !sheet_columns(table, wanted, COLUMNS, at, error))
        return false;
    if (!weights_are_lists(table, at[NAME], at[WEIGHT]))
        return true;

    SheetColumn without_peers[COLUMNS];
    memcpy(without_peers, wanted, sizeof wanted);
    without_peers[WEIGHT].rank = rank_weight_without_peers;
    sheet_clear(table);
    return sheet_open(table, path, 2, error) && sheet_columns(table, without_peers, COLUMNS, at, error);
}

static bool read_towns(Sheet *table, guint *at, MissingCoordinates missing, GArray *towns, GError **error)
{
    if (!table->rows)
        return text_fault(table->text, SIM_ERROR_SYNTAX, error,
                          "no cities found; write lines 'NAME, LATITUDE, LONGITUDE, WEIGHT'");

    if (table->titles && at[NAME] == SHEET_NONE)
        find_other_names(table, at);

    bool unnamed = table->width < COLUMNS && cell_is_quantity(sheet_cell(table, 0, 0));
    if (!table->titles && !table->source.keys->len && (table->width > COLUMNS || unnamed))
        return sheet_fault(table, 0, SIM_ERROR_SYNTAX, error,
                           "%u columns without titles; write 'NAME, LATITUDE, "
                           "LONGITUDE, WEIGHT', or add a header with these words",
                           table->width);

    double total = 0;
    guint dropped = 0;
    for (guint row = 0; row < table->rows; row++) {
        Town town;
        if (table->titles && at[WEIGHT] != SHEET_NONE && cell_is_missing(sheet_cell(table, row, at[WEIGHT])))
            continue;

        bool incomplete = lacks_coordinates(table, row, at);
        if (incomplete && missing == COORDINATES_DROP) {
            dropped++;
            continue;
        }
        if (!read_town(table, row, at, &town, error)) {
            error_append(error, incomplete ? "to leave such rows out, write cities(FILE, missing = drop)" : NULL);
            return false;
        }

        town.name = sheet_name(table, row, at[NAME]);
        total += town.weight;
        g_array_append_val(towns, town);
    }

    if (dropped == table->rows)
        return sheet_fault(table, 0, SIM_ERROR_RANGE, error, "no city has coordinates; add them");
    if (total == 0)
        return sheet_fault(table, 0, SIM_ERROR_RANGE, error,
                           "no city has a weight above 0; add them, or remove the column");

    if (dropped)
        sheet_note(table, "%u without coordinates left out", dropped);
    if (towns->len + dropped < table->rows)
        sheet_note(table, "%u without a weight left out", table->rows - towns->len - dropped);
    if (at[WEIGHT] >= table->width && !table_source_value(&table->source, "weight"))
        sheet_note(table, "no column 'weight', so all cities have the same weight");
    sheet_tell(table);
    return true;
}

GArray *cities_load(const char *path, MissingCoordinates missing, GError **error)
{
    g_auto(Sheet) table = { 0 };
    guint at[COLUMNS];
    if (!open_table(&table, path, at, error)) {
        sheet_blame_geojson(&table, error);
        return NULL;
    }

    g_autoptr(GArray) towns = g_array_new(FALSE, FALSE, sizeof(Town));
    g_array_set_clear_func(towns, town_clear);
    return read_towns(&table, at, missing, towns, error) ? g_steal_pointer(&towns) : NULL;
}
