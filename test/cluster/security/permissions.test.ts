/** What the roles for users of metallbctl allow, and what they do not. */
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { run } from '../../../src/lab/index.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  configure,
  kubeconfigFlag,
  kubectl,
  metallbctl,
  NAMESPACE,
  node,
  plan,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { commandsOf, install } from '../../framework/kubernetes/installation.ts'
import { LAYER_2, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const ACCOUNT = `system:serviceaccount:${NAMESPACE}:metallbctl`
const PROBE = '?service=default/web'
const SPOOF = `${PROBE}&as=${plan.client.address}`
const CAPTURE = '?capture=default/web&id=test&step=start'
const READ_ALL = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: read-all }
rules: [{ apiGroups: ['*'], resources: ['*'], verbs: [get, list, watch] }]`

const tokenOf = (account: string) => kubectl('create', 'token', account, '--namespace=default')
const speakerLogs = () => kubectl('logs', '--selector=component=speaker', '--tail=-1')

/** Creates a service account, and a ClusterRole for it. */
async function createAccount(name: string, ...rule: string[]): Promise<void> {
  await kubectl('create', 'serviceaccount', name, '--namespace=default')
  await kubectl('create', 'clusterrole', name, ...rule)
  await kubectl('create', 'clusterrolebinding', name, `--clusterrole=${name}`, `--serviceaccount=default:${name}`)
}

/** The HTTP status of each query to a speaker. */
async function statusesFor(account: string, queries: readonly string[]): Promise<number[]> {
  const curl = [
    'curl',
    '-sk',
    '--noproxy',
    '*',
    '-o/dev/null',
    '-w%{http_code}',
    '--oauth2-bearer',
    await tokenOf(account),
  ]
  const outputs = queries.map(query => node('node1').exec([...curl, `https://127.0.0.1:9120/debug/v1/probe${query}`]))
  return (await Promise.all(outputs)).map(({ stdout }) => Number(stdout))
}

before(async () => {
  await install('native')
  await configure(LAYER_2 + webServers('web') + serviceYaml('web', 'web'))
  for (const commands of commandsOf('docs/guide/troubleshooting.md', 'RBAC for querying speakers'))
    await shell(commands)
  await createAccount('wildcard', '--verb=get', '--non-resource-url=*')
  await createAccount('prefix', '--verb=get', '--non-resource-url=/debug/*')
  await createAccount('exact', '--verb=get', '--non-resource-url=/debug/v1/probe')
  await createAccount('poster', '--verb=get,post', '--non-resource-url=*')
  await reach((await addressesOf('web'))[0]!)
})

for (const [user, request, answer] of [
  ['jane', 'create pods --subresource=portforward', 'yes'],
  ['jane', 'create pods --subresource=portforward --namespace=kube-system', 'no'],
  ['jane', 'create pods --subresource=exec', 'no'],
  ['jane', 'post /debug/v1/probe', 'yes'],
  ['jane', 'create serviceaccounts/metallbctl --subresource=token', 'no'],
  ['joe', 'create serviceaccounts/metallbctl --subresource=token', 'yes'],
  ['joe', 'create serviceaccounts/metallbctl --subresource=token --namespace=kube-system', 'no'],
  ['joe', 'create serviceaccounts/speaker --subresource=token', 'no'],
  ['joe', 'get secrets', 'no'],
  [ACCOUNT, 'post /debug/v1/probe', 'yes'],
  [ACCOUNT, 'get secrets/memberlist', 'no'],
  [ACCOUNT, 'list secrets', 'no'],
  [ACCOUNT, 'watch secrets', 'no'],
] as const)
  test(`can ${user} ${request}: ${answer}`, async () => {
    const { stdout } = await run([
      'kubectl',
      'auth',
      'can-i',
      `--namespace=${NAMESPACE}`,
      `--as=${user}`,
      ...request.split(' '),
    ])
    assert.equal(stdout.trim(), answer)
  })

test('a user without a token queries speakers as the account metallbctl, which is refused Secrets', async () => {
  const joe = await kubeconfigFlag(admin => ({ ...admin, as: 'joe' }))
  const { stdout, stderr } = await metallbctl('probe', 'arp', ...(await addressesOf('web')), joe)
  assert.match(await speakerLogs(), new RegExp(`^(?=.*"user":"${ACCOUNT}").*"credential":"JTI=`, 'm'), stdout + stderr)
  const token = await kubectl('create', 'token', 'metallbctl', joe)
  await assert.rejects(kubectl('get', 'secrets', await kubeconfigFlag(() => ({ token }))), /secrets is forbidden/)
})

for (const [account, status] of Object.entries({ wildcard: 403, prefix: 403, exact: 403, poster: 200 }))
  test(`the role ${account} may probe, and gets ${status} for another host's name and for a capture`, async () => {
    assert.deepEqual(await statusesFor(account, [PROBE, SPOOF, CAPTURE]), [200, status, status])
    const msg = status === 200 ? 'request allowed' : 'request denied'
    assert.match(await speakerLogs(), new RegExp(`^(?=.*default:${account}")(?=.*capture=).*${msg}`, 'm'))
  })

test('diagnose sends the other test packets for a read-only role, and names what a capture needs', async () => {
  const subject = '--serviceaccount=default:wildcard'
  await apply(READ_ALL)
  await kubectl('create', 'clusterrolebinding', 'read-all', '--clusterrole=read-all', subject)
  await kubectl('create', 'rolebinding', 'wildcard', '--role=metallbctl-connect', subject)
  const token = await tokenOf('wildcard')
  const flags = [`--client=${plan.client.address}`, '--wait-for-client', await kubeconfigFlag(() => ({ token }))]
  const { stdout, stderr } = await metallbctl('diagnose', 'service', 'default/web', '--verbose', ...flags)
  assert.match(stdout, /\spost\s/, stdout + stderr)
  assert.match(await speakerLogs(), /^(?=.*default:wildcard")(?=.*via=).*request allowed/m)
})

test('the controllers restore a deleted memberlist Secret', async () => {
  const key = () => kubectl('get', 'secret/memberlist', '--output=jsonpath={.data}')
  const original = await key()
  await kubectl('delete', 'secret/memberlist', '--wait=false')
  await eventually(async () => assert.equal(await key(), original))
})

test('--active-tests=false refuses everybody, and diagnose says so', async () => {
  const patch = [{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value: '--active-tests=false' }]
  await kubectl('patch', 'daemonset/speaker', '--type=json', `--patch=${JSON.stringify(patch)}`)
  await rolledOut()
  assert.deepEqual(await statusesFor('poster', ['', PROBE, SPOOF, CAPTURE]), [200, 403, 403, 403])
  await eventually(async () =>
    assert.match((await metallbctl('diagnose', 'service', 'default/web', '--verbose')).stdout, /--active-tests=false/),
  )
})

test("the memberlist Secret goes with the controllers' Deployment", async () => {
  await kubectl('delete', 'deployment/controller', '--cascade=foreground')
  await eventually(() => assert.rejects(kubectl('get', 'secret/memberlist'), /NotFound/))
})
