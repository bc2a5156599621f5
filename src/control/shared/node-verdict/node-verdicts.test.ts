import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import type { PortAnswer, SpeakerLiveness } from '../../../ports/index.ts'
import { FakeNodePorts } from '../../../testing/speaker/fake-node-ports.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { NodeVerdicts } from './index.ts'

type Ports = [kubelet?: PortAnswer | undefined, kubeProxy?: PortAnswer]

const HEALTHY: Ports = ['responded', 'responded']
const K3S: Ports = ['responded', 'refused']
const CLOSED: Ports = ['refused', 'refused']
const DROPPED: Ports = []

async function watching(before: Ports, after: Ports, state: SpeakerLiveness = 'dead', count = 3) {
  const clock = new FakeClock()
  const ports = new FakeNodePorts(clock)
  const node = { ports: before, state: 'alive' as SpeakerLiveness }
  ports.answer = target => node.ports[target.endsWith(' 10250') ? 0 : 1]
  const verdicts = new NodeVerdicts(
    { hostsOf: () => [{ address: parseAddress('192.0.2.2')! }], livenessOf: () => node.state, count: () => count },
    { portProbe: ports.portProbe, clock },
  )
  const wait = (ms: number) => clock.advanceAsync(ms, 50)
  await Promise.all([verdicts.learn('b'), wait(1000)])
  Object.assign(node, { ports: after, state })
  ports.probes.length = 0
  const seen: string[] = []
  const end = verdicts.watch('b', ({ code }) => seen.push(code))
  return { node, verdicts, ports, clock, seen, wait, end }
}

const CASES: [name: string, before: Ports, after: Ports, SpeakerLiveness, code: string, isPrompt: boolean][] = [
  ['only the speaker is frozen', HEALTHY, HEALTHY, 'dead', 'serving', true],
  ['the same on k3s', K3S, K3S, 'dead', 'serving', true],
  ["a firewall rejects kubelet's port", ['refused', 'responded'], ['refused', 'responded'], 'left', 'serving', true],
  ['the next speaker starts behind a firewall', DROPPED, DROPPED, 'alive', 'serving', true],
  ['power is lost', HEALTHY, DROPPED, 'dead', 'unreachable', true],
  ['all programs hang', HEALTHY, ['accepted', 'accepted'], 'dead', 'hung', false],
  ['they hang on k3s', K3S, ['accepted', 'refused'], 'dead', 'hung', false],
  ['all programs are killed', K3S, CLOSED, 'dead', 'stopped', false],
  ['the node shuts down', HEALTHY, CLOSED, 'left', 'stopped', true],
  ['only the Pods hang', HEALTHY, ['responded', 'accepted'], 'dead', 'unproven', false],
  ['only the Pods have ended', HEALTHY, ['responded', 'refused'], 'dead', 'unproven', false],
  ['kubelet stays away', HEALTHY, ['refused', 'responded'], 'left', 'unproven', false],
  ['a firewall rejects both ports', CLOSED, CLOSED, 'left', 'unproven', true],
]
for (const [name, before, after, state, code, isPrompt] of CASES)
  test(`${name}: ${code}, ${isPrompt ? 'at once' : 'after 3.5 to 4 s'}`, async () => {
    const { seen, wait } = await watching(before, after, state)
    await wait(isPrompt ? 500 : 3400)
    assert.equal(seen[0], isPrompt ? code : undefined)
    await wait(600)
    assert.deepEqual(new Set(seen), new Set([code]))
  })

test('behind a firewall that drops both ports, a silent speaker gets about as long as with upstream', async () => {
  const { seen, wait } = await watching(DROPPED, DROPPED)
  await wait(4400)
  assert.deepEqual(seen, [])
  await wait(200)
  assert.deepEqual(seen, ['unproven'])
})

for (const [name, before, code] of [
  ['has always rejected', CLOSED, 'unproven'],
  ['has just begun to reject', HEALTHY, 'stopped'],
] as const)
  test(`a node whose firewall ${name} both ports, with one ICMP error a second, stays ${code}`, async () => {
    const { ports, clock, seen, wait } = await watching(before, CLOSED, 'left')
    let nextErrorMs = 0
    ports.answer = () => {
      if (clock.monotonic() < nextErrorMs) return undefined
      nextErrorMs = clock.monotonic() + 1000
      return 'refused'
    }
    await wait(12_000)
    assert.deepEqual(new Set(seen), new Set([code]))
  })

test('a port counts as blocked when it has failed twice in a row on a healthy node', async () => {
  const { verdicts, wait } = await watching(K3S, CLOSED, 'alive')
  for (const expected of [['kubelet'], []]) {
    await Promise.all([verdicts.learn('b'), wait(1000)])
    assert.deepEqual(verdicts.baselineOf('b'), new Set(expected))
  }
})

test('short restarts of kubelet do not add up', async () => {
  const { node, seen, wait } = await watching(HEALTHY, HEALTHY)
  for (const kubelet of ['refused', 'responded', 'refused', 'responded'] as const) {
    node.ports = [kubelet, 'responded']
    await wait(3000)
  }
  assert.deepEqual(new Set(seen), new Set(['serving']))
})

test('after a restart of all programs, only the return of the speaker proves that the node serves', async () => {
  const { node, seen, wait } = await watching(K3S, CLOSED)
  await wait(1000)
  node.ports = K3S
  await wait(2400)
  assert.deepEqual(seen, [])
  await wait(600)
  node.state = 'alive'
  await wait(600)
  node.state = 'dead'
  await wait(4000)
  assert.deepEqual([seen[0], seen.at(-1)], ['unproven', 'serving'])
})

test('a node that is unreachable gets one connection for each port and probe, and its return is noticed', async () => {
  const { node, ports, seen, wait } = await watching(HEALTHY, DROPPED)
  await wait(950)
  ports.probes.length = 0
  await wait(1000)
  assert.equal(ports.probes.length, 4)
  node.ports = HEALTHY
  await wait(600)
  assert.equal(seen.at(-1), 'serving')
})

test('watchers share the probes, which end with the last of them', async () => {
  const { verdicts, ports, clock, wait, end } = await watching(HEALTHY, HEALTHY)
  const endSecond = verdicts.watch('b', () => {})
  await wait(400)
  end()
  await wait(400)
  endSecond()
  assert.deepEqual([ports.probes.length, ports.open, clock.armed], [4, 0, 0])
})

test('each of 1,000 speakers probes a node every 5 s', async () => {
  const { seen, wait } = await watching(HEALTHY, HEALTHY, 'left', 1000)
  await wait(12_000)
  assert.equal(seen.length, 3)
})
