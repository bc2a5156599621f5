/** Builds the speaker's membership from flags and files: memberlist and heartbeats. */

import { pods } from '../../api/index.ts'
import {
  BindAddressWatch,
  CombinedMembership,
  disabledMembership,
  followSpeakers,
  KeyChange,
  Majority,
  MemberlistMembership,
  memberlistMetricsTask,
  NeighborRefresh,
  OwnSubnets,
  RefusedPackets,
} from '../../control/speaker/membership/index.ts'
import { type Address, parseAddress } from '../../core/ip/index.ts'
import type { AddressScans, Interfaces, Membership, Task } from '../../ports/index.ts'
import { DEFAULT_DETECTION_MS } from '../../protocols/heartbeat/index.ts'
import type { SpeakerState } from '../../speaker-api/index.ts'
import { Fatal } from '../daemon.ts'
import { keepOf } from './caches.ts'
import { readDetectionMs, readPauseWaitMs } from './detection-time.ts'
import { readDuration, type SpeakerFlags } from './flags.ts'
import { readMemberlistConfig } from './memberlist-config.ts'
import { KeyReload, keyringOf, readSecrets } from './memberlist-keys.ts'
import type { SpeakerPlatform } from './platform.ts'

const DEFAULT_ML_PORT = 7946
/** Missing heartbeats count for at least this long although memberlist still reaches the node. */
const TRUST_MS = 10_000

export type MembershipTroubles = Pick<SpeakerState, 'refusedPackets' | 'failedProbes' | 'lostAddress'>

export interface ComposedMembership {
  readonly membership: Membership
  readonly troubles: () => MembershipTroubles
  /** In order of their start. */
  readonly tasks: readonly Task[]
  /** Tells the watchdog of the heartbeats that the main thread is busy, and not blocked. */
  readonly onProgress?: () => void
  readonly isShortOfCpu?: () => boolean
  readonly watchAddress?: (interfaces: Interfaces) => BindAddressWatch
  readonly refreshNeighbors?: (links: Interfaces & AddressScans) => Task
  /** The task must start before the speaker announces, because the subnets decide elections. */
  readonly watchSubnets?: (interfaces: Interfaces, excludes: (name: string) => boolean) => Task
  readonly heartbeatPort?: number
}

const hasMembership = (flags: SpeakerFlags) => flags['ml-bindaddr'] !== '' && flags['ml-labels'] !== ''

/** @throws Fatal for an invalid address or port, and for flags that need memberlist or heartbeats if these are off */
export function checkMembership(flags: SpeakerFlags): void {
  if (hasMembership(flags)) {
    const { heartbeatPort } = readEndpoint(flags)
    const flag = flagThatNeedsHeartbeats(flags)
    if (heartbeatPort > 0 || flag === undefined) return
    const error = `${flag} needs heartbeats`
    throw new Fatal({ op: 'startup', error, msg: 'heartbeat-port=0 turns heartbeats off' })
  }
  const flag = flagThatNeedsMemberlist(flags)
  if (flag === undefined) return
  const error = `${flag} needs ml-bindaddr and ml-labels`
  throw new Fatal({ op: 'startup', error, msg: 'speakers cannot see each other without memberlist' })
}

function flagThatNeedsMemberlist(flags: SpeakerFlags): string | undefined {
  if (flags['require-majority']) return 'require-majority'
  return flagThatNeedsHeartbeats(flags) ?? (readDuration(flags, 'hold-down') > 0 ? 'hold-down' : undefined)
}

function flagThatNeedsHeartbeats(flags: SpeakerFlags): string | undefined {
  if (readDetectionMs(flags) !== DEFAULT_DETECTION_MS) return 'failure-detection-time'
  return flags['fast-failover'] ? 'fast-failover' : undefined
}

