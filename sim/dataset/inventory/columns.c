/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Makes the table of an inventory: one row per host, with its own, nested and inherited values, and its groups. */
#include <string.h>

#include "core/compare.h"
#include "core/each.h"
#include "core/spelling.h"
#include "dataset/inventory/host_range.h"
#include "dataset/inventory/inventory_private.h"

/* The table is dense, so these limits keep its size proportional to that of the file. */
enum { MAX_ADDED_COLUMNS = 300, MAX_GROUP_COLUMNS = 100, CELLS_BASE = 1 << 23, CELLS_PER_BYTE = 7 };

/* A path of keys, such as metadata.name.  The paths form a trie. */
typedef struct Field {
    struct Field *parent;
    const char *key;
    GHashTable *children; /* maps a key to its Field; may be NULL */
    guint depth;
    bool is_own;    /* some row has it as a member */
    bool has_cells; /* else it only leads to others */
    bool has_lists; /* it is nested, and some of its cells are lists */
    GArray *nested; /* guint: at the top, the columns of the fields within it; may be NULL */
    guint column;   /* SHEET_NONE: it is left out */
} Field;

typedef struct {
    Field *field;
    const char *text;
} Cell;

typedef struct {
    const char *name; /* may be NULL */
    bool is_element;  /* it is an object in a list */
    unsigned line;
    GArray *cells;     /* Cell; a later one wins */
    GPtrArray *scopes; /* those that list it */
    JsonNode *port;    /* of its first listing */
    JsonNode *value;   /* of the last listing that had one */
} Row;

/* Groups with the same title, such as the regions. */
typedef struct {
    const char *title;
    GHashTable *groups; /* maps a name to its Group */
    bool is_ambiguous;  /* some host is listed in several of them */
    bool overlaps;      /* some host belongs to several of them, not counting those that have all hosts */
    guint column;
} Family;

typedef struct {
    Family *family;
    const char *name;
    guint size, last_row; /* rows count from 1 here */
    guint column;
} Group;

typedef struct {
    GArray *cells; /* Cell; NULL until a row needs them */
    Group *group;  /* may be NULL */
    guint visit;
} ScopeState;

typedef struct {
    HostInventory *inventory;
    Owner *owner; /* that of the inventory */
    GArray *rows;
    GPtrArray *fields, *families, *groups; /* the first field is the root */
    ScopeState *states;                    /* by Scope.index */
    GPtrArray *reached;                    /* the result of find_scopes() */
    guint visit;
    guint64 budget;            /* cells, or steps of the searches for scopes */
    GPtrArray *titles, *paths; /* of the columns */
    GHashTable *taken;         /* the titles in the form of title_key() */
    guint omitted;             /* columns beyond the limits */
    guint merged;              /* listings that may have been meant as further nodes */
    const Listing *first_merged;
} Builder;

/* ---- cells ---- */

static const char *keep(Builder *builder, const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text ? text : "", -1);
    return g_string_chunk_insert(builder->inventory->strings, blanks_trim(valid));
}

static Field *field_below(Builder *builder, Field *parent, const char *key)
{
    if (!parent->children)
        parent->children = owner_take(builder->owner, g_hash_table_new(g_str_hash, g_str_equal));

    Field *field = g_hash_table_lookup(parent->children, key);
    if (!field) {
        field = owner_alloc(builder->owner, Field, 1);
        *field = (Field){ .parent = parent, .key = key, .depth = parent->depth + 1, .column = SHEET_NONE };
        g_hash_table_insert(parent->children, (char *)key, field);
        g_ptr_array_add(builder->fields, field);
    }
    return field;
}

/* At the top, every value is a cell; further down, only scalars and their lists are. */
static void add_cells(Builder *builder, GArray *cells, Field *field, JsonNode *value)
{
    bool is_nested_list = field->depth > 1 && json_is_list_of_scalars(value);
    if (field->depth == 1 || is_nested_list || (!json_map(value) && !json_list(value))) {
        g_autofree char *text = json_cell_text(value);
        field->has_cells |= !is_nested_list;
        field->has_lists |= is_nested_list;
        g_array_append_vals(cells, &(Cell){ field, keep(builder, text) }, 1);
    }
    if (!json_map(value))
        return;

    FOR_MEMBERS (member, members_of(value))
        add_cells(builder, cells, field_below(builder, field, member->key), member->value);
}

static void add_own(Builder *builder, Row *row, const char *key, JsonNode *value)
{
    Field *field = field_below(builder, builder->fields->pdata[0], key);
    field->is_own = true;
    add_cells(builder, row->cells, field, value);
}

/* ---- rows ---- */

