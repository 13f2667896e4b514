/* SPDX-License-Identifier: GPL-3.0-or-later */
/* banyan.Timer: what self.after() returns. */
#include "python/bridge.h"

struct PyTimer {
    PyObject_HEAD PyObject *function, *arguments; /* NULL if the timer is not pending */
    PyTimer *next, **link; /* in the list UserState.timers; `link` points to the pointer to this timer */
    const UserState *owner;
    uint64_t id; /* for Role.cancel() */
    uint32_t tag;
};

PyObject *timer_new(SimTime delay, PyObject *function, PyObject *const *arguments, Py_ssize_t count)
{
    PyObject *tuple = PyTuple_New(count);
    PyTimer *timer = tuple ? PyObject_New(PyTimer, &timer_type) : NULL;
    if (!timer) {
        Py_XDECREF(tuple);
        return NULL;
    }

    for (Py_ssize_t i = 0; i < count; i++) {
        Py_INCREF(arguments[i]);
        PyTuple_SET_ITEM(tuple, i, arguments[i]);
    }
    Py_INCREF(function);
    timer->function = function;
    timer->arguments = tuple;

    timer->owner = turn.state;
    timer->link = &turn.state->timers;
    timer->next = turn.state->timers;
    if (timer->next)
        timer->next->link = &timer->next;
    turn.state->timers = timer;

    GArray *free_tags = turn.run->free_tags;
    timer->tag = free_tags->len ? g_array_index(free_tags, uint32_t, free_tags->len - 1) : turn.run->timers->len;
    if (free_tags->len)
        g_array_set_size(free_tags, free_tags->len - 1);
    else
        g_ptr_array_add(turn.run->timers, NULL);
    turn.run->timers->pdata[timer->tag] = timer;
    timer->id = turn.run->role->after(turn.node, delay, timer->tag);
    Py_INCREF(timer);
    return (PyObject *)timer;
}

/* Ends a pending timer, and calls its function if `calls` is true. */
static PyObject *finish_timer(PyTimer *timer, bool calls)
{
    PyObject *function = g_steal_pointer(&timer->function), *arguments = g_steal_pointer(&timer->arguments);
    *timer->link = timer->next;
    if (timer->next)
        timer->next->link = timer->link;
    g_array_append_val(turn.run->free_tags, timer->tag);
    Py_DECREF(timer);

    PyObject *result = calls ? PyObject_Call(function, arguments, NULL) : NULL;
    Py_DECREF(function);
    Py_DECREF(arguments);
    return result;
}

PyObject *timer_fire(uint32_t tag)
{
    return finish_timer(turn.run->timers->pdata[tag], true);
}

void timers_drop(void)
{
    while (turn.state->timers)
        finish_timer(turn.state->timers, false);
}

static PyObject *cancel(PyObject *self, PyObject *unused)
{
    PyTimer *timer = (PyTimer *)self;
    if (!timer->function)
        Py_RETURN_FALSE;
    if (timer->owner != turn.state)
        return PyErr_Format(PyExc_RuntimeError, "this timer belongs to another node");

    (void)turn.run->role->cancel(turn.node, timer->id);
    finish_timer(timer, false);
    Py_RETURN_TRUE;
}

static PyObject *get_pending(PyObject *self, void *unused)
{
    return PyBool_FromLong(!!((PyTimer *)self)->function);
}

/* The default is the address, with which the order of a set of timers would differ from run to run. */
static Py_hash_t hash(PyObject *self)
{
    return ((PyTimer *)self)->tag;
}

static PyMethodDef methods[] = { { "cancel", cancel, METH_NOARGS, NULL }, { 0 } };
static PyGetSetDef attributes[] = { { "pending", get_pending, NULL, NULL, NULL }, { 0 } };

PyTypeObject timer_type = {
    PyVarObject_HEAD_INIT(NULL, 0).tp_name = "banyan.Timer",
    .tp_basicsize = sizeof(PyTimer),
    .tp_flags = Py_TPFLAGS_DEFAULT,
    .tp_hash = hash,
    .tp_methods = methods,
    .tp_getset = attributes,
};
