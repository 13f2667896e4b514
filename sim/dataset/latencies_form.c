/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Detects the form of a file with latencies from its first lines and the number of its lines. */
#include <math.h>
#include <string.h>

#include "dataset/latencies_form.h"

enum { SAMPLE = 4 };

/* The start of a file: `count` lines with data.  The whole file has `lines` lines with data. */
typedef struct {
    Text text;                      /* a copy of the first lines */
    Csv table;
    GPtrArray *rows[SAMPLE];        /* the fields of each line */
    guint count, lines;
} Sample;

bool latency_value(const Csv *table, const char *field, double *out)
{
    static const char *const words[] = { "", "-", "NA", "nan", "NaN", "NAN", "null", "None", NULL };
    *out = NAN;
    if (!g_strv_contains(words, field) && !csv_is_number(table, field, out)) return false;
    if (*out <= 0) *out = NAN;
    return true;
}

static const char *field(const Sample *sample, guint row, guint column) { return sample->rows[row]->pdata[column]; }

static void take_sample(Sample *sample, const Text *text)
{
    const char *end = text->next;
    *sample = (Sample){ .text = { .file = text->file } };
    for (const char *p = text->next; p && *p; p = strchr(p, '\n') ? strchr(p, '\n') + 1 : NULL) {
        const char *start = p + strspn(p, " \t\r");
        if (!*start || strchr("\n#", *start)) continue;
        if (sample->lines++ < SAMPLE) end = p + strcspn(p, "\n");
    }
    sample->text.next = sample->text.data = g_strndup(text->next ? text->next : "", (gsize)(end - text->next));
    csv_start(&sample->table, &sample->text);
    while (sample->count < SAMPLE && csv_next(&sample->table, NULL) && sample->table.fields->len)
        sample->rows[sample->count++] = g_ptr_array_copy(sample->table.fields, NULL, NULL);
}

static void clear_sample(Sample *sample)
{
    for (guint i = 0; i < sample->count; i++) g_ptr_array_unref(sample->rows[i]);
    csv_clear(&sample->table);
    g_free(sample->text.data);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Sample, clear_sample)

/* Checks a row, starting at column `from`.  True if it has at least one number, and otherwise only missing values. */
static bool has_values(const Sample *sample, guint row, guint from)
{
    double value;
    guint numbers = 0;
    for (guint i = from; i < sample->rows[row]->len; i++) {
        if (!latency_value(&sample->table, field(sample, row, i), &value)) return false;
        numbers += csv_is_number(&sample->table, field(sample, row, i), &value);
    }
    return numbers > 0;
}

/* True if the diagonal of the matrix has no latencies.  The matrix starts in row `first` of the sample. */
static bool has_empty_diagonal(const Sample *sample, guint first)
{
    double value;
    for (guint row = first; row < sample->count; row++) {
        guint column = row - first;
        if (column >= sample->rows[row]->len || !latency_value(&sample->table, field(sample, row, column), &value) ||
            !isnan(value)) return false;
    }
    return true;
}

static bool has_whole_ids(const Sample *sample)
{
    uint64_t id;
    for (guint row = 0; row < sample->count; row++)
        for (guint i = 0; i < 2; i++)
            if (i >= sample->rows[row]->len || !parse_count(field(sample, row, i), &id, NULL)) return false;
    return true;
}

/* True if the rows have the same labels as the columns. */
static bool has_row_labels(const Sample *sample)
{
    if (sample->count < 2) return false;
    const GPtrArray *titles = sample->rows[0], *row = sample->rows[1];
    bool corner = titles->len == row->len;
    double value;
    uint64_t label, before = 0;
    if ((!corner && titles->len + 1 != row->len) || titles->len < 2u + corner || !has_values(sample, 1, 1))
        return false;
    if (strcmp(field(sample, 1, 0), field(sample, 0, corner)) != 0) return false;
    if (!csv_is_number(&sample->table, field(sample, 0, corner), &value)) return true;
    /* The first line has numbers, which can be labels or latencies.  They are labels only if they count up from 0 or
     * 1. */
    for (guint i = corner; i < titles->len; i++, before = label)
        if (!parse_count(titles->pdata[i], &label, NULL) || (i > corner ? label != before + 1 : label > 1))
            return false;
    return !corner || !*field(sample, 0, 0);
}

static LatencyForm judge(const Sample *sample, const Text *text, const LatencyFile *file, GError **error)
{
    guint width = sample->rows[0]->len;
    double value;
    bool titles = !has_values(sample, 0, 0), list = width == 3 && !titles && has_whole_ids(sample);
    if (file->from && titles) return FORM_TABLE;
    if (file->from)
        return text_fault(text, SIM_ERROR_SYNTAX, error,
                          "the first line has no column names; remove the keys 'from', 'to' and 'value'"),
               FORM_WRONG;
    if (file->form != FORM_PAIRS && has_row_labels(sample)) return FORM_LABELLED;
    /* A first line such as "paris rome 5" is a pair with its value; it does not contain column names. */
    if (file->form != FORM_MATRIX && width == 3 && *field(sample, 0, 0) &&
        csv_is_number(&sample->table, field(sample, 0, 2), &value) &&
        !csv_is_number(&sample->table, field(sample, 0, 1), &value)) return FORM_LIST;
    if (file->form == FORM_PAIRS) return titles ? FORM_TABLE : FORM_LIST;
    if (titles && sample->lines == width - 1 && has_values(sample, 0, 1)) return FORM_ROW_LABELS;
    bool square = sample->lines == width + titles && sample->count > titles && has_values(sample, titles, 0);
    if (file->form == FORM_MATRIX) return titles ? FORM_TITLED : FORM_PLAIN;
    if (titles) return square && (width != 3 || has_empty_diagonal(sample, 1)) ? FORM_TITLED : FORM_TABLE;
    if (!list || ((square || sample->lines < 3) && has_empty_diagonal(sample, 0))) return FORM_PLAIN;
    if (!square) return FORM_LIST;
    text_fault(text, SIM_ERROR_SYNTAX, error, "3 lines with 3 numbers can be a matrix or a list of pairs; "
               "add form = matrix or form = pairs");
    return FORM_WRONG;
}

LatencyForm latency_form(const Text *text, const LatencyFile *file, GError **error)
{
    g_auto(Sample) sample = { 0 };
    Text at = *text;
    at.line++;
    take_sample(&sample, text);
    if (!sample.count) return text_fault(&at, SIM_ERROR_SYNTAX, error, "no lines with data found"), FORM_WRONG;
    return judge(&sample, &at, file, error);
}

bool latencies_is_matrix(const Text *text)
{
    g_auto(Sample) sample = { 0 };
    take_sample(&sample, text);
    if (sample.count < 2) return false;
    if (has_row_labels(&sample)) return sample.lines == sample.rows[1]->len;
    guint width = sample.rows[0]->len, titles = !has_values(&sample, 0, 0);
    bool square = width > 2 && sample.lines == width + titles && has_values(&sample, titles, 0);
    return square && (width > 3 || has_empty_diagonal(&sample, titles));
}
