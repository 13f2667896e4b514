/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The view that a section of a communication model has of its scenario (model/model.h). */
#pragma once
#include "scenario/scenario.h"

struct ModelCheck {
    const Scenario *scenario;
    const Keys *keys; /* of the section; NULL if nothing is reported */
};