static bool check_label(HostInventory *inventory, const Listing *listing)
{
    if (!host_is_range(listing->label))
        return true;

    inventory->text->line = MAX(listing->line, 1);
    return inventory_fault(inventory, "'%s' is a range, which only an inventory of Ansible can have; list each node",
                           listing->label);
}

/* True if two listings of a host give a key different values. */
static bool values_conflict(JsonNode *earlier, JsonNode *later)
{
    FOR_MEMBERS (member, members_of_object(json_map(later))) {
        JsonNode *other = json_child(earlier, member->key);
        if (other && !json_node_equal(other, member->value))
            return true;
    }
    return false;
}

/* Counts a further listing of a host, unless it only adds the host to another group of Ansible. */
static void count_merged(Builder *builder, const Row *row, const Listing *listing)
{
    bool same_group = row->scopes->len && row->scopes->pdata[row->scopes->len - 1] == listing->scope;
    bool other_port = listing->port && (!row->port || !json_node_equal(row->port, listing->port));
    if (builder->inventory->is_ansible && !same_group && !other_port && !values_conflict(row->value, listing->value))
        return;

    if (!builder->merged++)
        builder->first_merged = listing;
}

static void note_merged(Builder *builder)
{
    const Listing *first = builder->first_merged;
    if (!first)
        return;

    HostInventory *inventory = builder->inventory;
    inventory_note(inventory,
                   "%u entr%s merged with an earlier one of the same name (the first is '%s'%s), which leaves %u "
                   "node%s; to keep them apart, give each its own name",
                   builder->merged, builder->merged == 1 ? "y is" : "ies are",
                   first->label ? first->label : inventory_own_name(inventory, json_map(first->value)),
                   first->port ? ", whose port is no part of the name" : "", builder->rows->len,
                   builder->rows->len == 1 ? "" : "s");
}

/* Listings with the same name are one host, unless both are objects in lists. */
static Row *row_of(Builder *builder, const Listing *listing, GHashTable *known)
{
    const char *name = listing->label;
    if (!name && builder->inventory->origin->is_labelled)
        name = inventory_own_name(builder->inventory, json_map(listing->value));

    guint number = name ? GPOINTER_TO_UINT(g_hash_table_lookup(known, name)) : 0;
    if (!number || (!listing->label && g_array_index(builder->rows, Row, number - 1).is_element)) {
        Row row = { .name = name,
                    .line = listing->line,
                    .cells = owner_array(builder->owner, Cell),
                    .scopes = owner_pointers(builder->owner),
                    .port = listing->port };
        if (row.port)
            add_own(builder, &row, "ansible_port", row.port);
        number = g_array_append_val(builder->rows, row)->len;
        if (name)
            g_hash_table_insert(known, (char *)name, GUINT_TO_POINTER(number));
    } else {
        count_merged(builder, &g_array_index(builder->rows, Row, number - 1), listing);
    }

    Row *row = &g_array_index(builder->rows, Row, number - 1);
    row->is_element |= !listing->label;
    if (json_map(listing->value))
        row->value = listing->value;
    return row;
}

static bool make_rows(Builder *builder)
{
    const GArray *listings = builder->inventory->listings;
    for (guint i = 0; i < listings->len; i++)
        builder->inventory->origin->is_labelled |= g_array_index(listings, Listing, i).label != NULL;

    g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
    FOR_ITEMS (const Listing, listing, listings) {
        if (listing->label && !check_label(builder->inventory, listing))
            return false;

        Row *row = row_of(builder, listing, known);
        if (listing->scope)
            g_ptr_array_add(row->scopes, listing->scope);
        if (is_scalar(listing->value))
            add_own(builder, row, "value", listing->value);

        FOR_MEMBERS (member, members_of_object(json_map(listing->value)))
            add_own(builder, row, member->key, member->value);
    }

    note_merged(builder);
    return true;
}

/* ---- scopes and groups ---- */

static Group *group_of(Builder *builder, const Scope *scope, GHashTable *families)
{
    Family *family = g_hash_table_lookup(families, scope->title);
    if (!family) {
        family = owner_alloc(builder->owner, Family, 1);
        *family = (Family){ scope->title, owner_take(builder->owner, g_hash_table_new(g_str_hash, g_str_equal)),
                            .column = SHEET_NONE };
        g_hash_table_insert(families, (char *)scope->title, family);
        g_ptr_array_add(builder->families, family);
    }

    Group *group = g_hash_table_lookup(family->groups, scope->name);
    if (!group) {
        group = owner_alloc(builder->owner, Group, 1);
        *group = (Group){ family, keep(builder, scope->name), .column = SHEET_NONE };
        g_hash_table_insert(family->groups, (char *)scope->name, group);
        g_ptr_array_add(builder->groups, group);
    }
    return group;
}

