import { testLifecycle } from './lifecycle.ts'

testLifecycle('kubectl', {
  installUpstream: 'kubectl apply -f "$UPSTREAM_MANIFEST"',
  install: 'kubectl apply -k deploy',
  upgrade: "sed 's/:dev/:next/' deploy/all-in-one/metallb-native.yaml | kubectl apply -f -",
  rollBack: 'kubectl apply -k deploy',
  backToUpstream: `
    kubectl -n metallb-system patch deployment controller --patch '{"spec": {"replicas": 1}}'
    kubectl apply -f "$UPSTREAM_MANIFEST"
    kubectl -n metallb-system delete poddisruptionbudget controller`,
  remove: 'kubectl delete --ignore-not-found -k deploy',
})
