/** Builds `--no-fail-back`. Without the flag it removes the records, so that addresses return. */
import { PROXY_REPLACEMENT_ANNOTATION, serviceL2Statuses, services } from '../../../api/index.ts'
import { OwnerRecorder } from '../../../control/controller/owners/index.ts'
import { lacksNodeObject, stateOf } from '../../../control/shared/config/index.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

export function noFailBack(context: ControllerContext): ControllerFeature {
  const { flags, writer, informers, states, further, leads, namespace, clock, log } = context
  const stateOn = (node: string) => states.get(stateOf(namespace, node))
  const recorder = new OwnerRecorder({
    services: informers.of(services, { whole: true }),
    statuses: flags['no-fail-back'] ? further.of(serviceL2Statuses, { namespace }) : undefined,
    proxyReplacementOn: node => stateOn(node)?.metadata.annotations?.[PROXY_REPLACEMENT_ANNOTATION],
    runsWithoutNodeObject: node => lacksNodeObject(stateOn(node)),
    lbClass: flags['lb-class'],
    conditions: flags['service-conditions'],
    annotations: flags['service-annotations'],
    leads,
    api: writer,
    recorder: context.recorder,
    clock,
    log,
  })
  return { tasks: { afterConfig: [recorder] }, setActive: () => recorder.writePending() }
}
