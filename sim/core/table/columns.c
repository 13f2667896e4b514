/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the columns of a table by their titles. */
#include <string.h>

#include "core/spelling.h"
#include "core/table/split.h"

enum {
    HEADER_SEARCH_ROWS = 20,      /* captions and remarks above a header are short */
    HEADER_SEARCH_VALUE_ROWS = 4, /* after this many rows with values, the data has begun */
    SAMPLE_ROWS = 20,             /* rows from which the layout of the others is inferred */
    MAX_TITLES = 1000,            /* bounds the search in a wide matrix */
};

/* Returns the last word of a title, or what stands in brackets at its end; free it.  Sets *before to the length of the
 * text before it. */
static char *last_part(const char *title, size_t *before)
{
    size_t end = strlen(title), start = end;
    bool bracketed = end && strchr(")]", title[end - 1]);
    while (start && !strchr(bracketed ? "([" : " _-.,", title[start - 1]))
        start--;
    *before = start;

    char *part = g_strstrip(g_strndup(title + start, end - start - (bracketed && end > start)));
    if (g_str_has_prefix(part, "in "))
        memmove(part, part + 3, strlen(part + 3) + 1);
    return part;
}

/* Returns the unit of bandwidth that a word is, also if it is written like KBPS; or NULL. */
static const char *bandwidth_unit(const char *word)
{
    const char *name = unit_spelled(word, UNIT_BANDWIDTH);
    g_autofree char *lower = g_ascii_strdown(word, -1);
    if (!name && g_str_has_suffix(lower, "bps") && !strstr(word, "Bps")) /* mBps may mean bits or bytes */
        name = unit_spelled(lower, UNIT_BANDWIDTH);
    return name;
}

/* Returns the unit at the end of a text in camel case, such as the Mbps of capacityMbps; or NULL. */
static const char *camel_bandwidth_unit(const char *text)
{
    const char *word = text;
    for (const char *p = text; *p; p++)
        if (g_ascii_islower(*p) && g_ascii_isupper(p[1]))
            word = p + 1;

    /* The Bps of uploadMiBps is not the whole unit.  The k of uplinkBps may or may not be a prefix. */
    bool is_bytes = *word == 'B' && word > text + 1;
    if (is_bytes && word[-1] == 'i')
        word -= 2;
    else if (is_bytes && strchr("kmg", word[-1]))
        return NULL;
    return bandwidth_unit(word);
}

/* Returns the unit at the end of a title that cannot have a slash, such as upload_bytes_per_sec or rate_MB_s; or NULL. */
static const char *per_second_unit(const char *title)
{
    g_auto(GStrv) parts = g_strsplit_set(title, " _-.([])", -1);
    g_autofree const char **words = g_new0(const char *, g_strv_length(parts) + 1);
    guint count = 0;
    for (char **part = parts; *part; part++)
        if (**part)
            words[count++] = *part;

    if (count < 2 || g_strcmp0(unit_spelled(words[--count], UNIT_TIME), "s") != 0)
        return NULL;
    if (count > 1 && g_ascii_strcasecmp(words[count - 1], "per") == 0)
        count--;

    /* Another word before the unit can be a factor, as in upload_k_bytes_per_s.  The b of upload_kb_s can mean bytes. */
    static const char subjects[] = "upload|download|uplink|downlink|up|down|tx|rx|bandwidth|capacity|speed|rate|in";
    if ((count > 1 && !title_match(words[count - 2], subjects)) || g_str_has_suffix(words[count - 1], "b"))
        return NULL;

    g_autofree char *spelling = g_strconcat(words[count - 1], "/s", NULL);
    return unit_spelled(spelling, UNIT_BANDWIDTH);
}

