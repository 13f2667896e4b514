/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads files with classes of access links, one per line. */
#include <math.h>
#include <string.h>

#include "core/text.h"
#include "network/network.h"

static bool read_rate(const char *text, double *rate, GError **error)
{
    *rate = INFINITY;
    if (strcmp(text, "unlimited") != 0 && !parse_quantity(text, UNIT_BANDWIDTH, rate, error)) return false;
    return *rate >= 1 || error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use 1 bit/s or more", text);
}

/* Reads which nodes belong to the class, such as "20 %", "node 3" or "nodes 3..7". */
static bool read_who(const char *text, double before, NetworkClass *class, GError **error)
{
    double share;
    class->up_to = before;
    class->first = class->last = NODE_NONE;
    if (!g_str_has_prefix(text, "node")) {
        if (!parse_quantity(text, UNIT_SHARE, &share, error)) return false;
        class->up_to += share;
        return true;
    }
    Nodes nodes = { 0 };
    const char *blank = strpbrk(text, " \t");
    bool ok = blank && nodes_parse(blank, &nodes, NULL) && nodes.kind == NODES_LISTED && nodes.count == 1;
    if (ok) class->first = nodes.ranges[0].first, class->last = nodes.ranges[0].last;
    nodes_clear(&nodes);
    return ok || error_set(error, SIM_ERROR_SYNTAX, "'%s' selects no nodes; use a share, 'node N' or 'nodes A..B'",
                           text);
}

/* Parses one line and appends its class.  A class without a name is named by its number. */
static bool read_line(const char *line, GArray *classes, GError **error)
{
    NetworkClass class = { 0 };
    g_auto(GStrv) fields = parse_list(line);
    guint count = g_strv_length(fields);
    if (count != 3 && count != 4)
        return error_set(error, SIM_ERROR_SYNTAX,
                         "wrong line '%s'; write 'SHARE, UPLOAD, DOWNLOAD' and, if you like, ', NAME'", line);
    double before = classes->len ? g_array_index(classes, NetworkClass, classes->len - 1).up_to : 0;
    if (!read_who(fields[0], before, &class, error) || !read_rate(fields[1], &class.upload, error) ||
        !read_rate(fields[2], &class.download, error)) return false;
    if (count == 4) g_strlcpy(class.name, fields[3], sizeof class.name);
    else g_snprintf(class.name, sizeof class.name, "%u", classes->len + 1);
    g_array_append_val(classes, class);
    return true;
}

NetworkClass *network_classes_read(const char *path, uint32_t *count, GError **error)
{
    g_auto(Text) text = { 0 };
    g_autoptr(GError) reason = NULL;
    g_autoptr(GArray) classes = g_array_new(FALSE, FALSE, sizeof(NetworkClass));
    if (!text_open(&text, path, error)) return NULL;
    for (char *line; (line = text_data_line(&text)); )
        if (!read_line(line, classes, &reason))
            return text_fault(&text, reason->code, error, "%s", reason->message), NULL;
    double sum = classes->len ? g_array_index(classes, NetworkClass, classes->len - 1).up_to : 0;
    if (fabs(sum - 1) > 1e-6) {
        g_autofree char *percent = format_number(round(sum * 1e8) / 1e6);
        return error_set(error, SIM_ERROR_RANGE, "%s: the shares sum to %s %%; change them to 100 %%", path,
                         percent), NULL;
    }
    *count = classes->len;
    return (NetworkClass *)g_array_free(g_steal_pointer(&classes), FALSE);
}