static void prepare_scope(Builder *builder, const Scope *scope, GHashTable *families)
{
    ScopeState *state = &builder->states[scope->index];
    Field *root = builder->fields->pdata[0];
    state->cells = owner_array(builder->owner, Cell);
    state->group = scope->title ? group_of(builder, scope, families) : NULL;

    FOR_MEMBERS (member, members_of_object(scope->object))
        if (is_scalar(member->value) && !key_is_among(member->key, HOST_TITLES))
            add_cells(builder, state->cells, field_below(builder, root, member->key), member->value);

    FOR_POINTERS (JsonObject, defaults, scope->defaults)
        FOR_MEMBERS (member, members_of_object(defaults))
            add_cells(builder, state->cells, field_below(builder, root, member->key), member->value);
}

static void reach(Builder *builder, const GPtrArray *scopes)
{
    builder->budget -= MIN(builder->budget, scopes->len);
    FOR_POINTERS (Scope, scope, scopes) {
        if (builder->states[scope->index].visit == builder->visit)
            continue;
        builder->states[scope->index].visit = builder->visit;
        g_ptr_array_add(builder->reached, scope);
    }
}

static int by_precedence(gconstpointer a, gconstpointer b)
{
    const Scope *x = *(Scope *const *)a;
    const Scope *y = *(Scope *const *)b;
    return COMPARE(x->depth, y->depth) ?: COMPARE(x->priority, y->priority) ?: g_strcmp0(x->name, y->name);
}

/* A breadth-first search for all scopes of a row.  The one whose values win comes last. */
static void find_scopes(Builder *builder, const Row *row)
{
    builder->visit++;
    g_ptr_array_set_size(builder->reached, 0);
    reach(builder, row->scopes);
    for (guint i = 0; i < builder->reached->len; i++)
        reach(builder, ((Scope *)builder->reached->pdata[i])->parents);
    g_ptr_array_sort(builder->reached, by_precedence);
}

static Group *group_at(const Builder *builder, const GPtrArray *scopes, guint i)
{
    return builder->states[((Scope *)scopes->pdata[i])->index].group;
}

/* Records the family of a group in `seen`.  True if another group of that family was there. */
static bool has_rival(GHashTable *seen, Group *group)
{
    const Group *other = g_hash_table_lookup(seen, group->family);
    g_hash_table_insert(seen, group->family, group);
    return other && other != group;
}

static bool count_members(Builder *builder)
{
    g_autoptr(GHashTable) families = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint r = 0; r < builder->rows->len && builder->budget; r++) {
        find_scopes(builder, &g_array_index(builder->rows, Row, r));
        for (guint i = 0; i < builder->reached->len; i++) {
            const Scope *scope = builder->reached->pdata[i];
            if (!builder->states[scope->index].cells)
                prepare_scope(builder, scope, families);

            Group *group = group_at(builder, builder->reached, i);
            if (group && group->last_row != r + 1) {
                group->last_row = r + 1;
                group->size++;
            }
        }
    }
    return builder->budget ||
           inventory_fault(builder->inventory, "the hosts belong to too many groups; write a table with one row each");
}

static void find_overlaps(Builder *builder)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    for (guint r = 0; builder->groups->len && r < builder->rows->len; r++) {
        const Row *row = &g_array_index(builder->rows, Row, r);
        for (guint i = 0; i < row->scopes->len; i++) {
            Group *group = group_at(builder, row->scopes, i);
            if (group && group->size < builder->rows->len && has_rival(seen, group))
                group->family->is_ambiguous = true;
        }
        g_hash_table_remove_all(seen);

        find_scopes(builder, row);
        for (guint i = 0; i < builder->reached->len; i++) {
            Group *group = group_at(builder, builder->reached, i);
            if (group && group->size < builder->rows->len && has_rival(seen, group))
                group->family->overlaps = true;
        }
        g_hash_table_remove_all(seen);
    }
}

/* ---- columns ---- */

static guint add_column(Builder *builder, const char *title, const char *path)
{
    g_ptr_array_add(builder->titles, (char *)keep(builder, title));
    g_ptr_array_add(builder->paths, g_utf8_make_valid(path, -1));
    g_hash_table_add(builder->taken, title_key(title, true));
    g_hash_table_add(builder->taken, title_key(title, false));
    return builder->titles->len - 1;
}

static bool is_taken(const Builder *builder, const char *title)
{
    g_autofree char *key = title_key(title, false);
    return g_hash_table_contains(builder->taken, key);
}

