// Fails while npm has a newer Node.js of the images' major version, whose security fixes they would lack.
// It is no part of the tests, because its result changes without a commit.
import { spawnSync } from 'node:child_process'
import { NODE_VERSION, nodePackage } from '../image/node.ts'

const range = `${nodePackage('x64')}@^${NODE_VERSION}`
const { status, stdout } = spawnSync('npm', ['view', range, 'version', '--json'], { encoding: 'utf8' })
if (status !== 0) fail('npm could not list the versions of Node.js, so it is not known whether ours is the newest')

// npm prints a single version as a string, and several as a list in no particular order.
const versions: string[] = [JSON.parse(stdout)].flat()
const newest = versions.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1)
if (newest !== NODE_VERSION)
  fail(`the images have Node.js ${NODE_VERSION}, but ${newest} exists: docs/release.md says how to update`)
console.log(`Node.js ${NODE_VERSION} is the newest of its major version.`)

function fail(message: string): never {
  console.error(`metallb: ${message}`)
  process.exit(1)
}
