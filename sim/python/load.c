/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The entry of the bridge: makes a Protocol for each class in a file. */
#include "python/callbacks.h"

#include <math.h>

#include "core/facts.h"

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/lsan_interface.h>
#endif

/* Returns the protocols of a file, in a list that ends with NULL and is never freed.  Sets *files to the paths of the
 * other files of the user that it imports; free it with g_strfreev().  On failure returns NULL and sets *problem;
 * free it.  cli/plugin_python.c calls this function. */
BANYAN_EXPORT const Protocol *const *banyan_python_load(const char *path, char ***files, char **problem);

BANYAN_PLUGIN

static GHashTable *definitions;         /* name of a protocol -> its UserClass */

/* The kinds of key in _keys.py.  An "integer" may be negative, which PARAM_WHOLE may not. */
static const struct { const char *name; ParamType type; } types[] = {
    { "whole", PARAM_WHOLE }, { "integer", PARAM_NUMBER }, { "number", PARAM_NUMBER }, { "bool", PARAM_BOOL },
    { "text", PARAM_TEXT }, { "choice", PARAM_CHOICE }, { "duration", PARAM_DURATION }, { "share", PARAM_SHARE },
    { "size", PARAM_SIZE }, { "rate", PARAM_RATE },
};

static const char integer[] = "integer";        /* Param.choices of such a key; other types do not use this member */

static void check(void *data, const Keys *keys)
{
    UserConfig *config = data;
    config->definition = g_hash_table_lookup(definitions, keys_value(keys, "kind"));
    const Param *params = config->definition->protocol.variant.params;
    for (size_t i = 0; params[i].type; i++)
        if (params[i].choices == integer && config->values[i].number > floor(config->values[i].number))
            keys_fault(keys, params[i].name, "'%s' is not a whole number", keys_value(keys, params[i].name));
}

static bool read_param(PyObject *row, size_t i, Param *param)
{
    const char *name, *type, *fallback, *help, *choices;
    if (!PyArg_ParseTuple(row, "sszsz", &name, &type, &fallback, &help, &choices)) return false;
    size_t t = 0;
    while (t + 1 < G_N_ELEMENTS(types) && strcmp(types[t].name, type) != 0) t++;
    *param = (Param){ .name = name, .type = types[t].type, .offset = offsetof(UserConfig, values) + i * sizeof(Value),
                      .fallback = fallback, .help = help, .choices = strcmp(type, integer) == 0 ? integer : choices };
    return true;
}

/* Makes a table of metrics from a tuple of (name, label, help).  The table is never freed. */
static bool read_metrics(PyObject *rows, int rank, const MetricName **table)
{
    MetricName *names = g_new0(MetricName, (size_t)PyTuple_GET_SIZE(rows) + 1);
    *table = names;
    for (Py_ssize_t i = 0; i < PyTuple_GET_SIZE(rows); i++) {
        names[i] = (MetricName){ .unit = "1", .rank = rank };
        if (!PyArg_ParseTuple(PyTuple_GET_ITEM(rows, i), "sss", &names[i].name, &names[i].label, &names[i].help))
            return false;
    }
    return true;
}

/* `row` is the result of Description.row().  The texts stay in it, so it is never freed. */
static const Protocol *define(PyObject *row)
{
    UserClass *definition = g_new0(UserClass, 1);
    Protocol *protocol = &definition->protocol;
    Variant *variant = &protocol->variant;
    enum { MEASURE_RANK = 3 };          /* the summary of a run shows the mean of each measure */
    PyObject *keys, *counters, *measures;
    int has_at_end;
    *protocol = callbacks;
    if (!PyArg_ParseTuple(row, "OsssO!O!O!p", &definition->description, &variant->name, &variant->summary,
                          &variant->source, &PyTuple_Type, &keys, &PyTuple_Type, &counters, &PyTuple_Type, &measures,
                          &has_at_end))
        return g_free(definition), NULL;
    if (!definitions) definitions = g_hash_table_new(g_str_hash, g_str_equal);
    g_hash_table_insert(definitions, (void *)variant->name, definition);

    size_t key_count = (size_t)PyTuple_GET_SIZE(keys);
    Param *params = g_new0(Param, key_count + 1);
    variant->params = params;
    variant->config_size = sizeof(UserConfig) + key_count * sizeof(Value);
    variant->check = check;
    if (!has_at_end) protocol->at_end = NULL;
    for (size_t i = 0; i < key_count; i++)
        if (!read_param(PyTuple_GET_ITEM(keys, i), i, &params[i])) return NULL;
    KeyFact *facts = g_new0(KeyFact, key_count + 1);    /* prepare() keeps no node from having its own keys */
    for (size_t i = 0; i < key_count; i++) facts[i] = (KeyFact){ params[i].name, KEY_MAY_DIFFER, NULL };
    key_facts_add(params, facts, key_count);
    if (PyTuple_GET_SIZE(measures) && !read_metrics(measures, MEASURE_RANK, &protocol->measures)) return NULL;
    return read_metrics(counters, 0, &protocol->counters) ? protocol : NULL;
}

static const Protocol *const *load(const char *path, char ***files)
{
    PyObject *loaded = PyObject_CallMethod(loader, "load", "y", path), *rows, *imported;
    if (!loaded || !PyArg_ParseTuple(loaded, "O!O!", &PyTuple_Type, &rows, &PyTuple_Type, &imported)) return NULL;
    const Protocol **list = g_new0(const Protocol *, (size_t)PyTuple_GET_SIZE(rows) + 1);
    for (Py_ssize_t i = 0; i < PyTuple_GET_SIZE(rows); i++)
        if (!(list[i] = define(PyTuple_GET_ITEM(rows, i)))) return g_free(list), NULL;
    *files = g_new0(char *, (size_t)PyTuple_GET_SIZE(imported) + 1);
    for (Py_ssize_t i = 0; i < PyTuple_GET_SIZE(imported); i++)
        (*files)[i] = g_strdup(PyBytes_AsString(PyTuple_GET_ITEM(imported, i)));
    return list;
}

const Protocol *const *banyan_python_load(const char *path, char ***files, char **problem)
{
    const Protocol *const *list = NULL;
    struct sigaction interrupt;
    sigaction(SIGINT, NULL, &interrupt);
#ifdef __SANITIZE_ADDRESS__
    __lsan_disable();                   /* the interpreter is never ended, and the sanitizer cannot search its memory */
#endif
    if (!(*problem = interpreter_start())) {
        PyGILState_STATE lock = PyGILState_Ensure();
        sigaction(SIGINT, &interrupt, NULL);            /* _loader.py imports `signal`, which sets its own handler */
        if (!(list = load(path, files))) *problem = exception_text();
        PyGILState_Release(lock);
    }
#ifdef __SANITIZE_ADDRESS__
    __lsan_enable();
#endif
    sigaction(SIGINT, &interrupt, NULL);
    return list;
}
