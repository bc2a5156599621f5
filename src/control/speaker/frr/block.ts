/** The text of frr.conf: lines, and the lines that belong to them. */

export interface Block {
  readonly line: string
  /** Indented below it. */
  readonly lines?: readonly Block[]
  /** Closes the block where FRR needs that to know which lines belong to it. */
  readonly end?: string
}

export function textOf(blocks: readonly Block[]): string {
  return `${linesOf(blocks).join('\n')}\n`
}

function linesOf(blocks: readonly Block[], indent = ''): string[] {
  return blocks.flatMap(({ line, lines = [], end }) => [
    `${indent}${line}`,
    ...linesOf(lines, `${indent}  `),
    ...(end === undefined ? [] : [`${indent}${end}`]),
  ])
}

/** A line for each text. */
export function plain(...texts: readonly string[]): Block[] {
  return texts.map(line => ({ line }))
}
