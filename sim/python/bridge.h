/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The bridge: a plug-in that embeds CPython and runs protocols that are written in Python.
 *
 * It uses only the installed headers.  The C files do what must be fast or needs the contract; banyan/_loader.py reads
 * the user's classes.  A run has one thread, and Python code runs only inside a callback of a node. */
#pragma once
#define PY_SSIZE_T_CLEAN
#include <Python.h>

#include "protocol/batch.h"
#include "protocol/fail.h"

typedef struct PyTimer PyTimer;

/* One run: the data of node_shared(). */
typedef struct {
    uint64_t serial;            /* differs for each run of this process; 0: prepare() has not been called */
    PyObject *session;          /* a Session of _loader.py */
    PyObject *class;            /* the user's class, from a module that belongs to this run alone */
    const void *config;         /* the configuration whose keys the class has; a set of nodes can have another */
    PyObject *counters;         /* dict: name of a counter -> its index */
    PyObject *measures;         /* dict: name of a measure -> its index */
    PyObject *random;           /* the value of self.random */
    char *problem;              /* why the run cannot begin; NULL if it can */
    bool failed;
    GPtrArray *timers;          /* pending timers; the index is the tag.  Each has a reference. */
    GArray *free_tags;
    PyGILState_STATE lock;
    struct sigaction interrupt; /* what Ctrl-C did before the run */
} Run;

/* The data of node_state(). */
typedef struct {
    PyObject *object;           /* the instance of the user's class */
    PyTimer *timers;            /* list of the pending timers of this node */
} UserState;

/* The callback that is running; all zero if there is none. */
typedef struct {
    Node *node;
    Run *run;
    UserState *state;
} NodeTurn;

extern NodeTurn turn;

/* ---- interpreter.c ---- */
typedef struct { const char *name, *text; } PythonSource;
extern const PythonSource python_sources[];     /* the files of banyan/; the Makefile generates this table */

extern PyObject *loader;                        /* the module banyan._loader */

/* Starts the interpreter at the first call.  Returns NULL, or the reason for a failure; free it. */
char *interpreter_start(void);

/* Clears the current exception and returns its description for the user; free it. */
char *exception_text(void);

/* ---- node.c: the class banyan._core.Node ---- */
extern PyTypeObject node_type;
PyObject *core_module(void);
PyObject *node_object_new(void);                /* creates the instance for the node whose turn it is */

/* ---- publication.c ---- */
typedef struct {
    PyObject_HEAD
    Publication facts;
    uint64_t run;               /* Run.serial */
    uint32_t id;
    NodeId owner;               /* the node that has received it */
    uint16_t hops;
    bool held;
} PyPublication;

extern PyTypeObject publication_type;

/* Returns an object for the publication in this message.  The message keeps the publication in memory, so the object
 * does not hold it yet.  Give the object back with publication_return() before the callback ends. */
PyObject *publication_lend(const Message *message);
void publication_return(PyObject *publication);

/* Checks that the object is a publication of the node whose turn it is, and fills *message with it. */
bool publication_message(PyObject *object, Message *message);

/* ---- timer.c ---- */
extern PyTypeObject timer_type;
PyObject *timer_new(SimTime delay, PyObject *function, PyObject *const *arguments, Py_ssize_t count);
PyObject *timer_fire(uint32_t tag);             /* calls the function of the timer and returns its result */
void timers_drop(void);                         /* forgets the timers of the node whose turn it is */

/* ---- codec.c: plain data as bytes ---- */
typedef struct {
    GByteArray *bytes;
    GArray *items;              /* the publications in the data, each once: an array of BatchItem */
    GHashTable *places;         /* for many publications: number + 1 -> index in `items` + 1; else NULL */
} Encoded;

bool codec_encode(PyObject *value, Encoded *out);       /* call codec_clear() also after a failure */
void codec_clear(Encoded *encoded);

/* Returns a new copy of the data.  `publications` are the objects for Encoded.items. */
PyObject *codec_decode(const void *bytes, size_t size, PyObject *const *publications, uint32_t count);
