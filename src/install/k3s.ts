/** k3s publishes its command line, with the settings of its configuration file, in an annotation of each Node. */
import type { Node } from './objects.ts'

/** It has `--flag=value` as two words. */
export function argsOf({ metadata }: Node): string[] {
  return JSON.parse(metadata.annotations?.['k3s.io/node-args'] ?? '[]')
}

function valuesOf(node: Node, ...flags: string[]): string[] {
  return argsOf(node).filter((_, index, args) => flags.includes(args[index - 1] ?? ''))
}

export function runsServiceLb(node: Node): boolean {
  const disabled = valuesOf(node, '--disable').flatMap(list => list.split(','))
  return argsOf(node).includes('server') && !disabled.some(name => name.trim() === 'servicelb')
}

export function dataDirectoryOf(node: Node): string {
  return valuesOf(node, '--data-dir', '-d').at(-1) ?? '/var/lib/rancher/k3s'
}
