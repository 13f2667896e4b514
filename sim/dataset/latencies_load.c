/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "core/suggest.h"
#include "dataset/latencies_form.h"

typedef struct {
    const LatencyFile *file;
    Text *text;
    Csv table;
    GError **error;
    /* The pairs that were read so far; only for FORM_LIST and FORM_TABLE. */
    GHashTable *ids;            /* maps the name of a place to (its number + 1); the keys are stored in `names` */
    GPtrArray *names;           /* names of the places, in the order of the file */
    GArray *samples;            /* array of Sample, one per line with a value */
    uint32_t listed;            /* number of lines, with or without a value */
} Reader;

typedef struct { double value; uint32_t from, to; } Sample;         /* `value` is first, for compare_doubles() */

/* Reports a syntax error in the current line, and returns false.  The arguments are those of printf(). */
#define fault(reader, ...) text_fault((reader)->text, SIM_ERROR_SYNTAX, (reader)->error, __VA_ARGS__)

static const char *field(const Reader *reader, guint i) { return csv_field(&reader->table, i); }

/* Reads the value in column `i` of the current line; NaN if there is none. */
static bool read_value(Reader *reader, guint i, double *out)
{
    if (!latency_value(&reader->table, field(reader, i), out))
        return fault(reader, "value '%s' in column %u is not a finite number; write NaN if there is no value",
                     field(reader, i), i + 1);
    return isnan(*out) || csv_number(&reader->table, field(reader, i), "value", out, reader->error);
}

static bool next(Reader *reader) { return csv_next(&reader->table, reader->error); }

/* Reads the rows of a matrix, starting with the current line.  `from` is 1 if each row starts with a label, else 0.
 * Appends these labels to `labels`, unless it is NULL. */
static Latencies *read_rows(Reader *reader, guint columns, guint from, GPtrArray *labels)
{
    g_autoptr(GArray) cells = g_array_new(FALSE, FALSE, sizeof(double));
    uint32_t rows = 0;
    if (columns < 2 || columns > LATENCIES_MOST_ROWS)
        return text_fault(reader->text, SIM_ERROR_RANGE, reader->error,
                          "%u values in the first line; use a matrix with 2 to %u columns", columns,
                          LATENCIES_MOST_ROWS), NULL;
    for (const GPtrArray *fields = reader->table.fields; fields->len; rows++) {
        if (!csv_check_width(&reader->table, columns + from, reader->error)) return NULL;
        if (rows == columns) return fault(reader, "more lines than the %u columns; use a square matrix", columns), NULL;
        if (labels) g_ptr_array_add(labels, g_strdup(field(reader, 0)));
        for (guint i = from; i < columns + from; i++) {
            double value;
            if (!read_value(reader, i, &value)) return NULL;
            g_array_append_val(cells, value);
        }
        if (!next(reader)) return NULL;
    }
    if (rows < columns)
        return fault(reader, "%u lines, but %u columns; use a square matrix, or add form = pairs", rows, columns), NULL;
    return latencies_new(rows, g_array_steal(cells, NULL));
}

static Latencies *read_matrix(Reader *reader, LatencyForm form)
{
    static const char *const notes[] = {
        [FORM_PLAIN] = "", [FORM_TITLED] = " with column labels", [FORM_LABELLED] = " with labels",
        [FORM_ROW_LABELS] = " with row labels",
    };
    bool titles = form == FORM_TITLED || form == FORM_LABELLED;
    guint from = form == FORM_LABELLED || form == FORM_ROW_LABELS;
    g_autoptr(GPtrArray) labels = g_ptr_array_new_with_free_func(g_free);
    if (!next(reader)) return NULL;
    for (guint i = 0; titles && i < reader->table.fields->len; i++) g_ptr_array_add(labels, g_strdup(field(reader, i)));
    if (titles && !next(reader)) return NULL;
    guint columns = reader->table.fields->len - from;
    if (titles && reader->table.fields->len && labels->len < columns)
        return fault(reader, "%u values, but only %u column labels; add a label for each column", columns,
                     labels->len), NULL;
    if (labels->len > columns) g_ptr_array_remove_index(labels, 0);         /* drop the label in the top left corner */
    Latencies *l = read_rows(reader, columns, from, form == FORM_ROW_LABELS ? labels : NULL);
    if (!l) return NULL;
    g_string_append_printf(l->notes, "%u rows%s", columns, notes[form]);
    g_ptr_array_add(labels, NULL);
    if (form != FORM_PLAIN) l->names = (char **)g_ptr_array_steal(labels, NULL);
    return l;
}

/* Returns the number of the place with this name.  A new name gets a new number. */
static uint32_t row_of(Reader *reader, const char *name)
{
    gpointer known = g_hash_table_lookup(reader->ids, name);
    if (known) return GPOINTER_TO_UINT(known) - 1;
    char *copy = g_strdup(name);
    g_ptr_array_add(reader->names, copy);
    g_hash_table_insert(reader->ids, copy, GUINT_TO_POINTER(reader->names->len));
    return reader->names->len - 1;
}

