/**
 * What would be lost? This compares the live objects with the result of the dry run, field by field. A difference is
 * the user's setting unless this command decides that field, or upstream's own manifests have that value.
 */
import { isFields } from '../../core/collections/fields.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { type Finding, warning } from '../finding.ts'
import { isSameObject, titleOf, type Workload } from '../objects.ts'
import { isWorkload } from '../running.ts'
import type { Observation } from './observation.ts'

/** CRDs, Roles and their policies belong to the release as a whole, and a Secret's contents are never shown. */
const hasSettings = ({ kind = '' }: KubeObject): boolean =>
  !/^(CustomResourceDefinition|Secret)$|Role|AdmissionPolicy/.test(kind)

const OURS = String.raw`containers\[(controller|speaker|return-path)\]`

/** These patterns match `Kind name: path=value`. */
const DECIDED_HERE = [
  /: metadata\.annotations\.(kubectl\.kubernetes|deployment\.kubernetes|deprecated\.daemonset|deploy\.metallb)\./,
  /\.(imagePullPolicy|caBundle)=/,
  /\.image=\S*\/(controller|speaker)[:@]/,
  /\.priorityClassName=metallb-system-/,
  // All flags but the metrics port are kept, unless the values change them.
  new RegExp(String.raw`^\w+ (controller|speaker|return-path): \S*${OURS}\.args=(?!--port=)`),
]

/** What upstream's releases 0.13 to 0.16 have, and our manifests replace. */
const UPSTREAM_VALUES = [
  /^ConfigMap \S*frr-startup: data\./,
  /^Deployment \S+: spec\.(replicas=1|strategy\.rollingUpdate\.\w+=25%)$/,
  /\.image=quay\.io\/(metallb|frrouting)\//,
  /(prometheus\.io\/port|--port|--metrics-port|httpGet\.port)=(747[23]|757[23]|monitoring)$/,
  /\.ports\[(monitoring|frrmetrics)\]\./,
  /\.httpGet\.(path=\/metrics|scheme=HTTP)$/,
  /Probe\.timeoutSeconds=1$/,
  /readinessProbe\.(initialDelaySeconds|periodSeconds)=10$/,
  /containers\[frr\]\.livenessProbe\.periodSeconds=5$/,
  /\.terminationGracePeriodSeconds=[02]$/,
  /\.capabilities\.drop=all$/,
  /(containers\[frr\]|initContainers\[cp-[\w-]+\])\.command=/,
  /containers\[frr-metrics\]\.args=--metrics-bind-address=/,
  /volumeMounts\[memberlist\]\.readOnly=true$/,
  /volumes\[metallb-excludel2\]\.configMap\.defaultMode=256$/,
  /=(webhook-server-cert|webhook-service)$/,
  /^ValidatingWebhookConfiguration .*(\[addresspoolvalidationwebhook\.|\[bfdprofilevalidationwebhook\S*\]\.rules=)/,
  // frr-k8s has renamed its containers and ports between releases.
  /^\w+ frr-k8s-\S+: metadata\.labels\.app\.kubernetes\.io\//,
  /^\w+ frr-k8s-\S+: \S*containers\[(frr-k8s(-webhook-server)?|kube-rbac-proxy(-frr)?)\]\.(?!resources)/,
  /^\w+ frr-k8s-\S+: \S*\.resources\.\w+\.\w+=(5m|10m|500m|64Mi|128Mi)$/,
  /^Service frr-k8s-\S+: spec\.(ports|selector)/,
]

const isAnyOf = (patterns: readonly RegExp[], text: string) => patterns.some(pattern => pattern.test(text))

/** `path` begins at the Pod's spec, such as `containers[speaker].livenessProbe.timeoutSeconds`. */
export function isUpstreamValue(workload: KubeObject, path: string, value: unknown): boolean {
  return isAnyOf(UPSTREAM_VALUES, `${titleOf(workload)}: spec.template.spec.${path}=${value}`)
}

export function lostSettings({ situation, trial }: Observation, isSwitch: boolean): Finding[] {
  const { live, objects: result } = trial
  const expected = isSwitch ? [...DECIDED_HERE, ...UPSTREAM_VALUES] : DECIDED_HERE
  return live.filter(hasSettings).flatMap(before => {
    const after = result.find(object => isSameObject(object, before))
    if (after === undefined) return []
    const remaining = new Set(settingsOf(after).map(textOf))
    const lost = settingsOf(before)
      .filter(setting => !remaining.has(textOf(setting)))
      .filter(setting => !isAnyOf(expected, `${titleOf(before)}: ${textOf(setting)}`))
    const [shown, title] = situation.manager
      ? [inMissingContainers(lost, remaining), 'has no such container in our file, so patches of these stop matching']
      : [lost, 'loses these settings']
    if (shown.length === 0) return []
    return [warning([`${titleOf(before)} ${title}:`, ...new Set(shown.map(shownTextOf))].join('\n  '))]
  })
}

/** A tool goes on applying the user's patches, unless they name a container that only upstream's file has. */
function inMissingContainers(lost: readonly Setting[], remaining: ReadonlySet<string>): Setting[] {
  // A container whose image is the user's own comes from a patch too.
  const withImage = [...remaining, ...lost.map(textOf)]
  return lost.filter(({ path }) => {
    const [container] = /^.*ontainers\[[^\]]+\]/.exec(path) ?? []
    return container !== undefined && !withImage.some(text => text.startsWith(`${container}.image=`))
  })
}

