/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the readers of Ansible's inventories share: ansible_ini.c, and ansible_document.c for YAML and JSON. */
#pragma once
#include "dataset/inventory/inventory_private.h"

#define BLANKS " \t\r"

typedef struct {
    HostInventory *inventory;
    GHashTable *groups; /* maps a name to its Scope */
    Scope *all;
    bool keeps_ports;                /* a port is a part of the name */
    double range_hosts, range_bytes; /* what the ranges have stood for so far */
} Ansible;

Ansible ansible_new(HostInventory *inventory);

/* Returns the group with this name, which it adds if it is new. */
Scope *ansible_group(Ansible *ansible, const char *name);

/* Lists a host, or the hosts of a range.  `name` can end with a port.  `vars` may be NULL. */
bool ansible_add_hosts(Ansible *ansible, Scope *group, const char *name, JsonNode *vars, unsigned line);

/* Free the result. */
char *ansible_host_without_port(const char *name);

/* Decides whose variables win.  Call it when all hosts are listed. */
bool ansible_rank_groups(Ansible *ansible);

/* Keeps the hosts of the groups that `rows` chooses.  Returns the first word that is no group, or NULL.  Free it. */
char *ansible_select_groups(Ansible *ansible);

/* Notes the directories beside the file from which Ansible would take further variables. */
void ansible_note_directories(HostInventory *inventory);

/* `place` is where all hosts are. */
bool ansible_finish(HostInventory *inventory, const char *place);

/* ---- ansible_values.c ---- */

/* Splits a line as Python's shlex does: at blanks, and up to a # outside of quotes.  Returns NULL if a quote is not
 * closed.  Free the words. */
char **ansible_split_line(const char *line);

/* Returns the value of a variable in the INI form: a literal of Python, or else the text itself.  Numbers keep their
 * spelling. */
JsonNode *ansible_parse_value(const char *text);
