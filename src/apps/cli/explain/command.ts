/** `metallbctl explain service NS/NAME`: the decisions of controller and speakers, with their reasons. */
import { type Explanation, explainService, hasRouter } from '../../../inspect/explain/index.ts'
import { type Command, EXIT, type Flags } from '../command.ts'
import { DECISION_FLAGS, decisionOptions } from '../decision-flags.ts'
import { reportOn } from '../report.ts'
import { runCommand } from '../run-command.ts'
import { serviceOrAddress } from '../service-name.ts'
import { CLUSTER, FILES, INSTALLATION, OUTPUT, SPEAKERS } from '../shared-flags.ts'
import { openSource } from '../source.ts'
import { forecastFor } from './forecast.ts'
import { explanationJson, explanationText } from './text.ts'

const FLAGS = {
  namespace: { type: 'string', short: 'n', value: 'NAME', help: 'namespace of the Service' },
  ...FILES,
  ...INSTALLATION,
  ...CLUSTER,
  ...SPEAKERS,
  ...DECISION_FLAGS,
  ...OUTPUT,
} as const satisfies Flags

/**
 * Exit codes: 0 the Service has an address and is announced; 1 it is not, or no Service has the address; 2 a file or
 * the Services are not readable; 3 usage; 4 no cluster.
 */
export const EXPLAIN: Command<typeof FLAGS> = {
  name: 'explain',
  forms: ['service NAMESPACE/NAME', 'service NAME -n NAMESPACE', 'service NAMESPACE/NAME -f FILE|DIR|-…', 'ADDRESS'],
  examples: ['service shop/web', '192.0.2.10'],
  words: ['service'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const subject = serviceOrAddress(positionals, values)
    const source = await openSource(values, subject.installation)
    return await reportOn(subject, source, values.output, 'explanations', async key => {
      const options = decisionOptions(values)
      const gathered = await source.gather(key, 'if late')
      const explanation = explainService(gathered.cluster, key, options, gathered.answers)
      const forecast = works(explanation) ? await forecastFor(key, gathered, source, options) : undefined
      return {
        text: explanationText(explanation, key, forecast),
        json: explanationJson(explanation, forecast),
        exitCode: works(explanation) ? EXIT.ok : EXIT.failed,
      }
    })
  },
}

export const explainCommand = (args: readonly string[]) => runCommand(EXPLAIN, args)

function works(explanation: Explanation): boolean {
  if (explanation.kind !== 'explained') return false
  const { allocation, layer2, bgp, views } = explanation
  const announced = layer2.announcers.nodes.length > 0 || bgp.nodes.some(row => hasRouter(row, views))
  return allocation.addresses.length > 0 && announced
}
