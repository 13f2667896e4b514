/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The module banyan._core, with the class Node: what a protocol may call.  banyan/_core.py documents it.  Each function
 * checks its arguments, so that a mistake in Python is an exception and never a crash. */
#include "python/bridge.h"

#include <math.h>

#include "protocol/connection.h"
#include "protocol/measures.h"

enum {
    CONTROL_BYTES = 20,         /* default size of a message without publications */
    LISTED_MOST = 1000,         /* the neighbors in a larger complete overlay are not copied into a tuple */
};

typedef struct {
    PyObject_HEAD
    NodeId id;
} PyNode;

static bool is_turn_of(PyObject *self)
{
    if (G_LIKELY(turn.state && turn.state->object == self)) return true;
    PyErr_SetString(PyExc_RuntimeError, "this object is not the node that is running now; nodes can only send "
                    "messages to each other");
    return false;
}

/* Reads a whole number from 0 to `most`. */
static bool read_whole(PyObject *object, const char *what, long long most, long long *number)
{
    int overflow;
    if (!PyLong_CheckExact(object) && (!PyIndex_Check(object) || PyBool_Check(object))) {
        PyErr_Format(PyExc_TypeError, "%s must be an int, not %.80s", what, Py_TYPE(object)->tp_name);
        return false;
    }
    *number = PyLong_AsLongLongAndOverflow(object, &overflow);
    if (G_LIKELY(*number >= 0 && *number <= most)) return true;
    if (!PyErr_Occurred())
        PyErr_Format(PyExc_ValueError, "%s must be from 0 to %lld, not %R", what, most, object);
    return false;
}

static bool read_node(PyObject *object, NodeId *node)
{
    long long number;
    if (!read_whole(object, "a node", (long long)node_count(turn.node) - 1, &number)) return false;
    *node = (NodeId)number;
    return true;
}

static bool read_other(PyObject *self, PyObject *object, NodeId *node)
{
    if (!is_turn_of(self) || !read_node(object, node)) return false;
    if (G_LIKELY(*node != ((PyNode *)self)->id)) return true;
    PyErr_Format(PyExc_ValueError, "node %u is this node itself; use another node, or self.after() for a timer", *node);
    return false;
}

/* Sorts the arguments of a call into `found`, by the list `names`.  The first `required` must be given.  An optional
 * argument that is missing or None becomes NULL. */
static bool read_arguments(const char *function, const char *const *names, Py_ssize_t required,
                           PyObject *const *arguments, Py_ssize_t count, PyObject *keywords, PyObject **found)
{
    Py_ssize_t most = 0;
    for (; names[most]; most++) found[most] = most < count ? arguments[most] : NULL;
    if (count > most) return PyErr_Format(PyExc_TypeError, "%s() takes at most %zd arguments", function, most), false;
    for (Py_ssize_t k = 0; keywords && k < PyTuple_GET_SIZE(keywords); k++) {
        PyObject *keyword = PyTuple_GET_ITEM(keywords, k);
        Py_ssize_t i = 0;
        while (i < most && PyUnicode_CompareWithASCIIString(keyword, names[i]) != 0) i++;
        if (i == most || found[i])
            return PyErr_Format(PyExc_TypeError, "%s() got an unexpected argument %R", function, keyword), false;
        found[i] = arguments[count + k];
    }
    for (Py_ssize_t i = 0; i < most; i++) {
        if (i >= required && found[i] == Py_None) found[i] = NULL;
        if (i < required && !found[i])
            return PyErr_Format(PyExc_TypeError, "%s() needs the argument '%s'", function, names[i]), false;
    }
    return true;
}

#define FAST_ARGUMENTS PyObject *self, PyObject *const *arguments, Py_ssize_t count, PyObject *keywords
#define READ_ARGUMENTS(function, required, found, ...) \
    read_arguments(function, (const char *const[]){ __VA_ARGS__, NULL }, required, arguments, count, keywords, found)

