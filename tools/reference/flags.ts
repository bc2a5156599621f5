import { commonFlags } from '../../src/apps/common-flags.ts'
import { controllerFlags } from '../../src/apps/controller/flags.ts'
import type { FlagSpecs } from '../../src/apps/flags.ts'
import { frrMetricsFlags } from '../../src/apps/frr-metrics/main.ts'
import { nodeAgentFlags } from '../../src/apps/node-agent/flags.ts'
import { operatorFlags } from '../../src/apps/operator/flags.ts'
import { speakerFlags } from '../../src/apps/speaker/flags.ts'
import { code, table } from './markdown.ts'
import { ADDED, marked } from './upstream.ts'

export function flagsPage(): string[] {
  return [
    '# Flags of the daemons',
    "The syntax is Go's: `-flag`, `--flag`, `--flag=value` or `--flag value`; " +
      'a boolean is turned off by `--flag=false`. ' +
      'A flag overrides its environment variable. ' +
      `${ADDED} For the command line tool, see \`metallbctl COMMAND --help\`.`,
    '## Controller and speaker',
    tableOf(commonFlags, marked),
    'The variable `METALLB_BGP_TYPE` selects the [BGP mode](../reference/bgp.md#modes).',
    '## Controller',
    tableOf(own(controllerFlags), marked),
    '## Speaker',
    tableOf(own(speakerFlags), marked),
    'FRR mode also reads the variables `FRR_CONFIG_FILE`, `FRR_RELOADER_PID_FILE` and `FRR_LOGGING_LEVEL`, ' +
      'and its reloader `SHARED_VOLUME`.',
    '## Operator',
    sharedBy(operatorFlags),
    tableOf(own(operatorFlags)),
    '## Node agent',
    sharedBy(nodeAgentFlags),
    tableOf(own(nodeAgentFlags)),
    '## frr-metrics',
    tableOf(frrMetricsFlags),
  ]
}

/** Without the flags of the first table. */
function own(flags: FlagSpecs): FlagSpecs {
  const common: FlagSpecs = commonFlags
  return Object.fromEntries(Object.entries(flags).filter(([name, flag]) => flag !== common[name]))
}

function sharedBy(flags: FlagSpecs): string {
  const missing = Object.keys(commonFlags).filter(name => !(name in flags))
  return `The flags of the first table except ${missing.map(name => code(`--${name}`)).join(', ')}, and:`
}

function tableOf(flags: FlagSpecs, show: (name: string) => string = code): string {
  const rows = Object.keys(flags)
    .sort()
    .map(name => {
      const { default: preset = '', env, help } = flags[name]!
      return [show(`--${name}`), preset === '' ? '' : code(preset), env ? code(env) : '', help]
    })
  return table(['flag', 'default', 'variable', 'meaning'], rows)
}
