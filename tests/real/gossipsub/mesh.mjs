// SPDX-License-Identifier: GPL-3.0-or-later
// Runs js-libp2p's GossipSub, all nodes in one process over its transport in memory.  mesh.ini is the same experiment.
//   node mesh.mjs NODES LINKS CRASHED
// Prints the mean size of a mesh, and the copies that a node receives of a message: without failures, with messages above
// the threshold for IDONTWANT, and after CRASHED nodes have stopped.
import { gossipsub } from '@chainsafe/libp2p-gossipsub'
import { yamux } from '@chainsafe/libp2p-yamux'
import { identify } from '@libp2p/identify'
import { memory } from '@libp2p/memory'
import { plaintext } from '@libp2p/plaintext'
import { createLibp2p } from 'libp2p'
import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'

const [count, links, crashed] = process.argv.slice(2).map(Number)
const TOPIC = 't'
const MESSAGES = 10
const PATIENCE = 300000     // ms; with the usual timeouts, a busy machine loses connections

if (!Promise.withResolvers) {       // missing before Node.js 22
  Promise.withResolvers = () => {
    const parts = {}
    parts.promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }))
    return parts
  }
}

const sum = values => values.reduce((a, b) => a + b, 0)
const routers = []
const nodes = []
let copies = 0
let deliveries = 0

// Waits for a state, not for a time, so that a busy machine gives the same result.
async function until (what, holds) {
  for (let waited = 0; !holds(); waited++) {
    if (waited * 100 > PATIENCE) throw new Error(`waited in vain until ${what}`)
    await sleep(100)
  }
}

// Each node has one heartbeat per second, at a random moment.  Messages that are under way arrive before the next turn.
async function heartbeats (seconds) {
  for (let turn = 0; turn < 20 * seconds; turn++) {
    await Promise.all(routers.filter(router => router.turn === turn % 20).map(router => router.heartbeat()))
    await sleep(50)
  }
}

async function add (i) {
  const node = await createLibp2p({
    addresses: { listen: [`/memory/n${i}`] },
    transports: [memory({ latency: 20 })],
    connectionEncrypters: [plaintext()],
    streamMuxers: [yamux()],
    connectionManager: {
      inboundConnectionThreshold: 1000,
      maxIncomingPendingConnections: 1000,
      dialTimeout: PATIENCE,
      inboundUpgradeTimeout: PATIENCE,
      inboundStreamProtocolNegotiationTimeout: PATIENCE,
      outboundStreamProtocolNegotiationTimeout: PATIENCE
    },
    connectionMonitor: { enabled: false },
    services: {
      identify: identify({ timeout: PATIENCE }),
      pubsub: gossipsub({
        floodPublish: false,
        globalSignaturePolicy: 'StrictNoSign',
        msgIdFn: message => createHash('sha1').update(message.data).digest()
      })
    }
  })
  const router = node.services.pubsub
  const handle = router.handleReceivedMessage.bind(router)
  router.handleReceivedMessage = (...all) => { copies++; return handle(...all) }
  router.addEventListener('message', () => deliveries++)
  router.runHeartbeat = () => {}
  clearTimeout(router.status.heartbeatTimeout)
  router.turn = Math.floor(20 * Math.random())
  nodes.push(node)
  routers.push(router)
}

async function connect () {
  const pairs = new Set()
  while (pairs.size < links) {
    const [a, b] = [0, 0].map(() => Math.floor(Math.random() * count))
    if (a !== b && !pairs.has(`${b} ${a}`)) pairs.add(`${a} ${b}`)
  }
  const list = [...pairs].map(pair => pair.split(' '))
  while (list.length) {
    await Promise.all(list.splice(0, 40).map(([a, b]) => nodes[a].dial(nodes[b].getMultiaddrs())))
    await until('the streams are open',
      () => sum(routers.map(router => router.streamsOutbound.size)) === 2 * (links - list.length))
  }
}

async function measure (name, size = 0) {
  await heartbeats(4)
  const degree = sum(routers.map(router => router.getMeshPeers(TOPIC).length)) / routers.length
  copies = deliveries = 0
  for (let m = 0; m < MESSAGES; m++) {
    await routers[m].publish(TOPIC, new TextEncoder().encode(`${name} ${m}`.padEnd(size)))
    await heartbeats(1)
  }
  await heartbeats(2)
  console.log(name, degree.toFixed(3), (copies / deliveries).toFixed(3))
}

for (let i = 0; i < count; i++) await add(i)
await connect()
for (const router of routers) router.subscribe(TOPIC)
await until('all subscriptions are known',
  () => sum(routers.map(router => router.getSubscribers(TOPIC).length)) === 2 * links)
await measure('whole')

// The validation takes so long that each IDONTWANT could save a copy.
for (const router of routers) router.topicValidators.set(TOPIC, () => sleep(100, 'accept'))
let idontwants = 0
for (const router of routers) {
  const handle = router.handleIdontwant.bind(router)
  router.handleIdontwant = (...all) => { idontwants++; return handle(...all) }
}
await measure('large', 2000)
if (idontwants < deliveries) throw new Error(`only ${idontwants} IDONTWANTs have arrived`)
for (const router of routers) router.topicValidators.clear()

const gone = nodes.splice(count - crashed)
routers.splice(count - crashed)
await Promise.all(gone.map(node => node.stop()))
await until('the crash is known',
  () => routers.every(router => gone.every(node => !router.peers.has(node.peerId.toString()))))
await measure('crashed')
process.exit(0)
