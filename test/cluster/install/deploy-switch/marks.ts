/** Leaves the marks by which the installer recognizes a tool. The tools themselves do not run. */
import { apply, kubectl } from '../../../framework/kubernetes/cluster.ts'
import type { Upstream } from './upstream.ts'

/** Returns the function that removes the mark. */
export type Mark = (upstream: Upstream) => Promise<() => Promise<unknown>>

export const markForFlux: Mark = upstream => {
  const controller = upstream.row.source === 'chart' ? 'helm' : 'kustomize'
  return markWorkloads(upstream, 'label', {
    [`${controller}.toolkit.fluxcd.io/name`]: 'metallb',
    [`${controller}.toolkit.fluxcd.io/namespace`]: upstream.namespace,
  })
}

export const markForTalos: Mark = upstream =>
  markWorkloads(upstream, 'annotate', { 'config.k8s.io/owning-inventory': 'talos-bootstrap-manifests-inventory' })

export const markForK0s: Mark = ({ release, namespace, row }) =>
  createOfNewKind(
    'helm.k0sproject.io/v1beta1',
    'Chart',
    `metadata: { name: k0s-addon-chart-${release}, namespace: kube-system }
spec: { chartName: metallb/metallb, version: ${row.version}, releaseName: ${release}, namespace: ${namespace} }`,
  )

export const markForK3s: Mark = ({ release }) =>
  createOfNewKind('helm.cattle.io/v1', 'HelmChart', `metadata: { name: ${release}, namespace: kube-system }`)

export const markForArgoCd: Mark = async upstream => {
  const source = {
    chart: 'metallb',
    repoURL: 'https://metallb.github.io/metallb',
    targetRevision: upstream.row.version,
  }
  const removeLabel = await markWorkloads(upstream, 'label', { 'argocd.argoproj.io/instance': 'metallb' })
  const removeApplication = await createOfNewKind(
    'argoproj.io/v1alpha1',
    'Application',
    `metadata: { name: metallb, namespace: kube-system }\nspec: { source: ${JSON.stringify(source)} }`,
  )
  return () => Promise.all([removeLabel(), removeApplication()])
}

async function markWorkloads(upstream: Upstream, verb: 'label' | 'annotate', marks: Record<string, string>) {
  const change = (...changes: string[]) => upstream.kubectl(verb, 'deployments,daemonsets', '--all', ...changes)
  await change(...Object.entries(marks).map(pair => pair.join('=')))
  return () => change(...Object.keys(marks).map(key => `${key}-`))
}

async function createOfNewKind(apiVersion: string, kind: string, fields: string) {
  const [group, version] = apiVersion.split('/')
  const plural = `${kind.toLowerCase()}s`
  await apply(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: ${plural}.${group} }
spec:
  group: ${group}
  scope: Namespaced
  names: { kind: ${kind}, plural: ${plural} }
  versions:
    - name: ${version}
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }`)
  await kubectl('wait', '--for=condition=Established', `crd/${plural}.${group}`)
  await apply(`apiVersion: ${apiVersion}\nkind: ${kind}\n${fields}`)
  return () => kubectl('delete', `crd/${plural}.${group}`)
}
