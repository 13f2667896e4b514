/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The times in a table of events or sessions: numbers with their unit, dates, and times of day. */
#include <math.h>
#include <string.h>

#include "core/spelling.h"
#include "core/table/split.h"
#include "core/table/title_unit.h"
#include "dataset/trace_reader.h"

enum {
    DAYS_TO_1970 = 25569, /* spreadsheets count days from the end of 1899 */
    FIRST_LIKELY_DAY = DAYS_TO_1970 + 7000,
    LAST_LIKELY_DAY = DAYS_TO_1970 + 40000,
};

#define OUTAGE_DATE_TITLES "outagedate|downtimedate|incidentdate|faultdate|failuredate|crashdate"
#define END_DATE_TITLES "enddate|stopdate"

/* Returns the column other than that of the times whose title fits best, and better than `min_rank`; or SHEET_NONE. */
static guint find_column(const TimeColumn *times, const char *names, int min_rank)
{
    guint found = SHEET_NONE;
    for (guint c = 0; times->table->titles && c < times->table->width; c++) {
        int rank = title_match(times->table->titles[c], names);
        if (c != times->column && rank > min_rank) {
            min_rank = rank;
            found = c;
        }
    }
    return found;
}

static const char *title_of(const TimeColumn *times)
{
    return times->table->titles && times->column < times->table->width ? times->table->titles[times->column] : "";
}

/* Takes the unit of the user or of the title, if there is one.  "min" means minutes, unless there is also a "max". */
static void take_stated_unit(TimeColumn *times)
{
    const char *unit = title_unit(title_of(times), UNIT_TIME);
    g_autofree char *words = title_words(title_of(times));
    if (!unit && g_str_has_suffix(words, "|min|") && find_column(times, "max", 0) == SHEET_NONE)
        unit = "min";
    if (!unit && g_str_has_suffix(words, "|us|"))
        unit = "us"; /* also in capitals */
    if (!unit && !times->draft->unit)
        return;

    if (unit && times->draft->unit && unit_size_of(unit, UNIT_TIME) != times->draft->unit)
        sheet_note(times->table, TITLE_UNIT_CONFLICT, title_of(times), unit);

    times->unit = times->draft->unit ? times->draft->unit : unit_size_of(unit, UNIT_TIME);
    times->assumed = NULL;
    times->days = times->may_be_days = false;
}

static bool is_likely_day(double number)
{
    return number > FIRST_LIKELY_DAY && number < LAST_LIKELY_DAY;
}

/* Recognises Unix times and the days of a spreadsheet by the size of the first number. */
static void guess_unit(TimeColumn *times, double first)
{
    static const struct {
        double from, to;
        const char *unit;
    } unix_times[] = { { 1e11, 1e14, "ms" }, { 1e14, 1e17, "us" }, { 1e17, 9e18, "ns" } };

    for (size_t i = 0; i < G_N_ELEMENTS(unix_times); i++)
        if (first >= unix_times[i].from && first < unix_times[i].to) {
            times->assumed = unix_times[i].unit;
            times->unit = unit_size_of(times->assumed, UNIT_TIME);
            sheet_note(times->table, "the times are read as %s since 1970", times->assumed);
        }

    bool may_be_day = is_likely_day(first);
    if (may_be_day && times->has_dates) {
        times->days = true;
        times->assumed = "days";
        sheet_note(times->table, "the dates are read as the day numbers of a spreadsheet");
    } else if (may_be_day && first != floor(first) && !times->has_written_dates) {
        times->may_be_days = true;
    }
}

/* Returns the earliest time of day that lies before midnight UTC, such as 01:00+02:00; 0 if there is none. */
static SimTime earliest_before_midnight(Sheet *table, guint column)
{
    SimTime earliest = 0;
    for (guint row = 0; row < table->rows; row++) {
        const char *cell = sheet_cell(table, row, column);
        bool is_time_with_offset = strchr(cell, '+') && cell[strspn(cell, "T0123456789")] == ':';
        SimTime time;
        if (is_time_with_offset && sheet_date(table, row, column, &time, NULL))
            earliest = MIN(earliest, time);
    }
    return earliest;
}

