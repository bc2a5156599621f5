/**
 * Finds the mark bits that other nftables tables use, including those that iptables-nft wrote.
 *
 * Marks in iptables-legacy, in eBPF programs and in nftables maps are not found.
 */
import { comparedBits, type ForeignUse, writtenBits } from '../../../core/return-path/index.ts'
import { attributesOf, type NetlinkClient, readText, readUint32, recordsOf } from '../netlink/request.ts'
import { be32, EXPRESSION, FIELDS, KEY_MARK, NFTA_DATA_VALUE } from '../nftables/expressions.ts'
import { GETRULE, RULE } from '../nftables/table.ts'
import { TABLE } from './table.ts'

const FAMILIES: Readonly<Record<number, string>> = { 1: 'inet', 2: 'ip', 3: 'arp', 5: 'netdev', 7: 'bridge', 10: 'ip6' }
const XTABLES = { name: 1, info: 3 } as const
const MARK = be32(KEY_MARK)
const ALL_BITS = 0xffffffff

interface Expression {
  readonly name: string
  readonly values: ReadonlyMap<number, Uint8Array>
}

export function foreignMarks(netlink: NetlinkClient): ForeignUse[] {
  const uses: ForeignUse[] = []
  for (const body of netlink.dump('list nftables rules', GETRULE, new Uint8Array(4))) {
    const rule = attributesOf(body, 4)
    const table = readText(rule.get(RULE.table))
    if (table === TABLE) continue
    const expressions = recordsOf(rule.get(RULE.expressions)).map(parseExpression)
    const markBits = expressions.reduce((bits, _, at) => bits | bitsAt(expressions.slice(at, at + 3)), 0) >>> 0
    if (markBits !== 0)
      uses.push({ name: `nftables chain ${FAMILIES[body[0]!]} ${table} ${readText(rule.get(RULE.chain))}`, markBits })
  }
  return uses
}

function parseExpression(record: Uint8Array): Expression {
  const parts = attributesOf(record, 4)
  return { name: readText(parts.get(EXPRESSION.name)), values: attributesOf(parts.get(EXPRESSION.data)) }
}

/** The bits of a statement that begins with the first expression. */
function bitsAt([first, second, third]: readonly Expression[]): number {
  if (first?.name === 'match' || first?.name === 'target') return xtablesBits(first)
  if (first?.name === 'immediate' && isMark(second, 'sreg')) return constant(first, FIELDS.immediate.data)
  if (!isMark(first, 'dreg')) return 0
  if (second?.name === 'cmp') return constant(second, FIELDS.cmp.data)
  if (second?.name !== 'bitwise' || !second.values.has(FIELDS.bitwise.mask)) return 0
  const [mask, xor] = [constant(second, FIELDS.bitwise.mask), constant(second, FIELDS.bitwise.xor)]
  if (third?.name === 'cmp') return comparedBits(constant(third, FIELDS.cmp.data), mask)
  // A statement that sets bits keeps those of its mask. One that copies between the two marks uses those of its mask.
  const isSetting = isMark(third, 'sreg') && (third?.name === first?.name || xor !== 0)
  return writtenBits(xor, isSetting ? mask ^ ALL_BITS : mask)
}

/** Whether the expression reads a mark into a register (`dreg`) or writes it from one (`sreg`). */
function isMark(expression: Expression | undefined, register: 'dreg' | 'sreg'): boolean {
  if (expression?.name !== 'meta' && expression?.name !== 'ct') return false
  const numbers = FIELDS[expression.name]
  return expression.values.has(numbers[register]) && MARK.equals(expression.values.get(numbers.key)!)
}

function constant({ values }: Expression, field: number): number {
  return readUint32(attributesOf(values.get(field)).get(NFTA_DATA_VALUE))
}

/** The options of `-m mark`, `-m connmark`, `-j MARK` and `-j CONNMARK` all begin with a value and a mask. */
function xtablesBits({ name, values }: Expression): number {
  if (!/^(conn)?mark$/i.test(readText(values.get(XTABLES.name)))) return 0
  const info = values.get(XTABLES.info)
  const bitsOf = name === 'match' ? comparedBits : writtenBits
  return bitsOf(readUint32(info), readUint32(info, 4))
}
