/** Decides how long a node may be silent before it counts as dead. */
import { MAX_PAUSE_MS } from '../../core/announcement/index.ts'
import { DEFAULT_DETECTION_MS } from '../../protocols/heartbeat/index.ts'
import { Fatal } from '../daemon.ts'
import { readDuration, type SpeakerFlags } from './flags.ts'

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

/** How much longer some addresses wait for a silent node. Undefined if a flag sets one time for all of them. */
export function readPauseWaitMs(flags: SpeakerFlags): number | undefined {
  const isSet = flags['failure-detection-time'] !== '' || flags['fast-failover']
  return isSet ? undefined : MAX_PAUSE_MS - DEFAULT_DETECTION_MS
}
