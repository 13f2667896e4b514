/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/ini.h"

#include <string.h>

typedef struct {
    Faults *faults;
    Ini *text;
    Ini *lost;                 /* sections with an invalid title; their keys are checked, but not used */
    Section *section;           /* the current section; NULL before the first */
    int line;
} Reader;

static void section_free(gpointer data)
{
    g_array_unref(((Section *)data)->entries);
    g_free(data);
}

Ini *ini_new(void)
{
    Ini *text = g_new0(Ini, 1);
    text->sections = g_ptr_array_new_with_free_func(section_free);
    text->strings = g_string_chunk_new(1024);
    return text;
}

void ini_free(Ini *text)
{
    if (!text) return;
    g_ptr_array_unref(text->sections);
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
    g_ptr_array_add(text->sections, added);
    return added;
}

Entry *section_entry(const Section *section, const char *key)
{
    for (guint i = 0; i < section->entries->len; i++) {
        Entry *entry = &g_array_index(section->entries, Entry, i);
        if (strcmp(entry->key, key) == 0) return entry;
    }
    return NULL;
}

Section *ini_section(const Ini *text, const SectionKind *type, const char *name)
{
    for (guint i = 0; i < text->sections->len; i++) {
        Section *section = text->sections->pdata[i];
        if (section->type == type && g_strcmp0(section->name, name) == 0) return section;
    }
    return NULL;
}

Vocabulary section_vocabulary(const Section *section)
{
    Vocabulary words = { .kind = section->type };
    if (!section->type->kind) return words;
    const Category *category = category_of(section->type->name);
    const Entry *kind = section_entry(section, "kind"), *mesh = section_entry(section, "mesh");
    const Param *mesh_key = params_find(section->type->params, "mesh");
    if (kind) words.variant = category_find(category, kind->value, NULL);
    if (mesh || mesh_key) words.mesh = category_find(category, mesh ? mesh->value : mesh_key->fallback, NULL);
    return words;
}

Keys *section_keys(const Section *section, Faults *faults, const char *directory)
{
    Keys *keys = keys_new(faults, section->title, section->line, directory);
    for (guint i = 0; i < section->entries->len; i++) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        keys_add(keys, entry->key, entry->value, entry->line);
    }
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

static void open_section(Reader *reader, const char *line)
{
    const char *close = strchr(line, ']');
    reader->section = ini_add(reader->lost, &(Section){ .line = reader->line });
    if (!close) {
        faults_add(reader->faults, reader->line, NULL, NULL, "']' missing in '%s'", line);
        return;
    }
    if (close[1]) {
        const char *rest = close + 1 + strspn(close + 1, " \t");
        faults_add(reader->faults, reader->line, NULL, NULL, *rest == '#'
                   ? "comment after a section title; move '%s' to its own line"
                   : "text after a section title; move '%s' to its own line", rest);
    }
    g_autofree char *inside = g_strndup(line + 1, (size_t)(close - line - 1)), *copy = g_strdup(inside);
    char *words[3] = { NULL }, *next = copy;
    guint count = 0;
    while (count < 3 && (words[count] = strtok_r(next, " \t", &next))) count++;
    const char *wrong = title_fault(words, count);
    if (wrong) {
        faults_add(reader->faults, reader->line, *inside ? inside : NULL, NULL, "%s", wrong);
        return;
    }
    Section section = ini_describe(reader->text, words[0], words[1], reader->line);
    for (guint i = 0; i < reader->text->sections->len; i++) {
        const Section *first = reader->text->sections->pdata[i];
        if (strcmp(first->title, section.title) != 0) continue;
        faults_add(reader->faults, reader->line, section.title, NULL,
                   "section is repeated; move its keys to the section in line %d", first->line);
        return;
    }
    reader->section = ini_add(reader->text, &section);
}

static void cut_comment(const Reader *reader, const char *key, char *value)
{
    char *mark = strchr(value + (*value && strcmp(key, "color") == 0), '#');        /* a colour begins with # */
    while (mark && mark > value && !g_ascii_isspace(mark[-1])) mark = strchr(mark + 1, '#');
    if (!mark) return;
    faults_add(reader->faults, reader->line, reader->section->title, key,
               "comment after a value; move '%s' to its own line", mark);
    *mark = '\0';
    g_strchomp(value);
}

static void read_entry(Reader *reader, char *line)
{
    Section *section = reader->section;
    const char *title = section->title;
    char *equals = strchr(line, '=');
    if (!equals) {
        faults_add(reader->faults, reader->line, title, NULL, "'=' missing in '%s'; write key = value", line);
        return;
    }
    *equals = '\0';
    char *key = g_strchomp(line), *value = g_strchug(equals + 1);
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
    bool commented = *value == '#';
    cut_comment(reader, key, value);
    if (!*value && !commented) faults_add(reader->faults, reader->line, title, key, "value missing");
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
    g_strstrip(line);
    if (!*line || *line == '#') return;
    if (*line == ';') faults_add(reader->faults, reader->line, NULL, NULL, "comment starts with ';'; use '#'");
    else if (*line == '[') open_section(reader, line);
    else if (reader->section) read_entry(reader, line);
    else faults_add(reader->faults, reader->line, NULL, NULL,
                    "'%s' is not in a section; add a section such as [overlay] before it", line);
}

static bool is_utf8(const char *bytes, gsize length, Faults *faults)
{
    const char *end;
    int line = 1;
    if (g_utf8_validate_len(bytes, length, &end)) return true;
    for (const char *p = bytes; p < end; p++) line += *p == '\n';
    faults_add(faults, line, NULL, NULL, "byte %d is not UTF-8; save the file as UTF-8", (unsigned char)*end);
    return false;
}

Ini *ini_parse(const char *bytes, gsize length, Faults *faults)
{
    static const char byte_order_mark[] = "\xEF\xBB\xBF";
    if (!is_utf8(bytes, length, faults)) return NULL;
    g_autofree char *copy = g_strndup(bytes, length);
    g_auto(GStrv) lines = g_strsplit(g_str_has_prefix(copy, byte_order_mark) ? copy + 3 : copy, "\n", -1);
    g_autoptr(Ini) lost = ini_new();
    Ini *text = ini_new();
    Reader reader = { .faults = faults, .text = text, .lost = lost };
    for (guint i = 0; lines[i]; i++) {
        size_t end = strlen(lines[i]);
        if (end && lines[i][end - 1] == '\r') lines[i][end - 1] = '\0';
        reader.line = (int)i + 1;
        read_line(&reader, lines[i]);
    }
    return text;
}