/* Adds a column that is no member of the rows, unless the table is full.  Its title is `path` if `title` is taken. */
static guint add_derived(Builder *builder, const char *title, const char *path, guint max_width)
{
    if (builder->titles->len < max_width)
        return add_column(builder, is_taken(builder, title) ? path : title, path);

    builder->omitted++;
    return SHEET_NONE;
}

static char *path_of(const Field *field)
{
    GString *path = g_string_new(field->key);
    for (const Field *outer = field->parent; outer->depth; outer = outer->parent)
        g_string_prepend(g_string_prepend_c(path, '.'), outer->key);
    if (field->depth == 1)
        g_string_prepend(path, "shared.");
    return g_string_free(path, FALSE);
}

static int by_depth(gconstpointer a, gconstpointer b)
{
    return (int)(*(Field *const *)a)->depth - (int)(*(Field *const *)b)->depth;
}

static int by_size(gconstpointer a, gconstpointer b)
{
    guint x = (*(Group *const *)a)->size;
    guint y = (*(Group *const *)b)->size;
    return COMPARE(y, x);
}

static void add_own_columns(Builder *builder)
{
    RowOrigin *origin = builder->inventory->origin;
    if (origin->is_labelled)
        add_column(builder, "name", "name");

    FOR_POINTERS (Field, field, builder->fields) {
        if (!field->is_own)
            continue;
        const char *title = origin->is_labelled && strcmp(field->key, "name") == 0 ? "own name" : field->key;
        field->column = add_column(builder, title, title);
    }
    origin->own_columns = builder->titles->len;
}

static void add_group_columns(Builder *builder, guint max_width)
{
    FOR_POINTERS (Family, family, builder->families) {
        g_autofree char *path = g_strconcat("outer.", family->title, NULL);
        if (!family->is_ambiguous)
            family->column = add_derived(builder, family->title, path, max_width);
    }

    g_ptr_array_sort(builder->groups, by_size);
    FOR_POINTERS (Group, group, builder->groups) {
        if (!group->family->overlaps)
            continue;
        g_autofree char *path = g_strconcat(group->family->title, ".", group->name, NULL);
        group->column = add_derived(builder, group->name, path, max_width);
    }
}

static void add_field_column(Builder *builder, Field *field, bool is_tied, guint max_width)
{
    g_autofree char *path = builder->titles->len < max_width ? path_of(field) : NULL;
    field->column = add_derived(builder, is_tied ? path : field->key, path, max_width);
    if (field->column == SHEET_NONE || field->depth == 1)
        return;

    RowOrigin *origin = builder->inventory->origin;
    if (!origin->first_nested)
        origin->first_nested = field->column;

    Field *top = field;
    while (top->depth > 1)
        top = top->parent;
    if (!top->nested)
        top->nested = owner_array(builder->owner, guint);
    g_array_append_val(top->nested, field->column);
}

/* A nested field has its last key as its title, unless a field that is no deeper has the same. */
static void add_field_columns(Builder *builder, guint max_width)
{
    g_autoptr(GPtrArray) fields = g_ptr_array_new();
    g_autoptr(GHashTable) first = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) tied = g_hash_table_new(g_str_hash, g_str_equal);
    g_ptr_array_sort(builder->fields, by_depth);
    FOR_POINTERS (Field, field, builder->fields) {
        if (!field->has_cells || field->is_own)
            continue;

        const Field *rival = g_hash_table_lookup(first, field->key);
        if (!rival)
            g_hash_table_insert(first, (char *)field->key, field);
        else if (rival->depth == field->depth)
            g_hash_table_add(tied, (char *)field->key);
        g_ptr_array_add(fields, field);
    }

    FOR_POINTERS (Field, field, fields)
        add_field_column(builder, field, g_hash_table_contains(tied, field->key), max_width);

    /* Nested lists come last, so that they take the title of no scalar. */
    FOR_POINTERS (Field, field, builder->fields)
        if (field->has_lists && !field->has_cells)
            add_field_column(builder, field, false, max_width);
}

/* ---- the table ---- */

static void drop_omitted(GArray *cells)
{
    guint kept = 0;
    for (guint i = 0; i < cells->len; i++)
        if (g_array_index(cells, Cell, i).field->column != SHEET_NONE)
            g_array_index(cells, Cell, kept++) = g_array_index(cells, Cell, i);
    g_array_set_size(cells, kept);
}

static void put(const char **out, guint column, const char *text)
{
    if (column != SHEET_NONE)
        out[column] = text;
}

