#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays the rows with Qpid Proton clients and a real broker.

usage: real.py PORT CONTROL EXPECTED FILE...

Rows run at the same time, each with its own queue.  Rows that restart the broker run alone, first.

A row takes silence as "no more messages", so a pause of the machine can change its lines.  If at most REPEATED_MOST
rows differ from EXPECTED, they are played once more, alone.  Their first lines go to standard error.
"""
import os
import socket
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from proton import Delivery, Message, Terminus, Timeout
from proton.handlers import MessagingHandler
from proton.reactor import AtMostOnce, LinkOption
from proton.utils import BlockingConnection

SETTLE = 0.1                    # seconds until the broker has handled a frame
REPEATED_MOST = 3
OUTCOMES = {'accepts': Delivery.ACCEPTED, 'rejects': Delivery.REJECTED, 'releases': Delivery.RELEASED}
port, control = sys.argv[1:3]


class DurableQueue(LinkOption):
    def apply(self, link):
        (link.target if link.is_sender else link.source).durability = Terminus.DELIVERIES


def options(settled):
    return [DurableQueue(), AtMostOnce()] if settled else [DurableQueue()]


class Inbox(MessagingHandler):
    def __init__(self):
        super().__init__(prefetch=0, auto_accept=False)
        self.new, self.open = [], []

    def on_message(self, event):
        message = event.message
        self.new.append(message.body + ('' if message.first_acquirer else '*'))
        if not event.delivery.settled:
            self.open.append((message.body, event.delivery))


class Client:
    """One connection with at most one receiver."""

    def __init__(self, queue):
        self.queue = '/queue/' + queue
        self.connection = BlockingConnection('127.0.0.1:' + port, timeout=60, allowed_mechs='ANONYMOUS')
        self.senders, self.inbox, self.receiver = {}, Inbox(), None

    def exchange(self, seconds=0.002):
        """Sends and receives frames during this time."""
        try:
            self.connection.wait(lambda: False, timeout=seconds)
        except Timeout:
            pass

    def send(self, text, settled, persistent):
        if settled not in self.senders:
            self.senders[settled] = self.connection.create_sender(self.queue, name='s%d' % settled,
                                                                  options=options(settled))
        delivery = self.senders[settled].send(Message(body=text, durable=persistent))
        return 'sent' if settled else str(delivery.remote_state).lower()

    def receive(self):
        """Receives until no message has arrived for some time."""
        seen = -1
        while len(self.inbox.new) != seen:
            seen = len(self.inbox.new)
            self.exchange(10 * SETTLE)

    def crash(self):
        descriptor = os.dup(self.connection.conn.transport._selectable.fileno())
        socket.socket(fileno=descriptor).shutdown(socket.SHUT_RDWR)

    def obey(self, verb, words):
        if verb in ('puts', 'fires'):
            return self.send(words[0], verb == 'fires', 'persistent' in words)
        if verb == 'opens':
            self.receiver = self.connection.create_receiver(self.queue, credit=0, handler=self.inbox, name='r',
                                                            options=options(words[0] == 'settled'))
        elif verb == 'credit':
            self.receiver.link.flow(int(words[0]))
            self.receive()
        elif verb == 'takes':
            self.receive()
            result, self.inbox.new = ' '.join(self.inbox.new), []
            return result
        elif verb in OUTCOMES:
            return self.decide(words[0], OUTCOMES[verb])
        return ''

    def decide(self, text, outcome):
        self.receive()
        found = [d for d in self.inbox.open if text in ('oldest', d[0])]
        if not found:
            return 'none'
        self.inbox.open.remove(found[0])
        found[0][1].update(outcome)
        found[0][1].settle()
        return found[0][0]


def play(row, attempt=1):
    name, lines = row
    clients, said = {}, [name]
    for line in lines:
        who, verb, *words = line.split()
        if who == 'broker':
            for verb in ('stop' if verb == 'stops' else 'kill', 'start'):
                subprocess.run([control, verb], check=True)
            clients = {}
            continue
        if who not in clients:
            clients[who] = Client('%d' % abs(hash((name, attempt))))
        client = clients[who]
        result = ''
        client.exchange(SETTLE)
        if verb == 'closes':
            client.connection.close()
        elif verb == 'crashes':
            client.crash()
        else:
            result = client.obey(verb, words)
        if verb in ('closes', 'crashes'):
            del clients[who]
            time.sleep(SETTLE)
        else:
            client.exchange(SETTLE)
        said.append(('%s %s' % (line, result)).rstrip())
    for client in clients.values():
        client.connection.close()
    return '\n'.join(said)


def read(paths):
    rows = []
    for path in paths:
        with open(path, encoding='utf-8') as file:
            for line in filter(None, map(str.strip, file)):
                if line[0] == '#':
                    rows.append((line, []))
                else:
                    rows[-1][1].append(line)
    return rows


def main():
    rows = read(sys.argv[4:])
    alone = [r for r in rows if any(line.startswith('broker') for line in r[1])]
    results = {r[0]: play(r) for r in alone}
    with ThreadPoolExecutor(32) as pool:
        rest = [r for r in rows if r not in alone]
        results.update(zip((r[0] for r in rest), pool.map(play, rest)))
    expected = {name: '\n'.join([name, *lines]) for name, lines in read(sys.argv[3:4])}
    differing = [r for r in rows if results[r[0]] != expected.get(r[0])]
    if len(differing) <= REPEATED_MOST:
        for row in differing:
            print('repeated, because it gave:', results[row[0]], sep='\n', file=sys.stderr)
            results[row[0]] = play(row, attempt=2)
    for row in rows:
        print(results[row[0]])


main()
