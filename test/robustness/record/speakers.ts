/** Finds the speakers' processes by their nodes' network namespaces, and records their starts, ends and stalls. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import type { NodePlan } from '../../../src/lab/index.ts'
import type { Recorder } from '../../framework/guarantees/history.ts'
import { stallMeter } from './stalls.ts'

const POLL_MS = 200

export type SpeakerListener = (node: NodePlan, pid: number) => void

/** Undefined if the process has ended meanwhile. */
function unlessGone<T>(use: () => T): T | undefined {
  try {
    return use()
  } catch (error) {
    if (['ENOENT', 'ESRCH', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined
    throw error
  }
}

function isSpeaker(pid: number): boolean {
  return /metallb\.[jt]s\0speaker\0/.test(unlessGone(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8')) ?? '')
}

function speakerOn({ netns }: NodePlan): number | undefined {
  const { ino } = statSync(`/run/netns/${netns}`)
  const pids = readdirSync('/proc').map(Number).filter(Boolean)
  return pids.find(pid => unlessGone(() => statSync(`/proc/${pid}/ns/net`).ino) === ino && isSpeaker(pid))
}

export function runsSpeaker(node: NodePlan): boolean {
  return speakerOn(node) !== undefined
}

export function watchSpeaker(node: NodePlan, record: Recorder, onStart: SpeakerListener): Disposable {
  const recordStall = stallMeter(node.name, record)
  let pid: number | undefined
  return setInterval(() => {
    if (pid === undefined) {
      pid = speakerOn(node)
      if (pid === undefined) return
      record({ kind: 'speaker', node: node.name, state: 'started' })
      unlessGone(() => onStart(node, pid!))
    } else if (isSpeaker(pid)) {
      unlessGone(() => recordStall(pid!))
    } else {
      pid = undefined
      record({ kind: 'speaker', node: node.name, state: 'ended' })
    }
  }, POLL_MS)
}
