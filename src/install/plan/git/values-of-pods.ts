/** The values that the running Pods show, for a tool that keeps its own in Git, where this command cannot read them. */
import { containerOf, isFlagOn, settingOf } from '../../../inspect/source/index.ts'
import type { Workload } from '../../objects.ts'
import { hasOurPods, isComponent, isFromChart, podOf, type Running } from '../../running.ts'
import { type Setting, type Values, withSettings } from '../../values.ts'
import { AGENT_OPTIONS } from '../high-availability.ts'
import { DETECTION_FLAG } from '../switch.ts'

export function valuesOfPods(running: Running): Values {
  const [controller, speaker] = (['controller', 'speaker'] as const).map(component =>
    running.workloads.find(workload => isComponent(workload, component)),
  )
  const values = isFromChart(running) ? chartValuesOf(running, controller, speaker) : {}
  return hasOurPods(running) ? withSettings(values, protectionsOf(controller, speaker)) : values
}

const flagOf = (workload: Workload | undefined, name: string) => workload && settingOf(podOf(workload), name)

/** The options that differ from what highAvailability gives are false. */
function protectionsOf(controller: Workload | undefined, speaker: Workload | undefined): Setting[] {
  const has = (flag: string) => flagOf(speaker, flag.replace('--', '')) !== undefined
  const removesEndpoints = isFlagOn(controller && podOf(controller), 'fast-endpoint-removal')
  const highAvailability = removesEndpoints || Object.values(AGENT_OPTIONS).some(has)
  const missing = Object.entries(AGENT_OPTIONS).filter(([, flag]) => highAvailability && !has(flag))
  const turnedOff = missing.map(([option]) => `${option}.enabled`)
  if (flagOf(controller, 'no-fail-back') === 'false') turnedOff.push('controller.flags.no-fail-back')
  return [['highAvailability', highAvailability], ...turnedOff.map((path): Setting => [path, false])]
}

/** Only those that the checks and the trial depend on. */
function chartValuesOf(running: Running, controller: Workload | undefined, speaker: Workload | undefined): Values {
  const { main, bgpMode } = running
  const pod = podOf(main)
  const variableOf = (name: string) => settingOf(pod, undefined, name)
  const frrK8sNamespace = variableOf('FRRK8S_NAMESPACE')
  const detection = flagOf(speaker, DETECTION_FLAG)
  // Upstream's default mode has changed between releases, so a switch does not count on a value for the mode.
  const isOurs = hasOurPods(running)
  const values = {
    nameOverride: main.spec.selector?.matchLabels?.['app.kubernetes.io/name'],
    fullnameOverride: main.metadata.name.replace(/-(speaker|controller)$/, ''),
    loadBalancerClass: flagOf(main, 'lb-class'),
    imagePullSecrets: main.spec.template.spec.imagePullSecrets,
    frrk8s: {
      enabled: isOurs ? bgpMode === 'frr-k8s' && frrK8sNamespace === undefined : undefined,
      external: frrK8sNamespace !== undefined,
      namespace: frrK8sNamespace,
    },
    controller: {
      ...podValuesOf(controller),
      replicas: isOurs ? controller?.spec.replicas : undefined,
    },
    speaker: {
      ...podValuesOf(speaker),
      ignoreExcludeLB: isFlagOn(pod, 'ignore-exclude-lb'),
      memberlist: { enabled: variableOf('METALLB_ML_LABELS') !== undefined },
      frr: { enabled: isOurs ? bgpMode === 'frr' : undefined },
      flags: { [DETECTION_FLAG]: detection },
    },
  }
  return JSON.parse(JSON.stringify(values))
}

function podValuesOf(workload: Workload | undefined) {
  if (workload === undefined) return { enabled: false }
  const { nodeSelector, tolerations, priorityClassName } = workload.spec.template.spec
  // The chart has these for every node.
  const { 'kubernetes.io/os': _, ...ownSelector } = nodeSelector ?? {}
  const { namespace, name } = workload.metadata
  const isClassOfChart = priorityClassName === `${namespace}-${name}`
  return {
    nodeSelector: ownSelector,
    tolerations,
    priorityClassName: isClassOfChart ? undefined : priorityClassName,
    resources: containerOf(podOf(workload))?.resources,
  }
}
