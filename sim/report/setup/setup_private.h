/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the description of a set-up.  It consists of phrases, separated by semicolons. */
#pragma once
#include <math.h>

#include "core/owner.h"
#include "report/stored/settings.h"
#include "report/format/range.h"
#include "report/setup/setup.h"
#include "report/format/value.h"
#include "report/stored/ignored_keys.h"
#include "report/stored/sweep.h"
#include "scenario/differences.h"
#include "scenario/effect/phrases.h"

enum { MAX_LIST_LENGTH = 24 }; /* a longer list of nodes is not quoted */
enum { MAX_SECTIONS = 6 };     /* further sections of a kind are only counted */

typedef struct {
    const Samples *samples;
    GArray *rows;     /* the RowId that are described, by sweep point */
    guint variants;   /* the number of rows of each sweep point */
    guint transports; /* see description_find_transports() */
    bool sweeps_transport;
    bool names_datagrams; /* all rows have them, and a reader may expect something else */
    GPtrArray *sections;  /* the Section * that any of the rows has */
    GString *text;
    GHashTable *told; /* the set of the keys that the text has covered; see phrase_other_keys() */
    bool is_singular; /* the latest nodes in the text are a single one */
    bool is_brief;    /* for the terminal; see brief.c */
    bool is_terse;    /* even briefer, for a caption */
    Owner *owner;     /* of its arrays and sets, and of the lines, entries and sentences that are made from it */
} Description;

/* The values of a key in the rows that have its section. */
typedef struct {
    const char *text; /* as written; NULL if no row sets it, or only to "off" */
    bool varies;
    const char *base; /* if it varies: the one value of the rows whose variants and cases do not set it, or NULL */
    Range percent;    /* of the values that are numbers */
} KeyValues;

/* ---- setup_words.c; free the texts ---- */

/* Returns the description of a key of a section of `settings`; NULL if it is unknown.  The keys of a plug-in count only
 * with `of_plugins`, because it need not be loaded when the results are read. */
const Param *setting_param(const Ini *settings, const Section *section, const char *key, bool of_plugins);

/* A help text says what a key does, and then has a clause "VALUE: …" for each special value.  These two return the
 * parts, or NULL if the help lacks them. */
char *key_meaning(const Param *param);
char *value_meaning(const Param *param, const char *value);

/* Writes "uniform(1ms, 9ms)" as "1-9 ms".  Returns NULL if `written` is NULL. */
char *value_words(const char *written);

/* Returns, for example, "bytes added to each message: 40 B".  `value` is printed as it is. */
char *setting_words(const Ini *settings, const Section *section, const char *key, const char *value);

/* ---- setup_phrase.c ---- */

/* For `variants` and `points`, see setup_caption(). */
Description description_new(const Samples *samples, const GArray *variants, const GArray *points);

/* Describes only the variant of row number `place`, at the same sweep points. */
Description description_of_variant(const Description *setup, guint place);

/* The same for several (guint). */
Description description_of_variants(const Description *setup, const GArray *places);

/* Returns for each case its rows, as a GArray of RowId that may be empty.  `cases` may be NULL. */
GPtrArray *description_rows_by_case(const Description *setup, const SweepKey *cases);
Description description_of_case(const Description *setup, GArray *rows);

void description_clear(Description *setup);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Description, description_clear)

/* Returns a table that frees its keys, which are texts.  It belongs to `setup`. */
GHashTable *description_table_new(const Description *setup);

static inline const RowId *description_row(const Description *setup, guint i)
{
    return &g_array_index(setup->rows, RowId, i);
}

/* True if no run has a result, so that only the settings are known. */
static inline bool description_is_planned(const Description *setup)
{
    return setup->samples->metrics->len == 0;
}

const Ini *description_settings(const Description *setup, guint i);
KeyValues description_values(const Description *setup, const char *section, const char *key);

/* Returns, for example, "2, 4 or 8" or "1-9 s"; NULL unless the key is swept over numbers.  Free the text. */
char *description_swept_values(const Description *setup, const char *section, const char *key);

