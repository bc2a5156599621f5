import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withProgress } from './progress.ts'

async function writtenTo(isTTY: boolean): Promise<string[]> {
  const written: string[] = []
  const work = async (onStep: (step: string) => void) => {
    onStep('Testing the path from three nodes')
    throw new Error('refused')
  }
  await assert.rejects(withProgress(work, { isTTY, columns: 22, write: text => written.push(text) }), /refused/)
  return written
}

test('each step replaces the one before, and the line is erased even after an error', async () => {
  assert.deepEqual(await writtenTo(true), [
    '\r\x1b[KReading the cluster …',
    '\r\x1b[KTesting the path from',
    '\r\x1b[K',
  ])
})

test('a pipe gets no progress', async () => assert.deepEqual(await writtenTo(false), []))