const char *title_unit(const char *title, Unit unit)
{
    size_t before;
    g_autofree char *part = last_part(title, &before);
    const char *name = unit_spelled(part, unit);
    bool bracketed = before && strchr("([", title[before - 1]);

    if (unit == UNIT_TIME && name && !bracketed) {
        /* rtt_min is a minimum, and "US" a country. */
        if (g_ascii_strcasecmp(part, "min") == 0 || strcmp(part, "US") == 0 || (!before && !part[1]))
            return NULL;
        if (strcmp(name, "d") == 0 && !g_str_has_suffix(part, "s"))
            return NULL;
    }

    if (!name && unit == UNIT_TIME && strlen(title) > 2 && g_str_has_suffix(title, "Ms"))
        return "ms";
    if (!name && unit == UNIT_BANDWIDTH)
        return bandwidth_unit(part) ?: camel_bandwidth_unit(part) ?: per_second_unit(title);
    return name;
}

/* Returns the words of a title in lower case, each with a | before and after it. */
static char *words_of(const char *title, size_t length)
{
    GString *words = g_string_new("|");
    g_autofree char *part = g_strndup(title, length), *tidy = name_tidy(part);
    const char *start = tidy ? tidy : part;

    for (const char *p = start; *p; p++) {
        bool letter = g_ascii_isalnum(*p) || (guchar)*p >= 0x80;
        bool begins = p > start && g_ascii_isupper(*p) && g_ascii_islower(p[-1]);
        if ((!letter || begins) && words->str[words->len - 1] != '|')
            g_string_append_c(words, '|');
        if (letter)
            g_string_append_c(words, g_ascii_tolower(*p));
    }

    if (words->str[words->len - 1] != '|')
        g_string_append_c(words, '|');
    return g_string_free(words, FALSE);
}

char *title_key(const char *title, bool bare)
{
    g_autofree char *plain = g_str_is_ascii(title) ? NULL : g_utf8_normalize(title, -1, G_NORMALIZE_NFKC);
    if (plain)
        title = plain; /* without full-width brackets */

    size_t before = 0, kept = 0;
    g_autofree char *part = bare ? last_part(title, &before) : NULL;
    bool cut = before > 1 && (strchr("([", title[before - 1]) || unit_is_known(part));
    char *key = words_of(title, cut ? before : strlen(title));
    if (cut && g_str_has_suffix(key, "|in|"))
        key[strlen(key) - 3] = '\0';

    for (const char *p = key; *p; p++)
        if (*p != '|')
            key[kept++] = *p;
    key[kept] = '\0';
    return key;
}

char *title_words(const char *title)
{
    return words_of(title, strlen(title));
}

static bool is_taken(const guint *found, guint count, guint column)
{
    for (guint i = 0; i < count; i++)
        if (found[i] == column)
            return true;
    return false;
}

/* Returns how well the title of a column fits a role; 0 if it does not.  A column of weights or values that has no
 * numbers from the row `first` on comes last, so that an error can name it. */
static int rank_column(const Sheet *table, const char *title, guint first, guint column, const SheetColumn *wanted)
{
    if (!*title || g_ascii_isdigit(*title))
        return 0;
    if (!wanted->rank)
        return title_match(title, wanted->names);

    int rank = wanted->rank(title);
    return rank > 0 && !sheet_has_numbers(table, first, column) ? 1 : rank;
}

/* Returns the free column whose title in `row` fits best, and better than `min_rank`; or SHEET_NONE. */
static guint best_title(const Sheet *table, guint row, const SheetColumn *wanted, int min_rank, const guint *found,
                        guint count)
{
    guint best = SHEET_NONE;
    guint shift = wanted->rank && sheet_has_row_names(table, row);
    for (guint c = 0; c < MIN(sheet_count(table, row), MAX_TITLES); c++) {
        int rank = rank_column(table, sheet_cell(table, row, c), row + 1, c + shift, wanted);
        if (rank > min_rank && !is_taken(found, count, c)) {
            min_rank = rank;
            best = c;
        }
    }
    return best;
}

/* A title such as "User Action" fits two roles.  Gives it to the role `needy` if its owner can take another column:
 * an augmenting path of a bipartite matching. */