/* Sends plain data.  `size` is negative if it is not given.  Returns false if a queue was full. */
static bool send_encoded(NodeId to, const Encoded *data, long long size, Priority priority)
{
    const BatchItem *items = (const BatchItem *)(void *)data->items->data;
    uint32_t count = data->items->len;
    Message message = message_list(0, 0, 0, data->bytes->data, data->bytes->len);
    uint64_t bytes = count ? 0 : CONTROL_BYTES;
    for (uint32_t i = 0; i < count; i++) bytes += node_publication(turn.node, items[i].publication)->size;
    message.size = (uint32_t)(size >= 0 ? (uint64_t)size : MIN(bytes, UINT32_MAX));
    if (count == 1) {
        message.publication = items->publication;
        message.hops = (uint16_t)items->hops;
        message.flags = MESSAGE_PAYLOAD;
    }
    if (count > 1) message = batch_message(&message, items, count);
    bool queued = node_send_priority(turn.node, to, &message, priority);
    if (count > 1) g_free((void *)message.data);
    return queued;
}

static PyObject *py_send(FAST_ARGUMENTS)
{
    PyObject *found[4];
    NodeId to;
    Message message;
    long long size = -1, priority = PRIORITY_NORMAL;
    if (!READ_ARGUMENTS("send", 2, found, "to", "message", "size", "priority") || !read_other(self, found[0], &to) ||
        (found[2] && !read_whole(found[2], "size", UINT32_MAX, &size)) ||
        (found[3] && !read_whole(found[3], "priority", PRIORITY_URGENT, &priority))) return NULL;
    if (Py_TYPE(found[1]) == &publication_type) {
        if (!publication_message(found[1], &message)) return NULL;
        if (size >= 0) message.size = (uint32_t)size;
        return PyBool_FromLong(node_send_priority(turn.node, to, &message, (Priority)priority));
    }
    Encoded data;
    PyObject *result = NULL;
    if (codec_encode(found[1], &data)) result = PyBool_FromLong(send_encoded(to, &data, size, (Priority)priority));
    codec_clear(&data);
    return result;
}

static PyObject *py_deliver(PyObject *self, PyObject *publication)
{
    Message message;
    if (!is_turn_of(self) || !publication_message(publication, &message)) return NULL;
    return PyBool_FromLong(node_deliver(turn.node, &message));
}

/* Reads a publication or its id.  Sets *id to PUBLICATION_NONE if it has not been made. */
static bool read_id(PyObject *object, uint32_t *id)
{
    long long number;
    if (Py_TYPE(object) == &publication_type) number = ((PyPublication *)object)->id;
    else if (!read_whole(object, "the id of a publication", LLONG_MAX, &number)) return false;
    bool exists = number < PUBLICATION_NONE && node_publication_exists(turn.node, (uint32_t)number);
    *id = exists ? (uint32_t)number : PUBLICATION_NONE;
    return true;
}

static PyObject *py_has(PyObject *self, PyObject *publication)
{
    uint32_t id;
    if (!is_turn_of(self) || !read_id(publication, &id)) return NULL;
    return PyBool_FromLong(id != PUBLICATION_NONE && node_has(turn.node, id));
}

static PyObject *py_after(PyObject *self, PyObject *const *arguments, Py_ssize_t count)
{
    if (!is_turn_of(self)) return NULL;
    if (count < 2 || !PyCallable_Check(arguments[1]))
        return PyErr_Format(PyExc_TypeError, "after() needs a delay and a function, as in self.after(0.5, self.retry, "
                            "x); do not call the function yourself");
    double seconds = PyFloat_AsDouble(arguments[0]);
    if (seconds == -1 && PyErr_Occurred()) return NULL;
    if (isnan(seconds) || seconds < 0)
        return PyErr_Format(PyExc_ValueError, "the delay must not be negative, but it is %R", arguments[0]);
    SimTime delay = seconds < 9e9 ? time_rounded(seconds * SIM_S) : SIM_NEVER;
    return timer_new(delay, arguments[1], arguments + 2, count - 2);
}

