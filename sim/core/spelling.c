/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/spelling.h"

#include <string.h>

#include "core/error.h"
#include "core/path.h"

enum {
    GROUP_DIGITS = 3,           /* digits in a group of thousands */
    UTF8_PUNCTUATION_BYTES = 3, /* length of ’, − and – */
};

size_t blank_length(const char *text)
{
    const guchar *p = (const guchar *)text;
    if (*p < 0x80)
        return g_ascii_isspace(*p) ? 1 : 0;
    if (p[0] == 0xc2)
        return p[1] == 0xa0 ? 2 : 0; /* U+00A0, the no-break space */

    /* U+2000 to U+200B, U+200E, U+202F, U+3000 and U+FEFF in UTF-8. */
    bool wide = (p[0] == 0xe2 && p[1] == 0x80 && ((p[2] >= 0x80 && p[2] <= 0x8b) || p[2] == 0x8e || p[2] == 0xaf)) ||
                (p[0] == 0xe3 && p[1] == 0x80 && p[2] == 0x80) || (p[0] == 0xef && p[1] == 0xbb && p[2] == 0xbf);
    return wide ? 3 : 0;
}

static size_t blanks_length(const char *text)
{
    size_t length = 0;
    for (size_t one; (one = blank_length(text + length));)
        length += one;
    return length;
}

char *blanks_trim(char *text)
{
    text += blanks_length(text);

    char *end = text;
    for (char *p = text; *p;) {
        size_t blank = blank_length(p);
        if (blank)
            p += blank;
        else
            end = ++p;
    }
    *end = '\0';
    return text;
}

/* Returns the length of the thousands separator at `text`, or 0. */
static size_t separator_length(const char *text)
{
    if (*text && strchr(".,'_ ", *text))
        return 1;
    if ((guchar)*text < 0x80)
        return 0;
    return g_str_has_prefix(text, "’") ? UTF8_PUNCTUATION_BYTES : blank_length(text);
}

/* Returns the length of the mark at `text` if exactly three digits follow it, else 0. */
static size_t group_length(const char *text)
{
    size_t length = separator_length(text);
    return length && strspn(text + length, G_CSET_DIGITS) == GROUP_DIGITS ? length : 0;
}

static bool append(Numeral *numeral, size_t *used, const char *text, size_t length)
{
    if (*used + length >= sizeof numeral->plain)
        return false;

    memcpy(numeral->plain + *used, text, length);
    *used += length;
    numeral->plain[*used] = '\0';
    return true;
}

/* Reads the groups of thousands at *at.  A single group after a point or a comma is left for the caller, because it can
 * be a fraction. */
static bool read_groups(const char **at, Numeral *out, size_t *used)
{
    const char *p = *at;
    char mark = *p;
    if (!group_length(p))
        return true;

    if (mark == '.' || mark == ',') {
        bool more = (p[4] == '.' || p[4] == ',') && g_ascii_isdigit(p[5]);
        out->doubtful = !more;
        if (!more)
            return true;
    }

    for (size_t length; *p == mark && (length = group_length(p)); p += length + GROUP_DIGITS)
        if (!append(out, used, p + length, GROUP_DIGITS))
            return false;

    /* 192.168.100.200 is an address. */
    if (mark == '.' && p - *at == 12 && *p != ',' && (*at)[1] != '0' && (*at)[5] != '0' && (*at)[9] != '0')
        return false;

    *at = p;
    return *p != mark || !g_ascii_isdigit(p[1]);
}

