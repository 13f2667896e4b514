/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Parameters are the keys that a user can set in a scenario.  Each protocol, overlay, network, …
 * declares its parameters in one table.  Parsing, checking, the commands `list` and `explain`, the
 * man page and the reference documentation all use this table.
 */
#pragma once
#include <stddef.h>

#include "core/distribution.h"
#include "core/keys.h"
#include "core/loss.h"
#include "core/nodes.h"
#include "core/units.h"

/* The type of a key, and the C type in which its value is stored.  An optional key can have no value, for example if it
 * is set to "off". */
typedef enum {
    PARAM_END_TYPE,
    PARAM_COUNT,            /* a whole number, stored as uint32_t; PARAM_NO_COUNT if the key has no value */
    PARAM_WHOLE,            /* a whole number, stored as uint64_t; UINT64_MAX if the key has no value */
    PARAM_NUMBER,           /* a decimal number, stored as double; NaN if the key has no value */
    PARAM_SHARE,            /* a share such as "20 %" or 0.2, stored as double (0..1); NaN if the key has no value */
    PARAM_RATE,             /* a rate such as "5 /s", stored as double (per second); NaN if the key has no value */
    PARAM_BOOL,             /* yes or no, stored as bool */
    PARAM_DURATION,         /* a duration, stored as SimTime (ns); -1 if the key has no value */
    PARAM_SIZE,             /* a size, stored as uint64_t (bytes); UINT64_MAX if the key has no value */
    PARAM_TEXT,             /* a text, stored as char *; NULL if the key has no value */
    PARAM_FILE,             /* a readable file, stored as char * (absolute path); NULL if the key has no value */
    PARAM_CHOICE,           /* one of the words in `choices`, stored as int: the position of the word in the list */
    PARAM_NODES,            /* a set of nodes, stored as Nodes; NODES_ABSENT if the key has no value */
    PARAM_MEMBERS,          /* the members of a group, stored as Nodes; users write a share, a count or a range */
    PARAM_LOSS,             /* a probability of loss or a model of burst loss (loss.h), stored as Loss */
    PARAM_AMOUNT,           /* a whole number, or a percentage that may exceed 100 %, stored as Amount */
    PARAM_DURATION_LAW,     /* a distribution in ns, stored as Distribution; LAW_ABSENT if the key has no value */
    PARAM_SIZE_LAW,         /* a distribution in bytes, stored as Distribution; LAW_ABSENT if the key has no value */
    PARAM_BANDWIDTH_LAW,    /* a distribution in bit/s, stored as Distribution; LAW_ABSENT if the key has no value */
} ParamType;

#define PARAM_NO_COUNT UINT32_MAX

typedef struct {
    double value;           /* 0.25 for "25 %"; NaN if the key has no value */
    bool is_share;
} Amount;

typedef struct {
    const char *name;       /* the key as users write it, for example "first-replication" */
    ParamType type;
    size_t offset;          /* position of the field in the configuration: offsetof(Config, field) */
    const char *fallback;   /* the default as text, for example "5 s"; NULL: the key is required; "", "off" or
                             * "unlimited": by default the key has no value */
    double min, max;        /* allowed range; durations in ns, sizes in bytes; both 0: no limits */
    const char *help;       /* one line: what the key does */
    const char *choices;    /* the allowed values of a PARAM_CHOICE, such as "push|pull".  A value can name another key,
                             * as in "after(wait)".  Then after(5 s) sets the key `wait` to 5 s.
                             * For a PARAM_COUNT, "|word" allows this word, which is stored as PARAM_NO_COUNT.  With
                             * "|word|other", the second word is stored as PARAM_NO_COUNT - 1. */
} Param;

#define PARAM_END { .type = PARAM_END_TYPE }

/* The offset of a field in Config, the struct that stores the values of the keys. */
#define FIELD(field) offsetof(Config, field)

/* Parses `text` and stores the value in its field of `config`.  Does not free the previous value.  On failure, returns
 * false and sets *error. */
bool param_read(const Param *param, const char *text, const char *directory, void *config, GError **error);

/* Fills `config` from the keys of a section and from the defaults.  Reports every error.
 * After an error in a value, its field gets the default, or zeroes if there is none. */
void params_fill(const Param *params, const Keys *keys, void *config);

/* Fills `config` from a value with arguments, such as matrix(FILE, ms, missing = drop).  `inner` is the text between
 * the parentheses.  Arguments without a name are in the order of `params`.  Errors are reported at `key`. */
void params_fill_call(const Param *params, const char *inner, const Keys *keys, const char *key, void *config);

/* Frees the memory that the fields of `config` own. */
void params_clear(const Param *params, void *config);

/* The parameter with this name, or NULL. */
const Param *params_find(const Param *params, const char *name);

/* Describes the type for users, for example as "duration" or "push or pull".  Free the text. */
char *param_type_text(const Param *param);

/* Describes the allowed range for users, for example as "1 % to 100 %".  Free the text.  NULL if there is no limit. */
char *param_range_text(const Param *param);
