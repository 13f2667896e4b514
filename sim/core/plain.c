/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/plain.h"

bool plain_path;