static void take_over_title(const Sheet *table, guint row, const SheetColumn *wanted, guint count, guint needy,
                            guint *found)
{
    for (guint owner = 0; owner < count && found[needy] == SHEET_NONE; owner++) {
        if (sheet_chosen(table, &wanted[owner]) ||
            !title_match(sheet_cell(table, row, found[owner]), wanted[needy].names))
            continue;

        guint other = best_title(table, row, &wanted[owner], 0, found, count);
        if (other != SHEET_NONE) {
            found[needy] = found[owner];
            found[owner] = other;
        }
    }
}

/* Finds the columns whose titles stand in `row`.  True if only optional ones are missing. */
static bool match_titles(const Sheet *table, guint row, const SheetColumn *wanted, guint count, guint *found)
{
    bool all = true;
    for (guint i = 0; i < count; i++) {
        const char *chosen = sheet_chosen(table, &wanted[i]);
        found[i] = chosen ? sheet_find_title(table, row, chosen) : SHEET_NONE;
        if (chosen && found[i] == SHEET_NONE)
            found[i] = sheet_numbered_column(table, chosen);
        all = all && (!chosen || found[i] != SHEET_NONE || sheet_column_is_disabled(table, &wanted[i]));
    }

    /* The first pass accepts only whole titles; the second also accepts a single word of a title. */
    for (int min_rank = TITLE_PART; min_rank >= 0; min_rank -= TITLE_PART)
        for (guint i = 0; i < count; i++) {
            if (found[i] == SHEET_NONE && !sheet_column_is_disabled(table, &wanted[i]))
                found[i] = best_title(table, row, &wanted[i], min_rank, found, count);
            if (!min_rank && !wanted[i].optional && !wanted[i].rank)
                take_over_title(table, row, wanted, count, i, found);
            if (!min_rank)
                all = all && (wanted[i].optional || found[i] != SHEET_NONE);
        }
    return all;
}

bool sheet_has_value(const Sheet *table, guint row)
{
    for (guint c = 0; c < sheet_count(table, row); c++) {
        const char *cell = sheet_cell(table, row, c);
        if (cell_is_quantity(cell) || (g_ascii_isdigit(*cell) && strpbrk(cell, ":-/.°")) ||
            g_ascii_strcasecmp(cell, "unlimited") == 0)
            return true;
    }
    return false;
}

/* True if the row has no value, and a title for each of several columns, also for the optional ones. */
static bool has_all_titles(const Sheet *table, guint row, const SheetColumn *wanted, guint count)
{
    g_autofree guint *found = g_new(guint, count);
    return count > 1 && row < table->rows && !sheet_has_value(table, row) &&
           match_titles(table, row, wanted, count, found) && !is_taken(found, count, SHEET_NONE);
}

guint sheet_find_header(const Sheet *table, const SheetColumn *wanted, guint count, guint *found)
{
    for (guint row = 0, values = 0; row < MIN(table->rows, HEADER_SEARCH_ROWS) && values < HEADER_SEARCH_VALUE_ROWS;
         row++) {
        if (sheet_has_value(table, row))
            values++;
        else if (match_titles(table, row, wanted, count, found) &&
                 (!is_taken(found, count, SHEET_NONE) || !has_all_titles(table, row + 1, wanted, count)))
            return row;
    }
    return SHEET_NONE;
}

bool sheet_is_index(const Sheet *table, guint column)
{
    static const char *const names[] = { "", "unnamed0", "index", "no", "nr", "row", NULL };
    g_autofree char *key = title_key(table->titles[column], false);
    uint64_t number;
    if (!g_strv_contains(names, key))
        return false;
    for (guint row = 0; row < MIN(table->rows, SAMPLE_ROWS); row++)
        if (!cell_whole(sheet_cell(table, row, column), &number))
            return false;
    return true;
}

void sheet_role(Sheet *table, const char *what, guint column)
{
    sheet_share_notation(table, column);

    bool titled = table->titles && column < table->width && *table->titles[column];
    g_hash_table_insert(table->role_titles, g_strdup(what), titled ? g_strdup(table->titles[column]) : NULL);

    g_string_append_printf(table->roles, "%s%s: column ", table->roles->len ? ", " : "", what);
    if (titled)
        g_string_append_printf(table->roles, "'%s'", table->titles[column]);
    else
        g_string_append_printf(table->roles, "%u", column + 1);
}

