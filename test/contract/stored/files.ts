/** Reads the files that earlier releases wrote. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { parseManifests } from '../../framework/deploy/manifests.ts'

/** The releases that have a file of this name. */
export function releasesWith(file: string): string[] {
  const releases = globSync(`*/${file}`, { cwd: import.meta.dirname }).map(dirname)
  assert.ok(releases.length > 0, `no release has the file ${file}`)
  return releases.sort()
}

export function pathOf(release: string, file: string): string {
  return join(import.meta.dirname, release, file)
}

export function objectsIn(release: string, file: string): KubeObject[] {
  return parseManifests(readFileSync(pathOf(release, file), 'utf8')) as KubeObject[]
}

export function ofKind<T extends KubeObject>(kind: string, objects: readonly KubeObject[]): T[] {
  return objects.filter(object => object.kind === kind) as T[]
}
