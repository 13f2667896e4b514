/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The classes banyan._core.Router and MeshRouter: what only a subclass of a built-in protocol may call, and the rules
 * that call it. */
#include "python/extension.h"

#include <math.h>

#include "protocol/gossipsub.h"
#include "python/methods.h"
#include "python/watch.h"

static const ExtensionAccess *built_in;

/* ---- methods ---- */

static PyObject *send_publication(PyObject *self, PyObject *const *found, bool announces)
{
    NodeId to;
    Message message;
    if (!read_other(self, found[0], &to) || !publication_message(found[1], &message))
        return NULL;
    if (G_UNLIKELY(turn.is_last))
        return turn_ignore_send();
    if (((PyPublication *)found[1])->is_new)
        return PyErr_Format(PyExc_ValueError, "%s does not have this new publication yet; send it in forward()",
                            turn.run->definition->base->title);
    if ((!announces && !watch_copy(to, message.publication)) || !watch_send())
        return NULL;

    g_autoptr(GError) error = NULL;
    message.word = ((PyPublication *)found[1])->word;
    bool sent = built_in->send(turn.node, to, &message, announces, &error);
    return error ? PyErr_Format(PyExc_ValueError, "%s", error->message) : PyBool_FromLong(sent);
}

static PyObject *py_push(FAST_ARGUMENTS)
{
    if (G_LIKELY(count == 2 && !keywords))
        return send_publication(self, arguments, false);

    PyObject *found[2];
    return READ_ARGUMENTS("push", 2, found, "to", "publication") ? send_publication(self, found, false) : NULL;
}

static PyObject *py_announce(FAST_ARGUMENTS)
{
    PyObject *found[2];
    return READ_ARGUMENTS("announce", 2, found, "to", "publication") ? send_publication(self, found, true) : NULL;
}

static PyObject *py_in_mesh(FAST_ARGUMENTS)
{
    PyObject *found[2];
    NodeId other;
    long long group = 0;
    if (!READ_ARGUMENTS("in_mesh", 1, found, "other", "group") || !read_other(self, found[0], &other) ||
        (found[1] && !read_whole(found[1], "a group", UINT32_MAX, &group)))
        return NULL;
    if (found[1])
        return PyBool_FromLong(gossipsub_in_mesh(turn.node, other, (uint32_t)group));

    uint32_t group_count;
    const uint32_t *groups = node_groups(turn.node, &group_count);
    for (uint32_t i = 0; i < group_count; i++)
        if (gossipsub_in_mesh(turn.node, other, groups[i]))
            Py_RETURN_TRUE;
    Py_RETURN_FALSE;
}

static PyObject *py_deliver(PyObject *self, PyObject *publication)
{
    if (!is_turn_of(self))
        return NULL;
    return PyErr_Format(PyExc_TypeError, "%s delivers each publication itself; remove this call",
                        turn.run->definition->base->title);
}

/* The argument is the index of an inherited key. */
static PyObject *py__inherited(PyObject *self, PyObject *argument)
{
    if (!is_turn_of(self))
        return NULL;

    const Param *params = turn.run->definition->base->protocol->variant.params;
    long long index, count = 0;
    while (params[count].type)
        count++;
    if (!read_whole(argument, "the index of a key", count - 1, &index))
        return NULL;

    const Param *key = &params[index];
    if (key->type == PARAM_NODES)
        return PyErr_Format(PyExc_AttributeError, "the list of nodes in '%s' cannot be read", key->name);

    double number = extension_key(turn.node, key->name);
    if (key->type == PARAM_COUNT && key->choices && *key->choices == '|') { /* the highest numbers stand for words */
        g_auto(GStrv) words = g_strsplit(key->choices + 1, "|", -1);
        uint32_t word = isnan(number) ? 0 : PARAM_NO_COUNT - (uint32_t)number;
        if (word < g_strv_length(words))
            return PyUnicode_FromString(words[word]);
    }
    if (isnan(number))
        Py_RETURN_NONE;

    switch (key->type) {
    case PARAM_BOOL:
        return PyBool_FromLong(number != 0);
    case PARAM_COUNT:
    case PARAM_SIZE:
        return PyLong_FromDouble(number);
    case PARAM_DURATION:
    case PARAM_DURATION_LAW:
        return PyFloat_FromDouble(number / SIM_S);
    case PARAM_CHOICE: {
        g_auto(GStrv) choices = g_strsplit(key->choices, "|", -1);
        return PyUnicode_FromString(choices[(int)number]);
    }
    default:
        return PyFloat_FromDouble(number);
    }
}

