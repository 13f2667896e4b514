/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The module banyan._core, with the class Member: what both a protocol and a dynamic overlay may call. */
#include "python/extension.h"
#include "python/methods.h"

#include <math.h>

#include "protocol/columns.h"
#include "python/watch.h"

enum { MAX_LISTED = 1000 }; /* the neighbors in a larger complete overlay are not copied into a tuple */

#define MAX_DELAY_S 9e9 /* SimTime overflows just above this */

static PyObject *py_after(PyObject *self, PyObject *const *arguments, Py_ssize_t count)
{
    if (!is_turn_of(self))
        return NULL;
    if (count < 2 || !PyCallable_Check(arguments[1]))
        return PyErr_Format(PyExc_TypeError, "after() needs a delay and a function, as in self.after(0.5, self.retry, "
                                             "x); do not call the function yourself");

    double seconds = PyFloat_AsDouble(arguments[0]);
    if (seconds == -1 && PyErr_Occurred())
        return NULL;
    if (isnan(seconds) || seconds < 0)
        return PyErr_Format(PyExc_ValueError, "the delay must not be negative, but it is %R", arguments[0]);

    SimTime delay = seconds < MAX_DELAY_S ? time_rounded(seconds * SIM_S) : SIM_NEVER;
    if (!watch_timer(delay, arguments[1]))
        return NULL;
    return timer_new(delay, arguments[1], arguments + 2, count - 2);
}

static PyObject *py_count(FAST_ARGUMENTS)
{
    PyObject *found[2];
    long long amount = 1;
    if (!READ_ARGUMENTS("count", 1, found, "name", "amount") || !is_turn_of(self))
        return NULL;
    if (found[1] && PyFloat_Check(found[1]))
        return PyErr_Format(PyExc_TypeError,
                            "amount must be an int, not float; for any number, add measures = [%R] to "
                            "the class, and call self.measure(%R, value)",
                            found[0], found[0]);
    if (found[1] && !read_whole(found[1], "amount", LLONG_MAX, &amount))
        return NULL;

    PyObject *index = PyDict_GetItemWithError(turn.run->counters, found[0]);
    if (!index && !PyErr_Occurred())
        PyErr_Format(PyExc_ValueError, "unknown counter %R; add to the class: counters = [%R]", found[0], found[0]);
    if (!index)
        return NULL;

    turn.run->watch.measured = true;
    turn.run->role->count(turn.node, (uint32_t)PyLong_AsLong(index), (uint64_t)amount);
    Py_RETURN_NONE;
}

static PyObject *py_measure(FAST_ARGUMENTS)
{
    PyObject *found[2];
    if (!READ_ARGUMENTS("measure", 2, found, "name", "value") || !is_turn_of(self))
        return NULL;

    PyObject *index = PyDict_GetItemWithError(turn.run->measures, found[0]);
    if (!index && !PyErr_Occurred())
        PyErr_Format(PyExc_ValueError,
                     "unknown measure %R; add to the class: measures = [%R].  It must be a list or "
                     "dict without an annotation, and each name has only small letters, digits and _",
                     found[0], found[0]);
    if (!index)
        return NULL;

    double value = PyFloat_AsDouble(found[1]);
    if (value == -1 && PyErr_Occurred())
        return NULL;
    if (!isfinite(value))
        return PyErr_Format(PyExc_ValueError, "the value of the measure %R is %R; measure only finite numbers",
                            found[0], found[1]);

    turn.run->watch.measured = true;
    turn.run->role->measure(turn.node, (uint32_t)PyLong_AsLong(index), value);
    Py_RETURN_NONE;
}

static PyObject *py_column(FAST_ARGUMENTS)
{
    PyObject *found[2];
    NodeId node = ((PyNode *)self)->id;
    if (!READ_ARGUMENTS("column", 1, found, "name", "node") || !is_turn_of(self) ||
        (found[1] && !read_node(found[1], &node)))
        return NULL;
    if (!PyUnicode_Check(found[0]))
        return PyErr_Format(PyExc_TypeError, "the name of a column must be a str, not %R", found[0]);

    const char *title = PyUnicode_AsUTF8(found[0]);
    if (!title)
        return NULL;

    g_autoptr(GError) error = NULL;
    const char *cell = node_column(turn.node, title, node, &error);
    return cell ? PyUnicode_FromString(cell) : PyErr_Format(PyExc_ValueError, "%s", error->message);
}

