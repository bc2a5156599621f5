/** `metallb operator`: installs MetalLB as the MetalLB resource specifies. */
import { LeaderElection } from '../../adapters/kube/index.ts'
import { BGP_BACKENDS, type BgpBackend, daemonSets, deployments, metalLBs } from '../../api/index.ts'
import { Operator, type OperatorSettings } from '../../control/operator/index.ts'
import { PLACEHOLDER_REGISTRY } from '../../core/kubernetes/images.ts'
import { type Composition, type Daemon, Fatal, type Platform, runDaemon } from '../daemon.ts'
import { type OperatorFlags, operatorFlags } from './flags.ts'
import { flavours } from './flavours.ts'

const operator: Daemon<typeof operatorFlags> = {
  name: 'operator',
  flags: operatorFlags,
  check(flags) {
    backendOf(flags)
  },
  compose,
}

function backendOf({ 'bgp-type': provided }: OperatorFlags): BgpBackend {
  const backend = BGP_BACKENDS.find(name => name === provided)
  if (backend !== undefined) return backend
  throw new Fatal({ op: 'startup', msg: `invalid bgp-type, must be one of ${BGP_BACKENDS.join(', ')}`, provided })
}

function compose(platform: Platform<OperatorFlags>): Composition {
  const { flags, log, kube, informers, namespace, pod, clock, random } = platform
  const installer = new Operator({
    kube,
    clock,
    log,
    flavours: flavours(),
    settings: settingsOf(flags, namespace),
    sources: {
      metalLBs: informers.of(metalLBs, { namespace }),
      deployments: informers.of(deployments, { namespace }),
      daemonSets: informers.of(daemonSets, { namespace }),
    },
  })
  const leadership = new LeaderElection({
    api: kube,
    clock,
    random,
    log,
    lease: { namespace, name: 'metallb-operator' },
    identity: `${pod.name}_${pod.uid}`,
    onStarted: () => installer.setActive(true),
    onStopped: () => {
      installer.setActive(false)
      return installer.whenIdle()
    },
  })
  return { tasks: [installer, leadership] }
}

function settingsOf(flags: OperatorFlags, namespace: string): OperatorSettings {
  const tlsNames = ['tls-min-version', 'tls-cipher-suites', 'tls-curve-preferences'] as const
  return {
    namespace,
    images: {
      [`${PLACEHOLDER_REGISTRY}/controller`]: flags['controller-image'],
      [`${PLACEHOLDER_REGISTRY}/speaker`]: flags['speaker-image'],
      'quay.io/frrouting/frr': flags['frr-image'],
      'quay.io/metallb/frr-k8s': flags['frr-k8s-image'],
    },
    bgpBackend: backendOf(flags),
    frrK8sNamespace: flags['frr-k8s-namespace'],
    tls: Object.fromEntries(tlsNames.map(name => [name, flags[name]])),
  }
}

export const main = (args: readonly string[]) => runDaemon(operator, args)
