/** `metallbctl show bgp`: queries each speaker for its BGP and BFD sessions. */

import { Failed } from '../../inspect/failed.ts'
import { answeredAmong } from '../../inspect/source/index.ts'
import { KubeError } from '../../ports/index.ts'
import { knownNeighbors, ofNeighbor, type View, viewJson, viewNamed, viewText } from '../vtysh/show/views.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from './command.ts'
import { runCommand } from './run-command.ts'
import { CLUSTER, INSTALLATION_ONLY, OUTPUT, SPEAKERS } from './shared-flags.ts'
import { openSpeakers, silenceText } from './speakers.ts'

const FLAGS = {
  node: { type: 'string', value: 'NAME', help: 'query only the speaker on this node' },
  ...INSTALLATION_ONLY,
  ...CLUSTER,
  ...SPEAKERS,
  ...OUTPUT,
} as const satisfies Flags

type Values = Given<typeof FLAGS>['values']

/**
 * Exit codes: 0 shown; 1 no such neighbor or node; 3 usage; 4 the cluster or one of the speakers does not answer. The
 * answers of the other speakers are shown.
 */
export const SHOW: Command<typeof FLAGS> = {
  name: 'show',
  forms: ['bgp summary|neighbor [ADDRESS]|ipv4|ipv6|running-config|bfd'],
  examples: ['bgp summary', 'bgp neighbor 192.0.2.1'],
  words: ['bgp', 'summary', 'neighbor', 'ipv4', 'ipv6', 'running-config', 'bfd'],
  flags: FLAGS,
  async run({ values, positionals: words }) {
    if (words.length === 0) throw new UsageError('give the topic bgp and at most one view')
    // Also without `bgp`, and `bfd peers`, as people type them for FRR.
    const [what = 'summary', ...rest] = words[0] === 'bgp' ? words.slice(1) : words
    const view = viewNamed(what)
    if (typeof view === 'string') throw new UsageError(view)
    const [neighbor, ...more] = view.name === 'bfd' && 'peers'.startsWith(rest[0] ?? '') ? rest.slice(1) : rest
    if (more.length > 0) throw new UsageError('give the topic bgp and at most one view')
    if (neighbor !== undefined && view.name !== 'neighbors') throw new UsageError(`bgp ${what} ${neighbor}: unknown`)
    return show(view, neighbor, values)
  },
}

export const showCommand = (args: readonly string[]) => runCommand(SHOW, args)

async function show(view: View, neighbor: string | undefined, values: Values): Promise<number> {
  const { node, output } = values
  const { speakers, pods, namespace } = await openSpeakers(values, node)
  const answers = await speakers.sessions(pods)
  const on = node === undefined ? '' : ` on node ${node}`
  if (answers.length === 0) throw new Failed(`no speaker pod in namespace ${namespace}${on}`)
  const [states, silent] = [answeredAmong(answers), silenceText(answers)]
  const shown = ofNeighbor(states, neighbor)
  if (shown.length === 0 && silent.length > 0) throw new KubeError('NETWORK', silent)
  if (shown.length === 0) throw new Failed(`no neighbor ${neighbor}${on}, only ${knownNeighbors(states)}`)
  process.stdout.write(output === 'json' ? viewJson(view, shown) : viewText(view, shown))
  if (silent.length > 0) process.stderr.write(`metallbctl show: ${silent}\n`)
  return silent.length > 0 ? EXIT.unreachable : EXIT.ok
}
