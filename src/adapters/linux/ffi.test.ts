import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'node:test'
// Koffi chooses its library by the platform, so it is loaded before the test changes that.
import 'koffi'
import { whyNoLinux } from '../../../test/framework/skip.ts'

test('on another system than Linux the module can be imported, and a native call says what it needs', async t => {
  t.mock.property(process, 'platform', 'darwin')
  const { eventfd } = await import('./ffi.ts')
  assert.throws(eventfd, { message: /^this native call needs Linux: int eventfd\(/ })
})

test('a process ends normally if a watched descriptor becomes readable at its end', { skip: whyNoLinux() }, () => {
  const program = `
    import { eventfd, onReadable, write } from '${import.meta.resolve('./ffi.ts')}'
    const fd = eventfd()
    onReadable(fd, () => {})
    process.on('exit', () => write(fd, new Uint8Array(BigUint64Array.of(1n).buffer), 8))`
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', program])
  assert.equal(status, 0, String(stderr))
})
