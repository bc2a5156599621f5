import { testLifecycle } from './lifecycle.ts'

const RESOURCE = {
  apiVersion: 'metallb.io/v1beta1',
  kind: 'MetalLB',
  metadata: { name: 'metallb', namespace: 'metallb-system' },
}

testLifecycle('operator', {
  installUpstream: 'kubectl apply -f "$UPSTREAM_MANIFEST"',
  install: `
    kubectl apply -k deploy/operator
    echo '${JSON.stringify(RESOURCE)}' | kubectl apply -f -
    kubectl -n metallb-system wait --for=condition=Available metallb/metallb --timeout=2m`,
  upgrade: "sed 's/:dev/:next/' deploy/all-in-one/metallb-operator.yaml | kubectl apply -f -",
  rollBack: 'kubectl apply -k deploy/operator',
  remove: 'kubectl -n metallb-system delete metallb metallb; kubectl delete --ignore-not-found -k deploy/operator',
})
