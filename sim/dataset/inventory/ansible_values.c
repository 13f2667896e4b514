/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Words and values in the INI form of Ansible, which reads them with Python's shlex and ast.literal_eval(). */
#include <string.h>

#include "core/spelling.h"
#include "dataset/inventory/ansible.h"

/* Appends the text between the quote at `p` and its partner.  Returns that one, or NULL. */
static const char *append_quoted(GString *word, const char *p)
{
    char quote = *p++;
    for (; *p && *p != quote; p++) {
        if (quote == '"' && *p == '\\' && (p[1] == '"' || p[1] == '\\'))
            p++;
        g_string_append_c(word, *p);
    }
    return *p ? p : NULL;
}

/* g_shell_parse_argv() differs: it begins a comment only after a blank, but then also within double quotes. */
char **ansible_split_line(const char *line)
{
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    for (const char *p = line + strspn(line, BLANKS); *p && *p != '#'; p += strspn(p, BLANKS)) {
        g_autoptr(GString) word = g_string_new(NULL);
        for (; !strchr("#" BLANKS, *p); p++) {
            if (*p == '"' || *p == '\'') {
                p = append_quoted(word, p);
                if (!p)
                    return NULL;
                continue;
            }

            if (*p == '\\' && p[1])
                p++;
            g_string_append_c(word, *p);
        }
        g_strv_builder_add(words, word->str);
    }
    return g_strv_builder_end(words);
}

static bool is_end(const char *rest)
{
    return strchr("#", rest[strspn(rest, BLANKS)]) != NULL; /* also finds the end of the text */
}

/* Returns the content of a string literal; NULL if the text is none.  Free it. */
static char *string_literal(const char *text)
{
    static const char escapes[] = "\\'\"nt";
    static const char meanings[] = "\\'\"\n\t";
    if (*text != '"' && *text != '\'')
        return NULL;

    g_autoptr(GString) content = g_string_new(NULL);
    const char *p = text + 1;
    for (; *p && *p != *text; p++) {
        const char *escape = *p == '\\' && p[1] ? strchr(escapes, p[1]) : NULL;
        g_string_append_c(content, escape ? meanings[escape - escapes] : *p);
        p += escape != NULL;
    }
    return *p && is_end(p + 1) ? g_strdup(content->str) : NULL;
}

/* Returns a number or a constant without the comment behind it; NULL for other texts.  Free it. */
static char *word_literal(const char *text)
{
    static const char *const constants[] = { "True", "False", "None", NULL };
    g_autofree char *word = g_strchomp(g_strndup(text, strcspn(text, "#")));
    double number;
    bool is_padded = word[0] == '0' && !word[strspn(word, "0123456789")] && word[strspn(word, "0")]; /* such as 007 */
    if (g_strv_contains(constants, word) || (text_is_number(word, &number) && !is_padded))
        return g_steal_pointer(&word);
    return NULL;
}

/* Returns a list or a dictionary; NULL for other texts. */
static JsonNode *collection_literal(const char *text)
{
    if (*text != '[' && *text != '{')
        return NULL;

    g_auto(Text) copy = { .file = g_strdup(""), .data = g_strdup(text) };
    return json_load(&copy, NULL);
}

JsonNode *ansible_parse_value(const char *text)
{
    JsonNode *collection = collection_literal(text);
    if (collection)
        return collection;

    g_autofree char *value = string_literal(text);
    if (!value)
        value = word_literal(text);
    if (!value && (guchar)*text >= 0x80)
        value = quotes_removed(text); /* those of a word processor */
    return json_node_init_string(json_node_alloc(), value ? value : text);
}
