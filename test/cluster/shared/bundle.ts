/** Takes a bundle of a running installation, with the real logs of its Pods. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { dir, metallbctl, shell } from '../../framework/kubernetes/cluster.ts'

const FILE = join(dir, 'bundle.tgz')

/** Returns the names of its files, and their text as one. */
export async function takeBundle(): Promise<{ files: string[]; text: string }> {
  const { code, stderr } = await metallbctl('bundle', '--output', FILE)
  assert.equal(code, 0, stderr)
  return { files: (await shell(`tar -tf ${FILE}`)).split('\n'), text: await shell(`tar -xOf ${FILE}`) }
}

/** A file of the last bundle. */
export function readFromBundle(path: string): Promise<string> {
  return shell(`tar -xOf ${FILE} metallb-bundle/${path}`)
}

export function assertLacks(text: string, secret: string): void {
  assert.deepEqual(
    text.split('\n').filter(line => line.includes(secret)),
    [],
  )
}
