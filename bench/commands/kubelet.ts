/** Stands in for the kubelets, through which the API server forwards metallbctl's connections to the speakers. */
import { readFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { nodes } from '../../src/api/index.ts'
import { forwardPort } from '../../src/lab/apiserver/port-forward.ts'
import { speakerPod } from '../../src/lab/cluster/objects.ts'
import { CONTROL_ADDRESS } from '../../src/lab/network/topology.ts'
import type { Cluster } from '../churn/cluster.ts'

const PORT = 10_250
/** What the installer needs to know of a node. */
const NODE_INFO = { architecture: 'amd64', containerRuntimeVersion: 'containerd://2.1.0' }

export async function startKubelet({ kube, plan, server }: Cluster): Promise<void> {
  const pem = readFileSync(server.file('serving.pem'))
  createServer({ cert: pem, key: pem }, (_, response) => response.writeHead(404).end())
    .on('upgrade', (request, socket) => {
      const { pathname, searchParams } = new URL(request.url!, 'https://kubelet')
      const { name, address } = plan.nodes.find(node => pathname.endsWith(`/${speakerPod(node.name)}`))!
      const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: speakerPod(name) }, status: { podIP: address } }
      forwardPort(pod, new URLSearchParams({ ports: searchParams.get('port')! }), request, socket)
    })
    .listen(PORT, CONTROL_ADDRESS)

  for (const { name, address } of plan.nodes) {
    // The API server connects to the node's host name.
    const addresses = [
      { type: 'InternalIP', address },
      { type: 'Hostname', address: CONTROL_ADDRESS },
    ]
    const body = { status: { addresses, nodeInfo: NODE_INFO } }
    await kube.patch(nodes, { name }, { type: 'merge', body }, 'status')
  }
}
