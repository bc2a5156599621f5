import assert from 'node:assert/strict'
import { test } from 'node:test'
import { silent, type Task } from '../ports/index.ts'
import { startAll, stopAll } from './tasks.ts'

function recorded(trace: string[], name: string, fails?: 'start' | 'stop'): Task {
  const act = (what: 'start' | 'stop') => {
    trace.push(`${what} ${name}`)
    if (fails === what) throw new Error(`${name} does not ${what}`)
  }
  return { name, start: () => act('start'), stop: () => act('stop') }
}

test('tasks start in order and stop in reverse order, even if one fails to stop', async () => {
  const trace: string[] = []
  const tasks = [recorded(trace, 'a'), recorded(trace, 'b', 'stop'), recorded(trace, 'c')]
  await startAll(tasks, silent)
  await stopAll(tasks, silent)
  assert.deepEqual(trace, ['start a', 'start b', 'start c', 'stop c', 'stop b', 'stop a'])
})

test('if a task fails to start, those before it are stopped', async () => {
  const trace: string[] = []
  const tasks = [recorded(trace, 'a'), recorded(trace, 'b', 'start'), recorded(trace, 'c')]
  await assert.rejects(startAll(tasks, silent), /b does not start/)
  assert.deepEqual(trace, ['start a', 'start b', 'stop a'])
})
