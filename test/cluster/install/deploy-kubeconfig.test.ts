/** Helm reaches the cluster that kubectl has chosen for `npm run deploy`. */
import assert from 'node:assert/strict'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, test } from 'node:test'
import { dir, shell } from '../../framework/kubernetes/cluster.ts'

const HOME = join(dir, 'home')
const DEPLOY = `${process.execPath} tools/deploy/main.ts --dry-run --addresses 192.168.10.240`
const AS_USER = `unset KUBECONFIG; export HOME=${HOME} TMPDIR=${HOME}/tmp;`

const readConfig = async () => JSON.parse(await shell('kubectl config view --minify --flatten --output=json'))
const write = (name: string, text: string) => writeFileSync(join(HOME, name), text, { mode: 0o700 })

// The user's usual kubeconfig has a context of the same name, for a closed port.
before(async () => {
  for (const folder of ['.kube', 'bin', 'tmp']) mkdirSync(join(HOME, folder), { recursive: true })
  const other = await readConfig()
  other.clusters[0].cluster.server = 'https://127.0.0.1:1'
  write('.kube/config', JSON.stringify(other))
})

test('a kubectl has a kubeconfig of its own, as on k3s', async () => {
  const { KUBECONFIG } = process.env
  write('bin/kubectl', `#!/bin/sh\nKUBECONFIG=${KUBECONFIG} exec ${await shell('command -v kubectl')} "$@"`)
  const output = await shell(`${AS_USER} PATH=${HOME}/bin:$PATH HELM_KUBECONTEXT=other ${DEPLOY}`)
  assert.ok(output.includes(`KUBECONFIG=${KUBECONFIG} helm upgrade`), output)
  assert.doesNotMatch(readdirSync(join(HOME, 'tmp')).join(), /metallb/, 'the copy of the credentials is removed')
})

test('--kubeconfig and --context choose a user whose plugin prompts once', async () => {
  const config = await readConfig()
  await shell('kubectl create serviceaccount person')
  await shell('kubectl create clusterrolebinding person --clusterrole=cluster-admin --serviceaccount=default:person')
  const apiVersion = 'client.authentication.k8s.io/v1'
  const credential = {
    apiVersion,
    kind: 'ExecCredential',
    status: { token: await shell('kubectl create token person') },
  }
  write(
    'login',
    `#!/bin/sh -e
[ -e ~/cached ] || { echo Password: >&2; read -r answer; [ "$answer" = right ]; touch ~/cached; }
echo '${JSON.stringify(credential)}'`,
  )
  config.users[0].user = { exec: { apiVersion, command: './login', interactiveMode: 'Always' } }
  config.contexts[0].name = 'chosen'
  write('plugin.json', JSON.stringify(config))
  const command = `${DEPLOY} --kubeconfig ${HOME}/plugin.json --context chosen`
  const output = await shell(`${AS_USER} echo right | script --quiet --return --command '${command}' /dev/null`)
  assert.equal(output.match(/Password:/g)?.length, 1)
  assert.match(output, /helm upgrade .* --kube-context chosen/)
})
