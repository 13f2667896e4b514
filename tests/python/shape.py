# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the shape in a results directory with that which NetworkX finds in its table `neighbor`.

usage: shape.py DIRECTORY TOLERANCE_OF_THE_PATH_LENGTH
"""
import collections
import sqlite3
import sys

import networkx

db = sqlite3.connect(sys.argv[1] + "/results.db")
(run,), = db.execute("SELECT DISTINCT run FROM neighbor")
down = {node for node, in db.execute("SELECT node FROM event WHERE run = ? AND kind = 'down'", [run])}
views = networkx.DiGraph()
views.add_nodes_from(node for node, in db.execute("SELECT node FROM node WHERE run = ?", [run]) if node not in down)
up = len(views)
views.add_edges_from(db.execute("SELECT node, neighbor FROM neighbor"))
assert len(views) == up, "a node that is down has a link"

metrics = dict(db.execute("SELECT name, value FROM metric WHERE run = ?", [run]))
lengths = [hops for _, row in networkx.all_pairs_shortest_path_length(views) for hops in row.values() if hops]
clustering, path_length = networkx.average_clustering(views.to_undirected()), sum(lengths) / len(lengths)
print(f"clustering {metrics['clustering']} and {clustering}; path length {metrics['path_length']} and {path_length}")
assert abs(metrics["clustering"] - clustering) < 1e-12
assert abs(metrics["path_length"] / path_length - 1) < float(sys.argv[2])

degrees = collections.Counter(degree for _, degree in views.in_degree)
bins = db.execute("SELECT low, high, count FROM histogram WHERE run = ? AND name = 'in_degree'", [run]).fetchall()
assert sum(count for _, _, count in bins) == up
assert all(count == sum(degrees[degree] for degree in range(low, high)) for low, high, count in bins)

random = networkx.gnm_random_graph(up, views.number_of_edges(), seed=1, directed=True)
print(f"equal; {clustering / (networkx.average_clustering(random.to_undirected()) or 1):.2f} times a random graph")
