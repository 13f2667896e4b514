/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "python/callbacks.h"

#include <math.h>

NodeTurn turn;

static struct { PyObject *init, *start, *publish, *receive, *neighbor_up, *neighbor_down, *at_end; } names;

/* Returns the value of a key for Python; None if it has no value. */
static PyObject *value_of(ParamType type, const Value *value)
{
    switch (type) {
    case PARAM_BOOL: return PyBool_FromLong(value->yes);
    case PARAM_CHOICE: return PyLong_FromLong(value->choice);
    case PARAM_TEXT: if (value->text) return PyUnicode_DecodeFSDefault(value->text); break;
    case PARAM_DURATION: if (value->time >= 0) return PyFloat_FromDouble((double)value->time / SIM_S); break;
    case PARAM_WHOLE: case PARAM_SIZE:
        if (value->whole != UINT64_MAX) return PyLong_FromUnsignedLongLong(value->whole);
        break;
    default: if (!isnan(value->number)) return PyFloat_FromDouble(value->number);
    }
    Py_RETURN_NONE;
}

/* Returns a list with the value of each key. */
static PyObject *values_of(const UserConfig *config)
{
    const Param *params = config->definition->protocol.variant.params;
    PyObject *values = PyList_New(0);
    for (size_t i = 0; values && params[i].type; i++) {
        PyObject *value = value_of(params[i].type, &config->values[i]);
        if (!value || PyList_Append(values, value)) Py_CLEAR(values);
        Py_XDECREF(value);
    }
    return values;
}

/* Executes the user's file again, so that this run has its own globals. */
static bool session_begin(Run *run, const UserConfig *config, uint64_t seed)
{
    run->config = config;
    run->session = PyObject_CallMethod(loader, "Session", "ONK", config->definition->description, values_of(config),
                                       (unsigned long long)seed);
    if (!run->session || !(run->class = PyObject_GetAttrString(run->session, "protocol")) ||
        !(run->counters = PyObject_GetAttrString(run->session, "counters")) ||
        !(run->measures = PyObject_GetAttrString(run->session, "measures")) ||
        !(run->random = PyObject_GetAttrString(run->session, "random"))) return false;
    if (PyType_Check(run->class) && PyType_IsSubtype((PyTypeObject *)run->class, &node_type)) return true;
    PyErr_SetString(PyExc_TypeError, "the file does not define the same classes each time");
    return false;
}

static bool prepare(const void *config, const ProtocolScope *scope, void *shared, GError **error)
{
    static uint64_t runs;
    Run *run = shared;
    run->lock = PyGILState_Ensure();
    run->serial = ++runs;
    run->timers = g_ptr_array_new();
    run->free_tags = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    if (!names.init) {
        names.init = PyUnicode_InternFromString("__init__");
        names.start = PyUnicode_InternFromString("start");
        names.publish = PyUnicode_InternFromString("publish");
        names.receive = PyUnicode_InternFromString("receive");
        names.neighbor_up = PyUnicode_InternFromString("neighbor_up");
        names.neighbor_down = PyUnicode_InternFromString("neighbor_down");
        names.at_end = PyUnicode_InternFromString("at_end");
    }
    /* A handler of the program cannot end an endless loop in Python, so Ctrl-C ends the process during a run.  A
     * worker ignores Ctrl-C, because its parent ends it. */
    sigaction(SIGINT, NULL, &run->interrupt);
    if (run->interrupt.sa_handler != SIG_IGN) (void)signal(SIGINT, SIG_DFL);
    if (!session_begin(run, config, scope->seed)) run->problem = exception_text();      /* start() reports it */
    return true;
}

static void release(void *shared)
{
    Run *run = shared;
    if (!run->serial) return;
    Py_XDECREF(run->class);
    Py_XDECREF(run->counters);
    Py_XDECREF(run->measures);
    Py_XDECREF(run->random);
    Py_XDECREF(run->session);
    Py_XDECREF(PyObject_CallMethod(loader, "forget", NULL));
    PyErr_Clear();
    g_free(run->problem);
    g_ptr_array_unref(run->timers);
    g_array_unref(run->free_tags);
    sigaction(SIGINT, &run->interrupt, NULL);
    PyGILState_Release(run->lock);
}

/* Begins the turn of a node, and returns the turn before it: one callback can cause another. */
static NodeTurn enter(Node *self)
{
    NodeTurn before = turn;
    turn = (NodeTurn){ self, node_shared(self), node_state(self) };
    return before;
}

static void fail(const char *text)
{
    turn.run->failed = true;
    node_fail(turn.node, "%s", text);
}

