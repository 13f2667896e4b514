/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/loss.h"

#include "core/error.h"
#include "core/suggest.h"

static bool parse_bursts(const char *text, const char *inner, Loss *out, GError **error)
{
    Loss loss = { .good = 0, .bad = 1 };
    double *const values[] = { &loss.turn_bad, &loss.turn_good, &loss.good, &loss.bad };
    g_auto(GStrv) args = parse_list(inner);
    guint count = g_strv_length(args);
    if (count < 2 || count > 4)
        return error_set(error, SIM_ERROR_SYNTAX, "wrong arguments in '%s'; write gilbert-elliott(P, R, GOOD, BAD)",
                         text);
    for (guint i = 0; i < count; i++)
        if (!parse_quantity(args[i], UNIT_SHARE, values[i], error)) return false;
    if (loss.turn_bad == 0 || loss.turn_good == 0)
        return error_set(error, SIM_ERROR_RANGE, "the first or second argument of '%s' is 0, so the state never "
                         "changes; use more than 0", text);
    *out = loss;
    return true;
}

bool loss_parse(const char *text, Loss *out, GError **error)
{
    g_autofree char *inner = NULL, *name = parse_call(text, &inner);
    static const char *const models[] = { "gilbert-elliott", NULL };
    if (name)
        return find_named(models, sizeof *models, "loss model", name, error) && parse_bursts(text, inner, out, error);
    double share;
    if (!parse_quantity(text, UNIT_SHARE, &share, error)) return false;
    *out = (Loss){ .good = share };
    return true;
}

bool loss_next(const Loss *loss, LossState *state, Random *random)
{
    if (!loss_bursts(loss)) return random_unit(random) < loss->good;
    double bad_share = loss->turn_bad / (loss->turn_bad + loss->turn_good);
    if (*state == LOSS_UNKNOWN) *state = random_unit(random) < bad_share ? LOSS_BAD : LOSS_GOOD;
    bool bad = *state == LOSS_BAD, lost = random_unit(random) < (bad ? loss->bad : loss->good);
    if (random_unit(random) < (bad ? loss->turn_good : loss->turn_bad)) *state = bad ? LOSS_GOOD : LOSS_BAD;
    return lost;
}
