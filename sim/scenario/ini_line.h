/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A line of a scenario as the user has typed it, for code that copies it.  ini.c defines this function. */
#pragma once

/* Returns the value of a line `key = value`, without its comment.  Free it. */
char *ini_line_value(const char *line);
