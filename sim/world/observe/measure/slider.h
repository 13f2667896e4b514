/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A sliding window over a stream of publications, which keeps the worst positions.
 *
 * The stream is divided into steps, from its first publication on.  A window is WINDOW_STEPS consecutive steps, or a
 * shorter stream as a whole.  The stream has several tracks, such as one for each node set, and each has its own worst
 * windows.  Publications can be evaluated in any order, and the result does not depend on it. */
#pragma once
#include "world/observe/measure/curve.h"

enum { WINDOW_STEPS = 10 };

typedef struct Slider Slider;

/* `length` is that of a window; SIM_NEVER makes the whole stream one.  The first `curves` tracks get a curve, for which
 * the slider uses `sum`.  The run owns the result. */
Slider *slider_new(const World *world, SimTime length, uint32_t tracks, uint32_t curves, CurveWindow *sum);

/* Announces a publication.  Call it in the order of the times at which they are due. */
void slider_expect(Slider *slider, SimTime due);

/* These three count an announced publication: begin, add its outcome to any of the tracks, and end. */
void slider_begin(Slider *slider, uint32_t publication, SimTime due);
void slider_add(Slider *slider, uint32_t track, const PublicationOutcome *outcome);
void slider_end(Slider *slider);

/* Call it once, after the last publication. */
void slider_finish(Slider *slider);

WindowReach slider_lossiest(const Slider *slider, uint32_t track);

/* Sets the windows of *worst, whose histograms must be empty.  Its flag `is_for_goals` must be set. */
void slider_read(const Slider *slider, uint32_t track, WorstWindows *worst);

/* Returns the last publication with a member in the track, if it had no receiver; else PUBLICATION_NONE. */
uint32_t slider_last_unserved(const Slider *slider, uint32_t track);
