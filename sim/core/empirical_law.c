/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/empirical_law.h"

#include "core/compare.h"
#include "core/table/probes.h"
#include "core/table/sheet.h"

#define LATENCY_TITLES "latency|delay|rtt|ping"
#define TIME_TITLES "value|" LATENCY_TITLES "|duration|session|downtime|interval"

/* True if the title is about a time, unlike "avg_load" and "ping_id". */
static bool means_time(const char *title)
{
    g_autofree char *words = title_words(title);
    if (title_unit(title, UNIT_TIME) || title_match(title, "avg|mean|average") > TITLE_PART)
        return true;
    return title_match(title, TIME_TITLES "|time") &&
           !g_regex_match_simple("\\|(id|no|nr|number|seq|index|size)\\|$", words, G_REGEX_RAW, 0);
}

/* The "min" of rtt_min is no unit, so this is no whole title. */
static int rank_latency(const char *title)
{
    int named = title_match(title, TIME_TITLES "|time|ms"), latency = title_rank_latency(title);
    if (title_match(title, "value|" LATENCY_TITLES) > TITLE_PART && !title_says(title, "min"))
        return named;
    if (latency >= TITLE_LATENCY)
        return means_time(title) ? TITLE_PART + 500 + latency : latency;
    return named > TITLE_PART ? named - 500 : named;
}

/* For other times than latencies, a title such as `duration` is better than one such as rtt_avg. */
static int rank_time(const char *title)
{
    int named = title_match(title, TIME_TITLES);
    return named > TITLE_PART && !title_says(title, LATENCY_TITLES) ? named : rank_latency(title);
}

static int rank_size(const char *title)
{
    return title_match(title, "value|size|bytes|length");
}

static int rank_bandwidth(const char *title)
{
    return title_match(title, "value|bandwidth|rate|speed|throughput|upload|download");
}

static int rank_rate(const char *title)
{
    return title_match(title, "value|rate");
}
static int rank_share(const char *title)
{
    return title_match(title, "value|share");
}

static int rank_number(const char *title)
{
    return title_match(title, "value") > TITLE_PART ? TITLE_WHOLE + 1 : title_rank_weight(title);
}

#define IF_ALL_ARE_VALUES "if all are measurements, write one value per line"

static bool refuse_untitled(Sheet *table, GError **error)
{
    g_autofree char *ranges = sheet_ranges(table, NULL);
    if (ranges)
        return sheet_fault(table, 0, SIM_ERROR_SYNTAX, error,
                           "no header, and %s; choose one with empirical(FILE, value = NUMBER), or " IF_ALL_ARE_VALUES,
                           ranges);

    guint column = sheet_last_numbers(table);
    if (column == SHEET_NONE)
        return sheet_fault(table, 0, SIM_ERROR_SYNTAX, error, "no column has numbers; write one value per line");
    return sheet_fault(table, 0, SIM_ERROR_SYNTAX, error,
                       "%u columns, and no header; choose one by its number, as in empirical(FILE, value = %u)",
                       table->width, column + 1);
}

static bool find_column(Sheet *table, const SheetColumn *wanted, guint *column, GError **error)
{
    if (sheet_columns(table, wanted, 1, column, error))
        return table->titles || table->width < 2 || table_source_value(&table->source, "value") ||
               refuse_untitled(table, error);

    g_autofree char *ranges = table->titles ? sheet_ranges(table, NULL) : NULL;
    error_append(error, ranges);
    return false;
}

/* Other times, such as that between two arrivals, can be 0. */
static ProbeOutcome judge_cell(const char *cell, Unit unit, bool has_probes)
{
    if (cell_is_missing(cell))
        return PROBE_MISSING;

    ProbeOutcome outcome = unit == UNIT_TIME ? probe_outcome(cell) : PROBE_ANSWERED;
    return has_probes || outcome == PROBE_NEGATIVE ? outcome : PROBE_ANSWERED;
}

/* Appends the zeros to `values`, or says that they are left out. */
static bool settle_zeros(Sheet *table, guint zeros, GArray *values, GError **error)
{
    const char *choice = table_source_value(&table->source, "zero");
    bool keeps = g_strcmp0(choice, "keep") == 0;
    if (choice && !keeps && !g_str_equal(choice, "missing"))
        return error_set(error, SIM_ERROR_UNKNOWN, "zero: unknown value '%s'; use missing or keep", choice);
    if (!zeros)
        return true;

    if (!keeps && values->len) {
        sheet_note(table, "%u value%s of 0 left out, because 0 marks a failed measurement; " PROBE_KEEP_ZEROS, zeros,
                   zeros == 1 ? "" : "s");
        return true;
    }

    if (!keeps)
        sheet_note(table, "all values are 0, so they are not read as failed measurements");
    g_array_set_size(values, values->len + zeros);
    return true;
}

