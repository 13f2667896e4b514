/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `graceful` of crash, churn and arrivals.  Not part of the contract for plug-ins. */
#pragma once

/* clang-format off */
#define GRACEFUL_PARAM(offset) \
    { "graceful", PARAM_SHARE, offset, "0", 0, 0, \
      "share of departures that are graceful; the others are crashes", NULL }

#define GRACEFUL_CONDITION \
    { "graceful", "the overlay is dynamic or overlay.detector != connection or protocol.over = connection or " \
                  "the protocol can detect failures" }
/* clang-format on */
