/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The network and the publications of a run, before anything is simulated. */
#pragma once
#include "scenario/scenario.h"

typedef struct Survey Survey;

typedef struct {
    SimTime at;
    NodeId source;
    uint64_t bytes;
    uint32_t workload;        /* index in scenario->workloads */
    uint32_t number;          /* within its workload */
    uint32_t group;           /* for survey_is_member() */
    uint32_t packets, needed; /* the packets that are sent, and those that restore it; both 1 without a code */
} SurveyedPublication;

/* Sets up the run with this seed.  Returns NULL and sets *error if that is not possible.  Free the survey before the
 * next run or survey begins, because they share their set-up. */
Survey *survey_new(const Scenario *scenario, uint64_t seed, GError **error);
void survey_free(Survey *survey);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Survey, survey_free)

uint32_t survey_nodes(const Survey *survey);
SimTime survey_end(const Survey *survey);

/* Returns the publications after the warm-up (SurveyedPublication), sorted by time.  They belong to the survey. */
const GArray *survey_publications(const Survey *survey);

bool survey_is_member(const Survey *survey, uint32_t group, NodeId node);
double survey_upload(const Survey *survey, NodeId node);              /* B/s; INFINITY: unlimited */
SimTime survey_latency(const Survey *survey, NodeId from, NodeId to); /* of two different nodes, without jitter */
double survey_download(const Survey *survey, NodeId node);            /* B/s; INFINITY: unlimited */

/* The site of a node, and the bandwidths of its shared links in B/s.  Without sites, all nodes are in one unlimited
 * site. */
typedef struct {
    uint32_t index;
    double upload, download;
} SurveyedSite;

SurveyedSite survey_site(const Survey *survey, NodeId node);
uint32_t survey_site_count(const Survey *survey);

/* True if some link or processor has a limited capacity. */
bool survey_is_limited(const Survey *survey);

/* True if publications that span this time, in ns, are too short for the load accounting. */
bool survey_is_short_for_load(double span);
