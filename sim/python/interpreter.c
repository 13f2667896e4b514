/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Starts CPython, and imports the package `banyan` from the texts that are compiled into the bridge. */
#include "python/bridge.h"

#include <dlfcn.h>
#include <errno.h>

#ifndef PYTHON_PROGRAM
#define PYTHON_PROGRAM "/usr/bin/python3" /* bridge.mk names the program that belongs to the library */
#endif

PyObject *loader;

/* The bridge always uses its own copy of the package, so a copy of another version in a virtual environment does no
 * harm.  The files are named <banyan/…>, by which tracebacks leave them out. */
static const char importer[] =
    "import sys, _frozen_importlib as machinery\n"
    "class Importer:\n"
    "    def find_spec(self, name, path=None, target=None):\n"
    "        package, _, file = name.partition('.')\n"
    "        file = (file or '__init__') + '.py'\n"
    "        if package == 'banyan' and file in sources:\n"
    "            return machinery.ModuleSpec(name, self, loader_state=file, is_package=name == package)\n"
    "    def create_module(self, spec):\n"
    "        return None\n"
    "    def exec_module(self, module):\n"
    "        file = module.__spec__.loader_state\n"
    "        exec(compile(sources[file], '<banyan/' + file + '>', 'exec'), vars(module))\n"
    "sys.meta_path.insert(0, Importer())\n"
    "sys.modules['banyan._core'] = core\n";

static bool dict_set_steal(PyObject *dict, const char *name, PyObject *value)
{
    bool ok = value && PyDict_SetItemString(dict, name, value) == 0;
    Py_XDECREF(value);
    return ok;
}

static bool package_import(void)
{
    g_autoptr(PyObject) sources = PyDict_New(), names = PyDict_New();
    bool ok = sources && names;
    for (const PythonSource *source = python_sources; ok && source->name; source++)
        ok = dict_set_steal(sources, source->name, PyUnicode_FromString(source->text));
    ok = ok && PyDict_SetItemString(names, "sources", sources) == 0 && dict_set_steal(names, "core", core_module()) &&
         PyDict_SetItemString(names, "__builtins__", PyEval_GetBuiltins()) == 0;

    g_autoptr(PyObject) result = ok ? PyRun_String(importer, Py_file_input, names, names) : NULL;
    if (result)
        loader = PyImport_ImportModule("banyan._loader");
    return loader != NULL;
}

#if PY_VERSION_HEX < 0x030c0000
/* Before Python 3.12, hash(None) is its address, so the order of a set with None in it would differ between runs. */
static Py_hash_t hash_of_none(PyObject *none)
{
    return 0xfca86420;
}
#endif

static void fix_hash_of_none(void)
{
#if PY_VERSION_HEX < 0x030c0000
    Py_TYPE(Py_None)->tp_hash = hash_of_none;
#endif
}

static PyStatus initialize(void)
{
    PyPreConfig preconfig;
    PyPreConfig_InitPythonConfig(&preconfig);
    preconfig.configure_locale = 0; /* the locale belongs to the program */
    preconfig.utf8_mode = 1;
    PyStatus status = Py_PreInitialize(&preconfig);
    if (PyStatus_Exception(status))
        return status;

    fix_hash_of_none();
    PyConfig config;
    PyConfig_InitPythonConfig(&config);
    config.use_hash_seed = 1;
    config.hash_seed = 0;
    config.install_signal_handlers = 0;
    config.configure_c_stdio = 0;
    config.write_bytecode = 0;

    /* Without this name, Python takes its standard library from the first python3 in PATH, which may be another one. */
    status = PyConfig_SetBytesString(&config, &config.program_name, PYTHON_PROGRAM);
    if (!PyStatus_Exception(status))
        status = Py_InitializeFromConfig(&config);
    PyConfig_Clear(&config);
    return status;
}

/* Uses the Python that has started the simulator.  launcher.py gives it the settings of initialize(). */
static char *attach_to_host_interpreter(void)
{
    PyGILState_STATE lock = PyGILState_Ensure();
    fix_hash_of_none();
    bool imported = package_import();
    if (!imported)
        PyErr_Print();
    PyGILState_Release(lock);
    return imported ? NULL : g_strdup("Python cannot import its standard library; check PYTHONHOME and PYTHONPATH");
}

/* A Python that has started the simulator has its own packages already, so only the embedded one needs this. */
static bool environment_use(void)
{
    g_autoptr(PyObject) result = PyObject_CallMethod(loader, "use_environment", NULL);
    return result != NULL;
}

char *interpreter_start(void)
{
    if (loader)
        return NULL;
    if (Py_IsInitialized())
        return attach_to_host_interpreter();

    /* Compiled modules such as numpy expect the functions of libpython to be visible to all libraries. */
    Dl_info library;
    if (dladdr(&PyBaseObject_Type, &library))
        (void)dlopen(library.dli_fname, RTLD_NOW | RTLD_NOLOAD | RTLD_GLOBAL);

    PyStatus status = initialize();
    if (PyStatus_Exception(status))
        return g_strdup_printf("Python cannot start: %s; check PYTHONHOME and PYTHONPATH, and that %s works",
                               status.err_msg ? status.err_msg : "no reason given", PYTHON_PROGRAM);

    char *problem = NULL;
    if (!package_import() || !environment_use()) {
        PyErr_Print();
        problem = g_strdup("Python cannot import its standard library; check PYTHONHOME and PYTHONPATH");
    }
    (void)PyEval_SaveThread(); /* from now on, each use takes the lock of the interpreter */
    return problem;
}

/* Without these steps, the child would wait for a lock that a thread of a library held in the parent. */
pid_t banyan_python_fork(void)
{
    PyGILState_STATE lock = PyGILState_Ensure();
    PyOS_BeforeFork();
    pid_t process = fork();
    int reason = errno;

    if (process == 0)
        PyOS_AfterFork_Child();
    else
        PyOS_AfterFork_Parent();

    PyGILState_Release(lock);
    errno = reason;
    return process;
}

char *exception_text(void)
{
    g_autoptr(PyObject) type = NULL, value = NULL, traceback = NULL;
    PyErr_Fetch(&type, &value, &traceback);
    PyErr_NormalizeException(&type, &value, &traceback);
    if (traceback)
        PyException_SetTraceback(value, traceback);

    g_autoptr(PyObject) text = PyObject_CallMethod(loader, "explain", "(O)", value);
    const char *bytes = text ? PyBytes_AsString(text) : NULL;
    PyErr_Clear();
    return g_strdup(bytes ? bytes : ((PyTypeObject *)type)->tp_name);
}
