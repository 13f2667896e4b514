/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Dates and times of day in the cells of a table.  The take_ functions parse at *p and advance it, possibly also when
 * they fail. */
#include <string.h>

#include "core/table/split.h"

enum { DAY_FIRST = 1, MONTH_FIRST, UNDECIDED }; /* values of Sheet.date_order */

enum {
    EPOCH_YEAR = 1970,
    MAX_YEAR = 2200, /* nanoseconds since the epoch overflow SimTime in 2262 */
    SECONDS_PER_DAY = 86400,
};

typedef struct {
    int year, month, day; /* all 0 for a time without a date */
    bool ambiguous;       /* month and day can also be the other way round, as in 01/02/2024 */
    SimTime time;         /* since midnight, minus the offset of the time zone */
} Date;

/* Reads up to four digits, and returns how many. */
static int take_number(const char **p, int *out)
{
    int digits = 0;
    for (*out = 0; digits < 4 && g_ascii_isdigit(**p); digits++)
        *out = *out * 10 + *(*p)++ - '0';
    return digits;
}

static bool take_word(const char **p, const char *word)
{
    const char *start = *p + strspn(*p, " ");
    if (g_ascii_strncasecmp(start, word, strlen(word)) != 0)
        return false;
    *p = start + strlen(word);
    return true;
}

/* Reads the English name of a month or of a day of the week, and returns its number from 1; 0 if there is none. */
static int take_name(const char **p, const char *names)
{
    for (size_t i = 0; names[i]; i += 3) {
        if (g_ascii_strncasecmp(*p, names + i, 3) != 0)
            continue;
        while (g_ascii_isalpha(**p))
            (*p)++;
        return (int)i / 3 + 1;
    }
    return 0;
}

/* A year of two digits is within the century that begins at the epoch. */
static int full_year(int year, int digits)
{
    if (digits == 4)
        return year;
    return year + (year < EPOCH_YEAR % 100 ? 2000 : 1900);
}

static bool take_calendar_date(const char **p, Date *date)
{
    int parts[3], digits[3], named = -1;
    if (take_name(p, "montuewedthufrisatsun"))
        *p += strspn(*p, ", ");

    char mark = '\0';
    for (int i = 0; i < 3; i++) {
        if (i) {
            size_t marks = strspn(*p, "-/., ");
            if (!marks || marks > 2)
                return false;
            mark = **p;
            *p += marks;
        }

        digits[i] = take_number(p, &parts[i]);
        if (digits[i])
            continue;
        if (named >= 0 || i == 2 || !(parts[i] = take_name(p, "janfebmaraprmayjunjulaugsepoctnovdec")))
            return false;
        named = i;
    }

    if (digits[0] == 4)
        *date = (Date){ .year = parts[0], .month = parts[1], .day = parts[2] };
    else if (digits[2] != 4 && digits[2] != 2)
        return false;
    else
        *date = (Date){ .year = full_year(parts[2], digits[2]),
                        .month = parts[named != 0],
                        .day = parts[named == 0],
                        .ambiguous = named < 0 && mark != '.' };
    return named >= 0 || mark != ' ';
}

/* Reads an optional time zone, and converts date->time to UTC.  Fails only for a malformed offset. */
static bool take_zone(const char **p, Date *date)
{
    int hours, minutes = 0;
    (void)(take_word(p, "Z") || take_word(p, "UTC") || take_word(p, "GMT"));
    int sign;
    if (take_word(p, "+"))
        sign = 1;
    else if (take_word(p, "-"))
        sign = -1;
    else
        return true;

    int digits = take_number(p, &hours);
    if (digits == 4) {
        minutes = hours % 100;
        hours /= 100;
    } else if (take_word(p, ":") && take_number(p, &minutes) != 2)
        return false;

    date->time -= (SimTime)sign * (hours * 60 + minutes) * 60 * SIM_S;
    (void)take_word(p, "UTC");
    return digits && hours < 24;
}

static bool take_time(const char **p, Date *date)
{
    int hours, minutes, seconds = 0;
    if (!take_number(p, &hours) || !take_word(p, ":") || take_number(p, &minutes) != 2)
        return false;
    if (take_word(p, ":") && take_number(p, &seconds) != 2)
        return false;

    if (**p == '.' || **p == ',') {
        (*p)++;
        for (SimTime place = SIM_S / 10; g_ascii_isdigit(**p); place /= 10)
            date->time += place * (*(*p)++ - '0');
    }

    if (take_word(p, "PM"))
        hours = hours % 12 + 12;
    else if (take_word(p, "AM"))
        hours %= 12;

    date->time += ((hours * 60LL + minutes) * 60 + seconds) * SIM_S;
    return minutes < 60 && seconds <= 60 && (hours <= 24 || !date->year) && take_zone(p, date);
}

