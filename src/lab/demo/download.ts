/** The step of the demo in which a download goes on while its address moves. */
import { createInterface } from 'node:readline'
import { services } from '../../api/kubernetes/index.ts'
import { PREFERRED_NODE_ANNOTATION } from '../../core/kubernetes/service.ts'
import { inUserNamespace } from '../host/privilege.ts'
import type { Lab } from '../lab.ts'
import { nodeCommand } from '../programs.ts'
import { waitFor } from '../wait.ts'

/** More than TCP sends without acknowledgements, so these must have reached the old node. */
const STEP_BYTES = 1_000_000
const REWRITE_RULES = 'table ip t { chain c { ip ttl set 1; }; }'
const DUP_RULES = 'table ip t { chain c { dup to 192.0.2.1; }; }; table ip6 t { chain c { dup to 2001:db8::1; }; }'

export async function moveDuringDownload(lab: Lab, print: (line: string) => void, address: string): Promise<void> {
  const download = lab.client.start(nodeCommand('download', [`http://${address}/download`]))
  let bytes = 0
  createInterface({ input: download.stdout! }).on('line', line => {
    bytes = Number(line)
  })
  const goesOn = async (how: string) => {
    const wanted = bytes + STEP_BYTES
    await waitFor(() => {
      if (download.exitCode !== null) throw new Error(`the download broke after ${bytes} bytes`)
      return bytes >= wanted
    }, 'the download to go on')
    print(`${(bytes / 1e6).toFixed(1)} MB  ${how}`)
  }
  try {
    const from = await waitFor(() => lab.owner(address), `an owner of ${address}`)
    const to = lab.plan.nodes.find(({ name }) => name !== from)!.name
    await goesOn(`through ${from}`)
    await waitFor(async () => (await lab.keepConnections.firstHops(to)).includes(address), `${to} to hear from ${from}`)
    await prefer(lab, address, to, to)
    await goesOn(`the address is on ${to}, which passes the client's packets to ${from}`)
    await prefer(lab, address, null, from)
    await goesOn(`the address is back on ${from}, and it is still the same connection`)
  } finally {
    download.kill()
  }
}

/** Undefined if the kernel accepts the rules that keep connections. */
export async function whyNotKept(lab: Lab): Promise<string | undefined> {
  const refuses = async (rules: string) => (await lab.node(1).exec(['nft', '--check', rules])).code !== 0
  if (inUserNamespace() && (await refuses(REWRITE_RULES)))
    return 'the kernel lets no user namespace rewrite packets; root of the machine can run this step'
  if (await refuses(DUP_RULES)) return "this machine's kernel lacks the modules nft_dup_ipv4 and nft_dup_ipv6"
  return undefined
}

/** As `metallbctl move` does. */
async function prefer(lab: Lab, address: string, node: string | null, expected: string): Promise<void> {
  const body = { metadata: { annotations: { [PREFERRED_NODE_ANNOTATION]: node } } }
  await lab.kube.patch(services, { namespace: 'default', name: 'web' }, { type: 'merge', body })
  await waitFor(async () => (await lab.owner(address)) === expected, `${address} to move to ${expected}`)
}
