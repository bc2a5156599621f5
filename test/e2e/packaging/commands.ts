/** Uses the commands of the built package on a lab that the package starts itself. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { netnsOf, type Output, waitFor } from '../../../src/lab/index.ts'
import { kubectl, metricsOf } from '../../framework/lab/commands.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

/** The status of the IPv6 pool counts more addresses than a JavaScript number holds. */
const OBJECTS =
  layer2Yaml('six', '2001:db8:5::/64') +
  layer2Yaml('lan', '192.168.10.200/30') +
  podYaml('web', 'web', 'node1') +
  serviceYaml('web', 'web')

type Case = readonly [command: string, output: RegExp]

export const MAIN_COMMANDS: readonly Case[] = [
  ['status --wait --timeout 30s', /1\/1 announced/],
  ['get pools', /2001:db8:5::\/64/],
]

export const ALL_COMMANDS: readonly Case[] = [
  ...MAIN_COMMANDS,
  ['get addresses -o yaml', /192\.168\.10\.200/],
  ['validate --live', /^valid/m],
  ['plan --live', /node1 answers for 192\.168\.10\.200/],
  ['explain service default/web', /192\.168\.10\.200/],
  ['diagnose config', /Configuration/],
  ['bundle --service default/web -o bundle.tgz', /bundle\.tgz/],
  ['get pools -f bundle.tgz', /2001:db8:5::\/64/],
]

export interface Installed {
  /** A temporary folder. */
  readonly dir: string
  readonly metallbctl: (args: readonly string[]) => Promise<Output>
}

export async function checkCommands({ dir, metallbctl }: Installed, lab: string, cases: readonly Case[]) {
  async function succeed(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await metallbctl(args)
    assert.equal(code, 0, `metallbctl ${args.join(' ')}: ${stdout}${stderr}`)
    return stdout + stderr
  }
  const [kubeconfig] = /\/\S+kubeconfig/.exec(await succeed('lab', 'up', '--name', lab, '--nodes', '1'))!
  assert.match(await succeed('lab', 'status', '--name', lab), /node1 .* speaker pid \d+ +ok$/m)

  const file = join(dir, 'objects.yaml')
  writeFileSync(file, OBJECTS)
  await kubectl({ kubeconfig }, 'apply', '-f', file)
  const pools = () => kubectl({ kubeconfig }, 'get', 'ipaddresspools', '-A', '-o', 'json')
  await waitFor(async () => /"availableIPv6": \d{19}/.test(await pools()), 'the status of the IPv6 pool')

  for (const [command, output] of cases)
    assert.match(await succeed(...command.split(' '), '--kubeconfig', kubeconfig), output)
  assert.match(await metricsOf({ netns: netnsOf(lab, 'node1') }), /^metallb_speaker_announced\{.*\} 1$/m)
  await succeed('lab', 'down', '--name', lab)
}
