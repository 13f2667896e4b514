/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Stackful coroutines: functions that can be suspended anywhere.
 *
 * Physical memory is used only when a stack grows.  A suspended coroutine usually needs 8 KiB.
 *
 * The first 16,384 stacks have a guard page below them.  More guard pages are impossible, because each one splits a
 * mapping and Linux allows 65,530 mappings per process.  Each later stack has a known value (a mark) in its lowest
 * bytes instead.  If a stack overflow overwrites the mark, the program stops at the next switch.
 *
 * A switch to or from a coroutine takes about 5 ns on x86-64 and AArch64, and 250 ns on other processors
 * (swapcontext). */
#pragma once
#include <stdbool.h>

typedef struct Coroutine Coroutine;
typedef struct CoroutineSlab CoroutineSlab;

CoroutineSlab *coroutine_slab_new(void);
void coroutine_slab_free(CoroutineSlab *slab);          /* also frees its coroutines */

/* Address space per stack, in bytes. */
enum { COROUTINE_STACK = 64 * 1024 };

/* Creates a coroutine that calls entry(argument) when it is first resumed. */
Coroutine *coroutine_new(CoroutineSlab *slab, void (*entry)(void *argument), void *argument);

/* Ends a suspended coroutine.  Memory that its local variables own is not freed. */
void coroutine_free(Coroutine *coroutine);

/* Runs the coroutine until it suspends or returns.  Returns false if it has returned.  Must not be called
 * from a coroutine. */
bool coroutine_resume(Coroutine *coroutine);

/* Suspends the coroutine and returns control to the caller of coroutine_resume().  Only the coroutine itself
 * may call this function. */
void coroutine_suspend(Coroutine *coroutine);
