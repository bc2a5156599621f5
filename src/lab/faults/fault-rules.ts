/** Partitions and packet loss on the LAN, and the nftables rules on its bridge that cause them. */
export interface LanFaults {
  /** Machines of different groups cannot reach each other. A machine without a group reaches all. */
  readonly groups: readonly (readonly string[])[]
  /** Percentage of frames dropped in each direction on a machine's link, by the name of the machine. */
  readonly loss: ReadonlyMap<string, number>
  /** Frames from the first machine to the second are dropped. */
  readonly oneWay: readonly (readonly [from: string, to: string])[]
}

export const NO_FAULTS: LanFaults = { groups: [], loss: new Map(), oneWay: [] }

/** Input for `nft -f`, which replaces the previous rules in one transaction. */
export function faultRules({ groups, loss, oneWay }: LanFaults): string {
  const partitions = groups.flatMap((group, i) =>
    groups.filter((_, j) => j !== i).map(other => `iifname ${portSet(group)} oifname ${portSet(other)} drop`),
  )
  // nft refuses a comparison with 100, which is beyond the range of the random number.
  const chance = (percent: number) => (percent < 100 ? `numgen random mod 100 < ${percent} ` : '')
  const losses = [...loss].flatMap(([name, percent]) =>
    ['iifname', 'oifname'].map(side => `${side} "${name}" ${chance(percent)}drop`),
  )
  const directed = oneWay.map(([from, to]) => `iifname "${from}" oifname "${to}" drop`)
  const rules = ['type filter hook forward priority 0; policy accept;', ...partitions, ...losses, ...directed]
  return [
    'add table bridge faults',
    'delete table bridge faults',
    'table bridge faults {',
    '  chain forward {',
    ...rules.map(rule => `    ${rule}`),
    '  }',
    '}\n',
  ].join('\n')
}

function portSet(names: readonly string[]): string {
  return `{ ${names.map(name => `"${name}"`).join(', ')} }`
}
