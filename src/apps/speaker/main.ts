/** `metallb speaker`: announces Service addresses from this node, with ARP and NDP or with BGP. */

import { linuxRouterWatch, trimHeap } from '../../adapters/linux/index.ts'
import { CERTIFICATE_ANNOTATION } from '../../api/index.ts'
import { STATE_PATH } from '../../speaker-api/index.ts'
import { type Composition, type Daemon, Fatal, type Platform, runDaemon } from '../daemon.ts'
import { checkBgpType } from './bgp-modes.ts'
import { composeSpeaker, merge, type Speaker } from './compose.ts'
import { FEATURES, type SpeakerContext } from './features/index.ts'
import { checkArpRate, DURATIONS, readDuration, type SpeakerFlags, speakerFlags } from './flags.ts'
import { readHealthAddress } from './health-address.ts'
import { linuxHost } from './linux.ts'
import { checkMembership } from './membership.ts'
import { stateRoute } from './state.ts'

const speaker: Daemon<typeof speakerFlags> = {
  name: 'speaker',
  flags: speakerFlags,
  probeHost: '127.0.0.1',
  startsThread: true,
  check(flags) {
    if (flags['node-name'] === '')
      throw new Fatal({ error: 'must specify --node-name or METALLB_NODE_NAME', msg: 'missing configuration' })
    const provided = flags['bgp-debounce-timeout']
    if (!/^[1-9][0-9]*$/.test(provided))
      throw new Fatal({
        op: 'startup',
        msg: 'invalid BGP debounce timeout value, must be a positive integer value',
        provided,
      })
    for (const flag of DURATIONS) readDuration(flags, flag)
    checkArpRate(flags)
    checkMembership(flags)
    readHealthAddress(flags)
    checkBgpType(flags, process.env.METALLB_BGP_TYPE)
  },
  compose,
}

async function compose(platform: Platform<SpeakerFlags>): Promise<Composition> {
  const host = await linuxHost(platform)
  const composeFeatures = (context: SpeakerContext) =>
    FEATURES.map(feature => feature({ ...context, kube: platform.kube }))
  const composed = composeSpeaker({ ...platform, host }, composeFeatures)
  // Compiling the program and reading the first lists leave several MB of freed memory behind.
  void composed.announcing.whenLoaded().then(trimHeap)
  return {
    routes: composeRoutes(composed),
    plainMetricsHost: platform.flags.host,
    serves: fingerprint => composed.parts.annotations.set(CERTIFICATE_ANNOTATION, fingerprint),
    tasks: composed.tasks,
  }
}

function composeRoutes({ parts, features, announcing, config }: Speaker): Composition['routes'] {
  const { node, flags, bgpSide, membershipSide, bindAddress } = parts
  const state = stateRoute({
    node,
    announcing,
    config,
    bgp: bgpSide.bgp,
    troubles: () => ({
      ...membershipSide.troubles(),
      lostAddress: bindAddress?.isViewFrozen ? flags['ml-bindaddr'] : undefined,
      ...merge(features.map(feature => feature.state?.())),
    }),
    learned: () => ({
      dataPlane: parts.dataPlane.current(),
      blockedChecks: parts.blockedChecks.current(),
    }),
    frrK8s: bgpSide.frrK8s,
    connections: linuxRouterWatch,
  })
  return { [STATE_PATH]: state, ...merge(features.map(({ routes }) => routes)) }
}

export const main = (args: readonly string[]) => runDaemon(speaker, args)
