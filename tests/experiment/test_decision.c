/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Every combination of facts about stored results has exactly one row in the table below. */
#include "experiment/decision.h"

#include <glib.h>
#include <string.h>

/* A column lists the values that it admits; "." admits all.
 *
 *   command: compare, run, draw            mismatch: none (=), time series (t), models, order, settings
 *   the others are y or n:  --update, default directory, options, has runs, complete, other version, other file,
 *   edited, can return */
typedef struct {
    const char *columns;
    ResultsAction action;
    ResultsReason reason;
} Row;

enum { COLUMNS = 11 };

/* clang-format off */
static const Row table[] = {
    /* cmd mism  upd def opt run cpl ver fil edi ret */
    /* --update */
    { "cr  =     y   .   .   .   .   n   .   .   .", ACTION_COMPLETE, REASON_ASKED },
    { "d   =     y   y   .   .   .   n   .   .   .", ACTION_COMPLETE, REASON_ASKED },
    { "cr  =     y   .   .   .   .   y   .   .   .", ACTION_UPDATE,   REASON_ASKED },
    { "d   =     y   y   .   .   .   y   .   .   .", ACTION_UPDATE,   REASON_ASKED },
    { "cr  tmos  y   .   .   .   .   .   .   .   .", ACTION_UPDATE,   REASON_ASKED },
    { "d   tmos  y   y   .   .   .   .   .   .   .", ACTION_UPDATE,   REASON_ASKED },

    /* plot and report with --results */
    { "d   =     .   n   .   .   .   .   .   .   .", ACTION_USE,      REASON_FITS },
    { "d   tmo   .   n   .   .   .   .   .   .   .", ACTION_USE,      REASON_NAMED },
    { "d   s     .   n   .   .   .   .   .   .   .", ACTION_REFUSE,   REASON_NAMED },

    /* the runs fit, or there are none */
    { "cr  =     n   .   .   .   .   .   .   .   .", ACTION_COMPLETE, REASON_FITS },
    { "d   =     n   y   .   .   n   .   .   .   .", ACTION_COMPLETE, REASON_FITS },
    { "d   =     n   y   .   .   y   .   .   .   .", ACTION_USE,      REASON_FITS },
    { "cr  tmos  n   .   .   n   .   .   .   .   .", ACTION_UPDATE,   REASON_NO_RUNS },
    { "d   tmos  n   y   .   n   .   .   .   .   .", ACTION_UPDATE,   REASON_NO_RUNS },

    /* -o or --only */
    { "cr  tm    n   n   .   y   .   .   .   .   .", ACTION_COMPLETE, REASON_NAMED },
    { "cr  os    n   n   .   y   .   .   .   .   .", ACTION_REFUSE,   REASON_NAMED },

    /* another version */
    { "cr  tm    n   y   .   y   .   y   .   .   .", ACTION_COMPLETE, REASON_OTHER_VERSION },
    { "d   tm    n   y   .   y   n   y   .   .   .", ACTION_COMPLETE, REASON_OTHER_VERSION },
    { "d   tm    n   y   .   y   y   y   .   .   .", ACTION_USE,      REASON_OTHER_VERSION },
    { "cr  os    n   y   .   y   .   y   .   .   .", ACTION_REFUSE,   REASON_OTHER_VERSION },
    { "d   o     n   y   .   y   .   y   .   .   .", ACTION_USE,      REASON_OTHER_VERSION },
    { "d   s     n   y   .   y   .   y   .   .   .", ACTION_REFUSE,   REASON_OTHER_VERSION },

    /* another file */
    { "cr  tm    n   y   .   y   .   n   y   .   .", ACTION_COMPLETE, REASON_OTHER_FILE },
    { "d   tm    n   y   .   y   n   n   y   .   .", ACTION_COMPLETE, REASON_OTHER_FILE },
    { "d   tm    n   y   .   y   y   n   y   .   .", ACTION_USE,      REASON_OTHER_FILE },
    { "cr  os    n   y   .   y   .   n   y   .   .", ACTION_REFUSE,   REASON_OTHER_FILE },
    { "d   o     n   y   .   y   .   n   y   .   .", ACTION_USE,      REASON_OTHER_FILE },
    { "d   s     n   y   .   y   .   n   y   .   .", ACTION_REFUSE,   REASON_OTHER_FILE },

    /* the same study lacks a series, or has another order of models */
    { "cd  tm    n   y   .   y   .   n   n   .   .", ACTION_UPDATE,   REASON_FOLLOWS },
    { "r   tm    n   y   n   y   .   n   n   .   .", ACTION_UPDATE,   REASON_FOLLOWS },
    { "r   m     n   y   y   y   .   n   n   .   .", ACTION_UPDATE,   REASON_FOLLOWS },
    { "r   t     n   y   y   y   .   n   n   .   .", ACTION_COMPLETE, REASON_OPTIONS },

    /* the same study has other runs: they can return; a plain edit; an option; only an input file */
    { ".   os    n   y   .   y   .   n   n   .   y", ACTION_UPDATE,   REASON_FOLLOWS },
    { ".   os    n   y   n   y   .   n   n   y   n", ACTION_UPDATE,   REASON_FOLLOWS },
    { "cr  os    n   y   y   y   .   n   n   .   n", ACTION_REFUSE,   REASON_NO_RETURN },
    { "d   o     n   y   y   y   .   n   n   .   n", ACTION_USE,      REASON_NO_RETURN },
    { "d   s     n   y   y   y   .   n   n   .   n", ACTION_REFUSE,   REASON_NO_RETURN },
    { "cr  os    n   y   n   y   .   n   n   n   n", ACTION_REFUSE,   REASON_NO_RETURN },
    { "d   o     n   y   n   y   .   n   n   n   n", ACTION_USE,      REASON_NO_RETURN },
    { "d   s     n   y   n   y   .   n   n   n   n", ACTION_REFUSE,   REASON_NO_RETURN },
};
/* clang-format on */

