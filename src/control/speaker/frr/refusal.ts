/** FRR says only in text why it refuses a configuration: it quotes the lines at fault. Only this file reads that. */

import type { Peer } from '../../../core/config/index.ts'
import type { FrrSettings } from './config.ts'
import { maskOutput, withSource } from './mask.ts'
import { neighborName } from './neighbor.ts'

export interface FrrRefusal {
  /** For people, and without secrets. */
  readonly why: string
  /** The peers of which FRR quotes a line. */
  readonly peers: readonly Peer[]
  /** Whether FRR quotes a line of the ConfigMap `bgpextras`. */
  readonly quotesExtras: boolean
}

/** `output` is what FRR printed when it was given these settings. */
export function readRefusal(output: string, { peers, extras = '' }: FrrSettings): FrrRefusal {
  const printed = spaced(output)
  const quotes = (line: string) => line.trim() !== '' && printed.includes(spaced(line))
  const extrasLine = extras.split('\n').findIndex(quotes) + 1
  const source = extrasLine > 0 ? `line ${extrasLine} of the ConfigMap bgpextras` : 'the log of the container reloader'
  return {
    why: `FRR refused its configuration: ${withSource(maskOutput(output), source)}`,
    peers: peers.filter(peer => quotes(`neighbor ${neighborName(peer)}`)),
    quotesExtras: extrasLine > 0,
  }
}

/** Puts one space on both sides of each word, so that only whole words match. */
function spaced(text: string): string {
  return ` ${text.trim().replace(/\s+/g, ' ')} `
}
