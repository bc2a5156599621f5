import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'

export interface Replay {
  /** Lets the time pass, applies the input, and describes the result. The input may be empty. */
  run(nowMs: number, input: string): string | Promise<string>
}

/**
 * Declares a test for each paragraph of the file but the first, which explains the notation. A paragraph begins with
 * `# TITLE`, and each further line has the form `TIME INPUT -> RESULT`.
 */
export function testTranscripts(file: URL, start: (firstLine: string) => Replay): void {
  const [, ...transcripts] = readFileSync(file, 'utf8').trim().split('\n\n')
  assert.ok(transcripts.length > 0)
  for (const [title, ...lines] of transcripts.map(text => text.split('\n')))
    test(title!.slice('# '.length), async () => {
      const replay = start(lines[0]!)
      const replayed: string[] = []
      for (const line of lines) {
        const [command] = line.split(' -> ')
        const [time, ...input] = command!.split(' ')
        replayed.push(`${command} -> ${await replay.run(Number(time), input.join(' '))}`)
      }
      assert.deepEqual(replayed, lines)
    })
}
