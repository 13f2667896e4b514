/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The notes that only report how a file was read, such as "rtt.csv: 5 rows with labels".  Commands that make no run omit
 * them.  A note is no such report once a guess or a doubt is appended to it. */
#pragma once
#include <stdbool.h>

/* Declares that this text is one, after the name of the file. */
void file_report_declare(const char *path, const char *text);

bool note_is_file_report(const char *note);