/* Takes the result of a call of Python code, which is NULL after an exception. */
static void conclude(PyObject *result)
{
    if (G_UNLIKELY(result != Py_None) && result && (PyGen_Check(result) || PyCoro_CheckExact(result))) {
        PyErr_Format(PyExc_TypeError, "%R was never run: a method of a protocol must not use yield or async; to wait, "
                     "use self.after(seconds, function)", result);
        Py_CLEAR(result);
    }
    if (G_LIKELY(result != NULL)) {
        Py_DECREF(result);
        return;
    }
    g_autofree char *text = exception_text();
    fail(text);
}

/* Calls a method of the running node with up to two arguments. */
static void call(PyObject *name, PyObject *first, PyObject *second, size_t count)
{
    PyObject *arguments[] = { turn.state->object, first, second };
    bool complete = (count < 1 || first) && (count < 2 || second);      /* else an exception is set */
    if (G_UNLIKELY(turn.run->failed || !arguments[0])) PyErr_Clear();
    else conclude(complete ? PyObject_VectorcallMethod(name, arguments, 1 + count, NULL) : NULL);
}

static void start(Node *self)
{
    NodeTurn before = enter(self);
    if (turn.run->problem) fail(turn.run->problem);
    else if (!(turn.state->object = node_object_new())) conclude(NULL);
    else if (node_config(self) != turn.run->config)
        conclude(PyObject_CallMethod(turn.run->session, "equip", "ON", turn.state->object,
                                     values_of(node_config(self))));
    if (turn.state->object && Py_TYPE(turn.state->object)->tp_init != PyBaseObject_Type.tp_init)
        call(names.init, NULL, NULL, 0);
    call(names.start, NULL, NULL, 0);
    turn = before;
}

static void stop(Node *self)
{
    NodeTurn before = enter(self);
    PyObject *object = g_steal_pointer(&turn.state->object);
    timers_drop();
    /* Break cycles now, so that the node lets go of its publications whenever the garbage collector runs. */
    if (object && Py_REFCNT(object) > 1 && Py_TYPE(object)->tp_clear) Py_TYPE(object)->tp_clear(object);
    Py_XDECREF(object);
    turn = before;
}

static void publish(Node *self, const Message *message)
{
    NodeTurn before = enter(self);
    PyObject *publication = publication_lend(message);
    call(names.publish, publication, NULL, 1);
    publication_return(publication);
    turn = before;
}

static void receive_data(PyObject *sender, const Message *message)
{
    uint32_t batched = batch_length(message), count = batched ? batched : message->publication != PUBLICATION_NONE;
    g_autofree PyObject **publications = g_new0(PyObject *, count);
    bool complete = true;
    for (uint32_t i = 0; i < count && complete; i++) {
        Message item = batched ? batch_item(turn.node, message, i) : *message;
        complete = (publications[i] = publication_lend(&item)) != NULL;
    }
    PyObject *data = complete ? codec_decode(message->data, batch_data_size(message), publications, count) : NULL;
    call(names.receive, sender, data, 2);
    Py_XDECREF(data);
    for (uint32_t i = 0; i < count; i++) publication_return(publications[i]);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    NodeTurn before = enter(self);
    PyObject *sender = PyLong_FromLong(from);
    if (message->data) {
        receive_data(sender, message);
    } else {
        PyObject *publication = publication_lend(message);
        call(names.receive, sender, publication, 2);
        publication_return(publication);
    }
    Py_XDECREF(sender);
    turn = before;
}

static void timer(Node *self, uint32_t tag)
{
    NodeTurn before = enter(self);
    if (!turn.run->failed) conclude(timer_fire(tag));
    turn = before;
}

static void neighbor_change(Node *self, PyObject *name, NodeId other)
{
    NodeTurn before = enter(self);
    PyObject *number = PyLong_FromLong(other);
    call(name, number, NULL, 1);
    Py_XDECREF(number);
    turn = before;
}

static void neighbor_up(Node *self, NodeId other) { neighbor_change(self, names.neighbor_up, other); }
static void neighbor_down(Node *self, NodeId other) { neighbor_change(self, names.neighbor_down, other); }

static void at_end(Node *self)
{
    NodeTurn before = enter(self);
    call(names.at_end, NULL, NULL, 0);
    turn = before;
}

/* An object with a few attributes and one small set. */
static double heap(const void *config, const RunSize *run) { return 400; }

const Protocol callbacks = {
    .state_size = sizeof(UserState), .shared_size = sizeof(Run), .one_thread = true, .heap = heap,
    .prepare = prepare, .release = release, .start = start, .stop = stop, .publish = publish, .receive = receive,
    .timer = timer, .neighbor_up = neighbor_up, .neighbor_down = neighbor_down, .at_end = at_end,
};