bool numeral_read(const char *text, Numeral *out)
{
    size_t used = 0, sign = *text == '-' || *text == '+';
    if ((guchar)*text >= 0x80 && (g_str_has_prefix(text, "−") || g_str_has_prefix(text, "–")))
        sign = UTF8_PUNCTUATION_BYTES;

    const char *p = text + sign;
    size_t whole = strspn(p, G_CSET_DIGITS);
    out->mark = '\0';
    out->doubtful = false;
    if (!whole && !(*p == '.' && g_ascii_isdigit(p[1])))
        return false;

    if (!append(out, &used, "-", sign && *text != '+') || !append(out, &used, p, whole))
        return false;
    bool groups = whole && whole <= GROUP_DIGITS && *p != '0';
    p += whole;
    if (groups && !read_groups(&p, out, &used))
        return false;

    if ((*p == '.' || *p == ',') && g_ascii_isdigit(p[1])) {
        size_t places = strspn(p + 1, G_CSET_DIGITS);
        if (!append(out, &used, ".", 1) || !append(out, &used, p + 1, places))
            return false;
        out->mark = *p;
        p += places + 1;
    } else if (*p == '.' && p[1] != '.') {
        p++;
    }

    size_t start = *p == 'e' || *p == 'E' ? 1u + (p[1] == '-' || p[1] == '+') : 0;
    size_t exponent = start ? strspn(p + start, G_CSET_DIGITS) : 0;
    if (exponent) {
        if (!append(out, &used, p, start + exponent))
            return false;
        out->doubtful = false;
        p += start + exponent;
    }

    out->rest = p + blanks_length(p);
    return true;
}

void numeral_as_thousands(Numeral *numeral)
{
    char *point = strchr(numeral->plain, '.');
    if (point)
        memmove(point, point + 1, strlen(point));
    numeral->mark = '\0';
    numeral->doubtful = false;
}

/* The case of `exact` matters, because b is a bit and B a byte.  That of `others` does not. */
static const struct {
    Unit unit;
    const char *name, *exact, *others;
} units[] = {
    { UNIT_TIME, "ns", "", "|nsec|nsecs|nanosecond|nanoseconds|nanos|" },
    { UNIT_TIME, "us", "", "|µs|μs|usec|usecs|µsec|μsec|microsecond|microseconds|micros|" },
    { UNIT_TIME, "ms", "", "|msec|msecs|millisecond|milliseconds|millis|" },
    { UNIT_TIME, "s", "", "|sec|secs|second|seconds|" },
    { UNIT_TIME, "min", "", "|mins|minute|minutes|" },
    { UNIT_TIME, "h", "", "|hr|hrs|hour|hours|" },
    { UNIT_TIME, "d", "", "|day|days|" },
    { UNIT_SIZE, "B", "|B|", "|byte|bytes|" },
    { UNIT_SIZE, "kB", "|kB|KB|kb|", "|kbyte|kbytes|kilobyte|kilobytes|" },
    { UNIT_SIZE, "MB", "|MB|mb|", "|mbyte|mbytes|megabyte|megabytes|" },
    { UNIT_SIZE, "GB", "|GB|gb|", "|gbyte|gbytes|gigabyte|gigabytes|" },
    { UNIT_SIZE, "KiB", "", "" },
    { UNIT_SIZE, "MiB", "", "" },
    { UNIT_SIZE, "GiB", "", "" },
    { UNIT_BANDWIDTH, "bit/s", "|bps|b/s|", "|bit|bits|bits/s|bit/sec|bits/sec|" },
    { UNIT_BANDWIDTH, "kbit/s", "|kbps|Kbps|kb/s|Kb/s|", "|kbit|kbits|kilobit|kilobits|kbits/s|kbit/sec|kbits/sec|" },
    { UNIT_BANDWIDTH, "Mbit/s", "|Mbps|mbps|Mb/s|", "|mbit|mbits|megabit|megabits|mbits/s|mbit/sec|mbits/sec|" },
    { UNIT_BANDWIDTH, "Gbit/s", "|Gbps|gbps|Gb/s|", "|gbit|gbits|gigabit|gigabits|gbits/s|gbit/sec|gbits/sec|" },
    { UNIT_BANDWIDTH, "Tbit/s", "|Tbps|tbps|Tb/s|", "|tbit|tbits|terabit|terabits|tbits/s|tbit/sec|tbits/sec|" },
    { UNIT_BANDWIDTH, "B/s", "|B/s|Bps|", "|byte/s|bytes/s|" },
    { UNIT_BANDWIDTH, "kB/s", "|kB/s|KB/s|kBps|KBps|", "|kbyte/s|kbytes/s|" },
    { UNIT_BANDWIDTH, "MB/s", "|MB/s|MBps|", "|mbyte/s|mbytes/s|" },
    { UNIT_BANDWIDTH, "GB/s", "|GB/s|GBps|", "|gbyte/s|gbytes/s|" },
    { UNIT_BANDWIDTH, "Kibit/s", "", "|kibit|kibits|kibibit|kibibits|" },
    { UNIT_BANDWIDTH, "Mibit/s", "", "|mibit|mibits|mebibit|mebibits|" },
    { UNIT_BANDWIDTH, "Gibit/s", "", "|gibit|gibits|gibibit|gibibits|" },
    { UNIT_BANDWIDTH, "Tibit/s", "", "|tibit|tibits|tebibit|tebibits|" },
    { UNIT_BANDWIDTH, "KiB/s", "|KiB/s|KiBps|", "" },
    { UNIT_BANDWIDTH, "MiB/s", "|MiB/s|MiBps|", "" },
    { UNIT_BANDWIDTH, "GiB/s", "|GiB/s|GiBps|", "" },
    { UNIT_RATE, "/s", "", "|/ s|/sec|/second|per s|per sec|per second|hz|" },
    { UNIT_RATE, "/min", "", "|/ min|/minute|per min|per minute|" },
    { UNIT_RATE, "/h", "", "|/ h|/hr|/hour|per h|per hour|" },
    { UNIT_SHARE, "%", "", "|percent|per cent|pct|％|" },
};

