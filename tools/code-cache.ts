/** Writes V8's code cache for the bundle of the speaker, whose start delays announcements. */
import { execFileSync } from 'node:child_process'
import { writeCodeCache } from '../src/adapters/system/code-cache.ts'
import { KNOWN_NODE_FLAGS } from '../src/adapters/system/node-flags.ts'

export const CACHED_BUNDLE = 'speaker.js'

/** `node` is the program that will run the bundles. */
export function addCodeCache(bundles: string, node = process.execPath): void {
  // With a fixed seed, the same bundle gives the same bytes.
  execFileSync(node, [...KNOWN_NODE_FLAGS, '--random-seed=1', import.meta.filename, `${bundles}/${CACHED_BUNDLE}`])
}

if (import.meta.main) writeCodeCache(process.argv[2]!)
