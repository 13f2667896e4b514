/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/load.h"

#include "graph/format/draft.h"

#define FORMAT_ROW(constant, function, name) { name, format_##function },

static const struct {
    const char *name;
    bool (*read)(Draft *draft);
} formats[] = { TOPOLOGY_FORMAT_LIST(FORMAT_ROW) };

const char *topology_format_name(TopologyFormat format)
{
    return formats[format].name;
}

Topology *topology_load(const char *path, TopologyFormat format, GError **error)
{
    g_auto(Text) text = { 0 };
    g_autofree char *guess = NULL;
    if (format == FORMAT_AUTO && !topology_guess(path, &format, &guess, error)) return NULL;
    if (!text_open(&text, path, error)) return NULL;
    g_autoptr(Draft) draft = draft_new(&text, error);
    if (text.converted && format != FORMAT_CSV && format != FORMAT_MATRIX) draft_note(draft, TEXT_CONVERTED);
    Topology *topology = formats[format].read(draft) ? draft_finish(draft) : NULL;
    if (topology && guess) g_string_append_printf(topology->notes, "%s\n", guess);
    return topology;
}
