// node compile.ts BUNDLE...: writes the code caches of these files, for the Node that runs this.
import { readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { CACHE_ENDING, checksumOf, compile } from '../../src/adapters/system/code-cache.ts'

for (const file of process.argv.slice(2)) {
  const source = readFileSync(file)
  // The name gets into the cache, which must not depend on the folder. V8 would store a substring with its whole path.
  const name = Buffer.from(basename(file)).toString()
  // V8 would compile each function only at its first call, and the cache would have none of them.
  setFlagsFromString('--no-lazy')
  const script = compile(source, name)
  // The cache records the flags, which must be those of a daemon again.
  setFlagsFromString('--lazy')
  const data = script.createCachedData()
  writeFileSync(file + CACHE_ENDING, Buffer.concat([checksumOf(source, data), data]))
}
