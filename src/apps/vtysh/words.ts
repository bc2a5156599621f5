/**
 * The words of FRR's vtysh that make sense for a speaker with BGP sessions of its own. Each may be shortened, as in
 * vtysh.
 */

import type { SpeakerSessions } from '../../speaker-api/index.ts'
import { knownNeighbors, ofNeighbor, type View, viewJson, viewNamed, viewText } from './show/views.ts'

/** Returns the output. @throws Unknown */
export type Command = (state: SpeakerSessions) => string

/** A command that is not known here, or about something that does not exist. */
export class Unknown extends Error {}

const isShort = (word: string | undefined, whole: string, least = 1): word is string =>
  word !== undefined && word.length >= least && whole.startsWith(word)

/** `line` is what follows `vtysh -c`. @throws Unknown */
export function commandOf(line: string): Command {
  const words = line.trim().split(/\s+/)
  const [verb, ...given] = words.at(-1) === 'json' ? words.slice(0, -1) : words
  if (!isShort(verb, 'show', 2)) throw new Unknown(`% Unknown command: ${line}`)
  const rest = withoutScope(given)
  const [what, ...more] = rest[0] === 'bgp' ? rest.slice(1) : rest
  const print = words.at(-1) === 'json' ? viewJson : viewText
  if (what === undefined) return routesOf(line, print)
  const view = viewNamed(isShort(what, 'bfd', 2) ? 'bfd' : what)
  if (typeof view === 'string') throw new Unknown(`% Unknown command: ${line}`)
  if (view.name === 'neighbors') return neighbors(view, more, line, print)
  const allowed: Readonly<Record<string, string>> = { ipv4: 'unicast', ipv6: 'unicast', bfd: 'peers' }
  const [extra, ...others] = more
  if (others.length > 0 || (extra !== undefined && !(allowed[view.name] ?? '').startsWith(extra)))
    throw new Unknown(`% Unknown command: ${line}`)
  return state => print(view, [state])
}

/** `show ip bgp`, `show bgp vrf NAME`: the sessions of all VRFs are shown together. */
function withoutScope(words: readonly string[]): readonly string[] {
  const [first, ...rest] = words[0] === 'ip' ? words.slice(1) : words
  if (first !== 'bgp' || rest[0] !== 'vrf') return first === undefined ? [] : [first, ...rest]
  return [first, ...rest.slice(2)]
}

type Print = typeof viewText

/** `show bgp` shows the routes of both families. */
function routesOf(line: string, print: Print): Command {
  const views = ['ipv4', 'ipv6'].map(viewNamed).filter(view => typeof view !== 'string')
  if (!/\bbgp\b/.test(line)) throw new Unknown(`% Unknown command: ${line}`)
  return state => views.map(view => print(view, [state])).join('')
}

function neighbors(view: View, [address, what, ...more]: readonly string[], line: string, print: Print): Command {
  if (more.length > 0 || (what !== undefined && !isShort(what, 'advertised-routes', 3)))
    throw new Unknown(`% Unknown command: ${line}`)
  return state => {
    const found = ofNeighbor([state], address)
    if (found.length === 0 && address !== undefined)
      throw new Unknown(`% No such neighbor: ${address}; there are: ${knownNeighbors([state])}`)
    return what === undefined
      ? print(view, address === undefined ? [state] : found)
      : found.map(routesOf('bgp', print)).join('')
  }
}
