/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/stream_damage.h"

#include <glib.h>
#include <math.h>

#include "metric/final_loss.h"

#define LEAST_LEVEL 0.5 /* below this, there was no stream to interrupt */

enum {
    END_ERRORS = 2,        /* standard errors that chance may add to a sum of losses */
    OPEN_ERRORS = 5,       /* a final loss within so many standard errors counts as recovered */
    LAST_PUBLICATIONS = 4, /* the end of a stream has at least so many */
};

typedef struct {
    double count, mean, variance;
} Moments;

static Moments moments_of(ShareList shares)
{
    double count = (double)shares.count;
    double sum = 0;
    for (size_t i = 0; i < shares.count; i++)
        sum += shares.values[i];

    double mean = sum / count;
    double squares = 0;
    for (size_t i = 0; i < shares.count; i++)
        squares += (shares.values[i] - mean) * (shares.values[i] - mean);
    return (Moments){ count, mean, squares / count };
}

static ShareList last_of(ShareList shares, size_t count)
{
    count = MIN(count, shares.count);
    return (ShareList){ shares.values + shares.count - count, count };
}

/* Sums the losses up to the point at which the sum is furthest above what chance can explain. */
static double lost_publications(ShareList later, Moments level)
{
    double noise = sqrt(level.variance) / level.mean;
    double sum = 0;
    double lost = 0;
    double largest_excess = 0;
    for (size_t i = 0; i < later.count; i++) {
        sum += 1 - later.values[i] / level.mean;
        if (sum <= lost)
            continue;

        /* Each loss has its own noise, and all have the error of the level. */
        double count = (double)(i + 1);
        double excess = sum - END_ERRORS * noise * sqrt(count + count * count / level.count);
        if (loss_exceeds(excess, largest_excess)) {
            largest_excess = excess;
            lost = sum;
        }
    }
    return lost;
}

static bool has_healed(ShareList later)
{
    size_t quarter = (later.count + 3) / 4;
    return moments_of(last_of(later, MIN(LAST_PUBLICATIONS, quarter))).mean == 1;
}

static double without_rounding_error(double loss)
{
    return loss_exceeds(fabs(loss), 0) ? loss : 0;
}

StreamDamage stream_damage(ShareList before, ShareList later)
{
    Moments level = before.count ? moments_of(before) : (Moments){ 0 };
    StreamDamage damage = { .measured = !loss_exceeds(LEAST_LEVEL, level.mean) };
    if (!damage.measured || !later.count)
        return damage;

    size_t tenth = (later.count + 9) / 10;
    Moments end = moments_of(last_of(later, MAX(tenth, LAST_PUBLICATIONS)));
    double loss = 1 - end.mean / level.mean;
    double error = sqrt(level.variance / level.count + end.variance / end.count) / level.mean;

    damage.publications = lost_publications(later, level);
    damage.final_loss = without_rounding_error(has_healed(later) ? fmin(loss, 0) : loss);
    damage.final_error = without_rounding_error(error);
    damage.open = loss_exceeds(damage.final_loss, fmax(LASTING_LOSS, OPEN_ERRORS * damage.final_error));
    return damage;
}