static void put_cells(const Builder *builder, const char **out, const GArray *cells)
{
    FOR_ITEMS (const Cell, cell, cells) {
        const GArray *replaced = builder->inventory->is_ansible ? cell->field->nested : NULL;
        for (guint k = 0; replaced && k < replaced->len; k++)
            put(out, g_array_index(replaced, guint, k), NULL);
        put(out, cell->field->column, cell->text);
    }
}

static void fill_row(Builder *builder, const Row *row, const char **out)
{
    find_scopes(builder, row);
    for (guint i = 0; i < builder->reached->len; i++) {
        const ScopeState *state = &builder->states[((Scope *)builder->reached->pdata[i])->index];
        put_cells(builder, out, state->cells);
        if (state->group) {
            put(out, state->group->column, "yes");
            put(out, state->group->family->column, state->group->name);
        }
    }

    /* The group that lists the host names it best, unless it has all hosts. */
    for (guint i = 0; i < row->scopes->len; i++) {
        const Group *group = group_at(builder, row->scopes, i);
        if (group && group->size < builder->rows->len)
            put(out, group->family->column, group->name);
    }

    put_cells(builder, out, row->cells);
    if (builder->inventory->origin->is_labelled)
        out[0] = keep(builder, row->name);
}

static void fill_sheet(Builder *builder, Sheet *sheet)
{
    guint width = builder->titles->len;
    guint rows = builder->rows->len;
    g_autofree const char **blank = g_new0(const char *, width);
    for (guint i = 0; i < builder->groups->len; i++)
        put(blank, ((Group *)builder->groups->pdata[i])->column, "no");
    for (guint i = 0; i < builder->inventory->scopes->len; i++)
        if (builder->states[i].cells)
            drop_omitted(builder->states[i].cells);

    g_autoptr(GPtrArray) cells = g_ptr_array_copy(builder->titles, NULL, NULL);
    g_autofree unsigned *lines = g_new0(unsigned, rows + 1);
    g_ptr_array_set_size(cells, (gint)((rows + 1) * width));
    for (guint r = 0; r < rows; r++) {
        const char **out = (const char **)cells->pdata + (gsize)(r + 1) * width;
        memcpy(out, blank, width * sizeof *out);
        fill_row(builder, &g_array_index(builder->rows, Row, r), out);
        lines[r] = g_array_index(builder->rows, Row, r).line;
    }

    inventory_replace_text(sheet, cells, width, lines[0] ? lines : NULL);
    for (guint i = 0; i < builder->inventory->notes->len; i++)
        sheet_note(sheet, "%s", (char *)builder->inventory->notes->pdata[i]);
}

bool inventory_fill(HostInventory *inventory, Sheet *sheet)
{
    guint64 max_cells = MIN(CELLS_BASE + CELLS_PER_BYTE * (guint64)inventory->text->size, G_MAXINT32);
    Owner *owner = inventory->owner;
    Builder builder = {
        .inventory = inventory,
        .owner = owner,
        .rows = owner_array(owner, Row),
        .fields = owner_pointers(owner),
        .families = owner_pointers(owner),
        .groups = owner_pointers(owner),
        .states = owner_alloc(owner, ScopeState, inventory->scopes->len + 1),
        .reached = owner_pointers(owner),
        .budget = max_cells,
        .titles = owner_pointers(owner),
        .paths = owner_take(owner, g_ptr_array_new_with_free_func(g_free)),
        .taken = owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)),
    };
    g_ptr_array_add(builder.fields, owner_alloc(owner, Field, 1));
    if (!make_rows(&builder) || !count_members(&builder))
        return false;

    guint max_width = (guint)(max_cells / (builder.rows->len + 1));
    add_own_columns(&builder);
    if (!builder.titles->len)
        return inventory_fault(inventory, "no nodes found; write a list of objects with a name each");
    if (builder.titles->len > max_width)
        return text_fault(inventory->text, SIM_ERROR_RANGE, inventory->error,
                          "the objects have too many different keys; write a list of objects with the same keys");

    find_overlaps(&builder);
    add_group_columns(&builder, MIN(max_width, builder.titles->len + MAX_GROUP_COLUMNS));
    add_field_columns(&builder, MIN(max_width, builder.titles->len + MAX_ADDED_COLUMNS));
    fill_sheet(&builder, sheet);
    if (builder.omitted)
        sheet_note(sheet,
                   "%u of the smallest groups and most deeply nested values have no column, because the table "
                   "would be too wide",
                   builder.omitted);

    g_ptr_array_add(builder.paths, NULL);
    inventory->origin->paths = g_strdupv((char **)builder.paths->pdata);
    return true;
}
