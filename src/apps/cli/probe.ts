/** `metallbctl probe arp|ndp ADDRESS`: who answers for an address on the nodes' networks. */

import { table } from '../../adapters/system/terminal.ts'
import { type Family, formatAddress, parseAddress } from '../../core/ip/index.ts'
import { Failed } from '../../inspect/failed.ts'
import { answeredAmong } from '../../inspect/source/index.ts'
import { KubeError } from '../../ports/index.ts'
import type { AddressProbe } from '../../speaker-api/index.ts'
import { type Command, EXIT, type Flags, UsageError } from './command.ts'
import { runCommand } from './run-command.ts'
import { CLUSTER, INSTALLATION_ONLY, OUTPUT, SPEAKERS } from './shared-flags.ts'
import { openSpeakers, silenceText } from './speakers.ts'

const FLAGS = {
  'from-node': { type: 'string', value: 'NAME', help: 'probe only from this node (default: from every node)' },
  interface: {
    type: 'string',
    value: 'NAME',
    help: 'probe on this interface (default: those whose subnet contains the address)',
  },
  ...INSTALLATION_ONLY,
  ...CLUSTER,
  ...SPEAKERS,
  ...OUTPUT,
} as const satisfies Flags

const FAMILIES: Readonly<Record<string, Family>> = { arp: 'ipv4', ndp: 'ipv6' }

/** 0: somebody answers; 1: nobody does; 3: usage; 4: the cluster, or each of the speakers, does not answer. */
export const PROBE: Command<typeof FLAGS> = {
  name: 'probe',
  forms: ['arp IPV4-ADDRESS', 'ndp IPV6-ADDRESS'],
  examples: ['arp 192.0.2.10', 'ndp 2001:db8::10'],
  words: ['arp', 'ndp'],
  flags: FLAGS,
  async run({ values, positionals: [protocol = '', text = '', ...more] }) {
    const address = parseAddress(text)
    if (!Object.hasOwn(FAMILIES, protocol) || more.length > 0) throw new UsageError('probe arp or ndp?')
    if (address === undefined || address.family !== FAMILIES[protocol])
      throw new UsageError(`${protocol} ${text}: ${protocol === 'arp' ? 'an IPv4' : 'an IPv6'} address is needed`)
    const node = values['from-node']
    const { speakers, pods, namespace } = await openSpeakers(values, node)
    const replies = await speakers.probeAddress(pods, { ip: formatAddress(address), interface: values.interface })
    if (replies.length === 0)
      throw new Failed(`no speaker runs in namespace ${namespace}${node ? ` on node ${node}` : ''}`)
    const [probes, silent] = [answeredAmong(replies), silenceText(replies)]
    if (probes.length === 0) throw new KubeError('NETWORK', silent)
    process.stdout.write(values.output === 'json' ? `${JSON.stringify(probes, null, 2)}\n` : probesText(probes))
    if (silent.length > 0) process.stderr.write(`metallbctl probe: ${silent}\n`)
    return probes.some(({ neighbors }) => neighbors.some(({ answers }) => answers.length > 0)) ? EXIT.ok : EXIT.failed
  },
}

export const probeCommand = (args: readonly string[]) => runCommand(PROBE, args)

function probesText(probes: readonly AddressProbe[]): string {
  const rows = probes.flatMap(({ node, neighbors }) => {
    if (neighbors.length === 0) return [[node, '-', 'has no route to the address', '']]
    return neighbors.flatMap(({ interface: on, answers }) =>
      answers.length === 0
        ? [[node, on, 'nobody else answers', '']]
        : answers.map(one => [node, on, one.mac, one.node ?? 'no speaker is known to have this MAC']),
    )
  })
  return `${table([['FROM', 'INTERFACE', 'MAC', 'NODE'], ...rows])}\n`
}
