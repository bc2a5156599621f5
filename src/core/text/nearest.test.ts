import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nearest } from './nearest.ts'

const NAMES = ['peers', 'addresses', 'autoAssign', 'id']

for (const [name, written, meant] of [
  ['other case', 'AUTOASSIGN', 'autoAssign'],
  ['a missing letter', 'adresses', 'addresses'],
  ['two missing letters at the start', 'dresses', 'addresses'],
  ['two letters too many at the start', 'ipaddresses', 'addresses'],
  ['two letters too many at the end', 'peersss', 'peers'],
  ['two wrong letters', 'piars', 'peers'],
  ['three wrong letters', 'piarz', undefined],
  ['three missing letters', 'resses', undefined],
  ['three letters too many', 'bgppeers', undefined],
  ['a short name with nothing in common', 'as', undefined],
  ['a name that is mostly missing from a short one', 'idle', undefined],
] as const)
  test(`${name}: ${written} suggests ${meant ?? 'nothing'}`, () => {
    assert.equal(nearest(written, NAMES), meant && `did you mean ${meant}?`)
  })

test('without names there is no suggestion', () => assert.equal(nearest('peers', []), undefined))
