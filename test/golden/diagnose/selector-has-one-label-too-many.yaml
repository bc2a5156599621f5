base: the-selector-matches-no-pod
cluster services lonely spec selector: { app: shop, app.kubernetes.io/instance: prod }
clues nearestPod: { name: shop-8665646db7-2wdwn, labels: { app: shop } }
