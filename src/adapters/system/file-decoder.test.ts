import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FileDecoder } from './file-decoder.ts'

function decodedWithCut(bytes: Uint8Array, cut: number): string {
  const decoder = new FileDecoder('a.yaml')
  decoder.add(bytes.subarray(0, cut))
  decoder.add(bytes.subarray(cut))
  return decoder.end().join('')
}

for (const encoding of ['utf8', 'utf16le'] as const)
  test(`characters and line ends of ${encoding} may be cut anywhere`, () => {
    const bytes = Buffer.from('\ufeffa€\r\n😀\rb\r', encoding)
    for (let cut = 2; cut <= bytes.length; cut++) assert.equal(decodedWithCut(bytes, cut), 'a€\r\n😀\nb\n')
  })

test('the line of an invalid byte counts the parts before it', () => {
  const bytes = Buffer.concat([Buffer.from('a\n€\nb\nc'), Buffer.of(0xff), Buffer.from('\nd')])
  for (let cut = 2; cut <= 6; cut++) assert.throws(() => decodedWithCut(bytes, cut), /a\.yaml:4: this is not UTF-8/)
})
