/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the command, runs it and sets the exit status. */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/print.h"
#include "cli/words.h"
#include "core/error_pass.h"
#include "core/plain.h"
#include "core/suggest.h"
#include "experiment/workers/out_of_memory.h"
#include "experiment/database/sql.h"
#include "experiment/version.h"

enum { EASY_TO_READ = 100 };            /* maximum characters per line of a help text */

/* Prints an error and returns its exit status.  Errors of a scenario start with FILE:LINE instead of "banyan:". */
static int fail(const GError *error)
{
    bool listed = g_error_matches(error, SIM_ERROR, SIM_ERROR_SCENARIO);
    g_printerr("%s%s\n", listed ? "" : "banyan: ", error->message);
    return sim_error_status(error);
}

static void explain_option(const Command *command, GError **error)
{
    const char *dashes = strstr((*error)->message, "--");
    if (!g_error_matches(*error, G_OPTION_ERROR, G_OPTION_ERROR_UNKNOWN_OPTION) || !dashes) return;
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (const GOptionEntry *o = command->options; o->long_name; o++)
        g_ptr_array_add(names, g_strconcat("--", o->long_name, NULL));
    g_ptr_array_add(names, g_strdup("--help"));
    g_autofree char *name = g_strndup(dashes, strcspn(dashes, "="));
    g_autofree char *hint = suggest_from(name, names);
    g_clear_error(error);
    g_autofree char *help = g_strjoin("\n", hint, command->option_hint, NULL);
    error_set(error, SIM_ERROR_UNKNOWN, "unknown option '%s'%s", name, help);
}

/* Splits words such as -j4, because GOption requires a space between a short option and its value. */
static char **split_short(const Command *command, char **arguments)
{
    GPtrArray *out = g_ptr_array_new();
    bool options = true;
    for (char **word = arguments; *word; word++) {
        bool split = false;
        options = options && strcmp(*word, "--") != 0;
        for (const GOptionEntry *o = command->options; options && o->long_name; o++)
            split |= o->short_name && o->arg != G_OPTION_ARG_NONE && (*word)[0] == '-' && (*word)[1] == o->short_name &&
                     (*word)[2] != '\0' && (*word)[2] != '=';
        if (split) g_ptr_array_add(out, g_strndup(*word, 2));
        g_ptr_array_add(out, g_strdup(split ? *word + 2 : *word));
    }
    g_ptr_array_add(out, NULL);
    g_strfreev(arguments);
    return (char **)g_ptr_array_free(out, FALSE);
}

static bool parse_options(const Command *command, char ***arguments, gboolean *help, GError **error)
{
    const GOptionEntry own[] = { { "help", 'h', 0, G_OPTION_ARG_NONE, help, NULL, NULL }, { 0 } };
    g_autoptr(GOptionContext) context = g_option_context_new(NULL);
    g_option_context_set_help_enabled(context, FALSE);
    g_option_context_add_main_entries(context, own, NULL);
    g_option_context_add_main_entries(context, command->options, NULL);
    if (g_option_context_parse_strv(context, arguments, error)) return true;
    explain_option(command, error);
    return error_prefix(error, "%s: ", command->name);
}

static int run(const Command *command, char **argv)
{
    g_autoptr(GError) error = NULL;
    g_auto(GStrv) arguments = split_short(command, g_strdupv(argv));
    gboolean help = FALSE;
    if (!parse_options(command, &arguments, &help, &error)) return fail(error);
    char **rest = arguments + 1;
    if (*rest && strcmp(*rest, "--") == 0) rest++;
    int count = (int)g_strv_length(rest);
    bool missing = count < command->least;
    g_autofree char *usage = words_usage(command);
    if (!help && (missing || (command->most >= 0 && count > command->most)))
        error_set(&error, SIM_ERROR_SYNTAX, "%s: %s; usage: %s", command->name,
                  missing ? "argument missing" : "too many arguments", usage);
    else if (help) words_command("help", NULL)->run((char *[]){ (char *)command->name, NULL }, &error);
    else command->run(rest, &error);
    if (sql_failed()) g_clear_error(&error);        /* such as rows that only seemed to be missing */
    if (error || !sql_check(NULL, &error)) return fail(error);
    if (fflush(stdout) == 0 && !ferror(stdout)) return 0;
    g_printerr("banyan: cannot write to standard output\n");
    return 1;
}

static void allocators_tune(void)
{
    /* At first glibc returns freed memory to the kernel, so each run pays for the same page faults again.  Once it has
     * freed a large block, it keeps twice as much.  Unlike mallopt(), this lets the limit grow further. */
    enum { LARGE = 4 << 20 };
    g_free(g_try_malloc(LARGE));

    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); /* its statistics take a lock for each allocation */
}

int main(int argc, char **argv)
{
    char *none[] = { argv[0], NULL };
    g_autoptr(GError) error = NULL;
    /* All texts are UTF-8.  Without this setting, GLib prints '?' for some characters in other locales. */
    g_setenv("CHARSET", "UTF-8", TRUE);
    g_set_prgname("banyan");
    plain_path = g_strcmp0(g_getenv("BANYAN_PLAIN"), "1") == 0;
    shortage_exit_on_failure(1);
    allocators_tune();
    signal(SIGXFSZ, SIG_IGN);           /* if a file reaches its size limit, report a normal write error */
    if (isatty(STDOUT_FILENO)) words_columns = MIN(print_width(), EASY_TO_READ);
    if (argc < 2) {
        run(words_command("help", NULL), none);
        return 2;
    }
    if (strcmp(argv[1], "--version") == 0) {
        g_autofree char *libraries = version_libraries();
        g_print("banyan %s (results schema %d; %s)\n", BANYAN_VERSION, BANYAN_SCHEMA, libraries);
        return 0;
    }
    if (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0) return run(words_command("help", NULL), none);
    const Command *command = words_command(argv[1], &error);
    return command ? run(command, argv + 1) : fail(error);
}
