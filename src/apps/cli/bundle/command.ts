/** `metallbctl bundle`: everything for a bug report in one file, without secrets. */

import { collectBundle } from '../../../inspect/bundle/index.ts'
import { type Command, EXIT, type Flags, UsageError } from '../command.ts'
import { DECISION_FLAGS, decisionOptions } from '../decision-flags.ts'
import { secondsOf } from '../duration.ts'
import { openInstallation } from '../installation.ts'
import { runCommand } from '../run-command.ts'
import { subjectOf } from '../service-name.ts'
import { CLUSTER, INSTALLATION, SPEAKERS } from '../shared-flags.ts'
import { writeBundle } from './file.ts'

const FLAGS = {
  output: { type: 'string', short: 'o', value: 'FILE', default: 'metallb-bundle.tgz', help: 'the file to write' },
  service: { type: 'string', value: 'NAMESPACE/NAME', help: 'the Service that does not work: adds its diagnosis' },
  anonymize: {
    type: 'boolean',
    default: false,
    help: 'replace names, addresses, MACs and public AS numbers, equal ones by equal ones',
  },
  'max-size': {
    type: 'string',
    value: 'MIB',
    default: '100',
    help: 'maximum size in MiB before compression; the oldest log lines are dropped first',
  },
  since: { type: 'string', value: 'DURATION', default: '1h', help: 'logs of this time, e.g. 30m' },
  ...INSTALLATION,
  ...CLUSTER,
  ...SPEAKERS,
  ...DECISION_FLAGS,
} as const satisfies Flags

/** 0: written; 1: not, because a secret was left in it; 3: usage; 4: no cluster. */
export const BUNDLE: Command<typeof FLAGS> = {
  name: 'bundle',
  forms: ['[--service NAMESPACE/NAME] [-o FILE]'],
  examples: ['--service shop/web'],
  flags: FLAGS,
  async run({ values, positionals }) {
    if (positionals.length > 0) throw new UsageError(`bundle ${positionals.join(' ')}: it takes flags only`)
    const sinceSeconds = secondsOf('since', values.since)
    const maxMebibytes = mebibytesOf(values['max-size'])
    const live = await openInstallation(values, values['metallb-namespace'])
    const { files, unread, shortened } = await collectBundle(live, {
      service: values.service === undefined ? undefined : subjectOf([values.service], values).key,
      decisions: decisionOptions(values),
      sinceSeconds,
      maxMebibytes,
      anonymize: values.anonymize,
      token: (await live.access.identity()).token ?? '',
      decodeBase64: text => Buffer.from(text, 'base64').toString(),
    })
    await writeBundle(values.output, files)
    const without = values.anonymize ? 'secrets, and with other names and addresses' : 'secrets'
    const lines = [
      `${values.output}: ${files.size} files, without ${without}. Look through it before you publish it.`,
      ...(unread.length === 0 ? [] : [`Missing, because it could not be read: ${unread.join(', ')}`]),
      ...(shortened === undefined ? [] : [shortened]),
    ]
    process.stdout.write(`${lines.join('\n')}\n`)
    return EXIT.ok
  },
}

export const bundleCommand = (args: readonly string[]) => runCommand(BUNDLE, args)

function mebibytesOf(text: string): number {
  if (!/^[1-9]\d{0,4}$/.test(text)) throw new UsageError(`--max-size ${text}: it takes a whole number of mebibytes`)
  return Number(text)
}
