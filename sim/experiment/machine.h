/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The free memory of this machine. */
#pragma once
#include <stdint.h>

/* Returns how many bytes of memory are free without swapping; UINT64_MAX if this is unknown.
 * In a container, considers its memory limit. */
uint64_t machine_free_memory(void);
