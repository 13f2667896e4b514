/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns the plain data of a message into bytes and back.  The receiver gets its own copy, also over sockets.
 *
 * A value is one byte with its Tag, then a number of 8 bytes or a length of 4 bytes, then its content.  Decoding
 * builds only the types below; for a dataclass, named tuple or enum it asks _plain.py, which runs no code of the
 * class. */
#include "protocol/messages.h"
#include "python/bridge.h"

typedef enum {
    TAG_NONE,
    TAG_FALSE,
    TAG_TRUE,
    TAG_INT,
    TAG_BIG,
    TAG_FLOAT,
    TAG_TEXT,
    TAG_BYTES,
    TAG_PUBLICATION,
    TAG_TUPLE,
    TAG_LIST,
    TAG_SET,
    TAG_FROZENSET,
    TAG_DICT,
    TAG_OTHER,
} Tag;

enum {
    MAX_DEPTH = 100,          /* ends the recursion on data that contains itself */
    MAX_BYTES = 64 << 20,     /* each message in flight holds its data in memory */
    LINEAR_SEARCH_LIMIT = 16, /* fewer publications need no hash table */
};

static bool put(Encoded *out, Tag tag, const void *head, guint head_size)
{
    guint8 bytes[1 + sizeof(uint64_t)] = { (guint8)tag };
    if (head_size)
        memcpy(bytes + 1, head, head_size);
    g_byte_array_append(out->bytes, bytes, 1 + head_size);
    return true;
}

static bool has_room(const Encoded *out, Py_ssize_t size)
{
    if (size + (Py_ssize_t)out->bytes->len <= MAX_BYTES)
        return true;
    PyErr_SetString(PyExc_ValueError, "the data of this message is larger than 64 MiB; to simulate a large message, "
                                      "send little data with size=BYTES");
    return false;
}

static bool put_length(Encoded *out, Tag tag, Py_ssize_t length)
{
    return has_room(out, length) && put(out, tag, &(uint32_t){ (uint32_t)length }, sizeof(uint32_t));
}

static bool put_bytes(Encoded *out, Tag tag, const char *bytes, Py_ssize_t size)
{
    if (!bytes || !put_length(out, tag, size))
        return false;
    g_byte_array_append(out->bytes, (const guint8 *)bytes, (guint)size);
    return true;
}

static bool put_text(Encoded *out, Tag tag, PyObject *text)
{
    Py_ssize_t size = 0;
    const char *bytes = text ? PyUnicode_AsUTF8AndSize(text, &size) : NULL;
    return put_bytes(out, tag, bytes, size);
}

static bool put_int(Encoded *out, PyObject *value)
{
    int overflow;
    long long number = PyLong_AsLongLongAndOverflow(value, &overflow);
    if (!overflow)
        return put(out, TAG_INT, &number, sizeof number);

    g_autoptr(PyObject) digits = PyNumber_ToBase(value, 16);
    return put_text(out, TAG_BIG, digits);
}

/* Returns the index of a publication in out->items, to which it is added if it is new. */
static guint intern_publication(Encoded *out, const Message *message)
{
    guint count = out->items->len, place = 0;
    if (count < LINEAR_SEARCH_LIMIT) {
        while (place < count && g_array_index(out->items, BatchItem, place).publication != message->publication)
            place++;
    } else {
        if (!out->places)
            out->places = g_hash_table_new(NULL, NULL);
        for (guint i = g_hash_table_size(out->places); i < count; i++) {
            uint32_t known = g_array_index(out->items, BatchItem, i).publication;
            g_hash_table_insert(out->places, GUINT_TO_POINTER(known + 1), GUINT_TO_POINTER(i + 1));
        }
        place = GPOINTER_TO_UINT(g_hash_table_lookup(out->places, GUINT_TO_POINTER(message->publication + 1)));
        place = place ? place - 1 : count;
    }

    if (place == count)
        g_array_append_vals(out->items, &(BatchItem){ message->publication, message->hops }, 1);
    return place;
}

static bool put_value(Encoded *out, PyObject *value, int depth);

/* Takes the reference to `sequence`.  It is a private tuple or list, because flatten() can run any code. */
static bool put_all(Encoded *out, Tag tag, PyObject *sequence, int depth)
{
    bool ok = sequence && put_length(out, tag, PySequence_Fast_GET_SIZE(sequence));
    for (Py_ssize_t i = 0; ok && i < PySequence_Fast_GET_SIZE(sequence); i++)
        ok = put_value(out, PySequence_Fast_GET_ITEM(sequence, i), depth + 1);
    Py_XDECREF(sequence);
    return ok;
}