/* True if the first cell that is no number is a date, such as 2024-03-25 or the ambiguous 01/03/2024. */
static bool has_written_date(Sheet *table, guint column)
{
    guint row = 0;
    while (row < table->rows &&
           (cell_is_missing(sheet_cell(table, row, column)) || cell_is_quantity(sheet_cell(table, row, column))))
        row++;

    /* The first date that is read fixes the order of day and month, and this look must not do so. */
    char order = table->date_order;
    SimTime time;
    bool is_date = row < table->rows && (!sheet_date(table, row, column, &time, NULL) || time >= TRACE_UNIX_TIME);
    table->date_order = order;
    return is_date;
}

static guint first_filled_row(const Sheet *table, guint column)
{
    guint row = 0;
    while (row < table->rows && cell_is_missing(sheet_cell(table, row, column)))
        row++;
    return row;
}

static bool begins_with_time_of_day(const TimeColumn *times)
{
    Sheet *table = times->table;
    guint row = first_filled_row(table, times->column);
    SimTime time;
    return row < table->rows && !cell_is_quantity(sheet_cell(table, row, times->column)) &&
           sheet_date(table, row, times->column, &time, NULL) && time != -1 && time <= TRACE_DAY;
}

/* True for a date without a time of day, also as the day number of a spreadsheet. */
static bool has_date_alone(Sheet *table, guint row, guint column)
{
    uint64_t number;
    if (cell_whole(sheet_cell(table, row, column), &number) && number < LAST_LIKELY_DAY)
        return number > FIRST_LIKELY_DAY;

    SimTime day;
    return sheet_date(table, row, column, &day, NULL) && day >= TRACE_UNIX_TIME && day % TRACE_DAY == 0;
}

/* Returns a column such as outage_date, if the times need it and it has a date for each; else SHEET_NONE. */
static guint find_outage_dates(const TimeColumn *times)
{
    guint column = find_column(times, OUTAGE_DATE_TITLES, TITLE_PART);
    if (column == SHEET_NONE || !begins_with_time_of_day(times))
        return SHEET_NONE;

    /* The first date that is read fixes the order of day and month, which must also fit the ends. */
    guint ends = find_column(times, END_DATE_TITLES, TITLE_PART);
    if (ends != SHEET_NONE)
        sheet_share_notation(times->table, ends);

    for (guint row = 0; row < times->table->rows; row++)
        if (!has_date_alone(times->table, row, column))
            return SHEET_NONE;
    return column;
}

TimeColumn time_column_first(TraceDraft *draft, Sheet *table, guint column, guint spare)
{
    TimeColumn times = { .draft = draft, .table = table, .column = column, .unit = SIM_S, .assumed = "seconds" };
    g_autofree char *key = title_key(title_of(&times), false);
    times.has_dates = g_str_has_prefix(key, "dat") || title_match(title_of(&times), "date");
    times.day = find_column(&times, "startdate|eventdate|" TRACE_DATE_TITLES, TITLE_PART);
    if (times.day == SHEET_NONE) {
        times.day = find_outage_dates(&times);
        times.has_outage_dates = times.day != SHEET_NONE;
    }
    times.has_written_dates = has_written_date(table, column) || has_written_date(table, spare);
    take_stated_unit(&times);

    SimTime earliest_start = earliest_before_midnight(table, column);
    SimTime earliest_end = earliest_before_midnight(table, spare);
    times.earliest = MIN(earliest_start, earliest_end);

    guint row = first_filled_row(table, column);
    if (row == table->rows) {
        row = 0;
        column = spare;
    }

    double first;
    const char *rest;
    if (times.assumed && table->rows && sheet_numeral(table, row, column, &first, &rest, NULL) && !*rest)
        guess_unit(&times, first);
    return times;
}

TimeColumn time_column_second(const TimeColumn *first, guint column, bool is_duration)
{
    TimeColumn times = *first;
    if (is_duration)
        times = (TimeColumn){ first->draft, first->table, .is_duration = true, .unit = SIM_S, .assumed = "seconds" };
    times.column = column;
    times.is_end = true;
    take_stated_unit(&times);

    times.day = is_duration ? SHEET_NONE : find_column(&times, END_DATE_TITLES, TITLE_PART);
    if (times.day != SHEET_NONE && first->day != SHEET_NONE) {
        sheet_role(times.table, "start date", first->day);
        sheet_role(times.table, "end date", times.day);
    } else if (!is_duration) {
        times.day = first->day;
    }
    return times;
}