static PyObject *py_count(FAST_ARGUMENTS)
{
    PyObject *found[2];
    long long amount = 1;
    if (!READ_ARGUMENTS("count", 1, found, "name", "amount") || !is_turn_of(self)) return NULL;
    if (found[1] && PyFloat_Check(found[1]))
        return PyErr_Format(PyExc_TypeError, "amount must be an int, not float; for any number, add measures = [%R] to "
                            "the class, and call self.measure(%R, value)", found[0], found[0]);
    if (found[1] && !read_whole(found[1], "amount", LLONG_MAX, &amount)) return NULL;
    PyObject *index = PyDict_GetItemWithError(turn.run->counters, found[0]);
    if (!index && !PyErr_Occurred())
        PyErr_Format(PyExc_ValueError, "unknown counter %R; add to the class: counters = [%R]", found[0], found[0]);
    if (!index) return NULL;
    node_counter_add(turn.node, (uint32_t)PyLong_AsLong(index), (uint64_t)amount);
    Py_RETURN_NONE;
}

static PyObject *py_measure(FAST_ARGUMENTS)
{
    PyObject *found[2];
    if (!READ_ARGUMENTS("measure", 2, found, "name", "value") || !is_turn_of(self)) return NULL;
    PyObject *index = PyDict_GetItemWithError(turn.run->measures, found[0]);
    if (!index && !PyErr_Occurred())
        PyErr_Format(PyExc_ValueError, "unknown measure %R; add to the class: measures = [%R].  It must be a list or "
                     "dict without an annotation, and each name has only small letters, digits and _", found[0],
                     found[0]);
    if (!index) return NULL;
    double value = PyFloat_AsDouble(found[1]);
    if (value == -1 && PyErr_Occurred()) return NULL;
    if (!isfinite(value))
        return PyErr_Format(PyExc_ValueError, "the value of the measure %R is %R; measure only finite numbers",
                            found[0], found[1]);
    node_measure(turn.node, (uint32_t)PyLong_AsLong(index), value);
    Py_RETURN_NONE;
}

/* Returns a tuple of the numbers in `list`; for NULL, of the neighbors. */
static PyObject *tuple_of(const uint32_t *list, uint32_t count)
{
    PyObject *tuple = PyTuple_New(count);
    for (uint32_t i = 0; tuple && i < count; i++) {
        PyObject *number = PyLong_FromLong(list ? list[i] : node_neighbor(turn.node, i));
        if (number) PyTuple_SET_ITEM(tuple, i, number);
        else Py_CLEAR(tuple);
    }
    return tuple;
}

static PyObject *py_in_group(FAST_ARGUMENTS)
{
    PyObject *found[2];
    long long group;
    NodeId node = ((PyNode *)self)->id;
    if (!READ_ARGUMENTS("in_group", 1, found, "group", "node") || !is_turn_of(self) ||
        !read_whole(found[0], "a group", UINT32_MAX, &group) || (found[1] && !read_node(found[1], &node))) return NULL;
    uint32_t known;
    const uint32_t *groups = node_groups(turn.node, &known);
    if (group && node_find(groups, known, (uint32_t)group) == known)
        return PyErr_Format(PyExc_ValueError, "there is no group %lld; use one of self.groups", group);
    return PyBool_FromLong(node_in_group(turn.node, node, (uint32_t)group));
}

static PyObject *py_members(PyObject *self, PyObject *publication)
{
    Message message;
    uint32_t count;
    if (!is_turn_of(self) || !publication_message(publication, &message)) return NULL;
    const NodeId *members = node_members(turn.node, message.publication, &count);
    if (members || node_publication(turn.node, message.publication)->group) return tuple_of(members, count);
    return PyObject_CallFunction((PyObject *)&PyRange_Type, "I", node_count(turn.node));
}

static PyObject *py_take_back(FAST_ARGUMENTS)
{
    PyObject *found[2];
    uint32_t id;
    NodeId to = NODE_NONE;
    if (!READ_ARGUMENTS("take_back", 1, found, "publication", "to") || !is_turn_of(self) || !read_id(found[0], &id) ||
        (found[1] && !read_other(self, found[1], &to))) return NULL;
    return PyLong_FromLong(id == PUBLICATION_NONE ? 0 : node_take_back(turn.node, to, id));
}

/* Defines a method whose only argument is another node. */
#define ABOUT_OTHER(name, result) \
    static PyObject *py_##name(PyObject *self, PyObject *argument) \
    { \
        NodeId other; \
        return read_other(self, argument, &other) ? (result) : NULL; \
    }

