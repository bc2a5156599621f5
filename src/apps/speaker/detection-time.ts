/** Decides how long a node may be silent before it counts as dead. */
import { DEFAULT_DETECTION_MS, TOLERANT_DETECTION_MS } from '../../protocols/heartbeat/index.ts'
import { Fatal } from '../daemon.ts'
import { readDuration, type SpeakerFlags } from './flags.ts'
import type { SpeakerPlatform } from './platform.ts'

/** Kubernetes itself reports a node as not ready after 40 to 50 s. */
const MAX_DETECTION_MS = 30_000

/** The time that the flags ask for. @throws Fatal */
export function readDetectionMs(flags: SpeakerFlags): number {
  const provided = flags['failure-detection-time']
  if (provided === '') return DEFAULT_DETECTION_MS
  const ms = readDuration(flags, 'failure-detection-time')
  if (ms < DEFAULT_DETECTION_MS || ms > MAX_DETECTION_MS) {
    const msg = `invalid --failure-detection-time, must be ${DEFAULT_DETECTION_MS}ms to ${MAX_DETECTION_MS / 1000}s`
    throw new Fatal({ op: 'startup', msg, provided })
  }
  if (ms === DEFAULT_DETECTION_MS || !flags['fast-failover']) return ms
  throw new Fatal({ op: 'startup', msg: '--failure-detection-time and --fast-failover exclude each other', provided })
}

/**
 * The time for a Pod that was written for upstream, unless a flag says otherwise. No node agent keeps connections
 * there, so a fast failover would reset them in each link flap, and upstream's chart 0.14 cannot pass a flag.
 */
export function chooseDetectionMs({ flags, pod }: Pick<SpeakerPlatform, 'flags' | 'pod'>): number | undefined {
  const isTold = flags['failure-detection-time'] !== '' || flags['fast-failover']
  return pod.lacksHeartbeatPort && !isTold ? TOLERANT_DETECTION_MS : undefined
}