/* True for a column such as `day` with the numbers 1, 2, 3. */
static bool has_day_numbers(const TimeColumn *times)
{
    uint64_t first;
    return times->table->rows && title_match(title_of(times), TRACE_DATE_TITLES) &&
           cell_whole(sheet_cell(times->table, 0, times->column), &first) && first < FIRST_LIKELY_DAY;
}

bool time_column_has_whole_days(const TimeColumn *times)
{
    for (guint row = 0; row < times->table->rows; row++) {
        const char *cell = sheet_cell(times->table, row, times->column);
        SimTime time;
        if (cell_is_missing(cell))
            continue;
        if (cell_is_quantity(cell) || !sheet_date(times->table, row, times->column, &time, NULL) || time % TRACE_DAY)
            return false;
    }
    return true;
}

guint time_column_find_hours(const TimeColumn *times)
{
    guint found = find_column(times, times->is_end ? "endhour" : "starthour|hour", TITLE_PART);
    return found != SHEET_NONE && time_column_has_whole_days(times) ? found : SHEET_NONE;
}

void time_column_add_hours(TimeColumn *times, guint hour)
{
    times->hour = hour;
    if (hour == SHEET_NONE)
        return;

    times->day = times->column; /* for ends that are times of day */
    if (times->assumed && has_day_numbers(times)) {
        times->unit = TRACE_DAY;
        times->assumed = NULL;
    }
}

/* Adds the date of the row to a time of day.  A date need not be readable if all rows have the same. */
static bool add_day(const TimeColumn *times, guint row, SimTime *time)
{
    Sheet *table = times->table;
    const char *cell = sheet_cell(table, row, times->day);
    SimTime day;
    uint64_t number;
    if (cell_whole(cell, &number) && number < LAST_LIKELY_DAY)
        day = (SimTime)(number > FIRST_LIKELY_DAY ? number - DAYS_TO_1970 : number) * TRACE_DAY;
    else if (!sheet_date(table, row, times->day, &day, times->draft->error))
        return false;

    if (day > 0 && day % TRACE_DAY && !times->is_end)
        sheet_note(table, "the times of day in '%s' are added to those in '%s'; if they repeat them, write dates alone",
                   table->titles[times->day], title_of(times));

    *time += MAX(day, 0);
    if (day >= 0)
        return true;

    guint neighbor = row ? row - 1 : table->rows - 1;
    return strcmp(cell, sheet_cell(table, neighbor, times->day)) == 0 ||
           sheet_fault(table, row, SIM_ERROR_SYNTAX, times->draft->error,
                       "'%s' in the column '%s' is not a date; write for example 2024-03-25", cell,
                       table->titles[times->day]);
}

static bool read_number(const TimeColumn *times, guint row, SimTime *time)
{
    Sheet *table = times->table;
    GError **error = times->draft->error;
    const char *cell = sheet_cell(table, row, times->column);
    const char *rest;
    double value;
    if (!sheet_numeral(table, row, times->column, &value, &rest, error))
        return false;
    if (isnan(value) || (*rest && !unit_spelled(rest, UNIT_TIME)))
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                           "time '%s' is not a finite number or a date; write seconds, or a date such as "
                           "2024-03-25 12:00:00",
                           cell);

    if (times->may_be_days)
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                           "'%s' can be seconds or the day number of a spreadsheet; for seconds, set 'unit = s'; for "
                           "days, add the word 'date' to the column's title",
                           cell);

    double unit = *rest ? unit_size_of(rest, UNIT_TIME) : times->unit;
    bool is_day_among_dates = times->has_written_dates && is_likely_day(value);
    if (!*rest && times->assumed && !is_day_among_dates)
        times->draft->assumed = times->assumed;
    if (!*rest && (times->days || is_day_among_dates)) {
        value = round((value - DAYS_TO_1970) * 86400e3);
        unit = SIM_MS;
    }
    if (value < 0 || value * unit >= (times->is_duration ? 0x1p61 : 0x1p63))
        return sheet_fault(table, row, SIM_ERROR_RANGE, error, "time '%s' is out of range; use 0 to 292 years", cell);

    /* Multiply whole numbers as integers, because a double cannot store the ns since 1970 exactly. */
    *time = (SimTime)value * (SimTime)unit + llround((value - floor(value)) * unit);
    return true;
}