bool sheet_counts_up(const Sheet *table, guint row, guint from)
{
    uint64_t number, before = 0;
    for (guint c = from; c < MIN(sheet_count(table, row), table->width); c++, before = number)
        if (!cell_whole(sheet_cell(table, row, c), &number) || (c > from ? number != before + 1 : number > 1))
            return false;
    return true;
}

/* True for the header ",0,1" that pandas writes for columns without names. */
static bool has_numbered_header(const Sheet *table)
{
    return table->width > 1 && table->rows > 1 && !*sheet_cell(table, 0, 0) && *sheet_cell(table, 0, 1) == '0' &&
           sheet_counts_up(table, 0, 1) && strcmp(sheet_cell(table, 1, 0), "0") == 0;
}

static bool ask_for_column(const Sheet *table, const SheetColumn *wanted, GError **error)
{
    g_autofree char *all = g_strjoinv(", ", table->titles);
    g_autofree char *key = sheet_key(wanted);
    g_autofree char *hint = sheet_choice_hint(table, key, "COLUMN");
    return sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, error,
                       "the columns are %s; give the column with the %s the title '%s', or write %s", all, wanted->what,
                       key, hint);
}

/* True if the title of a column without a role fits the role `role` as well as that of its own column. */
static bool has_rival(const Sheet *table, const SheetColumn *wanted, guint count, const guint *found, guint role)
{
    int own = rank_column(table, table->titles[found[role]], 0, found[role], &wanted[role]);
    for (guint c = 0; c < MIN(table->width, MAX_TITLES); c++)
        if (!is_taken(found, count, c) && rank_column(table, table->titles[c], 0, c, &wanted[role]) == own)
            return true;
    return false;
}

/* Fails unless the user or the titles decide the column of each required role.  A table that has only one role and one
 * column, besides row numbers, needs no known title. */
static bool check_roles(const Sheet *table, const SheetColumn *wanted, guint count, guint *found, GError **error)
{
    guint first = table->width > 1 && sheet_is_index(table, 0);
    if (count == 1 && found[0] == SHEET_NONE && table->width == first + 1) {
        found[0] = first;
        return true;
    }

    for (guint i = 0; i < count; i++) {
        if (wanted[i].optional || (found[i] != SHEET_NONE && sheet_chosen(table, &wanted[i])))
            continue;
        if (found[i] >= table->width || has_rival(table, wanted, count, found, i))
            return ask_for_column(table, &wanted[i], error);
    }
    return true;
}

/* Assigns the columns of a table without a header, in the order of `wanted`.  Optional columns at the end can be in
 * some rows only.  Other optional columns are present if the table is wide enough. */
static void assign_by_position(const Sheet *table, const SheetColumn *wanted, guint count, guint *found)
{
    guint required = 0;
    for (guint i = 0; i < count; i++) {
        const char *chosen = sheet_chosen(table, &wanted[i]);
        found[i] = chosen ? sheet_numbered_column(table, chosen) : SHEET_NONE;
        required += !wanted[i].optional;
    }

    guint spare = table->width - MIN(table->width, required), next = 0, left = required;
    for (guint i = 0; i < count; i++) {
        bool present = !wanted[i].optional || !left || spare;
        spare -= wanted[i].optional && spare;
        left -= !wanted[i].optional;

        while (is_taken(found, count, next))
            next++;
        if (found[i] == SHEET_NONE && present && !sheet_column_is_disabled(table, &wanted[i]))
            found[i] = next++;
    }
}