/** Upstream's manifests have these too, so only the user can have removed them, to turn memberlist off. */
const MEMBERLIST_VARIABLES = [
  'METALLB_ML_BIND_ADDR',
  'METALLB_ML_LABELS',
  'METALLB_ML_SECRET_KEY_PATH',
  'METALLB_ML_SECRET_NAME',
]

export function* restoredVariables({ situation, trial }: Observation): Iterable<Finding> {
  if (situation.manager) return
  const variablesOf = ({ spec }: Workload) =>
    spec.template.spec.containers.flatMap(({ env = [] }) => env.map(({ name }) => name))
  for (const after of trial.objects.filter(isWorkload)) {
    const before = trial.live.filter(isWorkload).find(workload => isSameObject(workload, after))
    const restored = MEMBERLIST_VARIABLES.filter(
      name => before && variablesOf(after).includes(name) && !variablesOf(before).includes(name),
    )
    if (restored.length > 0)
      yield warning(
        `${titleOf(after)} gets back the deleted variables ${restored.join(', ')}. ` +
          "To keep memberlist off, give the speakers' METALLB_ML_BIND_ADDR an empty value instead",
      )
  }
}

/** Whether applying `wanted` gives the Pods a value that they lack now. */
export function changesPods(live: Workload, wanted: Workload): boolean {
  const present = new Set(leavesOf(live.spec.template, '').map(textOf))
  return leavesOf(wanted.spec.template, '').some(setting => !present.has(textOf(setting)))
}

interface Setting {
  readonly path: string
  readonly value: string
}

const textOf = ({ path, value }: Setting) => `${path}=${value}`

/** Free text may be long, or a password. */
function shownTextOf(setting: Setting): string {
  const isFreeText = /(^data|\.annotations)\.|\.env\[|\.(args|command)$/.test(setting.path)
  const isPort = setting.value.startsWith('--port=')
  return (isFreeText && !isPort ? setting.path : textOf(setting)).replace(/^spec\.template\.spec\./, '')
}

function settingsOf({ metadata: { labels, annotations }, ...rest }: KubeObject): Setting[] {
  return leavesOf({ ...rest, status: undefined, metadata: { labels, annotations } }, '')
}

/** The items of a list go by their names, or else by their whole value. */
function leavesOf(value: unknown, path: string): Setting[] {
  if (value === undefined || value === null) return []
  if (isFields(value))
    return Object.entries(value).flatMap(([name, inner]) => leavesOf(inner, path === '' ? name : `${path}.${name}`))
  if (!Array.isArray(value)) return [{ path, value: String(value) }]
  return value.flatMap(item => {
    if (!isFields(item)) return leavesOf(item, path)
    if (item.name === undefined) return [{ path, value: JSON.stringify(item) }]
    return leavesOf(item, `${path}[${item.name}]`)
  })
}