const char *unit_spelled(const char *word, Unit unit)
{
    char framed[24];
    if (!*word || strlen(word) + 3 > sizeof framed || strchr(word, '|'))
        return NULL;

    for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
        if (units[i].unit == unit && strcmp(word, units[i].name) == 0)
            return units[i].name;

    g_snprintf(framed, sizeof framed, "|%s|", word);
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
        if (units[i].unit == unit && strstr(units[i].exact, framed))
            return units[i].name;

    for (char *p = framed; *p; p++)
        *p = g_ascii_tolower(*p);
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++) {
        bool any_case = !strchr(units[i].exact, 'B') && g_ascii_strcasecmp(word, units[i].name) == 0;
        if (units[i].unit == unit && (any_case || strstr(units[i].others, framed)))
            return units[i].name;
    }
    return NULL;
}

bool unit_is_known(const char *word)
{
    for (Unit unit = UNIT_TIME; unit <= UNIT_SHARE; unit++)
        if (unit_spelled(word, unit))
            return true;
    return false;
}

char *name_tidy(const char *name)
{
    const char *p = name;
    while ((*p > ' ' && (guchar)*p < 0x80) || (*p == ' ' && p > name && (guchar)p[1] > ' '))
        p++;
    if (!*p)
        return NULL;

    g_autoptr(GString) words = g_string_new(NULL);
    for (p = name + blanks_length(name); *p;) {
        size_t blanks = blanks_length(p);
        if (!blanks)
            g_string_append_c(words, *p++);
        else if (*(p += blanks))
            g_string_append_c(words, ' ');
    }

    char *tidy = g_utf8_validate(words->str, -1, NULL) ? g_utf8_normalize(words->str, -1, G_NORMALIZE_NFC) : NULL;
    if (tidy && strcmp(tidy, name) == 0)
        g_clear_pointer(&tidy, g_free);
    return tidy;
}

char *name_folded(const char *name)
{
    g_autofree char *tidy = name_tidy(name);
    if (tidy)
        name = tidy;
    return g_str_is_ascii(name) || !g_utf8_validate(name, -1, NULL) ? g_ascii_strdown(name, -1)
                                                                    : g_utf8_casefold(name, -1);
}

