/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words with which the answer (sentence.h) says that a variant is ahead or behind in one metric. */
#pragma once
#include "report/stored/samples.h"

/* For example: "delivers", "more" or "less", and " during the failure".  The texts are never freed. */
typedef struct {
    const char *verb;
    const char *ahead, *behind; /* ahead: better, or higher if the metric has no direction */
    const char *rest;           /* "", or begins with a blank */
    const char *noun;           /* follows "the" */
} AnswerTerms;

AnswerTerms answer_terms_of(const Samples *samples, const char *metric);

/* A study has one or two tables on speed.  These words are for the only one, or for two that agree. */
AnswerTerms answer_terms_of_speed(bool is_in_time);

/* For the deliveries in time, if the latency has other verdicts, or does not confirm the lead. */
AnswerTerms answer_terms_in_time(void);
