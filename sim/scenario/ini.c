/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/ini.h"

#include <string.h>

#include "core/spelling.h"
#include "core/text.h"
#include "scenario/normalize.h"

typedef struct {
    Faults *faults;
    Ini *text;
    Ini *lost;                 /* sections with an invalid title; their keys are checked, but not used */
    Section *section;           /* the current section; NULL before the first */
    int line;
} Reader;

static void section_free(gpointer data)
{
    Section *section = data;
    g_array_unref(section->entries);
    if (g_hash_table_size(section->index) && g_hash_table_lookup(section->index, section) == section)
        g_hash_table_remove(section->index, section);
    g_free(data);
}

static guint section_hash(gconstpointer data)
{
    const Section *section = data;
    return g_direct_hash(section->type) + (section->name ? g_str_hash(section->name) : 0);
}

static gboolean section_equal(gconstpointer a, gconstpointer b)
{
    const Section *x = a, *y = b;
    return x->type == y->type && g_strcmp0(x->name, y->name) == 0;
}

Ini *ini_new(void)
{
    Ini *text = g_new0(Ini, 1);
    text->sections = g_ptr_array_new_with_free_func(section_free);
    text->strings = g_string_chunk_new(1024);
    text->index = g_hash_table_new(section_hash, section_equal);
    return text;
}

void ini_free(Ini *text)
{
    if (!text) return;

    /* A section can have its name from another text, which may be gone.  An empty index is not searched for it. */
    g_hash_table_remove_all(text->index);
    g_ptr_array_unref(text->sections);
    g_hash_table_unref(text->index);
    g_string_chunk_free(text->strings);
    g_free(text);
}

Section ini_describe(Ini *text, const char *kind, const char *name, int line)
{
    g_autofree char *title = name ? g_strdup_printf("%s %s", kind, name) : NULL;
    const char *word = g_string_chunk_insert_const(text->strings, kind);
    return (Section){ .type = section_kind(kind), .kind = word, .line = line,
                      .name = name ? g_string_chunk_insert_const(text->strings, name) : NULL,
                      .title = title ? g_string_chunk_insert_const(text->strings, title) : word };
}

Section *ini_add(Ini *text, const Section *section)
{
    Section *added = g_memdup2(section, sizeof *section);
    added->entries = g_array_new(FALSE, FALSE, sizeof(Entry));
    added->index = text->index;
    added->position = text->sections->len;
    g_ptr_array_add(text->sections, added);
    if (!g_hash_table_contains(text->index, added)) g_hash_table_add(text->index, added);
    return added;
}

Entry *section_entry(const Section *section, const char *key)
{
    FOR_ITEMS (Entry, entry, section->entries) {
        if (entry->key[0] == key[0] && strcmp(entry->key, key) == 0) return entry; /* saves most calls */
    }
    return NULL;
}

void section_put(Section *section, Entry entry)
{
    Entry *old = section_entry(section, entry.key);
    if (old)
        *old = entry;
    else
        g_array_append_val(section->entries, entry);
}

void section_remove(Section *section, const char *key)
{
    const Entry *entry = section_entry(section, key);
    if (entry)
        g_array_remove_index(section->entries, (guint)(entry - entry_at(section, 0)));
}

const Entry *ini_entry(const Ini *text, const char *kind, const char *name, const char *key)
{
    const Section *section = ini_section(text, section_kind(kind), name);
    return section ? section_entry(section, key) : NULL;
}

const char *written_value_or(const Section *section, const char *key, const char *fallback)
{
    const Entry *entry = section ? section_entry(section, key) : NULL;
    return entry ? entry->value : fallback;
}

const char *written_value(const Section *section, const char *key)
{
    return written_value_or(section, key, NULL);
}

const Param *section_param(const Section *section, const char *key)
{
    Vocabulary words = section_vocabulary(section);
    return vocabulary_find(&words, key);
}

bool ini_has_kind(const Ini *text, const char *kind)
{
    for (guint i = 0; i < text->sections->len; i++)
        if (g_str_equal(((const Section *)text->sections->pdata[i])->kind, kind))
            return true;
    return false;
}

Section *ini_section(const Ini *text, const SectionKind *type, const char *name)
{
    return g_hash_table_lookup(text->index, &(Section){ .type = type, .name = name });
}