ABOUT_OTHER(waiting_bytes, PyLong_FromUnsignedLongLong(node_waiting_bytes(turn.node, other)))
ABOUT_OTHER(waiting_messages, PyLong_FromLong(node_waiting_messages(turn.node, other)))
ABOUT_OTHER(round_trip, PyFloat_FromDouble((double)node_round_trip(turn.node, other) / SIM_S))
ABOUT_OTHER(opened_connection, PyBool_FromLong(node_opened_connection(turn.node, other)))
ABOUT_OTHER(connection_is_up, PyBool_FromLong(node_connection_is_up(turn.node, other)))

static PyObject *neighbors(void)
{
    uint32_t degree = node_degree(turn.node);
    if (degree <= LISTED_MOST || degree + 1 < node_count(turn.node)) return tuple_of(NULL, degree);
    return PyObject_CallMethod(loader, "Others", "II", node_id(turn.node), degree);
}

static PyObject *groups(void)
{
    uint32_t count;
    const uint32_t *list = node_groups(turn.node, &count);
    return tuple_of(list, count);
}

#define ATTRIBUTE(name, result) \
    static PyObject *get_##name(PyObject *self, void *unused) { return is_turn_of(self) ? (result) : NULL; }

ATTRIBUTE(nodes, PyLong_FromLong(node_count(turn.node)))
ATTRIBUTE(now, PyFloat_FromDouble((double)node_now(turn.node) / SIM_S))
ATTRIBUTE(neighbors, neighbors())
ATTRIBUTE(groups, groups())
ATTRIBUTE(random, (Py_INCREF(turn.run->random), turn.run->random))
ATTRIBUTE(has_connections, PyBool_FromLong(node_has_connections(turn.node)))

static PyObject *get_id(PyObject *self, void *unused) { return PyLong_FromLong(((PyNode *)self)->id); }

static int refuse(PyObject *self, PyObject *value, void *name)
{
    PyErr_Format(PyExc_AttributeError, "self.%s is set by the simulator; use another name", (const char *)name);
    return -1;
}

#define READ_ONLY(name) { #name, get_##name, refuse, NULL, #name }
#define METHOD(name, form) { #name, (PyCFunction)(void (*)(void))py_##name, form, NULL }

static PyGetSetDef attributes[] = {
    READ_ONLY(id), READ_ONLY(nodes), READ_ONLY(now), READ_ONLY(neighbors), READ_ONLY(groups), READ_ONLY(random),
    READ_ONLY(has_connections), { 0 },
};

enum { KEYWORDS = METH_FASTCALL | METH_KEYWORDS };

static PyMethodDef methods[] = {
    METHOD(send, KEYWORDS), METHOD(deliver, METH_O), METHOD(has, METH_O), METHOD(after, METH_FASTCALL),
    METHOD(count, KEYWORDS), METHOD(in_group, KEYWORDS), METHOD(members, METH_O), METHOD(take_back, KEYWORDS),
    METHOD(waiting_bytes, METH_O), METHOD(waiting_messages, METH_O), METHOD(round_trip, METH_O),
    METHOD(opened_connection, METH_O), METHOD(connection_is_up, METH_O), METHOD(measure, KEYWORDS), { 0 },
};

PyTypeObject node_type = {
    PyVarObject_HEAD_INIT(NULL, 0)
    .tp_name = "banyan.Node", .tp_basicsize = sizeof(PyNode), .tp_flags = Py_TPFLAGS_DEFAULT | Py_TPFLAGS_BASETYPE,
    .tp_methods = methods, .tp_getset = attributes,
};

PyObject *node_object_new(void)
{
    /* The function of `object` prepares the attributes in the form that is smallest and fastest. */
    PyObject *none = PyTuple_New(0), *object = PyBaseObject_Type.tp_new((PyTypeObject *)turn.run->class, none, NULL);
    Py_DECREF(none);
    if (object) ((PyNode *)object)->id = node_id(turn.node);
    return object;
}

/* self.random is one object for all nodes.  It draws with these functions from the stream of the running node. */
static Random *stream(void)
{
    if (!turn.node) PyErr_SetString(PyExc_RuntimeError, "no node is running");
    return turn.node ? node_random(turn.node) : NULL;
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
    if (module && (PyModule_AddType(module, &node_type) || PyModule_AddType(module, &publication_type) ||
                   PyModule_AddType(module, &timer_type))) Py_CLEAR(module);
    return module;
}
