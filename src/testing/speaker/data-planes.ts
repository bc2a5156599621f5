import { type DataPlane, dataPlaneOf, findCni, IPVS_INTERFACE } from '../../core/kubernetes/data-plane.ts'

/** The data plane of a node that has the interface. By default it is kube-proxy's netfilter rules. */
export function aDataPlane(interfaceName = 'eth0', hasKubeProxyAnswered = true): DataPlane {
  return dataPlaneOf({
    cni: findCni(name => name === interfaceName),
    hasIpvsInterface: interfaceName === IPVS_INTERFACE,
    hasKubeProxyAnswered,
    seesKubeProxyRules: false,
  })
}
