// SPDX-License-Identifier: GPL-3.0-or-later
// floodsub nodes: node floodsub_node.mjs PORT.  No discovery, DHT, relay or NAT service is loaded.  Lines on stdin:
//   start I ADDRESS       starts node I, which logs to I.log
//   dial I PEER ...       node I dials each peer every second while it has no connection to it
//   publish I TEXT
import { createLibp2p } from 'libp2p'
import { tcp } from '@libp2p/tcp'
import { plaintext } from '@libp2p/plaintext'
import { yamux } from '@chainsafe/libp2p-yamux'
import { identify } from '@libp2p/identify'
import { floodsub } from '@libp2p/floodsub'
import { multiaddr } from '@multiformats/multiaddr'
import { openSync, writeSync } from 'node:fs'
import { createInterface } from 'node:readline'

// Node.js 20 lacks it.
Promise.withResolvers ??= () => {
  const result = {}
  result.promise = new Promise((resolve, reject) => Object.assign(result, { resolve, reject }))
  return result
}

const port = process.argv[2]
const nodes = {}
const listed = {} // the only addresses that a node may dial

async function start (i, own) {
  const log = openSync(`${i}.log`, 'a')
  const say = (word, ...rest) => writeSync(log, [word, Date.now() / 1000, ...rest].join(' ') + '\n')
  const node = nodes[i] = await createLibp2p({
    addresses: { listen: [`/ip4/${own}/tcp/${port}`] },
    transports: [tcp()], connectionEncrypters: [plaintext()], streamMuxers: [yamux()],
    // Longer than the defaults, for a busy machine.  The monitor still pings every 10 s.
    connectionMonitor: { pingTimeout: { minTimeout: 10000, maxTimeout: 10000 } },
    connectionManager: {
      dialTimeout: 40000,
      inboundUpgradeTimeout: 40000,
      inboundStreamProtocolNegotiationTimeout: 40000,
      outboundStreamProtocolNegotiationTimeout: 40000
    },
    connectionGater: { denyDialMultiaddr: a => !listed[i]?.some(p => a.toString().startsWith(`/ip4/${p}/`)) },
    services: { identify: identify({ timeout: 40000 }), pubsub: floodsub() }
  })
  const pubsub = node.services.pubsub
  pubsub.subscribe('news')
  pubsub.addEventListener('message', e => say('got', Buffer.from(e.detail.data).toString().slice(5, 10)))
  pubsub.addEventListener('subscription-change', () => say('peers', pubsub.getSubscribers('news').length))
  node.addEventListener('peer:disconnect', () => say('lost'))
  say('up')
}

function dial (i, ...peers) {
  listed[i] = peers
  const dialing = new Set()
  const round = () => peers.forEach(peer => {
    const connected = nodes[i].getConnections().some(c => c.remoteAddr.toString().startsWith(`/ip4/${peer}/`))
    if (connected || dialing.has(peer)) return
    dialing.add(peer)
    nodes[i].dial(multiaddr(`/ip4/${peer}/tcp/${port}`)).catch(() => {}).finally(() => dialing.delete(peer))
  })
  round()
  setInterval(round, 1000)
}

const publish = (i, text) => nodes[i].services.pubsub.publish('news', Buffer.from(text))
for await (const line of createInterface({ input: process.stdin })) {
  const [order, ...words] = line.split(' ')
  await { start, dial, publish }[order](...words)
}
process.exit()
