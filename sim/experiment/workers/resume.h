/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The advice on how to continue after an interruption. */
#pragma once

/* Call this when --fresh has deleted the earlier results.  From then on, it would delete the new ones. */
void resume_without_fresh(void);

/* Returns "repeat the command to continue", with "without --fresh" if necessary. */
const char *resume_advice(void);
