/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/prose.h"
#include "web/page/page_private.h"

/* What each format writes before and after an element. */
typedef struct { const char *before, *after; } Mark;
static const struct { Mark paragraph, code, line, list, item; } marks[] = {
    [TABLE_HTML] = { { "<p>", "</p>\n" }, { "<pre>", "</pre>\n" }, { "", "\n" }, { "<ul>\n", "</ul>\n" },
                     { "<li>", "</li>\n" } },
    [TABLE_MARKDOWN] = { { "", "\n\n" }, { "", "\n" }, { NULL, NULL }, { "", "\n" }, { "- ", "\n" } },
    [TABLE_LATEX] = { { "", "\n\n" }, { "\\begin{flushleft}\\ttfamily\\small\n", "\\end{flushleft}\n\n" },
                      { "\\mbox{}", "\\\\\n" }, { "\\begin{itemize}\n", "\\end{itemize}\n\n" },
                      { "\\item ", "\n" } },
};

static void put(Page *page, Mark mark, const char *text)
{
    g_autofree char *safe = table_escape(text, page->format);
    g_string_append_printf(page->out, "%s%s%s", mark.before, safe, mark.after);
}

static void put_prose(Page *page, Mark mark, const char *text)
{
    g_autofree char *safe = prose_escape(text, page->format);
    g_string_append_printf(page->out, "%s%s%s", mark.before, safe, mark.after);
}

void page_heading(Page *page, unsigned level, const char *text)
{
    static const char *const sections[] = { "section", "subsection", "subsubsection" };
    g_autofree char *safe = table_escape(text, page->format);
    if (page->format == TABLE_HTML) g_string_append_printf(page->out, "<h%u>%s</h%u>\n", level, safe, level);
    else if (page->format == TABLE_LATEX) g_string_append_printf(page->out, "\\%s{%s}\n\n", sections[level - 1], safe);
    else g_string_append_printf(page->out, "%.*s %s\n\n", (int)level, "###", safe);
}

void page_section_end(Page *page)
{
    if (page->in_section) g_string_append(page->out, "</div></details>\n");
    page->in_section = false;
}

void page_section(Page *page, const char *title, const char *about)
{
    page_section_end(page);
    page->subject = g_intern_string(title);
    if (page->format != TABLE_HTML) {
        page_heading(page, 2, title);
        return;
    }
    g_autofree char *head = table_escape(title, TABLE_HTML), *rest = table_escape(about, TABLE_HTML);
    g_string_append_printf(page->out, "<details open><summary><h2>%s</h2><span>%s</span></summary><div>\n", head, rest);
    page->in_section = true;
}

void page_fold(Page *page, const char *title)
{
    g_assert(page->format == TABLE_HTML);
    put(page, (Mark){ "<details class=\"aside\" open><summary>", "</summary>\n" }, title);
}

void page_fold_end(Page *page)
{
    g_string_append(page->out, "</details>\n");
}

void page_paragraph(Page *page, const char *text)
{
    put_prose(page, marks[page->format].paragraph, text);
}

/* Escapes the text in HTML and LaTeX, so that it cannot end the code block.  In Markdown, indentation is enough. */
void page_code(Page *page, const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_string_append(page->out, marks[page->format].code.before);
    for (guint i = 0; lines[i]; i++) {
        g_autofree char *clean = table_clean(lines[i]);
        if (page->format == TABLE_MARKDOWN) g_string_append_printf(page->out, "    %s\n", clean);
        else put(page, marks[page->format].line, clean);
    }
    g_string_append(page->out, marks[page->format].code.after);
}

void page_list(Page *page, const GPtrArray *texts)
{
    if (!texts->len) return;
    g_string_append(page->out, marks[page->format].list.before);
    for (guint i = 0; i < texts->len; i++) put_prose(page, marks[page->format].item, texts->pdata[i]);
    g_string_append(page->out, marks[page->format].list.after);
}

void page_table(Page *page, Table *table)
{
    if (page->format == TABLE_LATEX) page_latex_table(page, table, page->subject ? page->subject : "");
    else table_end(table, page->format, page->out);
    if (page->format == TABLE_MARKDOWN) g_string_append_c(page->out, '\n');
}

void page_titled_table(Page *page, Table *table, const char *title)
{
    page->subject = g_intern_string(title);
    if (page->format != TABLE_LATEX) page_heading(page, 3, title);
    page_table(page, table);
}
