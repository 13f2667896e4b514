/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places on the earth, from a table with the columns name, latitude, longitude and weight. */
#pragma once
#include "core/error.h"

typedef struct {
    char *name;                 /* "" if the table has no names */
    double latitude, longitude; /* degrees */
    double weight;              /* 0 or more; 1 if the table has no weights */
} Town;

/* What to do with a row that has no latitude or longitude. */
typedef enum { COORDINATES_REFUSE, COORDINATES_DROP } MissingCoordinates;

/* Returns an array of Town, which owns the names.  On failure, returns NULL and sets *error (SIM_ERROR_FILE, SYNTAX or
 * RANGE). */
GArray *cities_load(const char *path, MissingCoordinates missing, GError **error);
