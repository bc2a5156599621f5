import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Clock, KubeError } from '../../../ports/index.ts'
import type { ClientExchange } from '../../../speaker-api/index.ts'
import { aCluster, aView, IP, VIEWS } from '../../../testing/inspect/diagnosis.ts'
import type { SpeakerClient } from '../../source/index.ts'
import { waitForClient } from './wait-for-client.ts'

/** The speaker on n3 does not know the Service. A client reaches n1 at `connectsAtMs`. */
async function waited(connectsAtMs: number, views = VIEWS) {
  let nowMs = 0
  const after: Clock['after'] = (ms, callback) => {
    nowMs += ms
    queueMicrotask(callback)
    return { cancel: () => {} }
  }
  const steps: string[] = []
  const capture: SpeakerClient['capture'] = async (pods, { step }) => {
    const nodes = pods.map(({ spec }) => spec!.nodeName!)
    steps.push(`${step} ${nodes.join()}`)
    const syn = { arrivedOn: 'eth0', ageMs: nowMs - connectsAtMs } as ClientExchange
    return nodes.map(node => ({
      node,
      state:
        node === 'n3'
          ? new KubeError('SERVER', 'there is no Service', { status: 422 })
          : { node, neighbors: [], clients: node === 'n1' && syn.ageMs >= 0 ? [syn] : [] },
    }))
  }
  const live = { speakers: { capture } as SpeakerClient, clock: { now: () => nowMs, monotonic: () => nowMs, after } }
  const gathered = { cluster: aCluster(), answers: { views, silent: [] }, isLive: true }
  const waiting = { id: 'a', forMs: 10_000, prompt: (request: string) => steps.push(request) }
  return { steps, captured: await waitForClient(live, 'default/web', gathered, waiting) }
}

test('the user is asked once the speakers listen, and one that refuses is not asked again', async () => {
  const { steps, captured } = await waited(Number.POSITIVE_INFINITY)
  const request = `Connect to ${IP}, port 80, from the client now. Waiting up to 10 s.`
  assert.deepEqual([...new Set(steps)], ['start n1,n2,n3', request, 'read n1,n2', 'stop n1,n2'])
  assert.deepEqual(captured?.silent, [{ node: 'n3', error: 'there is no Service' }])
  assert.equal(captured.seconds, 10)
})

test('the wait ends 4 s after the first SYN, also if that came at the last moment', async () => {
  assert.equal((await waited(1000)).captured?.seconds, 5)
  assert.equal((await waited(9000)).captured?.seconds, 13)
})

test('nobody waits for the client of a Service that no node announces', async () => {
  assert.deepEqual(await waited(0, [aView('n1')]), { steps: [], captured: undefined })
})