/** @throws Fatal if flags, key or file are invalid */
export function composeMembership(platform: SpeakerPlatform): ComposedMembership {
  const { flags, host, log, metrics, informers, namespace, clock, random } = platform
  const labelSelector = flags['ml-labels']
  if (!hasMembership(flags)) return { membership: disabledMembership(log), troubles: () => ({}), tasks: [] }
  const { address, port, heartbeatPort } = readEndpoint(flags)
  const text = flags['ml-bindaddr']
  const config = readMemberlistConfig(flags, log)
  const directory = flags['ml-secret-key-path']
  const secrets = readSecrets(directory)
  const common = { node: flags['node-name'], clock, random, log }
  const peers = { pods: informers.of(pods, { namespace, labelSelector, project: keepOf.pod }), family: address.family }
  const keyring = keyringOf(secrets, config)
  const memberlist = new MemberlistMembership({
    ...common,
    address,
    port,
    config,
    peers,
    metrics,
    streams: host.streams,
    heartbeats: heartbeatPort > 0,
    open: () => host.openUdp({ address: text, port }),
    ...(keyring && { keyring }),
  })
  const refused = new RefusedPackets('heartbeat', { clock, log, metrics })
  const detectionMs = readDetectionMs(flags)
  const heartbeats =
    heartbeatPort === 0
      ? undefined
      : host.createHeartbeats({
          node: common.node,
          address,
          port: heartbeatPort,
          fastFailover: flags['fast-failover'],
          detectionMs,
          secrets,
          clock,
          follow: found => followSpeakers(peers, common.node, found),
          refused: packets => refused.note(packets),
        })
  const trustMs = Math.max(TRUST_MS, 10 * config.probeIntervalMs) + detectionMs - DEFAULT_DETECTION_MS
  const membership = new CombinedMembership({
    node: common.node,
    memberlist,
    trustMs,
    clock,
    log,
    absenceMs: readDuration(flags, 'quiet-takeover'),
    pauseWaitMs: readPauseWaitMs(flags),
    ...(flags['require-majority'] && { majority: new Majority(peers.pods) }),
    heartbeats,
  })
  const apply = (fresh: readonly Uint8Array[]) => {
    memberlist.keyring = keyringOf(fresh, config)
    if (heartbeats !== undefined) heartbeats.secrets = fresh
  }
  const reload = secrets.length > 0 && new KeyReload(directory, log, new KeyChange({ secrets, apply, clock, log }))
  const memberlistMetrics = memberlistMetricsTask(memberlist, metrics, clock, update => metrics.onScrape(update))
  return {
    membership,
    heartbeatPort,
    troubles() {
      const refusedPackets = [...memberlist.refused.recent(), ...refused.recent()]
      const failedProbes = memberlist.failedProbes()
      return { ...(refusedPackets.length > 0 && { refusedPackets }), ...(failedProbes.length > 0 && { failedProbes }) }
    },
    tasks: [memberlistMetrics, ...(reload ? [reload] : []), orFatal(membership)],
    onProgress: () => heartbeats?.pulse?.(),
    isShortOfCpu: () => heartbeats?.isShortOfCpu ?? false,
    refreshNeighbors: links => new NeighborRefresh({ links, silent: () => membership.silentAddresses() }),
    watchSubnets: (interfaces, excludes) =>
      new OwnSubnets({
        address,
        interfaces,
        excludes,
        publish: (subnets, withoutNdp) => membership.publishSubnets(subnets, withoutNdp),
      }),
    watchAddress: interfaces =>
      new BindAddressWatch({
        address,
        interfaces,
        membership,
        watches: informers,
        pods: peers.pods,
        pod: { namespace, name: platform.pod.name, uid: platform.pod.uid },
        recorder: platform.recorder,
        restart: () => host.restart(),
        clock,
        log,
      }),
  }
}

/** Turns a failed start, for example because of a used port, into a Fatal error with its own message. */
function orFatal(membership: CombinedMembership): Task {
  const failed = (error: unknown) => {
    throw new Fatal({ op: 'startup', error, msg: 'failed to create memberlist' })
  }
  const { name } = membership
  const [stop, ready] = [() => membership.stop(), () => membership.ready()]
  return { name, start: () => membership.start().catch(failed), stop, ready }
}

/** Reads the address and ports of memberlist and heartbeats. Heartbeat port 0 turns heartbeats off. @throws Fatal */
function readEndpoint(flags: SpeakerFlags) {
  const address = readAddress(flags['ml-bindaddr'])
  const port = readPort('ml-bindport', flags['ml-bindport'], DEFAULT_ML_PORT)
  const heartbeatPort = readPort('heartbeat-port', flags['heartbeat-port'], port === 65_535 ? port - 1 : port + 1, 0)
  return { address, port, heartbeatPort }
}

function readAddress(text: string): Address {
  const address = parseAddress(text)
  if (address !== undefined && address.value !== 0n) return address
  const error = `ml-bindaddr: "${text}" is not an IP address that other speakers can reach`
  throw new Fatal({ op: 'startup', error, msg: 'failed to create memberlist' })
}

function readPort(flag: string, text: string, byDefault: number, min = 1): number {
  if (text === '') return byDefault
  if (/^[0-9]{1,5}$/.test(text) && Number(text) >= min && Number(text) < 65_536) return Number(text)
  throw new Fatal({ op: 'startup', error: `unable to parse ${flag}`, msg: `"${text}" is not a port number` })
}
