/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The unit of the scenario wins over that in the title of a column, so another one gets a note. */
#pragma once
#include "core/table/sheet.h"
#include "core/units.h"

/* Returns the size of a unit such as "ms" in the base unit of its kind; 0 if `unit` is NULL or unknown. */
double unit_size_of(const char *unit, Unit kind);

/* Returns a copy, in lower case if the title has only capitals: the US of DELAY_US is no country.  Free it. */
char *title_in_usual_case(const char *title);

/* Returns the note that the title says another unit than the one of this size; NULL if it says none, or the same, or if
 * `used_size` is 0.  Free the text. */
char *title_unit_conflict(const char *title, Unit kind, double used_size);

/* Adds that note to a table. */
void sheet_note_unit(Sheet *table, const char *title, Unit kind, double used_size);

/* Returns the note that a title such as UPLOAD_MBPS is read as bits; NULL for other titles.  Free the text. */
char *title_bits_note(const char *title, Unit kind);

#define TITLE_UNIT_CONFLICT "the title '%s' says %s, but the unit of the scenario is used"
