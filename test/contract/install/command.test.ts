/** `metallbctl install`, from start to end, on each recorded cluster. UPDATE_EXPECTED=true writes what is expected. */
import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { basename } from 'node:path'
import { test } from 'node:test'
import { assertMatchesFile } from '../../../src/testing/system/expected-file.ts'
import { transcriptOf } from './recorded-run.ts'
import { readRecording } from './recording.ts'

const FILES = globSync(`${import.meta.dirname}/clusters/*.yaml`).sort()
assert.ok(FILES.length > 0)
for (const file of FILES)
  test(`the installer on ${basename(file, '.yaml')}`, async () => {
    const transcript = await transcriptOf(readRecording(file))
    assertMatchesFile(transcript, file.replace(/yaml$/, 'expected.txt'))
    // This holds whatever the expected file says.
    const [beforeConsent = ''] = transcript.split(/^\? /m)
    if (!readRecording(file).args.includes('--yes')) assert.doesNotMatch(beforeConsent, /^\$ /m)
  })
