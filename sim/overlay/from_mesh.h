/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The note of each tree overlay that is computed from a mesh (Overlay.from_mesh). */
#pragma once

#define FROM_MESH_NOTE \
    "the tree uses only the links of `mesh`, which is random-regular by default; with mesh = complete, each node can " \
    "choose among all others"
