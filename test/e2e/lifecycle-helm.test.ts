import { testLifecycle } from './lifecycle.ts'

const release = (
  tag: string,
) => `helm upgrade --install --create-namespace metallb deploy/helm/metallb --reset-then-reuse-values \
  --set frrk8s.enabled=false,controller.image.tag=${tag},speaker.image.tag=${tag}`

testLifecycle('helm', {
  installUpstream: 'helm install --create-namespace metallb "$UPSTREAM_CHART"',
  install: release('dev'),
  upgrade: release('next'),
  rollBack: 'helm rollback metallb',
  backToUpstream: 'helm rollback metallb 1',
  remove: 'helm uninstall metallb; kubectl delete namespace metallb-system',
})
