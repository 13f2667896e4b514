/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/words.h"

#include <string.h>

#include "scenario/metrics.h"

/* Appends `text` with escapes for the special characters of roff, between the roff codes `before` and `after`. */
static void put(GString *out, const char *before, const char *text, const char *after)
{
    g_string_append(out, before);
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
    g_string_append(out, after);
}

static void heading(GString *out, const char *text) { put(out, ".SH \"", text, "\"\n"); }

static void subheading(GString *out, const char *text) { put(out, ".SS \"", text, "\"\n"); }

/* Appends a summary as a sentence, with a capital letter and a full stop. */
static void put_sentence(GString *out, const char *summary)
{
    g_autofree char *first = g_utf8_strup(summary, g_utf8_next_char(summary) - summary);
    put(out, "", first, "");
    put(out, "", g_utf8_next_char(summary), ".\n");
}

/* Appends a term in bold and its description. */
static void item(GString *out, const char *term, const char *text)
{
    put(out, ".TP\n\\fB", term, "\\fR\n");
    put(out, "", text, "\n");
}

/* Appends paragraphs, one per line.  Indented lines are examples: they are printed as they are. */
static void put_details(GString *out, const char *details)
{
    g_auto(GStrv) lines = g_strsplit(details, "\n", -1);
    bool example = false;
    for (guint i = 0; lines[i]; i++) {
        if (example != (*lines[i] == ' ')) g_string_append(out, example ? ".fi\n.RE\n" : ".RS\n.nf\n");
        example = *lines[i] == ' ';
        if (*lines[i]) put(out, example ? "" : ".PP\n", g_strchug(lines[i]), "\n");
    }
    if (example) g_string_append(out, ".fi\n.RE\n");
}

static void put_commands(GString *out)
{
    heading(out, "COMMANDS");
    for (guint i = 0; commands[i]; i++) {
        g_autofree char *usage = words_usage(commands[i]);
        subheading(out, usage);
        put_sentence(out, commands[i]->summary);
        g_autofree char *example = g_strdup_printf("Example:\n banyan %s %s", commands[i]->name, commands[i]->example);
        put_details(out, example);
        put_details(out, commands[i]->details);
        for (const GOptionEntry *o = commands[i]->options; o->long_name; o++) {
            g_autofree char *option = words_option(o);
            item(out, option, o->description);
        }
    }
}

static void put_keys(GString *out, const Param *params)
{
    for (const Param *p = params; p && p->type; p++) {
        g_autofree char *value = words_value(p), *when = words_condition(p);
        g_autofree char *text = g_strdup_printf("%s (%s%s%s)", p->help, value, when ? "; applies only if " : "",
                                                when ? when : "");
        item(out, p->name, text);
    }
}

static void put_sections(GString *out)
{
    heading(out, "SCENARIO FILES");
    g_string_append(out, "A scenario is a UTF\\-8 text with sections and keys.  Comment lines start with #.\n");
    for (const SectionKind *kind = section_kinds(); kind->name; kind++) {
        g_autofree char *title = g_strdup_printf(kind->named ? "[%s NAME]" : "[%s]", kind->name);
        subheading(out, title);
        put_sentence(out, kind->summary);
        if (kind->kind) item(out, "kind", kind->kind->help);
        put_keys(out, kind->params);
    }
}

static void put_category(GString *out, const Category *category)
{
    g_autofree char *title = g_ascii_strup(category->name, -1);
    heading(out, title);
    put_sentence(out, category->summary);
    for (guint i = 0; category->variants[i]; i++) {
        const Variant *variant = category->variants[i];
        subheading(out, variant->name);
        put_sentence(out, variant->summary);
        if (variant->source) put(out, ".br\nSource: ", variant->source, ".\n");
        put_keys(out, variant->params);
    }
}

static void put_metrics(GString *out)
{
    heading(out, "METRICS");
    g_autoptr(GPtrArray) declared = metrics_declared(false);
    FOR_POINTERS (const MetricName, metric, declared)
        item(out, metric->name, metric->help);
}

static void put_status(GString *out)
{
    heading(out, "EXIT STATUS");
    for (const ExitStatus *status = exit_statuses; status->meaning; status++) item(out, status->status, status->meaning);
}

char *help_man(void)
{
    GString *out = g_string_new(".TH BANYAN 1 \"\" \"banyan\" \"User Commands\"\n");
    heading(out, "NAME");
    g_string_append(out, "banyan \\- simulate multicast over overlay networks\n");
    heading(out, "SYNOPSIS");
    g_string_append(out, "\\fBbanyan\\fR \\fICOMMAND\\fR [\\fIarguments\\fR]\n");
    heading(out, "DESCRIPTION");
    g_string_append(out, "Banyan simulates multicast over overlay networks: it reports the delivery ratio,\n"
                         "latency and cost when nodes fail.  From one scenario file it makes a table with\n"
                         "confidence intervals, a results database and figures.\n");
    put_commands(out);
    put_sections(out);
    for (const Category *category = categories; category->name; category++)
        if (strcmp(category->section, "metric") != 0) put_category(out, category);
    put_metrics(out);
    put_status(out);
    return g_string_free(out, FALSE);
}
