import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Node, Pod, Workload } from '../objects.ts'
import { podOf } from '../running.ts'
import { shortagesOf } from './room.ts'

const requesting = (cpu: string, more = {}) => ({ name: 'main', image: '', resources: { requests: { cpu } }, ...more })

function node(name: string, spec = {}): Node {
  const status = {
    allocatable: { cpu: '1', memory: '1Gi', pods: '3' },
    conditions: [{ type: 'Ready', status: 'True' }],
  }
  return { metadata: { name }, spec, status } as unknown as Node
}

function pod(nodeName: string, cpu: string, app = 'database', spec = {}): Pod {
  return { metadata: { name: app, labels: { app } }, spec: { nodeName, containers: [requesting(cpu)], ...spec } }
}

function workload(kind: string, name: string, container: ReturnType<typeof requesting>, replicas?: number): Workload {
  const template = { metadata: {}, spec: { containers: [container] } }
  return { kind, metadata: { name }, spec: { replicas, selector: { matchLabels: { app: name } }, template } }
}

const speakers = (cpu: string) => workload('DaemonSet', 'speaker', requesting(cpu))
const controllers = workload('Deployment', 'controller', requesting('25m'), 2)
const TWO = [node('a'), node('b')]

const CASES: Record<string, [Node[], Pod[], Workload[], RegExp]> = {
  'a request that just fits': [TWO, [pod('a', '975m')], [speakers('25m')], /^$/],
  'one full node': [
    TWO,
    [pod('b', '976m')],
    [speakers('25m')],
    /^speaker requests 25m of CPU, and b has 24m of CPU left$/,
  ],
  'the room of the old speaker': [
    [node('a')],
    [pod('a', '900m'), pod('a', '25m', 'speaker')],
    [speakers('100m')],
    /^$/,
  ],
  'an overcommitted node without a change': [
    [node('a')],
    [pod('a', '1'), pod('a', '25m', 'speaker')],
    [speakers('25m')],
    /^$/,
  ],
  'a finished Pod': [TWO, [{ ...pod('a', '1'), status: { phase: 'Succeeded' } }], [speakers('25m')], /^$/],
  'a large init container': [
    TWO,
    [pod('a', '1m', 'job', { initContainers: [requesting('1')] })],
    [speakers('25m')],
    /a has 0m/,
  ],
  'a sidecar': [
    TWO,
    [pod('a', '500m', 'web', { initContainers: [requesting('490m', { restartPolicy: 'Always' })] })],
    [speakers('25m')],
    /a has 10m/,
  ],
  'a sidecar beside a later init container': [
    TWO,
    [pod('a', '1m', 'web', { initContainers: [requesting('490m', { restartPolicy: 'Always' }), requesting('500m')] })],
    [speakers('25m')],
    /a has 10m/,
  ],
  'a sidecar after an init container': [
    TWO,
    [pod('a', '1m', 'web', { initContainers: [requesting('500m'), requesting('490m', { restartPolicy: 'Always' })] })],
    [speakers('25m')],
    /^$/,
  ],
  'a node at its limit of Pods': [
    TWO,
    [pod('b', '0'), pod('b', '0'), pod('b', '0')],
    [speakers('0')],
    /^speaker requests a place for a Pod, and b has no place for a Pod left$/,
  ],
  'the place of the old speaker': [
    TWO,
    [pod('b', '0'), pod('b', '0'), pod('b', '0', 'speaker')],
    [speakers('0')],
    /^$/,
  ],
  'a full node that gets no speaker': [
    [node('a', { taints: [{ key: 'gpu', effect: 'NoSchedule' }] })],
    [pod('a', '1')],
    [speakers('25m')],
    /^$/,
  ],
  'controllers that share the node with room': [TWO, [pod('a', '1'), pod('b', '950m')], [controllers], /^$/],
  'room for only one controller': [TWO, [pod('a', '1'), pod('b', '960m')], [controllers], /^controller .* b has 15m/],
  'room that an earlier workload has taken': [
    [node('a')],
    [pod('a', '940m')],
    [speakers('25m'), controllers],
    /^controller /,
  ],
  memory: [
    TWO,
    [],
    [workload('DaemonSet', 'speaker', requesting('0', { resources: { limits: { memory: '2Gi' } } }))],
    /2048Mi of memory/,
  ],
}

for (const [name, [nodes, pods, workloads, expected]] of Object.entries(CASES))
  test(`the check of room: ${name}`, () => {
    const shortages = shortagesOf(
      { nodes, pods },
      workloads.map(one => ({ workload: one, pod: podOf(one) })),
    )
    assert.match(shortages.map(({ workload, reason }) => `${workload.metadata.name} ${reason}`).join('\n'), expected)
  })
