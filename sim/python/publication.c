/* SPDX-License-Identifier: GPL-3.0-or-later */
/* banyan.Publication.  An object holds its publication as long as it exists, so Python code never calls hold or
 * release. */
#include "python/bridge.h"

#include <structmember.h>

#include "protocol/packets.h"
#include "protocol/roles.h"

static PyPublication *spare; /* a free list of one object, which saves an allocation per message */

PyObject *publication_lend(NodeId sender, const Message *message)
{
    PyPublication *object = spare ? g_steal_pointer(&spare) : PyObject_New(PyPublication, &publication_type);
    if (!object)
        return NULL;

    object->facts = *node_publication(turn.node, message->publication);
    object->run = turn.run->serial;
    object->word = message->word;
    object->id = message->publication;
    object->owner = node_id(turn.node);
    object->sender = sender;
    object->hops = message->hops;
    object->held = object->is_new = object->was_sent = false;
    return (PyObject *)object;
}

/* The object does not hold its publication before the node uses it, so that the simulator makes it at the same point
 * as for a protocol in C. */
PyObject *publication_created(uint32_t id)
{
    PyObject *object = publication_lend(NODE_NONE, &(Message){ .publication = id });
    if (!object)
        return NULL;

    if (!turn.run->created)
        turn.run->created = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)Py_DecRef);
    ((PyPublication *)object)->is_new = true;
    g_hash_table_insert(turn.run->created, GUINT_TO_POINTER(id), object);
    Py_INCREF(object);
    return object;
}

static PyPublication *created_find(uint32_t id)
{
    return turn.run->created ? g_hash_table_lookup(turn.run->created, GUINT_TO_POINTER(id)) : NULL;
}

PyObject *publication_for_source(const Message *message)
{
    PyPublication *object = created_find(message->publication);
    if (!object)
        return publication_lend(NODE_NONE, message);
    g_hash_table_steal(turn.run->created, GUINT_TO_POINTER(object->id));
    object->is_new = false;
    object->word = message->word;
    return (PyObject *)object;
}

void publication_note_sent(uint32_t id)
{
    PyPublication *object = created_find(id);
    if (object)
        object->was_sent = true;
}

static void hold(PyPublication *object)
{
    if (!object->held)
        node_hold(turn.node, object->id);
    object->held = true;
}

void publication_return(PyObject *publication)
{
    PyPublication *object = (PyPublication *)publication;
    if (!object)
        return;
    if (Py_REFCNT(publication) > 1) {
        hold(object);
    } else if (!spare && !object->held) {
        spare = object;
        return;
    }
    Py_DECREF(publication);
}

bool publication_message(PyObject *object, Message *message)
{
    PyPublication *publication = (PyPublication *)object;
    if (Py_TYPE(object) != &publication_type) {
        PyErr_Format(PyExc_TypeError, "expected a banyan.Publication, not %.80s", Py_TYPE(object)->tp_name);
        return false;
    }

    if (publication->run != turn.run->serial) {
        PyErr_SetString(PyExc_ValueError, "this publication belongs to an earlier run");
        return false;
    }
    if (publication->owner != node_id(turn.node)) {
        PyErr_Format(PyExc_ValueError,
                     "node %u has received this publication, not node %u; nodes share nothing, so "
                     "create lists, sets and dicts in start()",
                     publication->owner, node_id(turn.node));
        return false;
    }

    if (G_UNLIKELY(publication->is_new))
        hold(publication);
    *message = (Message){ .publication = publication->id,
                          .size = publication->facts.size,
                          .hops = publication->hops,
                          .flags = MESSAGE_PAYLOAD };
    return true;
}

/* Outside a callback of its run, an object is freed only when that run is over and has freed all publications. */
static void dealloc(PyObject *self)
{
    const PyPublication *object = (PyPublication *)self;
    if (object->held && turn.run && turn.run->serial == object->run)
        node_release(turn.node, object->id);
    PyObject_Free(self);
}

static PyObject *refuse_new(PyTypeObject *type, PyObject *arguments, PyObject *keywords)
{
    return PyErr_Format(PyExc_TypeError, "only Banyan creates a Publication; to publish, call self.new_publication()");
}

static Py_hash_t hash(PyObject *self)
{
    return (Py_hash_t)((PyPublication *)self)->id;
}

static PyObject *compare(PyObject *a, PyObject *b, int operation)
{
    if (Py_TYPE(b) != &publication_type)
        Py_RETURN_NOTIMPLEMENTED;
    Py_RETURN_RICHCOMPARE(((PyPublication *)a)->id, ((PyPublication *)b)->id, operation);
}

static PyObject *describe(PyObject *self)
{
    const PyPublication *p = (PyPublication *)self;
    return PyUnicode_FromFormat("Publication(id=%u, source=%u, size=%u, group=%u)", p->id, p->facts.source,
                                p->facts.size, p->facts.group);
}

static PyObject *get_published(PyObject *self, void *unused)
{
    return PyFloat_FromDouble((double)((PyPublication *)self)->facts.published / SIM_S);
}

static bool is_of_this_run(const PyPublication *object)
{
    if (turn.node && turn.run->serial == object->run)
        return true;
    PyErr_SetString(PyExc_ValueError, "this publication belongs to an earlier run");
    return false;
}

static PyObject *get_whole(PyObject *self, void *unused)
{
    const PyPublication *object = (PyPublication *)self;
    return is_of_this_run(object) ? PyLong_FromUnsignedLong(node_packet(turn.node, object->id).whole) : NULL;
}

static PyObject *get_workload(PyObject *self, void *unused)
{
    const PyPublication *object = (PyPublication *)self;
    return is_of_this_run(object) ? PyLong_FromUnsignedLong(node_workload_of(turn.node, object->id)) : NULL;
}

/* A publication cannot be changed, so it is its own copy. */
static PyObject *itself(PyObject *self, PyObject *unused)
{
    Py_INCREF(self);
    return self;
}

static PyMemberDef members[] = {
    { "id", T_UINT, offsetof(PyPublication, id), READONLY, NULL },
    { "source", T_UINT, offsetof(PyPublication, facts.source), READONLY, NULL },
    { "number", T_UINT, offsetof(PyPublication, facts.number), READONLY, NULL },
    { "size", T_UINT, offsetof(PyPublication, facts.size), READONLY, NULL },
    { "group", T_UINT, offsetof(PyPublication, facts.group), READONLY, NULL },
    { "hops", T_USHORT, offsetof(PyPublication, hops), READONLY, NULL },
    { 0 },
};
static PyGetSetDef attributes[] = {
    { "published", get_published, NULL, NULL, NULL },
    { "whole", get_whole, NULL, NULL, NULL },
    { "workload", get_workload, NULL, NULL, NULL },
    { 0 },
};
static PyMethodDef methods[] = {
    { "__copy__", itself, METH_NOARGS, NULL },
    { "__deepcopy__", itself, METH_O, NULL },
    { 0 },
};

PyTypeObject publication_type = {
    PyVarObject_HEAD_INIT(NULL, 0).tp_name = "banyan.Publication",
    .tp_basicsize = sizeof(PyPublication),
    .tp_flags = Py_TPFLAGS_DEFAULT,
    .tp_dealloc = dealloc,
    .tp_hash = hash,
    .tp_richcompare = compare,
    .tp_repr = describe,
    .tp_members = members,
    .tp_getset = attributes,
    .tp_methods = methods,
    .tp_new = refuse_new,
};
