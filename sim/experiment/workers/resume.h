/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The advice on how to continue after an interruption or a failed write. */
#pragma once

/* Call this when --fresh has deleted the earlier results.  From then on, it would delete the new ones. */
void resume_without_fresh(void);

/* Returns "repeat the command to continue", with "without --fresh" if necessary. */
const char *resume_advice(void);

/* Returns "choose another directory with -o", or the text of a command whose -o does not choose the results. */
const char *resume_elsewhere(void);
void resume_set_elsewhere(const char *text);
