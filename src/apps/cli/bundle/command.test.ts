import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import { stringify } from 'yaml'
import type { PodResource } from '../../../api/index.ts'
import type { ResourceType } from '../../../core/kubernetes/object.ts'
import { BUNDLE_FILE, gatherLogs, gatherObjects, recordedIn } from '../../../inspect/bundle/index.ts'
import { type KubeApi, KubeError, UnreadableFile } from '../../../ports/index.ts'
import { node, pool, service } from '../../../testing/kubernetes/cluster-objects.ts'
import { openBundle, writeBundle } from './file.ts'

const directory = mkdtempSync(join(tmpdir(), 'bundle-test-'))
after(() => rmSync(directory, { recursive: true }))

async function recorded(path: string, key: string) {
  const { objects, facts } = (await openBundle(path))!
  return recordedIn(objects, facts, key)
}

test('a bundle opens without the cluster, with the answers about its Service', async () => {
  const file = join(directory, 'report.tgz')
  const answers = { views: [], silent: [{ node: 'n1', error: 'no answer' }] }
  const facts = { namespace: 'lb', service: 'default/web', answers, unread: ['secrets'] }
  const objects = [pool('blue', ['192.0.2.0/24']), node('n1'), service('web', '192.0.2.10')]
  const files = new Map([
    [BUNDLE_FILE, JSON.stringify(facts)],
    ['objects/all.yaml', objects.map(one => stringify(one)).join('---\n')],
  ])
  await writeBundle(file, files)
  assert.equal(statSync(file).mode & 0o777, 0o600)
  const opened = await recorded(file, 'default/web')
  assert.deepEqual([opened.answers, opened.cluster.unread], [answers, ['secrets']])
  assert.deepEqual([opened.cluster.services.length, opened.cluster.snapshot.pools?.[0]?.metadata.namespace], [1, 'lb'])
  assert.deepEqual((await recorded(file, 'default/other')).answers, { views: [], silent: [] })
})

/** Longer than the 100 characters of a tar header. */
const LOG = `logs/${'speaker-'.repeat(15)}/speaker.log`

test('tar unpacks a bundle, also long names and text that is not ASCII', async () => {
  const file = join(directory, 'long.tgz')
  await writeBundle(
    file,
    new Map([
      [LOG, 'größer\n'],
      ['empty', ''],
    ]),
  )
  assert.equal(spawnSync('tar', ['-xzf', file, '-C', directory]).status, 0)
  assert.equal(readFileSync(join(directory, 'metallb-bundle', LOG), 'utf8'), 'größer\n')
})

test('a bundle of a build before 0.1.0 opens: packed by tar, with the former names of fields', async () => {
  const eth0 = { name: 'eth0', carrier: true, rpFilter: 0, isForwarding: true, isDeaf: true }
  const answer = { node: 'n1', neighbors: [], requests: {}, interfaces: [eth0], clients: [], connections: [] }
  const facts = { namespace: 'lb', service: 'default/web', probes: { answers: [answer], silent: [] } }
  const folder = join(directory, 'earlier/metallb-bundle')
  for (const [name, text] of [
    [BUNDLE_FILE, JSON.stringify(facts)],
    [LOG, 'started\n'],
    ['objects/services.yaml', stringify(service('web', '192.0.2.10'))],
  ] as const) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  const file = join(directory, 'earlier.tgz')
  spawnSync('tar', ['-czf', file, '-C', dirname(folder), 'metallb-bundle'])
  for (const path of [file, folder]) {
    const { cluster, probes } = await recorded(path, 'default/web')
    assert.deepEqual([cluster.services.length, probes?.answers[0]?.interfaces[0]?.dropsBroadcasts], [1, true])
  }
})

test('a damaged bundle is refused with its name', async () => {
  const file = join(directory, 'damaged.tgz')
  const refused = (message: RegExp) =>
    assert.rejects(openBundle(file), error => error instanceof UnreadableFile && message.test(error.message))
  await writeBundle(file, new Map([[BUNDLE_FILE, '{"namespace":']]))
  await refused(/damaged\.tgz\/bundle\.json: .*JSON/)
  writeFileSync(file, readFileSync(file).subarray(0, 60))
  await refused(/damaged\.tgz: unexpected end of file/)
})

test('other files and archives are no bundles', async () => {
  assert.equal(await openBundle(join(directory, 'objects.yaml')), undefined)
  const other = join(directory, 'other.tgz')
  writeFileSync(join(directory, 'a'), '')
  spawnSync('tar', ['-czf', other, '-C', directory, 'a'])
  await assert.rejects(openBundle(other), /not written by metallbctl bundle/)
  writeFileSync(other, 'no archive')
  await assert.rejects(openBundle(other), /other\.tgz: /)
})

test('the logs of every container, also of its former life', async () => {
  const pod: PodResource = {
    metadata: { namespace: 'lb', name: 'speaker-1', labels: { component: 'speaker' } },
    spec: { containers: [{ name: 'speaker' }, { name: 'frr' }] },
  }
  const request = async ({ path }: { path: string }) => {
    const isThere = path.includes('container=speaker')
    return { status: isThere ? 200 : 403, headers: {}, text: path }
  }
  const { files, unread } = await gatherLogs({ request }, [pod], 60)
  assert.deepEqual([...files.keys()].sort(), ['logs/speaker-1/speaker.log', 'logs/speaker-1/speaker.previous.log'])
  assert.match(
    files.get('logs/speaker-1/speaker.log')!,
    /^\/api\/v1\/namespaces\/lb\/pods\/speaker-1\/log\?.*sinceSeconds=60/,
  )
  assert.deepEqual(unread, ['the log of speaker-1 frr: HTTP status 403'])
})

test('objects that may not be listed everywhere are those of the Service’s namespace', async () => {
  const list = async ({ kind, plural }: ResourceType, { namespace = '' } = {}) => {
    if (plural === 'secrets' || (plural === 'services' && namespace === '')) throw new KubeError('FORBIDDEN', 'no')
    return plural === 'services' ? [{ metadata: { name: 'web', namespace } }] : [{ kind, metadata: { name: plural } }]
  }
  const { objects, unread } = await gatherObjects({ list } as unknown as KubeApi, { namespace: 'lb', own: 'shop' })
  assert.deepEqual(objects.get('services'), [{ metadata: { name: 'web', namespace: 'shop' } }])
  assert.deepEqual(unread, ['secrets in lb', 'services'])
})
