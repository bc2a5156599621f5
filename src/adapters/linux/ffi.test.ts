import assert from 'node:assert/strict'
import { test } from 'node:test'
// Koffi chooses its library by the platform, so it is loaded before the test changes that.
import 'koffi'

test('on another system than Linux the module can be imported, and a native call says what it needs', async t => {
  t.mock.property(process, 'platform', 'darwin')
  const { eventfd } = await import('./ffi.ts')
  assert.throws(eventfd, { message: /^this native call needs Linux: int eventfd\(/ })
})
