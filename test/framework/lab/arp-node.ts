// A node of the ARP tests. It runs the layer 2 responder only, takes commands as lines of JSON, and prints events the
// same way.
import { createInterface } from 'node:readline'
import { LinuxLayer2Responder, NO_EXCLUSIONS } from '../../../src/adapters/linux/index.ts'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { responderWorkerUrl } from '../../../src/apps/speaker/responder-worker-url.ts'
import { formatAddress, parseAddress } from '../../../src/core/ip/index.ts'
import type { Logger, NetworkInterface } from '../../../src/ports/index.ts'
import { FakeMetrics } from '../../../src/testing/system/fake-metrics.ts'

export type Command =
  | { do: 'update'; table: [ip: string, interfaces: 'all' | string[]][] }
  | { do: 'block'; ms: number }
  | { do: 'metrics' | 'stop' | 'exit' | 'throw' }

/** An interface as the main thread of the node sees it. */
export type TestLink = Omit<NetworkInterface, 'addresses'> & { readonly addresses: readonly string[] }

const print = (line: object) => console.log(JSON.stringify(line))
const write = (level: string) => (fields: unknown) =>
  print({ log: level, fields: typeof fields === 'function' ? fields() : fields })
const log: Logger = {
  debug: write('debug'),
  info: write('info'),
  warn: write('warn'),
  error: write('error'),
  recovered() {},
  with: () => log,
}
const metrics = new FakeMetrics()
const worker = process.argv[2] === undefined ? responderWorkerUrl : new URL(process.argv[2])
const responder = new LinuxLayer2Responder({
  worker,
  log,
  metrics,
  clock: systemClock,
  exclusions: NO_EXCLUSIONS,
  debug: true,
})
responder.subscribe(() => {
  const links = responder.current()
  print({ interfaces: links.map(({ name }) => name), links: links.map(testLink) })
})
responder.onClaim(claim => print({ claim }))
await responder.start()
print({ ready: responder.ready() })
createInterface({ input: process.stdin }).on('line', line => void execute(JSON.parse(line) as Command))

function testLink({ addresses, ...link }: NetworkInterface): TestLink {
  return { ...link, addresses: addresses.map(({ address }) => formatAddress(address)) }
}

async function execute(command: Command): Promise<void> {
  if (command.do === 'throw') throw new Error('thrown on purpose')
  if (command.do === 'exit') process.exit(0)
  if (command.do === 'metrics') print({ metrics: Object.fromEntries(metrics.series) })
  if (command.do === 'block') {
    print({ blocking: true })
    for (const end = performance.now() + command.ms; performance.now() < end;);
    print({ blocking: false })
  }
  if (command.do === 'update') {
    const table = command.table.map(([ip, names]) => ({
      address: parseAddress(ip)!,
      interfaces: names === 'all' ? ('all' as const) : new Set(names),
    }))
    await responder.update(table)
    print({ applied: table.length })
  }
  if (command.do === 'stop') {
    await responder.stop()
    process.stdin.destroy()
    print({ stopped: Object.fromEntries(metrics.series) })
  }
}
