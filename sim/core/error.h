/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Errors.  All of them are GError values of the domain SIM_ERROR.
 *
 * A function reports wrong input through its last argument, `GError **`, and then does not change its results.  Bugs in
 * the program are caught by g_assert(), also in release builds. */
#pragma once
#include <glib.h>
#include <stdbool.h>

#define SIM_ERROR (sim_error_quark())

typedef enum {
    SIM_ERROR_SYNTAX,       /* text that cannot be parsed */
    SIM_ERROR_RANGE,        /* a valid number outside the permitted range */
    SIM_ERROR_UNKNOWN,      /* an unknown name */
    SIM_ERROR_FILE,         /* a file that cannot be opened, read or written */
    SIM_ERROR_TOPOLOGY,     /* a graph that cannot be built or used */
    SIM_ERROR_SCENARIO,     /* errors in a scenario; the message lists them */
    SIM_ERROR_RESULT,       /* a results database that cannot be used */
    SIM_ERROR_MACHINE,      /* disk full, no memory, a process killed: exit status 1 */
    SIM_ERROR_EXPECTATION,  /* results that do not meet an [expect] section: exit status 3 */
    SIM_ERROR_INTERRUPTED,  /* Ctrl-C: exit status 130 */
    SIM_ERROR_TOO_LARGE,    /* a run that exceeds its budget */
    SIM_ERROR_DISK,         /* a file that cannot be written because the disk is full or broken: exit status 1 */
} SimError;

GQuark sim_error_quark(void);

/* Sets *error like g_set_error() and returns false: `return error_set(error, SIM_ERROR_RANGE, …);`. */
bool error_set(GError **error, SimError code, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* The exit status of the program for this error: 1 for a failure of the machine, 2
 * for wrong input, 3 for a failed expectation, 130 after Ctrl-C. */
int sim_error_status(const GError *error);

/* Returns a copy of `text` that is safe to print on a terminal: one line, with control characters
 * escaped, and at most about 900 bytes.  Use it for texts that come from a file.  Free the copy. */
char *error_text(const char *text);
