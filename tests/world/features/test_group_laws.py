# SPDX-License-Identifier: GPL-3.0-or-later
"""Laws of multicast to a group, for many pairs of overlay and protocol.  SEED in the environment draws other groups.

The test draws the members itself and lists them in the scenario, so that it knows them.  It compares the results and
the screen with the trace.  Dynamic overlays run in a third of the cells with failures."""
import collections
import csv
import math
import os
import random
import re
import sqlite3
import subprocess

from lab import BANYAN, SLOW, check, end
from screen_reader import variants, words

N, PUBLICATIONS = 100, 4
rng = random.Random(int(os.environ.get('SEED', 1)))
TREE, MESH = 'kind=kary-tree arity=3', 'kind=random-regular degree={d}'
# name: overlay, protocol, and letters: s = reaches all without failures, t = follows a tree, d = dynamic overlay
PAIRS = {
    'tree': (TREE, 'kind=tree', 'st'),
    'repair': (TREE, 'kind=tree repair=grandparent recover=yes', 'st'),
    'hmtp': (TREE, 'kind=tree repair=root join=latency recover=yes', 't'),
    'multi': ('kind=multi-tree trees=2 arity=2', 'kind=tree', 'st'),
    'spanning': (MESH, 'kind=tree', 'st'),
    'bullet': (TREE, 'kind=tree-mesh', 'st'),
    'rpf': (MESH, 'kind=reverse-path', 'st'),
    'flood': (MESH, 'kind=flood', 's'),
    'gossip': (MESH, 'kind=gossip', ''),
    'rumour': ('kind=complete', 'kind=rumour', ''),
    'pull': (MESH, 'kind=mesh-pull', 's'),
    'plumtree': (MESH, 'kind=plumtree', 'st'),
    'gossipsub': (MESH, 'kind=gossipsub', 's'),
    'unicast': ('kind=complete', 'kind=unicast', 's'),
    'turbine': ('kind=complete', 'kind=turbine', 'st'),
    'rotor': ('kind=complete', 'kind=rotor', 's'),
    'raptorcast': ('kind=complete', 'kind=raptorcast', 's'),
    'memberlist': ('kind=complete', 'kind=memberlist', 'd'),
    'hpv-plumtree': ('kind=hyparview', 'kind=plumtree', 'std'),
    'hpv-gossipsub': ('kind=hyparview', 'kind=gossipsub', 'sd'),
    'cyclon-gossip': ('kind=cyclon', 'kind=gossip', 'd'),
    'scamp-flood': ('kind=scamp', 'kind=flood', 'sd'),
    'narada': ('kind=narada', 'kind=reverse-path', 'td'),
    'nice': ('kind=nice', 'kind=nice', 'td'),
    'scribe': ('kind=pastry', 'kind=scribe', 'std'),
    'splitstream': ('kind=pastry', 'kind=splitstream', 'std'),
    'lookup': ('kind=chord', 'kind=lookup', 'sd'),
    'buckets': ('kind=kademlia', 'kind=bucket-broadcast', 'std'),
}
FAILURES = {
    'none': '',
    'crash': '[failure f]\nkind = crash\nfraction = 20 %\nat = 1.2 s\n',
    'churn': '[failure f]\nkind = churn\nsession = exponential(20 s)\ndowntime = exponential(4 s)\n',
}
checked, examples = collections.Counter(), collections.defaultdict(list)


def law(name, holds, cell, detail=''):
    checked[name] += 1
    if not holds:
        examples[name].append(f'{cell} {detail}')


def banyan(*arguments):
    done = subprocess.run([BANYAN, *arguments], capture_output=True, text=True, timeout=600,
                          env={**os.environ, 'COLUMNS': '200'})
    return done.returncode, (done.stdout + done.stderr).replace('\u00a0', ' ')


def listed(nodes):
    return ', '.join(f'{v}..{v}' for v in sorted(nodes))


def variant(name, degree=4):
    overlay, protocol, _ = PAIRS[name]
    keys = [('overlay', k) for k in overlay.format(d=degree).split()] + [('protocol', k) for k in protocol.split()]
    return f'[variant {name}]\n' + ''.join(f'{s}.{k.replace("=", " = ")}\n' for s, k in keys)


def group(name, members, mode, source):
    return (f'[group {name}]\nmembers = {members}\noverlay = {mode}\n[workload to-{name}]\nkind = publish\n'
            f'group = {name}\nsource = {source}\npublications = {PUBLICATIONS}\nstart = 0.5 s\n')


def study(body, runs=1, nodes=N, latency='uniform(10 ms, 60 ms)', record='trace = t.tsv'):
    with open('s.ini', 'w') as file:
        file.write(f'[scenario]\nreplications = {runs}\nseed = {rng.randrange(10**6)}\n'
                   f'[network]\nlatency = {latency}\n[overlay]\nnodes = {nodes}\n[record]\n{record}\n{body}')
    status, screen = banyan('run', 's.ini', '-j', '1', '--fresh', '-o', 'out')
    return screen, [] if status else list(csv.DictReader(open('out/runs.csv')))