/* Shows the comment if the table has no other header, and it has these titles.  sheet_columns() includes this. */
static void sheet_adopt_comment(Sheet *table, const SheetColumn *wanted, guint count)
{
    g_autofree guint *by_title = g_new0(guint, count);
    g_autofree guint *by_position = g_new0(guint, count);
    if (!table->comment.count || !table->rows || !sheet_has_value(table, 0) ||
        sheet_find_header(table, wanted, count, by_title) != SHEET_NONE || !sheet_show_comment(table))
        return;

    bool has_required = match_titles(table, 0, wanted, count, by_title);
    assign_by_position(table, wanted, count, by_position);

    guint titled = 0;
    guint moved = 0;
    guint lost = 0;
    for (guint i = 0; i < count; i++) {
        titled += by_title[i] != SHEET_NONE;
        moved += by_title[i] != SHEET_NONE && by_title[i] != by_position[i];
        lost += by_title[i] == SHEET_NONE && by_position[i] < table->width;
    }

    /* A single known word can be chance. */
    if (moved && titled >= MIN(count, 2))
        sheet_note(table, SHEET_COMMENT_IS_HEADER, table->comment.line);
    else if (moved || lost || !has_required)
        sheet_hide_comment(table);
}

/* Columns that are chosen by number fit any first row of words.  Returns false if it is data, because a name in these
 * columns comes again.  Otherwise notes the doubt, unless a title is known or stands above numbers. */
static bool confirm_header(Sheet *table, const SheetColumn *wanted, guint count, const guint *found)
{
    for (guint c = 0; c < MIN(table->width, MAX_TITLES); c++)
        if (!cell_is_missing(sheet_cell(table, 0, c)) && sheet_has_numbers(table, 1, c))
            return true;

    for (guint i = 0; i < count; i++) {
        const char *chosen = sheet_chosen(table, &wanted[i]);
        bool is_numbered = chosen && sheet_numbered_column(table, chosen) != SHEET_NONE;
        if (found[i] == SHEET_NONE
                ? !wanted[i].optional
                : !is_numbered || title_match(sheet_cell(table, 0, found[i]), wanted[i].names) > TITLE_PART)
            return true;
    }

    for (guint i = 0; i < count; i++) {
        g_autoptr(GHashTable) below = sheet_column_set(table, 1, found[i]);
        for (guint k = 0; k < count; k++)
            if (*sheet_cell(table, 0, found[k]) && g_hash_table_contains(below, sheet_cell(table, 0, found[k])))
                return false;
    }

    sheet_note(table, "line %u is read as the header; if it is data, add a header", sheet_row(table, 0)->line);
    return true;
}

bool sheet_assign_columns(Sheet *table, const SheetColumn *wanted, guint count, guint *found, GError **error)
{
    sheet_unfold(table, wanted, count);
    sheet_adopt_comment(table, wanted, count);
    if (!sheet_check_choices(table, wanted, count, error))
        return false;

    guint header = sheet_find_header(table, wanted, count, found);
    if (header == SHEET_NONE && table->rows && (!sheet_has_value(table, 0) || has_numbered_header(table))) {
        header = 0;
        match_titles(table, header, wanted, count, found);
    }

    if (header != SHEET_NONE && (header || !table->source.keys || confirm_header(table, wanted, count, found))) {
        guint moved = sheet_take_header(table, header);
        for (guint i = 0; i < count; i++)
            found[i] += found[i] == SHEET_NONE ? 0 : moved;
        if (!check_roles(table, wanted, count, found, error))
            return false;
    } else {
        assign_by_position(table, wanted, count, found);
    }

    for (guint i = 0; i < count; i++) {
        if (found[i] < table->width)
            sheet_role(table, wanted[i].what, found[i]);
        if (!wanted[i].optional)
            table->needed = MAX(table->needed, found[i] + 1);
    }
    return true;
}

bool sheet_columns(Sheet *table, const SheetColumn *wanted, guint count, guint *found, GError **error)
{
    if (!sheet_assign_columns(table, wanted, count, found, error))
        return false;

    sheet_note_choices(table, wanted, count, found, 0);
    for (guint c = 0; table->ignored && table->titles && c < table->width; c++)
        if (title_match(table->titles[c], table->ignored) > TITLE_PART && !is_taken(found, count, c))
            sheet_note(table, "the column '%s' is not used", table->titles[c]);
    return true;
}
