/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/words.h"

#include <string.h>

#include "scenario/metrics.h"

/* Appends text and escapes the special characters of roff. */
static void put(GString *out, const char *text)
{
    for (const char *p = text; *p; p = g_utf8_next_char(p)) {
        gunichar letter = g_utf8_get_char(p);
        bool line_start = out->len == 0 || out->str[out->len - 1] == '\n';
        if (line_start && (letter == '.' || letter == '\'')) g_string_append(out, "\\&");
        if (letter == '\\') g_string_append(out, "\\e");
        else if (letter == '-') g_string_append(out, "\\-");
        else if (letter == '"') g_string_append(out, "\\(dq");
        else if (letter > 127) g_string_append_printf(out, "\\[u%04X]", letter);
        else g_string_append_c(out, (char)letter);
    }
}

static void heading(GString *out, const char *request, const char *text)
{
    g_string_append_printf(out, "%s \"", request);
    put(out, text);
    g_string_append(out, "\"\n");
}

/* Appends a summary as a sentence, with a capital letter and a full stop. */
static void put_sentence(GString *out, const char *summary)
{
    g_autofree char *first = g_utf8_strup(summary, g_utf8_next_char(summary) - summary);
    put(out, first);
    put(out, g_utf8_next_char(summary));
    g_string_append(out, ".\n");
}

/* Appends a term in bold and its description. */
static void item(GString *out, const char *term, const char *text)
{
    g_string_append(out, ".TP\n\\fB");
    put(out, term);
    g_string_append(out, "\\fR\n");
    put(out, text);
    g_string_append(out, "\n");
}

/* Appends paragraphs, one per line.  Indented lines are examples: they are printed as they are. */
static void put_details(GString *out, const char *details)
{
    g_auto(GStrv) lines = g_strsplit(details, "\n", -1);
    bool example = false;
    for (guint i = 0; lines[i]; i++) {
        if (example != (*lines[i] == ' ')) g_string_append(out, example ? ".fi\n.RE\n" : ".RS\n.nf\n");
        example = *lines[i] == ' ';
        if (!*lines[i]) continue;
        if (!example) g_string_append(out, ".PP\n");
        put(out, g_strchug(lines[i]));
        g_string_append(out, "\n");
    }
    if (example) g_string_append(out, ".fi\n.RE\n");
}

static void put_commands(GString *out)
{
    heading(out, ".SH", "COMMANDS");
    for (guint i = 0; commands[i]; i++) {
        g_autofree char *usage = words_usage(commands[i]);
        heading(out, ".SS", usage);
        put_sentence(out, commands[i]->summary);
        if (commands[i]->details) put_details(out, commands[i]->details);
        for (const GOptionEntry *o = commands[i]->options; o && o->long_name; o++) {
            g_autofree char *option = words_option(o);
            item(out, option, o->description ? o->description : "");
        }
    }
}

static void put_keys(GString *out, const Param *params)
{
    for (const Param *p = params; p && p->type; p++) {
        g_autofree char *value = words_value(p), *text = g_strdup_printf("%s (%s)", p->help, value);
        item(out, p->name, text);
    }
}

static void put_sections(GString *out)
{
    heading(out, ".SH", "SCENARIO FILES");
    g_string_append(out, "A scenario is a UTF\\-8 text with sections and keys.  Comment lines start with #.\n");
    for (const SectionKind *kind = section_kinds(); kind->name; kind++) {
        g_autofree char *title = g_strdup_printf(kind->named ? "[%s NAME]" : "[%s]", kind->name);
        heading(out, ".SS", title);
        put_sentence(out, kind->summary);
        if (kind->kind) item(out, "kind", kind->kind->help);
        put_keys(out, kind->params);
    }
}

static void put_category(GString *out, const Category *category)
{
    g_autofree char *title = g_ascii_strup(category->name, -1);
    heading(out, ".SH", title);
    put_sentence(out, category->summary);
    for (guint i = 0; category->variants[i]; i++) {
        const Variant *variant = category->variants[i];
        heading(out, ".SS", variant->name);
        put_sentence(out, variant->summary);
        if (variant->source) {
            g_string_append(out, ".br\nSource: ");
            put(out, variant->source);
            g_string_append(out, ".\n");
        }
        put_keys(out, variant->params);
    }
}

static void put_metrics(GString *out)
{
    heading(out, ".SH", "METRICS");
    g_autoptr(GPtrArray) declared = metrics_declared(false);
    for (guint i = 0; i < declared->len; i++) {
        const MetricName *metric = declared->pdata[i];
        item(out, metric->name, metric->help);
    }
}

static void put_status(GString *out)
{
    heading(out, ".SH", "EXIT STATUS");
    item(out, "0", "done");
    item(out, "1", "the machine failed: disk, memory or a killed worker process");
    item(out, "2", "wrong input: scenario, options or files");
    item(out, "3", "an expectation of the scenario failed");
    item(out, "130", "stopped by Ctrl-C; finished runs are kept");
}

char *help_man(void)
{
    GString *out = g_string_new(".TH BANYAN 1 \"\" \"banyan\" \"User Commands\"\n");
    heading(out, ".SH", "NAME");
    g_string_append(out, "banyan \\- simulate multicast over overlay networks\n");
    heading(out, ".SH", "SYNOPSIS");
    g_string_append(out, "\\fBbanyan\\fR \\fICOMMAND\\fR [\\fIarguments\\fR]\n");
    heading(out, ".SH", "DESCRIPTION");
    g_string_append(out, "Banyan simulates multicast over overlay networks: which nodes receive each message,\n"
                         "how late and at what cost, when nodes fail.  From one scenario file it makes a table with\n"
                         "confidence intervals, a results database and figures.\n");
    put_commands(out);
    put_sections(out);
    for (const Category *category = categories; category->name; category++)
        if (strcmp(category->section, "metric") != 0) put_category(out, category);
    put_metrics(out);
    put_status(out);
    return g_string_free(out, FALSE);
}
