/** Loads a CommonJS bundle with V8's code cache, which the build has put beside it. That saves parsing it. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { compileFunction } from 'node:vm'

const PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname']
export const CODE_CACHE_SUFFIX = '.cache'

/** Returns the exports. V8 ignores a cache that was made by another version or with other flags. */
export function requireWithCache(filename: string): unknown {
  const cache = filename + CODE_CACHE_SUFFIX
  const cachedData = existsSync(cache) ? readFileSync(cache) : undefined
  const run = compileFunction(readFileSync(filename, 'utf8'), PARAMETERS, { filename, cachedData })
  const loaded = { exports: {} }
  run(loaded.exports, createRequire(filename), loaded, filename, dirname(filename))
  return loaded.exports
}

export function writeCodeCache(filename: string): void {
  const { cachedData } = compileFunction(readFileSync(filename, 'utf8'), PARAMETERS, { produceCachedData: true })
  writeFileSync(filename + CODE_CACHE_SUFFIX, cachedData!)
}
