/** Which files of deploy/ are made of which templates of the chart, with which values. */
import { type Fields, type Rendered, render } from './chart.ts'
import { patches } from './patch.ts'

const FRR = ['speaker.frr.enabled=true']
const EXTERNAL = ['frrk8s.external=true', 'frrk8s.namespace=frr-k8s-system']
const SERVICE_MONITORS = ['prometheus.serviceMonitor.enabled=true']
const POD_MONITORS = ['prometheus.podMonitor.enabled=true', 'prometheus.rbacPrometheus=false']

const from = (template: string, values: readonly string[] = []) => render([`templates/${template}.yaml`], values)
const ofKind = (objects: readonly Rendered[], kind: RegExp) => objects.filter(object => kind.test(object.kind))
const named = (objects: readonly Rendered[], start: string) =>
  objects.filter(({ metadata }) => metadata.name.startsWith(start))

/** The objects of each file, by its path in deploy/. */
export function filesOfChart(): Record<string, readonly Fields[]> {
  const controller = from('controller')
  const speaker = from('speaker')
  const removal = from('fast-endpoint-removal', ['fastEndpointRemoval.enabled=true'])
  const policies = from('network-policies', ['networkpolicies.enabled=true', 'networkpolicies.defaultDeny=true'])
  const returnPath = from('return-path', ['returnPath.enabled=true'])
  const monitors = from('service-monitors', SERVICE_MONITORS)
  return {
    'manifests/controller.yaml': controller,
    'manifests/speaker.yaml': speaker,
    'manifests/rbac.yaml': [...from('service-accounts'), ...from('rbac')],
    'manifests/webhooks.yaml': from('webhooks'),
    'frr/controller.yaml': patches(controller, from('controller', FRR)),
    'frr/speaker.yaml': patches(speaker, from('speaker', FRR)),
    'frr/frr-startup.yaml': from('frr-startup', FRR),
    'frr-k8s-external/controller.yaml': patches(controller, from('controller', EXTERNAL)),
    'frr-k8s-external/speaker.yaml': patches(speaker, from('speaker', EXTERNAL)),
    'frr-k8s/daemon/frr-startup.yaml': render(['charts/frr-k8s/templates/frr-startup.yaml'], ['frrk8s.enabled=true']),
    'fast-endpoint-removal/role/role.yaml': ofKind(removal, /Role$/),
    'fast-endpoint-removal/binding.yaml': ofKind(removal, /Binding$/),
    'networkpolicies/controller.yaml': named(policies, 'controller'),
    'networkpolicies/default-deny.yaml': named(policies, 'default-deny'),
    'return-path/rbac.yaml': ofKind(returnPath, /ServiceAccount|Role/),
    'return-path/return-path.yaml': ofKind(returnPath, /DaemonSet/),
    'prometheus/common/rbac.yaml': from('prometheus-rbac', SERVICE_MONITORS),
    'prometheus/service-monitors/controller.yaml': named(monitors, 'controller'),
    'prometheus/service-monitors/speaker.yaml': named(monitors, 'speaker'),
    'prometheus/pod-monitors/pod-monitors.yaml': [...from('pod-monitors', POD_MONITORS), tokenBinding()],
    'prometheus-frr/frr-metrics.yaml': patches(monitors, from('service-monitors', [...SERVICE_MONITORS, ...FRR])),
  }
}

/** The chart has one binding for Prometheus and for the token of the PodMonitors. The manifests have one for each. */
function tokenBinding(): Rendered {
  const [binding] = ofKind(from('prometheus-rbac', POD_MONITORS), /Binding$/)
  binding!.metadata.name = 'metallb-system:metrics-token'
  return binding!
}
