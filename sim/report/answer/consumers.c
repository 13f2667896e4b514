/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The line of the answer on a consumer that the total of all consumers hides. */
#include "report/answer/quote_private.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/account.h"
#include "report/stored/work.h"

#define CLEAR_GAP 0.05 /* between the shares of two consumers */

typedef struct {
    const char *name;
    double share; /* of the messages that are addressed to it, those that it has processed */
} Consumer;

typedef struct {
    RowId row;
    Consumer worst, best;
} Extremes;

/* Both shares are 0 if the consumers share the work, because then none has to process all. */
static Extremes extremes_in(const Samples *samples, RowId row)
{
    Extremes found = { .row = row };
    if (account_consumers_compete(samples, row))
        return found;

    g_autoptr(GPtrArray) names = account_consumers(samples, row);
    for (guint i = 0; i < names->len; i++) {
        double addressed = account_count(samples, row, ACCOUNT_ADDRESSED, names->pdata[i]);
        if (!(addressed > 0))
            continue;

        Consumer own = { names->pdata[i], account_count(samples, row, ACCOUNT_PROCESSED, names->pdata[i]) / addressed };
        if (!found.worst.name || own.share < found.worst.share)
            found.worst = own;
        if (!found.best.name || own.share > found.best.share)
            found.best = own;
    }
    return found;
}

static char *share_text(double share)
{
    Scale scale = measure_scale(WORK_COMPLETED, 1);
    g_autofree char *number = value_text(share, scale);
    return value_with_unit(number, scale);
}

void consumers_add_line(Document *document, const Overview *overview)
{
    const Samples *samples = overview->samples;
    Extremes widest = { 0 };
    for (guint i = 0; account_is_recorded(samples) && i < overview->rows->len; i++) {
        Extremes own = extremes_in(samples, group_row(overview->rows, i));
        if (own.best.share - own.worst.share > widest.best.share - widest.worst.share)
            widest = own;
    }
    if (widest.best.share - widest.worst.share < CLEAR_GAP)
        return;

    g_autofree char *where = caveat_setting(samples, widest.row, "with");
    g_autofree char *low = share_text(widest.worst.share), *high = share_text(widest.best.share);
    document_field(document, "Consumers", "\"%s\" processes only %s of its messages%s; \"%s\" %s.", widest.worst.name,
                   low, where, widest.best.name, high);
}
