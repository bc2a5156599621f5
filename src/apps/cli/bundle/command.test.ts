import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { stringify } from 'yaml'
import type { PodResource } from '../../../api/index.ts'
import type { ResourceType } from '../../../core/object.ts'
import { BUNDLE_FILE, gatherLogs, gatherObjects } from '../../../inspect/bundle/index.ts'
import { type KubeApi, KubeError } from '../../../ports/index.ts'
import { node, pool, service } from '../../../testing/cluster-objects.ts'
import { openBundle, writeBundle } from './file.ts'

const directory = mkdtempSync(join(tmpdir(), 'bundle-test-'))
after(() => rmSync(directory, { recursive: true }))

test('a bundle opens without the cluster, with the answers about its Service', () => {
  const file = join(directory, 'report.tgz')
  const answers = { views: [], silent: [{ node: 'n1', error: 'no answer' }] }
  const facts = { namespace: 'lb', service: 'default/web', answers, unread: ['secrets'] }
  const objects = [pool('blue', ['192.0.2.0/24']), node('n1'), service('web', '192.0.2.10')]
  const files = new Map([
    [BUNDLE_FILE, JSON.stringify(facts)],
    ['objects/all.yaml', objects.map(one => stringify(one)).join('---\n')],
  ])
  writeBundle(file, files)
  assert.equal(statSync(file).mode & 0o777, 0o600)
  const opened = openBundle(file, 'default/web')!
  assert.deepEqual([opened.answers, opened.cluster.unread], [answers, ['secrets']])
  assert.deepEqual([opened.cluster.services.length, opened.cluster.snapshot.pools?.[0]?.metadata.namespace], [1, 'lb'])
  assert.deepEqual(openBundle(file, 'default/other')!.answers, { views: [], silent: [] })
})

test('other files and archives are no bundles', () => {
  assert.equal(openBundle(join(directory, 'objects.yaml'), 'default/web'), undefined)
  const other = join(directory, 'other.tgz')
  writeFileSync(join(directory, 'a'), '')
  spawnSync('tar', ['-czf', other, '-C', directory, 'a'])
  assert.throws(() => openBundle(other, 'default/web'), /not written by metallbctl bundle/)
  writeFileSync(other, 'no archive')
  assert.throws(() => openBundle(other, 'default/web'), /other\.tgz: /)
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
