import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readRow } from '../../tools/chart/table.ts'
import { COMPARED_CLUSTERS } from './clusters.ts'
import { type EventResult, INGRESS_SERVICES, type Phase, SERVICES, type Service } from './results.ts'
import { rowsOf, sectionOf } from './table.ts'

const WHERE = { cluster: 'workers', event: 'hang' }

function phaseOf(name: Phase['name'], services: readonly Service[], outageMs: (index: number) => number): Phase {
  const measurements = services.map((service, index) => ({
    ...service,
    outages: { ipv4: [{ fromMs: 0, toMs: outageMs(index), failed: 1, blackoutMs: 0 }] },
  }))
  return { name, startedAt: '', seconds: 30, measurements }
}

const HANG: EventResult = {
  ...WHERE,
  phases: [phaseOf('event', SERVICES, index => 100 * index), phaseOf('return', SERVICES, () => 0)],
}

test('each kind of Service has a row, unless all have the same figures', () => {
  assert.deepEqual(rowsOf(HANG), [
    '| A node hangs (`hang`) | layer 2, Local | 0 s | 0.1 s | 0.2 s |',
    '|  | layer 2, Cluster | 0.3 s | 0.4 s | 0.5 s |',
    '|  | BGP, Local | 0.6 s | 0.7 s | 0.8 s |',
    '|  | BGP, Cluster | 0.9 s | 1 s | 1.1 s |',
    '| … after the repair | all | 0 s | 0 s | 0 s |',
  ])
})

function chartedSeconds(result: EventResult, service: string): number[] {
  const page = COMPARED_CLUSTERS.map(cluster => sectionOf(cluster, [result], '1.2.3')).join('\n\n')
  const { version, upstream, ours } = readRow(page, { ...result, service })
  assert.equal(version, '1.2.3')
  return [upstream.seconds, ours.seconds]
}

test('the chart reads the printed tables', () => {
  const alike = { ...WHERE, phases: [phaseOf('event', SERVICES, () => 500)] }
  const ingress = { ...WHERE, cluster: 'behind-ingress', phases: [phaseOf('event', INGRESS_SERVICES, () => 2000)] }
  assert.deepEqual(chartedSeconds(HANG, 'layer 2, Cluster'), [0.3, 0.5])
  assert.deepEqual(chartedSeconds(alike, 'BGP, Local'), [0.5, 0.5])
  assert.deepEqual(chartedSeconds(ingress, 'ingress'), [2, 2])
})

test('the chart takes no figure from the repair, or from an event that was not measured', () => {
  assert.throws(() => chartedSeconds(HANG, 'ingress'), /has no row/)
  assert.throws(() => chartedSeconds({ ...WHERE, phases: [], error: 'no routes' }, 'BGP, Local'), /not measured/)
})