Vocabulary section_vocabulary(const Section *section)
{
    Vocabulary words = { .kind = section->type };
    if (section_borrows(section->type)) {
        const Section *protocol = g_hash_table_lookup(section->index, &(Section){ .type = section_kind("protocol") });
        const char *kind = written_value(protocol, "kind");
        if (kind)
            words.variant = category_find(category_of("protocol"), kind, NULL);
    }
    if (!section->type->kind) return words;
    const Category *category = category_of(section->type->name);
    const Entry *kind = section_entry(section, "kind"), *mesh = section_entry(section, "mesh");
    const Param *mesh_key = params_find(section->type->params, "mesh");
    const char *mesh_name = mesh ? mesh->value : mesh_key ? mesh_key->fallback : NULL;
    if (kind && kind->value) words.variant = category_find(category, kind->value, NULL);
    if (mesh_name) words.mesh = category_find(category, mesh_name, NULL);
    return words;
}

Keys *section_keys(const Section *section, Faults *faults, const char *directory)
{
    Keys *keys = keys_new(faults, section->title, section->line, directory);
    FOR_ENTRIES (entry, section)
        keys_add(keys, entry->key, entry->value, entry->line);
    return keys;
}

/* Returns the error in the title of a section, or NULL.  `words` are the words between the brackets. */
static const char *title_fault(char *const *words, guint count)
{
    if (!count) return "section name missing; write for example [overlay]";
    if (count > 2) return "too many words; write [SECTION NAME] with a name without spaces";
    if (strpbrk(words[0], "[]=:,#()/\\") || (count == 2 && strpbrk(words[1], "[]=:,#()/\\")))
        return "invalid character in the section name; do not use [ ] = : , # ( ) / \\";
    return NULL;
}

static bool is_comment(const char *text) { return *text == '#' || *text == ';' || g_str_has_prefix(text, "//"); }

static void open_section(Reader *reader, const char *line)
{
    const char *close = strchr(line, ']');
    reader->section = ini_add(reader->lost, &(Section){ .line = reader->line });
    if (!close) {
        faults_add(reader->faults, reader->line, NULL, NULL, "']' missing in '%s'", line);
        return;
    }
    const char *rest = close + 1 + strspn(close + 1, " \t");
    if (*rest && !is_comment(rest))
        faults_add(reader->faults, reader->line, NULL, NULL, "text after a section title; move '%s' to its own line",
                   rest);
    g_autofree char *inside = g_strndup(line + 1, (size_t)(close - line - 1)), *copy = g_strdup(inside);
    /* A no-break space can follow the first word, but it can also be part of a name. */
    char *after = copy + strspn(copy, " \t");
    while (*after && !blank_length(after)) after++;
    memset(after, ' ', blank_length(after));
    char *words[3] = { NULL }, *next = copy;
    guint count = 0;
    while (count < 3 && (words[count] = strtok_r(next, " \t", &next))) count++;
    const char *wrong = title_fault(words, count);
    if (wrong) {
        faults_add(reader->faults, reader->line, *inside ? inside : NULL, NULL, "%s", wrong);
        return;
    }
    g_autofree char *usual = typed_word(words[0]);
    Section section = ini_describe(reader->text, section_kind(usual) ? usual : words[0], words[1], reader->line);
    const Section *first = ini_section(reader->text, section.type, section.name);
    if (first && strcmp(first->title, section.title) == 0) {
        faults_add(reader->faults, reader->line, section.title, NULL,
                   "section is repeated; move its keys to the section in line %d", first->line);
        return;
    }
    reader->section = ini_add(reader->text, &section);
}

/* True for a character within the quotes of a value such as where(rack = "a #1"). */
static bool is_quoted_argument(const char *value, const char *at)
{
    bool quoted = false;
    for (const char *p = strchr(value, '('); p && p < at; p++) quoted ^= *p == '"';
    return quoted && strchr(at, '"');
}

/* Removes a comment, which starts with a # after a blank.  A # is part of the value if it stands in quotes, starts a
 * color, or starts a word in a title or label, as in "Tree #2". */
static void cut_comment(const char *key, char *value)
{
    g_autofree char *word = typed_word(key);
    bool prose = g_str_has_suffix(word, "title") || g_str_has_suffix(word, "label") || strcmp(word, "caption") == 0;
    char *close = *value == '"' ? strchr(value + 1, '"') : NULL;
    char *mark = strchr(close ? close : value + (*value && strcmp(word, "color") == 0), '#');
    for (; mark; mark = strchr(mark + 1, '#')) {
        bool apart = mark == value || g_ascii_isspace(mark[-1]) || (mark > value + 1 && blank_length(mark - 2) == 2);
        if (apart && !(prose && g_ascii_isdigit(mark[1])) && !is_quoted_argument(value, mark)) break;
    }
    if (!mark) return;
    *mark = '\0';
    const char *trimmed = blanks_trim(value);
    memmove(value, trimmed, strlen(trimmed) + 1);
}