static int by_pair(const void *a, const void *b)
{
    const Sample *x = a, *y = b;
    return x->from != y->from ? compare_u32(&x->from, &y->from) : compare_u32(&x->to, &y->to);
}

static double reduce(Sample *samples, guint count, Repeats repeats)
{
    if (count == 1) return samples->value;
    double sum = 0;
    for (guint i = 0; i < count; i++) sum += samples[i].value;
    if (repeats == REPEATS_MEAN) return sum / count;
    qsort(samples, count, sizeof *samples, compare_doubles);
    if (repeats == REPEATS_MIN) return samples->value;
    return (samples[(count - 1) / 2].value + samples[count / 2].value) / 2;
}

/* Compares two names that are whole numbers. */
static int by_number(const void *a, const void *b)
{
    uint64_t x = 0, y = 0;
    parse_count(*(char *const *)a, &x, NULL);
    parse_count(*(char *const *)b, &y, NULL);
    return compare_u64(&x, &y);
}

/* If the names of all places are whole numbers, sorts the places by these numbers. */
static void sort_rows(Reader *reader)
{
    GPtrArray *names = reader->names;
    uint64_t number;
    for (guint i = 0; i < names->len; i++)
        if (!parse_count(names->pdata[i], &number, NULL)) return;
    g_ptr_array_sort(names, by_number);
    g_autofree uint32_t *new_of = g_new(uint32_t, names->len);
    for (guint i = 0; i < names->len; i++) new_of[row_of(reader, names->pdata[i])] = i;
    for (guint i = 0; i < reader->samples->len; i++) {
        Sample *sample = &g_array_index(reader->samples, Sample, i);
        sample->from = new_of[sample->from];
        sample->to = new_of[sample->to];
    }
}

/* True if some pair has values for both directions. */
static bool has_both_directions(const Latencies *l)
{
    for (size_t i = 0; i < l->rows; i++)
        for (size_t j = 0; j < i; j++)
            if (!isnan(l->cells[i * l->rows + j]) && !isnan(l->cells[j * l->rows + i])) return true;
    return false;
}

/* Makes a matrix of all pairs that were read.  The matrix takes the names of the places from the reader. */
static Latencies *join_pairs(Reader *reader)
{
    uint32_t rows = reader->names->len, pairs = 0;
    GArray *samples = reader->samples;
    if (rows < 2)
        return error_set(reader->error, SIM_ERROR_SYNTAX, "%s: only %u place%s; add at least 2 places",
                         reader->text->file, rows, rows == 1 ? "" : "s"), NULL;
    sort_rows(reader);
    g_autoptr(Latencies) l = latencies_new(rows, g_new(double, (size_t)rows * rows));
    for (size_t i = 0; i < (size_t)rows * rows; i++) l->cells[i] = NAN;
    g_ptr_array_add(reader->names, NULL);
    l->names = (char **)g_ptr_array_steal(reader->names, NULL);
    g_array_sort(samples, by_pair);             /* stable: the values of a pair stay in the order of the file */
    for (guint i = 0, count; i < samples->len; i += count, pairs++) {
        Sample *first = &g_array_index(samples, Sample, i);
        for (count = 1; i + count < samples->len && by_pair(first, first + count) == 0; ) count++;
        if (count > 1 && reader->file->repeats == REPEATS_REFUSE)
            return error_set(reader->error, SIM_ERROR_SYNTAX,
                             "%s: the pair from %s to %s has %u values; add repeats = min, mean or median",
                             reader->text->file, l->names[first->from], l->names[first->to], count), NULL;
        l->cells[(size_t)first->from * rows + first->to] = reduce(first, count, reader->file->repeats);
    }
    g_string_append_printf(l->notes, "%u rows, %u pairs from %u lines", rows, pairs, reader->listed);
    if (pairs < samples->len) g_string_append(l->notes, ", repeated pairs combined");
    if (!has_both_directions(l)) {
        latencies_fill_reverse(l);
        g_string_append(l->notes, ", each value is used for both directions");
    }
    return g_steal_pointer(&l);
}

static bool add_pair(Reader *reader, const guint *columns)
{
    const char *from = field(reader, columns[0]), *to = field(reader, columns[1]);
    Sample sample;
    if (!*from || !*to) return fault(reader, "a place of the pair has no name; write both names");
    if (!read_value(reader, columns[2], &sample.value)) return false;
    sample.from = row_of(reader, from);
    sample.to = row_of(reader, to);
    reader->listed++;
    if (!isnan(sample.value)) g_array_append_val(reader->samples, sample);
    return reader->names->len <= LATENCIES_MOST_ROWS ||
           text_fault(reader->text, SIM_ERROR_RANGE, reader->error, "more than %u places", LATENCIES_MOST_ROWS);
}