static bool read_cell(TimeColumn *times, guint row, SimTime *time)
{
    const char *cell = sheet_cell(times->table, row, times->column);
    uint64_t whole;
    if (times->unit == 1 && cell_whole(cell, &whole) && whole < G_MAXINT64) {
        *time = (SimTime)whole;
        return true;
    }

    *time = -1;
    bool may_be_date = (times->has_dates && times->assumed) || !cell_is_quantity(cell); /* also 20240325 */
    if (may_be_date && !sheet_date(times->table, row, times->column, time, times->draft->error))
        return false;
    if (*time == -1 || *time < times->earliest)
        return read_number(times, row, time);
    if (*time >= TRACE_UNIX_TIME || times->is_duration)
        return true;

    times->clock = true;
    if (times->day != SHEET_NONE && !add_day(times, row, time))
        return false;
    if (*time < TRACE_UNIX_TIME)
        *time -= times->earliest;
    return true;
}

/* Adds the hour of the row, such as 3, 3.5 or 03:30, to its date. */
static bool add_hour(TimeColumn *times, guint row, SimTime *time)
{
    Sheet *table = times->table;
    GError **error = times->draft->error;
    const char *cell = sheet_cell(table, row, times->hour);
    double ns;
    if (cell_is_quantity(cell)) {
        if (!sheet_quantity_in(table, row, times->hour, UNIT_TIME, "h", &ns, error))
            return false;
        times->latest_hour = fmax(times->latest_hour, ns / (3600.0 * SIM_S));
    } else {
        SimTime clock;
        if (!sheet_date(table, row, times->hour, &clock, error))
            return false;
        ns = (double)clock;
    }

    if (ns < 0 || ns > TRACE_DAY)
        return sheet_fault(table, row, SIM_ERROR_RANGE, error,
                           "'%s' is not an hour of the day; use 0 to 24, or a time such as 03:30", cell);
    if (*time % TRACE_DAY || *time > SIM_NEVER - TRACE_DAY)
        return sheet_fault(table, row, SIM_ERROR_RANGE, error,
                           "'%s' is not a date alone, so no hour can be added; write for example 2024-03-25",
                           sheet_cell(table, row, times->column));

    *time += time_rounded(ns);
    return true;
}

bool time_column_read(TimeColumn *times, guint row, SimTime *time)
{
    return read_cell(times, row, time) && (times->hour == SHEET_NONE || add_hour(times, row, time));
}

/* ---- columns that are not used ---- */

static bool has_digits(const Sheet *table, guint column)
{
    for (guint row = 0; row < table->rows; row++)
        if (strpbrk(sheet_cell(table, row, column), G_CSET_DIGITS))
            return true;
    return false;
}

void time_column_note_unused(const TimeColumn *times, const guint *used, guint count)
{
    enum { TITLES_SHOWN = 10 };
    Sheet *table = times->table;
    if (times->latest_hour > 0 && times->latest_hour < 1)
        sheet_note(table, "all hours are below 1; if they are a spreadsheet's fractions of a day, save them as times "
                          "such as 03:30");

    g_autofree bool *is_used = g_new0(bool, table->width + 1); /* the last stands for SHEET_NONE */
    for (guint i = 0; i < count; i++)
        is_used[MIN(used[i], table->width)] = true;

    g_autoptr(GPtrArray) titles = g_ptr_array_new_with_free_func(g_free);
    bool may_have_times = false;
    for (guint column = 0; table->titles && column < table->width; column++) {
        if (is_used[column] || !*table->titles[column] || first_filled_row(table, column) == table->rows)
            continue;

        may_have_times = may_have_times || has_digits(table, column);
        g_ptr_array_add(titles, g_strdup_printf("'%s'", table->titles[column]));
    }

    g_autofree char *list = texts_listed(titles, TITLES_SHOWN);
    if (titles->len)
        sheet_note(
            table, "the column%s %s %s not used%s", titles->len > 1 ? "s" : "", list, titles->len > 1 ? "are" : "is",
            may_have_times ? " (dates for times of day need the title date or end_date, and hours for dates need "
                             "table(FILE, hour = COLUMN) or end_hour)"
                           : "");
}