def query(sql):
    db = sqlite3.connect('out/results.db')
    rows = db.execute(sql).fetchall()
    db.close()
    return rows


def messages(name):
    """(receiver, sender, publication if it is a payload) of each message that arrived"""
    for line in open(f'out/t-{name}-0-0.tsv'):
        field = line.split('\t')
        if field[1] == 'message':
            yield int(field[2]), int(field[3]), int(field[5]) if int(field[7]) >= 1000 and len(field[5]) < 9 else None


def said_of(screen, name):
    """the set-up, and the line of one variant; if that is silent on relays, also the line to which it refers"""
    head = re.split(r'\nVariants|\n\n', screen)[0]
    line = variants(screen).get(name, '')
    model = re.search(r'like "([^"]+)"', line)
    if model and 'relay' not in line:
        return said_of(screen, model[1])
    return words(head + ' ' + line)


def judge(screen, row, cell, members, source, mode, failure):
    name, letters = cell[0], PAIRS[cell[0]][2]
    trace = list(messages(row['variant']))
    inside = members | {source}
    remarks = ' '.join(text for text, in query(
        f"SELECT text FROM remark WHERE run IN (SELECT id FROM run WHERE variant = '{row['variant']}')"))
    ratio = float(row.get('delivery_ratio') or 1)
    if failure == 'none' and 's' in letters:
        law('1 all members are reached, or a note says why not',
            ratio == 1 or (mode == 'all' and 'overlay = members' in remarks), cell, ratio)
    if mode == 'members':
        touched = {v for to, sender, _ in trace for v in (to, sender)} - inside
        law('2 overlay = members: no message touches another node', not touched, cell, f'{len(touched)} nodes')
    copies = [m for m in trace if m[2] is not None]
    foreign = sum(to not in inside for to, _, _ in copies)
    if mode == 'all' and failure == 'none' and 't' in letters:
        senders = {(sender, p) for _, sender, p in copies}
        dead_ends = sum(to not in inside and (to, p) not in senders for to, _, p in copies)
        law('3 a tree skips branches without members, or its line says so',
            not dead_ends or 'all nodes relay' in said_of(screen, name), cell, f'{dead_ends} copies')
    if failure == 'none':
        said = said_of(screen, name)
        none = re.search('only members relay|members-only overlay|no relays', said)
        law('4 the screen says who relays, and it is true',
            not foreign if none else re.search('all nodes relay|only nodes on the paths', said), cell, said[-60:])
    if failure == 'none' and foreign and name != 'memberlist':  # its packets carry several things
        share = float(row.get('non_member_share') or 'nan')
        law('5 non_member_share is true',
            abs(share - foreign / len(copies)) < 0.01, cell, (share, foreign / len(copies)))
    if failure == 'none' and name != 'memberlist':
        reached = len({(to, p) for to, _, p in copies if to in members - {source}})
        passing = name in ('scribe', 'splitstream', 'lookup', 'turbine', 'rotor', 'raptorcast')
        lost = int(row['in_flight'])
        cost = float(row.get('messages_per_delivery') or 0) * int(row['deliveries'])
        law('6 deliveries and cost equal those of the trace',
            (passing or reached == int(row['deliveries'])) and
            (not reached or -0.01 < cost - len(copies) < lost + 0.01), cell,
            (reached, row['deliveries'], cost, len(copies)))


def grid():
    turn = rng.randrange(3)
    for count in (2, 10, 50) if SLOW else (10,):
        for mode in ('all', 'members') if SLOW else ('members',):
            for where in ('inside', 'outside') if SLOW else ('outside',):
                turn += 1
                for f, (failure, section) in enumerate(FAILURES.items()):
                    members = set(rng.sample(range(1, N), count))
                    source = rng.choice(sorted(members)) if where == 'inside' else 0
                    degree = min(4, count - 1) if mode == 'members' else 4
                    names = [n for n in PAIRS if 'd' not in PAIRS[n][2] or not f or (turn + f) % 3 == 0]
                    if mode == 'members' and count < 3:
                        names.remove('multi')  # refused, with the right reason
                    body = group('g', listed(members), mode, source) + section
                    screen, rows = study(body + ''.join(variant(n, degree) for n in names))
                    key = (count, mode, where, failure)
                    if not rows:
                        law('0 the study runs', False, key, screen[:300])
                    for row in rows:
                        judge(screen, row, (row['variant'], *key), members, source, mode, failure)
                    if failure == 'crash' and rows:
                        hit = collections.defaultdict(set)
                        for run, node in query("SELECT run, node FROM event WHERE kind = 'down'"):
                            hit[run] |= {node} & members
                        law('7 the same members crash in all rows', len({frozenset(s) for s in hit.values()}) == 1, key)


