/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The functions of a Protocol that call the methods of a class in Python. */
#pragma once
#include "python/bridge.h"

/* One class of the user. */
typedef struct {
    Protocol protocol;
    PyObject *description;      /* a Description of _keys.py */
} UserClass;

/* The value of one key; its type says which member is used. */
typedef union {
    uint64_t whole;
    SimTime time;
    double number;
    bool yes;
    int choice;
    char *text;
} Value;

/* The configuration of a protocol. */
typedef struct {
    const UserClass *definition;
    Value values[];             /* one for each of its params */
} UserConfig;

/* All functions are set, but `variant`, `counters` and `measures` are not. */
extern const Protocol callbacks;
