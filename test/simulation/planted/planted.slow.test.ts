/** The checker's own test: the seeds of CI must find each planted fault. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { Worker } from 'node:worker_threads'
import { check } from '../../framework/guarantees/index.ts'
import { simulate } from '../simulate.ts'
import { PLANTED_FAULTS } from './faults.ts'
import type { Finding } from './search.ts'

for (const fault of PLANTED_FAULTS)
  test(`found: ${fault.name}`, async context => {
    const worker = new Worker(new URL('search.ts', import.meta.url), { workerData: fault })
    const [finding]: (Finding | undefined)[] = await once(worker, 'message')
    assert.ok(finding, `no seed of CI with ${fault.during.join(' or ')} breaks ${fault.breaks}`)
    if (finding.scenario === undefined) return context.diagnostic(finding.problem)
    const history = await simulate(finding.scenario)
    context.diagnostic(`${history.command}: ${finding.problem}`)
    assert.deepEqual(check(history).violations, [], `${history.command} fails without the planted fault too`)
  })