/* A few words among numeric ids are often damaged cells, such as NaN or #REF!. */
static char *stray_word_note(char *const *names, size_t count)
{
    enum { MIN_NUMBERS_PER_WORD = 3 };
    const char *first = NULL;
    size_t words = 0;
    for (size_t i = 0; i < count; i++)
        if (names[i][strspn(names[i], "0123456789")] && !words++)
            first = names[i];

    if (!words || count - words < MIN_NUMBERS_PER_WORD * words)
        return NULL;
    return g_strdup_printf("'%s' is read as a name, although %zu of the %zu ids are numbers", first, count - words,
                           count);
}

/* Like name_folded(), but also without a final period, and with plain letters for full-width ones and ligatures. */
static char *name_simplified(const char *name)
{
    bool is_unicode = !g_str_is_ascii(name) && g_utf8_validate(name, -1, NULL);
    g_autofree char *plain = is_unicode ? g_utf8_normalize(name, -1, G_NORMALIZE_NFKC) : NULL;
    char *folded = name_folded(plain ? plain : name);
    if (g_str_has_suffix(folded, "."))
        folded[strlen(folded) - 1] = '\0';
    return folded;
}

static bool are_equal_if_tidy(const char *one, const char *other)
{
    g_autofree char *first = name_tidy(one);
    g_autofree char *second = name_tidy(other);
    return g_str_equal(first ? first : one, second ? second : other);
}

static char *similar_pair_note(const char *one, const char *other)
{
    static const char remedy[] = "count as two names; if they are one, spell them alike";
    g_autofree char *one_shown = error_text(one);
    g_autofree char *other_shown = error_text(other);
    if (are_equal_if_tidy(one, other))
        return g_strdup_printf("'%s' and '%s' differ only in blanks or in the Unicode form of an accent, and %s",
                               one_shown, other_shown, remedy);

    g_autofree char *first = name_folded(one);
    g_autofree char *second = name_folded(other);
    return g_strdup_printf("%s and %s %s, and %s", one_shown, other_shown,
                           strcmp(first, second) == 0 ? "differ only in capitals" : "are nearly equal", remedy);
}

char *names_similar_note(char *const *names, size_t count)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (size_t i = 0; i < count; i++) {
        char *simplified = name_simplified(names[i]);
        const char *other = g_hash_table_lookup(seen, simplified);
        g_hash_table_insert(seen, simplified, names[i]);
        if (other && strcmp(other, names[i]) != 0)
            return similar_pair_note(other, names[i]);
    }
    return NULL;
}

char *names_doubt_note(char *const *names, size_t count)
{
    return names_similar_note(names, count) ?: stray_word_note(names, count);
}

char *quotes_removed(const char *text)
{
    static const char *const pairs[][2] = {
        { "\"", "\"" }, { "'", "'" }, { "“", "”" }, { "„", "“" }, { "‘", "’" }, { "`", "`" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        if (!g_str_has_prefix(text, pairs[i][0]))
            continue;
        const char *start = text + strlen(pairs[i][0]), *end = strstr(start, pairs[i][1]);
        if (end && end > start && !end[strlen(pairs[i][1])])
            return g_strndup(start, (gsize)(end - start));
    }
    return g_strdup(text);
}

char *path_typed(const char *text, const char *directory)
{
    g_autofree char *exact = path_absolute(text, directory), *copy = g_strdup(text);
    if (g_file_test(exact, G_FILE_TEST_EXISTS))
        return g_steal_pointer(&exact);

    char *comment = strstr(copy, " ;");
    if (comment)
        *comment = '\0';

    g_autofree char *name = g_strdelimit(quotes_removed(blanks_trim(copy)), "\\", '/');
    g_autofree char *full = g_str_has_prefix(name, "~/") ? g_build_filename(g_get_home_dir(), name + 2, NULL) : NULL;
    g_autofree char *path = path_absolute(full ? full : name, directory);
    if (g_file_test(path, G_FILE_TEST_EXISTS))
        return g_steal_pointer(&path);

    /* In a list, a path can have a comma only as %2C. */
    g_autofree char *decoded = g_uri_unescape_string(full ? full : name, NULL);
    return decoded ? path_absolute(decoded, directory) : g_steal_pointer(&path);
}
