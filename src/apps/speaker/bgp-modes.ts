/** The BGP back end that METALLB_BGP_TYPE selects. */

import { LinuxDefaultRoutes, linuxRouterWatch } from '../../adapters/linux/index.ts'
import { linuxStreams } from '../../adapters/linux/sockets/tcp.ts'
import type { BgpMode } from '../../api/parse/index.ts'
import { GatewayPeers, type Routes } from '../../control/speaker/bgp/index.ts'
import { FormerConfiguration } from '../../control/speaker/frr-k8s/index.ts'
import type { Interfaces } from '../../ports/index.ts'
import { Fatal, type Platform } from '../daemon.ts'
import type { ComposeBackend } from './bgp-backend.ts'
import type { SpeakerFlags } from './flags.ts'
import { composeFrr } from './frr.ts'
import { composeFrrK8s } from './frr-k8s.ts'
import { composeNative, listenAt } from './native.ts'
import type { BgpHost } from './platform.ts'

const BACKENDS: Readonly<Record<BgpMode, ComposeBackend>> = {
  native: composeNative,
  frr: composeFrr,
  'frr-k8s': composeFrrK8s,
}

/** @throws Fatal for an unknown back end, invalid frr-k8s flags, or an invalid listen address */
export function checkBgpType(flags: SpeakerFlags, type = 'native'): void {
  if (!Object.hasOwn(BACKENDS, type))
    throw new Fatal({ op: 'startup', msg: `unsupported BGP implementation type: ${type}` })
  checkPassThrough(flags, type)
  listenAt(flags)
}

function checkPassThrough(flags: SpeakerFlags, type: string): void {
  if (!flags['frrk8s-secret-passthrough']) return
  const flag = '--frrk8s-secret-passthrough requires'
  if (type !== 'frr-k8s') throw new Fatal({ op: 'startup', error: `${flag} METALLB_BGP_TYPE=frr-k8s` })
  if (flags['frrk8s-namespace'] === '')
    throw new Fatal({ op: 'startup', error: `${flag} --frrk8s-namespace to be set` })
}

/** `type` must have passed `checkBgpType`. */
export function composeBgpMode(
  platform: Platform<SpeakerFlags>,
  routes: Routes,
  interfaces: Interfaces,
  type = 'native',
): BgpHost {
  const { flags, kube, log, namespace, clock } = platform
  const node = flags['node-name']
  const frrNamespace = flags['frrk8s-namespace'] || namespace
  const former = type === 'frr-k8s' ? undefined : new FormerConfiguration({ node, frrNamespace, kube, clock, log })
  return {
    ...BACKENDS[type as BgpMode](platform, routes, interfaces, former),
    former,
    gateways: new GatewayPeers({ ...platform, node, interfaces, openRoutes: () => new LinuxDefaultRoutes() }),
    testPorts: { streams: linuxStreams, clock, routerWatch: linuxRouterWatch },
  }
}