static bool put_value(Encoded *out, PyObject *value, int depth)
{
    const PyTypeObject *type = Py_TYPE(value);
    Message message;
    if (depth > MAX_DEPTH) {
        PyErr_SetString(PyExc_ValueError, "this message contains itself, or is nested more than 100 levels deep");
        return false;
    }

    if (value == Py_None)
        return put(out, TAG_NONE, NULL, 0);
    if (type == &PyBool_Type)
        return put(out, value == Py_True ? TAG_TRUE : TAG_FALSE, NULL, 0);
    if (type == &PyLong_Type)
        return put_int(out, value);
    if (type == &PyFloat_Type)
        return put(out, TAG_FLOAT, &(double){ PyFloat_AS_DOUBLE(value) }, sizeof(double));
    if (type == &PyUnicode_Type)
        return put_text(out, TAG_TEXT, value);
    if (type == &PyBytes_Type)
        return put_bytes(out, TAG_BYTES, PyBytes_AS_STRING(value), PyBytes_GET_SIZE(value));
    if (type == &publication_type)
        return publication_message(value, &message) &&
               put(out, TAG_PUBLICATION, &(uint32_t){ intern_publication(out, &message) }, sizeof(uint32_t));

    if (type == &PyTuple_Type)
        return put_all(out, TAG_TUPLE, PySequence_Tuple(value), depth);
    if (type == &PyList_Type)
        return put_all(out, TAG_LIST, PySequence_Tuple(value), depth);
    if (type == &PySet_Type)
        return put_all(out, TAG_SET, PySequence_Tuple(value), depth);
    if (type == &PyFrozenSet_Type)
        return put_all(out, TAG_FROZENSET, PySequence_Tuple(value), depth);
    if (type == &PyDict_Type)
        return put_all(out, TAG_DICT, PyDict_Items(value), depth);

    g_autoptr(PyObject) parts = PyObject_CallMethod(turn.run->session, "flatten", "(O)", value);
    return parts && put_all(out, TAG_OTHER, PySequence_Tuple(parts), depth);
}

PyObject *codec_kind_name(PyObject *value)
{
    return PyObject_CallMethod(turn.run->session, "kind_name", "(O)", value);
}

static bool put_kind(Encoded *out, PyObject *value)
{
    if (!node_records_message_names(turn.node))
        return true;

    g_autoptr(PyObject) name = codec_kind_name(value);
    if (name)
        out->kind = turn.run->role->message_kind(turn.node, PyBytes_AS_STRING(name));
    return name != NULL;
}

bool codec_encode(PyObject *value, Encoded *out)
{
    *out = (Encoded){ g_byte_array_sized_new(64), g_array_new(FALSE, FALSE, sizeof(BatchItem)), NULL, 0 };
    return put_value(out, value, 0) && put_kind(out, value);
}

void codec_clear(Encoded *encoded)
{
    g_clear_pointer(&encoded->bytes, g_byte_array_unref);
    g_clear_pointer(&encoded->items, g_array_unref);
    g_clear_pointer(&encoded->places, g_hash_table_unref);
}

typedef struct {
    const char *at, *end;
    PyObject *const *publications;
    uint32_t count;
} Decoder;

static PyObject *damaged(void)
{
    return PyErr_Format(PyExc_ValueError, "a damaged message has arrived");
}

static bool take(Decoder *in, void *into, size_t size)
{
    if ((size_t)(in->end - in->at) < size)
        return false;
    memcpy(into, in->at, size);
    in->at += size;
    return true;
}

static PyObject *take_string(Decoder *in, Tag tag, uint32_t size)
{
    const char *bytes = in->at;
    in->at += size;
    if (tag == TAG_TEXT)
        return PyUnicode_DecodeUTF8(bytes, size, NULL);
    if (tag == TAG_BYTES)
        return PyBytes_FromStringAndSize(bytes, size);
    g_autofree char *digits = g_strndup(bytes, size);
    return PyLong_FromString(digits, NULL, 16);
}

static PyObject *take_value(Decoder *in, int depth);

static PyObject *take_all(Decoder *in, Tag tag, uint32_t length, int depth)
{
    PyObject *items = PyTuple_New(length), *result;
    for (uint32_t i = 0; items && i < length; i++) {
        PyObject *item = take_value(in, depth + 1);
        if (item)
            PyTuple_SET_ITEM(items, i, item);
        else
            Py_CLEAR(items);
    }
    if (!items || tag == TAG_TUPLE)
        return items;

    if (tag == TAG_LIST)
        result = PySequence_List(items);
    else if (tag == TAG_SET)
        result = PySet_New(items);
    else if (tag == TAG_FROZENSET)
        result = PyFrozenSet_New(items);
    else if (tag == TAG_DICT)
        result = PyObject_CallOneArg((PyObject *)&PyDict_Type, items);
    else
        result = PyObject_CallMethod(turn.run->session, "rebuild", "O", items);
    Py_DECREF(items);
    return result;
}

static PyObject *take_value(Decoder *in, int depth)
{
    guint8 tag;
    long long whole;
    double real;
    uint32_t length;
    if (depth > MAX_DEPTH || !take(in, &tag, 1) || tag > TAG_OTHER)
        return damaged();

    if (tag == TAG_NONE)
        Py_RETURN_NONE;
    if (tag == TAG_FALSE || tag == TAG_TRUE)
        return PyBool_FromLong(tag == TAG_TRUE);
    if (tag == TAG_INT)
        return take(in, &whole, sizeof whole) ? PyLong_FromLongLong(whole) : damaged();
    if (tag == TAG_FLOAT)
        return take(in, &real, sizeof real) ? PyFloat_FromDouble(real) : damaged();

    if (!take(in, &length, sizeof length))
        return damaged();
    if (tag == TAG_PUBLICATION) {
        if (length >= in->count)
            return damaged();
        Py_INCREF(in->publications[length]);
        return in->publications[length];
    }

    if (length > (size_t)(in->end - in->at))
        return damaged();
    return tag < TAG_TUPLE ? take_string(in, tag, length) : take_all(in, tag, length, depth);
}

PyObject *codec_decode(const void *bytes, size_t size, PyObject *const *publications, uint32_t count)
{
    return take_value(&(Decoder){ bytes, (const char *)bytes + size, publications, count }, 0);
}