static bool parse_date(const char *cell, Date *date)
{
    const char *p = cell;
    int days;
    *date = (Date){ 0 };
    if (take_number(&p, &days) && (take_word(&p, "days") || take_word(&p, "day"))) { /* a time span of pandas */
        date->time = (SimTime)days * SECONDS_PER_DAY * SIM_S;
    } else {
        p = cell;
        if (!take_calendar_date(&p, date)) {
            *date = (Date){ 0 };
            p = cell;
        } else if (!*p)
            return true;
    }

    p += strspn(p, "T ,_");
    return take_time(&p, date) && !*p;
}

/* Infers Sheet.date_order from the first ambiguous date with a day or month above 12, in this column or in one that
 * has a role. */
static char find_order(const Sheet *table, guint column)
{
    Date date, first = { 0 };
    bool one_day = true;
    for (guint c = 0; c < table->width; c++)
        for (guint row = 0; (c == column || sheet_shares_notation(table, c)) && row < table->rows; row++) {
            if (!parse_date(sheet_cell(table, row, c), &date) || !date.ambiguous)
                continue;
            if (date.day > 12 || date.month > 12)
                return date.day > 12 ? DAY_FIRST : MONTH_FIRST;

            if (!first.year)
                first = date;
            one_day = one_day && date.day == first.day && date.month == first.month && date.year == first.year;
        }
    return one_day ? DAY_FIRST : UNDECIDED; /* within one day, both readings give the same differences */
}

/* Reads the forms of ISO 8601 that parse_date() does not know, such as 20240131 and 20240131T120000Z.  Returns ns
 * since 1970, or -1. */
static SimTime parse_iso8601(const char *cell)
{
    bool is_day = strlen(cell) == strlen("20240131") && !cell[strspn(cell, "0123456789")];
    if (!g_ascii_isdigit(*cell) || (!is_day && !strpbrk(cell, "T ")))
        return -1;

    g_autofree char *iso = g_strdelimit(g_strconcat(cell, is_day ? "T000000" : "", NULL), " ", 'T');
    g_autoptr(GTimeZone) utc = g_time_zone_new_utc();
    g_autoptr(GDateTime) date = g_date_time_new_from_iso8601(iso, utc);
    if (!date || g_date_time_to_unix(date) < 0 || g_date_time_get_year(date) > MAX_YEAR)
        return -1;
    return g_date_time_to_unix(date) * SIM_S + g_date_time_get_microsecond(date) * SIM_US;
}

bool sheet_date(Sheet *table, guint row, guint column, SimTime *out, GError **error)
{
    enum { JULIAN_1970 = 719163 };
    const char *cell = sheet_cell(table, row, column);
    Date date;
    *out = -1;
    if (!parse_date(cell, &date)) {
        *out = parse_iso8601(cell);
        return true;
    }

    if (date.ambiguous && !table->date_order)
        table->date_order = find_order(table, column);
    if (date.ambiguous && table->date_order == UNDECIDED)
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                           "'%s' can be day/month or month/day; write dates as "
                           "year-month-day, such as 2024-03-25",
                           cell);

    bool swapped = date.ambiguous && table->date_order == MONTH_FIRST;
    int day = swapped ? date.month : date.day, month = swapped ? date.day : date.month;
    if (date.year || day || month) {
        GDate calendar;
        if (date.year < EPOCH_YEAR || date.year > MAX_YEAR || day > 31 || month > 12 ||
            !g_date_valid_dmy((GDateDay)day, (GDateMonth)month, (GDateYear)date.year))
            return true;
        g_date_clear(&calendar, 1);
        g_date_set_dmy(&calendar, (GDateDay)day, (GDateMonth)month, (GDateYear)date.year);
        date.time += ((SimTime)g_date_get_julian(&calendar) - JULIAN_1970) * SECONDS_PER_DAY * SIM_S;
    }

    *out = date.year ? MAX(date.time, -1) : date.time; /* an offset can put a time of day before midnight */
    return true;
}