static PyMethodDef methods[] = { METHOD(push, KEYWORDS), METHOD(deliver, METH_O), METHOD(_inherited, METH_O), { 0 } };
static PyMethodDef mesh_methods[] = { METHOD(announce, KEYWORDS), METHOD(in_mesh, KEYWORDS), { 0 } };

PyTypeObject router_type = {
    PyVarObject_HEAD_INIT(NULL, 0).tp_name = "banyan.Router",
    .tp_base = &node_type,
    .tp_flags = Py_TPFLAGS_DEFAULT | Py_TPFLAGS_BASETYPE,
    .tp_methods = methods,
};

PyTypeObject mesh_router_type = {
    PyVarObject_HEAD_INIT(NULL, 0).tp_name = "banyan.MeshRouter",
    .tp_base = &router_type,
    .tp_flags = Py_TPFLAGS_DEFAULT | Py_TPFLAGS_BASETYPE,
    .tp_methods = mesh_methods,
};

/* ---- rules ---- */

/* Returns NULL after an exception. */
static PyObject *forward_call(PyObject *publication, NodeId from, const NodeId *peers, uint32_t count)
{
    PyObject *sender = from == NODE_NONE ? Py_BuildValue("") : PyLong_FromLong(from);
    PyObject *tuple = tuple_of(peers, count);
    PyObject *list = tuple ? PySequence_List(tuple) : NULL;
    Py_XDECREF(tuple);
    PyObject *arguments[] = { turn.state->object, publication, sender, list };
    bool complete = publication && sender && list;
    PyObject *result = complete ? PyObject_VectorcallMethod(hooks.forward, arguments, 4, NULL) : NULL;
    Py_XDECREF(list);
    Py_XDECREF(sender);

    if (!result || result == Py_None)
        return result;
    if (!PyList_Check(result) && !PyTuple_Check(result) && !PyAnySet_Check(result))
        return result;
    Py_DECREF(result);
    return PyObject_CallMethod(turn.run->definition->description, "refuse_returned_peers", NULL);
}

static void forward(Node *self, const Message *message, NodeId from, NodeId *peers, uint32_t count)
{
    NodeTurn before = turn_begin(self, node_shared(self), node_state(self));
    Watch *watch = &turn.run->watch;
    watch->calls++;
    watch->published += from == NODE_NONE;
    watch->received += from != NODE_NONE;

    if (!turn.run->failed && turn.state->object) {
        PyObject *publication = from == NODE_NONE ? publication_for_source(message) : publication_lend(from, message);
        watch->receiving = from != NODE_NONE;
        turn_conclude(forward_call(publication, from, peers, count));
        watch->receiving = false;
        publication_return(publication);
    }
    turn = before;
}

static void duplicate(Node *self, const Message *message, NodeId from)
{
    NodeTurn before = turn_begin(self, node_shared(self), node_state(self));
    PyObject *publication = publication_lend(from, message);
    PyObject *sender = PyLong_FromLong(from);

    turn.run->watch.received++;
    turn_call(hooks.duplicate, publication, sender, 2);

    Py_XDECREF(sender);
    publication_return(publication);
    turn = before;
}

/* ---- loading ---- */

bool router_prepare(const ExtensionAccess *access)
{
    if (built_in)
        return true;
    built_in = access;

    const Extensible *base;
    for (unsigned b = 0; (base = access->base_at(b)); b++) {
        const Variant *kind = &base->protocol->variant;
        for (Py_ssize_t i = 0; kind->params[i].type; i++) {
            g_autoptr(PyObject) key =
                PyObject_CallMethod(loader, "inherit_key", "ssn", kind->name, kind->params[i].name, i);
            if (!key)
                return false;
        }
    }
    return true;
}

void router_define(UserClass *definition, const ClassOverrides *overrides)
{
    for (unsigned b = 0; !definition->base; b++)
        if (g_str_equal(built_in->base_at(b)->protocol->variant.name, overrides->base))
            definition->base = built_in->base_at(b);

    /* Without hooks, no node needs an object, and a run needs no interpreter. */
    Protocol *protocol = &definition->protocol;
    protocol->publish = NULL;
    if (!overrides->has_hooks)
        *protocol =
            (Protocol){ .variant = protocol->variant, .counters = protocol->counters, .measures = protocol->measures };

    ExtensionRules rules = { .forward = overrides->forwards ? forward : NULL,
                             .duplicate = overrides->sees_duplicates ? duplicate : NULL,
                             .pushes_anywhere = overrides->pushes_anywhere };
    built_in->declare(protocol, overrides->base, &rules);
}
