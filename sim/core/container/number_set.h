/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A set of numbers whose memory depends on the gaps between them, and not on their count.
 *
 * It is a hierarchical bitmap: a full word is replaced by one bit on the next level. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

typedef struct NumberSet NumberSet;

NumberSet *number_set_new(void);
void number_set_free(void *set);

/* Returns false if the set has the number already. */
bool number_set_add(NumberSet *set, uint64_t number);