/* The same for any key that each row sets to a number, also through its variant. */
char *description_numbers(const Description *setup, const char *section, const char *key);

/* The value that all rows with the section give to a key; NULL if it varies or is not set. */
const char *description_shared(const Description *setup, const char *section, const char *key);

/* The same, but the default if no row sets the key.  `param` may be NULL. */
const char *description_effective(const Description *setup, const char *section, const Param *param);

/* True if some row has a key from this layer. */
bool description_is_set_in(const Description *setup, const char *section, const char *key, Layer layer);

/* True if a key is written, but has no effect in any of the variants. */
bool description_ignores(const Description *setup, const char *section, const char *key);

/* The range of the means of a metric in the rows. */
Range description_means(const Description *setup, const char *metric);

/* The same for the number of publications that were due, made or not. */
Range description_publications(const Description *setup);

/* Takes `text`, and adds it unless the array has an equal one. */
void texts_add_once(GPtrArray *texts, char *text);

/* Returns a printable copy in which no line breaks within "3 s" or "key = value".  Free it. */
char *phrase_unbroken(const char *text);

/* Each of these appends `words` and a value, or nothing if there is no value.  A phrase begins with "; ". */
void phrase_value(Description *setup, const char *words, const char *value);
void phrase_distribution(Description *setup, const char *words, const char *written);         /* see value_words() */
void phrase_key(Description *setup, const char *words, const char *section, const char *key); /* may say "varies" */
void phrase_range(Description *setup, const char *words, Range range, const char *unit);      /* "2-16 s" */
void phrase_count(Description *setup, const char *words, Range range, const char *noun);      /* "1 node", "2 nodes" */

/* phrase_range() rounds, so it is only for measured values.  These are for settings, and for times of publications. */
void phrase_exact(Description *setup, const char *words, Range range, const char *unit);
void phrase_instant(Description *setup, const char *words, Range seconds);

/* Like phrase_key(), but leaves a value that differs between variants to their lines. */
void phrase_amount(Description *setup, const char *words, const char *section, const char *key);

/* Like phrase_known(), but only for a value that all rows have. */
void phrase_shared(Description *setup, const char *words, const char *section, const char *key);

/* The next phrase begins a new line. */
void phrase_new_line(Description *setup);

/* Ends a section whose name is in the text, from the offset `start` to `without_keys`, with the keys that the text has
 * not covered.  Removes the name if there are none. */
void phrase_section_end(Description *setup, const Section *section, gsize start, gsize without_keys);

NodesKind written_nodes_kind(const char *text);

/* Appends `words` and "node 3" or "nodes 1, 5..7".  Returns false for a selector or a long list. */
bool phrase_node_list(Description *setup, const char *words, const char *nodes);

/* The same for any set of nodes; NULL stands for one that varies. */
void phrase_nodes(Description *setup, const char *words, const char *nodes);

/* Like phrase_key(), but without "varies".  Returns true if it has appended a value. */
bool phrase_known(Description *setup, const char *words, const char *section, const char *key);

/* Records that the text covers these keys, separated by blanks.  phrase_known() and phrase_key() do so themselves. */
void description_tell(Description *setup, const char *section, const char *keys);
bool description_has_told(const Description *setup, const char *section, const char *key);

/* Appends a phrase for each other written key of a section, unless it has its default or no effect. */
void phrase_other_keys(Description *setup, const Section *section);

/* Describes the first few sections of a kind, such as "failure", and returns the number of all. */
guint phrase_sections(Description *setup, const char *kind, const char *plural,
                      void (*describe)(Description *, const Section *));

/* ---- setup_failures.c, setup_model.c, setup_network.c, setup_sweep.c ---- */

void setup_add_failures(Description *setup);

/* Says what a section does and when, without its other keys; NULL unless it is a failure of these rows.  Free it. */
char *failure_sentence(const Description *setup, const Section *section);

/* Describes the failures in which the variants differ.  Returns an array of char * for each variant; free the result. */
GPtrArray *failures_of_variants(const Description *setup);

