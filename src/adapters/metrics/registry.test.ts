import assert from 'node:assert/strict'
import { test } from 'node:test'
import { whyNoLinux } from '../../../test/framework/skip.ts'
import { addProcessMetrics, PrometheusMetrics } from './index.ts'

const announced = { name: 'metallb_speaker_announced', help: 'Services announced.', labels: ['service', 'ip'] }

test('a gauge has a series for its labels until it is removed', async () => {
  const metrics = new PrometheusMetrics()
  const labels = { service: 'shop/web', ip: '192.0.2.10' }
  metrics.gauge(announced).set(1, labels)
  const text = await metrics.text()
  assert.match(text, /^# HELP metallb_speaker_announced Services announced\.$/m)
  assert.match(text, /^# TYPE metallb_speaker_announced gauge$/m)
  assert.match(text, /^metallb_speaker_announced\{service="shop\/web",ip="192.0.2.10"\} 1$/m)
  metrics.gauge(announced).remove(labels)
  metrics.gauge(announced).remove(labels)
  assert.doesNotMatch(await metrics.text(), /shop/)
})

test('metrics without labels start at 0, and names are not changed', async () => {
  const metrics = new PrometheusMetrics()
  metrics.gauge({ name: 'metallb_k8s_client_config_loaded_bool', help: 'x' })
  metrics.counter({ name: 'metallb_layer2_requests_received', help: 'x' }).inc()
  metrics.counter({ name: 'metallb_layer2_requests_received', help: 'x' }).inc({}, 2)
  const text = await metrics.text()
  assert.match(text, /^metallb_k8s_client_config_loaded_bool 0$/m)
  assert.match(text, /^metallb_layer2_requests_received 3$/m)
})

test('a histogram counts values in its buckets', async () => {
  const metrics = new PrometheusMetrics()
  const histogram = metrics.histogram({ name: 'wait_seconds', help: 'x', labels: ['name'], buckets: [0.1, 1] })
  histogram.observe(0.5, { name: 'a' })
  const text = await metrics.text()
  assert.match(text, /^wait_seconds_bucket\{le="0.1",name="a"\} 0$/m)
  assert.match(text, /^wait_seconds_bucket\{le="1",name="a"\} 1$/m)
})

test('a name belongs to one metric of one kind', () => {
  const metrics = new PrometheusMetrics()
  assert.equal(metrics.gauge(announced), metrics.gauge(announced))
  assert.throws(() => metrics.counter(announced), /metallb_speaker_announced is a gauge, not a counter/)
})

function processMetrics() {
  const metrics = new PrometheusMetrics()
  addProcessMetrics(metrics)
  return async (name: string) => Number(new RegExp(`^${name} (.*)$`, 'm').exec(await metrics.text())?.[1])
}

test('process metrics count file descriptors', { skip: whyNoLinux() }, async () => {
  const sampleOf = processMetrics()
  assert.ok((await sampleOf('process_open_fds')) > 2)
  assert.ok((await sampleOf('process_max_fds')) > 2)
})

test('process metrics are read at each scrape', async () => {
  const sampleOf = processMetrics()
  assert.ok((await sampleOf('process_resident_memory_bytes')) > 1e6)
  assert.ok(Math.abs((await sampleOf('process_start_time_seconds')) - performance.timeOrigin / 1000) < 60)
  const before = await sampleOf('process_cpu_seconds_total')
  while (process.cpuUsage().user + process.cpuUsage().system < before * 1e6 + 20_000) Math.random()
  assert.ok((await sampleOf('process_cpu_seconds_total')) > before)
})

test('a scrape shows what its listeners have just set', async () => {
  const metrics = new PrometheusMetrics()
  const scrapes = metrics.counter({ name: 'scrapes', help: 'x' })
  metrics.onScrape(() => scrapes.inc())
  assert.match(await metrics.text(), /^scrapes 1$/m)
})