def overlapping():
    a = set(rng.sample(range(1, N), 30))
    b = set(rng.sample(sorted(a), 15) + rng.sample(sorted(set(range(1, N)) - a), 15))
    names = [n for n in PAIRS if 's' in PAIRS[n][2]]
    screen, rows = study(group('a', listed(a), 'all', min(a)) + group('b', listed(b), 'all', 0) +
                         ''.join(variant(n) for n in names), record='')
    for row in rows:
        remarks = query(f"SELECT text FROM remark WHERE run IN (SELECT id FROM run WHERE variant = '{row['variant']}')")
        exact = [int(row[f'deliveries[group.{g}]']) for g in 'ab'] == [29 * PUBLICATIONS, 30 * PUBLICATIONS]
        law('1 all members are reached, or a note says why not', exact or 'only members relay' in str(remarks),
            (row['variant'], 'two groups'))


def oracles():
    arity, count = rng.choice((2, 3, 4)), rng.choice((5, 10, 25))
    tree = f'[variant tree]\noverlay.kind = kary-tree\noverlay.arity = {arity}\nprotocol.kind = tree\n'
    members = set(rng.sample(range(1, N), count))

    def path(v):
        return [v] + path((v - 1) // arity) if v else []

    depth = sum(len(path(v)) for v in members) / count
    links = {'all': N - 1, 'members': count, 'pruned': len({u for v in members for u in path(v)})}
    for mode in links:
        _, rows = study(group('g', listed(members), mode, 0) + tree, latency='10 ms', record='')
        row = collections.defaultdict(lambda: 'nan', {k: v for k, v in rows[0].items() if v} if rows else {})
        hops = sum(len(path(i + 1)) for i in range(count)) / count if mode == 'members' else depth
        law('8 closed forms: copies, stretch, stress', float(row['payload_messages']) == links[mode] * PUBLICATIONS and
            abs(float(row['stretch_mean']) - hops) < 1e-6, ('k-ary', mode))

    size = collections.Counter(u for v in range(N) for u in path(v))
    mean = sum(1 - math.comb(N - s, count) / math.comb(N, count) for s in size.values())
    _, rows = study(group('g', count, 'pruned', 0) + tree, runs=100, record='series = no')
    seen = [int(row['payload_messages']) / PUBLICATIONS for row in rows] or [0]
    error = math.sqrt(sum((x - mean) ** 2 for x in seen)) / len(seen)
    law('8 closed forms: copies, stretch, stress', rows and abs(sum(seen) / len(seen) - mean) < 4 * error,
        ('k-ary', 'mean of pruned'), (sum(seen) / len(seen), mean))

    _, rows = study(group('g', listed(members), 'all', 0) + variant('unicast'),
                    latency='transit-stub(domains = 4, stubs = 3)', record='stress = yes')
    law('8 closed forms: copies, stretch, stress', float(rows[0]['stress_max']) == count, ('unicast', 'stress'),
        rows[0]['stress_max'])


def explanations():
    members = set(rng.sample(range(1, N), 15))
    study(group('g', listed(members), 'all', min(members)) + variant('gossipsub') + variant('flood'), record='')
    _, screen = banyan('why', 's.ini', '-j', '1')
    law('9 why names the cause', 'overlay = members' in screen and re.search('no working path', screen),
        ('gossipsub', 'why'), screen)
    for mode in ('all', 'members'):
        crash = '[failure f]\nkind = crash\nnodes = 1, %d\nat = 0 s\n' % min(members - {1})
        _, rows = study(group('g', listed(members), mode, 0) + crash + variant('tree'), record='')
        _, screen = banyan('why', 's.ini', '-j', '1', '--variant', rows[0]['variant'])
        up = len(members - {1, min(members - {1})}) * PUBLICATIONS
        missed = round(up * (1 - float(rows[0]['delivery_ratio'])))
        law('9 why names the cause', missed < up and (not missed or f'{missed} of {up}' in screen),
            ('tree', mode, 'why'), screen)
    study(group('g', '3..3, 4..4, 7..7, 9..9', 'all', 0) + '[failure f]\nkind = crash\nnodes = 1\nat = 0 s\n' +
          variant('tree'), nodes=13, record='')
    banyan('plot', 'out')
    picture = open('out/plots/overlay.svg').read() if os.path.exists('out/plots/overlay.svg') else ''
    law('10 the map tells members that were missed from other nodes',
        'not reached' in picture and 'not a member' in picture, ('tree', 'map'))


grid()
explanations()
if SLOW:
    overlapping()
    oracles()
for name in sorted(checked, key=lambda n: int(n.split()[0])):
    check(not examples[name], f'{name} ({checked[name]} cells)', '\n'.join(examples[name]))
end()
