/** Files that may be replaced at any time, as kubelet does with those of a service account. */
import { readFileSync, statSync } from 'node:fs'
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'

export class FollowedFiles {
  readonly #seen = new Map<string, string>()

  /** Returns the text. From now on, `changed` also checks this file. */
  read(path: string): string {
    this.#seen.set(path, versionOf(path))
    return legacyHookDecode(readFileSync(path))
  }

  /** Whether one of the files has changed or is missing. */
  changed(): boolean {
    return [...this.#seen].some(([path, version]) => versionOf(path) !== version)
  }
}

function versionOf(path: string): string {
  const stat = statSync(path, { throwIfNoEntry: false })
  return stat === undefined ? '' : `${stat.ino} ${stat.mtimeMs} ${stat.size}`
}
