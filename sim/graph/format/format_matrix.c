/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads adjacency matrices, with or without labels, as written by pandas and R.  A number above 0 is the weight of a
 * link. */
#include <math.h>
#include <string.h>

#include "dataset/latencies.h"
#include "graph/format/draft.h"

/* True for the numbers that programs use for infinity, such as 999, 1e9 and the largest integers. */
static bool looks_infinite(double value)
{
    for (int digits = 3; digits <= 20; digits++)
        if (value == pow(10, digits) - 1 || (digits >= 6 && value == pow(10, digits)))
            return true;
    return value == INT16_MAX || value == UINT16_MAX || value == INT32_MAX || value == UINT32_MAX ||
           value >= (double)INT64_MAX;
}

/* Empties the cells that mean no link, and looks for others that may mean it. */
static void apply_no_link(Draft *draft, Latencies *matrix)
{
    double largest = 0;
    size_t count = 0;
    for (size_t i = 0; i < (size_t)matrix->rows * matrix->rows; i++) {
        double value = matrix->cells[i];
        bool is_diagonal = i % (matrix->rows + 1) == 0;
        if (value == draft->no_link) {
            matrix->cells[i] = NAN;
            draft->has_no_link = true;
        } else if (value >= largest && !is_diagonal) {
            count = value > largest ? 1 : count + 1;
            largest = value;
        }
    }

    draft->is_matrix = true;
    draft->placeholder = count > 1 && looks_infinite(largest) ? largest : 0;
}

bool format_matrix(Draft *draft)
{
    const LatencyFile form = { .form = FORM_MATRIX, .has_links = true };
    g_autoptr(Latencies) matrix = latencies_read(draft->text, &form, draft->error);
    if (!matrix) return false;
    apply_no_link(draft, matrix);
    DraftColumn *weight = draft_column(draft, "weight");
    const char *guesses = strstr(matrix->notes->str, "; ");
    if (guesses) draft_note(draft, "%s", guesses + 2);
    draft->directed = true;
    if (!matrix->names && !draft->rival && matrix->rows <= LINK_VALUES_MOST)
        draft->rival = "if each line is a link, write format = csv";
    for (uint32_t i = 0; i < matrix->rows; i++) {
        g_autofree char *number = g_strdup_printf("%u", i);
        if (!draft_named_node(draft, matrix->names ? matrix->names[i] : number)) return false;
    }
    for (uint32_t i = 0; i < matrix->rows; i++)
        for (uint32_t j = 0; j < matrix->rows; j++) {
            double value = matrix->cells[(size_t)i * matrix->rows + j];
            if (isnan(value)) continue;
            draft_link_row(draft, draft->links.count, matrix->lines ? matrix->lines[i] : 0);
            draft_link(draft, i, j);
            draft_value(weight, value);
        }
    return true;
}
