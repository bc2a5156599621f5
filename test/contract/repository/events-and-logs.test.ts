/** Users search for events and log messages, so the daemons must have those of the reference and those of upstream. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { buildSync } from 'esbuild'

/** These quote events and messages without writing them. */
const NOT_DAEMONS = ['**/*.{test,d}.ts', 'src/{testing,lab,inspect,page}/**', 'src/apps/{cli,console}/**']

/** Compiled, so that neither a comment nor a type counts. */
const code = buildSync({
  entryPoints: globSync('src/**/*.ts', { exclude: NOT_DAEMONS }),
  outdir: 'build',
  write: false,
  minifyWhitespace: true,
})
  .outputFiles.map(({ text }) => text)
  .join('\n')

const documentedReasons = readFileSync('docs/reference/events.md', 'utf8')
  .match(/(?<=^\| )`.*?`(?= \|)/gm)!
  .flatMap(cell => cell.replaceAll('`', '').split(', '))

test('the reference lists the events that the daemons write', () => {
  const event = /(?:type:"(?:Normal|Warning)",reason:|event\([^()]*?"(?:Normal|Warning)",)"([^"]+)"/g
  const reasons = [...code.matchAll(event)].map(([, reason]) => reason!)
  assert.ok(reasons.length > 12)
  for (const reason of reasons) assert.ok(documentedReasons.includes(reason), reason)
})

test('the daemons have every event of the reference', () => {
  const missing = documentedReasons.filter(reason => !code.includes(`"${reason}"`))
  assert.deepEqual(missing, [])
})

test("the daemons have upstream's log messages", () => {
  const messages = readFileSync(new URL('upstream-log-messages.txt', import.meta.url), 'utf8').match(/.+/g)!
  // ARP and NDP share their messages, which have a variable for the protocol.
  const filled = ['ARP', 'NDP'].map(protocol => code.replace(/\$\{protocol\}/g, protocol)).join('\n')
  const missing = messages.filter(message => !filled.includes(message))
  assert.deepEqual(missing, [])
})