static bool admits(const Row *row, const char *values)
{
    const char *column = row->columns;
    for (int i = 0; i < COLUMNS; i++) {
        size_t width = strcspn(column, " ");
        if (*column != '.' && !memchr(column, values[i], width))
            return false;
        column += width + strspn(column + width, " ");
    }
    return true;
}

static void check(ResultsPurpose purpose, Mismatch mismatch, unsigned bits)
{
    static const char commands[] = { [PURPOSE_COMPARE] = 'c', [PURPOSE_RUN] = 'r', [PURPOSE_DRAW] = 'd' };
    ResultsFacts facts = { .wish.purpose = purpose, .mismatch = mismatch };
    bool *const flags[COLUMNS - 2] = { &facts.wish.update,   &facts.wish.follows_edits, &facts.has_options,
                                       &facts.has_runs,      &facts.is_complete,        &facts.of_other_version,
                                       &facts.of_other_file, &facts.is_edited,          &facts.can_return };

    char values[COLUMNS + 1] = { commands[purpose], "=tmos"[mismatch] };
    for (size_t i = 0; i < G_N_ELEMENTS(flags); i++) {
        *flags[i] = bits >> i & 1;
        values[2 + i] = *flags[i] ? 'y' : 'n';
    }

    ResultsDecision decision = decide_on_results(&facts);
    unsigned rows = 0;
    for (const Row *row = table; row < table + G_N_ELEMENTS(table); row++) {
        if (!admits(row, values))
            continue;

        rows++;
        if (decision.action != row->action || decision.reason != row->reason)
            g_error("%s: action %d, reason %d; see the row '%s'", values, decision.action, decision.reason,
                    row->columns);
    }
    if (rows != 1)
        g_error("%s has %u rows", values, rows);
}

static void each_combination_has_its_outcome(void)
{
    for (ResultsPurpose purpose = PURPOSE_COMPARE; purpose <= PURPOSE_DRAW; purpose++)
        for (Mismatch mismatch = MISMATCH_NONE; mismatch <= MISMATCH_SETTINGS; mismatch++)
            for (unsigned bits = 0; bits < 1u << (COLUMNS - 2); bits++)
                check(purpose, mismatch, bits);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/decision/each_combination_has_its_outcome", each_combination_has_its_outcome);
    return g_test_run();
}