void setup_add_sweep(Description *setup);
void setup_add_payload(Description *setup); /* continues "60 publications": " of 1 kB to 10 members" */
void setup_add_pace(Description *setup);    /* and the other keys of the workloads and groups */

/* Describes the workloads from their keys alone. */
void setup_add_planned_workloads(Description *setup);

/* Also describes sites, node sets and links.  `stored` has the phrases of the network that all variants share. */
void setup_add_network(Description *setup, const char *stored);

/* Returns the name of the only source of the only workload; else NULL. */
const char *setup_only_source(const Description *setup);

/* Records the keys that the stored phrases of the variants cover. */
void setup_tell_stored_phrases(Description *setup);

/* True if the pace is a constant time between publications. */
bool setup_has_constant_interval(const Description *setup);

/* ---- setup_cases.c ---- */

/* True if some case sets a key of a failure. */
bool cases_change_failures(const Samples *samples);

/* Appends the keys that the case of these rows sets, apart from those of failures. */
void setup_add_case_keys(Description *own);

/* ---- variants.c ---- */

/* The field of the set-up that has a phrase if all variants share it. */
typedef enum { TOPIC_NETWORK, TOPIC_OVERLAY, TOPIC_PROTOCOL, TOPIC_COUNT } SetupTopic;

typedef struct {
    char *shared[TOPIC_COUNT]; /* phrases for the set-up; may be "" */
    GPtrArray *own;            /* the line (char *) of each variant; empty if there is only one */
} VariantLines;

/* `setup` must describe all variants, and owns the lines. */
VariantLines variant_lines_new(const Description *setup);

/* True if a phrase is from KEY_CONTRASTS, and describes a key that the variant has written. */
bool contrast_is_written(const Ini *settings, const Phrase *phrase);

/* ---- unchanged.c ---- */

/* Replaces each empty line (char *) of a variant by its values of the keys in settings_differing(). */
void unchanged_lines_fill(const Description *setup, const GArray *differing, GPtrArray *lines);

/* ---- brief.c ---- */

/* The text of a stored phrase in this description; "" if it is left out. */
const char *description_phrase(const Description *setup, guint variant, const Phrase *phrase);

/* Describes a key without a phrase.  Its value is given as it is `written`, and in `words`.  Free the text. */
char *description_setting(const Description *setup, const Ini *settings, const Section *section, const char *key,
                          const char *written, const char *words);

/* ---- rules.c ---- */

/* Sets Description.transports to the set of those that the rows have used, and the two members after it. */
void description_find_transports(Description *setup);
bool transports_are_connections(const Description *setup);

/* Names the transport of the variant of row number `place` in its line; NULL if there is nothing to say.  Free it. */
char *transport_text(const Description *setup, guint place);

/* ---- unfair.c ---- */

void explain_unfair_settings(const Description *setup, GPtrArray *footnotes);

/* ---- excerpt.c ---- */

/* Returns a value in a form that differs from `others` (const char *; an element may be NULL).  A long one is cut
 * around its first difference from the most similar of them: "…, 118, 120".  Free the text. */
char *value_excerpt(const char *value, const GPtrArray *others);

/* ---- failure_sets.c: each appends nothing, and returns false, unless it applies ---- */

typedef enum { DOMAINS_ONE, DOMAINS_MANY, DOMAINS_COUNTED } DomainPhrase; /* "rack", "racks" and "2 racks" */
bool phrase_domains(Description *setup, const Section *section, DomainPhrase form);

/* "5 equal blocks", if the key `nodes` limits the candidates; phrase_domains() then omits this number. */
bool phrase_blocks(Description *setup, const Section *section);

/* "site 2", for the name 2 or the selector place(2); both may be NULL. */
bool phrase_site(Description *setup, const char *name);
bool phrase_site_of_selector(Description *setup, const char *selector);

/* The words for the selectors nodes(NAME) and members(GROUP); `selector` may be NULL. */
bool phrase_named_set(Description *setup, const char *selector);

/* "between site 0 and site 1" */
bool phrase_set_links(Description *setup, const Section *section);