/* Returns the = or : after the key; NULL if there is none. */
static char *find_equals(char *line)
{
    char *equals = strchr(line, '='), *colon = strchr(line, ':');
    return colon && (!equals || colon + 1 < equals) ? colon : equals;
}

char *ini_line_value(const char *line)
{
    g_autofree char *copy = g_strchomp(g_strdup(line));
    char *equals = find_equals(copy);
    *equals = '\0';

    char *value = g_strchug(equals + 1);
    cut_comment(blanks_trim(copy), value);
    return g_strdup(value);
}

static void read_entry(Reader *reader, char *line)
{
    Section *section = reader->section;
    const char *title = section->title;
    char *equals = find_equals(line);
    if (!equals) {
        faults_add(reader->faults, reader->line, title, NULL, "'=' missing in '%s'; write key = value", line);
        return;
    }
    *equals = '\0';
    if (equals > line && equals[-1] == ':') equals[-1] = '\0';
    char *key = blanks_trim(line), *value = g_strchug(equals + 1);
    if (!*key) {
        faults_add(reader->faults, reader->line, title, NULL, "key missing before '= %s'; write key = value", value);
        return;
    }
    const Entry *first = section_entry(section, key);
    if (first) {
        faults_add(reader->faults, reader->line, title, key, "key is repeated; line %d sets it to '%s'", first->line,
                   first->value);
        return;
    }
    cut_comment(key, value);
    if (!*value) faults_add(reader->faults, reader->line, title, key, "value missing");
    GStringChunk *strings = reader->text->strings;
    Entry entry = { g_string_chunk_insert_const(strings, key), g_string_chunk_insert_const(strings, value),
                    reader->line, LAYER_FILE };
    g_array_append_val(section->entries, entry);
}

static void read_line(Reader *reader, char *line)
{
    for (const char *p = line; *p; p++)
        if (g_ascii_iscntrl(*p) && *p != '\t') {
            faults_add(reader->faults, reader->line, NULL, NULL, "control character (byte %d); remove it",
                       (unsigned char)*p);
            return;
        }
    while (blank_length(line)) line += blank_length(line);
    g_strchomp(line);
    if (!*line || is_comment(line)) return;
    if (*line == '[') open_section(reader, line);
    else if (reader->section) read_entry(reader, line);
    else faults_add(reader->faults, reader->line, NULL, NULL,
                    "'%s' is not in a section; add a section such as [overlay] before it", line);
}

char *ini_text(const char *bytes, gsize length, Faults *faults)
{
    Text text = { .data = g_strndup(bytes, length), .size = length };
    const char *nul = memchr(bytes, '\0', length), *wrong = nul ? text.data + (nul - bytes) : text_mend(&text);
    if (!wrong) return text.data;
    int line = 1;
    for (const char *p = text.data; p < wrong; p++) line += *p == '\n';
    faults_add(faults, line, NULL, NULL, TEXT_NOT_UTF8);
    g_free(text.data);
    return NULL;
}

char **ini_lines(const char *text)
{
    static const char byte_order_mark[] = "\xEF\xBB\xBF";
    char **lines = g_strsplit(g_str_has_prefix(text, byte_order_mark) ? text + 3 : text, "\n", -1);
    for (char **line = lines; *line; line++) (*line)[strcspn(*line, "\r")] = '\0';
    return lines;
}

int ini_comment_start(char *const *lines, int line)
{
    while (line > 1 && lines[line - 2][strspn(lines[line - 2], " \t")] == '#') line--;
    return line;
}

Ini *ini_parse(const char *bytes, gsize length, Faults *faults)
{
    g_autofree char *copy = ini_text(bytes, length, faults);
    if (!copy) return NULL;
    g_auto(GStrv) lines = ini_lines(copy);
    g_autoptr(Ini) lost = ini_new();
    Ini *text = ini_new();
    Reader reader = { .faults = faults, .text = text, .lost = lost };
    for (guint i = 0; lines[i]; i++) {
        reader.line = (int)i + 1;
        read_line(&reader, lines[i]);
    }
    typed_file(text, faults);
    return text;
}
