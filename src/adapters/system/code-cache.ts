/**
 * Loads a bundle with the bytecode that the build has compiled for it. The cache is a file beside the bundle: a
 * checksum, and V8's data. Without a usable one, V8 compiles the bundle as it does any other file.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { Script } from 'node:vm'

export const CACHE_ENDING = '.cache'
const CHECKSUM_BYTES = 32

/** Runs a CommonJS file, and returns its exports. */
export function requireCached(file: string): unknown {
  const requireBeside = createRequire(file)
  // Node reads a source map only for a file that it loads itself.
  if (process.sourceMapsEnabled) return requireBeside(file)
  const module = { exports: {} }
  compileCached(file).runInThisContext()(module.exports, requireBeside, module, file, dirname(file))
  return module.exports
}

/** The result's `cachedDataRejected` is false if V8 has taken the cache, and undefined if there was none to offer. */
export function compileCached(file: string): Script {
  const source = readFileSync(file)
  return compile(source, file, readCache(file, source))
}

export function compile(source: Buffer, filename: string, cachedData?: Buffer): Script {
  const text = `(function (exports, require, module, __filename, __dirname) {${source}\n})`
  return new Script(text, { filename, cachedData })
}

/** V8 compares only the length of the source, and would crash on damaged data. So the checksum covers both. */
export function checksumOf(source: Buffer, data: Buffer): Buffer {
  return createHash('sha256').update(source).update(data).digest()
}

function readCache(file: string, source: Buffer): Buffer | undefined {
  let cache: Buffer
  try {
    cache = readFileSync(file + CACHE_ENDING)
  } catch {
    return undefined
  }
  const data = cache.subarray(CHECKSUM_BYTES)
  return checksumOf(source, data).equals(cache.subarray(0, CHECKSUM_BYTES)) ? data : undefined
}