static bool find_column(const Reader *reader, const char *name, guint *out)
{
    if (g_ptr_array_find_with_equal_func(reader->table.fields, name, g_str_equal, out)) return true;
    g_autofree char *hint = suggest_from(name, reader->table.fields);
    return text_fault(reader->text, SIM_ERROR_UNKNOWN, reader->error, "unknown column '%s'%s", name, hint);
}

/* Sets `columns` to the positions of the three columns to read.  Finds them by the names that the user gives.  If the
 * user gives no names, the table must have three columns. */
static bool read_titles(Reader *reader, guint *columns)
{
    const LatencyFile *file = reader->file;
    /* A table from pandas has 4 columns.  The first one has no name and contains row numbers, so skip it. */
    guint width = reader->table.fields->len, index = width == 4 && !*field(reader, 0);
    if (file->from)
        return find_column(reader, file->from, &columns[0]) && find_column(reader, file->to, &columns[1]) &&
               find_column(reader, file->value, &columns[2]);
    if (width < 3)
        return fault(reader, "the first line has fewer than three column names; "
                     "use a matrix, or a table with the columns from, to and value");
    for (guint i = 0; i < 3; i++) columns[i] = i + index;
    if (width == 3 + index) return true;
    g_ptr_array_add(reader->table.fields, NULL);
    g_autofree char *all = g_strjoinv(", ", (char **)reader->table.fields->pdata);
    return fault(reader, "the columns are %s; set 'from', 'to' and 'value' to three of them", all);
}

static Latencies *read_list(Reader *reader, bool titles)
{
    guint columns[] = { 0, 1, 2 };
    if (!next(reader)) return NULL;
    guint width = reader->table.fields->len;
    if (titles && (!read_titles(reader, columns) || !next(reader))) return NULL;
    if (width < 3 && !titles)
        return fault(reader, "%u column%s; write 'from to value'", width, width == 1 ? "" : "s"), NULL;
    while (reader->table.fields->len)
        if (!csv_check_width(&reader->table, width, reader->error) || !add_pair(reader, columns) || !next(reader))
            return NULL;
    return join_pairs(reader);
}

/* Splits "i,j value" into three fields; false if the line has another form. */
static bool split_pair(char *line, GPtrArray *fields)
{
    size_t from = strcspn(line, ", \t"), to = line[from] == ',' ? strcspn(line + from + 1, ", \t;") : 0;
    if (!from || !to) return false;
    char *rest = line + from + 1 + to, *value = rest + strspn(rest, " \t");
    if (value == rest || !*value || strpbrk(value, ",; \t")) return false;
    line[from] = *rest = '\0';
    g_ptr_array_set_size(fields, 0);
    g_ptr_array_add(fields, line);
    g_ptr_array_add(fields, line + from + 1);
    g_ptr_array_add(fields, value);
    return true;
}

/* True for a header line in a file of the simulator p2psim, such as the data set "King". */
static bool is_king(const char *line)
{
    return g_str_has_prefix(line, "topology ") || g_str_has_prefix(line, "failure_model ") ||
           g_str_has_prefix(line, "node ");
}

static Latencies *read_pairs(Reader *reader)
{
    static const guint columns[] = { 0, 1, 2 };
    for (char *line; (line = text_data_line(reader->text)); ) {
        if (is_king(line)) continue;
        if (!split_pair(line, reader->table.fields))
            return fault(reader, "wrong line '%s'; write 'i,j value' as in the first line", line), NULL;
        if (!add_pair(reader, columns)) return NULL;
    }
    return join_pairs(reader);
}

/* True if the file has the format of p2psim: its first line with data is "i,j value" or a header line. */
static bool has_pairs(const Text *text)
{
    const char *p = text->next;
    while (p && (*p == '#' || g_ascii_isspace(*p))) p = strchr(p, '\n') ? strchr(p, '\n') + 1 : NULL;
    g_autofree char *line = g_strndup(p ? p : "", p ? strcspn(p, "\r\n") : 0);
    g_autoptr(GPtrArray) fields = g_ptr_array_new();
    return is_king(line) || split_pair(line, fields);
}

Latencies *latencies_read(Text *text, const LatencyFile *file, GError **error)
{
    bool pairs = !file->from && has_pairs(text);
    LatencyForm form = pairs ? FORM_LIST : latency_form(text, file, error);
    if (form == FORM_WRONG) return NULL;
    g_autoptr(GHashTable) ids = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GArray) samples = g_array_new(FALSE, FALSE, sizeof(Sample));
    Reader reader = { .file = file, .text = text, .error = error, .ids = ids, .names = names, .samples = samples };
    csv_start(&reader.table, text);
    Latencies *l = pairs ? read_pairs(&reader)
                 : form == FORM_LIST || form == FORM_TABLE ? read_list(&reader, form == FORM_TABLE)
                 : read_matrix(&reader, form);
    csv_clear(&reader.table);
    return l;
}

Latencies *latencies_load(const LatencyFile *file, GError **error)
{
    g_auto(Text) text = { 0 };
    if (!text_open(&text, file->path, error) || !text_check_encoding(&text, error)) return NULL;
    return latencies_read(&text, file, error);
}
