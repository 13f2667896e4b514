/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The figure of `banyan sensitivity`: for each key, an arrow from the value as written to that after the change. */
#pragma once
#include "figure/plot_figure.h"

/* The key of the table `meta` that has the answer as JSON. */
#define SENSITIVITY_META "sensitivity"

/* Draws the answer that the results have stored. */
PlotMaker plot_sensitivity;

/* Adds this figure if `banyan sensitivity` made the results. */
void plot_choice_sensitivity(GPtrArray *requests, Samples *samples);
