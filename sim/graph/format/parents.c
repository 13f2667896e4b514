/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A tree as a table in which each node names its parent. */

#include "graph/format/draft.h"

static bool is_parent_title(const char *title)
{
    return title_match(title, "parent|parentid|parentnode|parentname|upstream") > TITLE_PART;
}

/* Returns how many cells of the column `parents` are also in the column `nodes`. */
static guint count_references(const Sheet *table, guint parents, guint nodes)
{
    g_autoptr(GHashTable) names = sheet_column_set(table, 1, nodes);
    guint count = 0;
    for (guint row = 1; row < table->rows; row++)
        count += g_hash_table_contains(names, sheet_cell(table, row, parents));
    return count;
}

static bool find_columns(const Sheet *table, guint header, guint ends[2])
{
    guint parents = 0;
    while (parents < table->width && !is_parent_title(sheet_cell(table, header, parents)))
        parents++;
    if (parents == table->width || sheet_has_value(table, header))
        return false;

    /* Of `id` and `name`, the parents refer to one. */
    guint nodes = SHEET_NONE;
    guint max_references = 0;
    for (guint c = 0; c < table->width; c++) {
        if (title_match(sheet_cell(table, header, c), HOST_TITLES "|peer|child") <= TITLE_PART)
            continue;

        guint references = count_references(table, parents, c);
        if (nodes == SHEET_NONE || references > max_references) {
            nodes = c;
            max_references = references;
        }
    }

    ends[0] = MIN(nodes, parents);
    ends[1] = MAX(nodes, parents);

    /* Beside other columns, `upstream` can be a bandwidth or a provider. */
    bool is_doubtful = ends[1] > 1 && title_match(sheet_cell(table, header, parents), "upstream");
    return nodes != SHEET_NONE && (!is_doubtful || 2 * max_references >= table->rows - header - 1);
}

guint parents_find_header(const Sheet *table, guint ends[2])
{
    if (table->rows && find_columns(table, 0, ends))
        return 0;

    /* A row above the header that groups its titles has gaps; a link has none. */
    bool has_gap = table->rows > 2 && (!*sheet_cell(table, 0, 0) || !*sheet_cell(table, 0, 1));
    return has_gap && find_columns(table, 1, ends) ? 1 : SHEET_NONE;
}

static bool means_no_parent(const char *cell)
{
    double number;
    return cell_is_missing(cell) || (text_is_number(cell, &number) && number == -1);
}

bool parents_adopt_comment(Sheet *table)
{
    guint ends[2];
    if (!table->rows || !sheet_has_value(table, 0) || !sheet_show_comment(table))
        return false;

    bool has_titles = find_columns(table, 0, ends);
    for (guint row = 1; has_titles && row < table->rows; row++)
        if (means_no_parent(sheet_cell(table, row, ends[0])) || means_no_parent(sheet_cell(table, row, ends[1]))) {
            sheet_note(table, SHEET_COMMENT_IS_HEADER, sheet_row(table, 0)->line);
            return true;
        }

    sheet_hide_comment(table);
    return false;
}

/* A word such as NA is a name if it has a row of its own, or several children that are not numbered. */
static bool *find_roots(const Sheet *table, guint parents, guint nodes)
{
    g_autoptr(GHashTable) names = sheet_column_set(table, 0, nodes);
    bool *is_root = g_new0(bool, table->rows + 1);
    guint words = 0;
    for (guint row = 0; row < table->rows; row++) {
        const char *parent = sheet_cell(table, row, parents);
        is_root[row] =
            means_no_parent(parent) && *sheet_cell(table, row, nodes) && !g_hash_table_contains(names, parent);
        words +=
            is_root[row] && g_ascii_strcasecmp(parent, "NA") == 0 && !cell_is_quantity(sheet_cell(table, row, nodes));
    }

    for (guint row = 0; words > 1 && row < table->rows; row++)
        is_root[row] &= g_ascii_strcasecmp(sheet_cell(table, row, parents), "NA") != 0;
    return is_root;
}

GPtrArray *parents_take_roots(Sheet *table, guint ends[2])
{
    GPtrArray *roots = g_ptr_array_new();
    if (MAX(ends[0], ends[1]) >= table->width)
        return roots;

    bool is_second = is_parent_title(table->titles[ends[1]]);
    guint parents = ends[is_second];
    guint nodes = ends[!is_second];
    if (!is_parent_title(table->titles[parents]))
        return roots;

    g_autofree bool *is_root = find_roots(table, parents, nodes);
    for (guint row = 0; row < table->rows; row++)
        if (is_root[row])
            g_ptr_array_add(roots, (char *)sheet_cell(table, row, nodes));
    if (!roots->len)
        return roots;

    sheet_note(table, "%s is read as a root, without a parent", (char *)roots->pdata[0]);
    sheet_remove_rows(table, is_root);
    ends[0] = parents;
    ends[1] = nodes;
    return roots;
}