static bool read_column(Sheet *table, guint column, Unit unit, GArray *values, GError **error)
{
    guint counts[PROBE_OUTCOMES] = { 0 };
    for (guint row = 0; row < table->rows; row++) {
        if (!sheet_check_row(table, row, 0, error))
            return false;

        ProbeOutcome outcome = judge_cell(sheet_cell(table, row, column), unit, table->has_probes);
        counts[outcome]++;
        if (outcome != PROBE_ANSWERED)
            continue;

        double value;
        if (!sheet_quantity(table, row, column, unit, &value, error))
            return false;
        g_array_append_val(values, value);
    }

    guint missing = counts[PROBE_MISSING];
    guint negative = counts[PROBE_NEGATIVE];
    if (missing)
        sheet_note(table, "%u missing value%s left out", missing, missing == 1 ? "" : "s");
    if (negative)
        sheet_note(table, "%u negative value%s left out", negative, negative == 1 ? "" : "s");
    return settle_zeros(table, counts[PROBE_ZERO], values, error);
}

static bool read_law(const char *path, Unit unit, bool has_probes, Distribution *out, GError **error)
{
    static int (*const ranks[])(const char *title) = {
        [UNIT_TIME] = rank_time, [UNIT_SIZE] = rank_size,   [UNIT_BANDWIDTH] = rank_bandwidth,
        [UNIT_RATE] = rank_rate, [UNIT_SHARE] = rank_share, [UNIT_NONE] = rank_number,
    };
    const SheetColumn wanted = { "values", "value", false, has_probes ? rank_latency : ranks[unit] };
    g_auto(Sheet) table = { .takes_unit = unit != UNIT_NONE && unit != UNIT_SHARE,
                            .has_probes = has_probes,
                            .ignored = "count|frequency|probability" };
    guint column;
    if (!sheet_open(&table, path, 1, error) || !find_column(&table, &wanted, &column, error))
        return false;

    g_autoptr(GArray) values = g_array_new(FALSE, TRUE, sizeof(double));
    if (!read_column(&table, column, unit, values, error))
        return false;
    if (!values->len)
        return text_fault(table.text, SIM_ERROR_FILE, error, "no values found; write one value with its unit per line");

    if (unit == UNIT_TIME && table.titles && column < table.width && title_is_round_trip(table.titles[column]))
        sheet_note(&table,
                   "the round-trip times in '%s' are used as they are; for one-way latencies, halve them in the file",
                   table.titles[column]);
    sheet_tell(&table);

    g_array_sort(values, compare_doubles);
    *out = (Distribution){ .kind = LAW_EMPIRICAL, .count = values->len };
    out->values = (double *)g_array_free(g_steal_pointer(&values), FALSE);
    return true;
}

bool empirical_law_read(const char *text, Unit unit, const char *directory, Distribution *out, GError **error)
{
    g_autofree char *path = table_source_typed(text, directory);
    return read_law(path, unit, false, out, error);
}

bool latency_log_check(const char *source, GError **error)
{
    enum { START_BYTES = 1000 };
    g_auto(TableSource) parsed = { 0 };
    table_source_parse(&parsed, source);
    g_auto(Text) text = { 0 };
    g_autofree char *start = text_open(&text, parsed.path, NULL) ? g_strndup(text.data, START_BYTES) : NULL;
    if (!start || !g_regex_match_simple("^[^#,\n]*(bytes|Reply) from .* time[=<][0-9]", start,
                                        G_REGEX_RAW | G_REGEX_MULTILINE, 0))
        return true;

    g_clear_error(error);
    return error_set(
        error, SIM_ERROR_SYNTAX,
        "%s is the output of ping, not a table; extract its round-trip times for empirical(times.txt) with: "
        "grep -o 'time[=<][0-9.]* *ms' FILE | cut -c 6- > times.txt",
        parsed.path);
}

char *latency_log_candidates(const char *path)
{
    const SheetColumn wanted = { "values", "value", false, rank_latency };
    g_auto(Sheet) table = { 0 };
    guint column;
    if (!sheet_open(&table, path, 1, NULL))
        return NULL;

    bool is_decided = sheet_columns(&table, &wanted, 1, &column, NULL) && table.titles;
    return is_decided ? NULL : sheet_ranges(&table, NULL);
}

bool latency_law_parse(const char *text, const char *directory, Distribution *out, GError **error)
{
    g_autofree char *inner = NULL;
    g_autofree char *name = parse_call(text, &inner);
    if (g_strcmp0(name, "empirical") != 0)
        return distribution_parse(text, UNIT_TIME, directory, out, error);

    g_autofree char *path = table_source_typed(text, directory);
    if (read_law(path, UNIT_TIME, true, out, error))
        return true;

    if (error)
        (void)latency_log_check(path, error);
    return false;
}
