/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Separates the damage of a failure from the usual misses of a stream (docs/details/interruption.md). */
#pragma once
#include <stdbool.h>
#include <stddef.h>

/* For each publication, the share of its receivers that had it on time. */
typedef struct {
    double *values;
    size_t count;
} ShareList;

typedef struct {
    bool measured;       /* false if there was no working stream before the failure */
    double publications; /* that a receiver has lost, on average */
    double final_loss, final_error;
    bool open; /* the final loss is too large to be chance */
} StreamDamage;

/* `before` gives the usual level, and `later` has the publications that the failure can have hit. */
StreamDamage stream_damage(ShareList before, ShareList later);
