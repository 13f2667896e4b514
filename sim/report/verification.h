/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `banyan verify`: compares a simulation with a measurement on real sockets. */
#pragma once
#include "report/document/document.h"
#include "report/judge/comparison.h"

/* The indices of two variants with the same settings: one was simulated, the other one ran on real sockets. */
typedef struct {
    guint simulated, measured;
} VerificationPair;

/* Compares simulation and measurement for each pair (`pairs` is a GArray of VerificationPair), sweep point and metric
 * in `chosen`; NULL: nodes reached, messages and latency.  Returns a GArray of Finding.  If the machine was overloaded,
 * their p-values are NaN. */
GArray *verification_list(DifferenceKind kind, const Samples *samples, const GArray *pairs, const GArray *chosen);

/* The same for people.  It calls the measurement of an overloaded machine unreliable, and gives no differences for it. */
Document *verification_document(const Samples *samples, const GArray *pairs, const GArray *chosen);
