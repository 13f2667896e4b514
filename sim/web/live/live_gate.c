/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "web/live/live_gate.h"

#include <string.h>

/* A GConverter that copies its input and counts it. */
typedef struct {
    GObject parent;
    gsize passed;
} LiveGate;

static GConverterResult pass(GConverter *converter, const void *in, gsize in_size, void *out, gsize out_size,
                             GConverterFlags flags, gsize *read, gsize *written, GError **error)
{
    LiveGate *gate = (LiveGate *)converter;
    gsize size = MIN(in_size, out_size);
    if (gate->passed + size > LIVE_GATE_BYTES) {
        g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_MESSAGE_TOO_LARGE, "the message is too large");
        return G_CONVERTER_ERROR;
    }

    *read = *written = size;
    gate->passed += size;
    if (size)
        memcpy(out, in, size);

    if (size == in_size && flags & G_CONVERTER_INPUT_AT_END)
        return G_CONVERTER_FINISHED;
    if (size)
        return G_CONVERTER_CONVERTED;
    g_set_error_literal(error, G_IO_ERROR, in_size ? G_IO_ERROR_NO_SPACE : G_IO_ERROR_PARTIAL_INPUT, "nothing to copy");
    return G_CONVERTER_ERROR;
}

static void reset(GConverter *converter)
{
    ((LiveGate *)converter)->passed = 0;
}

static void fill_interface(gpointer interface, gpointer unused)
{
    ((GConverterIface *)interface)->convert = pass;
    ((GConverterIface *)interface)->reset = reset;
}

static GType gate_type(void)
{
    static GType type;
    if (type)
        return type;
    type = g_type_register_static_simple(G_TYPE_OBJECT, "BanyanLiveGate", sizeof(GObjectClass), NULL, sizeof(LiveGate),
                                         NULL, 0);
    g_type_add_interface_static(type, G_TYPE_CONVERTER, &(GInterfaceInfo){ .interface_init = fill_interface });
    return type;
}

GIOStream *live_gate_stream(GIOStream *connection, GConverter **gate)
{
    g_autoptr(GConverter) made = *gate = g_object_new(gate_type(), NULL);
    g_autoptr(GInputStream) input = g_converter_input_stream_new(g_io_stream_get_input_stream(connection), made);
    GIOStream *stream = g_simple_io_stream_new(input, g_io_stream_get_output_stream(connection));
    /* The socket is closed when the stream is freed. */
    g_object_set_data_full(G_OBJECT(stream), "connection", g_object_ref(connection), g_object_unref);
    return stream;
}
