/**
 * All that any release of ours has stored must still open. Each folder has files that the programs of one release
 * wrote, most of them in that release's lab, so nobody may edit them. Two builds from before 0.1.0 are named by their
 * commits. A release that stores something in a new form gets a folder too.
 *
 * - `objects.yaml`: the output of `kubectl get` for a pool and three Services. From 0.2.0 on, the controller ran with
 *   `--no-fail-back`. In `afd9adb` there is also a peer with its Secret.
 * - `bundle.tgz`: `metallbctl bundle --service default/web` of a lab with the same Services.
 * - `values.yaml`: the values that Helm computed for an installation, which `--reuse-values` keeps for good.
 * - `job.yaml`: the Job's Secret, and the objects that the Job made of the value `addresses`.
 * - The other files have the objects of the one situation that they are named after.
 */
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
