/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The path with which SQLite opens a database that has no file. */
#pragma once

#define IN_MEMORY ":memory:"
