import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isSameVersion } from './object.ts'

const object = (uid: string, resourceVersion?: string) => ({ metadata: { name: 'web', uid, resourceVersion } })

for (const [name, a, b, same] of [
  ['an unchanged object', object('a', '1'), object('a', '1'), true],
  ['a changed object', object('a', '1'), object('a', '2'), false],
  ['an object that was created again', object('a', '1'), object('b', '1'), false],
  ['an object without a version', object('a'), object('a'), false],
] as const)
  test(`${name} is ${same ? 'the same' : 'another'} version`, () => assert.equal(isSameVersion(a, b), same))
