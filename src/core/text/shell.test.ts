import assert from 'node:assert/strict'
import { test } from 'node:test'
import { shellWord } from './shell.ts'

const CASES: [word: string, sh: string, powershell: string][] = [
  ['--set=a.b=c', '--set=a.b=c', '--set=a.b=c'],
  ['', "''", '""'],
  ['a=1,b=2', 'a=1,b=2', '"a=1,b=2"'],
  ['@home', '@home', '"@home"'],
  ["C:\\Users\\O'Neil\\my config", "'C:\\Users\\O'\\''Neil\\my config'", '"C:\\Users\\O\'Neil\\my config"'],
  ['C:\\images\\', "'C:\\images\\'", "'C:\\images\\'"],
  ['{"a":1}', `'{"a":1}'`, `'{"a":1}'`],
  ["$it's", "'$it'\\''s'", "'$it''s'"],
]

for (const [word, sh, powershell] of CASES)
  test(`the word <${word}> is quoted for each shell`, () => {
    assert.deepEqual([shellWord(word, 'sh'), shellWord(word, 'powershell')], [sh, powershell])
  })
