/** The course of the test: creates the Service, brings its address to each node, and removes it. */
import { type Address, formatAddress } from '../../core/ip/index.ts'
import type { Clock, KubeApi, StreamPort } from '../../ports/index.ts'
import type { Diagnosis } from '../diagnose/index.ts'
import { NotTested } from '../failed.ts'
import { BGP_LIMIT_MS, LAYER_2_LIMIT_MS, Mover } from './mover.ts'
import { LIFETIME_S, NAME } from './objects.ts'
import type { TestPlan } from './plan.ts'
import { type NodeResult, notStarted, resultOf, type TestResult, verdictOf } from './result.ts'
import { TemporaryService } from './temporary-service.ts'
import { Waiter } from './waiter.ts'

export interface TestHost {
  readonly kube: KubeApi
  readonly clock: Clock
  readonly streams: Pick<StreamPort, 'connect'>
  /** Rejects when the user ends the command. */
  readonly interrupted: Promise<never>
  /** Gets a sentence before each step. */
  report(step: string): void
  /** Undefined if the user may not find out. */
  diagnose(service: string, address: Address): Promise<Diagnosis | undefined>
}

/** @throws KubeError, NotTested */
export async function runTest(host: TestHost, plan: TestPlan): Promise<TestResult> {
  const waiter = new Waiter(host.clock, host.interrupted)
  const service = new TemporaryService(host, plan, waiter)
  try {
    host.report('Starting the Service and its Pods')
    const address = await service.create()
    const nodes = await testNodes(host, plan, service, address, waiter)
    const found = { address: formatAddress(address), pool: plan.settings.pool!, nodes, leftOut: plan.leftOut }
    return { ...found, verdict: verdictOf(found) }
  } finally {
    await service.remove().catch(error => {
      host.report(`Kubernetes removes the test's objects within ${LIFETIME_S / 60} minutes, because ${error.message}`)
    })
  }
}

async function testNodes(
  host: TestHost,
  plan: TestPlan,
  service: TemporaryService,
  address: Address,
  waiter: Waiter,
): Promise<NodeResult[]> {
  const names = plan.pods.map(({ node }) => node)
  const idle = await service.whyNotStarted()
  const running = names.filter(node => !idle.has(node))
  if (running.length === 0) throw new NotTested(`the test's Pods do not start: ${idle.get(names[0]!)}`)

  const target = { address, streams: host.streams, clock: host.clock }
  const mover = new Mover(service, target, waiter, plan.usesBgp ? BGP_LIMIT_MS : LAYER_2_LIMIT_MS)
  const results = new Map([...idle].map(([node, why]) => [node, notStarted(node, why)]))
  const bringTo = async (node: string) => {
    host.report(`Bringing ${formatAddress(address)} to ${node}`)
    await service.prolong()
    return mover.bringTo(node)
  }
  const test = async (node: string) => {
    const result = resultOf(node, await bringTo(node), plan)
    results.set(node, result)
    if (result.status !== 'fail') return
    host.report(`Looking for the cause on ${node}`)
    await service.prolong()
    const diagnosis = await waiter.finish(host.diagnose(`${plan.settings.namespace}/${NAME}`, address))
    results.set(node, { ...result, diagnosis })
  }

  // Each node gets the address from the first one that has served, so that one broken node cannot make others fail.
  // That first node is tested when the address returns to it.
  let first: string | undefined
  for (const node of running) {
    if (first !== undefined && mover.serving !== first) await bringTo(first)
    await test(node)
    if (mover.serving !== node) continue
    if (first === undefined) first = node
    else if (results.get(first)!.move === undefined) await test(first)
  }
  return names.map(node => results.get(node)!)
}
