/**
 * Prints completions for the word being typed: in each line a word, a tab and its description. The last line is a
 * directive that kubectl plugins use too: `:0` if the shell should also offer files, `:4` if not.
 */
import { COMMON_FLAGS, type Description, type Flag } from './command.ts'
import { SUMMARIES } from './summaries.ts'

const WITHOUT_FILES = ':4'
const WITH_FILES = ':0'

type Candidate = readonly [word: string, help: string]

/** `given` are the words after `metallbctl`. The last one, which may be empty, is being typed. */
export async function complete(
  given: readonly string[],
  describe: (command: string) => Promise<Description | undefined>,
): Promise<string> {
  const words = withoutEquals(given)
  const typed = words.at(-1) ?? ''
  const [name, ...before] = words.slice(0, -1)
  if (name === undefined) return format(Object.entries(SUMMARIES), typed)
  const description = await describe(name)
  return description === undefined ? format([], typed) : forCommand(description, before, typed)
}

/** bash splits `--output=json` into three words. */
function withoutEquals(words: readonly string[]): string[] {
  const others = words.filter(word => word !== '=')
  return words.at(-1) === '=' ? [...others, ''] : others
}

function forCommand(
  { flags, words = [], takesOneWord }: Description,
  before: readonly string[],
  typed: string,
): string {
  const previous = flagNamed(flags, before.at(-1))
  if (previous?.type === 'string') return forValue(previous, typed)
  const [, name, value] = /^(--[^=]+)=(.*)$/.exec(typed) ?? []
  const current = flagNamed(flags, name)
  if (current !== undefined) return forValue(current, value!, `${name}=`)
  if (typed.startsWith('-'))
    return format(
      Object.entries({ ...flags, ...COMMON_FLAGS }).map(([flag, { help }]) => [`--${flag}`, help]),
      typed,
    )
  const isComplete = takesOneWord && words.some(word => before.includes(word))
  const left = isComplete ? [] : words.filter(word => !before.includes(word))
  return format(
    left.map(word => [word, '']),
    typed,
    'file' in flags,
  )
}

function flagNamed(flags: Description['flags'], text = ''): Flag | undefined {
  if (text.startsWith('--')) return Object.hasOwn(flags, text.slice(2)) ? flags[text.slice(2)] : undefined
  return Object.values(flags).find(({ short }) => short !== undefined && text === `-${short}`)
}

function forValue({ choices = [], value = '' }: Flag, typed: string, prefix = ''): string {
  return format(
    choices.map(choice => [prefix + choice, '']),
    prefix + typed,
    /FILE|DIR/.test(value),
  )
}

function format(candidates: readonly Candidate[], typed: string, files = false): string {
  const fitting = candidates.filter(([word]) => word.startsWith(typed))
  const lines = fitting.map(([word, help]) => (help === '' ? word : `${word}\t${help}`))
  return `${[...lines, files ? WITH_FILES : WITHOUT_FILES].join('\n')}\n`
}
