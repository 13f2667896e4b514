/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The periods in which the stream stops, because no source is up. */
#pragma once
#include "world/publications.h"

/* Adds the series SERIES_SOURCE_DOWN to the result. */
void source_down_report(World *world);
