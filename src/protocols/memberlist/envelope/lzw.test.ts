import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { compress, decompress } from './lzw.ts'

const LIMIT = 1 << 20

test('any input is the same after compression and decompression', async () => {
  const repetitive = fc.array(fc.integer({ min: 0, max: 3 }), { maxLength: 20_000 }).map(list => Uint8Array.from(list))
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 12_000 }), repetitive), bytes => {
      assert.deepEqual(decompress(compress(bytes), LIMIT), bytes)
    }),
    { numRuns: 60 },
  )
})

test('the table is cleared whenever it is full', () => {
  const bytes = Uint8Array.from({ length: 100_000 }, (_, at) => (at * at * 31 + (at >> 5)) & 0xff)
  assert.deepEqual(decompress(compress(bytes), LIMIT), bytes)
})

test('input of an encoder that never clears the full table is decompressed', () => {
  // 5000 different pairs of literals fill the table at 4095.
  const codes: number[] = [256]
  for (let at = 0; at < 5000; at++) codes.push(at % 256)
  codes.push(4095, 257)
  const { bytes, expected } = written(codes)
  assert.deepEqual(decompress(bytes, LIMIT).subarray(0, 5000), expected)
})

test('data that is cut off or uses an undefined code is refused', () => {
  const good = compress(new TextEncoder().encode('to be or not to be, to be or not'))
  for (let cut = 0; cut < good.length; cut++)
    assert.throws(() => decompress(good.subarray(0, cut), LIMIT), { code: 'TRUNCATED' })
  assert.throws(() => decompress(written([256, 97, 300, 257]).bytes, LIMIT), { code: 'MALFORMED' })
  assert.throws(() => decompress(written([256, 258, 257]).bytes, LIMIT), { code: 'MALFORMED' })
  assert.throws(() => decompress(compress(new Uint8Array(1000)), 999), { code: 'TOO_LARGE' })
  assert.equal(decompress(compress(new Uint8Array(1000)), 1000).length, 1000)
})

/** Writes codes with the width that the decoder expects. `expected` is the text of the literals. */
function written(codes: readonly number[]): { bytes: Uint8Array; expected: Uint8Array } {
  const bytes: number[] = []
  let [bits, count, width, high] = [0, 0, 9, 257]
  for (const code of codes) {
    bits += code * 2 ** count
    for (count += width; count >= 8; count -= 8) {
      bytes.push(bits % 256)
      bits = Math.floor(bits / 256)
    }
    if (code === 256) [width, high] = [9, 257]
    else if (high < 4095 && ++high === 1 << width && width < 12) width++
  }
  if (count > 0) bytes.push(bits)
  return { bytes: Uint8Array.from(bytes), expected: Uint8Array.from(codes.filter(code => code < 256)) }
}
