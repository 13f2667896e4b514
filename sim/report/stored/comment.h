/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the comments of a scenario file, which figures and report pages show. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* Returns the question of the experiment, which is the first paragraph of the comment at the top of the scenario.  It
 * ends before a line that is empty or indented, or that begins with "Expect:".  Returns "" if there is none.  Free the
 * text. */
char *comment_question(const char *scenario);

/* Returns the comment directly above the heading of a section, as one line of text.  `section` is the heading without
 * its brackets.  Returns "" if there is no comment.  Free the text. */
char *comment_above(const char *scenario, const char *section);
