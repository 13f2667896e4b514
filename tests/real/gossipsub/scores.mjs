// SPDX-License-Identifier: GPL-3.0-or-later
// Prints random histories with the scores that js-libp2p's PeerScore gives; scores.c repeats them.
//   node scores.mjs HISTORIES SEED
import { PeerScore, createPeerScoreParams } from '@chainsafe/libp2p-gossipsub/score'
import { RejectReason } from '@chainsafe/libp2p-gossipsub/types'

const PEERS = 5
const TOPICS = 3
const STEPS = 400
let state = 1 + Number(process.argv[3])
let now = 0
Date.now = () => now

function random () {
  state = state * 48271 % 2147483647
  return state / 2147483647
}
const between = (low, high) => low + (high - low) * random()
const below = bound => Math.floor(random() * bound)

// The members have the order in which scores.c reads them.
function rules () {
  const topic = {
    topicWeight: between(0.1, 2),
    timeInMeshWeight: between(0, 1),
    timeInMeshCap: between(1, 20),
    firstMessageDeliveriesWeight: between(0, 5),
    firstMessageDeliveriesDecay: between(0.3, 0.999),
    firstMessageDeliveriesCap: between(1, 8),
    meshMessageDeliveriesWeight: between(-1, 0),
    meshMessageDeliveriesDecay: between(0.3, 0.999),
    meshMessageDeliveriesCap: between(1, 8),
    meshMessageDeliveriesThreshold: between(0.5, 5),
    meshFailurePenaltyWeight: between(-1, 0),
    meshFailurePenaltyDecay: between(0.3, 0.999),
    invalidMessageDeliveriesWeight: between(-3, 0),
    invalidMessageDeliveriesDecay: between(0.1, 0.99),
    timeInMeshQuantum: 1 + below(2000),
    meshMessageDeliveriesWindow: 50 * below(20),
    meshMessageDeliveriesActivation: 1000 + 50 * below(40)
  }
  const peer = {
    topicScoreCap: below(2) * between(1, 20),
    IPColocationFactorWeight: between(-2, 0),
    IPColocationFactorThreshold: 1 + below(3),
    behaviourPenaltyWeight: between(-2, 0),
    behaviourPenaltyDecay: between(0.3, 0.999),
    behaviourPenaltyThreshold: between(0, 3),
    decayToZero: between(0.001, 0.3),
    retainScore: 50 * below(60)
  }
  console.log('rules', ...Object.values(topic), ...Object.values(peer))
  const topics = Object.fromEntries(Array.from({ length: TOPICS }, (_, t) => [t, topic]))
  return createPeerScoreParams({ ...peer, topics })
}

// Peers 0 to 2 have one address.  Message m belongs to topic m % TOPICS.
function history () {
  const scores = new PeerScore(rules(), null, { forComponent: () => () => {} }, { scoreCacheValidityMs: 0 })
  const up = new Set()
  const meshes = new Set()
  const pending = new Map()
  let messages = 0
  for (let step = 0; step < STEPS; step++) {
    now += 50 * below(3)
    const peer = below(PEERS)
    const id = `${peer}`
    const topic = below(TOPICS)
    const dice = random()
    const log = (what, who = peer, number = topic) => console.log(what, now, who, number)
    if (!up.has(peer)) {
      if (dice < 0.5) continue
      // addPeer() always begins with empty counts.  Go, Rust and the specification continue with retained ones.
      if (scores.peerStats.has(id)) scores.peerStats.get(id).connected = true
      else scores.addPeer(id)
      if (peer < 3) scores.addIP(id, 'shared')
      up.add(peer)
      log('join')
    } else if (dice < 0.03) {
      if ([...pending.values()].some(senders => senders.includes(peer))) continue
      scores.removePeer(id)
      scores.removeIP(id, 'shared')
      up.delete(peer)
      for (let t = 0; t < TOPICS; t++) meshes.delete(`${peer} ${t}`)
      log('leave')
    } else if (dice < 0.17) {
      const what = meshes.has(`${peer} ${topic}`) ? 'prune' : 'graft'
      if (what === 'prune' && dice < 0.1) continue
      scores[what](id, `${topic}`)
      meshes[what === 'graft' ? 'add' : 'delete'](`${peer} ${topic}`)
      log(what)
    } else if (dice < 0.27) {
      scores.refreshScores()
      log('decay')
    } else if (dice < 0.3) {
      scores.addPenalty(id, topic + 1)
      log('penalty', peer, topic + 1)
    } else if (dice < 0.47) {
      scores.validateMessage(`${messages}`)
      pending.set(messages++, [peer])
    } else if (dice < 0.7 && pending.size) {
      const [message, [first]] = pending.entries().next().value
      const valid = random() < 0.9
      if (valid) scores.deliverMessage(`${first}`, `${message}`, `${message % TOPICS}`)
      else scores.rejectMessage(`${first}`, `${message}`, `${message % TOPICS}`, RejectReason.Reject)
      pending.delete(message)
      log(valid ? 'valid' : 'invalid', first, message)
    } else if (messages) {
      const message = Math.max(0, messages - 1 - below(4))
      scores.duplicateMessage(id, `${message}`, `${message % TOPICS}`)
      if (pending.has(message)) pending.get(message).push(peer)
      log('duplicate', peer, message)
    }
    console.log('scores', ...Array.from({ length: PEERS }, (_, p) => scores.score(`${p}`)))
  }
}

for (let h = 0; h < Number(process.argv[2]); h++) history()
