import { readFileSync } from 'node:fs'
import { parseAllDocuments } from 'yaml'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'

/** The objects of a file in deploy/all-in-one. Each call returns new ones, so the caller may change them. */
export function readAllInOne(flavour: string): KubeObject[] {
  const text = readFileSync(`deploy/all-in-one/metallb-${flavour}.yaml`, 'utf8')
  return parseAllDocuments(text).flatMap(document => document.toJS() ?? [])
}