static PyObject *found_down(NodeId other)
{
    turn.run->watch.measured = true;
    turn.run->role->found_down(turn.node, other);
    Py_RETURN_NONE;
}

ABOUT_OTHER(found_down, found_down(other))

PyObject *tuple_of(const uint32_t *list, uint32_t count)
{
    PyObject *tuple = PyTuple_New(count);
    for (uint32_t i = 0; tuple && i < count; i++) {
        PyObject *number = PyLong_FromLong(list ? list[i] : node_neighbor(turn.node, i));
        if (number)
            PyTuple_SET_ITEM(tuple, i, number);
        else
            Py_CLEAR(tuple);
    }
    return tuple;
}

static PyObject *neighbors(void)
{
    uint32_t degree = node_degree(turn.node);
    if (degree <= MAX_LISTED || degree + 1 < node_count(turn.node))
        return tuple_of(NULL, degree);
    return PyObject_CallMethod(loader, "Others", "II", node_id(turn.node), degree);
}

static PyObject *random_object(void)
{
    Py_INCREF(turn.run->random);
    return turn.run->random;
}

ATTRIBUTE(nodes, PyLong_FromLong(node_count(turn.node)))
ATTRIBUTE(now, watch_clock() ? PyFloat_FromDouble((double)node_now(turn.node) / SIM_S) : NULL)
ATTRIBUTE(neighbors, neighbors())
ATTRIBUTE(random, random_object())

static PyObject *get_id(PyObject *self, void *unused)
{
    return PyLong_FromLong(((PyNode *)self)->id);
}

int attribute_refuse(PyObject *self, PyObject *value, void *name)
{
    PyErr_Format(PyExc_AttributeError, "self.%s is set by the simulator; use another name", (const char *)name);
    return -1;
}

static PyGetSetDef attributes[] = {
    READ_ONLY(id), READ_ONLY(nodes), READ_ONLY(now), READ_ONLY(neighbors), READ_ONLY(random), { 0 },
};

static PyMethodDef methods[] = {
    METHOD(after, METH_FASTCALL), METHOD(count, KEYWORDS),  METHOD(measure, KEYWORDS),
    METHOD(found_down, METH_O),   METHOD(column, KEYWORDS), { 0 },
};

PyTypeObject member_type = {
    PyVarObject_HEAD_INIT(NULL, 0).tp_name = "banyan.Member",
    .tp_basicsize = sizeof(PyNode),
    .tp_flags = Py_TPFLAGS_DEFAULT | Py_TPFLAGS_BASETYPE,
    .tp_methods = methods,
    .tp_getset = attributes,
};

PyObject *node_object_new(void)
{
    /* The function of `object` prepares the attributes in the form that is smallest and fastest. */
    PyObject *none = PyTuple_New(0), *object = PyBaseObject_Type.tp_new((PyTypeObject *)turn.run->class, none, NULL);
    Py_DECREF(none);
    if (object)
        ((PyNode *)object)->id = node_id(turn.node);
    return object;
}

/* self.random is one object for all nodes.  It draws with these functions from the stream of the running node. */
static Random *stream(void)
{
    if (!turn.node)
        PyErr_SetString(PyExc_RuntimeError, "no node is running");
    return turn.node ? turn.run->role->random(turn.node) : NULL;
}

static PyObject *py_unit(PyObject *module, PyObject *unused)
{
    Random *random = stream();
    return random ? PyFloat_FromDouble(random_unit(random)) : NULL;
}

static PyObject *py_word(PyObject *module, PyObject *unused)
{
    Random *random = stream();
    return random ? PyLong_FromUnsignedLongLong(random_bits(random)) : NULL;
}

static PyMethodDef functions[] = { METHOD(unit, METH_NOARGS), METHOD(word, METH_NOARGS), { 0 } };

PyObject *core_module(void)
{
    static PyModuleDef definition = { PyModuleDef_HEAD_INIT, .m_name = "banyan._core", .m_size = -1,
                                      .m_methods = functions };
    PyObject *module = PyModule_Create(&definition);
    if (module && (PyModule_AddType(module, &member_type) || PyModule_AddType(module, &node_type) ||
                   PyModule_AddType(module, &peer_type) || PyModule_AddType(module, &publication_type) ||
                   PyModule_AddType(module, &timer_type) || PyModule_AddType(module, &router_type) ||
                   PyModule_AddType(module, &mesh_router_type)))
        Py_CLEAR(module);
    return module;
}
